#!/bin/bash
# A change of cases.yaml is previewed with its open cases, and refused unless each has a new state.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
start_daemon
shouwang event import "$work/county" 2>/dev/null
event fire house.lost household/H100422 '{"cause":"fire","damage":"collapsed"}' | shouwang event publish -
event seen case.act case/100 '{"act":"needs_help","by":"C1"}' | shouwang event publish -
state() { db "SELECT state || ' ' || due FROM cases"; }
before=$(state)
like "$before" "visited" "a case waits for help"

sed -i 's/\bvisited\b/confirmed/g; s/replaces: .helped.//' "$work/rules/system/cases.yaml"
out=$(shouwang rules preview 2>&1)
is $? 1 "the preview of a state's new name fails"
like "$out" "H100422" "lists the family"
like "$out" "no state for 1 open cases in 属实待帮扶" "and says what is missing"
shouwang rules reload --release --by 周正 --reason 改名 >/dev/null 2>&1
is "$? $(state)" "1 $before" "not even a release activates it"
stop_daemon
start_daemon
is "$(state)" "$before" "nor does a restart"

sed -i 's/^  closed: {/&replaces: [visited], /' "$work/rules/system/cases.yaml"
shouwang rules reload >/dev/null 2>&1
is "$? $(state)" "1 $before" "a case cannot be closed that way"
sed -i 's/^  confirmed: {/&replaces: [visited], /' "$work/rules/system/cases.yaml"
like "$(shouwang rules check "$work/rules" 2>&1)" "another one replaces it" "two successors are an error"
sed -i '/^  closed:/s/replaces: .visited., //' "$work/rules/system/cases.yaml"
is "$(shouwang rules preview --format json | jq -r '.moved_cases[] | "\(.case) \(.old_state_label) \(.state.name)"')" \
    "100 属实待帮扶 confirmed" "with one, the preview shows the move"
like "$(shouwang rules reload)" "cases moved by the workflow 1" "the rules become active"
is "$(state)" "${before/visited/confirmed}" "and the deadline stays"
shouwang rules rollback --by 周正 --reason 改回 >/dev/null
is "$(state)" "$before" "a rollback returns the case"
done_testing
