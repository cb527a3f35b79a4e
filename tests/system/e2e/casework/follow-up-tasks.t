#!/bin/bash
# Tests the follow-up from each table or form to its task or claim.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"
zhang=610999195804120110 li=610999194906150172

login_county
cd "$work" || exit 1
publish() { event "$@" | shouwang event publish - >/dev/null; }
pass_days() { pass $(($1 * 86400)) && wait_for shouwang clock confirm --yes; }
claim() { shouwang explain --format json --rule "$2" "$1" | jq -r '.explained_claims[0].status.name'; }
publish zhang registry.person person/P1 "{\"household\":\"H100421\",\"idno\":\"$zhang\"}"
fact() { shouwang household show "$1" --format json | jq -r --arg name "$2" 'first(.other_events[].fact_changes[]? | select(.name == $name)).stated[].label'; }

# ---- satisfaction at a recheck -------------------------------------------------------------------

act() { shouwang case act 102 "$@" >>act.log 2>&1; }
state() { shouwang case show 102 --format json | jq -r .state.name; }
house_lost H100422
act needs_help --by C1
publish repaired house.repaired household/H100422 '{}'
act measure --measure 住房改造 --by C1
act proposed --reason 房子修好了 --by C1
act agreed --by C3 --facts satisfaction=satisfied
is "$(state)" clearance "satisfaction goes only with a recheck"
act agreed --by C3
pass_days 31
becomes recheck "a month later the family is checked again" state
sign_in cadre 1
visit cadre /c/102 >/dev/null
like "$(cat body)" 'name="fact.satisfaction" value="dissatisfied"' "the phone asks for its satisfaction"
is "$(submit cadre /c/102 'act=agreed&if_state=recheck&fact.satisfaction=glad') $(state)" "422 recheck" "a bad value changes nothing"
submit cadre /c/102 'act=agreed&if_state=recheck&fact.satisfaction=dissatisfied' >/dev/null
is "$(state) $(fact H100422 satisfaction)" "cleared 不满意" "the answer is recorded with it"
is "$(claim H100422 standing_satisfaction)" gap "and a dissatisfied family is listed"
pass_days 60
becomes recheck "the second check comes" state
sign_in team 2
command_of team case/act '{"case":102,"act":"agreed","facts":"satisfaction=mostly"}' >/dev/null
is "$(state) $(fact H100422 satisfaction)" "cleared 基本满意" "the workbench records it too"
is "$(claim H100422 standing_satisfaction)" none "which takes the family off the list"

# ---- facts that the visit form asks for ----------------------------------------------------------

sign_in cadre 1
asked() { page_values cadre /h/H100422 ".visit_form | ${1:-.questions[], .benefit_questions[]} | .field"; }
answer() { submit cadre /h/H100422 "$1" >/dev/null; }
publish li registry.person person/P2 "{\"household\":\"H100422\",\"idno\":\"$li\",\"birth\":\"1949-06-15\"}"
is "$(claim H100422 pension)" none "without the list of pensions, a family in no need gets no suggestion"
publish whole list.whole area/610999101000 '{"list":"pension.listed"}'
is "$(claim H100422 pension)" gap "with it, it does"
is "$(asked | grep -c 'wants_loan\|medical_debt\|moved_in')" 0 "it is not asked what cannot concern it"

like "$(asked)" unsupported "a family with an elder can be asked about support"
answer fact.unsupported=true
like "$(page_values cadre /h/H100422 '.visit_form.referrals[] | select(.value == "support_mediation").text')" 司法所 "and is then referred to the office of justice"
answer refer=support_mediation
answer fact.unsupported=false
is "$(claim H100422 support_mediation)" receives "until the children pay"

publish bill medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":25000}'
like "$(asked '.questions[]')" medical_debt "a large bill makes the debt a question of the visit"
answer fact.medical_debt=21000
is "$(claim H100422 standing_debt)" gap "a large debt is listed"
like "$(asked)" medical_debt "and is asked about again"

publish kind registry.household household/H100422 '{"kind":"unstable","monitored":true}'
answer fact.satisfaction=dissatisfied
visit cadre /h/H100422 >/dev/null
for field in income_stable safe_water satisfaction; do
    like "$(cat body)" "name=\"fact.$field\"" "the phone asks for $field, which an exit or a standing test needs"
done
is "$(grep -c 'name="fact.wants_loan"' body)" 0 "it has no question that only suggests a benefit"
like "$(asked '.benefit_questions[]')" wants_loan "the workbench can ask a monitored family about a loan"
answer fact.wants_loan=true
is "$(claim H100422 microcredit)" gap "and is then offered one"

# ---- facts that come in tables -------------------------------------------------------------------

table() { printf '%s\n' "$2" "$3" >"$1" && shouwang event import "$1" "${@:4}" >>import.log 2>&1; } # table FILE TITLES ROW
tasks() { items task list --rule "$1" | jq -r .household.id; }
in_days() { county_date -d "@$(($(now) + $1 * 86400))" +%F; }
loans() { table "$1" 借据号,身份证号,贷款金额,发放日期,到期日期,贷款状态 "J1,$li,30000,$(in_days -300),$(in_days "$2"),$3"; }
loans 台账1.csv 60 正常
is "$(claim H100422 microcredit) $(tasks loan)" "receives H100422" "the bank's table shows the loan, and that it is nearly due"
loans 台账2.csv 400 展期
is "$(tasks loan)" "" "an extension ends the task"
loans 台账3.csv 400 已结清
is "$(claim H100422 microcredit)" gap "and repayment ends the loan"

table 渐退.csv 身份证号,渐退截止日期 "$li,$(in_days 70)"
is "$(tasks dibao_taper)" "" "a taper that ends in ten weeks is no task yet"
pass_days 45
publish visit visit.done household/H200421 '{}' # while no visit is reported at all, none counts as missing
becomes H100422 "it becomes one in its last month" tasks dibao_taper
table 农村低保.csv 身份证号,低保证号,保障状态 "$li,7,渐退"
is "$(claim H100422 dibao)" receives "a family in its taper is still on the list of recipients"

sign_in county 4
missing() { page_values county /api/v1/workbench/map '.missing_lists[] | select(.benefit.name == "poverty_insurance") | .feed, .area_count'; }
is "$(claim H100422 poverty_insurance) $(missing)" "unknown 保险公司 2" "the insurer's missing list is one task for the county"
table 防贫保险理赔1.csv 身份证号,防贫保险赔付金额 "$zhang,3000" --whole 大溪镇
is "$(claim H100422 poverty_insurance) $(missing)" "gap 保险公司 1" "a township's whole list shows the gap, and leaves the other village"
table 防贫保险理赔2.csv 身份证号,防贫保险赔付金额 "$li,9000"
is "$(claim H100422 poverty_insurance)" receives "a payout closes the gap"

table 名册.csv 县,乡,村,户编号,姓名,证件号码,与户主关系,是否易地搬迁户 "平川县,大溪镇,石桥村,H100421,张三,$zhang,户主,是"
sign_in cadre 1
like "$(page_values cadre /h/H100421 '.questions[].field')" moved_in "a family that the national system shows as relocated is asked how it lives"
submit cadre /h/H100421 fact.moved_in=false >/dev/null
is "$(claim H100421 standing_relocation)" gap "and is listed if it has not moved in"

stop_daemon
done_testing
