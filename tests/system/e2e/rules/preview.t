#!/bin/bash
# Tests `rules preview`. It shows the effect of a rule change from the database alone, and
# activating the change must have exactly that effect. A preview changes nothing and needs no
# running service.
. "$(dirname "$0")/../lib.sh"
use_overlay # the test edits or quotes its rule

write_config
small_county
echo 'storm: {factor: 10, least: 30, days: 28}' >>"$work/rules/system/messages.yaml"
echo '610999102000,青山镇,610999000000' >>"$work/county/areas.csv"
echo '610999102201,东沟村,610999102000' >>"$work/county/areas.csv"
echo 'C9,县专班,13800138009' >>"$work/county/cadres.csv"
echo 'T9,县防返贫专班,C9,' >>"$work/county/teams.csv"
echo 'A9,,610999000000,,T9,2026-01-01,' >>"$work/county/assignments.csv"
for n in $(seq 10 49); do # forty households that spent 3000 yuan each, ten of them in another township
    [ "$n" -lt 40 ] && village=610999101201 || village=610999102201
    echo "H1005$n,$village,王五,none,3,60000,true" >>"$work/county/households.csv"
    echo "PX$n,H1005$n,王五" >>"$work/county/persons.csv"
done
start_daemon
shouwang event import --as-of "$(date -u -d '-40 days' +%F)" "$work/county"
event b1 medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":1500}' | shouwang event publish -
for n in $(seq 10 49); do
    event "b$n" medical.bill "household/H1005$n" '{"person":"PX'"$n"'","kind":"inpatient","self_paid":3000}'
done | shouwang event publish -
is "$(status_of .county.open_case_count)" 0 "forty bills of 3000 yuan are below every line"

# Prints the state that a preview must not change: log, record, cases, messages, tasks and snapshot.
state() {
    db "SELECT count(*) FROM event WHERE kind <> 4 AND body NOT LIKE '%\"page.%'; SELECT count(*) FROM step;
        SELECT count(*), max(id) FROM message; SELECT count(*) FROM cases;
        SELECT count(*) FROM bundle; SELECT count(*) FROM task;"
    cat "$work/data/shouwang.snapshot" 2>/dev/null | sha256sum
}
preview() { shouwang rules preview "$@"; }
shown() { jq -r "$1" "$work/preview.json"; }

# ---- nothing changes -------------------------------------------------------------------------------
before=$(state)
like "$(preview)" "nothing changes: these rules are in force" "the rules in force bring nothing new"
cp -r "$work/rules" "$work/other"
echo "# 只多一行说明" >>"$work/other/levels.yaml"
like "$(preview "$work/other")" "nothing changes: no household, no place, no message (42 households)" \
    "nor does a remark"

# ---- a threshold of 5000 mistyped as 2000 --------------------------------------------------------
sed -i 's/value: 5000/value: 2000/' "$work/other/local.yaml"
preview --format json "$work/other" >"$work/preview.json"
is $? 0 "the wrong number is looked at"
is "$(shown '.household_effect | "\(.total) \(.changed_count) \(.new_count) \(.up_count) \(.down_count) \(.out_count)"')" "42 40 40 0 0 0" \
    "forty of 42 households would be on a level"
is "$(shown '[.township_effects[] | "\(.area.name) \(.up_count)"] | join(", ")')" "大溪镇 30, 青山镇 10" "in two townships"
is "$(shown '.new_storms[] | "\(.rule.name) \(.held_count) \(.usual_count)"')" "year_of_bills 40 0" "which the storm guard would hold"
is "$(shown '.message_effect | "\(.more_count) \(.recipient_count) \(.counts_by_kind | keys[0])"')" "1 1 storm" "notifying the county alone"
is "$(shown '.affected | length')" 20 "twenty of them are named"
is "$(preview --format json --limit 1000 "$work/other" | jq '[.affected[] | select(.case_change.name == "opens")] | length')" 40 \
    "or all, each with the case that opens"
text=$(LC_ALL= LANG=zh_CN.UTF-8 LANGUAGE=zh_CN preview "$work/other")
like "$text" "有变化的 40 户（全县 42 户）：新增预警 40，升级 0，降级 0，撤销 0" "in Chinese too"
like "$text" "新增和升级的在 2 个乡镇，最多的是大溪镇（30 户）" "with the places"
like "$text" "预警激增：“近12个月自付医疗费过高”今天超过 30 户的上限，会扣住 40 户" "and what would be held"
is "$(state)" "$before" "looking changed nothing: no input, no step, no message, no task, no snapshot"
is "$(status_of .active_rules.digest)" "$(shown .active_digest)" "and the rules in force are what they were"

# ---- the result matches the preview --------------------------------------------------------------
cp "$work/other/local.yaml" "$work/rules/local.yaml"
shouwang rules reload >/dev/null
is_held() { [ "$(status_of .county.storm_count)" = 1 ]; }
wait_for is_held
is "$(status_of .county.open_case_count)" "$(shown .case_effect.opened_count)" "saved, it opens as many cases as were shown"
is "$(status_of '.county.households_by_level | map({(.level.name): .count}) | add | "\(.red) \(.orange) \(.yellow) \(.none)"')" \
    "$(shown '[.household_effect.level_effects[].after_count | tostring] | join(" ")')" "on the same levels"
is "$(items storm list | jq -r '"\(.rule.name) \(.held_count)"')" "$(shown '.new_storms[] | "\(.rule.name) \(.held_count)"')" \
    "held as was shown"
is "$(db 'SELECT count(*) FROM message')" "$(shown .message_effect.more_count)" "with as many messages"

# ---- without the service, from the log alone, and far ahead ------------------------------------------
stop_daemon
before=$(state)
like "$(preview)" "these rules are in force" "a service that is down is not missed"
sed -i 's/value: 2000/value: 5000/' "$work/other/local.yaml"
preview --format json "$work/other" >"$work/preview.json"
is "$(shown '"\(.household_effect.out_count) \(.case_effect.closed_count) \(.message_effect.more_count)"')" "40 0 0" \
    "to take it back removes every level, but ends no orange case"
is "$(shown '[.affected[].case_change.name] | unique[]')" withdrawable "and proposes to withdraw them"
mv "$work/data/shouwang.snapshot" "$work/kept"
is "$(preview --format json "$work/other")" "$(cat "$work/preview.json")" "without a snapshot the log says the same"
mv "$work/kept" "$work/data/shouwang.snapshot"
soon=$(county_date -d '+30 days' +%F)
values="{from: 2026-01-01, value: 2000, source: 现行}, {from: $soon, value: 1000, source: 测算}"
sed -i "s/value: 5000\(.*\), source: 测试用/values: [$values]\1/" "$work/other/local.yaml"
like "$(preview "$work/other")" "Numbers or rules change on $soon, too: --date $soon shows that day" \
    "what changes later is reported"
TERM=xterm script -qec "$(printf '%q ' "$build/shouwang" rules preview --format json --date "$soon" "$work/other") \
    >$work/preview.json" /dev/null </dev/null >"$work/progress"
is "$(grep -c 'rules preview █* 100%' "$work/progress")" 1 "a terminal shows the days of both copies as they pass"
is "$(shown '"\(.day) \(.rule_effects[] | select(.rule.name == "year_of_bills") | "\(.before_count) \(.begun_count)")"')" "$soon 40 1" \
    "and can be looked at"
sed -i 's/self_paid: 4999/self_paid: 5000/' "$work/other/local.yaml"
out=$(preview "$work/other" 2>"$work/failures")
is $? 1 "rules of which a test fails"
like "$out" "nothing changes: no household" "are shown all the same"
like "$(cat "$work/failures")" "test failed: year_of_bills" "with what fails"
like "$(cat "$work/failures")" "the service does not take these rules" "and that the service refuses them"
is "$(state)" "$before" "all of it without a change"

# ---- errors --------------------------------------------------------------------------------------
sed -i 's/value: 2000,/&x/' "$work/other/local.yaml"
out=$(preview "$work/other" 2>&1)
is $? 1 "a folder with an error"
like "$out" "local.yaml:" "is reported with its position"
echo 'rules: [{rule: local_car, label: 有车, level: yellow, when: hh.village == "石桥寸" && hh.car}]' >"$work/rules/places.yaml"
out=$(preview 2>&1)
like "$out" "石桥寸" "a place that nobody knows is found before the rules are saved"
out=$(preview --date tomorrow 2>&1)
is "$? $(grep -c 'expected a date' <<<"$out")" "2 1" "--date tomorrow is refused"
for wrong in "--date 2020-01-01" "--date 2099-01-01"; do
    out=$(preview $wrong 2>&1)
    is "$? $(grep -c 'within a year' <<<"$out")" "1 1" "$wrong is refused"
done
preview one two >/dev/null 2>&1
is $? 2 "two folders are one too many"
preview --limit x >/dev/null 2>&1
is $? 2 "and x is no number"
mv "$work/data/shouwang.key" "$work/key"
out=$(preview 2>&1)
is $? 1 "without the key of the database"
like "$out" "shouwang.key is missing" "nobody can be recognised"
mv "$work/key" "$work/data/shouwang.key"
mv "$work/data" "$work/away"
mkdir "$work/data"
out=$(preview 2>&1)
is $? 1 "without a database"
like "$out" "there is no database" "there is nothing to look at"
done_testing
