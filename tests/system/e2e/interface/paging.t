#!/bin/bash
# Tests that a list continues at the right row after an erasure has renumbered the households.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

write_config
start_daemon || exit 1
two_townships
for n in 1 2 3 4 5; do
    event "n$n" registry.household "household/N$n" '{"area":"610999101201","name":"诸葛青山"}'
done | shouwang event publish - 2>/dev/null

# cursor_of VERB: prints the cursor before the last three rows.
cursor_of() {
    shouwang household "$1" --limit $(($(items household "$1" | wc -l) - 3)) --format json | jq -r .next_cursor
}
rest_of() { items household "$1" --cursor "$2" | grep -oP '^.*?"\KN\d(?=")' | xargs; } # rest_of VERB CURSOR
erase() { shouwang household erase "$1" --by 王芳 --reason 本人要求 --yes >"$work/erase.log" 2>&1; }

list=$(cursor_of list) roll=$(cursor_of export)
erase N1
ok $? "N1 is erased"
is "$(rest_of list "$list")" "N3 N4 N5" "the list continues after N2"
is "$(rest_of export "$roll")" "N3 N4 N5" "and so does the roll"
erase N2
like "$(shouwang household list --cursor "$list" 2>&1)" "start again" "without N2, the cursor is refused and skips nobody"
like "$(shouwang household export --cursor "$roll" 2>&1)" "start again" "in the roll too"
done_testing
