#!/bin/bash
# The nightly rewrite of a table, which removes erased rows from the server's files, makes way for an
# alert.
. "$(dirname "$0")/../e2e/lib.sh"
. "$top/tests/system/postgres/pair.sh"

start_postgres
set_up_pair
clock_at "2026-11-24 03:10"

# A reader's lock stands in for a table that takes long to rewrite.
coproc reader { postgres sql; }
echo "BEGIN; LOCK county.event IN ACCESS SHARE MODE; SELECT 1;" >&"${reader[1]}"
becomes 1 "a reader holds the log" query "SELECT count(*) FROM pg_stat_activity WHERE query = 'SELECT 1;'"
query "UPDATE shouwang SET to_rewrite = 'event'"
becomes 1 "the rewrite waits for it" query "SELECT count(*) FROM pg_locks WHERE NOT granted AND relation IS NOT NULL"
collapse H20001 >/dev/null
wait_for is_alerted H20001
is "$? $(grep -c 'erased rows are still' "$work/a.log")" "0 0" "an alert leaves before any time limit has ended the rewrite"
echo '\q' >&"${reader[1]}"
becomes "" "which is then repeated" query "SELECT to_rewrite FROM shouwang"
done_testing
