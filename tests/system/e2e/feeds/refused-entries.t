#!/bin/bash
# The refused rows of registers and staff lists close by themselves when they have come in, and
# correcting one does nothing that an import would have to show first.
. "$(dirname "$0")/../lib.sh"
cd "$work" || exit 1

write_config
small_county
clock_at "2026-12-21 10:00"
start_daemon && shouwang event import --quiet county 2>setup.log || exit 1

files=0
import() { ((++files)) && printf '%s\n' "$@" >"表$files.csv" && shouwang event import "表$files.csv" >import.log 2>&1; }
staff() { import 姓名,手机号,角色,村,结对户编号 "$@"; }
people() { import 乡镇,村,户编号,姓名,身份证号,与户主关系 "${@/#/大溪镇,石桥村,}"; }
families() { import 户编号,户主姓名,乡镇,村,家庭人口,年收入 "$@"; }
listed() { db "select count(*) from rejected where ended = 0"; }
correct() { shouwang event correct "$(db 'select max(id) from rejected where ended = 0')" "$@" 2>&1; }
drop_all() { mapfile -t open < <(db 'select id from rejected where ended = 0') && shouwang event drop "${open[@]}" --reason 不要了 --yes >drop.log 2>&1; }

# ---- closing -------------------------------------------------------------------------------------
staff 方明,139001,帮扶责任人,,H100421 方明,139001,帮扶责任人,,H100422 邵兰,13900000502,护林,石桥村, \
    池勇,13900000503,帮扶责任人,,H9
is "$(listed)" 4 "rows with a wrong phone, role or household are listed"
staff 方明,13900000501,帮扶责任人,,H100421 池勇,13900000503,信息员,石桥村,
is "$(listed)" 3 "a row closes its own refusal, and not those of its person's other duties"
staff 方明,13900000501,帮扶责任人,,H100422 邵兰,13900000502,管护员,石桥村, 池勇,13900000503,帮扶责任人,,H100422
is "$(listed)" 0 "the others close when their phone, role or household is right"

people K1,罗长贵,610999195804120110,户主 K1,何秀英,610999196107300226,配偶
people K1,罗长贵,610999195804120110,户主
is "$(listed)" 1 "a member with a wrong identity number stays listed"
people K1,何秀英,610999196107300225,配偶
is "$(listed)" 0 "until the right one comes"
import 户主姓名,身份证号,乡镇,村,年收入 唐建国,610999197011080155,大溪镇,石桥村,20000
before=$(listed)
import 户主姓名,身份证号,乡镇,村,年收入 唐建国,610999197011080154,大溪镇,石桥村,20000
is "$before $(listed)" "1 0" "also in a register without households' numbers"

staff 路平,139,帮扶责任人,,K1
staff 路安,138,管护员,石桥村,
people K2,孟庆山,610999197006070032,户主
import id,area,name,kind,members_n,income_12m K3,610999101201,葛云,怪类,2,9000
stop_daemon
change_db "update rejected set body = replace(body, '\"awaits\"', '\"absent\"')"
start_daemon
before="$(listed) $(db "select count(*) from rejected where ended = 0 and instr(body, 'absent')")"
staff 路平,13900000504,帮扶责任人,,K1 路安,13900000505,管护员,石桥村,
people K2,孟庆山,610999197006070031,户主
import id,area,name,kind,members_n,income_12m K3,610999101201,葛云,none,2,9000
is "$before $(listed)" "4 4 0" "records without fingerprints, as 4.0 stored them, close too"

# ---- correcting ----------------------------------------------------------------------------------
families J1,白露,大溪镇,石桥村,3,30000
clock_at "2026-12-22 10:00"
families J1,白露,大溪镇,,3,31000
like "$(correct 村=石乔村)" "would add a place" "a correction creates no place"
like "$(correct 村=石桥村)" "the row is imported" "it updates a value that is older than its table"
families J1,白露,大溪镇,,3,3400
clock_at "2026-12-23 10:00"
import 户主姓名,户编号,乡镇,村,年收入 白露,J1,大溪镇,石桥村,34000
is "$(listed)" 0 "a newer row of the household closes the refusal"
families ,白露,大溪,,3,3400
clock_at "2026-12-24 10:00"
families J1,白露,大溪镇,石桥村,3,36000
like "$(correct 户编号=J1 乡镇=大溪镇 村=石桥村)" "which may be newer" "a correction replaces no newer value"
like "$(correct 户编号=J2 乡镇=大溪镇 村=石桥村)" "has somebody with this name" "and adds no second household of a name"
like "$(correct 户编号=K3 乡镇=大溪镇 村=石桥村)" "would replace what is registered" "and gives no household another head"
drop_all
staff 齐河,137,管护员,石桥村,
like "$(correct 手机号=13900000502)" "has somebody with this name or number" "nor a cadre's phone to somebody else"
like "$(correct 手机号=13900000506) $(listed)" "the row is imported 0" "a new person is taken"

shouwang db verify >verify.log 2>&1
ok $? "the log gives the same state"
done_testing
