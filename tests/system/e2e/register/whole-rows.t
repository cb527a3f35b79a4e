#!/bin/bash
# A row of a register or staff table is stored whole or not at all.
. "$(dirname "$0")/../lib.sh"

write_config
start_daemon
cd "$work" || exit 1
small_county
shouwang event import county >/dev/null 2>&1
load() { shouwang event import "$@" 2>&1; }
family() { items household list | jq -r "select(.household.id == \"$1\") | $2"; }
summary='"\(.head_name) \(.area.name) \(.member_count) \(.facts.income_12m.amount)"'
staff() { items staff list | jq -r .. | grep -c "$1"; }

echo 户编号,户主姓名,户主身份证号,乡镇,村,家庭人口,年收入 | tee 错号.csv >同村.csv
echo H100422,周大有,610999197001010014,大溪镇,石桥村,7,11000 >>错号.csv
like "$(load 错号.csv --dry-run)" "1 refused" "the preview refuses a row with a mistyped identity number"
like "$(load 错号.csv)" "0 stored, 0 known already, 1 refused" "and so does the import"
is "$(family H100422 "$summary")" "李四 石桥村 3 60000" "its household is as it was"

cat >>同村.csv <<END
H7,吴长顺,61099919700101002,大溪镇,石桥村,2,30000
H8,郑来福,610999197001010048,大溪镇,石桥村,4,50000
END
like "$(load 同村.csv)" "1 stored, 0 known already, 1 refused" "other rows are stored"
is "$(family H7 .head_name)$(family H8 .head_name)" 郑来福 "a refused row adds no household"

cat >人员.csv <<END
县,乡,村,户编号,人编号,与户主关系,证件号码,姓名,户类型
平川县,大溪镇,石桥村,H9,P91,之子,6109992000010100,冯小满,脱贫户
平川县,大溪镇,石桥村,H9,P92,户主,610999197001010056,冯有粮,脱贫户
END
like "$(load 人员.csv)" "1 stored, 0 known already, 1 refused" "the first row of a family is refused"
is "$(family H9 '"\(.head_name) \(.person_count)"')" "冯有粮 1" "its household comes with the next row"

cat >干部.csv <<END
姓名,手机号,帮扶户编号
钱守仁,13900139001,H100421、H404
孙向东,13900139002,H405
孙向东,13900139002,H8
END
like "$(load 干部.csv)" "1 stored, 0 known already, 2 refused" "staff rows with an unknown household are refused"
cadres() { shouwang household show "$1" --format json | jq -r '[.assigned_cadres[] | .. | .name? // empty] | join(" ")'; }
is "$(cadres H100421)" 王干部 "such a row assigns none of its households"
is "$(staff 钱守仁)" 0 "and adds no cadre"
is "$(cadres H8)" 孙向东 "a cadre comes with the next row that names them"
done_testing
