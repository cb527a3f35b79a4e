#!/bin/bash
# Tests requests that are meant to crash or stall the daemon, to evade the audit, or to learn what
# the caller may not know.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

write_config
start_daemon || exit 1
two_townships
town=610999101000
token=$(shouwang token create daxi --area $town --days 9 --allow '*' --allow 'application list' 2>/dev/null)
ask() { # ask PATH [CURL OPTION…]: prints the answer
    local answer=202 # the body, followed by the status
    while [[ $answer = *202 ]]; do
        answer=$(curl -s -w '%{http_code}' -H "Authorization: Bearer $token" "${@:2}" \
            "http://127.0.0.1:$http_port/api/v1/$1")
    done
    echo "${answer%???}"
}

ask 'why?case=0100' >/dev/null
ask 'case/show?case=00100' >/dev/null
is "$(db "select subject from audit_record where kind = 'viewed' and person = 'token/daxi'")" case/100 "leading zeros do not hide a view of a case"

is "$(ask "case/list?area=$town" | jq -c '.items[] | [has("causes"), (.cause_rules[] | keys)]')" '[false,["label","name"]]' \
    "a list of cases has no details of their causes"
is "$(ask 'case/show?case=100' | jq '.causes[] | has("text")')" true "unlike a single case"

is "$({
    ask 'case/list?area=cadre/13800138005'
    ask "case/list?area=$town&owner=13800138005"
    ask why -G --data-urlencode case=孙干部
} | grep -c C5)" 0 "no answer reveals whose name or phone number was given"
is "$(ask case/list -G --data-urlencode area=大溪镇 | jq '.items[].case')" 100 "an area is still found by its name"

like "$(ask 'application/list?format=csv')" "APPLICATION,DAY" "a list can be had as CSV"
like "$(ask 'case/list?format=csv')" "must name the operation" "but not through a pattern, and the refusal says so"
is "$(ask cases | jq -r '"\(.status) \(.detail)"')" '404 there is no such operation; `shouwang schema openapi` lists them' \
    "an operation has only one path"

cp "$SHOUWANG_CONFIG" "$work/good.yaml"
echo 'oops: {password: hunter2' >>"$SHOUWANG_CONFIG"
is "$(ask "why?case=100" | jq -r '"\(.status) \(.detail | test("hunter2"))"')" \
    "500 false" "a mistake in the configuration is not quoted to a token"
like "$(cat "$work/daemon.log")" "shouwang.yaml:" "but is logged"
cp "$work/good.yaml" "$SHOUWANG_CONFIG"

# Measures processor time, which does not depend on the load of the machine.
ticks() { awk '{ print $14 + $15 }' "/proc/$daemon_pid/stat"; }
perl -e 'print q({"area":"), "（" x 80000, q(1"})' >"$work/brackets"
before=$(ticks)
is "$(ask reply/record -d "@$work/brackets" | jq .status) $(($(ticks) - before < 200))" "400 1" \
    "an id of many brackets does not stall the loop"

event early disaster.loss household/H9 '{"kind":"flood","loss":100}' | shouwang event publish - >/dev/null 2>&1
id=$(items event pending | jq -r .id)
shouwang event drop-pending --yes "$id" "$id" --reason 重复 2>/dev/null
is "$? $(items event pending | wc -l)" "0 0" "an id that is given twice is dropped once"

is "$(control -Z --parallel-immediate -w '%{http_code}\n' -o /dev/null \
    'http://localhost/api/v1/{workbench/map,storm/list}?format=json&=[1-8]' 2>/dev/null | grep -c '^000')" 0 \
    "local calls with and without a viewer can wait together"
stop_daemon
is $daemon_status 0 "the daemon ends cleanly"

rm -rf "$work/data"/*
start_daemon || exit 1
event past registry.area area/610999000000 '{"name":"平川县"}' ',"time":"2026-01-05T00:00:00Z"' |
    shouwang event publish --backfill - >/dev/null 2>&1
like "$(shouwang storm release 1 --by 王芳 --reason 属实 2>&1)" "backfill is in progress" "a deferred command says why"
done_testing
