#!/bin/bash
# Breaks the active daemon, its connections and the server, one at a time. Nothing acknowledged may
# be lost, and a former owner may commit nothing.
. "$(dirname "$0")/../e2e/lib.sh"
. "$top/tests/system/postgres/pair.sh"

silence=4
# block TABLE: locks a table until `unblock`, so that the daemon stops at an exact point.
block() {
    PGAPPNAME="shouwang blocker" query "BEGIN; LOCK $1; SELECT pg_sleep(1000)" 2>"$work/blocker.log" &
    has_lock() { [ -n "$(backends blocker "wait_event = 'PgSleep'")" ]; }
    wait_for has_lock
}
unblock() { cut_off blocker; }
is_blocked() { # is_blocked NAME [SECONDS]
    [ -n "$(backends "$1" "wait_event_type = 'Lock' AND query_start < now() - interval '${2:-0} s'")" ]
}

start_postgres
set_up_pair $silence
copy_key
# A frozen daemon keeps its ports, so `b` needs its own.
set -- $(free_ports 2)
sed -i "s/:$router_port\"/:$1\"/; s/:$http_port\"/:$2\"/; s,/said,&-b," "$work/b.yaml"

# ---- the daemon ----------------------------------------------------------------------------------

stand_by b
block step
offer H20001
wait_for is_blocked writer
kill -STOP "${pid_of[a]}"
unblock
is_active b
ok $? "the standby takes over from a daemon that froze in the middle of a batch"
collapse H20002 >/dev/null
kill -CONT "${pid_of[a]}"
! is_ready && fails a
ok $? "woken, the former owner is not ready and exits"
give_up
is "$(case_of H20001)/$(case_of H20002)" /100 "its batch was not committed"
like "$(collapse H20001)" "1 stored" "and can be sent again"
wait_for is_alerted H20001

stand_by a
block "application IN EXCLUSIVE MODE" # the erasure is prepared from what can still be read
shouwang household erase --yes H200030 --by 孙主任 --reason 本人书面申请 >"$work/erase.log" 2>&1 &
eraser=$!
wait_for is_blocked writer $((silence + 2))
unblock
wait $eraser && ! grep -q "taking over" "$work/a.log"
ok $? "an erasure that is slower than the silence keeps its owner"

block hit
halt b KILL
logs a "taking over"
stand_by b
wait_for is_blocked reader $((silence + 2))
unblock
is_active a && ! grep -q "taking over" "$work/b.log"
ok $? "so does a slow start"
halt b

query "UPDATE service SET epoch = epoch + 1"
offer H20003
fails a
give_up
logs a "has another owner" && [ -z "$(case_of H20003)" ]
ok $? "the fence stops an owner that still has the lock"

# ---- its connections -----------------------------------------------------------------------------

launch a && is_active a
shouwang token list >/dev/null
[ -n "$(backends reader)" ] && cut_off reader && shouwang token list >/dev/null
ok $? "the connection of the pages is made again after it was cut"

query "CREATE FUNCTION full_disk() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
       CREATE TRIGGER full_disk BEFORE INSERT ON message EXECUTE FUNCTION full_disk()"
offer H20003
becomes true "a full disk is reported" status_of .store.is_full
query "DROP TRIGGER full_disk ON message"
wait "$sender" && wait_for is_alerted H20003
ok $? "and the batch is committed once there is space"

lock=$(backends lock)
kill -STOP "$lock"
fails a
ok $? "a daemon whose server is silent exits"
kill -CONT "$lock"

# ---- the server ----------------------------------------------------------------------------------

launch a && is_active a && stand_by b
collapse H20004 >/dev/null
postgres stop immediate
fails a && logs b "waiting for the database"
ok $? "when the server crashes, the active daemon exits and the standby waits"
postgres start
is_active b
like "$(collapse H20004)" "1 known" "it takes over when the server is back, and nothing is lost"
halt b

replica=$(postgres replica)
servers="$servers $replica"
postgres sql -c "ALTER SYSTEM SET synchronous_standby_names = '*'" -c "SELECT pg_reload_conf()" >/dev/null
sed -i "s/county@/&127.0.0.1:$(<"$replica/port"),/" "$work/a.yaml" "$work/b.yaml"
launch a && is_active a && stand_by b
is "$(status_of .store.is_unreplicated)" false "with a synchronous replica, status does not warn"
collapse H20005 >/dev/null
postgres stop immediate
pg=$replica
postgres sql -c "SELECT pg_promote()" >/dev/null
fails a && is_active b
like "$(collapse H20005)" "1 known" "the county goes on at the promoted replica"
is "$(query "SELECT restored FROM county")" 0 "which is no restore, since the replica lacks nothing"

# ---- kills under load ----------------------------------------------------------------------------

active=b standby=a
for round in $(seq "${KILLS:-20}"); do
    stand_by $standby
    offer "H2000$((5 + round))"
    sleep "0.$((RANDOM % 3))$((RANDOM % 10))"
    halt $active KILL
    give_up
    is_active $standby
    grep -q "1 stored" "$work/offer.log" || collapse "H2000$((5 + round))" >/dev/null
    read -r active standby <<<"$standby $active"
done
is "$(query "SELECT count(*), count(DISTINCT household) FROM cases")" "$((5 + round))|$((5 + round))" \
    "after $round kills, every household has one case"
becomes 0 "every message is sent" query "SELECT count(*) FROM message WHERE state <> 2"
like "$(shouwang db verify)" "is intact" "and the record is whole"
done_testing
