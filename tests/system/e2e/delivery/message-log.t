#!/bin/bash
# Tests that the log follows each message and reply without personal data, that a callback is applied,
# listed or only counted, and that `status` fails while alerts cannot leave.
. "$(dirname "$0")/../lib.sh"

start_sink
dead_port=$(free_ports 1)
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$dead_port\"}, secrets: {password: pw-of-kannel}}
  team: {profile: standard-webhooks, params: {url: \"http://127.0.0.1:$sink_port/ok\"}}"
write_config
small_county
start_daemon
shouwang event import "$work/county" >"$work/import.log" 2>&1
lines() { grep -c -- "$1" "$work/daemon.log"; }
has_line() { grep -q -- "$1" "$work/daemon.log"; }
exit_code() { shouwang status >"$work/status" && echo 0 || echo $?; }
code() { curl -s -o /dev/null -w '%{http_code}' "$@"; }
is "$(exit_code)" 0 "status succeeds while nothing is wrong"

# ---- an outage -----------------------------------------------------------------------------------
event h1 house.lost household/H100422 '{"cause":"flood","damage":"collapsed"}' | shouwang event publish - >/dev/null 2>&1
wait_for has_line 'level=warn.* case=100 gateway=sms kind=alert attempt=1 status=deferred detail=".*connect'
ok $? "a failed attempt is logged with its reason"
becomes 1 "status fails while the gateway is down" exit_code
like "$(cat "$work/status")" "ALERTS CANNOT LEAVE" "and says so"
sed -i "s/:$dead_port/:$sink_port/" "$SHOUWANG_CONFIG"
shouwang rules reload >/dev/null 2>&1
becomes 2 "each text is logged when it leaves" lines 'case=100 gateway=sms kind=alert attempt=[0-9]* status=accepted'
becomes 0 "and status succeeds again" exit_code
shouwang gateway pause team --by 王芳 --reason 检修 >/dev/null 2>&1
is "$(exit_code)" 1 "a pause stops alerts too"
shouwang gateway resume team --by 王芳 --reason 修好 >/dev/null 2>&1

# ---- delivery reports and replies ----------------------------------------------------------------
alert_to() { items message list --to "$1" | jq -r 'select(.kind.name == "alert") | .id'; }
first=$(alert_to 13800138001) second=$(alert_to 13800138002)
mo=$(in_url mo) dlr=$(in_url dlr)
for _ in $(seq 25); do curl -fs "$dlr?id=$first&type=1"; done
is "$(lines "\"delivery report\" message=$first case=100 gateway=sms status=delivered")" 25 "no delivery report is left out"
curl -fsG "$dlr?id=$second&type=2" --data-urlencode "ans=UNDELIV 李四"
is "$(lines "message=$second case=100 gateway=sms status=failed detail=\"UNDELIV \"")" 1 "a failure has the carrier's code"

reply() { code -G -H "Host: duanxin.example.cn" "$mo" -d "id=$1" -d "from=$2" --data-urlencode "text=$3"; }
is "$(reply r1 13800138001 "100 4")" 200 "a reply is taken under a proxy's host name"
reply r1 13800138001 "100 4" >/dev/null 2>&1
reply r2 13800138002 "李四说他家还有别的事" >/dev/null 2>&1
reply r3 13900139007 "家里没钱看病，求助" >/dev/null 2>&1
is "$(sed -n 's/.*msg="reply" //p' "$work/daemon.log")" "case=100 gateway=sms result=unreached
case=- gateway=sms result=repeated
case=- gateway=sms result=listed
case=- gateway=sms result=listed" "each reply is logged with what became of it"

# ---- callbacks that are refused ------------------------------------------------------------------
is "$(code -G "$mo" -d sender=13800138001 --data-urlencode "msg=100 1 屋顶塌了")" 200 "an unreadable callback need not be repeated"
like "$(shouwang event rejected --format json)" "from or text is missing or malformed): sender=<number>&msg=100 1 屋顶塌了" \
    "because it is listed with its reason"
is "$(lines 'a callback is refused.*gateway=sms kind=reply why="id, from or text is missing')" 1 "and logged"
listed=$(status_of .intake.rejected_count)
for n in $(seq 40); do curl -s -o /dev/null "${mo}x?id=w$n&from=13800138001&text=100%203"; done
is "$(status_of .intake.rejected_count)" "$listed" "calls with a wrong secret are not listed"
like "$(curl -s "http://127.0.0.1:$http_port/metrics")" "shouwang_access_refused_total 40" "but counted"
logged=$(lines 'not authorised" gateway=sms why="the secret')
[ "$logged" -ge 1 ] && [ "$logged" -le 20 ] # a minute may end meanwhile
ok $? "and logged at a bounded rate"

# ---- a flood of texts from strangers -------------------------------------------------------------
before=$(lines component=gateway)
for n in $(seq 80); do reply "s$n" 13900139008 "优惠活动第$n期" >/dev/null; done
reply r4 13800138001 "100 1" >/dev/null
becomes 1 "a cadre's answer is logged after a flood of texts" lines 'msg="reply" case=100 gateway=sms result=needs_help'
ok $(($(lines component=gateway) - before > 50)) "of which only a few are" # a minute may end meanwhile

stop_daemon
is "$(lines "李四\|王干部\|H1004\|138001\|139001\|屋顶\|求助\|pw-of-kannel\|${mo##*/}")" 0 "no line has personal data or a secret"
done_testing
