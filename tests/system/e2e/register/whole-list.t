#!/bin/bash
# The register as a whole list, through the real import: what is added, changed and gone, long
# household numbers, deaths, confirmation and retraction.
. "$(dirname "$0")/../lib.sh"

write_config
start_daemon
table() { mkdir -p "$(dirname "$work/$1")" && printf '%s\n' "${@:2}" >"$work/$1"; }
load() { shouwang event import "$work/$1" "${@:2}" 2>&1; }
roll() { shouwang household list --format json "${@:2}" | jq -r ".items[] | $1" | xargs; }
fact() { roll "select(.household.id == \"$1\") | $2"; }
newest_upload() { shouwang upload list --format json | jq -r '.items[0].upload'; }
logged() { db "select body from event" | grep -c '"type":"registry\.'; }

table county/areas.csv code,name,parent 610999000000,平川县, 610999101000,大溪镇,610999000000 \
    610999102000,青山镇,610999000000 610999101201,石桥村,610999101000 610999102201,东沟村,610999102000
table county/cadres.csv id,name,phone C1,王干部,13800138001 L1,赵队长,13800138002
table county/teams.csv id,name,leader T1,石桥村工作队,L1
table county/households.csv id,area,name,kind,members_n,income_12m,house_lived,hazard_site,car \
    H1,610999101201,张三,unstable,2,30000,true,true,false \
    H2,610999101201,李四,unstable,1,20000,true,false,true \
    H3,610999102201,王五,unstable,1,20000,true,false,false
table county/persons.csv id,household,name,idno P1,H1,张三,610999195001010014 \
    P2,H2,李四,610999194803120026 P3,H3,王五,610999197006070031 P4,H1,刘小梅,610999197506070054
table county/assignments.csv id,household,area,cadre,team A1,H1,,C1, A2,H2,,C1, B1,,610999101201,,T1
like "$(load county)" "households: 3 added, 0 changed" "an import says what it adds"
before=$(logged)
like "$(load county)" "0 stored, 18 known already" "the same tables again change nothing"
is "$before $(logged)" "18 18" "and none of their rows is logged again"

# "无" replaces "是".
table no/households.csv id,car,hazard_site,income_12m H2,无,,- H1,,无,
like "$(load no/households.csv)" "有小汽车：是 → 否" "a change is shown with both values"
is "$(fact H2 '.facts | .car.is_true, .income_12m.amount') $(fact H1 .facts.hazard_site.is_true)" "false 20000 false" "无 is no, and a dash says nothing"
shouwang event retract "$work/no/households.csv" --by 王芳 --reason 导错了 2>/dev/null
is "$(fact H2 '.facts | .car.is_true, .income_12m.amount') $(fact H1 .facts.hazard_site.is_true)" "true 20000 true" "a retraction restores them"

# The right table again, on the same day.
table wrong/cadres.csv id,name,phone C1,王干部,13900000009
load wrong/cadres.csv >/dev/null
like "$(load county/cadres.csv)" "1 stored" "the earlier table is stored again"
like "$(shouwang register find 13800138001) $(shouwang register find 13900000009 | grep -c C1)" "C1 0" \
    "and its phone number holds"

# One number, two families.
table twice/households.csv id,area,name,kind H7,610999101201,孙七,unstable H7,610999102201,周八,none
like "$(load twice/households.csv | grep 'households.csv:3:')" "line 2" "a second family under one number is refused"
is "$(fact H7 .head_name)" 孙七 "and the first stays"
shouwang event retract "$work/twice/households.csv" --by 王芳 --reason 导错了 2>/dev/null

# A household is gone from the next whole list.
table next/households.csv id,area,name,kind,members_n H1,610999101201,张三,unstable,2 H2,610999101201,李四,unstable,1
load next/households.csv >/dev/null
load next/households.csv --whole 大溪镇 >/dev/null
is "$(roll .household.id)" "H1 H2 H3" "a part of the register, or one township's, ends nobody else"
like "$(load next/households.csv --whole 邻县)" "no area has the code or name" "an unknown area is refused"
out=$(load next/households.csv --whole 平川县)
like "$out" "gone from the register: H3" "the whole list shows who is gone"
like "$out" "Nothing is stored yet" "and waits for a person"
is "$(roll .household.id)" "H1 H2 H3" "until then the household stays"
stop_daemon
start_daemon
waiting=$(newest_upload)
shouwang upload show "$waiting" --wait >/dev/null 2>&1
becomes ready "the upload still waits after a restart" eval "shouwang upload show $waiting --format json 2>/dev/null | jq -r .state.name"
shouwang upload confirm "$waiting" >/dev/null 2>&1
becomes "H1 H2" "once confirmed it leaves the roll" roll .household.id
is "$(status_of .county.household_count) $(roll .household.id --ended)" "2 H3 H7" "and the figures, and is listed as ended"
shouwang household restore H3 --by 王芳 --reason 又迁回来了 2>/dev/null
is "$(roll .household.id)" "H1 H2 H3" "a person can bring it back"

# The dead stop counting.
{ event d1 person.death person/P1 '{}'; event d2 person.death person/P2 '{}'; } | shouwang event publish - 2>/dev/null
is "$(fact H1 '.person_count, .facts.members_n.integer, .head_name')" "1 1 刘小梅" "the widow is the household"
is "$(shouwang household list --format csv | awk -F, '$1 == "H1" { print $7 }')" 1 "as the roll's 家庭人口 says"
is "$(roll 'select(.household.id == "H2") | (.person_count | tostring) + .level.label + .end_reason.label' --ended)" "0成员都已去世或迁出" \
    "a household without members has ended, without an alert"

# Long household numbers. The last is an identity number, and so is personal data.
long="610999101201000001 6109991012010002 610999101201003 61099910120100000004"
table long/households.csv id,area,name $(printf '%s,610999101201,孙七 ' $long 610999196208150019)
load long/households.csv >/dev/null
is "$(roll '.household.id | select(length > 2)')" "$long 610999196208150019" "long numbers are shown as they are"
for number in 6109991012010002 610999196208150019; do
    event "e$RANDOM" house.lost "household/$number" '{"cause":"flood","damage":"collapsed"}'
done | shouwang event publish - 2>/dev/null
like "$(shouwang why 6109991012010002)" "房屋因灾倒塌" "and are found by them"
is "$(db "select household from cases where length(household) > 2" | cut -d'~' -f1 | xargs)" \
    "6109991012010002 id" "an identity number is stored only as a pseudonym"
number=610999196208150019
is "$(shouwang why $number --format json | jq '.case_histories | length')" 1 "yet its case is found by the number"
shouwang reply record $number --kind ill >/dev/null 2>&1
ok $? "a report by telephone is recorded under it"
event a9 registry.assignment assignment/A9 '{"household":"'$number'","cadre":"C1"}' | shouwang event publish - 2>/dev/null
shouwang household assign L1 --household $number >/dev/null 2>&1
is "$(items staff list | jq -r .household_count | xargs)" "2 1" "a new cadre replaces the former one"

# The national export ends nobody unless it is said to be a whole list.
cp "$top/tests/data/layouts/国家系统.csv" "$work/一月.csv"
load 一月.csv >/dev/null
confirm_upload # it is of another county
grep -v 5700001013 "$work/一月.csv" >"$work/二月.csv"
like "$(load 二月.csv --whole villages)" "gone from the register: 白水镇柳湾村罗长贵家的罗小雨" "a member whom the next export omits is gone"
shouwang upload confirm "$(newest_upload)" >/dev/null 2>&1
becomes "2 2" "and stops counting" fact 5700000101 '.person_count, .facts.members_n.integer'
is "$(fact H1 .person_count)" 1 "while other villages stay as they are"

# Two tables are confirmed while a third file keeps the queue busy: its parser waits at a pipe.
table all/households.csv id,area,name,kind H8,610999102201,周八,unstable H9,610999102201,吴九,unstable
table moved/households.csv id,area,name,kind H9,610999101201,吴九,unstable
table rest/households.csv id,area,name,kind H3,610999102201,王五,unstable H8,610999102201,周八,unstable
load all/households.csv >/dev/null
load moved/households.csv --dry-run >/dev/null
moved=$(newest_upload)
like "$(load rest/households.csv --whole 东沟村)" "gone from the register: H9" "a village's list omits a household"
rest=$(newest_upload)
mv "$work/rules/system/schema.yaml" "$work" && mkfifo "$work/rules/system/schema.yaml"
busy=$(shouwang upload send --key busy --name areas.csv --size 3 --data aWQK --format json | jq .upload)
for id in "$moved" "$rest"; do shouwang upload confirm "$id" >/dev/null 2>&1; done
mv "$work/schema.yaml" "$work/rules/system"
shouwang upload cancel "$busy" >/dev/null 2>&1
becomes done "both are imported" eval "shouwang upload show $rest --format json 2>/dev/null | jq -r .state.name"
is "$(fact H9 .area.code)" 610999101201 "and the household, which the first has moved away, does not end"

stop_daemon
done_testing
