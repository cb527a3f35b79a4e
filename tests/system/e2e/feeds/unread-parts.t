#!/bin/bash
# Nothing in a file is skipped in silence. A second row of headings starts a second table. What is
# not read heads the result, and is listed for a person also if nobody looks at the result.
. "$(dirname "$0")/../lib.sh"
luo=610999195804120110 tang=610999197011080154

write_config
clock_at "2026-12-21 10:00"
# Older versions of Notepad begin each file with a byte order mark.
printf '\xef\xbb\xbfparams:\n  big: {label: 线, unit: 元, value: 800000, min: 1, max: 900000}\nrules:\n%s\n' \
    '  - {rule: huge, label: 花销大, when: "medical.bill.within(days(30)).sum(self_paid) > p.big", level: orange, sms: 住院}' \
    >"$work/rules/local.yaml"
sed -i '1s/^/\xef\xbb\xbf/' "$SHOUWANG_CONFIG"
start_daemon
ok $? "rules and configuration may begin with a byte order mark"
small_county
shouwang event import "$work/county/areas.csv" 2>/dev/null
typed() { printf '%s\n' "${@:2}" >"$work/$1" && (cd "$work" && shouwang event import "$1" 2>&1; echo "exit $?"); }
listed() { items event rejected | jq -r --arg file "$1" 'select((.event_id | startswith($file)) and .ended_at == null) | '"${2:-.detail}"; }
level() { items case list | jq -r --arg id "$1" 'select(.household.id == $id) | .level.name'; }
reported() { # reported HOUSEHOLD FIELD: prints the values that its events have
    shouwang household show "$1" --format json |
        jq -r --arg name "$2" '[.other_events[].reported_facts[] | select(.name == $name) | .stated[]] | sort | join(" ")'
}

out=$(typed 名册.csv 户编号,户主姓名,身份证号,乡镇,村,家庭人口,年收入,联系电话 \
    "必填,必填,18位,从下拉框选,必填,填写数字,单位为元,选填" "示例,张某,,XX镇,XX村,3,30000," \
    "H7,罗长贵,$luo,大溪镇,石桥村,2大2小,3万左右,13900000071（儿子）" "H8,唐有福,$tang,大溪镇,石桥村,五口人,4万/年,")
like "$out" "2 rows are skipped, the first in line 2: a template's example or instructions" "a template's own rows are no families"
like "$out" "exit 0" "and the register is clean"
is "$(items household list | jq -r 'select(.household.id == "H7" or .household.id == "H8") | .member_count' | xargs)" "4 5" "sizes are read as they are typed"
out=$(typed 补录.csv 户编号,户主姓名,乡镇,村,家庭人口,年收入 H9,马三,大溪镇,石桥村,3,两三万 H10,马四,大溪镇,石桥村,3,2.10005E+04)
like "$out" "2 stored" "a family with an unreadable income is registered"
like "$(listed 补录 '.event_id + " " + .detail' | xargs)" "补录.csv:2 column 年收入 is not understood" "and listed for correction"
is "$(shouwang household show H10 --format json | jq .facts.income_12m.amount)" 21000.5 "an exponent that has lost no digit is read"
printf '%s\n' 户编号,户主姓名,户主证件号码,乡镇,村,年收入 H11,马五,610999195804120111,大溪镇,石桥村,9000 >"$work/错号.csv"
like "$(LANGUAGE=zh_CN shouwang event import --dry-run "$work/错号.csv" 2>&1)" "错号.csv:2: 户主证件号码" "a preview names the column, and not the field"

# ---- several tables in a sheet -------------------------------------------------------------------
head=姓名,身份证号,医疗类别,结算日期,医疗总费用,个人负担,结算单号
out=$(typed 两院.csv 县医院 $head "罗长贵,$luo,门诊,2026-12-01,90,30,A1" 县医院 $head "罗长贵,$luo,门诊,2026-12-02,90,40,A2" \
    合计,,,,180,70, 中医院结算清单 单位：万元 结算单号,个人负担,统筹支付,身份证号,医疗类别,结算日期 "B1,7,0.05,$tang,住院,2026-12-03")
like "$out" "3 stored, 0 known already, 0 refused" "pages, captions and a second table are read without a fault"
like "$out" "exit 0" "or a question"
is "$(reported H7 self_paid), $(reported H8 self_paid)" "30 40, 70000" "each with its own columns and unit"
becomes red "and the large bill alerts" level H8

out=$(typed 三表.csv 病人,号码,哪天,自己付 "罗长贵,$luo,2026-12-04,31000" $head "罗长贵,$luo,门诊,2026-12-05,90,50,A3")
like "$(head -1 <<<"$out")" "the table from line 1 on is not read" "an unknown table above a known one heads the result"
like "$out" "exit 1" "and is no success"

# ---- sheets --------------------------------------------------------------------------------------
sheet() { # sheet NAME ROW…
    printf '<Worksheet ss:Name="%s"><Table>' "$1"
    printf '%s\n' "${@:2}" | sed '/^$/d; s|[^,]*|<Cell><Data ss:Type="String">&</Data></Cell>|g; s|,||g; s|.*|<Row>&</Row>|'
    echo '</Table></Worksheet>'
}
book() { typed "$1" '<?xml version="1.0"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet" xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">' "${@:2}" '</Workbook>'; }
out=$(book 干净.xls "$(sheet 门诊 $head "罗长贵,$luo,门诊,2026-12-06,90,60,A4")" "$(sheet Sheet2)" \
    "$(sheet 说明 填表说明 "1,每月5日前报送" "2,身份证号,18位,$luo" "3,金额保留两位小数")")
like "$out" "exit 0" "an empty sheet and instructions ask nothing"
is "$(listed 干净)" "" "and are not listed"

sheets=("$(sheet 门诊 $head "罗长贵,$luo,门诊,2026-12-07,90,70,A5")" "$(sheet 住院 身份证号,出院那天,自家掏 "$luo,2026-12-08,45000")")
out=$(book 月报.xls "${sheets[@]}")
like "$(head -1 <<<"$out")" "sheet 住院 is not read" "an unread sheet heads the result"
like "$(sed -n 2p <<<"$out")" "match its columns" "with the offer to match it"
like "$out" "exit 1" "and is no success"
like "$(listed 月报)" "sheet 住院 is not read" "it waits for a person"
is "$(shouwang upload columns "$(items upload list | jq .upload | head -1)" --format json | jq -r '.sheets[].sheet')" 住院 "only that sheet is to be matched"
shouwang upload save-layout 住院单 '{"event": "medical.bill", "columns": {"subject.idno": "身份证号",
    "time": "出院那天", "fields.self_paid": {"header": "自家掏", "unit": "元"}}}' >/dev/null 2>&1
like "$(cd "$work" && shouwang event import --feed 住院单 月报.xls 2>&1)" "1 stored, 1 known already, 0 refused" "with its layout, both sheets are read"
becomes "" "and its entry closes" listed 月报

# ---- rows that count, and are listed -------------------------------------------------------------
out=$(typed 引号.csv $head,备注 "罗长贵,$luo,门诊,2026-12-09,90,81,A6,\"复查" "罗长贵,$luo,门诊,2026-12-10,90,82,A7," "罗长贵,$luo,门诊,2026-12-11,90,83,A8,取药\"")
like "$(head -1 <<<"$out")" "a stray quote would swallow" "two stray quotes head the result"
like "$out" "3 stored" "and swallow no row"
out=$(typed 备注.csv $head,备注 "罗长贵,$luo,门诊,2026-12-12,90,84,A9,系\"低保\"户" "罗长贵,$luo,门诊,2026-12-13,90,85,A10,\"五保\"老人" \
    "罗长贵,$luo,门诊,2026-12-14,90,86,A11,\"复查,取药" '下周再来"')
like "$out" "3 stored, 0 known already, 0 refused" "a quote inside a remark is text, and a remark may have two lines"
like "$out" "exit 0" "without a question"
out=$(typed 逗号.csv 身份证号,医疗类别,结算日期,结算单号,个人负担,备注 "$luo,住院,2026-12-15,A12,42,500,")
like "$out" "more cells than the header has titles" "an amount that its comma has split is refused"

out=$(typed 学籍.csv 学生姓名,身份证件号,学籍号,备注 "罗长贵,$luo,G1,九月起辍学在家" "唐有福,$tang,G2,曾辍学，已复学")
like "$(head -1 <<<"$out")" "1 rows, the first in line 2: column 备注 is not read, but says 辍学" "trouble in a remark heads the result"
like "$out" "2 stored" "the rows count"
shouwang event correct "$(listed 学籍 .number)" 学籍状态=辍学 >/dev/null 2>&1
is "$(reported H7 dropped_out)" true "and the clerk can enter it"

printf '%s\n' 身份证号,失业登记日期,失业原因,月工资 "$luo,2026-12-16,裁员,看天吃饭" "$tang,2026-12-16,裁员,7千左右" >"$work/失业.csv"
shouwang event import --quiet --from 人社局 "$work/失业.csv" >/dev/null 2>&1
like "$(listed 失业)" "column 月工资 is not understood" "a department's row with an unreadable wage waits for a person"
shouwang event correct "$(listed 失业 .number)" 月工资=6000元/月 >/dev/null 2>&1
is "$(listed 失业)" "" "until it is corrected"
is "$(reported H7 monthly_wage)" 6000 "and then counts with it"

done_testing
