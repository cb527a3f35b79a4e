#!/bin/bash
# Follows a county on PostgreSQL through hostile texts, an upgrade, a new key, an erasure, a restore
# on the other machine, and a move to SQLite and back.
. "$(dirname "$0")/../e2e/lib.sh"
. "$top/tests/system/postgres/pair.sh"

record() { # prints a digest of the first case's steps, if the database is intact
    shouwang db verify >/dev/null || { echo "damaged $RANDOM" && return; }
    echo "intact $(shouwang why --case 100 --format json | md5sum)"
}
restore() { shouwang db restore --yes "$1" 2>&1; }
bill() { # bill ID YUAN [MORE]: of the household that will be erased
    event "$1" medical.bill person/Q29 "{\"kind\":\"inpatient\",\"self_paid\":$2}" "${3:-}" |
        shouwang event publish - 2>>"$work/bills.log"
}

start_postgres
set_up_pair
copy_key
collapse H100421 >/dev/null
bill typo 30000

# ---- texts that the server would refuse ----------------------------------------------------------

long=$(head -c 3000 /dev/urandom | od -An -v -tx1 | tr -d ' \n') # too long for an index
{
    printf '{"id":"\xff\xe5\xbc"}\n'
    event t1 $'medical.\xff' $'household/\xe5' '{}'
    event t2 page.viewed "case/$long" '{"by":"x"}'
} | shouwang event publish - >"$work/texts.log" 2>&1
call_in mo "id=%FF&from=138%FF%00&text=%E5%BC%00"
call_in mo "id=r2&from=$long&text=1"
call_in dlr "id=$long&status=1&detail=%FF%00"
like "$(collapse H100422)" "1 stored" "invalid and overlong texts do not stop the county"
wait_for is_alerted H100422

# ---- an upgrade ----------------------------------------------------------------------------------

halt a
before=$(record)
current=$(query "SELECT user_version FROM shouwang")
query "UPDATE shouwang SET user_version = 3"
rows() { # prints a digest of every row of every table
    query "SELECT table_name, md5(query_to_xml(format('SELECT xmin, t::text FROM %I t ORDER BY 2', table_name),
        true, false, '')::text) FROM information_schema.tables WHERE table_schema = current_schema() ORDER BY 1"
}
old_rows=$(rows)
advice="has version 3, this program needs at least 4 and cannot upgrade it"
launch a
fails a
like "$(cat "$work/a.log")" "$advice" "the daemon refuses the tables of 3.0"
like "$(shouwang db check 2>&1)" "$advice" "so does the check"
like "$(shouwang case list 2>&1)" "$advice" "and a query"
like "$old_rows" "cases|" "the tables can be compared"
is "$(rows)" "$old_rows" "no row has been written"
query "UPDATE shouwang SET user_version = $current"

# From here on, the programs are those of a pretend next release (tests/lib/sample_migration.h).
daemon=$build/tests/system/e2e/next/shouwangd
shouwang() { (run "$build/tests/system/e2e/next/shouwang" "$@"); }
like "$(shouwang db check 2>&1)" "start the service once" "tables of an earlier version are recognised"
launch a && is_active a
is "$(query "SELECT min(sample), to_regclass('cases_sample') FROM cases") $(record)" \
    "100|cases_sample $before" "a start migrates them, and the record is unchanged"

# ---- a new key -----------------------------------------------------------------------------------

for i in $(seq 1500); do event "b$i" medical.bill person/P2 '{"kind":"outpatient","self_paid":1}'; done |
    shouwang event publish - 2>>"$work/texts.log"
like "$(shouwang key rotate --yes)" "every standby" "a rotation asks for the key to be copied"
becomes 2 "the old data key is deleted" query "SELECT id FROM data_key"
like "$(record)" intact "and every value still opens"
launch b
fails b
like "$(cat "$work/b.log")" "put back the newest" "a standby with the old key file says so"
copy_key

# ---- an erasure ----------------------------------------------------------------------------------

shouwang db backup "$work/backup.db" >"$work/backup.log" 2>&1
ok $? "a backup is made while the daemon runs"
collapse H20001 >/dev/null
last=$(case_of H20001)
bill fix 30 ',"reverses":"typo"'
becomes closed "a case is closed" query "SELECT state FROM cases WHERE number = 101"
shouwang household erase --yes H200029 --by 孙主任 --reason 本人书面申请 >"$work/erase.log" 2>&1
ok $? "and its household is erased"
is_in_files() { query CHECKPOINT && grep -rqa H200029 "$pg/data/base"; }
is_in_files
ok $? "the server's files still hold its id"
like "$(shouwang db check)" "removes them at night" "which the check says"
clock_at "2026-11-24 03:10"
becomes "" "at night the tables are rewritten" query "SELECT to_rewrite FROM shouwang"
! is_in_files
ok $? "and no file of a table, index or statistic has it"
query "UPDATE shouwang SET to_rewrite = 'absent'"
logs a "erased rows are still in the server's files"
is "$? $(query "SELECT to_rewrite FROM shouwang")" "0 absent" "a rewrite that fails is logged, and stays due"
like "$(collapse H20004)" "1 stored" "and the county goes on"

# ---- a restore on the other machine --------------------------------------------------------------

clock_at "2026-11-24 10:00"
on b
like "$(restore "$work/backup.db")" "is in use" "a restore is refused while a daemon is active"
halt a
query "ALTER TABLE task RENAME unseen TO hidden"
like "$(restore "$work/backup.db")" "the present county cannot be kept" "or if the present county cannot be copied"
is "$(case_of H20001)" "$last" "which then stays in place"
query "ALTER TABLE task RENAME hidden TO unseen"
like "$(restore "$work/backup.db")" "is kept as $work/data-b/shouwang.db." "afterwards it keeps the present county as a file"
launch b && is_active b
is "$(case_of H200029)/$(status_of .store.is_holding)" /true "the erasure is repeated, and messages are held"
shouwang message release --yes >/dev/null
collapse H20002 >/dev/null
ok $(($(case_of H20002) <= last)) "no case number is used again"
halt b
launch a && is_active a
is "$(status_of '.store.is_holding == true')" false "the first machine does not take that for another restore"
halt a

# ---- to SQLite and back --------------------------------------------------------------------------

before=$(record)
shouwang db backup "$work/moved.db" >>"$work/backup.log" 2>&1
sed -i /^database:/d "$work/a.yaml"
restore "$work/moved.db" >>"$work/backup.log"
is "$(record)" "$before" "the county moves to SQLite with its record"
launch a && is_active a
like "$(collapse H20003)" "1 stored" "and runs there"
halt a KILL # so that its journals are not empty
before=$(record)
use_postgres second
launch a
fails a
like "$(cat "$work/a.log")" "is missing, and its key" "database: alone does not start an empty county"
restore "$work/data/shouwang.db" >>"$work/backup.log"
is "$(record)" "$before" "a restore moves it into a new schema"
is "$(query "SELECT level FROM second.subject WHERE id = 'household/H20003'")" red "with the newest decisions"
launch a && is_active a
like "$(collapse H20003)" "1 known" "and it runs there"

query "UPDATE second.event SET body = (SELECT body FROM second.event WHERE seq = 4) WHERE seq = 5;
       DELETE FROM second.event WHERE seq = 6"
output=$(shouwang db verify 2>&1)
like "$output" "event.body 5" "verification finds a changed row"
like "$output" "service is at" "and a missing one"
done_testing
