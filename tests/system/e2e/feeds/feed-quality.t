#!/bin/bash
# Tests the commands for monitoring departments' data: event rejected, feed list and feed compare.
. "$(dirname "$0")/../lib.sh"
use_overlay # a bill over a fixed line must open a case at once
. "$(dirname "$0")/../departments.sh"
clock $(($(date -d "$(county_date +%F) 10:00 +0800" +%s) - $(date +%s)))
open_to_departments || exit 1
today=$(county_date +%F)
ago() { date -d "$today -$1 days" +%F; }
at() { echo ",\"time\":\"$(ago "$1")T09:30:00+08:00\""; }
ids() { items event rejected "$@" | jq -r .event_id | xargs; }

# ---- rejected ------------------------------------------------------------------------------------
refund() { event "$1" medical.refund person/P1 "{\"payer\":\"$2\",\"amount\":10}" | from yibao; }
{ refund d1 union; refund '=cmd|x' '\u001b[2J'; event t1 visit.done household/H100421 {} | from yibao; } | batch | post yibao >/dev/null
{
    event a1 water.outage area/610999101203 {}
    event e1 storm.release storm/1 '{"by":"x","reason":"y"}'
    event c1 registry.cadre cadre/C9 '{"name":"新干部","phone":"13900139000","x":1}'
} | own
is "$(ids --feed 医保局 --for bad_field), $(ids --feed 水利局)" "=cmd|x d1, a1" "by feed and reason; at the county's local endpoint the type identifies the feed"
is "$(ids --feed 医保局 --for 填写有误)" "=cmd|x d1" "a reason may be given by its label"
like "$(shouwang event rejected --feed 医保 2>&1)" "there is: 医保局" "a mistyped feed is no empty list"
like "$(shouwang event rejected --feed 医保局 --format csv)" "medical.refund,'=cmd|x,bad_field" "the table to send back has the department's ids, and no formula"
cursor=$(shouwang event rejected --limit 2 --format json | jq -r .next_cursor)
is "$(ids --limit 2 --cursor "$cursor")" "a1 t1" "the second page continues the first"
like "$(shouwang event show 1)" '"payer":"union"' "one with what was sent"
is "$(shouwang event show 2 | grep -c $'\e')" 0 "and nothing that a terminal would obey"
shouwang event drop --yes --reason all 2>/dev/null
is $? 2 "nothing means all by being left out"

sed -i 's/^  payer: {\(.*\)}/  payer: {\1, union: 工会互助}/' "$work/rules/system/schema.yaml"
shouwang rules reload --by 县 --reason 工会互助 --release >"$work/reload.log" 2>&1
{ event n1 registry.area area/610999101203 '{"name":"新村"}'; event n2 registry.person person/P9 '{"household":"H100422"}'; } | own
is "$(shouwang event retry --all)" "2 taken, 3 refused again, 1 that only their sender can send again" "schema and registry are fixed"
stop_daemon KILL
start_daemon
is "$(ids) $(db 'select sum(n) from refusal')" "c1 e1 t1 =cmd|x 6" "no feed gained a right, no old order was carried out, nothing is counted twice"
is "$(refund d1 union | post yibao) $(answer .repeated)" "202 1" "what was taken counts once"
is "$(db "select count(*) from event, rejected r where r.id = 1 and event.kind = 1 and event.body ->> 'id' = 'd1'
    and unixepoch(substr(event.body ->> 'time', 1, 19)) = r.at / 1000000")" 1 "at the time when it first came"
is "$(shouwang event drop --yes 2 3 --by 小李 --reason 已退回) $(ids)" "2 dropped c1 e1" "dropped"
like "$(shouwang event rejected --all)" "小李: 已退回" "by whom and why is kept"
like "$(shouwang event retry 2 2>&1)" "has no number 2" "and it is not tried again"
{
    event w1 water.outage area/610999101204 {}
    event l1 registry.team team/T1 '{"name":"队","leader":"C8"}'
    event w1 water.outage area/610999101203 {}
    event l2 registry.team team/T1 '{"name":"队","leader":"C1"}'
    event n3 registry.area area/610999101204 '{"name":"后村"}'
    event n4 registry.cadre cadre/C8 '{"name":"后来","phone":"13900139008"}'
} | own
is "$(shouwang event retry --all | grep -c 'is left out\|^0 taken')" 3 "what was corrected since neither counts twice nor undoes the correction"

troubles() { items feed list | jq -r 'select(.feed == "医保局") | .troubles[].kind.name'; }
has() { [ "$(troubles)" = "$1" ]; }
many() { seq "$2" | sed "s,.*,$(bill "$1&" '' "$(at 2)" | sed -e "s/:10}/:${3:-10}}/" -e 's/,/\\,/g')," | batch | post yibao >/dev/null; }
alerts() { db "select count(*) from message where body like '%service.fault%被拒收%'"; }
has_alert() { [ "$(alerts)" = 1 ]; }
many bad 450 -1
many good 70
wait_for has_alert
is "$(troubles) $(alerts)" "refused 1" "a feed of which much is refused is raised to the county"
stop_daemon KILL
start_daemon
is "$(troubles)" refused "and stays so"
like "$(shouwang event retry --feed 医保局)" "0 taken, 450 refused again" "many are worked through"
clock $(($(date -d "$today 10:00 +0800 tomorrow" +%s) - $(date +%s)))
many good 70
wait_for has ""
is "$(troubles)$(alerts)" 1 "until it is well again on another day"

change_db "insert into rejected (id, at, endpoint, reason, text, body) values (200000, 0, '', '', '', x'')"
many worse 600 -1 # the high id above simulates the end of a flood
is "$(ids --feed 水利局) $(db "select count(*) from rejected where feed = '医保局'")" "w1 600" "a feed's flood pushes out its own rows, not another's last"

# ---- compare -------------------------------------------------------------------------------------
fact() { event "f$RANDOM$RANDOM" "registry.${1%/*}" "$1" "$2" "$(at "${3:-20}")"; }
list() { # list FEED TYPE DAYS-AGO ROWS [SUBJECT DATA]…
    local feed=$1 type=$2 days=$3 rows=$4
    shift 4
    for (( ; $# > 0; )); do event "$type$days$1" "$type" "$1" "$2" "$(at "$days")"; shift 2; done
    event "$type$days" feed.batch.closed "feed/$feed" "{\"rows\":$rows,\"list\":\"$type\"}" "$(at "$days")"
}
differ() { items feed compare "$1" | jq -r '"\(.household.id[-1:])\(.person // ""):\(.listed_value // .kind.label)/\(.registered_value // .kind.label)"' | xargs; }
{
    fact household/H100421 '{"dibao":true,"house_grade":"B"}'
    fact household/H100422 '{"dibao":false,"house_grade":"A"}'
    fact household/H100423 '{"dibao":true}'
    fact person/P1 '{"household":"H100421","disabled":2,"insured":"paid","student":"college"}'
    fact person/P2 '{"household":"H100422","student":"primary","health":"well"}'
    fact person/P9 '{"household":"H100422","disabled":1}'
    event gone person.left person/P9 '{"why":"moved"}' "$(at 15)"
    list 民政局 dibao.listed 10 3 household/H100421 {}
} | own
like "$(shouwang feed compare 民政局 2>&1)" "no whole list" "half a list contradicts nothing"
cases=$(db 'select count(*) from cases')
{
    list 民政局 dibao.listed 9 2 household/H100422 {} household/H100423 {}
    list 残联 disability.listed 9 3 person/P3 '{"grade":2}' person/P1 '{"grade":3}' person/P2 '{"grade":1}'
    list 教育局 edu.listed 9 1 person/P3 '{"stage":"senior"}'
    list 住建局 house.listed 9 1 household/H100421 '{"grade":"D"}'
} | own
is "$(db 'select count(*) from cases')" $((cases + 1)) "of these lists only the unsafe house alerts"
{ # a single row of a later year does not belong to that list
    list 医保局 insured.status 400 1 person/P1 '{"status":"suspended"}'
    event later insured.status person/P1 '{"status":"unpaid"}'
} | own
is "$(differ 民政局)" "1:不在名单上/是 2:是/否" "低保, both ways"
is "$(differ 残联)" "1P1:3/2 2P2:1/健康状况：健康" "残疾, but for who has left or of whom nothing is known"
is "$(differ 医保局), $(differ 教育局), $(differ 住建局)" "1P1:暂停参保/已参保, 2P2:不在名单上/义务教育, 1:D级危房/B级" "参保, 在学, 危房"
like "$(shouwang feed compare 残联 --format csv)" "P1,张三,残疾等级,differs,3,$(ago 9),2,$(ago 20)" "a table with both values and dates"
shouwang feed resolve 残联 "$(items feed compare 残联 | jq -rs '.[0].id')" --reason 换证中 2>/dev/null
{ fact person/P2 '{"household":"H100422","disabled":1}' 1; list 残联 disability.listed 5 2 person/P1 '{"grade":3}' person/P2 '{"grade":1}'; } | own
is "$(differ 残联)" "" "what was settled or corrected does not come back with the next list"
list 残联 disability.listed 4 2 person/P1 '{"grade":4}' person/P2 '{"grade":1}' | own
is "$(differ 残联)" "1P1:4/2" "another value does"
event regraded disability.granted person/P1 '{"grade":4}' | own
is "$(differ 残联)" "" "a list is compared with the current value, whatever its source"
block=$(sed -n '/^    feed: 民政局/,/^$/s/^    //p' "$top/daemon/doc/manual/feeds/lists.md")
echo "$block" >"$work/rules/feeds/低保.yaml"
printf '户编号,统计日期\nH100421,%s\n' "$(ago 2)" >"$work/低保名单.csv"
shouwang event import --quiet "$work/低保名单.csv" --whole 610999000000 >>"$work/import.log" 2>&1
shouwang upload confirm "$(items upload list | jq -s '.[0].upload')" >>"$work/import.log" 2>&1
becomes "3:不在名单上/是" "a list that came as a table, by the handbook's layout" differ 民政局
like "$(shouwang feed resolve 残联 aaaaaaaaaaaa --reason x 2>&1)" "no difference" "only what is there is settled"
cp -r "$work/rules" "$work/wrong"
sed -i 's/fact: disabled/fact: labor/; s/Extreme: red/Extreme: black/' "$work/wrong/system/schema.yaml"
is "$(shouwang rules check "$work/wrong" 2>&1 | grep -c 'must be the same enum\|has no value "black"')" 2 "mistakes in compare: and cap: are found at loading"

stop_daemon
is $daemon_status 0 "the daemon ends cleanly"
done_testing
