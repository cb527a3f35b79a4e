#!/bin/bash
# Tests API tokens: their limits, audit records, expiry and revocation, forged records, and restores.
# roles.t checks tokens against every operation.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

clock 0
write_config # no pages
start_daemon || exit 1
two_townships
api=http://127.0.0.1:$http_port/api/v1

create() { shouwang token create "$1" --area "$2" --days "$3" "${@:4}" 2>"$work/create.err"; }
# ask TOKEN PATH [CURL OPTION…]: prints the status, and saves the answer and its headers.
ask() {
    local status=202
    while [ "$status" = 202 ]; do
        status=$(curl -s -o "$work/answer" -D "$work/headers" -w '%{http_code}' \
            -H "Authorization: Bearer $1" "${@:3}" "$api/$2")
    done
    echo "$status"
}
answer() { jq -rc "$1" "$work/answer"; }
works() { ask "$1" 'case/list?area=610999101000'; }
publish() { event "forged-$RANDOM" "$@" | shouwang event publish - >/dev/null 2>&1; }

# ---- creating ------------------------------------------------------------------------------------
county=$(create minzheng 平川县 30)
town=$(create daxi 610999101000 2 --allow 'case list' --allow why --allow 'application *')
like "$county" swt_minzheng_ "the token is printed"
is "$(cat "$work"/data/shouwang.db* "$work/daemon.log" <(shouwang token list) | grep -ac "${county##*_}")" 0 \
    "its secret is in neither the database, the log nor the list"
refused() { create "$@" >/dev/null; echo $?; }
is "$(refused 王干部 平川县 1) $(refused C1 平川县 1) $(refused n13800138001 平川县 1)" "1 1 1" \
    "a name cannot be a person's name, a cadre's id or a phone number"
is "$(refused a 平川县 0) $(refused a 平川县 9999) $(refused a 610999109000 1) $(refused daxi 平川县 1)" \
    "1 1 1 1" "a token needs a limited life, a known area and a new name"
is "$(for op in 'token create' 'case act' 'db backup' 'case lost'; do refused a 平川县 1 --allow "$op"; done | xargs)" \
    "1 1 1 1" "operations that no token may call cannot be allowed"
is "$(items token list --all | jq -r '.name + ":" + .state.name' | xargs)" "daxi:valid minzheng:valid" \
    "refused commands created nothing"

# ---- using ---------------------------------------------------------------------------------------
is "$(ask "$county" 'case/list?limit=1') $(answer '.items[].case')" "200 101" "a token lists cases"
is "$(ask "$county" "case/list?limit=1&cursor=$(answer .next_cursor)") $(answer '[.items[].case, .next_cursor]')" \
    "200 [100,null]" "page by page"
is "$(works '') $(works "${county}0") $(works "swt_daxi_${county##*_}") $(works swt_) $(answer .status)" \
    "401 401 401 401 401" "a missing or wrong token gets 401"
is "$(grep -ciE '^(www-authenticate: Bearer|content-type: application/problem\+json)' "$work/headers")" 2 \
    "as a problem, with a challenge"
is "$(ask "$town" case/list?area=610999101000) $(answer '[.items[].case]')" "200 [100]" "a township's token sees its cases"
is "$(ask "$town" case/list) $(answer '[.items[].case]') $(ask "$town" case/list?area=610999) $(ask "$town" why?case=101)" "200 [100] 404 404" \
    "but not the county's"
is "$(ask "$town" report/month?area=610999101000) $(ask "$town" db/backup -d '{}') $(ask "$town" schema/openapi)" \
    "403 404 200" "it has only its own operations, and the API's description"

event form application.add area/610999101201 '{"name":"王五","kind":"ill","text":"做了手术"}' | shouwang event publish - 2>/dev/null
closing='{"application":1,"by":"王干部","reason":"已走访"}'
is "$(ask "$county" application/close -d "$closing")" 403 "by default a token only reads"
is "$(for _ in 1 2; do ask "$town" application/close -H 'Idempotency-Key: 7' -d "$closing"; done | xargs)" "200 200" \
    "an allowed command can be repeated with its key"
is "$(db "select json_extract(body, '\$.data.by') from event where body like '%application.close%'")" token/daxi "it took effect once, under the token's own name"
is "$(ask "$county" why?id=H100421)" 400 "only the operator may ask why about a whole household"
ask "$town" why?case=100 >/dev/null
is "$(db "select distinct kind, substr(subject, 1, 14) from audit_record where person = 'token/daxi' and kind not in ('refused', 'request_key', 'changed') and subject not like '%openapi' order by seq" | xargs)" \
    "viewed|list/cases listed|area/610999101 command|application/1 viewed|case/100" "reads and commands are audited"

shouwang case act 100 acknowledged --by C1 --reason '张三查出"肺癌"，座机0912-7654321' >/dev/null
wordy=$(create wordy 平川县 1 --allow free-text)
wide=$(create wide 平川县 1 --allow '*' --allow 'event rejected')
secrets() { for path in case/show why; do ask "$1" "$path?case=100" >/dev/null; grep -c '肺癌\|7654321' "$work/answer"; done | xargs; }
is "$(secrets "$county") $(secrets "$wide") $(secrets "$wordy")" "0 0 0 0 1 1" "only a token with the grant reads a cadre's words"
is "$(ask "$county" application/list?number=1) $(answer '.items[].text') $(ask "$wide" event/rejected)" "200 **** 403" \
    "others get asterisks, and no raw input"

hasty=$(create hasty 平川县 1)
is "$(curl -s -o /dev/null -w '%{http_code}\n' -H "Authorization: Bearer $hasty" -d '{}' "$api/application/close?n=[1-400]" \
    | grep -m1 -o '429$') $(works "$county")" "429 200" "each token has its own rate limit"

# ---- forging and revoking ------------------------------------------------------------------------
record() { db "select data from audit_record where kind = 'token' and subject = 'token/$1' order by seq limit 1"; }
publish page.token token/copy "$(record minzheng)"
publish page.token token/hasty "$(record hasty | jq -c '.allow = "*"')"
is "$(db "select count(*) from audit_record where kind = 'token'") $(works "swt_copy_${county##*_}") $(works "$hasty")" \
    "7 401 401" "a published record neither copies a token nor widens one"
old=$(create old 平川县 30)
shouwang token revoke old 2>/dev/null
is "$(works "$old")" 401 "a revoked token stops at once"
publish page.token token/old "$(record old)"
is "$(works "$old") $(refused old 平川县 1)" "401 1" "and neither its record nor its name can be used again"

# ---- restarts, restores and time -----------------------------------------------------------------
shouwang household erase --yes H200421 --by 测试 --reason 申请 >/dev/null 2>&1
late=$(create late 平川县 30)
shouwang db backup "$work/backup.db" >/dev/null 2>&1
shouwang token revoke late 2>/dev/null
stop_daemon KILL
start_daemon
is "$(works "$county") $(works "$old") $(works "$late")" "200 401 401" "tokens and revocations survive an erasure and a crash"
stop_daemon
shouwang db restore --yes "$work/backup.db" >/dev/null 2>&1
start_daemon
is "$(works "$county") $(works "$late")" "503 503" "after a restore, tokens wait for the administrator"
shouwang token revoke late 2>/dev/null
shouwang message release --yes >/dev/null 2>&1
is "$(works "$county") $(works "$old") $(works "$late")" "200 401 401" "who has time to repeat a lost revocation"

reports=$(create reports 610999101000 1 --allow 'report month')
reported() { # prints the largest number of households in the township's report
    ask "$reports" "report/month?area=610999101000&month=$(county_date +%Y-%m)" >/dev/null
        answer '[.. | .households? | numbers] | max'
}
is "$(($(reported) > 0))" 1 "a township's report counts its village"
printf '%s\n' code,name,parent,replaces 610999102501,石桥村,610999102000,610999101201 >"$work/areas.csv"
shouwang event import "$work/areas.csv" >/dev/null 2>&1
is "$(reported)" 0 "but no longer once that has moved to another township"

clock $((3 * 86400))
shouwang clock confirm --yes >/dev/null 2>&1
becomes 401 "a token expires" works "$town"
is "$(works "$county")" 200 "and a longer one stays"
stop_daemon
is $daemon_status 0 "the daemon ends cleanly"
done_testing
