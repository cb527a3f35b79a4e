#!/bin/bash
# Kills the daemon in the middle of a table that refunds bills and settles them again for more.
# After the start, every family has its alert, and only one.
. "$(dirname "$0")/../lib.sh"
cd "$work" || exit 1

families=300
perl -e 'for (1 .. $ARGV[0]) { my ($n, $s) = (sprintf("61099919680412%03d", $_), 0);
    $s = ($s + $_) * 2 % 11 for split //, $n; print $n, substr("10X98765432", $s, 1), "\n" }' $families >numbers
write_config
small_county
awk '{ print "F" NR ",610999101201,冯" NR ",none,4,60000,true" }' numbers >>county/households.csv
awk 'BEGIN { print "id,household,idno" } { print "Q" NR ",F" NR "," $1 }' numbers >county/persons.csv
echo SETL_ID,CERTNO,SETL_TIME,MED_TYPE,PSN_PAY,VALI_FLAG,INIT_SETL_ID | tee first.csv >second.csv
awk '{ print "A" NR "," $1 ",2026-12-01,21,2000,1," }' numbers >>first.csv
awk '{ print "R" NR "," $1 ",2026-12-08,21,-2000,1,A" NR; print "B" NR "," $1 ",2026-12-08,21,400000,1,"
       for (i = 1; i <= 30; i++) print "S" NR "-" i "," $1 ",2026-11-" i ",11," i ",1," }' numbers >>second.csv
start_daemon && shouwang event import --quiet county first.csv 2>setup.log || exit 1

red_cases() { db "select count(*) from cases where level = 'red' and state != 'closed'"; }
run "$build/shouwang" event import second.csv 2>import.log &
tool=$!
until [ "$(red_cases)" -gt 0 ] || has_ended $tool; do :; done
stop_daemon KILL
kill $tool 2>/dev/null
echo "# $(red_cases) of $families families had their alert at the kill"

start_daemon
becomes $families "every family has a red case" red_cases
states() { items upload list | jq -r .state.name | sort -u; }
becomes done "the table is finished without its sender" states
is "$(db "select count(*) from step where kind in ('raised', 'withdrawn', 'cause')")" $families "and was alerted once"
done_testing
