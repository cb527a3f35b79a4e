#!/bin/bash
# Tests the county office's reports: the monthly page, cases by month, name and cause, and towns by
# name.
. "$(dirname "$0")/../lib.sh"
use_overlay # a bill over a fixed line must open a case at once

write_config
small_county
printf 'H100423,610999101201,王五,none,2,60000,true\n' >>"$work/county/households.csv"
start_daemon
shouwang event import --as-of "$(date -u -d '-40 days' +%F)" "$work/county"
month=$(county_date +%Y-%m)
{
    event b1 medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":6000}'
    event b2 medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":25000}'
    event b3 disaster.loss household/H100423 '{"kind":"flood","loss":10000}'
} | shouwang event publish -
three_cases() { [ "$(items case list | wc -l)" = 3 ]; }
wait_for three_cases
ok $? "three cases"
case_of() { items case list | jq "select(.household.id == \"$1\").case"; }
first=$(case_of H100421) second=$(case_of H100422)
shouwang case act "$first" needs_help --by C2 >/dev/null 2>&1
shouwang case act "$first" measure --measure 医疗救助 --by C2 >/dev/null 2>&1
shouwang case act "$second" not_true --reason 34 --by C2 >/dev/null 2>&1
# A case that is withdrawn in the month it opened is not counted.
event b4 disaster.loss household/H100423 '{}' ',"reverses":"b3"' | sed 's/"data":{},//' | shouwang event publish -
withdrawn() { [ -z "$(case_of H100423)" ]; }
wait_for withdrawn
ok $? "one of them was nothing"
# A household becomes monitored without any earlier alert.
printf 'id,area,monitored\nH100424,610999101201,false\n' >"$work/households-new.csv"
shouwang event import "$work/households-new.csv"
wait_for_next_second # events of the same second have no certain order
printf 'id,monitored\nH100424,true\n' >"$work/households-again.csv"
shouwang event import "$work/households-again.csv"
stop_daemon

# ---- the month -----------------------------------------------------------------------------------
shouwang report month "$month" --format csv | tr -d '\r' >"$work/report.csv"
line() { sed -n "/【$1】/,/^$/p" "$work/report.csv" | grep "^$2," | cut -d, -f2-; } # line TABLE ROW
like "$(line 本月和累计 时段)" "新增预警(户),新增预警(人),核实需帮扶(户)" "titles that an office reads"
is "$(line 本月和累计 本月)" 2,7,1,4,1,3,0,0,1,4,1,0,0,0,0,0,1,0 "families and persons"
is "$(line 本月按原因 因病)" 2,7,1,4,1,3,0,0,1,4,0,0,0,0,0,0,0,0 "by cause"
is "$(line 本月按地区 大溪镇)" 2,7,1,4,1,3,0,0,1,4,1,0,0,0,0,0,1,0 "by town"
is "$(line 本月按户类型 脱贫不稳定户)" 1,4,1,4,0,0,0,0,1,4,0,0,0,0,0,0,0,0 "by kind of household"
is "$(line 本月和累计 上月)" —,—,—,—,—,—,—,—,—,—,0,0,0,0,—,—,—,— "the work before go-live is unknown"
like "$(line 从发现到消除 时段)" "已登记措施(户),帮扶后解除(户)" "the last stage has a name of its own"
is "$(line 从发现到消除 近12个月)" 2,0,2,1,1,0,50.0,—,25.0 "the funnel, with the rates that offices ask for"
is "$(grep -c '【.*\(满意度\|收入跟踪\)' "$work/report.csv")" 0 "the tables without any data are left out"
like "$(shouwang report month --area 610999777000 2>&1)" "is not registered" "an unknown area is not an empty one"
page=$(shouwang report month "$month" --area 610999101)
like "$page" "新增预警2户，其中因病2户" "the written summary"
like "$page" "缺数据" "and the missing data"
shouwang report month 2026-13 2>/dev/null
is $? 2 "no month"

# ---- cases, towns, villages ----------------------------------------------------------------------
is "$(items case list --month "$month" --cause 因病 | jq -s length)" 2 "closed ones, too, of a month and a cause"
is "$(items case list --month 2020-01 | jq -s length)" 0 "none of another month"
is "$(items case list --all --name 李四 | jq .case)" "$second" "by the name of the family's head"
is "$(shouwang case list --all --name 李 --format csv | tail -1 | tr -d '\r' | cut -d, -f1,6,9,11)" \
    "$second,大溪镇石桥村,李四,王干部" "for spreadsheets, with the owner's name"
like "$(shouwang case list --cause 因并 2>&1)" "there is no 因并" "a slip"
like "$(shouwang report stats --group-by town --format csv)" "610999101,大溪镇," "a town by its name"
like "$(shouwang report stats --group-by village --format csv)" '="610999101201",' "a village's code stays text in a spreadsheet"
like "$(shouwang report stats --worth --group-by town)" "too few to say" "two visits prove nothing"

# ---- an alert that stands although one of its causes is retracted --------------------------------
start_daemon
{
    event b5 disaster.loss household/H100423 '{"kind":"flood","loss":21000}'
    event p9 registry.person person/P9 '{"household":"H100423"}'
    event b6 medical.bill household/H100423 '{"person":"P9","kind":"inpatient","self_paid":25000}'
    event b7 disaster.loss household/H100423 '{}' ',"reverses":"b5"' | sed 's/"data":{},//'
} | shouwang event publish -
like "$(shouwang case show "$(case_of H100423)")" "医疗" "the case stays open"
like "$(shouwang report month "$month")" "新增预警3户" "and still counts"

# ---- a wrong record is not "no risk" -------------------------------------------------------------
third=$(case_of H100423)
for officer in C2 C3; do shouwang case act "$third" not_true --reason 信息有误 --by $officer >/dev/null 2>&1; done
is "$(shouwang case show "$third" --format json | jq -r .outcome.label)" 信息有误 "the case has that outcome"
like "$(shouwang case show "$third" --format json | jq -c .timeline)" 经核查信息有误 "and so has its timeline"
shouwang report month "$month" --format csv | tr -d '\r' >"$work/report.csv"
is "$(line 本月和累计 本月 | cut -d, -f5,7)" 1,1 "the report counts each of the two in its own column"
stop_daemon
done_testing
