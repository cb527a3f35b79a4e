#!/bin/bash
# Checks that an identity number which one officer has typed raises its alert, but shows nobody the
# departments' records until a second officer has approved it.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
start_daemon || exit 1
two_townships
for n in 1 3 4; do log_in C$n 1380013800$n; done
token=$(shouwang token create platform --area 平川县 --days 1 --allow queries --allow 'change list' --allow free-text 2>/dev/null)
ask() { # ask CADRE PATH [JSON]
    curl -s -b "$work/$1.cookies" -H "X-CSRF-Token: $(cat "$work/$1.token")" ${3:+-H 'Content-Type: application/json' -d "$3"} "$pages/api/v1/$2"
}
bill() { # bill NUMBER YUAN: sends a bill and a diagnosis
    {
        event "b$2" medical.bill "person-idno/$1" '{"kind":"inpatient","self_paid":'"$2"'}'
        event "d$2" health.severe "person-idno/$1" '{"illness":"kidney"}'
    } | shouwang event publish - 2>>"$work/publish.log"
}
case_of() { items case list --all | jq "select(.household.id == \"$1\").case"; }
decide() { # decide approve|decline: C4 decides the item that waits
    ask C4 "review/$1" "$(ask C4 review/list?kind=effect |
        jq -c '.items[0] | {review, reason: "问过了"} + if "'$1'" == "approve" then {revision} else {} end')" >>"$work/decide.log"
}
read_all() { # read_all HOUSEHOLD: prints all that officers, the cadre and a token can read about it
    local number path review
    number=$(case_of "$1")
    review=$(ask C4 review/list?kind=effect | jq '.items[0].review')
    for path in "household/show?household=$1" {case/show,case/proof,explain}"?case=$number" "form/fill?name=file&case=$number" \
        {case,household,income,benefit,task}/list "review/show?review=$review" household/{export,to-enter} case/list?format=csv; do
        ask C4 "$path"
    done
    ask C3 review/list
    for path in /my "/c/$number" "/h/$1"; do page C1 "$path"; done
    for path in "case/show?case=$number" change/list; do
        curl -s -H "Authorization: Bearer $token" "http://127.0.0.1:$http_port/api/v1/$path"
    done
}
secrets() { read_all "$1" >"$work/read" && grep -aoE "$2|肾病|kidney" "$work/read" | sort -u | xargs; }

# ---- a new household, and a bill that was pending ----

bill 610999197011080154 87654
new=$(ask C3 household/set '{"area":"610999101201","name":"唐有福","idno":"610999197011080154","members":3,
    "wages":"30000","business":"0","property":"0","transfers":"0"}' | jq -r .id)
ask C3 household/assign '{"household":"'"$new"'","cadre":"C1"}' >>"$work/decide.log"
is "$(items case list | jq -r "select(.household.id == \"$new\").level.name")" red "the alert is raised at once"
is "$(secrets "$new" '87654|8\.8万|患有大病')" "" "nobody reads the bill or the diagnosis"
like "$(ask C3 "household/show?household=$new")" "after another officer" "the page says why"
is "$(page_values C1 "/c/$(case_of "$new")" '[.acts[] | select(.is_of_visit | not).act] | index("needs_help") != null')" true \
    "the cadre can answer all the same"
decide decline
stop_daemon KILL
rm -f "$work/data/shouwang.snapshot"
start_daemon || exit 1
is "$(secrets "$new" '87654|8\.8万|患有大病')" "" "nor after a decline and a restart"
ask C3 household/set '{"area":"610999101201","name":"唐有福","idno":"610999197011080154"}' >>"$work/decide.log"
decide approve
shows_bill() { ask C3 "household/show?household=$1" | grep -c "$2"; }
becomes 1 "retyping it asks again, and the approval shows them" shows_bill "$new" 87654
like "$(secrets "$new" 87654)" 肾病 "with the diagnosis"

# ---- a member of a known household, and a bill that comes later ----

ask C3 household/set-member '{"household":"H100422","member":"P2","idno":"11010519491231002X"}' >>"$work/decide.log"
is "$(ask C3 household/show?household=H100422 | jq -r .household.id)" H100422 "a household without such records can be read"
bill 11010519491231002X 76543
is "$(items case list | jq -r 'select(.household.id == "H100422").level.name') $(secrets H100422 '76543|7\.7万')" "orange " \
    "a later bill raises its alert, and is withheld too"
earlier=',"time":"'$(county_date -d '5 days ago' +%F)'T09:00:00+08:00"'
{
    event grade registry.person person/P2 '{"household":"H100422","disabled":3}'
    event card disability.listed person-idno/11010519491231002X '{"grade":2}' "$earlier"
    event cards feed.batch.closed feed/残联 '{"rows":1,"list":"disability.listed"}' "$earlier"
} | shouwang event publish - 2>>"$work/publish.log"
compared() { ask C4 feed/compare | jq -c '[.items[].listed_value]'; }
is "$(items feed compare 残联 | jq -r .listed_value) $(compared)" "2 []" "only the operator sees where a list contradicts the register"
printf '%s\n' 身份证号,姓名,残疾类别,残疾等级 11010519491231002X,李四,肢体,一级 >"$work/持证残疾人名单.csv"
shouwang event import "$work/持证残疾人名单.csv" --dry-run >>"$work/publish.log" 2>&1
previewed() { ask C4 "upload/preview?upload=$(items upload list | jq -s '.[0].upload')" | jq -c '[.items[] | .household.id, .detail]'; }
is "$(previewed)" '["H100422",null]' "an upload's preview does not quote the record that it would replace"
decide approve
becomes 1 "until that number is approved" shows_bill H100422 76543
is "$(compared)" '["2"]' "which also shows the contradiction"
done_testing
