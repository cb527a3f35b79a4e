#!/bin/bash
# Titles alone make no table a list of benefits. A choice is remembered, a row counts only if its
# status and amount agree, and a loss without a unit is asked about.
. "$(dirname "$0")/../lib.sh"
luo=610999195804120110 he=610999196107300225 tang=610999197011080154

write_config
clock_at "2026-12-15 10:00"
# One rule for each question that the test asks about a household.
questions=(pension.listed tekun.listed dibao.listed margin.listed expense.listed 'dibao.listed.ended()'
    'nursing.listed.ended()' 'disaster.loss.within(days(90)).where(loss == 25000)')
{
    echo rules:
    for i in "${!questions[@]}"; do
        echo "  - {rule: q$i, label: 问$i, category: housing, when: '${questions[i]}.exists()', score: 0.01, sms: 问, message: 问}"
    done
} >"$work/rules/questions.yaml"
start_daemon
cd "$work" || exit
take() { shouwang event import "$@" 2>&1; }
table() { printf '%s\n' "${@:2}" >"$1"; } # table FILE LINE…
# Prints the households for which one of the questions holds.
listed() {
    local i=0
    until [[ ${questions[i]} = "$1"* ]]; do i=$((i + 1)); done
    for h in H1 H2 H3; do
        [ "$(shouwang explain $h --rule q$i --format json | jq -r ".explained_rules[0].truth.name")" != true ] ||
            printf "%s " $h
    done
}
table areas.csv code,name 610999000000,平川县 610999101000,大溪镇 610999101201,石桥村
table households.csv id,area,name,kind,members_n,income_12m H{1,2,3},610999101201,某户,none,3,60000
table persons.csv id,household,idno P1,H1,$luo P2,H2,$he P3,H3,$tang
take areas.csv households.csv persons.csv >/dev/null

# ---- how a list is known -------------------------------------------------------------------------
for title in 低保金额 供养方式 月养老金 护理补贴金额 资助参保类别 改造方式 受助类别 低边证号; do
    table 花名册.csv "身份证号,民族,$title" "$luo,汉族,1"
    like "$(take 花名册.csv)" "which list is this? Choose it in the workbench, or with --feed" "$title alone is asked about"
done
table 取消低保.csv 身份证号,低保类别 $luo,B类
like "$(take 取消低保.csv)" "which list is this?" "so is a name that speaks of other people"
table 三月养老金.csv 身份证号,月养老金 $luo,180 $he,0 $tang,
take 三月养老金.csv >/dev/null
is "$(listed pension.listed)" "H1 " "a file's name says which list it is, and 0 or nothing is no benefit"
table 表.csv 身份证号,供养方式 $luo,无 $he,分散供养 $tang,
take --from 民政局 表.csv >/dev/null
is "$(listed tekun.listed)" "H2 " "so does the sending department, and 无 is no benefit"

# ---- a choice ------------------------------------------------------------------------------------
table 导出3月.csv 身份证号,纳入月份,发放状态 $luo,202401,正常 $he,202401,已暂停
take --feed 民政局-低保 导出3月.csv >/dev/null
is "$(listed dibao.listed)" "H1 " "a chosen list counts, without the row that has stopped"
table 导出4月.csv 身份证号,纳入月份,发放状态 $tang,202404, $he,202401,说不清
like "$(take 导出4月.csv)" "write 在保 or 停发" "an unknown status is refused"
is "$(listed dibao.listed)" "H1 H3 " "next month's file needs no choice"
table 导出5月.csv 身份证号,纳入月份,民族 $he,202401,汉族
like "$(take 导出5月.csv)" "which list is this?" "other titles under that name are asked about"
table 另一份.csv 身份证号,纳入月份,发放状态 $he,202401,正常
like "$(take 另一份.csv)" "which list is this?" "and so is another name with those titles"
like "$(take --feed '?' 导出4月.csv)" "which list is this?" "a person can have the question back"

clock_at "2026-12-16 10:00"
table 低保名单.csv 身份证号,低保金额 $luo,0.00 $he,0 $tang,420
take 低保名单.csv >/dev/null
is "$(listed dibao.listed)" "H3 " "an amount of 0 ends a recipient's entry"
is "$(listed dibao.listed.ended)" "H1 H2 " "beside the one that had stopped"
table 护理补贴.csv 身份证号,护理补贴金额 $luo,0 $tang,90
take 护理补贴.csv >/dev/null
is "$(listed nursing.listed.ended)" "" "but nobody loses what they never had"

# ---- a mapped list -------------------------------------------------------------------------------
shouwang upload save-layout 边缘户 '{"event":"margin.listed","columns":{"subject.idno":"号码","key":"号码",
    "time":"统计日期","undated":true,"status":{"header":"情况","words":{"甲":"true","乙":"false"}}}}' >/dev/null 2>&1
table 边缘户.csv 号码,情况 $luo,甲 $he,乙 $tang,已停发
take 边缘户.csv >/dev/null
is "$(listed margin.listed)" "H1 " "a mapped status column counts"

# ---- tables of those who leave -------------------------------------------------------------------
day=16
enrol() { # enrol: puts all three on the list, on a new day
    clock_at "2026-12-$((++day)) 10:00"
    table 低保名单.csv 身份证号,低保金额 {$luo,$he,$tang},$((400 + day))
    take 低保名单.csv >/dev/null
    clock_at "2026-12-$((++day)) 10:00"
}
enrol
table 低保名单.csv 本月新增人员, 身份证号,低保金额 $luo,390 本月停发人员, 身份证号,低保金额 $he,390
take 低保名单.csv >/dev/null
is "$(listed dibao.listed)" "H1 H3 " "a second table's caption ends its entries, also under the same headings"
enrol
table 低保名单.csv 身份证号,低保金额,退出时间 $luo,390,2026-12-02 $he,390, $tang,390,2027-06-30
take 低保名单.csv >/dev/null
is "$(listed dibao.listed)" "H2 H3 " "so does a day of leaving that has come"
enrol
table 清退人员.csv 身份证号,民族 $tang,汉族
take --feed 民政局-低保 清退人员.csv >/dev/null
is "$(listed dibao.listed)" "H1 H2 " "and a file's name, when a person has chosen the list"
table 低保名单.csv 新增及取消人员, 身份证号,低保金额 $tang,390
like "$(take 低保名单.csv) $(listed dibao.listed)" "add a column 状态" "a table of both needs a status"
is "$(listed dibao.listed)" "H1 H2 " "and enrols nobody without it"
clock_at "2026-12-$((++day)) 10:00"
table 低保名单.csv 低保人员（不含停发）, 注：死亡的要及时上报, 身份证号,低保金额 $tang,395
take 低保名单.csv >/dev/null
is "$(listed dibao.listed)" "H1 H2 H3 " "an exclusion or a note ends nothing"
enrol
table 低保名单.csv 身份证号,低保金额 $luo,391 二、取消对象名单（1人）, $he,391 三、新增对象 $tang,391
take 低保名单.csv >/dev/null
is "$(listed dibao.listed)" "H1 H3 " "a subtitle without headings ends the entries of its own part"
clock_at "2026-12-$((++day)) 10:00"
table 低保名单.csv 身份证号,低保金额 $luo,392 上月已停发, $he,392 $tang,392
like "$(take 低保名单.csv)" "add a column 状态" "rows below an unclear remark are refused"
is "$(listed dibao.listed)" "H1 H3 " "and change nothing"

# ---- units ---------------------------------------------------------------------------------------
table 受灾.csv 户主身份证号,受灾日期,直接经济损失 $luo,2026-12-01,2.5
like "$(take 受灾.csv)" "is column 直接经济损失 in 元 or in 万元?" "a loss without a unit is asked about"
upload=$(items upload list | jq -r .upload | head -1)
is "$(shouwang upload columns "$upload" --format json | jq -r '[.sheets[0].nearest_layouts[].name] | join(" ")')" \
    "应急局-受灾户/元 应急局-受灾户/万元" "with both answers on offer"
take --feed 应急局-受灾户/万元 受灾.csv >/dev/null
is "$(listed disaster.loss)" "H1 " "the answer gives the unit"
table 受灾.csv 户主身份证号,受灾日期,直接经济损失 $he,2026-12-01,700元
like "$(take 受灾.csv)" "1 stored" "amounts with their own units need no question"

# ---- the rule folder of 4.0 ----------------------------------------------------------------------
mkdir old && tar -xf "$top/tests/data/releases/4.0/rules.tar.xz" -C old
cp "$(find old -name 民政局-生活补贴.yaml)" "$(find old -name 民政局-刚性支出.yaml)" rules/feeds/
table 花名册.csv 身份证号,刚性支出金额 $luo,0 $he,9000
like "$(take 花名册.csv)" "which list is this?" "the layouts of 4.0 guess nothing either"
sed 's/刚性支出类型/本县编号/' rules/feeds/民政局-刚性支出.yaml >rules/feeds/本县困难户.yaml
table 花名册.csv 身份证号,本县编号 $luo, $he,K7
take 花名册.csv >/dev/null
is "$(listed expense.listed)" "H2 " "a county's own layout knows its list by a title"
done_testing
