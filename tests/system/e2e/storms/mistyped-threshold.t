#!/bin/bash
# Tests storms through the CLI. The alerts from a mistyped threshold are held and listed,
# and end when it is corrected. A table of mistyped amounts is evaluated whole.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/postgres/department.sh"
use_overlay # the test edits or quotes its rule

write_config
small_county
echo "H100423,610999101201,王五,none,3,60000,true" >>"$work/county/households.csv"
echo "P3,H100423,王五" >>"$work/county/persons.csv"
cat >>"$work/rules/system/messages.yaml" <<END
storm: {factor: 10, least: 1, days: 28}
END
# Only yellow cases end by themselves, so the rule becomes yellow.
sed -i 's/level: orange/level: yellow/' "$work/rules/local.yaml"
write_line() { sed -i "s/value: [0-9]*/value: $1/" "$work/rules/local.yaml"; }
write_line 20000
start_daemon
shouwang event import --as-of "$(date -u -d '-40 days' +%F)" "$work/county"
{
    event b1 medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":3000}'
    event b2 medical.bill household/H100423 '{"person":"P3","kind":"inpatient","self_paid":3000}'
} | shouwang event publish -
is "$(status_of .county.open_case_count)" 0 "two bills of 3000 yuan are below every line"

# ---- a threshold of 20000 mistyped as 2000 -------------------------------------------------------
write_line 2000
shouwang rules reload >/dev/null
is_held() { [ "$(status_of .county.storm_count)" = 1 ]; }
wait_for is_held
is "$(status_of .county.storm_count)" 1 "new lines that raise many are held"
is "$(items message list | wc -l)" 0 "and not one message has left"
like "$(shouwang status)" "shouwang storm list" "status says so"
text=$(shouwang storm list)
like "$text" "held" "it is on the list"
is "$(items storm list | jq -r .state.name)" held "also for programs"
out=$(shouwang storm release 1 --by 李主任 2>&1)
is $? 2 "without a reason nothing is done"
like "$out" "--reason is required" "and it is said why"
out=$(shouwang storm release 7 --by 李主任 --reason 少写一个零 2>&1)
is $? 1 "a storm that is none"
like "$out" "there is no storm/7" "is said to be none"
is "$(items case list | jq -r .is_held | uniq)" true "the list of cases says that they are held"
write_line 20000
shouwang rules reload >/dev/null
becomes "0 0" "correcting the line ends the storm and its cases" \
    status_of '"\(.county.storm_count) \(.county.open_case_count)"'
is "$(status_of .county.notice_count)" 0 "nothing waits any more"

# ---- mistyped and corrected again within a second ------------------------------------------------
for line in 2000 20000; do
    write_line $line
    shouwang rules reload --by 李主任 --reason 改正 >/dev/null
done
is_calm() { [ "$(status_of .county.is_evaluating)" = false ] && [ "$(status_of .county.open_case_count)" = 0 ]; }
wait_for is_calm
is "$(status_of .county.open_case_count)" 0 "a typo that was put right at once leaves no case"
is "$(status_of .county.storm_count)" 0 "and no storm"
is "$(items message list | wc -l)" 0 "and no one was notified"

# ---- a table is evaluated whole, in whatever order its rows are -------------------------------------
new_county() { stop_daemon && overlay= && start_county 600 150; }
bills_of() { # bills_of N…: writes a table with a bill of 32 000 yuan for each of these families
    local n
    echo setl_id,certno,setl_time,med_type,psn_pay
    for n; do echo "b$n,${idno[n]},2026-12-14,21,32000"; done
} >"$work/bills.csv"
held() { status_of '"\(.county.open_case_count) cases, \(.county.storm_count) storm"' && items storm list | jq .held_count; }

new_county
bills_of {1..600}
shouwang event import --quiet "$work/bills.csv" 2>>"$work/import.log"
is "$(held | xargs)" "600 cases, 1 storm 570" "the first township of a sorted file is no local disaster"

new_county
(umask 077 && echo unused >"$work/yibao.password")
sqlite3 "$work/bills.db" ".import --csv '$work/bills.csv' setl_d"
odbc="Driver=SQLite3;Database=$work/bills.db" subscribe
read_table >/dev/null
is "$(held | xargs)" "600 cases, 1 storm 570" "nor is that of a subscription's read"
table_marks() { db "select count(*) from event where body like 'table %'"; }
marks=$(table_marks)
read_table >/dev/null
is "$(table_marks)" "$marks" "an unchanged read logs neither a beginning nor an end"

new_county
bills_of {151..160} {301..310} {1..150}
shouwang event import --quiet "$work/bills.csv" 2>>"$work/import.log"
is "$(held | xargs)" "170 cases, 0 storm" "a local disaster is no storm, although other townships come first"
becomes 0 "and each of its alerts is sent, or waits to be bundled" unnotified

stop_daemon
done_testing
