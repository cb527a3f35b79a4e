#!/bin/bash
# A start compiles the rules once. It tests them only if they or the program are new.
. "$(dirname "$0")/../e2e/lib.sh"

restart() { # restart [SIGNAL]: begins a new log
    stop_daemon "$@"
    : >"$work/daemon.log"
    start_daemon
}
work_on_rules() { sed -n 's/.* work=//p' "$work/daemon.log" | xargs; } # see rule_work.c

daemon=$build/tests/system/crash/shouwangd
write_config
small_county
start_daemon
is "$(work_on_rules)" "compile test" "the first start compiles and tests the rules once"
shouwang event import "$work/county" >"$work/import.log" 2>&1
restart KILL
is "$(work_on_rules)" compile "a start after a crash only compiles them"
restart
is "$(work_on_rules)" compile "so does a start from a snapshot"

echo "# edited" >>"$work/rules/levels.yaml"
restart
like "$(work_on_rules)" test "an edited folder is tested"
is "$(db "select count(*) from activation")" 2 "and becomes active"

shouwang setting set text.signature 清岭县防返贫 >"$work/setting.log" 2>&1
restart
is "$(db "select count(*) from activation") $(work_on_rules)" "3 compile" "a changed setting is no edit of the folder"

shouwang setting set holidays.2027 '{holidays: [{name: 元旦, from: 2027-01-01, to: 2027-01-02}]}' >>"$work/setting.log" 2>&1
sed -i 's/to: 2027-01-03/to: 2027-01-04/' "$work/rules/system/calendar.yaml"
restart
like "$(grep -o 'level=warn.*' "$work/daemon.log")" 2027 "the log names a setting that an edited file has replaced"

echo "tests: 1" >"$work/rules/tests/local.yaml"
daemon=$build/tests/system/e2e/other/shouwangd # a later release
restart
like "$(<"$work/daemon.log")" "tests of these rules fail" "a new program tests the active rules, and reports failures"
done_testing
