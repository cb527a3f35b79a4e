#!/bin/bash
# Plays a year of a simulated county, and counts every figure of every monthly report naively, from
# the texts at the gateway and the acts that were sent. counted_year.py plays and counts.
. "$(dirname "$0")/../lib.sh"

start_sink
(umask 077 && echo pw >"$work/password")
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
write_config
one_text_per_alert "$work/rules"
clock_at "2026-01-05 10:00"
start_daemon || exit 1
python3 "$top/tests/system/e2e/counted_year.py" "$build/shouwang" "$work" "${SEED:-1}" >"$work/result"
ok $? "the year is played"
faults() { grep "^$1:" "$work/result"; }
is "$(faults story)" "" "every figure occurs, and old cases get new alerts and findings"
is "$(faults county)" "" "each month's report of the county has the counted figures"
is "$(faults township)" "" "so has that of each township"
is "$(faults sum)" "" "the townships add up"
is "$(faults cause)" "" "an alert counts under the cause that its text named"
is "$(faults statistics)" "" "the statistics have the same figures"
is "$(faults wall)" "" "and so has the wall screen"
is "$(faults weeks)" "" "the first page has the alerts and findings of each week"
done_testing
