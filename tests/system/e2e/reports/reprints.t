#!/bin/bash
# Prints each form on the day of its step, and again after everything about the family has changed
# and the daemon has restarted. Then erases people, and lets a case's retention end.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
sed -i '/value: 8700/a\      - {from: 2026-01-01, value: 9000, source: 本省的线}' "$work/rules/income.yaml"
sed -i 's/^retention: 10y/retention: 430d/' "$work/rules/system/cases.yaml"
clock_at "2026-03-02 10:00"
start_daemon || exit 1
two_townships
mkdir "$work/papers"

sent=0
send() {
    event "e$((++sent))" "$@" >"$work/event"
    shouwang event publish - <"$work/event" 2>>"$work/events.log" || ok 1 "$*"
}
register() { send registry.household household/F1 "{$1}"; }
act() { shouwang case act "$case" "$2" --by "$1" "${@:3}" >>"$work/acts.log" 2>&1 || ok 1 "$*"; }
form() { shouwang form fill "$case" "$1" 2>&1; }
keep() { for name; do form "$name" >"$work/papers/$name"; done; }
kept() { cat "$work/papers/$1"; }
state() { shouwang case show "$case" --format json | jq -r .state.name; }
go_to() { clock_at "$1 10:00" && wait_for shouwang clock confirm --yes >>"$work/acts.log" 2>&1; }
with_facts() { db "select count(*) from step where number = $case and data like '%\"family\"%'"; }

# ---- entry ----

register '"area":"610999101201","name":"田守业","kind":"none","members_n":3,"income_12m":18000,"house_lived":true'
register '"group":"三组","address":"河边8号","phone":"13912345678"'
send registry.assignment assignment/F1 '{"household":"F1","cadre":"C1"}'
send registry.person person/F1a '{"household":"F1","name":"田守业","birth":"1960-06-01","relation":"户主","labor":true,"insured":"paid"}'
send registry.person person/F1b '{"household":"F1","name":"田小满","idno":"11010519491231002X","birth":"1949-12-31","health":"severe","insured":"paid"}'
send registry.person person/F1d '{"household":"F1","name":"田远嫁","birth":"1990-01-01","student":"none","insured":"paid"}'
send dibao.listed household/F1 '{}'
send medical.bill household/F1 '{"person":"F1b","kind":"inpatient","self_paid":12000}'
case=$(items case list | jq 'select(.household.id == "F1").case')
act C1 needs_help
act C1 applied --reason 住院花销大
like "$(form application)" "家庭情况是打印当天的" "a form that is yet to be signed has today's facts"
act C1 agreed && keep application
act C3 agreed --facts car=false && keep check
act C2 agreed --reason 全票通过 && keep review notice
go_to 2026-03-08
wait_for prints audit state
act C3 agreed --reason 材料齐全
act C4 agreed --category sudden --reason 同意纳入 && keep approval
like "$(kept approval)" $'人均年收入 | 6000元 | 人均刚性支出 | 4000元\n对照监测线 | 人均收入减有记录的刚性支出2000元，低于监测线9000元' \
    "the approval has the income on which it was decided"
like "$(kept approval)" "家庭情况是2026年3月8日办理时的" "and says of which day that is"
is "$(db "select count(*) from step where data like '%守业%' or data like '%19491231%' or data like '%河边%' or data like '%13912345678%'")" 0 \
    "the steps keep people as pseudonyms"

# ---- exit ----

act C1 measure --measure medical --amount 8000
go_to 2027-04-01
register '"income_12m":54000,"labor_n":1,"unsafe_house":false,"safe_water":true,"income_stable":true,"others_dropout":false,"others_uninsured":false'
send registry.person person/F1d '{"household":"H100422"}'
send registry.person person/F1a '{"household":"F1","insured":"paid"}'
send registry.person person/F1b '{"household":"F1","insured":"paid"}'
act C1 proposed --reason 病好了
act C2 agreed && keep exit_review exit_notice
go_to 2027-04-08
wait_for prints exit_audit state
act C3 agreed
act C4 agreed && keep exit_approval
like "$(kept exit_approval)" "人均年收入 | 18000元" "the exit has its own income"

# ---- later changes ----

go_to 2027-05-10
register '"name":"田大壮","members_n":4,"income_12m":9000,"group":"五组","address":"山上1号","phone":"13900001111","car":true'
send registry.person person/F1c '{"household":"F1","name":"田大壮","relation":"户主"}'
send registry.person person/F1a '{"household":"F1","name":"田守叶","health":"severe"}'
send registry.cadre cadre/C3 '{"name":"新专干","phone":"13800138003"}'
send registry.area area/610999101201 '{"name":"石板村","parent":"610999101000"}'
house_lost F1
act C1 needs_help
act C1 measure --measure housing --amount 20000
register '"area":"610999102201"'
stop_daemon
sed -i 's/value: 9000, source: 本省的线/value: 9900, source: 本省的线/' "$work/rules/income.yaml"
sed -i 's/sms: 看病花销大/sms: 医药费高/' "$work/rules/health.yaml"
start_daemon
like "$(form file)" "远山村" "the file of the open case follows the changes"
for name in application check review notice approval exit_review exit_notice exit_approval; do
    is "$(form $name)" "$(kept $name)" "the reprint of $name is the same paper"
    is "$(shouwang form print $name --cases "$case" 2>&1)" "$(kept $name)" "also in a print job"
done

# ---- papers that a later step has replaced ----

first=$case case=101
send registry.person person/P4 '{"household":"H200421","name":"钱老太"}'
send registry.household household/H200421 '{"income_12m":48000}'
act C5 needs_help --reason 头一次 && keep check
go_to 2027-05-12
send person.death person/P4 '{}'
act C5 needs_help --reason 第二次
like "$(form check)" "第二次" "a second visit has its own paper"
like "$(form file)" "12000元（按填报收入时的4人算）" "a form says so if it divides by a former size"
as_of() { shouwang form fill "$case" "$1" --as-of "$2" 2>&1; }
is "$(as_of check 2027-05-10)" "$(kept check)" "the first visit's paper is printed by its day"
is "$(shouwang form fill $case check --format json | jq -c '[.earlier_forms[].day]')" '["2027-05-10"]' \
    "which the newer one names"
log_in C4 13800138004
paper() { curl -s -b "$work/C4.cookies" "$pages/form/$case/$1"; }
like "$(paper check)" 'href="/form/101/check/2027-05-10">2027-05-10的核查表' "and links to"
like "$(paper check/2027-05-10)" "头一次" "as a page"
like "$(as_of check 2027-05-09)" "no step up to that day" "an earlier day has none"
case=$first
is "$(as_of approval 2026-03-08)" "$(kept approval)" "an approval is the same by its day"
like "$(as_of approval 2026-03-02)" "公示中" "and before it, the notice is still posted"

# ---- erasure and retention ----

erase() { shouwang household "$@" --by 吴专干 --reason 本人申请 --yes >>"$work/acts.log" 2>&1 || ok 1 "$*"; }
erase erase-member F1d
becomes "$(kept application | grep -v 田远嫁)" "a former member's erasure takes only that row" form application
like "$(kept application)" "田远嫁 |  36岁" "which the paper had"

register '"area":"610999101201"'
send house.repaired household/F1 '{}'
act C1 proposed --reason 房子修好了 && act C3 agreed
for day in 2027-06-15 2027-08-15 2027-11-15; do
    go_to $day && wait_for prints recheck state && act C1 agreed
done
register '"income_12m":99000'
like "$(form file)" "人均年收入 | 2250元" "the file of a closed case has the facts at its end"
erase erase-member F1b
becomes 0 "a member's erasure deletes the facts of the household's steps" with_facts
like "$(form file)" "人均年收入 | 不详" "and a reprint says that they are unknown"

case=101
act C5 not_true --reason 房子没倒 && act C4 not_true --reason 房子没倒
is "$(with_facts)" 4 "another household keeps its own"
erase erase H200421
becomes 0 "until it is erased" with_facts

case=100
act C1 not_true --reason 房子没倒 && act C3 not_true --reason 房子没倒
is "$(with_facts)" 2 "and so does a third"
go_to 2029-03-01 && stop_daemon && start_daemon # a start begins a purge
becomes 0 "until its retention ends" with_facts
done_testing
