#!/bin/bash
# The unchanged rows of a register are only counted, and still have every effect of a repeat. No
# row is pseudonymised twice without need.
. "$(dirname "$0")/../lib.sh"

write_config
start_daemon
cd "$work" || exit 1
load() { shouwang event import "$@" 2>&1 | tail -1; }
retract() { shouwang event retract "$1" --by 李主任 --reason 传错了 >>retract.log 2>&1; }
families() { items household list | jq -r .household.id | sort | xargs; }
open_refusals() { shouwang event refused-rows | tail -n +2 | wc -l; }
row() { echo "平川县,大溪镇,石桥村,H$1,P$1,户主,$2,$3,脱贫户,${4:-2}"; }
table() { echo 县,乡,村,户编号,人编号,与户主关系,证件号码,姓名,户类型,家庭人口 && cat; }
first() { row 1 610999197001010013 吴长顺; }
second() { row 2 610999197001010021 郑来福 "$@"; }
third() { row 3 610999197001010048 何秀英 "$@"; }

{ first && second && third; } | table >一月.csv
{ first && second && third 3 && row 4 610999195001010014 马占山; } | table >二月.csv
{ second && first; } | table >三月.csv
load 一月.csv >/dev/null
is "$(load 二月.csv)" "2 stored, 2 known already, 0 refused" "changed and unchanged rows are told apart"
is "$(load 三月.csv)" "0 stored, 2 known already, 0 refused" "a table may have only unchanged ones"
is "$(find data/uploads -name '*.repeats' | wc -l)" 0 "their list is gone after the import"
stop_daemon && start_daemon
retract 一月.csv
retract 二月.csv
becomes "H1 H2" "an unchanged row keeps its family when the earlier tables are retracted" families

row 2 610999197001010021 "" | sed s/大溪镇,石桥村/,/ | table >错的.csv
load 错的.csv >/dev/null
is "$(open_refusals)" 1 "a faulty row is listed"
load 三月.csv >/dev/null
is "$(open_refusals)" 0 "and its unchanged original closes it"
stop_daemon

# ---- a row is pseudonymised once, unless that is out of date when it is imported -------------------

cp -a data data.before
{ row 5 610999196001010019 冯金宝 && row 13900000006 610999196001010027 石玉兰 && second 4; } | table >四月.csv
# confirmed_after SECONDS: previews and then imports that table, and prints what is logged and shown.
confirmed_after() {
    local upload

    rm -rf data && cp -a data.before data && clock_at "2026-12-15 11:00" && start_daemon
    upload=$(shouwang event import --dry-run 四月.csv 2>&1 | sed -n 's/.*upload confirm //p')
    advance "$1"
    shouwang upload confirm "$upload" >confirm.log 2>&1
    is_done() { [ "$(shouwang upload show "$upload" --wait --format json | jq -r .state.name)" = "done" ]; }
    wait_for is_done
    db "select body from event" | grep -E '"registry\.(household|person)"' | sed 's/T[0-9:.]*Z//g'
    items household list | jq -r .household.name | sort
    stop_daemon
}
confirmed_after 0 >at-once
confirmed_after 86400 >next-day
like "$(cat at-once)" 冯金宝 "a name that the plan has pseudonymised is stored with the import"
is "$(grep -c '610999196001\|13900000006' at-once)" 0 "and the log has no number"
is "$(cat at-once)" "$(cat next-day)" "pseudonymising the rows again on the next day gives the same"
done_testing
