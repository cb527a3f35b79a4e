#!/bin/bash
# `why` and `explain` know a family's weekly texts and its village's cases, and take every number
# that texts and pages print.
# shellcheck source=tests/system/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"

start_sink
(umask 077 && echo pw >"$work/password")
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
write_config
small_county
# K770 and F1368744 have the same visit number.
printf '%s\n' 610999101202,河湾村,610999101000 >>"$work/county/areas.csv"
printf '%s\n' K770,610999101201,周有田,none,4,9000,true F1368744,610999101202,吴小满,none,3,70000,true \
    G200422,610999101202,郑福,none,2,70000,true >>"$work/county/households.csv"
printf '%s\n' A4,K770,,C1,,2026-01-01, >>"$work/county/assignments.csv"
clock_at "2026-12-19 10:00"
start_daemon || exit 1
shouwang event import --as-of 2026-11-01 "$work/county" >/dev/null 2>&1

clock_at "2026-12-21 10:00"
is_asked() { [ "$(items message list | grep -c '本周走访')" = 2 ]; }
wait_for in_time is_asked
ok $? "the weekly text asks cadre and leader for a visit"
number=$(shouwang explain K770 --format json | jq -r .visits.visit_number)
texts() { shouwang why "$1" --format json | jq -r '.visit_messages | length'; }

# ---- weekly visits -------------------------------------------------------------------------------
is "$(texts K770) $(texts H100421)" "2 0" "why lists both texts, for that family alone"
like "$(shouwang why K770)" "需帮回“$number 1”" "with their words"
like "$(shouwang explain K770)" "to be visited this week, as number $number" "explain says that the visit is due"
is "$(shouwang explain F1368744 --format json | jq -r .visits.visit_number) $(texts F1368744)" "$number 0" \
    "a family of another village with the same number was not named"

# ---- the village ---------------------------------------------------------------------------------
event flood disaster.area area/610999101000 '{"kind":"flood"}' | shouwang event publish - 2>/dev/null
village_case=$(items case list | jq 'select(.area.name == "石桥村" and (.household | not)) | .case')
out=$(shouwang explain H100422)
like "$out" "大溪镇石桥村 has case $village_case: orange" "explain of a family has its village's case"
like "$out" "disaster.area" "and the report behind it"
is "$(grep -c 河湾村 <<<"$out")" 0 "but not the next village's"
out=$(shouwang explain 大溪镇)
is "$(grep -c 'has case.*village_struck' <<<"$out") $(grep -c disaster.area <<<"$out")" "2 1" \
    "explain of the township has its villages' cases and the report"
shouwang case act "$village_case" not_true --by C2 >/dev/null
like "$(shouwang why H100422 | grep "case $village_case")" village_struck "why keeps the village's case once it is answered"

# ---- numbers -------------------------------------------------------------------------------------
event fell house.lost household/H100421 '{"cause":"flood","damage":"collapsed"}' | shouwang event publish - 2>/dev/null
own_case=$(items case list | jq 'select(.household.id == "H100421") | .case')
message=$(items message list --case "$own_case" | jq -rs 'first.id')
visit=$(shouwang explain H100421 --format json | jq -r .visits.visit_number)
for id in "$visit" "编号$visit" "编号$own_case" "第${own_case}号" "$message" 户尾号0421 "(户号0421)" 0421 户编号H100421; do
    is "$(shouwang explain "$id" --format json | jq -r .household.id)" H100421 "explain $id"
    like "$(shouwang why "$id")" "== case $own_case" "why $id"
done
for command in why explain; do
    for id in H99999 0999999 编号9999 申报号7 户尾号7777 household/H99999; do
        shouwang "$command" "$id" >"$work/out" 2>/dev/null
        is "$? $(wc -c <"$work/out")" "1 0" "$command $id fails"
    done
    like "$(shouwang "$command" 户尾号0422 2>&1)" "H100422 (大溪镇石桥村), G200422 (大溪镇河湾村)" "$command names the candidates for a shared tail"
    like "$(shouwang "$command" "$number" 2>&1)" "may be any of K770" "and for a shared visit number"
done

stop_daemon
is "$(texts K770)" 2 "the texts are found without the daemon too"
done_testing
