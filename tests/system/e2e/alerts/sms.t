#!/bin/bash
# Tests the main path: an event arrives, the household is scored, a message goes through a real
# Kannel to a fake phone, the delivery report returns, and the cadre's one-digit reply moves the
# case.
. "$(dirname "$0")/../lib.sh"
use_overlay # messages must go out at once, at any hour
[ -x /usr/lib/kannel/test/fakesmsc ] || skip_all "Kannel is not installed"

kannel="$top/tests/system/e2e/kannel.sh"
write_config
small_county
start_with_kannel
ok $? "Kannel and the daemon run, and Kannel knows where replies go"
shouwang event import "$work/county"
ok $? "a corner of a county"
"$build/tests/system/e2e/listen" "ipc://$work/said" "$work/heard" 2>>"$work/listen.log" &
pids="$pids $!"

case_is() { [ "$(shouwang case show "$1" --format json | jq -r .state.name)" = "$2" ]; }

event b1 medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":6000}' |
    shouwang event publish -
wait_for has_text 13800138001 "回“100 1”"
ok $? "the cadre's phone gets the alert"
is "$(inbox 13800138001 | head -1)" \
    "【平川县农业农村局】橙色预警：石桥村的张三，医疗支出超线，请5个工作日内入户。需帮回“100 1”，已帮2，无风险3，未遇4" \
    "in Chinese, to the letter"
wait_for has_text 13800138002 "回“100 1”"
ok $? "the team's leader too"
delivered() { [ "$(db "select count(*) from message where status='delivered'")" -eq 2 ]; }
wait_for delivered
ok $? "receipts come back"

"$kannel" reply "$work/kannel" 13800138001 "啥意思"
wait_for has_text 13800138001 没有看懂
ok $? "an unclear answer gets one question"
"$kannel" reply "$work/kannel" 13900000000 "1"
"$kannel" reply "$work/kannel" 13800138001 " １ "
wait_for case_is 100 visited
ok $? "one full-width digit moves the case"
is "$(shouwang case show 100 --format json | jq -r '[.steps[] | select(.kind.name == "needs_help")][-1] | .by + " " + .kind.name')" "C1 needs_help" \
    "by the cadre who answered"
heard() { grep -q "^visit.result" "$work/heard"; }
wait_for heard
ok $? "who subscribed hears what the visit found"
is "$(grep '^visit.result' "$work/heard" | cut -f2 | jq -c '[.subject, .data.case, .data.step, .data.state]')" \
    '["household/H100421",100,"needs_help","visited"]' "of whom, and what"
is "$(inbox 13900000000)" "" "a stranger gets no answer"
"$kannel" reply "$work/kannel" 13900000001 "家里没钱看病，求助"
listed() { items review list | jq -r '.review, .kind.name, .phone, .text' | paste -sd' '; }
asked() { listed | grep -q help; }
wait_for asked
is "$(items review list | jq -r 'select(.kind.name == "help") | .phone + " " + .text')" \
    "13900000001 家里没钱看病，求助" "the county reads who asks for help"
inputs=$(db "select count(*) from event where body like '%H100421%'")
shouwang reply assign 999 H100421 --by 李主任 2>/dev/null
is "$? $(db "select count(*) from event where body like '%H100421%'")" "1 $inputs" "placing a reply that is not listed changes nothing"
shouwang reply assign "$(items review list | jq -r 'select(.kind.name == "help") | .review')" H100421 \
    --by 李主任 --kind ill
is $? 0 "and makes it the household's own report"
is "$(db "select actor from step where kind = 'reported'")" 李主任 "whose case records who did that"
is "$(items review list | jq -r 'select(.phone) | .kind.name' | sort -u)" unread "which needs nobody any more"
becomes 0 "no message is left over" \
    db "select count(*) from message where gateway = 'sms' and (status is null or status not in ('delivered','accepted'))"
! grep -q -E '1380013800[0-9]|张三|self_paid' "$work/daemon.log"
ok $? "the log names nobody"
stop_daemon TERM
is $daemon_status 0 "a clean end"
done_testing
