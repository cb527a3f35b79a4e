#!/bin/bash
# Tests the cursors, permissions and audit of `change list`. tests/system/contract/client.t keeps a
# copy through random changes.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

write_config
start_daemon || exit 1
two_townships

create() { shouwang token create "$1" --days 1 --area 610999101000 --allow "$2" 2>>"$work/setup.log"; }
publish() { event "$@" | shouwang event publish - 2>>"$work/setup.log"; }
fetch() {
    curl -s -o "$work/answer" -w '%{http_code}' -H "Authorization: Bearer $token" "${@:2}" \
        "http://127.0.0.1:$http_port/api/v1/change/list?cursor=$1"
}
changes() { # changes CURSOR: prints one word for each update, or the code of the problem
    while [ "$(fetch "$1")" = 202 ]; do :; done
    jq -r '.code // (.updates[] | .household_record.household.id // .case_record.case //
        .measure_record.amount // "removed")' "$work/answer" | xargs
}
answer() { jq -r "$1" "$work/answer"; }
next() { answer .next_cursor; }
token=$(create daxi 'change list')

is "$(token=$(create wide '*') changes '')" forbidden "no wildcard allows it"
is "$(changes '&limit=2') $(answer .has_more) $(changes "$(next)") $(answer .has_more)" \
    "H100421 H100422 true 100 false" "a token gets the records of its area, page by page"
is "$(grep -c 张三 "$work/answer")" 0 "without names"
first=$(next)
publish m1 measure.logged household/H200421 '{"kind":"relief","amount":1}'
is "$(changes "$first")$(next)" "$first" "a change elsewhere does not even move its cursor"
is "$(db "select count(*) from audit_record where person = 'token/daxi' and subject = 'export/changes'")" 3 \
    "each answer is audited"

publish m2 measure.logged household/H100422 '{"kind":"relief","amount":9500.5}'
is "$(changes "$first") $(changes "$first")" "9500.5 9500.5" "a lost answer can be asked for again"
publish m3 measure.ended household/H100422 '{"kind":"relief"}'
is "$(changes "$(next)") $(answer '.updates[0].measure_record.ended_on')" "9500.5 $(county_date +%F)" "a measure ends"
publish move registry.household household/H100422 '{"area":"610999102201"}'
is "$(changes "$(next)")" "removed removed" "a household that moves away is removed with its measure"
last=$(next)

# The lock keeps the daemon from committing an event that its engine has already applied.
coproc sqlite3 "$store"
echo "BEGIN IMMEDIATE; SELECT 'locked';" >&"${COPROC[1]}"
read -r <&"${COPROC[0]}"
publish back registry.household household/H100422 '{"area":"610999101201"}' &
is "$(fetch "$last" --max-time 1)" 000 "no answer leaves before the commit"
echo .quit >&"${COPROC[1]}"
wait $!
is "$(changes "$last")" "H100422 9500.5" "and afterwards it has the change"

is "$(token=$(create other 'change list') changes "$last") $(changes m1.0) $(changes ../key)" \
    "cursor_expired cursor_expired cursor_expired" "another token's cursor, or an invented one, is refused"
name=${last%.*}
truncate -s 16 "$work/data/cursors/${name#m}".*
is "$(changes "$last")" cursor_expired "so is one whose file is damaged"
for n in $(seq 9); do
    publish "more$n" measure.logged household/H100421 '{"kind":"job"}'
    changes '' >/dev/null
done
is "$(ls "$work/data/cursors" | wc -l) $(changes "$first")" "8 cursor_expired" "only the last cursors are kept"
done_testing
