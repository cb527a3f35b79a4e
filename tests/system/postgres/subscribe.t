#!/bin/bash
# A county follows a department's table on MariaDB and on PostgreSQL, by configuration alone: rows
# that change in every way, reads that fail, and random changes while every process is killed.
#
# `make soak` sets CHANGES=6000 FAMILIES=100 KILLS=10. KILLS counts those of the reader; the daemon
# is killed half as often, and the database a fifth as often.
. "$(dirname "$0")/../e2e/lib.sh"
. "$top/tests/system/postgres/department.sh"
families=${FAMILIES:-20} changes=${CHANGES:-300} kills=${KILLS:-2}
cd "$work" || exit 1

bill() { # bill ID PERSON YUAN [TIME]: prints the statement
    echo "INSERT INTO setl_d (setl_id, certno, psn_pay, setl_time) VALUES ('$1', '${idno[$2]}', $3, '${4:-2026-12-10 06:00}');"
}
change() { echo "UPDATE setl_d SET $2 WHERE setl_id = '$1';"; } # change ID ASSIGNMENT
orange_cases() { items case list --level orange | wc -l; }
read_twice() { read_table >/dev/null && read_table >/dev/null; }
manual_block() { sed -n "/^\`\`\`$1/,/^\`\`\`/{/^\`/!p}" "$top/daemon/doc/manual/feeds/subscriptions.md"; }

follow_the_manual() {
    manual_block yaml | sed "1i control: data/control
        s/10.0.0.8;Port=3306/127.0.0.1;Port=$department_port/" >"$subscriptions"
    { bill first 20 41000 && change first "insutype = '310'"; } | department # an employee's insurance
    report=$(read_table --dry-run)
    like "$report" "columns: setl_id,certno,setl_time" "the dry run of the manual's example shows the columns"
    like "$report" "H20 周明" "and the family whose level would rise"
    is "$(costs 20)" 0 "it stores nothing"
    start_reader
    wait_for grep -q '"to":"13800138001".*橙色预警.*H20' sink.jsonl
    ok $? "the service reads the table, and the cadre gets a text"
    kill_reader
}

changing_rows() {
    subscribe
    printf '%s\n' 结算ID,证件号码,结算时间,医疗类别,个人支付金额 "both,${idno[12]},2026-12-10 06:00:00,21,27000" >医保结算.csv
    shouwang event import 医保结算.csv 2>>setup.log
    {
        bill new 1 27000.35 && bill void 2 27000 && bill refunded 3 27000 && bill raised 4 270
        bill lowered 5 27000 && bill year 6 27000 2025-12-10 && bill deleted 7 27000
        bill again 8 27000 && bill moved 9 27000 && bill both 12 27000
        bill old 13 500 2026-03-01 && bill edge 13 40 2026-12-01
    } | department
    read_table >/dev/null
    is "$(costs {1..12})" "27000.35 27000 27000 270 27000 0 27000 27000 27000 0 0 27000" "$dbms: inserted rows count"
    like "$(shouwang explain H1 --format json)" '"day":"2026-12-10"' "a bill at 06:00 keeps its day on a server in UTC"
    {
        change void "vali_flag = '0'" && change again "vali_flag = '0'"
        bill refund 3 -27000 2026-12-11 && change refund "init_setl_id = 'refunded'"
        change raised "psn_pay = 27000" && change lowered "psn_pay = 2700"
        change year "setl_time = '2026-12-10'" && change moved "certno = '${idno[10]}'"
        echo "DELETE FROM setl_d WHERE setl_id = 'deleted';"
        bill late 11 27000 2026-12-03
    } | department
    subscribe "SELECT * FROM setl_d WHERE setl_time > ?"
    read_table --recent >/dev/null
    is "$(costs 2 8)" "0 0" "voided"
    is "$(costs 3)" 0 "refunded"
    is "$(costs 4)" 27000 "raised"
    is "$(costs 5)" 2700 "lowered by relief"
    is "$(costs 6)" 27000 "with its year corrected"
    is "$(costs 9 10)" "0 27000" "moved to the right person"
    is "$(costs 11)" 27000 "committed late"
    is "$(costs 12)" 27000 "also in a spreadsheet"
    is "$(costs 13)" 540 "rows before the window and at its edge stay"
    change again "vali_flag = '1'" | department
    read_table >/dev/null
    is "$(costs 8 3)" "27000 0" "valid again, while the refunded bill stays refunded"
    is "$(costs 7) $(read_table >/dev/null; costs 7)" "27000 0" "deleted, once two long reads lack it"
    [ "$dbms" = mariadb ] || return 0
    department "ALTER TABLE setl_d ADD yx bit(1); UPDATE setl_d SET yx = (vali_flag = '1')"
    subscribe "SELECT setl_id, certno, setl_time, med_type, psn_pay, medfee_sumamt, hifp_pay, hifmi_pay, maf_pay,
        init_setl_id, yx AS vali_flag FROM setl_d WHERE setl_time > ?"
    read_table >/dev/null
    is "$? $(costs 2 8)" "0 0 27000" "a flag of the type BIT is understood"
    subscribe "SELECT * FROM setl_d WHERE setl_time > ?"
}

unchanged_rows() {
    local before binary="bytea DEFAULT '\\x00ff22'"

    traces() { echo "$(logged_events) $(db 'select count(*) from message') $(db 'select count(*) from rejected')"; }
    { bill bad 14 100 && change bad "psn_pay = NULL"; } | department
    like "$(read_table)" " 1 refused" "a bad row is refused"
    before=$(traces)
    read_table >/dev/null && read_table --recent >/dev/null
    is "$? $(traces)" "0 $before" "an unchanged table adds no event, no message and no refused row"
    [ "$dbms" != mariadb ] || binary="blob DEFAULT x'00ff22'"
    department "DELETE FROM setl_d WHERE setl_id = 'bad'; ALTER TABLE setl_d ADD scan $binary;
        UPDATE setl_d SET fixmedins_name = repeat('院', 3000)"
    read_table >/dev/null
    is "$? $(traces)" "0 $before" "nor do a new binary column and long texts"

    before="$(orange_cases) $(costs {1..13})"
    department "CREATE TABLE copy AS SELECT * FROM setl_d; TRUNCATE setl_d"
    read_table >/dev/null
    is "$? $(orange_cases) $(costs {1..13})" "0 $before" "a read of the emptied table closes no case"
    department "INSERT INTO setl_d SELECT * FROM copy WHERE setl_id < 'm'"
    read_table >/dev/null
    is "$(orange_cases) $(costs {1..13})" "$before" "nor does one in the middle of the reload"
    department "INSERT INTO setl_d SELECT * FROM copy WHERE setl_id >= 'm'"
    read_table >/dev/null
    is "$(orange_cases) $(costs {1..13}) $(feed_state .missing_count)" "$before 0" "after the reload, no row is missing"
}

damaged_tables() {
    local n cases sums

    open_cases() { items case list | wc -l; }
    reload() { department "TRUNCATE setl_d; INSERT INTO setl_d SELECT * FROM copy WHERE ${1:-1 = 1}"; }

    for n in {14..19}; do bill "stay$n" "$n" 34000 "2026-08-$n"; done | department
    department "DROP TABLE copy; CREATE TABLE copy AS SELECT * FROM setl_d"
    read_table >/dev/null
    cases=$(open_cases) sums=$(costs 1 13 14 19)
    reload "setl_time > '2026-10-01'" && read_twice
    is "$(open_cases) $(costs 1 13 14 19)" "$cases $sums" "a purge of old rows takes nothing back"
    reload "setl_time < '2026-08-01'" && read_twice
    is "$(open_cases)" "$cases" "a reload that is stuck for two nights ends no case"
    reload && read_table >/dev/null
    is "$(open_cases) $(costs 1 13 14 19)" "$cases $sums" "and the bills count again when the rows are back"

    department "UPDATE setl_d SET psn_pay = psn_pay / 100 WHERE setl_id <> 'stay19';
        $(bill back19 19 -34000) $(change back19 "init_setl_id = 'stay19'")"
    read_table >/dev/null
    is "$(open_cases) $(costs 19)" "$cases 0" \
        "a table that is replaced by one in another unit ends no serious case"
    reload && read_table >/dev/null
    for n in {14..19}; do bill "back$n" "$n" -34000 && change "back$n" "init_setl_id = 'stay$n'"; done | department
    read_table --recent >/dev/null
    is "$(open_cases) $(costs 14 19)" "$cases 0 0" "any number of refunds apply at once"
}

dates_in_other_types() {
    local stored="to_char(setl_time, 'YYYY-MM-DD HH24:MI:SS')" function=to_char report

    [ "$dbms" != mariadb ] || stored="CAST(setl_time AS UNSIGNED)" function=DATE_FORMAT
    report=$(subscribe && read_table --recent)
    subscribe "SELECT * FROM setl_d WHERE $stored >= $(grep -o "$function([^)]*)" "$top/daemon/doc/manual/feeds/subscriptions.md")"
    is "$(read_table --recent)" "$report" "the manual's comparison with a date that is text or a number finds the same rows"
}

journal_table() {
    department "CREATE TABLE setl_journal AS SELECT d.*, 1 AS cd_id, 'I' AS cd_operation FROM setl_d d;
        $(change late 'psn_pay = 26000')
        INSERT INTO setl_journal SELECT d.*, 2, 'U' FROM setl_d d WHERE setl_id = 'late';
        INSERT INTO setl_journal SELECT d.*, 3, 'D' FROM setl_d d WHERE setl_id = 'edge';
        GRANT SELECT ON setl_journal TO reader"
    subscribe "$(manual_block sql | tr '\n' ' ')"
    read_twice
    is "$(costs 11 13)" "26000 500" "the manual's query for a journal takes each bill's newest row"
}

fails_with() { # fails_with TEXT NAME: checks that a read fails, changes nothing and is shown
    read_table >/dev/null
    is "$? $(costs 4 5) $(feed_state .error | grep -cF "$1")" "1 27000 2700 1" "$2"
}

failing_reads() {
    local sleep=pg_sleep numbers='generate_series(1, 20000) seq'
    local running="SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"

    [ "$dbms" != mariadb ] || sleep=sleep numbers='(SELECT seq FROM numbers) n' \
        running="SELECT 1 FROM information_schema.processlist WHERE state = 'User sleep'"
    [ "$dbms" != mariadb ] || department "CREATE VIEW numbers AS SELECT seq FROM seq_1_to_20000; GRANT SELECT ON numbers TO reader"
    change raised "psn_pay = 28000" | department
    echo Tr0ub-wrong >yibao.password
    fails_with reader "a wrong password changes nothing, and the feed shows the error"
    echo "$password" >yibao.password
    subscribe "SELECT * FROM setl_d WHERE setl_time >= ? AND 1 = 1 '$password'"
    fails_with '***' "an error that quotes the password is masked"
    subscribe "SELECT setl_id, certno, setl_time, med_type FROM setl_d WHERE setl_time >= ?"
    fails_with 个人支付金额 "a missing column is named"

    # The server sends most rows, and then stalls.
    subscribe "SELECT seq AS setl_id, '${idno[5]}' AS certno, '2026-12-10' AS setl_time, 21 AS med_type, 1 AS psn_pay,
        CASE WHEN seq = 19000 THEN concat($sleep(600)) END AS pause FROM $numbers WHERE TIMESTAMP '2026-12-10 00:00:00' >= ?"
    read_table >/dev/null &
    wait_for prints 1 department "$running"
    ! grep -qs 'Tr0u[b]' $(pgrep -f "$subscriptions" | sed 's,.*,/proc/&/cmdline /proc/&/environ,') /dev/null
    is "$? $(pgrep -cf "$subscriptions")" "0 2" "the password is in no command line or environment of the reader"
    is "$(grep -l libodbc $(printf '/proc/%s/maps ' "$daemon_pid" $(pgrep -f "$subscriptions")) | wc -l)" 1 \
        "only the child of the read loads ODBC"
    kill_department
    wait $!
    is "$? $(costs 4 5)" "1 27000 2700" "a read that is cut off changes nothing"
    fails_with "ODBC" "nor does a server that is down"
    start_department
    echo "    timeout: 1s" >>"$subscriptions"
    fails_with "timeout: 1s" "nor a read that passes its deadline"
    is "$(pgrep -cf "$subscriptions")" 0 "whose child is killed"
    [ "$dbms" = mariadb ] || becomes "" "and whose query does not stay on the server" department "$running"
    subscribe
    read_table >/dev/null
    is "$(costs 4) $(feed_state .error)" "28000 null" "the next read catches up"
}

random_changes() { # random_changes COUNT: prints statements
    local i id person yuan day

    for ((i = 0; i < $1; i++)); do
        id=r$((RANDOM % (rows + 1))) person=$((1 + RANDOM % (families + 10)))
        yuan=$((1 + RANDOM % 300)).$((RANDOM % 100)) day=2026-$((11 + RANDOM % 2))-$((1 + RANDOM % 14))
        case $((RANDOM % 50)) in
        0) echo "DELETE FROM setl_d WHERE setl_id = '$id';" ;;
        [1-9]) change $id "vali_flag = '$((RANDOM % 2))'" ;;
        1[0-6]) change $id "psn_pay = $yuan" ;;
        2[0-4]) change $id "certno = '${idno[person]}'" ;;
        3[0-2]) change $id "setl_time = '$day'" ;;
        *) bill "r$((++rows))" $person $yuan $day ;;
        esac
    done
}

wrong_families() { # prints the families whose sum differs from SQL's
    paste <(costs $(seq "$families") | tr ' ' '\n') <(printf "SELECT coalesce(sum(psn_pay), 0) FROM setl_d
        WHERE vali_flag = '1' AND certno = '%s';" "${idno[@]:1:families}" | department) |
        awk -F '\t' '$1 != $2 { print "H" NR ": " $1 ", not " $2 }'
}

chaos() {
    local round rows=0 reads

    has_read() { [ "$(grep -c 'new or changed' reader.log)" -gt "$reads" ]; }
    subscribe "" "every: 1s"
    for ((round = 0; round < 2 * kills; round++)); do
        random_changes $((changes / kills / 2)) >changes.sql
        reads=$(grep -c 'new or changed' reader.log)
        department <changes.sql
        start_reader
        if ((round % 2 == 0)); then
            wait_for has_read
        else # strike at a random moment of the read
            sleep "$((RANDOM % 400))e-3"
            ((round % 4 != 1)) || { stop_daemon KILL && start_daemon; }
            ((round % 10 != 3)) || { kill_department && start_department; }
        fi
        kill_reader
    done
    read_twice
    is "$(wrong_families)" "" "after $changes random changes and the kills, every family's sum is SQL's"
    change new "psn_pay = psn_pay + 0.01" | department
    is "$(wrong_families | cut -d: -f1)" H1 "control: one unread change fails that check"
}

for dbms in ${DBMS:-mariadb postgresql}; do
    clock_at "2026-12-15 10:00"
    create_department
    start_county "$families"
    [ "$dbms" != mariadb ] || follow_the_manual
    changing_rows
    unchanged_rows
    damaged_tables
    dates_in_other_types
    journal_table
    failing_reads
    chaos
    is "$(files_with Tr0ub; grep -l Tr0ub ./*.log responses)" "" "the password is in no log and no file of the county"
    stop_daemon
    kill_department
done
done_testing
