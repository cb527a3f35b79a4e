#!/bin/bash
# A benefit belongs to one person for a period, and hides no other member's claim.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"
numbers=(- 610999195804120110 610999194906150172 610999197011080154)

login_county
cd "$work" || exit 1
sent=0
publish() { ((++sent)) && event "sent$sent" "$@" | shouwang event publish - >>import.log 2>&1; }
family() { # family ID SIZE INCOME [MORE]: registers a household with a head IDa and an elder IDb
    publish registry.household "household/$1" "{\"area\":\"610999101201\",\"name\":\"罗长贵\",\"kind\":\"none\",\"members_n\":$2,\"income_12m\":$3,\"cushion\":4}"
    publish registry.person "person/$1a" "{\"household\":\"$1\",\"birth\":\"1975-05-01\",\"labor\":true${4:+,$4}}"
    publish registry.person "person/$1b" "{\"household\":\"$1\",\"birth\":\"1944-05-01\"}"
}
households() { items benefit list --all --benefit "$1" --status "$2" | jq -r .household.id | sort | xargs; }
gaps() { items benefit list --all --household "$1" --status gap | jq -r .benefit.name | sort | xargs; }
stopped() { items case list | jq -r 'select(any(.cause_rules[]; .name == "benefit_stopped")).household.id' | sort | xargs; }
newest() { items upload list | jq -rs '.[0].upload'; }
list() { # list FILE MONTH STATUS…: imports the rows of S1, S2 and S3; "-" leaves one out
    local i=0 status
    echo 户主身份证号,保障人口,发放月份,保障状态 >"$1"
    for status in "${@:3:3}"; do
        ((++i))
        [ "$status" = - ] || echo "${numbers[i]},2,$2,$status" >>"$1"
    done
    shouwang event import "$1" "${@:6}" >>import.log 2>&1
}

for i in 1 2 3; do family "S$i" 2 90000 "\"idno\":\"${numbers[i]}\""; done
list 农村低保9月.csv "$(county_date -d '-40 days' +%Y%m)" 在保 在保 在保
is "$(households dibao receives)" "S1 S2 S3" "three families are on the list"
list 农村低保10月.csv "$(county_date +%Y%m)" 在保 已停保 -
is "$(households dibao receives) / $(stopped)" "S1 S3 / S2" "a stopped row ends the benefit, and raises its alert"
is "$(items feed list | grep -c '"short"')" 0 "the batch lacks no row"
shouwang event import --whole 大溪镇 --with "$(newest)" >>import.log 2>&1
shouwang upload confirm "$(newest)" >>import.log 2>&1
is "$(households dibao receives) / $(stopped)" "S1 / S2 S3" "so does a whole list that omits the family"
shouwang event retract 农村低保10月.csv --by 王芳 --reason 报错了 >>import.log 2>&1
is "$(households dibao receives) / $(stopped)" "S1 S2 / S3" "retracting the file takes the stop back"
publish aid.stopped household/S1 '{"kind":"dibao"}'
publish aid.granted household/S3 '{"kind":"dibao"}'
is "$(households dibao receives) / $(stopped)" "S2 S3 / S1" "a stop and a grant prevail over older lists"

for name in dibao tekun margin expense; do publish list.whole area/610999101000 "{\"list\":\"$name.listed\"}"; done
family U1 4 38000
publish tekun.listed household/U1 '{"person":"U1b"}'
publish medical.bill household/U1 '{"person":"U1a","kind":"inpatient","self_paid":9000,"relief":0}'
is "$(gaps U1)" "dibao_margin rigid_expense temporary_relief" "an elder's 特困供养 hides nothing, and is not the head's"

family D1 2 6500
publish tekun.listed household/D1 '{"person":"D1b"}'
event death person.death household/D1 '{"person":"D1b"}' | shouwang event publish - >>import.log 2>&1
is "$(households tekun receives) / $(gaps D1)" "U1 / dibao" "特困供养 ends with a death, and the survivor keeps his claim"
event alive person.death household/D1 null ',"reverses":"death"' | sed 's/"data":null,//' | shouwang event publish - >>import.log 2>&1
is "$(households tekun receives)" "D1 U1" "a retracted death brings it back"

family B1 4 60000
family B2 4 240000
for h in B1 B2; do
    publish health.severe "household/$h" "{\"person\":\"${h}a\",\"illness\":\"kidney\"}"
    publish medical.bill "household/$h" "{\"person\":\"${h}a\",\"kind\":\"inpatient\",\"self_paid\":40000,\"relief\":0}"
done
is "$(gaps B1) / $(gaps B2)" "dibao rigid_expense temporary_relief / " "a large bill brings claims, except in a well-off family"

stop_daemon
done_testing
