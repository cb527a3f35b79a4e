#!/bin/bash
# The case's page says why an officer cannot approve while the report of his change of staff waits.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
clock_at "2026-03-02 10:00"
start_daemon || exit 1
two_townships
{
    event cadre registry.cadre cadre/C7 '{"name":"郑专干","phone":"13800138007"}'
    event team registry.team team/T7 '{"name":"县专班二组","leader":"C7"}'
} | shouwang event publish - >/dev/null 2>&1
event post registry.assignment assignment/A7 '{"area":"610999000000","team":"T7"}' |
    shouwang event publish - >/dev/null 2>&1
act() { shouwang case act 100 "$2" --by "$1" "${@:3}" >>"$work/acts.log" 2>&1 || ok 1 "$*"; }
state() { shouwang case show 100 --format json | jq -r .state.name; }
post() { # post CADRE OPERATION JSON
    curl -s -b "$work/$1.cookies" -H "X-CSRF-Token: $(cat "$work/$1.token")" \
        -H 'Content-Type: application/json' -d "$3" "$pages/api/v1/$2" >>"$work/acts.log"
}
shown() { page_values C4 '/api/v1/case/show?case=100' "$1"; }

for answer in needs_help applied agreed; do act C1 $answer --reason 房子塌了; done
for cadre in C3 C2; do act $cadre agreed; done
clock_at "2026-03-08 10:00"
becomes audit "the notice runs out" state
act C3 agreed
log_in C4 13800138004
log_in C7 13800138007
post C4 staff/leave '{"cadre":"C3","until":"2026-03-17","stand_in":"C2"}'
like "$(shown .instruction)" "吴专干和前面经办的赵队长暂时算同一个人" "the page gives the reason"
post C7 review/close '{"review":'"$(items review list --kind change | jq -s 'map(.review) | max')"',"reason":"属实"}'
is "$(shown '.acts[0].act')" agreed "which ends when another officer has checked the report"
done_testing
