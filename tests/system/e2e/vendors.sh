# vendors.sh - starts the simulated providers (./vendors), and configures gateways for them. Sourced
# after lib.sh.
key=hunter2-hunter2-hunter2

start_vendors() { # sets $base
    "$top/tests/system/e2e/vendors" "$work" >"$work/port" 2>"$work/vendors.log" &
    pids="$pids $!"
    wait_for test -s "$work/port"
    base=http://127.0.0.1:$(cat "$work/port")
}

register() { curl -s --data-binary @- "$base/register?vendor=$1"; } # register PROFILE <TEMPLATES
# approve PROFILE: registers the templates as they are printed, and prints the gateway's key for them.
approve() { echo "templates: $(shouwang gateway templates "$1" 2>/dev/null | register "$1")"; }

entry() { # entry PROFILE [MORE]: prints a gateway of the configuration
    local us="our_base: \"http://127.0.0.1:$http_port\"" params="" secrets
    case $1 in
    cloudmas) params="$us, sign_name: 平川县, ec_name: 平川县政府, ap_id: a, sign_code: c" secrets="secret_key: $key" ;;
    aliyun) params="$us, sign_name: 平川县, access_key_id: i" secrets="access_key_secret: $key" ;;
    tencent) params="$us, sign_name: 平川县, secret_id: i, sdk_app_id: 1" secrets="secret_key: $key" ;;
    huawei) params="$us, sign_name: 平川县, app_key: k, channel: 1069" secrets="app_secret: $key" ;;
    baidu) params="$us, sign_name: 平川县, access_key_id: i, signature_id: s, scheme: http, host: \"${base#http://}\""
        echo "{profile: baidu, params: {$params}, secrets: {secret_key: $key, callback_token: $key}, ${2:-}}"
        return ;;
    wecom-app) params="corp_id: c, agent_id: 1" secrets="corp_secret: $key" ;;
    dingtalk-notice) params="$us, app_key: k, agent_id: 1" secrets="app_secret: $key" ;;
    yunpian) secrets="apikey: $key" ;;
    wecom-robot) secrets="key: $key" ;;
    dingtalk-robot) secrets="access_token: $key, secret: $key" ;;
    feishu-robot) secrets="hook: $key, secret: $key" ;;
    esac
    echo "{profile: $1, params: {base: \"$base\", $params}, secrets: {$secrets}, ${2:-}}"
}
