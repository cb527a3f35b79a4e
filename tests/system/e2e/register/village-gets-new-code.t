#!/bin/bash
# A village gets a new code. Lists filtered by the old code, the new code or the town show the same
# cases, including those that closed under the old code.
. "$(dirname "$0")/../lib.sh"
use_overlay # a bill over a fixed line must open a case at once

write_config
small_county
start_daemon
ok $? "the daemon runs"
shouwang event import "$work/county"
ok $? "a corner of a county"
{
    event b1 medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":9000}'
    event b2 medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":30000}'
} | shouwang event publish -
ok $? "two cases in a village"
cat >"$work/areas-new.csv" <<END
code,name,parent,replaces,from
610999102000,青山镇,610999000000,,
610999102501,新石桥村,610999102000,610999101201,$(county_date +%F)
END
shouwang event import "$work/areas-new.csv"
ok $? "it gets another code, in another town"
event b3 medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":500}' |
    shouwang event publish -

cases() { items case list --all --area "$1" | jq -r .household.id | sort | xargs; }
is "$(cases 610999102501)" "H100421 H100422" "the new code shows its cases"
is "$(cases 610999101201)" "H100421 H100422" "and so does the old one"
is "$(cases 610999102000)" "H100421 H100422" "and the town it is in now"
is "$(cases 610999101)" "" "but not the town that it has left"
is "$(items report stats --area 610999101201 | jq -s 'map(.opened_count) | add')" 2 "figures count by either code too"
like "$(cases 610999103 2>&1)" "there is no 610999103" "an unknown area is an error"
stop_daemon
is "$(cases 610999102501)" "H100421 H100422" "the new code also when the daemon is down"
is "$(cases 610999101201)" "H100421 H100422" "and the old one"
is "$(for code in 610999101201 610999102501; do items report stats --area $code | jq -s 'map(.opened_count) | add'; done | xargs)" \
    "2 2" "and figures still count by either"
done_testing
