#!/bin/bash
# A case, `why` and an import's result say who was notified and who will be. The metrics and the
# monthly report count the night for which an alert waited. A chat group outlasts a new staff list.
. "$(dirname "$0")/../lib.sh"

start_sink
(umask 077 && echo pw >"$work/password")
kannel="{profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
gateways="  sms: $kannel
  spare: $kannel
  group: {profile: standard-webhooks, params: {url: \"http://127.0.0.1:$sink_port/as/group\"}, secrets: {secret: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw}}"
write_config
clock_at "2026-12-15 23:00"
start_daemon
samples=$top/tests/data/layouts
printf 'code,name,parent\n610999000000,清岭县,\n' >"$work/areas.csv"
for file in "$work/areas.csv" "$samples/国家系统.csv" "$samples/干部名单.csv"; do
    shouwang event import --quiet "$file" 2>>"$work/import.log"
done

# ---- chat groups ---------------------------------------------------------------------------------

unused() { shouwang status | sed -n 's/^gateway *\(.*\) is UNUSED.*/\1/p' | sort | xargs; }
village=$(items staff list 郭建军 | jq -r '.posts[0].area.code')
set_posts() { shouwang staff set-posts "$village" "team,郭建军,13900000203$1" "village,谢桂芳,13900000204${2:-}" 2>&1; }
is "$(unused)" "group spare" "status warns of the gateways that nothing uses"
like "$(shouwang config check 2>&1)" "spare is configured but not listed" "config check warns of the one for SMS"
like "$(set_posts ,spare)" "no chat group called spare" "an SMS gateway is no chat group"
like "$(set_posts "" ,group)" "gets no alerts" "an informant's group would stay empty, and is refused"
set_posts ,group >/dev/null
set_posts "" >/dev/null
is "$(unused)" spare "a post takes a group, and keeps it if the group is not mentioned"
set_posts , >/dev/null
is "$(unused)" "group spare" "an empty value removes it"
set_posts ,group >/dev/null
sed 's/郭建军,13900000203/林海,13900000207/' "$samples/干部名单.csv" >"$work/干部名单.csv"
shouwang event import --quiet "$work/干部名单.csv" 2>>"$work/import.log"
is "$(items staff posts "$village" | jq -r 'select(.gateway) | .cadre.name')" 林海 "the group passes to the successor in a new staff list"

# ---- at night, nobody has been notified ----------------------------------------------------------

import_bill() { # import_bill NAME,IDNO YUAN
    printf '姓名,证件号码,医疗类别,结算日期,个人负担,结算单号\n%s,普通住院,2026-12-14,%s,B%s\n' "$1" "$2" "$2" >"$work/bill.csv"
    shouwang event import "$work/bill.csv" 2>&1
}
case_of() { items case list | jq "select(.household.id == \"$1\") | .case"; }
notified() { shouwang case show "$1" --format json | jq -r '[.has_notified, (.notifications | map(.name + ":" + .state.name) | sort[])] | join(" ")'; }
metric() { curl -fs "http://127.0.0.1:$http_port/metrics" | grep -F "shouwang_alert_$1" | cut -d' ' -f2; }
like "$(import_bill 唐有福,610999197011080154 20)" "no new alert" "a small bill's import says that it notified nobody"
small=$(items upload list | jq -s 'map(.upload) | max')
result=$(import_bill 罗长贵,610999195804120110 15000)
like "$(grep 'quiet hours' <<<"$result" | grep 马立新)" "2026-12-16 07:00" "a large one says who will be notified, when and why"
upload=$(items upload list | jq -s 'map(.upload) | max')
orange=$(case_of 5700000101)
is "$(notified "$orange")" "false 林海:quiet_hours 柳湾村委会驻村工作队的工作群:quiet_hours 马立新:quiet_hours" "so does the case"
like "$(LANGUAGE=zh_CN shouwang why "$orange")" "还没有通知到任何人" "why says that nobody was notified"
like "$(LANGUAGE=zh_CN shouwang why "$orange")" "责任人 马立新" "names the cadre without an id"
like "$(LANGUAGE=zh_CN shouwang why "$orange" | tr -s " ")" "待发：免打扰时段 2026-12-16 07:00" "and gives reason and time"
like "$(import_bill 唐有福,610999197011080154 5500)" "morning's text" "a yellow family waits for the morning"
is "$(shouwang upload show "$small" --format json | jq .notified.case_count)" 0 "its earlier file does not gain that alert"
like "$(import_bill 罗长贵,610999195804120110 30)" "no new alert" "nor does a later file gain one that still waits"
yellow=$(case_of 5700000102)
like "$(LANGUAGE=zh_CN shouwang why "$yellow")" "准备问谢桂芳" "its informant is only about to be asked"
is "$(items case list --only held | jq -r .delay.name | sort | xargs)" "morning quiet_hours" "the filter lists both"

# ---- the morning ---------------------------------------------------------------------------------

report() { # report CASE PHONE-TAIL TYPE: reports on the first message; 1 is delivered, and 2 failed
    call_in dlr "type=$3&id=$(items message list --case "$1" --to "13900000$2" | jq -rs 'last.id')"
}
clock_at "2026-12-16 09:30"
becomes "true 林海:accepted 柳湾村委会驻村工作队的工作群:delivered 马立新:accepted" "sent is not yet delivered" notified "$orange"
is "$(metric 'accepted_seconds_count{level="orange"') $(metric 'delivered_seconds_count{level="orange"')" "1 0" "nor in the metrics"
report "$yellow" 204 1
report "$orange" 207 2
report "$orange" 201 1
becomes "true 林海:failed 柳湾村委会驻村工作队的工作群:delivered 马立新:delivered" "delivery reports appear" notified "$orange"
is "$(shouwang upload show "$upload" --format json | jq -c '.notified | [.case_count, (.notification_totals[] | .state.name, .recipient_count)]')" \
    '[1,"delivered",2,"failed",1]' "also in the import's result, which leaves out the other file's case"
is "$(items case list --only held --level orange)" "" "the case is no longer held"
stop_daemon KILL
start_daemon
is "$(metric 'delivered_seconds_bucket{level="orange"' | xargs)" "0 0 0 0 0 1 1 1 1" "the histogram includes the night, after a restart too"
is "$(metric 'delivered_seconds_count{level="yellow"')" 0 "a question to an informant does not count"

event f1 farm.loss household/5700000102 '{"amount":30000,"insured":false}' >"$work/loss.jsonl"
shouwang event publish "$work/loss.jsonl" >>"$work/import.log" 2>&1
like "$(LANGUAGE=zh_CN shouwang why "$yellow")" "已投保：否" "why gives yes and no in words"

done_testing
