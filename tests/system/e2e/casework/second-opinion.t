#!/bin/bash
# The records of a red alert that one person has denied: the second person's visit, and the steps.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
clock_at "2026-10-12 10:00"
start_daemon || exit 1
two_townships
for n in 1 3; do log_in "C$n" "1380013800$n"; done
state() { shouwang case show 100 --format json | jq -r .state.name; }

page C3 /c/100 act=remind >/dev/null
like "$(shouwang why --case 100)" "催办（周专干）" "the case's file names who has sent a reminder"

page C1 /c/100 act=not_true >/dev/null
is "$(state)" confirming "a denial waits for a second person"
page C3 /h/H100421 "case=100&verdict=needs_help" >/dev/null
is "$(state)" visited "who finds need"
like "$(shouwang why --case 100)" 走访来由：预警入户 "on a visit for the alert"

page C1 /c/100 "act=measure&measure=住房改造" >/dev/null
event bill medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":900000}' |
    shouwang event publish - >/dev/null 2>&1
page C1 /c/100 "act=not_true&reason=家里能应付" >/dev/null
page C3 /c/100 act=not_true >/dev/null
is "$(page_values C3 /story/100 '.timeline[] | select(.text | startswith("新的预警")).label')" \
    "经核查无风险 经核查无风险" "both denials of a new alert are headed as such in the timeline"
is "$(items audit list changed | jq -r '.attributes | select(.case | tostring == "100").what' | head -2 | xargs)" \
    "无风险 无风险" "in the audit"

stop_daemon
file=$(shouwang why --case 100)
like "$file" "无风险（周专干）新的预警无风险" "and in the file"
like "$file" "催办（周专干）" "which has the names without the daemon too"
done_testing
