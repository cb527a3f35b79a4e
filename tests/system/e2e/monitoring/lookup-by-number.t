#!/bin/bash
# Tests asking by identity number whether a person is monitored.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

write_config
start_daemon || exit 1
two_townships
monitored=11010519491231002X ordinary=110105194912310011 far=110105194912310038 stranger=110105194912310046
{
    event 1 registry.person person/P1 '{"household":"H100421","idno":"'$monitored'"}'
    event 2 registry.person person/P2 '{"household":"H100422","idno":"'$ordinary'"}'
    event 3 registry.person person/P3 '{"household":"H200421","idno":"'$far'"}'
    event 4 registry.household household/H100421 '{"monitored":true}'
    event 5 registry.household household/H200421 '{"monitored":true}'
} | shouwang event publish - 2>>"$work/setup.log"

create() { shouwang token create "$1" --days 1 --area "$2" --allow "$3" 2>>"$work/setup.log"; }
post() { # post NUMBER [QUERY]
    curl -s -H "Authorization: Bearer $token" ${key:+-H "Idempotency-Key: $key"} -d '{"idno":"'"$1"'"}' \
        "http://127.0.0.1:$http_port/api/v1/person/lookup${2:-}"
}
ask() { post "$@" | jq -r '.code // .status.name'; }
token=$(create daxi 610999101000 'person lookup')

is "$(ask $monitored) $(ask $ordinary) $(ask $stranger)" "monitored not_monitored unknown" "a token learns the status"
is "$(ask ${monitored/X/x}) $(ask 110105491231002)" "monitored monitored" "from any spelling of the number"
is "$(post $far)" "$(post $stranger)" "a person outside its area looks like an unknown one"
is "$(token=$(create county 平川县 'person lookup') ask $far)" monitored "but not to the county's token"
is "$(token=$(create wide 平川县 '*') ask $far)" forbidden "no wildcard allows the question"
is "$(ask ${monitored/X/1}) $(ask $monitored "?idno=$monitored")" "invalid bad_request" \
    "a mistyped number is refused, and so is one in the URL"
key=a ask $ordinary >/dev/null
key=a ask $ordinary >/dev/null
is "$(items audit list lookup --subject person/$ordinary | wc -l)" 3 "every question is audited, even a repeat"
is "$(files_with $stranger)$(grep -c 1101051949 "$work/daemon.log")" 0 "the number is neither stored nor logged"
like "$(shouwang household end H100422 --to 青山县 --by 测试 --reason 迁出 2>&1)" "for the other county: shouwang" \
    "ending a family that leaves offers its file"
is "$(ask $ordinary)" unknown "a household that has ended does not count"
# The token's general limit would allow 120 commands.
token=$(create hasty 平川县 'person lookup')
is "$(post $stranger '?=[1-110]' | jq -rs 'map(.code // empty) | unique[]')" \
    rate_limited "questions have their own rate limit"
done_testing
