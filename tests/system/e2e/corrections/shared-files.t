#!/bin/bash
# A retraction has a preview, leaves what another table holds, and takes its places and county code.
. "$(dirname "$0")/../lib.sh"

write_config
start_daemon
cd "$work" || exit 1
load() { shouwang event import "$@" 2>&1; }
retract() { shouwang event retract "$@" --by 李主任 --reason 传错了 2>&1; }
preview() { shouwang event retract "$1" --by 李主任 --reason 传错了 --dry-run --format json 2>/dev/null | jq -r ".retraction_preview | $2"; }
family() { items household list | jq -r "select(.household.id == \"$1\") | $2"; }
level() { db "select level from cases where household = '$1'"; }
county() { shouwang setup show --format json | jq -r ".area.$1"; }
restart() { stop_daemon && start_daemon; }

# ---- no county
printf '%s\n' 乡,村,户编号,与户主关系,证件号码,姓名 白水镇,河西村,W1,户主,610999197001010056,冯有粮 >本县.csv
like "$(load 本县.csv --dry-run)" "enter its name in the preview" "a first register without a county says how to go on"
shouwang upload cancel 1 >/dev/null

# ---- a wrong county
head=县,乡,村,户编号,人编号,与户主关系,证件号码,姓名,户类型
printf '%s\n' $head 远山县,白水镇,河西村,W1,Q1,户主,610999197001010056,冯有粮,脱贫户 >外县.csv
load 外县.csv >/dev/null
give_code() { printf 'code,name,replaces,from\n%s000000,%s,%s,2000-01-01\n' "$1" "$(county name)" "$(county code)" >areas.csv && load areas.csv >/dev/null; }
give_code 620888
is "$(preview 外县.csv '.removed_places + .removed_codes | join(" ")')" "远山县 白水镇 河西村 620888000000" "the preview names the places and the code"
is "$(county name)" 远山县 "and changes nothing"
retract 外县.csv >/dev/null
becomes null "the wrong county is gone" county name

people() {
    printf '%s\n' 平川县,大溪镇,石桥村,H1,P1,户主,610999197001010013,吴长顺,脱贫户"$1" \
        平川县,大溪镇,石桥村,H2,P2,户主,610999197001010021,郑来福,脱贫户"$1" \
        平川县,大溪镇,石桥村,H3,P3,户主,610999197001010048,何秀英,脱贫户"$1"
}
{ echo $head,家庭人口,人均纯收入 && people ,2,20000 && echo 平川县,青山镇,东沟村,H4,P4,户主,610999195001010014,马占山,脱贫户,2,20000; } >名册.csv
load 名册.csv >/dev/null
is "$(county name)" 平川县 "the right register names the county"
provisional=$(county code)
give_code 610990
give_code 610999
is "$(county code)" 610999000000 "a mistyped county code is corrected"
like "$(shouwang household list --area 610990000000 2>&1)" "there is no" "and no longer names the county"
retract areas.csv >/dev/null
becomes "$provisional" "a retracted code is gone" county code
give_code 610999
restart
is "$(county name) $(county code)" "平川县 610999000000" "it can be given again, and a restart keeps that"

# ---- bills
day=$(county_date +%F)
bill() { echo "$1,$day,$2,普通住院,$3,$3"; }
bills() { echo 身份证号,结算日期,结算单号,医疗类别,医疗费总额,个人负担 && bill 610999197001010013 Z1 61000; }
{ bills && bill 610999197001010021 Z2 62000 && bill 610999197001010048 Z3 63000; } >初稿.csv
{ bills && bill 610999197001010021 Z2 64000; } >定稿.csv
load 初稿.csv >/dev/null
load 定稿.csv >/dev/null
holds() { db "select count(*) from event where body like '%import.hold%'"; }
before=$(holds)
is "$before" 1 "a repeated row is logged only as a hold"
load 定稿.csv >/dev/null
is "$(holds)" "$before" "the same file again logs no hold"
restart
is "$(preview 初稿.csv '"\(.falling_count) \(.kept_count) \(.holders[0].households[0].name)"')" "1 1 吴长顺" "the preview says what another file holds"
is "$(preview 初稿.csv '[.families[] | select(.level.name != .level_before.name) | .household.name] | join(" ")')" 何秀英 "and who falls"
like "$(retract 初稿.csv --dry-run)" 何秀英 "also as text"
retract 初稿.csv >/dev/null
becomes none "the bill that only the first file had is gone" level H3
is "$(level H1) $(level H2)" "orange orange" "those of its corrected copy count"
retract 定稿.csv >/dev/null
becomes none "until that is retracted too" level H1
is "$(level H2)" none "and neither version of a corrected bill is left"

printf '姓名,手机号,角色\n周正,13900139001,县专干\n' >干部.csv
load 干部.csv >/dev/null
first=$(items upload list | jq -r 'select(.imported.retracted_at and .row_count == 3) | .import')
officer=$(items staff list | jq -r '.id // .cadre')
shouwang case withdraw --days 7 --retracted "$first" --by "$officer" --reason 传错了 >/dev/null
is "$(items review list | jq -r 'select(.kind.name == "withdrawal") | .count')" 2 "a withdrawal leaves out the case that another file raised"

# An outdated table holds the version that it states.
{ bills && bill 610999197001010021 Z8 65000; } >甲.csv
{ bills && bill 610999197001010021 Z8 500; } >乙.csv
{ cat 甲.csv && bill 610999197001010048 Z9 80; } >丙.csv
for file in 甲 乙 丙; do load $file.csv >/dev/null; done
retract 甲.csv >/dev/null
retract 乙.csv >/dev/null
becomes orange "a replaced bill comes back for the file that still holds it" level H2
retract 丙.csv >/dev/null

# ---- a later register that has fewer columns and lacks a village
{ echo $head,家庭人口 && people ,2; } >新名册.csv
load 新名册.csv >/dev/null
is "$(preview 名册.csv '.removed_places | join(" ")')" "青山镇 东沟村" "only the places that the later table lacks go"
retract 名册.csv >/dev/null
becomes "" "a family that only the first table listed is gone" family H4 .head_name
restart
is "$(family H1 '"\(.head_name) \(.area.name) \(.member_count) \(.facts.income_12m.amount)"')" "吴长顺 石桥村 2 null" \
    "the others keep what the later table says, and no more"
retract 新名册.csv >/dev/null
becomes "" "they go with the last table" family H1 .head_name

# ---- each import is listed with its own upload
{ echo $head,家庭人口 && people ,3; } >一.csv
{ echo $head,家庭人口 && people ,4; } >二.csv
sed '1s/$/,备注/; 2,$s/$/,无/' 二.csv >抄件.csv
sed -i '$a 平川县,大溪镇,石桥村,H5,P5,户主,610999196604120022,司马秋,脱贫户,1' 一.csv
for file in 一 二 抄件 一; do load $file.csv | grep -q 'upload confirm' && confirm_upload; done
is "$(items upload list | jq -c 'select(.upload == null)')" "" "a file that only repeats another is listed once"
shouwang household erase --yes H5 --by 李主任 --reason 本人申请 >/dev/null
wait_for_next_second && wait_for_next_second # rows of the second after an erasure are refused
load 一.csv | grep -q 'upload confirm' && confirm_upload
is "$(items upload list | jq -sr '.[:5] | map("\(.stored_count > 0)/\(.imported != null)") | reverse | join(" ")')" \
    "true/true true/true false/true true/false true/true" "an upload that continues an import moves no older one to another row"
done_testing
