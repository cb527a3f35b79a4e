#!/bin/bash
# Version 0.2.0 left rows of an erased household behind if the rules had been tuned, and could not
# start any more. A start removes them; it does not hide other damage.
. "$(dirname "$0")/lib.sh"
. "$top/tests/e2e/pages.sh"

pages_config
start_daemon
pages_county
event b1 medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":900}' | shouwang event publish - >/dev/null 2>&1
sed -i 's/value: 12, min: 5/value: 13, min: 5/' "$work/rules/params.yaml"
shouwang rules reload >/dev/null 2>&1
shouwang household erase H100422 --by 孙主任 --reason 本人书面申请 >/dev/null
ok $? "a household is erased after tuning"
stop_daemon KILL
rm -f "$work/data/shouwang.snapshot"
change_db "insert into subject_before (id, level) values ('household/H100422', 'yellow')"
like "$(shouwang db verify)" "could not start" "a row like those of 0.2.0 damages the database"

start_daemon
ok $? "the service starts all the same"
like "$(cat "$work/daemon.log")" "an unfinished erasure was completed" "and says what it did"
is "$(files_with H100422)" "" "nothing of the household is left"
is "$(db "select household, state from cases")" "H100421|open" "other cases are untouched"
shouwang db verify >/dev/null
ok $? "verify is content"

stop_daemon KILL
rm -f "$work/data/shouwang.snapshot"
change_db "insert into subject_before (id, level) values ('household/H999', 'yellow')"
like "$(timeout "$patience" "$build/shouwangd" --config "$SHOUWANG_CONFIG" 2>&1)" "restore a backup" \
    "a row of somebody who was never erased is still reported as damage"
done_testing
