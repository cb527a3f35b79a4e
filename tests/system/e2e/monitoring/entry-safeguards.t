#!/bin/bash
# Checks that an asset check keeps its reason and its facts, and that an objector stays unknown to
# those who have a part in the entry.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

start_sink
(umask 077 && echo pw >"$work/password")
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
pages_config
clock_at "2026-03-02 10:00"
start_daemon || exit 1
two_townships
{
    event family registry.household household/H7 '{"area":"610999101201","name":"周伟","kind":"none"}'
    event cadre registry.assignment assignment/A7 '{"household":"H7","cadre":"C1"}'
} | shouwang event publish - >/dev/null 2>&1
house_lost H7
number=$(items case list --all | jq 'select(.household.id == "H7").case')
act() { shouwang case act "$number" "$2" --by "$1" "${@:3}" 2>&1; } # act CADRE ACTION [OPTION…]
state() { shouwang case show "$number" --format json | jq -r .state.name; }
corrections() { sql dump "$store" | grep -ac 'correction\.add'; }
for answer in needs_help applied agreed; do act C1 $answer --reason 房子塌了 >/dev/null; done

# ---- the asset check ----

like "$(act C3 disagreed --facts car=true)" "must not be blank" "the results are no reason to decline"
act C1 agreed --facts car=true >/dev/null
is "$(state) $(corrections)" "checking 0" "a refused answer records no facts"

coproc sqlite3 -cmd '.timeout 5000' "$work/data/shouwang.db"
echo "BEGIN IMMEDIATE; SELECT 'locked';" >&"${COPROC[1]}"
read -r _ <&"${COPROC[0]}"
like "$(act C3 agreed --facts car=false)" "is queued" "the client leaves while the store cannot write"
echo .quit >&"${COPROC[1]}"
becomes 1 "the facts still follow the answer" corrections

# ---- the objector ----

act C2 agreed >/dev/null
clock_at "2026-03-08 10:00"
becomes audit "the notice runs out" state
act C3 agreed >/dev/null
log_in C3 13800138003
log_in C4 13800138004
call_in mo "id=m1&from=13900139001&text=$(jq -rn '"周伟家有车还拿救助" | @uri')"
shows_phones() { page_values "$1" "/api/v1/review/list?all=true" '.items[] | select(.text // "" | test("有车")) | has("phone")'; }
becomes "true true" "the county can call back, from the objection and from its copy among the calls for help" shows_phones C4
is "$(shows_phones C3)" false "the officer who has audited the entry sees no phone"
shouwang review close "$(items review list --kind objection | jq .review)" --by C4 --reason 车已卖 >/dev/null 2>&1
is "$(shows_phones C4)" "true false" "a closed objection does not show its sender"
act C4 agreed --category sudden >/dev/null
is "$(shows_phones C4)" "false false" "nor does the copy, to an officer who has a part"

number=100
for answer in needs_help applied agreed; do act C1 $answer --reason 房子塌了 >/dev/null; done
for cadre in C3 C2; do act $cadre agreed >/dev/null; done
call_in mo "id=m2&from=13900139002&text=$(jq -rn '"异议 编号100" | @uri')"
shows_phone() { page_values "$1" "/api/v1/review/list?kind=objection" '.items[] | has("phone")'; }
becomes true "the county can call back about another entry" shows_phone C4
is "$(state) $(shows_phone C3)" "notice false" "the officer who has only checked its assets cannot"

token=$(shouwang token create platform --area 平川县 --days 9 --allow 'review list' 2>"$work/token.log")
is "$(curl -s -H "Authorization: Bearer $token" "http://127.0.0.1:$http_port/api/v1/review/list?kind=objection" |
    jq -c '[.items[].phone | values]')" '[]' "nor can a token"

act C2 disagreed --reason 有人反映 >/dev/null
act C3 disagreed --reason 再查一次 >/dev/null
for answer in applied agreed; do act C1 $answer --reason 重新申请 >/dev/null; done
is "$(state) $(shows_phone C3)" "checking false" "not even when the entry has begun again"

event heir registry.household household/H8 '{"area":"610999101201","name":"卫承","kind":"none"}' |
    shouwang event publish - >/dev/null 2>&1
house_lost H8
number=$(items case list --all | jq 'select(.household.id == "H8").case')
for answer in needs_help applied agreed; do act C2 $answer --reason 房子塌了 >/dev/null; done
event merge registry.household household/H100421 '{"into":"H8"}' | shouwang event publish - >/dev/null 2>&1
number=100
is "$(state) $(shows_phone C3) $(shows_phone C4)" "closed false true" "or when a merge has closed the case"
done_testing
