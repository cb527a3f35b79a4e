#!/bin/bash
# A restored backup lacks all later events. The daemon gives senders the point from which to resend:
# lost imports are listed as failed, publishers are informed, and the feed list shows which data is
# missing. Resent events count once.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
sed -i 's/^subject: .*/subject: {person: 人员编号}/' "$work/rules/feeds/医保局.yaml"
bills() { # bills NAME MARK: imports a list of old bills as the department
    {
        echo "序号,姓名,人员编号,医疗类别,结算日期,医疗总费用,个人负担,结算单号"
        for n in 1 2 3; do echo "$n,张三,P1,普通住院,2026/3/$n,\"1,200.50\",$n,$2$n"; done
    } >"$work/$1"
    shouwang event import --from 医保局 "$work/$1" >>"$work/import.log" 2>&1
}
states() { items upload list | jq -rs '[.[] | select(.upload and .by != "administrator") | .state | .name? // .] | reverse | join(" ")'; }
lost_job() { event "$1" work.lost household/H100422 '{"person":"P2","reason":"cut"}' ",\"time\":\"$2\"" | shouwang event publish - 2>&1; }
events() { db "select count(*) from event where body like '%$1%'"; }
has_event() { [ "$(events "$1")" = 1 ]; }
missing() { status_of '[.feeds[] | select(.lost_at) | .feed] | join(" ")'; }

start_daemon
shouwang event import "$work/county"
bills 医保局1.csv A
is "$(states)" done "a list before the backup"
like "$(lost_job w1 "$(date -u +%FT%TZ)")" "1 stored, 0 known already" "and an event of another department"
wait_for_next_second # the times of files and inputs are compared
shouwang db backup "$work/backup.db" >/dev/null
ok $? "a backup"

bills 医保局1.csv B
is "$(states)" "done done" "a list after it"
bills 医保局2.csv W
shouwang event retract "$(shouwang upload list --format json | jq -r '.items[0].import')" --by 王芳 --reason 报错了 >/dev/null 2>&1
ok $? "a wrong list, which is retracted"
wait_for_next_second # an event that is dated in the second of the backup would not count as a lost one
late=$(date -u +%FT%TZ)
lost_job w2 "$late" >/dev/null
mkfifo "$work/pipe"
"$build/shouwang" event publish - <"$work/pipe" 2>"$work/pipe.log" &
pids="$pids $!"
exec 9>"$work/pipe"
event pipe1 medical.bill household/H100422 '{"person":"P2","kind":"outpatient","self_paid":1}' >&9
wait_for has_event '"pipe1"'
ok $? "and a program that goes on sending"
is "$(missing)$(grep -h restored "$work/pipe.log")" "" "no sender is asked to resend yet"
is "$(shouwang feed list | grep -c "SEND AGAIN")" 0 "nor is there a column for it"

stop_daemon
shouwang db restore --yes "$work/backup.db" >/dev/null
ok $? "the backup is restored"
start_daemon
is "$(states)" "done failed done" "the lost list is reported as failed, and the retracted one is not asked for"
is "$(events table/医保局%medical.bill)" 3 "nothing is imported by itself"
bills 医保局1.csv B
bills 医保局0.csv A
is "$(events table/医保局%medical.bill)" 6 "the lost list can be sent again, and each row counts once"

is "$(missing)" "医保局 人社局" "whose data may be missing is reported"
like "$(shouwang feed list)" "SEND AGAIN FROM" "in the list, too"
like "$(shouwang feed list | grep 人社局)" "$(county_date +%F) " "from when on"
event pipe2 medical.bill household/H100422 '{"person":"P2","kind":"outpatient","self_paid":1}' >&9
wait_for has_event '"pipe2"'
like "$(cat "$work/pipe.log")" "what was sent after $(county_date +%F) " "a program that only passes things on says from when on"
exec 9>&-
wait_for_next_second # an event that is dated in the second of the restore would count as a lost one
lost_job w3 "$(date -u +%FT%TZ)" >/dev/null
is "$(missing)" "医保局 人社局" "news is not what was lost"
from() { status_of '.feeds[] | select(.feed == "人社局") | .lost_at'; }
first=$(from)
shouwang db backup "$work/later.db" >/dev/null
wait_for_next_second
between=$(date -u +%FT%TZ)
stop_daemon
shouwang db restore --yes "$work/later.db" >/dev/null
start_daemon
is "$(from)" "$first" "nor does another restore forget it"
like "$(lost_job w1 "$late")" "0 stored, 1 known already" "what the backup has is known"
like "$(lost_job w2 "$late")" "1 stored, 0 known already" "what was lost comes again"
is "$(missing)" 医保局 "and is not missing any more"
event h1 feed.heartbeat feed/医保局 '{}' ",\"time\":\"$between\"" | shouwang event publish -
is "$(missing)" "" "nor is who says that there was nothing"
done_testing
