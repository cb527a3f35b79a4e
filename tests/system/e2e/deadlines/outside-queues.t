#!/bin/bash
# Tests that a queue outside the engine reaches the list of review items, and the engine's reminders.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
clock_at "2026-11-22 23:00"
start_daemon
shouwang event import "$work/county" 2>>"$work/import.log"
printf '号码,日期\n1,2\n' >"$work/unknown.csv"
shouwang event import "$work/unknown.csv" 2>>"$work/import.log"
uploads() { items review list --kind upload | jq .count; }
is "$(uploads)" 1 "a failed upload is listed at once"

clock_at "2026-11-23 08:51"
becomes 1 "the engine gets the count before the morning's reminders" \
    db "select count(*) from event where body like '%queues.counted%\"upload\":1%'"

shouwang upload cancel "$(items upload list | jq -s '.[0].upload')" >>"$work/import.log" 2>&1
is "$(uploads)" "" "a cancelled upload leaves the list at once"
stop_daemon
done_testing
