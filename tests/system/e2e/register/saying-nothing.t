#!/bin/bash
# Blank, unknown and masked cells replace nothing, and a family's size is never assumed.
. "$(dirname "$0")/../lib.sh"

write_config
start_daemon
cd "$work" || exit 1
small_county
shouwang event import county >/dev/null 2>&1
load() { shouwang event import "$@" 2>&1; }
page() { shouwang household show "$1" --format json | jq -r "$2"; }
row_of() { items "$1" list | jq -r "select(.household.id == \"$2\") | $3"; }
roll() { shouwang household export --format json | jq -c ".items[] | select(.[\"户编号\"].id == \"$1\") | ${2:-del(.[\"守望导出时间(勿删)\"])}"; }
newest() { shouwang upload list --format json | jq -r ".items[0].$1"; }
confirm() { shouwang upload confirm "$(newest upload)" >/dev/null 2>&1 && wait_for prints "done" newest state.name; }
publish() { event "$@" | shouwang event publish - >/dev/null 2>&1; }
asked() { items task list --rule size_unknown | jq -r .household.id | sort | xargs; }

# ---- cells that say nothing ----
titles=县,乡,村,户编号,人编号,与户主关系,姓名,证件号码,人数,人均纯收入,户联系电话,家庭住址,是否危房户,监测对象类别,户类型,残疾等级
national() { printf '%s\n平川县,大溪镇,石桥村,H1,P11,户主,%s\n' "$titles" "$1" >名册.csv && load 名册.csv; }
national 秦望山,610999197001010013,4,12000,13700137001,河湾9号,是,边缘易致贫户,一般农户,二级 >/dev/null
before=$(roll H1)
like "$before" 13700137001 "a family is registered with all its facts"
for cells in ',,,,,,,,,' 不详,不详,不详,不详,不详,不详,不详,不详,不详,不详 /,/,-,/,/,N/A,-,-,-,- \
    '秦**,6109**********0013,,,137****7001,河湾*号,,,一般农户,'; do
    like "$(national "$cells")" "0 refused" "the row $cells is taken"
    is "$(roll H1)" "$before" "and changes nothing"
done
printf '%s\n' id,area,name,phone,members_n,income_12m 'H1,610999101201,秦某,137xxxx7001,/,不详' >households.csv
printf '%s\n' id,household,name,idno 'P11,H1,秦*山,610999********0013' >persons.csv
load households.csv persons.csv >/dev/null
is "$? $(roll H1)" "0 $before" "nor do the county's own tables"
publish m1 registry.household household/H1 '{"name":"秦*","phone":"137****7001"}'
is "$(roll H1)$(page H1 .household.name)" "$before秦望山" "nor does an event"
national 秦望山,,,,-,,无,,,无 >/dev/null
is "$(roll H1 '[.["户联系电话", "是否危房户", "残疾等级"]]')" '[null,"否",null]' "无 still clears a value, and a dash a phone"

# ---- a family of unknown size ----
printf '%s\n' 户编号,户主姓名,乡镇,村,年收入 H2,许家旺,大溪镇,石桥村,42000 >无人口.csv
printf '%s\n' 户编号,户主姓名,乡镇,村,家庭人口,人均纯收入 H3,吕春生,大溪镇,石桥村,,9500 H4,施*,大溪镇,石桥村,好几口,8000 >人均.csv
load 无人口.csv 人均.csv >/dev/null
is "$(page H2 '[.member_count, .means.member_count, .means.income_per_head] | tojson') $(row_of income H2 .member_count)" \
    "[null,null,null] null" "an unknown size is shown as unknown"
is "$(roll H3 '[.["人数", "人均纯收入", "近12个月家庭总收入"]]')" "[null,9500,null]" "an income per head is not the family's income"
is "$(page H4 .household.name)" "施*" "a masked name is better than none"
becomes "H2 H3 H4" "somebody is asked for each size" asked
publish b2 medical.bill household/H2 '{"total":7000,"self_paid":7000}'
publish b3 medical.bill household/H3 '{"total":7000,"self_paid":7000}'
is "$(page H2 .level.name) $(page H3 .level.name)" "orange orange" "their costs alert as those of a likely family would"
shouwang household export --format csv >导出.csv
before=$(roll H2)$(roll H3)
load 导出.csv >/dev/null
is "$? $(roll H2)$(roll H3)" "0 $before" "importing the export gives them no size"
publish s3 registry.household household/H3 '{"members_n":6}'
is "$(page H3 '[.member_count, .means.yearly_income, .means.income_per_head] | tojson')" "[6,57000,9500]" "the size completes the income"
becomes "H2 H4" "and ends the question" asked

# ---- a death, in any order ----
titles=县,乡,村,户编号,人编号,与户主关系,姓名,人均纯收入,是否死亡
rows() { # rows HOUSEHOLD IS_DEAD MEMBER…: 1 is the head, and 3 his father
    local relation=(- 户主 配偶 之父)
    for n in "${@:3}"; do echo "平川县,大溪镇,石桥村,$1,$1-$n,${relation[n]},孔$1之$n,9600,$([ "$n" = 3 ] && echo "$2")"; done
}
figures() { echo "$(page "$1" '"\(.member_count) \(.means.income_per_head)"') $(row_of income "$1" '"\(.member_count) \(.income_per_head)"')" \
    "$(roll "$1" '.["人数", "人均纯收入"]' | head -2 | xargs)"; }
{ echo $titles; for h in D1 D2 D3 D4 D5 D6; do rows $h 否 2 3 1; done; } >全.csv
{ echo $titles; rows D1 是 3 1 2; rows D2 是 1 2 3; rows D3 是 2 3 1; rows D4 是 3; rows D5 是 1 2; } >甲.csv
{ echo $titles; rows D4 是 2 1; rows D5 是 3; } >乙.csv
load 全.csv >/dev/null
for file in 甲.csv 乙.csv; do load $file >/dev/null || confirm; done
for h in D1 D2 D3 D4 D5; do is "$(figures $h)" "2 9600 2 9600 2 9600" "$h has one size, and keeps its income per head"; done
is "$(page D1 .means.yearly_income)" "$(page D2 .means.yearly_income)" "the order of rows changes nothing"
load 甲.csv >/dev/null || confirm
is "$(figures D2), $(figures D5)" "2 9600 2 9600 2 9600, 2 9600 2 9600 2 9600" "nor does the same table again"
is "$(items household to-enter | grep -c '"D[1-5]"')" 0 "and nothing is left to be typed into the national system"
{ echo "${titles%,*}"; rows D1 是 1 2 3 | sed 's/,[^,]*$//'; } >无此列.csv
{ echo $titles; rows D2 "" 1 2 3; rows D3 否 1 2 3; } >更正.csv
for file in 无此列.csv 更正.csv; do load $file >/dev/null || confirm; done
is "$(figures D1), $(figures D2)" "2 9600 2 9600 2 9600, 2 9600 2 9600 2 9600" "a missing column or blank cell revives nobody"
is "$(page D3 .member_count)" 3 "a table that says so does"
publish d6 person.death person/D6-3 '{}'
is "$(figures D6)" "2 9600 2 9600 2 9600" "a reported death leaves one size and one income per head too"

# ---- a head whose row is refused ----
printf '%s\n' 县,乡,村,户编号,人编号,与户主关系,姓名,证件号码,人均纯收入 平川县,大溪镇,石桥村,D6,D6-2,配偶,孔D6之2,, \
    平川县,大溪镇,石桥村,D6,D6-1,户主,曹外人,610999197001010014,100 >错号.csv
like "$(load 错号.csv)" "1 refused" "a head's row is refused"
is "$(page D6 '"\(.household.name) \(.means.income_per_head)"')" "孔D6之1 9600" "and no other row brings its facts"

# ---- texts that are shown in another form ----
publish a1 registry.household household/H1 '{"address":"=A&B \"东\"院，2号","group":"+1组","name":"秦\u202e大\u2066海"}'
is "$(page H1 .household.name | grep -o '秦.*')" 秦大海 "no character that turns the text around passes from a name"
publish a2 registry.person person/P11 '{"household":"H1","name":"秦\u202e大\u2067海"}'
is "$(roll H1 '.["姓名"]')" '"秦大海"' "nor from a member's"
for format in csv xlsx; do
    shouwang household export --format $format >"导出.$format"
    is "$(load "导出.$format" --dry-run | grep -c '住址\|自然村\|姓名')" 0 "an exported address comes back unchanged from $format"
done
done_testing
