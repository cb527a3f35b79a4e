#!/bin/bash
# Tests that a case which waits in a storm is shown with its rank: on the command line, on
# its cadre's phone pages and in the metrics. The order itself is in
# ../../../scenario/storms/storm_rate.scn.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

loss() { event "loss-$1" disaster.loss "household/$1" "{\"kind\":\"flood\",\"loss\":$2}" | shouwang event publish - >/dev/null 2>&1; }
html() { curl -s -b "$work/C1.cookies" "$pages$1"; }

pages_config
small_county
{
    echo id,area,name,kind,income_12m,cushion
    for n in 1 2 3; do echo "H10042$n,610999101201,张三,none,40000,1"; done
} >"$work/county/households.csv"
{
    echo id,household,cadre
    for n in 1 2 3; do echo "A$n,H10042$n,C1"; done
} >"$work/county/assignments.csv"
clock_at "2026-11-23 10:00"
start_daemon
event begin setup.begin setup/county '{"by":"setup","reason":"启用"}' | shouwang event publish - >/dev/null 2>&1
shouwang event import "$work/county" >/dev/null 2>&1
shouwang setting set visit_budget '{per_township: 1, period: day}' >/dev/null 2>&1
loss H100421 35000 && loss H100422 25000 && loss H100423 30000
add_team_leader 7 冯专干 county
add_team_leader 8 陈专干 county
shouwang setup finish --yes >/dev/null 2>&1
ranks() { shouwang case list --only held --sort rank --format json | jq -c '[.items[] | [.rank, .case]]'; }
becomes "[[1,102],[2,101]]" "two wait after go-live, the heavier first" ranks
like "$(curl -s "http://127.0.0.1:$http_port/metrics")" "shouwang_storm_cases 2" "the metric counts them"
log_in C1 13800138001
like "$(html /my)" "排队待发的（2件）" "the cadre's list has them apart"
like "$(html /c/101)" "本乡镇排第2，等了不到1个工作日" "and a case's page has its rank and wait"
house_lost H100422
is "$(ranks)" "[[1,102]]" "an emergency leaves the line"

budget() { shouwang storm summary --format json | jq .per_township; }
set_budget() { command_of C7 setting/set '{"name":"visit_budget","value":"per_township: '"$1"'"}'; }
log_in C7 13800138007
set_budget 2 >/dev/null
is "$(budget) $(shouwang review list --kind change --format json | jq .total)" "2 1" \
    "one officer lowers the budget, and another is told"
done_testing
