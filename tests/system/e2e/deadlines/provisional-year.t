#!/bin/bash
# A year without a State Council notice is marked provisional by `rules check` and by `status`.
. "$(dirname "$0")/../lib.sh"

at() { clock $(($(date -d "$1 10:00 +0800" +%s) - $(date +%s))); }
write_config
small_county
sed -i '/^2026:/,$d' "$work/rules/system/calendar.yaml" # a county that has not kept its calendar up to date
at 2026-03-02
start_daemon
shouwang event import "$work/county" >/dev/null 2>&1
like "$(shouwang rules check)" "2026 is provisional: the statutory holidays apply" "rules check marks the year"
like "$(shouwang status)" "2026 is provisional: the statutory holidays apply" "so does status"
is "$(status_of 'if .missing_year then true else null end')" true "and its JSON"
stop_daemon
at 2065-03-02
like "$(shouwang rules check)" "2065 is provisional and incomplete" "a year beyond the table of lunar dates gets a warning"
done_testing
