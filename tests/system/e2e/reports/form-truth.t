#!/bin/bash
# Checks that the paper forms state only what is recorded. It prints the forms of families with
# different histories. The table at the end then names, for every placeholder and fixed sentence, a
# printout that has it and those in which it would be false. Print jobs are tested on the way.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

start_sink
(umask 077 && echo pw >"$work/password")
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
pages_config
sed -i '/value: 8700/a\      - {from: 2026-03-05, value: 9000, source: 本省的线}' "$work/rules/income.yaml"
clock_at "2026-03-02 10:00"
start_daemon || exit 1
two_townships
mkdir "$work/papers"

# Two forms become lists of all placeholders, with lines such as 户主=张三. The card has today's facts.
placeholders=$(grep -oP '^    \{"\K[^"]+' "$top/daemon/office/forms/values.c")
for form in card exit_review; do
    shouwang setting set form.$form "$(sed 's/.*/&={{&}}/' <<<"$placeholders")" >>"$work/acts.log" 2>&1
done

declare -A case=([other]=101)
send() { event "e$((++sent))" "$@" >"$work/event" && shouwang event publish - <"$work/event" 2>>"$work/events.log"; }
sent=0
register() { send registry.household "household/$1" "{$2}"; } # register FAMILY FIELDS
family() { # family FAMILY HEAD [FIELDS]
    register "$1" '"area":"610999101201","name":"'"$2"'","members_n":3,"house_lived":true'"${3:+,$3}"
    send registry.assignment "assignment/A$1" '{"household":"'"$1"'","cadre":"C1"}'
}
find_case() { case[$1]=$(items case list --all | jq -s --arg id "$1" 'map(select(.household.id == $id))[0].case'); }
alerted() { family "$@" && house_lost "$1" && find_case "$1"; }
try() { shouwang case act "${case[$1]}" "$3" --by "$2" "${@:4}" 2>&1; } # try FAMILY CADRE ACTION [OPTION…]
act() { try "$@" >>"$work/acts.log" || ok 1 "$*"; }
propose() { act "$1" C1 needs_help && act "$1" C1 applied --reason 干部的提议 && act "$1" C1 agreed; }
post() { act "$1" C3 agreed "${@:2}" && act "$1" C2 agreed --reason 全票通过; }
posted() { alerted "$@" && propose "$1" && post "$1" --facts car=false; }
keep() { shouwang form print all --cases "${case[$1]}" >"$work/papers/${2:-$1}"; } # keep FAMILY [PRINTOUT]
state_of() { shouwang case show "${case[$1]}" --format json | jq -r .state.name; }

# ---- the families ----

alerted entered 周全 '"kind":"none","income_12m":18000,"group":"三组","address":"河边8号","phone":"13912345678"'
send registry.person person/P9 '{"household":"entered","name":"周全","idno":"11010519491231002X","birth":"1949-12-31","relation":"户主","health":"severe"}'
send spend.record household/entered '{"kind":"rigid","amount":3000}'
send dibao.listed household/entered '{}'
curl -s -o /dev/null -d 'village=610999101201&name=周全&kind=ill&text=自家写的话' "$pages/apply"
shouwang application accept 1 --by 周专干 >>"$work/acts.log" 2>&1
propose entered
like "$(try entered C3 agreed --facts yacht=true)" "give each checked asset once" "an unknown asset is refused"
like "$(try entered C3 helped --facts car=true)" "only when agreeing" "so are assets with another answer"
like "$(try entered C1 agreed --facts car=false)" 要由 "and from a cadre who may not check them"
keep entered unchecked
post entered --facts car=false,business=false
like "$(try entered C2 disagreed --facts car=true --reason 有车)" 个案已经是 "and after the check"
keep entered running

alerted green 吴急
act green C1 green
act green C1 measure --measure housing --amount 500
act green C1 papers --reason 干部的提议
act green C1 agreed
post green

alerted poor 苗贫 '"kind":"none","dibao":false,"income_12m":6000,"car":false,"town_house":false,"business":false,"public_salary":false' && keep poor
register unassigned '"area":"610999101201","name":"尤缺","house_lived":true' && house_lost unassigned
find_case unassigned && keep unassigned
alerted denied 郑否 && act denied C1 not_true --reason 房子没倒 && keep denied unconfirmed
act denied C3 not_true --reason 房子没倒
alerted disputed 冯争 && act disputed C1 needs_help && act disputed C2 not_true --reason 房子没倒
posted upheld 陈异 && act upheld C2 disagreed --reason 有商铺 && keep upheld objected
act upheld C3 disagreed --reason 确有商铺
posted merged 褚并 && act merged C1 measure --measure housing --amount 500
family heir 卫承 && register merged '"into":"heir"'
posted moved 蒋迁 && register moved '"area":"610999102201"'
posted ended 沈销 && register ended '"ended":true'
posted declined 韩驳
posted texted 杨大伟
posted homeless 何倒 '"kind":"none","income_12m":60000'
send registry.person person/P7 '{"household":"homeless"}'
send medical.bill household/homeless '{"person":"P7","kind":"inpatient","self_paid":500}'

family leaving 朱退 '"kind":"edge","monitored":true,"monitored_since":"2025-06-10","income_12m":90000,"labor_n":1'
register leaving '"unsafe_house":false,"safe_water":true,"income_stable":true,"others_dropout":false,"others_uninsured":false'
send registry.person person/P8 '{"household":"leaving","labor":true,"insured":"paid"}'
find_case leaving
act leaving C1 measure --measure medical
act leaving C1 proposed --reason 好了
act leaving C2 agreed
keep leaving
act leaving C2 disagreed --reason 还在吃药 && act leaving C3 disagreed --reason 属实 && keep leaving staying

call_in mo "id=1&from=13700000001&text=$(jq -rn '"异议 石桥村 杨大伟家有车，不该纳入" | @uri')"
has_objection() { [ -n "$(items review list --kind objection)" ]; }
wait_for has_objection

clock_at "2026-03-08 10:00"
posted later 秦晚
becomes audit "the notices run out" state_of entered
act entered C3 agreed --reason 材料齐全
act entered C4 agreed --category sudden --reason 同意纳入
act homeless C3 agreed && act homeless C4 agreed --category sudden
is "$(shouwang household show homeless --format json | jq -r .facts.risk.choice.name)" housing \
    "a family enters for the cause that its texts named, not for the one with most points"
act declined C3 disagreed --reason 材料不齐
for name in other entered green denied disputed upheld merged moved ended declined texted later; do keep $name; done
for officer in C3 C4; do
    shouwang review close "$(items review list --kind objection | jq .review)" --by $officer --reason 车是借的 >>"$work/acts.log" 2>&1
done
keep texted answered

# ---- print jobs ----

job() { shouwang form print "${@:2}" --format json 2>>"$work/acts.log" | jq -c "$1"; } # job JQ_FILTER ARGUMENT…
sheets='[.form_sheets[].case_numbers]'
is "$(job "$sheets, [.skipped_forms[].case]" notice --cases "${case[later]},${case[green]},${case[entered]},${case[green]},101" | xargs)" \
    "[[${case[entered]},${case[green]}],[${case[later]}]] [101]" "notices with the same days share a sheet, and list a family once"
shouwang form print notice --cases "${case[entered]},${case[green]}" >"$work/papers/joint"
like "$(cat "$work/papers/joint")" $'石桥村三组 | 周全 | 3\n石桥村 | 吴急 | 3' "each family has its own row"
is "$(job '(.form_sheets | length), (.remaining_cases | length)' file --cases "$(seq -s, 100 113)" | xargs)" "10 4" "a long job comes in parts"
drawn=$(job . file --sample 4)
is "$(job "$sheets" file --sample 4 --seed "$(jq .seed <<<"$drawn")")" "$(jq -c "$sheets" <<<"$drawn")" "the seed repeats a sample"
[ "$(job "$sheets" file --sample 4 --seed 1)" != "$(job "$sheets" file --sample 4 --seed 2)" ]
ok $? "another seed draws other cases"
is "$(job "$sheets" file --area 610999102000)" "[[${case[moved]}]]" "a sample has only the area's cases with a finding"
like "$(shouwang form print all --sample 51 2>&1)" "1 to 50 cases" "a job has a limit"
log_in C3 13800138003
like "$(page C3 '/api/v1/form/print?forms=all&cases=100,101')" status=404 "a township cannot print another's case"
is "$(page_values C3 '/api/v1/form/print?forms=file&sample=50' "$sheets + .remaining_cases | flatten | length > 5, index(${case[moved]})")" \
    "true null" "nor draw it"
like "$(shouwang case show "${case[green]}" --format json | jq -c .views)" 周专干 "printing counts as viewing each case"

send registry.area area/610999000000 '{"name":"清岭县"}'
shouwang db backup "$work/backup.db" >/dev/null && stop_daemon
shouwang db restore --yes "$work/backup.db" >>"$work/acts.log" 2>&1
up=/-/healthy start_daemon
wait_for keep later restored

# ---- the table ----

# placeholder or sentence | pattern of its text | printed in | not printed in
table='县|平川县|later|restored
乡镇|大溪镇|entered|moved
村|石桥村|entered|moved
村委会|石桥村村民委员会|entered|moved
组|三组|entered|green
户主|周全|entered|green
家庭人口|3|entered|other
编号|101|other|entered
住址|河边8号|entered|green
联系电话|13912345678|entered|green
户类型|突发严重困难户|entered|running
纳入时间|2026-03-08|entered|running declined
家庭收入|元|entered|green
人均收入|元|entered|green
刚性支出|3000元|entered|green
人均刚性支出|1000元|entered|green
收入情况|低于|entered|running other green
收入情况|监测线[0-9]|entered|running
收入情况|监测线未设定|running|entered
社会救助|低保|entered|green
家庭资产|有小汽车：否|entered|unchecked green
风险原因|.|entered|leaving
困难类型|病|entered|green
申请理由|.|entered|green declined
核查结果|.|entered|green merged disputed unconfirmed
核查结果|无风险|denied|unconfirmed disputed
提议|干部的提议|entered|merged other
比对结果|符合条件|moved|green merged unchecked
比对结果|小汽车无，城镇住房未查，经商办企业无|entered|declined
比对结果|没有记录各项比对结果|green|entered
村级意见|全票通过|entered|unchecked merged moved
公示依据|入户核实|entered|green leaving
公示开始|3月2日|entered|later merged moved
公示结束|3月7日|entered|later merged moved
公示情况|没有异议|entered|running upheld merged moved ended texted answered restored
公示情况|公示中$|running|entered ended restored
公示情况|公示期满|declined|running upheld ended
公示情况|公示中止|upheld|entered objected declined
公示情况|不详|restored|later
公示情况|尚未处理|objected|upheld
公示情况|尚未处理|texted|answered entered
公示情况|车是借的|answered|texted
乡镇意见|材料齐全|entered|running declined
县级意见|.|entered|declined
审定结果|.|entered|declined staying
帮扶措施|500元|green|merged entered
办理状态|已办结|denied|unconfirmed
办理结果|.|denied|unconfirmed entered
责任人|王干部|entered|unassigned
责任人电话|138|entered|unassigned
措施名称|住房改造|green|entered
措施日期|3月2日|green|entered
措施金额|500元|green|entered leaving
政策名称|低保|poor|leaving
政策办理部门|民政|poor|leaving
政策材料|收入和财产|poor|leaving
成员姓名|周全|entered|other
成员关系|.|entered|other
成员年龄|岁|entered|other
成员身份证号|.|entered|other
成员健康|.|entered|other
经过时间|2026-03-08|entered|running
经过内容|并户前.*全票通过|merged|moved
经过内容|符合条件|entered|green
{{公示依据}}拟将下列农户纳入防止返贫监测对象，现予公示。|拟将下列农户|running|unchecked upheld declined merged moved ended
{{公示依据}}拟将下列农户纳入防止返贫监测对象，现予公示。|^经入户核实|running|joint green
{{公示依据}}下列监测对象拟消除风险，现予公示。|^经村级民主评议，下列防止返贫致贫对象拟消除|leaving|staying entered
公示期：{{公示开始}}至{{公示结束}}。|公示期：2026年3月2日至2026年3月7日|joint|later upheld'
# These assert nothing: captions, instructions, and the pledge that the family is to sign.
neutral='^(编号\{\{编号|办理经过：$|如有异议，请|能不能享受，|家里遇到大病|承诺和授权：)'

while IFS='|' read -r what pattern printed unprinted; do
    ! grep -qxF "$what" <<<"$placeholders" || pattern="^$what=.*$pattern"
    is "$(cd "$work/papers" && grep -lE "$pattern" $printed $unprinted 2>&1 | xargs)" "$printed" "$pattern: $printed, but not $unprinted"
done <<<"$table"
is "$(find "$work/papers" -empty)" "" "no printout is empty"
sentences=$(grep -vE "^[[#>]|\||^(\{\{[^}]*\}\}|　)*$|$neutral" "$top/daemon/office/forms/templates.txt")
is "$(cut -d'|' -f1 <<<"$table" | sort -u)" "$(sort -u <<<"$placeholders"$'\n'"$sentences")" "every placeholder and sentence has a row"
done_testing
