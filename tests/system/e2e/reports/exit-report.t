#!/bin/bash
# The monthly report counts an alert that arrives while an imported family is leaving monitoring.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
start_daemon
shouwang event import --as-of "$(date -u -d '-40 days' +%F)" "$work/county"
facts='{"area":"610999101201","kind":"edge","monitored":true,"monitored_since":"2024-06-10",'
facts+='"members_n":1,"income_12m":90000,"labor_n":1,"unsafe_house":false,"safe_water":true,'
facts+='"income_stable":true,"others_dropout":false,"others_uninsured":false}'
{
    event h9 registry.household household/H9 "$facts"
    event p9 registry.person person/P9 '{"household":"H9","labor":true,"insured":"paid"}'
} | shouwang event publish -
number=$(shouwang household show H9 --format json | jq .plan.case)
shouwang case act "$number" measure --measure 医疗救助 --by C2 >/dev/null
shouwang case act "$number" proposed --reason 好了 --by C2 >/dev/null
ok $? "its exit is proposed"

month=$(county_date +%Y-%m)
alerts() { shouwang report month "$month" --format csv | grep -m1 '^本月,' | cut -d, -f2; }
is "$(alerts)" 0 "which is no alert"
event lost house.lost household/H9 '{"cause":"flood","damage":"collapsed"}' | shouwang event publish -
is "$(alerts)" 1 "but the loss of its house is one"
is "$(items case list --month "$month" | jq .case)" "$number" "and the month's list has the case"
stop_daemon
done_testing
