#!/bin/bash
# The reader's configuration and schedule, with SQLite's ODBC driver.
# ../../postgres/subscribe.t tests changing rows and failures on real servers.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/postgres/department.sh"
cd "$work" || exit 1

clock_at "2026-12-15 10:00"
start_county 3
(umask 077 && echo unused >yibao.password)
sqlite3 bills.db "CREATE TABLE setl_d (setl_id, certno, setl_time, med_type, psn_pay);
    INSERT INTO setl_d VALUES ('a', '${idno[1]}', '2026-12-14', 21, 100), ('b', '${idno[2]}', '2026-05-01', 21, 200)"

# ---- mistakes in the configuration ---------------------------------------------------------------

odbc="Driver=SQLite3; Pwd=hunter2" subscribe
like "$(read_table)" "subscriptions.yaml:5:11: error: move the password" "a password in the connection string is refused"
odbc='"Driver=SQLite3;PWD=hunter2' subscribe
read_table >/dev/null
is "$? $(grep -c hunter2 reader.log)" "1 0" "no error quotes it"
odbc="Driver=DM8" subscribe
like "$(read_table)" "'DM8'" "a missing driver is named"
like "$(shouwang status)" "医保结算 is NOT READ" "the status names the table at once"
like "$(shouwang feed list)" "DOWN" "and so does the list of feeds"
odbc="Driver=SQLite3;Database=$work/bills.db"
subscribe "SELECT * FROM setl_d"
like "$(read_table)" "both window: and a ?" "a window needs its place in the query"
like "$(read_table 低保)" "no subscription 低保" "an unknown name is refused"

# ---- the schedule --------------------------------------------------------------------------------

subscribe
mkfifo -m 600 stalls
sed -i "2a\\  stalled: {layout: 医保局, odbc: x, password_file: stalls, query: x}" "$subscriptions"
start_reader
wait_for grep -q ' 2 new or changed' reader.log
is "$(costs 1 2)" "100 200" "the first read has the long window, and does not wait for a stalled subscription"
sqlite3 bills.db "UPDATE setl_d SET psn_pay = psn_pay + 1"
clock_at "2026-12-15 11:05"
becomes "101 200" "an hour later, the short window is read" costs 1 2
wait_for grep -q ' 1 new or changed' reader.log
clock_at "2026-12-16 02:01"
becomes "101 201" "and at night the long one" costs 1 2
kill_reader
becomes 0 "no process outlives the reader" pgrep -cf "$subscriptions"
table_faults() { status_of '.faults[].text' | grep -c '医保局.*not read'; }
clock_at "2026-12-16 06:00"
wait_for in_time prints 1 table_faults
ok $? "a table whose read is overdue is a fault"
read_table 医保结算 >/dev/null
becomes 0 "until it is read again" table_faults

odbc="Driver=DM8" subscribe && sed -i s/医保结算/ended/ "$subscriptions" && read_table >/dev/null
like "$(shouwang status)" "ended is NOT READ" "an ended subscription stays in the status"
shouwang feed forget ended >/dev/null
stop_daemon && start_daemon
is "$(shouwang status | grep -c "ended is") $(items feed list | grep -c 医保结算)" "0 1" "until it alone is forgotten"
shouwang feed forget 医保结算 >/dev/null
is "$(items feed list | grep -c 医保结算) $(costs 1 2)" "0 101 201" "the rows of a forgotten one still count"
like "$(shouwang feed forget ended 2>&1)" "no subscription of that name" "an unknown one cannot be forgotten"
done_testing
