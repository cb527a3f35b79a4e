#!/bin/bash
# Tests the codes of errors, idempotency keys, and that the check of responses can fail.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

write_config
start_daemon || exit 1
two_townships

create() { shouwang token create "$1" --area 610999101000 --days 1 --allow 'application *' --allow 'reply record' 2>>"$work/create.log"; }
code() { # code PATH [CURL OPTION…]: prints the code of the problem, or "ok"
    curl -s -H "Authorization: Bearer $token" "${@:2}" "http://127.0.0.1:$http_port/api/v1/$1" |
        tee "$work/answer" | jq -r 'select(.percent == null) | .code // "ok"' | grep . ||
        { grep -q percent "$work/answer" && code "$@"; }
}
report() { # report KEY KIND
    code reply/record -H "Idempotency-Key: $1" -d '{"household":"H100421","kind":"'"$2"'"}'
}
dismiss() { # dismiss KEY REASON
    code application/dismiss -H "Idempotency-Key: $1" -d '{"area":"610999101000","through":1,"reason":"'"$2"'"}'
}
token=$(create daxi)

# ---- codes ---------------------------------------------------------------------------------------
is "$(token=x code application/list) $(code storm/list) $(code reply/lost) $(code reply/record) $(code application/list?x=1)" \
    "unauthenticated forbidden unknown_operation wrong_method bad_request" "an error has a code"
is "$(code application/close -d '{"application":9,"reason":"x"}')" not_found "a missing object is not a missing operation"
act() { control -d '{"case":100,"by":"C1",'"$1"'}' http://localhost/api/v1/case/act | jq -r .code; }
is "$(act '"act":"acknowledged","if_state":"closed"') $(act '"act":"fly"')" "case_refused bad_field" \
    "the engine's refusals keep their reason"
is "$(shouwang case act 100 acknowledged --by C1 --if-state lost 2>&1 | grep -c -e '--if-state: ')" 1 \
    "an unknown state is reported under the option that gave it"
clerk=$(shouwang token create clerk --area 平川县 --days 1 --allow 'report stats' 2>>"$work/create.log")
is "$(token=$clerk code 'report/stats?from=2026-05&until=2026-01') $(jq -r .detail "$work/answer")" \
    "bad_request from 2026-05 is after until 2026-01" "an error names arguments, not options"
is "$(shouwang schema openapi | jq -r '.components.schemas.ProblemCode.enum[]' |
    while read -r name; do grep -qF "\`$name\`" "$top/daemon/doc/reference/http-api.md" || echo "$name"; done)" "" \
    "the guide has every code"

# ---- idempotency keys ----------------------------------------------------------------------------
is "$(report a ill) $(report a ill) $(report a other)" "ok ok key_reused" "a key belongs to one request"
is "$(dismiss a 重复)" key_reused "of one operation"
stop_daemon KILL
start_daemon
is "$(report a other) $(report a ill) $(db "select count(*) from event where body like '%self.report%'")" "key_reused ok 1" "also after a crash"
is "$(token=$(create other) report a other)" ok "each caller has its own keys"
# jq writes a result and its newline separately, so echo joins them for the simultaneous requests.
is "$({ for n in 1 2 3 4 5 6; do echo "$(dismiss b "原因$n")" & done; } | sort | uniq -c | xargs)" "5 key_reused 1 ok" \
    "of simultaneous requests with one key, one runs"
sign() { # sign KEY TEXT
    control -H "Idempotency-Key: $1" -d '{"name":"text.signature","value":"'"$2"'"}' \
        http://localhost/api/v1/setting/set | jq -r '.code // "ok"'
}
is "$({ for text in 甲县 乙县 丙县 丁县; do echo "$(sign c $text)" & done; } | sort | uniq -c | xargs)" "3 key_reused 1 ok" \
    "also while the first waits for its rules"
is "$(sign d '{{lost}}') $(sign d 戊县)" "invalid ok" "a request that was refused at once frees its key"

# ---- the check of responses ----------------------------------------------------------------------
event form application.add area/610999101201 '{"name":"王五","kind":"ill"}' | shouwang event publish - 2>/dev/null
code 'application/list?number=1' >/dev/null # a response with a date
spoilt() { sed "$1" "$work/responses" >"$work/spoilt" && ! check_responses "$work/spoilt"; }
like "$(spoilt 's/"is_done"/"extra":1,&/')" "reply record (200): data must not contain {'extra'}" \
    "the check of responses notices an undeclared field"
like "$(spoilt 's/"day":"[^"]*"/"day":"1月12日"/')" "data.items[].day must be date" "a value in the wrong form"
like "$(spoilt 's/key_reused/oops/')" "reply record (422): data.code must be one of" "an unknown code"
spoilt 's/"is_done":true/&,&/' >/dev/null
ok $? "and a repeated key"
like "$(check_responses "$work/responses" help.t)" "storm list: no valid success" "it misses an operation that never succeeded"
done_testing
