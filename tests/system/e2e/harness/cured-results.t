#!/bin/bash
# The test of a release's county fails when a recorded result changes, unless the change is listed as
# cured and the release notes describe it. These results are invented, so no daemon runs.
# shellcheck source=/dev/null disable=SC2154,SC2034 # It shares its variables with lib.sh.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/released.sh"
. "$top/tests/system/e2e/released_checks.sh"
rm responses

release=4.1 database=sqlite
printf '%s\n' '## 4.2.0' '- 作废的退费不再扣除。' '## 4.1.0' '- 部分退费会扣除。' >NEWS.md

show() { # show COST LEVEL ALERTS
    jq -nc --arg level "$2" '{"case/list": {items: [{case: 100, level: {name: $level}}, {case: 101, level: {name: "red"}}]}}' \
        >shown-facts.jsonl
    jq -nc --argjson cost "$1" --arg level "$2" --argjson alerts "$3" '
        {"explain?household=H1": {level: {name: $level}, explained_rules: [{terms: [{left_side: {quantity: $cost}}]}]}},
        {"report/month?month=2026-11&area=大溪镇": {waiting_families: [], tables: {
            summary: {report_rows: [{name: "本月工作", text: "新增预警\($alerts)户。", by_figure: {}}]},
            causes: {report_rows: [{name: "因病", by_figure: {$alerts}}]}}}}' >shown-figures.jsonl
}
with_cures() { printf '%s\n' "$@" >cured.txt && list_uncured NEWS.md; } # with_cures LINE…

show 600 yellow 3
"$top/tests/system/contract/facts.py" list /dev/null <shown-facts.jsonl >facts.jsonl
"$top/tests/system/contract/figures.py" list <shown-figures.jsonl >figures.txt
is "$(with_cures 'NEWS: 作废的退费' 'H1 cost = 15600')" "H1 cost = 15600  # is listed as cured, but has not changed to this value" \
    "unchanged results pass, but not a stale entry"

show 15600 orange 4
changes=$(with_cures)
is "$changes" 'case/list .items[100].level.name = "orange"  # was "yellow", and is not listed as cured
H1 cost = 15600  # was 600, and is not listed as cured
H1 level = orange  # was yellow, and is not listed as cured
2026-11 大溪镇 causes 因病 alerts = 4  # was 3, and is not listed as cured
2026-11 大溪镇 summary 本月工作 1 = 4  # was 3, and is not listed as cured' "a changed fact, cost, level or number of a report fails"
is "$(with_cures 'NEWS: 作废的退费不再扣除' "${changes/H1 cost/sqlite: H1 cost}" 'postgres: H1 cost = 1')" "" \
    "they pass when they are listed for this database, with words of the release notes"

faults=$(with_cures 'H1 level = orange' 'NEWS: 作废的退费' 'H1 cost = 15000' \
    'NEWS: 没有这句话' '2026-11 大溪镇 causes 因病 alerts = 4' 'NEWS: 部分退费会扣除' '2026-11 大溪镇 summary 本月工作 1 = 4')
like "$faults" "H1 cost = 15600  # was 600" "an entry does not excuse another value"
like "$faults" "H1 level = orange  # the newer release notes lack" "an entry needs words"
like "$faults" "alerts = 4  # the newer release notes lack" "which the release notes have"
like "$faults" "本月工作 1 = 4  # the newer release notes lack" "under a later release"

sed -i /H1/d shown-figures.jsonl
echo '{"case/list":' >shown-facts.jsonl
faults=$(with_cures)
like "$faults" "H1 cost = gone" "a figure that is no longer shown fails"
like "$faults" JSONDecodeError "and so does a result that cannot be read"
done_testing
