#!/bin/bash
# A case that began and ended during the backfill has warned nobody, so it cannot hide a miss.
. "$(dirname "$0")/../lib.sh"

write_config
clock_at "2026-03-02 10:00"
small_county
start_daemon || exit 1
{
    shouwang event import --backfill --as-of 2025-12-01 "$work/county"
    {
        event h1 house.inspect household/H100422 '{"grade":"D"}' ',"time":"2026-01-10T10:00:00+08:00"'
        event h2 house.repaired household/H100422 '{}' ',"time":"2026-02-10T10:00:00+08:00"'
    } | shouwang event publish --backfill -
    shouwang event end-backfill --yes
    shouwang survey start 610999101201
} >"$work/setup.log" 2>&1
is "$(items case list --all | jq -r 'select(.household.id == "H100422").outcome.name')" eased \
    "the risk ended during the backfill"
warned() { shouwang survey show 610999101201-2026-03-02 --format json | jq -r '"\(.strata[0].household_count) of \(.household_count)"'; }
becomes "0 of 2" "the household does not count as warned" warned
done_testing
