#!/bin/bash
# Tests retention. School grants are retained for a year and then purged from the log of the running
# service, and from its memory and its snapshot. Nothing else may change.
. "$(dirname "$0")/../lib.sh"

write_config
retain_for() { perl -0pi -e 's/(  edu\.aid:\n(?:    (?!retention).*\n)*    retention: )\w+/${1}'"$1/" "$work/rules/system/schema.yaml"; }
retain_for 1y
small_county
rm "$work/county/teams.csv"
sed -i /T1/d "$work/county/assignments.csv"
clock 0
up=/-/healthy
grant_event() { event "$1" edu.aid household/H100421 "{\"person\":\"P1\",\"amount\":$2}"; }
grant() { grant_event "$@" | shouwang event publish - 2>&1; } # grant ID AMOUNT
start_daemon
shouwang event import "$work/county"
for i in $(seq 1 40); do grant_event "old-$i" "31415.$((10 + i))"; done | shouwang event publish -
like "$(files_with 31415)" shouwang.db "grants are in the log"
old() { db "select count(*) from event where body like '%31415%'"; }
clock $((430 * 86400))
wait_for shouwang clock confirm --yes
gone() { [ "$(old)" = 0 ]; }
wait_for gone
ok $? "more than a year later they leave it, while the service runs"
grant new-1 27182.81 >/dev/null
forgotten() { grep -q "purged.*rows=40" "$work/daemon.log"; }
wait_for forgotten
ok $? "memory forgets them, too"
like "$(grant old-1 1.5)" "1 stored, 0 known already" "an id of theirs is a new one"
like "$(grant old-1 1.5)" "1 known already" "once"
like "$(grant new-1 27182.81)" "1 known already" "what came meanwhile is known"
is_nowhere() { [ -z "$(files_with 31415)" ]; }
wait_for is_nowhere # the snapshot is rewritten in the background
ok $? "no file has them"
is "$(status_of '.county | .household_count, .person_count' | tr '\n' ' ')" "2 2 " "everybody is still registered"
shouwang db verify >/dev/null
ok $? "every row that is missing is explained"
stop_daemon
is "$daemon_status" 0 "it ends well"
start_daemon
shouwang explain H100421 | grep -q H100421
ok $? "and starts again"

retain_for 3y
shouwang rules reload >/dev/null
clock $((860 * 86400))
wait_for shouwang clock confirm --yes
stop_daemon
start_daemon
retain_for 1y
shouwang rules reload >/dev/null
ok $? "the period is shortened by mistake, after this month's purge"
stop_daemon
retain_for 3y
start_daemon
stop_daemon
is "$(db "select count(*) from event where body like '%27182%'")" 1 "a start purges by the corrected folder"
done_testing
