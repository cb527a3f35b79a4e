#!/bin/bash
# Checks two warnings about old data: of a feed that was listed as absent, and of the income line.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
clock_at "2026-03-02 10:00"
start_daemon || exit 1
two_townships

is "$(status_of .is_line_outdated)" true "an example line gives a warning"
sed -i '/value: 8700/a\      - {from: 2025-06-01, value: 9000, source: 本省的线}' "$work/rules/income.yaml"
is_outdated() { shouwang rules reload >>"$work/rules.log" 2>&1 && status_of .is_line_outdated; }
is "$(is_outdated)" true "so does the county's line of last year"
sed -i '/value: 9000, source: 本省/a\      - {from: 2026-01-01, value: 9100, source: 本省的线}' "$work/rules/income.yaml"
is "$(is_outdated)" false "this year's line does not"

list_absent() { shouwang setting set absent_feeds "[$1]" 2>&1; }
feed() { items feed list | jq -r 'select(.feed == "医保局") | "\(.is_absent) \(.troubles | length)"'; }
is "$(shouwang status | grep -c silent)" 0 "a new county misses no department yet"
list_absent 医保局 >/dev/null
is "$(feed)" "true 0" "a feed is listed as absent"
event bill medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":10}' | shouwang event publish - >/dev/null 2>&1
for day in 03-{08,14,20,26} 04-{01,07,13,19,25}; do
    clock_at "2026-$day 10:00"
    house_lost H100421
done
becomes "false 1" "once it has sent data, its silence is reported" feed
like "$(shouwang status)" "医保局 is silent: last heard 2026-03-02" "also by status"
like "$(shouwang status)" "人社局 is silent: last heard never" "which by now misses those that have never reported"
like "$(list_absent 医保局@2027-01-01)" "write 医保局@2026-03-02" "it cannot be excused in advance"
list_absent 医保局@2026-03-02 >/dev/null
like "$(feed)" true "the operator can list it again"
done_testing
