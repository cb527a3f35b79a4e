#!/bin/bash
# A table adds. Whatever else it would do is shown first, in names and words, and waits for a person.
. "$(dirname "$0")/../lib.sh"

write_config
start_daemon
cd "$work" || exit 1
small_county
shouwang event import county >/dev/null 2>&1
load() { shouwang event import "$@" 2>&1; }
last() { items upload list | jq -r ".upload // empty" | head -1; }
state() { upload_state "$(last)"; }
family() { items household list | jq -r "select(.household.id == \"$1\") | $2"; }
register() { { echo 户编号,户主姓名,户主身份证号,乡镇,村,家庭人口,年收入 && cat; } >"$1"; }

register 新户.csv <<END
H7,吴长顺,610999197001010048,大溪镇,石桥村,2,30000
H8,郑来福,,大溪镇,石桥村,4,50000
END
like "$(load 新户.csv)" "2 stored" "new families in known places come in at once"
sed s/30000/32000/ 新户.csv >新收入.csv
out=$(load 新收入.csv)
like "$out" "households: 0 added, 1 changed, 0 back, 0 gone, 1 unchanged" "so does a new income"
like "$out" "H7 大溪镇石桥村吴长顺" "its family is named"

register 错字.csv <<END
H9,冯有粮,,大溪镇,石乔村,3,30000
H10,何大年,,大溪镇,石乔村,3,30000
H11,白永贵,,大溪镇,石桥村二组,3,30000
END
out=$(load 错字.csv)
is "$? $(state) $(family H9 .head_name)" "1 ready " "a misspelt village makes the table wait"
like "$out" "大溪镇石乔村 would be a new place, without staff (2户；名册里已经有大溪镇石桥村)" \
    "it is shown with its households and the nearest known name"
like "$out" "大溪镇石桥村二组 would be a new place, without staff (1户；名册里已经有大溪镇石桥村)" "and so is a group"
is "$(grep -cE '99[0-9]{10}' <<<"$out")" 0 "no provisional code is shown"
confirm_upload
is "$(family H9 .area.name)" 石乔村 "the village is added once a person confirms it"

printf '县,乡,村,户编号,户主姓名,家庭人口,年收入\n云岭县,松坪乡,上河村,Y1,罗文才,3,30000\n' >外县.csv
like "$(load 外县.csv)" "the table brings another county, 云岭县 (1户；本县是平川县)" "another county is named"
is "$(state)" ready "and waits"

register 串号.csv <<<H7,孙满仓,610999197001010056,大溪镇,石桥村,5,90000
like "$(load 串号.csv)" "吴长顺 → 孙满仓" "another family under a known number is shown"
is "$(state) $(family H7 .head_name)" "ready 吴长顺" "and waits"
confirm_upload
like "$(shouwang event retract 串号.csv --by 周专干 --reason 错了 --dry-run 2>&1)" "孙满仓 → 吴长顺" "its retraction has a preview"
shouwang event retract 串号.csv --by 周专干 --reason 错了 >/dev/null 2>&1
becomes 吴长顺 "and brings the first family back" family H7 .head_name
like "$(load 串号.csv)" "another person or phone" "the same file is then shown again"
register 改字.csv <<<H7,吴常顺,610999197001010048,大溪镇,石桥村,2,32000
like "$(load 改字.csv)" "1 stored" "a corrected name of the same head does not"

register 重登.csv <<<H80,郑来福,,大溪镇,石桥村,4,50000
like "$(load 重登.csv)" "本村已经有一户同名的，户编号H8" "a second family of one name is shown"
is "$(state)" ready "and waits"
register 同名.csv <<<H81,吴常顺,610999197001010064,大溪镇,石桥村,4,50000
like "$(load 同名.csv)" "1 stored" "unless identity numbers tell them apart"

shouwang household set H8 --area 石乔村 >/dev/null
printf 'code,name,parent\n610999101209,柳湾村,610999101000\n' >areas.csv
like "$(load areas.csv)" "1 stored" "a table of areas adds places at once"
register 旧址.csv <<<H8,郑来福,,大溪镇,柳湾村,4,50000
like "$(load 旧址.csv)" "undoes a newer change" "an undated table that would undo a move says so"
is "$(state) $(family H8 .area.name)" "ready 石乔村" "and waits"

register 全量.csv <<<H8,郑来福,61099919700101002,大溪镇,石乔村,4,50000
echo H9,冯有粮,,大溪镇,石乔村,3,30000 >>全量.csv
load 全量.csv >/dev/null
like "$(load --whole 石乔村 --with "$(last)")" "1 rows could not be read" "a whole list says that a refused row may be among the gone"

for phone in 13900139001 13900139002; do printf '姓名,手机号,结对户编号\n钱守仁,%s,H7\n' $phone >干部$phone.csv; done
load 干部13900139001.csv >/dev/null
like "$(load 干部13900139002.csv)" "13900139001 → 13900139002" "a cadre's new phone is shown"
confirm_upload
like "$(load 干部13900139001.csv)" 这是他以前的号 "the old list is called old"
is "$(state)" ready "and waits"

bills() { { echo 姓名,证件号码,医疗类别,结算日期,个人负担,结算单号 && cat; } >"$1"; }
bills 医保局1.csv <<END
吴常顺,610999197001010048,普通住院,2026-12-03,9000,Z1
吴常顺,610999197001010048,普通住院,2026-12-08,7000,Z2
END
load 医保局1.csv >/dev/null
bills 医保局2.csv <<<吴常顺,610999197001010048,普通住院,2026-12-03,9500,Z1
out=$(load 医保局2.csv --dry-run)
like "$out" "更正吴常顺的" "the preview names a corrected bill"
like "$out" "9500" "with its new amount"
bills 医保局3.csv <<<吴常顺,610999197001010048,普通住院,2026-12-08,-7000,Z2
like "$(load 医保局3.csv --dry-run)" "撤销吴常顺的" "and one that is removed"
done_testing
