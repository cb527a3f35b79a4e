#!/bin/bash
# A visit enters facts of the household and its members, but none that an office decides.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
clock_at "2026-03-02 10:00"
start_daemon || exit 1
two_townships
log_in C1 13800138001
visit() { page C1 /h/H100422 "fact.$1"; }
fact() { page_values C1 /h/H100422 ".current_facts[] | select(.name == \"$1\") | .stated[] | .name? // ."; }
member=$(page_values C1 /h/H100422 '.means.family_members[0].id')

like "$(visit "safe_water=false,house_grade=B,disabled@$member=2,insured@$member=paid")" status=200 "a cadre enters four facts"
is "$(fact safe_water) $(fact house_grade) $(fact disabled) $(fact insured)" "false B 2 paid" "all are in force"
like "$(page_values C1 /h/H100422 '.other_events[].fact_changes[].name')" safe_water "the page lists the change"
for wrong in monitored=false dibao=true name=李四 area=610999102201 nonsense = safe_water safe_water=1 \
    transfers_12m=-1 land_mu=nan car=false "disabled@$member=5" "phone@$member=13900139001" disabled@P1=1; do
    like "$(visit "car=true,$wrong")" status=4 "$wrong is refused"
done
like "$(visit "disabled@$member=0")" 残疾等级 "a refusal names the field by its label"
is "$(fact car)" "" "a refused form saves nothing"

# The income at entry, at exit and afterwards is read from the dated facts.
state() { # state DAY FACTS
    event "facts-$1" registry.household household/H7 "{$2}" | jq -c ".time = \"$1T09:00:00+08:00\"" |
        shouwang event publish - 2>>"$work/publish.log"
}
course() { shouwang household show H7 --format json | jq -r '.income_course[] | "\(.per_head)/\(.per_head_without_transfers)"' | paste -sd' '; }
state 2024-06-01 '"area":"610999101201","members_n":2,"income_12m":10000,"transfers_12m":8000,"monitored":true,"monitored_since":"2024-06-10"'
is "$(course)" 5000/1000 "a monitored household has its income at entry"
state 2025-02-01 '"members_n":3,"income_12m":30000,"transfers_12m":6000,"monitored":false,"risk_cleared":"2025-02-01"'
is "$(course)" "5000/1000 10000/8000 null/null null/null" "the income at exit is not repeated for later points"
log_in C2 13800138002
asked() { items task list | grep -c income_after_exit; }
page C2 /h/H7 note=在家 >/dev/null
is "$(asked)" 1 "a visit without an income leaves the task to ask for it"
page C2 /h/H7 income=30000 >/dev/null
is "$(asked)" 0 "one with an income ends it"
is "$(course)" "5000/1000 10000/8000 null/null 10000/null" "a visit after a year confirms the income, but not the transfers"
page C2 /h/H7 fact.transfers_12m=3000 >/dev/null
is "$(course)" "5000/1000 10000/8000 null/null 10000/9000" "until it enters them too"

page C2 /h/H7 income=30002 >/dev/null
event care spend.record household/H7 '{"kind":"rigid","amount":1000}' | shouwang event publish - 2>>"$work/publish.log"
figures() { shouwang household show H7 --format json | jq -c "[$1]"; }
is "$(figures '.means.income_per_head, .income_statements[0].per_head')" "[10000,10000]" "an income per head is rounded down everywhere"
page C2 /h/H7 income=30000 >/dev/null
is "$(figures '.means | .income_per_head, .rigid_costs_per_head, .net_income')" "[10000,334,9666]" "the rounded figures of a form add up"
done_testing
