#!/bin/bash
# A gateway with `proxy:` is reached through a real tinyproxy, and the others directly.
. "$(dirname "$0")/../lib.sh"

start_sink
set -- $(free_ports 3)
proxy_port=$1 tls_port=$2 forbidden_port=$3
cat >"$work/tinyproxy.conf" <<END
Listen 127.0.0.1
Port $proxy_port
LogLevel Connect
LogFile "$work/tinyproxy.log"
BasicAuth county hunter2
ConnectPort $tls_port
END
tinyproxy -d -c "$work/tinyproxy.conf" 2>"$work/tinyproxy-errors.log" &
pids="$pids $!"

# nginx adds TLS in front of the sink.
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=sink -addext subjectAltName=IP:127.0.0.1 \
    -keyout "$work/tls.key" -out "$work/tls.crt" 2>"$work/openssl.log"
cat >"$work/nginx.conf" <<END
daemon off; master_process off; pid nginx.pid; events {}
http {
    access_log off;
    $(for kind in client_body proxy fastcgi uwsgi scgi; do echo "${kind}_temp_path nginx;"; done)
    server {
        listen 127.0.0.1:$tls_port ssl; ssl_certificate tls.crt; ssl_certificate_key tls.key;
        location / { proxy_pass http://127.0.0.1:$sink_port; }
    }
}
END
nginx -p "$work" -c "$work/nginx.conf" -e "$work/nginx.log" &
pids="$pids $!"
wait_for curl -s -o /dev/null "http://127.0.0.1:$proxy_port"
wait_for curl -sk -o /dev/null "https://127.0.0.1:$tls_port/ok"

proxy=http://county:hunter2@127.0.0.1:$proxy_port
hook() { echo "  $1: {profile: standard-webhooks, params: {url: \"$2/as/$1\"}${3:+, proxy: \"$3\"}}"; }
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password: pw}, proxy: \"$proxy\"}
$(hook tunnelled "https://127.0.0.1:$tls_port" "$proxy")
$(hook direct "http://127.0.0.1:$sink_port")
$(hook forbidden "https://127.0.0.1:$forbidden_port" "$proxy")
$(hook locked_out "https://127.0.0.1:$tls_port" "${proxy/hunter2/hunter3}")"
write_config
echo "delivery: {ca_file: tls.crt}" >>"$SHOUWANG_CONFIG"
echo "webhooks: [tunnelled]" >>"$work/rules/system/people.yaml"
proxied() { grep -c "Request .*$1" "$work/tinyproxy.log"; }
received() { grep -qF "\"path\":\"$1\"" "$work/sink.jsonl"; }

http_proxy=$proxy no_proxy=127.0.0.1 start_daemon
small_county
shouwang event import --quiet "$work/county" 2>>"$work/import.log"
event b1 medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":90000}' |
    shouwang event publish - >"$work/publish.log" 2>&1
wait_for received /cgi-bin/sendsms && [ "$(proxied /cgi-bin/sendsms)" -gt 0 ]
ok $? "a text goes through the proxy, whatever no_proxy says"
wait_for received /as/tunnelled && [ "$(proxied "CONNECT 127.0.0.1:$tls_port")" -gt 0 ]
ok $? "HTTPS goes through a tunnel"
stop_daemon

http_proxy=$proxy shouwang gateway test direct >"$work/direct.log" 2>&1
is "$? $(proxied /as/direct)" "0 0" "a gateway without a proxy is reached directly, whatever http_proxy says"
for gateway in forbidden locked_out; do
    out=$(shouwang gateway test $gateway 2>&1)
    like "$out" "would be sent again later" "$gateway: an alert that the proxy refuses is not lost"
    like "$out" "response 40" "and the proxy's status is shown"
done

sed -i 's/hunter3@/hunter3 @/' "$SHOUWANG_CONFIG"
out=$(shouwang config check 2>&1)
like "$out" "proxy: expected http://HOST:PORT" "a malformed proxy is an error"
is "$(grep -c hunter <<<"$out")" 0 "which does not show the password"
done_testing
