#!/bin/bash
# A county on a shared server outlasts short time-outs, other accounts' locks and a stalled writer.
. "$(dirname "$0")/../e2e/lib.sh"
. "$top/tests/system/postgres/pair.sh"

hold() { # hold ROLE SQL: runs it in a transaction that stays open
    PGAPPNAME="shouwang $1" postgres sql -U "$1" -c "BEGIN; $2; SELECT pg_sleep(1000)" >"$work/$1.log" 2>&1 &
    wait_for is_holding "$1"
}
is_holding() { [ -n "$(backends "$1" "wait_event = 'PgSleep'")" ]; }

start_postgres
postgres sql <"$top/systemd/city/city.sql"
set_up_pair
copy_key
postgres county neighbour >/dev/null
query "CREATE ROLE auditor LOGIN; GRANT USAGE ON SCHEMA county TO auditor; GRANT SELECT ON cases TO auditor"
postgres sql <<'END'
SELECT format('ALTER ROLE county SET %s = 3000', name) FROM pg_settings
WHERE name ~ '^(idle.*session|statement|transaction)_timeout$' \gexec
END

# ---- locks ---------------------------------------------------------------------------------------

same_locks=$(query "SELECT 'SELECT ' || string_agg(format('pg_advisory_lock_shared(%s, %s)', classid, objid), ',')
                    FROM pg_locks WHERE locktype = 'advisory'")
halt a
hold neighbour "$same_locks"
hold auditor "$same_locks; SELECT FROM county.cases"
shouwang db check >/dev/null && launch a && is_active a && stand_by b
ok $? "other accounts that take the county's advisory locks do not keep it down"
becomes "" "the county's lock delays no vacuum" backends lock "coalesce(backend_xmin, backend_xid) IS NOT NULL"

# ---- a stalled writer, and time-outs -------------------------------------------------------------

shouwang token list >/dev/null
reader=$(backends reader | sort | head -1)
freeze_writer() { # succeeds if the server's process was stopped between two transactions
    kill -STOP "$writer" && [ -n "$(backends writer "state = 'idle' AND wait_event = 'ClientRead'")" ] ||
        ! kill -CONT "$writer"
}
writer=$(backends writer)
wait_for freeze_writer
offer H20007
becomes true "a writer without an answer is stalled" status_of .store.is_stalled
! is_ready && [[ $(shouwang status) == *STALLED* ]]
ok $? "the daemon is not ready, and status says why"
is "$(backends reader "pid = $reader")" "${reader:-none}" "an idle connection has outlasted the server's time-outs"
give_up
logs a "the connection has stalled" && is_active b
ok $? "the standby gets its turn"
kill -CONT "$writer"
like "$(collapse H20007)" "1 stored" "and takes the event that was not acknowledged"

# ---- a reader's open transaction -----------------------------------------------------------------

halt a 2>/dev/null
halt b
shouwang db backup "$work/backup.db" >"$work/backup.log" 2>&1
PGAPPNAME="shouwang waiter" query "BEGIN; LOCK cases" 2>"$work/waiter.log" &
has_waiter() { waiter=$(backends waiter "wait_event = 'relation'") && [ -n "$waiter" ]; }
wait_for has_waiter
is "$(postgres sql -U neighbour -c "SELECT city_locks.end_blockers($waiter)")" 0 \
    "a county cannot end the readers of another one"
cut_off waiter
is_holding auditor &&
    shouwang db restore --yes "$work/backup.db" >>"$work/backup.log" 2>&1
ok $? "a reader's open transaction does not block a restore"
! is_holding auditor && is_holding neighbour
ok $? "only its session is ended"
done_testing
