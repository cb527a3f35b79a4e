#!/bin/bash
# Calls every operation of the OpenAPI document as every kind of caller, with objects inside and
# outside the caller's area. roles.pl makes the requests and holds the expectations, so a new row of
# the operation table is covered without a change here.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config "requests_per_minute: 10000"
start_daemon || exit 1
two_townships
add_auditor
for form in 'village=610999101201&name=张三' 'village=610999102201&name=钱五'; do # applications 1 and 2
    curl -s -o /dev/null -d "$form&kind=ill&phone=13900139001" "$pages/apply"
done
shouwang application accept 1 --by 测试 >/dev/null 2>&1
is "$(db 'select count(*) from cases')" 2 "each township has a case"
shouwang schema openapi >"$work/openapi.json"

for n in 1 2 3 4 6; do log_in C$n 1380013800$n; done
places() { curl -s -b "$work/$1.cookies" "$pages/api/v1/workbench/session" | jq -c '[.places[]?.name]'; }
is "$(for c in C1 C2 C3 C4; do places $c; done | xargs)" \
    "[] [610999101201] [610999101000] [610999000000]" "the four people have no area, a village, a township and the county"
token() { shouwang token create "$1" --days 1 --area "${@:2}" >"$work/$1.bearer" 2>/dev/null; }
mapfile -t by_name < <(jq -r '.paths | to_entries[] | select(.value[]."x-token" == "named") |
    "--allow=" + (.key | ltrimstr("/api/v1/") | gsub("/"; " "))' "$work/openapi.json")
token default 610999000000
token wildcard 610999000000 --allow '*'
token named 610999000000 --allow free-text "${by_name[@]}"
token township 610999101000 --allow '*' "${by_name[@]}"

shouwang token create far --area 610999102000 --allow 'screen show' >/dev/null
as_person() { curl -s -b "$work/$1.cookies" -H "X-CSRF-Token: $(cat "$work/$1.token")" "${@:3}" "$pages/api/v1/$2"; }
is "$(for c in C3 C4; do as_person $c token/list | jq -c '[.items[].name]'; done | xargs)" "[] [far]" \
    "people see only the tokens of their own wall screens"
is "$({ as_person C3 token/revoke -d '{"token":"far"}'; as_person C4 token/revoke -d '{"token":"default"}'; } | jq .status | xargs)" \
    "404 404" "and can revoke no others"
is "$(as_person C3 'staff/list?unreachable=true&text=138' | jq .status)" 403 "only the county searches the staff"

# check PHASE: reports one test per caller.
check() {
    perl "$top/tests/system/e2e/roles.pl" "$1" "$pages" "$work" >"$work/$1.out"
    ok $? "all requests that should be $1 were made"
    while IFS=$'\t' read -r caller requests faults; do
        is "$faults" "" "$caller: $requests requests are $1"
    done <"$work/$1.out"
}
stored() { db "select count(*) from event where kind = 1 and body not like '%\"page.viewed\"%'
               and body not like '%\"page.command\"%' and body not like '%\"page.refused\"%'
               and body not like '%\"page.active\"%'"; }

before=$(stored)
check refused
is "$(stored)" "$before" "the refused commands changed nothing"
check admitted
stop_daemon
is $daemon_status 0 "the daemon ends cleanly"
done_testing
