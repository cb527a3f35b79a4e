#!/bin/bash
# Hands a family over from one county's daemon to another's. Both use the same ids for other people.
. "$(dirname "$0")/lib.sh"

head=610999195804120110 son=610999195001010014 other=110101199003078515
publish() { shouwang event publish - >>"$work/publish.log" 2>&1; }
start_county() { # start_county NAME CODE
    local work=$work/$1
    local -x SHOUWANG_CONFIG=$work/shouwang.yaml
    mkdir "$work"
    write_config
    start_daemon || exit 1
    small_county
    for n in 4 5; do # two county officers
        echo "C$n,专干$n,1380013800$n" >>"$work/county/cadres.csv"
        echo "T$n,县专班,C$n," >>"$work/county/teams.csv"
        echo "A$n,,610999000000,,T$n,2026-01-01," >>"$work/county/assignments.csv"
    done
    sed -i "s/610999/$2/g" "$work"/county/*
    shouwang event import "$work/county" >/dev/null 2>&1
}
old() { SHOUWANG_CONFIG=$work/old/shouwang.yaml "$@"; }
new() { SHOUWANG_CONFIG=$work/new/shouwang.yaml "$@"; }
start_county new 610888
start_county old 610999

bill() { # bill ID NUMBER YUAN [MORE]
    event "$1" medical.bill "person-idno/$2" '{"kind":"inpatient","self_paid":'"$3"'}' \
        ',"time":"'"$(county_date -d '3 days ago' +%F)"'T10:00:00+08:00"'"${4:-}" | publish
}
show() { shouwang household show "$1" --format json | jq -r "$2" | paste -sd' '; }
costs() { show "$1" '.means.yearly_costs | tonumber + 0'; }
hand_over() { shouwang household hand-over "$1" --to 青山县 --by C4 >"$work/$2" 2>>"$work/export.log"; }
import() { shouwang event import "$work/$1" --village 石桥村 "${@:2}" 2>&1; }
waiting() { items review list --kind handover | jq -r .review; }
approve() { shouwang review approve "$(waiting)" --by "$1" 2>&1; }
households() { items household list | wc -l; }
{
    event h registry.household household/H100421 '{"name":"罗长贵","monitored":true,"members_n":2,"income_12m":20000}'
    event p1 registry.person person/P1 '{"household":"H100421","name":"罗长贵","idno":"'$head'"}'
    event p2 registry.person person/P2 '{"household":"H100422","name":"李四","idno":"'$other'"}'
    event p3 registry.person person/P3 '{"household":"H100421","name":"罗小军","idno":"'$son'"}'
    event p4 registry.person person/P4 '{"household":"H100421","name":"罗老汉"}'
    event d person.death person/P4 '{}' ',"time":"2020-01-01T00:00:00Z"'
    event m measure.logged household/H100421 '{"kind":"job"}'
    event l tekun.listed person/P1 '{}'
} | old publish
old bill b1 $head 9000

# ---- the move ----

like "$(old shouwang household end H100421 --by C4 --reason 迁出 2>&1)" 'household hand-over' "ending the household leads to the hand-over"
old hand_over H100421 1.json
is "$(old show H100421 '.has_ended, .recent_cases[0].case, .recent_cases[0].closed_on')" "false 101 null" "the export ends nothing"
like "$(old items audit list)" 'household hand-over' "it is audited"
like "$(old import 1.json)" "this county made the file" "its own county does not take the file"
like "$(new shouwang event import "$work/1.json" 2>&1)" --village "the other county has to choose a village"
new import 1.json --dry-run >>"$work/import.log"
is "$(new households)" 2 "a dry run adds nobody"
new import 1.json >>"$work/import.log"
new shouwang event retract "$work/1.json" --by C1 --reason 选错了村 >>"$work/import.log" 2>&1
new shouwang review approve "$(new items review list --kind effect | jq .review)" --by C4 >>"$work/import.log" 2>&1
becomes 2 "a second person can retract the import" new households
new import 1.json >>"$work/import.log"
family=$(new items household list --search 罗长贵 | jq -r .household.id)
is "$(new show "$family" '.kind.name, .is_monitored, .means.family_members[].name, .help_events[].event_type.name')" \
    "unstable true 罗长贵 罗小军 measure.logged" "category, members and measures arrive"
paid='[.claims[] | select(.benefit.name == "tekun" and .status.name == "receives")] | length'
is "$(old show H100421 "$paid") $(new show "$family" "$paid")" "1 0" "what the old county pays is not received in the new one"
is "$(new show "$family" '.plan.measures | length')" 1 "the family has a plan there"
is "$(new show H100421 '.household.name, .means.family_members[].name')" "张三 张三" "the family with the same ids is untouched"

old bill b2 $son 2000
like "$(old approve C5)" "hand it over again" "a file that lacks a bill cannot be confirmed"
old hand_over H100421 2.json
for file in 2.json 2.json 1.json; do new import $file; done >>"$work/import.log"
new bill b3 $head 1500
is "$(new costs "$family")" 12500 "11 000 yuan there and 1 500 here are 12 500, however often they are imported"
like "$(new shouwang explain "$family")" 12500 "the rules judge that sum"
like "$(old approve C4)" "a second person" "the exporter cannot confirm"
old approve C5 >/dev/null
becomes "true moved_away" "the confirmation ends household and case" old show H100421 '.has_ended, .recent_cases[0].outcome.name'

# ---- bills that come twice, late or wrong ----

new bill b1 $head 9000
is "$(new costs "$family")" 12500 "a resent bill counts once"
new bill b4 $head 9000
is "$(new costs "$family")" 21500 "a second bill of that day and amount counts"
old bill b5 $son 300 ',"reverses":"b2"'
new bill b5 $son 300 ',"reverses":"b2"'
like "$(old approve C5)" "hand it over again" "a late correction opens the hand-over again"
for p in P1 P3; do event "left-$p" person.left person/$p '{"why":"moved"}'; done | old publish
old hand_over H100421 3.json
new import 3.json >>"$work/import.log"
is "$(new costs "$family")" 19800 "it counts once, although both counties got it"
is "$(new show "$family" '.member_count, .has_ended')" "2 false" "the police's report of the move ends nobody there"
for p in P1 P3; do event "back-$p" person.left person/$p null ",\"reverses\":\"left-$p\""; done | old publish
old hand_over H100421 3.json
old approve C5 >/dev/null
is "$(grep -rlaE "罗长贵|$head" "$work"/{old,new}/data)" "" "no name or number is on disk in clear"

# ---- a family that is registered already ----

old bill b6 $other 700
event h2 registry.household household/H100422 '{"kind":"out","income_12m":90000}' | old publish
event p registry.person person/P2 '{"household":"H100422","idno":"'$other'"}' | new publish
old hand_over H100422 4.json
new import 4.json >>"$work/import.log"
is "$(new households) $(new costs H100422) $(new show H100422 '.kind.name, (.means.yearly_income | tonumber + 0), (.means.family_members | length)')" \
    "3 700 out 60000 1" "it gains bills and category, and keeps its own facts"
new shouwang event retract "$work/4.json" --by C1 --reason 导错了 >>"$work/import.log" 2>&1
is "$(new show H100422 '.kind.name, ([.other_events[] | select(.event_type.name == "medical.bill")] | length)')" "none 0" "a retraction takes them back"

# ---- bad files ----

head -c 200 "$work/1.json" >"$work/cut.json"
like "$(new import cut.json)" damaged "a cut file is refused"
# The file is recognised by its first key, so this needs the real jq, which keeps the order.
command jq '.data += {into: "H100421", ended: true} | .events[0].type = "person.erase"' "$work/4.json" >"$work/forged.json"
like "$(new import forged.json)" "3: person.erase is no report" "a file holds no commands"
is "$(new households)" 3 "and neither merges nor ends a household"

new shouwang household erase H100422 --by C4 --reason 本人申请 --yes >>"$work/import.log" 2>&1
new import 4.json >>"$work/import.log"
is "$(new households) $(new items event pending | wc -l)" "2 0" "a file does not bring an erased family back"

# ---- a new member of the monitored family, who waits for a second person ----

add_head() { # add_head DECISION
    shouwang household set-member "$family" --name 罗有田 --relation 户主
    shouwang review "$1" "$(items review list --kind effect | jq -s 'map(.review) | max')" --by C5 --reason 问过了
} >>"$work/import.log" 2>&1
new add_head decline
is "$(new show "$family" '.member_count, .household.name')" "2 罗长贵" "a declined member changes neither size nor head"
new add_head approve
becomes "3 罗有田" "an approved one changes both" new show "$family" '.member_count, .household.name'

# ---- the way back ----

new hand_over "$family" 5.json
old import 5.json >>"$work/import.log"
is "$(old show H100421 .has_ended) $(old costs H100421)" "false 19800" "a family that returns has each bill once"
becomes 1 "and a case again" old show H100421 '[.recent_cases[] | select(.closed_on | not)] | length'
old shouwang event retract "$work/5.json" --by C1 --reason 没有迁回 >>"$work/import.log" 2>&1
old shouwang review approve "$(old items review list --kind effect | jq .review)" --by C4 >>"$work/import.log" 2>&1
becomes true "retracting its file ends it again" old show H100421 .has_ended

# ---- a national number that is released before the confirmation ----

printf 'id,national_id\n%s,N4711\n' "$family" >"$work/households.csv"
{
    new shouwang review decline "$(new waiting)" --by C5 --reason 没有迁出
    new shouwang event import "$work/households.csv"
    new hand_over N4711 6.json
    new shouwang event retract "$work/households.csv" --by C1 --reason 编号错了
    new approve C5
} >>"$work/import.log" 2>&1
becomes true "a hand-over outlasts the number by which it was asked for" new show "$family" .has_ended
done_testing
