#!/bin/bash
# Tests every Chinese gateway against its simulator (./vendors). An alert goes out, and delivery
# reports and a reply come back. Errors with HTTP status 200 count as failures, and no private data
# may leak.
. "$(dirname "$0")/../lib.sh"
use_overlay # messages must go out at once, at any hour

. "$top/tests/system/e2e/vendors.sh"
start_vendors
write_config
sed -i '/^gateways:/,$d' "$SHOUWANG_CONFIG"
echo "pages: {listen: \"127.0.0.1:$(free_ports 1)\", address: \"https://sw.example\"}" >>"$SHOUWANG_CONFIG"
head=$(cat "$SHOUWANG_CONFIG")

configure() { printf '%s\nlog: {level: debug}\ngateways:\n  sms: %s\n  team: %s\n' "$head" "$1" "$2" >"$SHOUWANG_CONFIG"; }
next() { curl -fs "$base/next?vendor=$1&answer=$2" >/dev/null; }

# One village per round. Its cadre is reachable and its team leader is not.
small_county
for n in 1 2 3 4 5 6 7 8 9; do
    echo "61099910130$n,第$n村,610999101000" >>"$work/county/areas.csv"
    echo "H777$n,61099910130$n,张三丰,unstable,4,60000,true" >>"$work/county/households.csv"
    echo "Q$n,H777$n,张三丰" >>"$work/county/persons.csv"
    printf '%s\n' "D$n,王干部,139000${n}8001" "L$n,赵队长,139000${n}9999" >>"$work/county/cadres.csv"
    echo "U$n,工作队,L$n,team" >>"$work/county/teams.csv"
    printf '%s\n' "B$n,H777$n,,D$n,,2026-01-01," "E$n,,61099910130$n,,U$n,2026-01-01," >>"$work/county/assignments.csv"
done
sed -i 's/13900099999/13900091111/' "$work/county/cadres.csv"
sed -n 's/.*,\(1[0-9]*\)$/\1,u\1/p' "$work/county/cadres.csv" >"$work/users.csv"
configure "$(entry cloudmas)" "$(entry wecom-robot)"
start_daemon && shouwang event import "$work/county"
ok $? "a county"
[ $failed = 0 ] || exit 1 # everything below would only time out

statuses() { items message list --case "$case" | jq -rs 'map(select(.kind.name == "alert")) | sort_by(.phone) | map(.status.name) | join(" ")'; }
state() { db "select state from cases where number = $case"; }
waiting() { items message list --waiting; }
n=0
alert() { # alert PROFILE MORE ROBOT STATUSES (the group first, then by phone number)
    n=$((n + 1)) vendor=$1
    case=$((99 + n))
    configure "$(entry "$1" "$2")" "$(entry "$3")"
    shouwang rules reload >>"$work/tool.log" 2>&1
    shouwang gateway setup >"$work/setup"
    event "b$n" medical.bill "household/H777$n" "{\"person\":\"Q$n\",\"kind\":\"inpatient\",\"self_paid\":6543.21}" |
        shouwang event publish -
    becomes "$4" "$1, $3: what became of each" statuses
    like "$(grep -E "^$1 u?139000${n}8001" "$work/got")" "第$n村的张三丰" "$1: the cadre has it"
    like "$(grep "^$3 .*https://sw.example/c/$case" "$work/got")" "预警（橙色）：大溪镇第$n村医疗支出超线，涉及1户" "$3: and the group, with a link"
}
reply() {
    curl -fs "$base/reply?vendor=$vendor&from=139000${n}8001&text=1" >/dev/null
    becomes visited "$vendor: a reply moves the case" state
    becomes "" "$vendor: nothing is left waiting" waiting
}
try() { shouwang gateway test "$1" 13900018001 --wait 0 2>&1 | tee -a "$work/tool.log"; }
failures() { # failures sms|team PROFILE
    next "$2" busy
    like "$(try "$1")" "would wait a while" "$2: throttled"
    next "$2" broken
    like "$(try "$1")" "sent again later" "$2: a page in the place of an answer"
    sed "s/$key/hunter2-wrong/g" "$SHOUWANG_CONFIG" >"$work/wrong.yaml"
    like "$(SHOUWANG_CONFIG=$work/wrong.yaml try "$1")" "out of order" "$2: a wrong secret"
}

next cloudmas early
alert cloudmas "" wecom-robot "accepted delivered failed"
reply
failures sms cloudmas
failures team wecom-robot
is "$(grep '^cloudmas' "$work/got" | grep -c 【)" 0 "the signature is left to the provider"

alert aliyun "$(approve aliyun)" dingtalk-robot "accepted delivered failed"
reply
failures sms aliyun
failures team dingtalk-robot

alert tencent "$(approve tencent)" feishu-robot "accepted delivered failed"
reply
failures sms tencent
failures team feishu-robot

often="change: {receipts: {poll: {every_s: 1}}, inbound: {poll: {every_s: 1}}}"
alert yunpian "$often" wecom-robot "accepted delivered failed"
reply
alert tencent "$(approve tencent), variants: pull, $often" wecom-robot "accepted delivered failed"
reply

alert huawei "$(approve huawei)" wecom-robot "accepted delivered failed"
reply
failures sms huawei

next wecom-app stale
alert wecom-app "users_file: users.csv" wecom-robot "accepted accepted accepted"
failures sms wecom-app
like "$(shouwang gateway test sms 13700000000 2>&1)" "not in this gateway's users_file" "somebody whom it does not know"

next dingtalk-notice stale
alert dingtalk-notice "users_file: users.csv, variants: replies, change: {receipts: {poll: {after_s: [1]}}}" \
    wecom-robot "accepted read failed"
reply
failures sms dingtalk-notice

alert cloudmas "$(approve cloudmas), variants: template, change: {retry: {delays_s: [0, 1]}}" wecom-robot "accepted rejected delivered"

report=$(grep -o 'http.*/report/.*' "$work/setup")
post() { curl -s -o /dev/null -w '%{http_code}' --data-binary @- "$1"; }
# The reference by which `gateway test` would ask for this report (sw_message_ref()).
ref=$(printf '%s\0' sms trial7 13900018001 | sha256sum | cut -c1-32 | sed 's/.\(.\)/\1/g' | tr 0-9a-f a-p)
echo '[{"msgGroup":"trial7","mobile":"13900018001","reportStatus":"DELIVRD"}]' | post "$report" >/dev/null
is "$(jq -cn '[range(3000) | {msgGroup: ., mobile: "13900018001", reportStatus: "x"}] + [{mobile: "13900018001"}]' | post "$report")" \
    200 "3 000 receipts in one call, and one that makes no sense"
is "$(shouwang gateway heard "$ref" --format json | jq -r .status.name)" delivered "they do not push out the report on a test message"
like "$(items event rejected | tee -a "$work/tool.log")" "gateway sms sent something that could not be read" "which is kept"
for number in $(items event rejected | jq .number); do shouwang event show "$number" --format json; done >>"$work/tool.log"
is "$(echo '{"mobile":"13900018001"}' | post "$report")" 200 "nothing but that is kept too"
is "$(echo '[]' | post "${report}0")" 403 "another secret"
printf '13900018001,a|b\n13900018002,c\n13900018002,d\n' >"$work/users.csv"
configure "$(entry wecom-app "users_file: users.csv")" "$(entry wecom-robot)"
is "$(shouwang config check 2>&1 | tee -a "$work/tool.log" | grep -o 'users.csv:[0-9]' | xargs)" "users.csv:1 users.csv:3" "bad users"

private="hunter2|${report##*/}|139000[0-9]{5}|张[三*]|王干部|赵队长|6543\.2|户号"
silent() { [ -n "$2" ] && ! grep -E "$private" <<<"$2"; ok $? "no secret, phone, name or amount in $1"; }
silent metrics "$(curl -fs "http://127.0.0.1:$http_port/metrics")"
silent "the status" "$(status_of .)"
silent "what is said of messages" "$(items message list --limit 1000 | jq -r .detail)"
silent errors "$(cat "$work/tool.log")"
mention='"(mentioned_mobile_list|atMobiles)":\["[0-9]{11}"\]'
is "$(grep -E "$mention" "$work/got" | grep -oE '[a-z]+-robot' | sort -u | xargs)" "dingtalk-robot wecom-robot" "the robots mention the owner"
silent "groups' messages, apart from that" "$(grep -e '-robot ' "$work/got" | sed -E "s/$mention|@[0-9]{11}//g")"
stop_daemon TERM
is $daemon_status 0 "a clean end"
silent "the log" "$(cat "$work/daemon.log")"
done_testing
