#!/bin/bash
# Exports the roll in the national system's columns, and imports it again.
. "$(dirname "$0")/../lib.sh"

write_config
start_daemon || exit 1
cd "$work" || exit 1
cat >national.csv <<END
县,乡,村,自然村,户编号,人编号,姓名,证件号码,与户主关系,性别,出生日期,文化程度,在校生状况,健康状况,劳动技能,务工时间（月）,是否参加城乡居民基本医疗保险,户类型,监测对象类别,致贫/返贫风险1,识别监测时间,风险是否已消除,消除监测时间,是否危房户,是否解决安全饮用水,耕地面积（亩）,人均纯收入（元）,户联系电话
平川县,大溪镇,石桥村,三组,100000123456,200000000001,张三,610999195001010014,户主,男,19500101,小学,,患有大病,丧失劳动力,0,是,脱贫户,脱贫不稳定户,因病,202306,否,,否,是,3.456,8123.45,13900000001
平川县,大溪镇,石桥村,三组,100000123456,200000000002,王芳,610999194803120026,配偶,女,19480312,文盲或半文盲,,健康,普通劳动力,6,否,脱贫户,脱贫不稳定户,因病,202306,否,,否,是,3.456,8123.45,13900000001
平川县,大溪镇,柳湾村,3-12,000421,,李四,610999198001010018,户主,男,19800101,初中,,残疾,技能劳动力,,是,一般农户,边缘易致贫户,因残,202201,是,202312,是,否,,9000,
平川县,大溪镇,柳湾村,,000422,200000000004,赵五,,户主,,,,高中一年级,,,,,脱贫户,,,,,,,,0,,0912-1234567
END
shouwang event import national.csv 2>import.log
ok $? "a national export is imported"
cat >aid.csv <<END
县,乡,村,户编号,人编号,姓名,证件号码,与户主关系,享受低保政策情况
平川县,大溪镇,石桥村,100000123456,200000000001,张三,61099919500101001442,户主,未享受
平川县,大溪镇,石桥村,100000123456,200000000002,王芳,610999194803120026,配偶,农村低保
END
printf 'type,subject,kind\nmeasure.logged,household/100000123456,medical\n' >events.csv
shouwang event import aid.csv events.csv 2>>import.log
is "$(items household export | jq -rs '.[0] | [.["享受低保政策情况", "残疾等级", "健康帮扶"]] | join(" ")')" "农村低保 2 医疗救助" \
    "the roll has any member's 低保, the grade on a disability card, and measures"
is "$(items household to-enter)" "" "what was imported need not be typed in"

shouwang household export --format xlsx >roll.xlsx
timeless() { sed -E 's/[0-9-]{10}T[0-9:]{8}//'; }
cells() { "$build/tests/system/e2e/cells" "$1" | timeless; }
before=$(cells roll.xlsx)
like "$before" '[0,1,"县(市、区、旗)","乡(镇)","行政村","自然村","户编号","人编号","姓名","证件号码"' "the roll has the national headings"
like "$before" '"石桥村","三组","100000123456","200000000001","张三","610999195001010014",2,"户主"' "and whole names and numbers"
like "$before" '"一般农户","边缘易致贫户","因残"' "with the type and the category of a household"
is "$(shouwang household export --monitored --format json | jq -r '.items[]["姓名"]' | sort | xargs)" "张三 王芳" \
    "it can be limited to monitored households"
classes() { items household export | jq -c '[.["户类型", "监测对象类别", "风险是否已消除", "是否参加城乡居民基本医疗保险"]]'; }
usual=$(classes)
sed -i '/^  hh_kind:/s/{.*/{none: 非脱贫户, out: 老户, unstable: 甲类, edge: 乙类, sudden: 丙类}/
    /^  insured_state:/s/已参保, unpaid: 未参保/已缴费, unpaid: 没有参保/' rules/system/schema.yaml
shouwang rules reload >>import.log 2>&1
like "$(items household list)" 甲类 "a county rewords the kinds of household and the states of insurance"
is "$(classes)" "$usual" "which changes no category of the roll"
cp "$top/rules/system/schema.yaml" rules/system/
shouwang rules reload >>import.log 2>&1
# These places were created by name, so their codes do not begin with that of their parent.
for area in 平川县:4:3 大溪镇:4:3 石桥村:2:1; do
    IFS=: read -r place persons households <<<"$area"
    is "$(shouwang household export --area "$place" --format json | jq '.items | length')" "$persons" "the roll of $place"
    is "$(shouwang household list --area "$place" --format json | jq '.items | length')" "$households" "its households"
done
is "$(shouwang report month --area 平川县 --format csv)" "$(shouwang report month --format csv)" "the county's monthly report"

for format in xlsx csv; do
    shouwang household export --format $format >again.$format
    is "$(shouwang event import again.$format 2>&1 | tee -a import.log | tail -1)" "0 stored, 4 known already, 0 refused" \
        "importing it as $format stores nothing"
done
shouwang household export --format xlsx >after.xlsx
is "$(cells after.xlsx)" "$before" "and the roll is unchanged"

printf 'type,subject,group,phone\nregistry.household,household/000421,桥头,13900000007\n' >events.csv
shouwang event import events.csv 2>>import.log
like "$(shouwang household to-enter --format csv)" "自然村 桥头, 户联系电话 13900000007" "corrected facts have to be"
{
    shouwang household set 000421 --wages 7000 --business 0 --property 0 --transfers 500
    shouwang household set-member 100000123456 --member 200000000002 --left died
    shouwang household set --area 柳湾村 --name 唐有福 --idno 610999197011080154
} >>import.log 2>&1
is "$(items household to-enter | jq -r .kind.name | xargs)" "died corrected added joined" "and so has what the forms record"
is "$(items household list | jq 'select(.household.id == "000421") | .facts.income_12m.amount')" 7500 "the form's four parts add up to the income"
shouwang household export --format csv >own.csv
sed '/赵五/s/柳湾村,/&河东/' own.csv >edited.csv
shouwang event import edited.csv 2>>import.log
is "$(items household to-enter | jq -r .kind.name | xargs)" "died corrected corrected added joined" \
    "our own export ticks nothing off, and a cell that was edited in it has to be typed in too"
sed '/赵五/s/柳湾村,/&无/' own.csv >restored.csv
shouwang event import restored.csv 2>>import.log
is "$(items household to-enter | jq -r .kind.name | xargs)" "died corrected added joined" "unless it is changed back"
cat >typed.csv <<END
县,乡,村,户编号,人编号,姓名,证件号码,与户主关系,户类型,监测对象类别,人均纯收入,工资性收入,生产经营性收入,财产性收入,转移性收入,自然村,户联系电话
平川县,大溪镇,石桥村,100000123456,200000000001,张三,610999195001010014,户主,脱贫户,脱贫不稳定户,8123.45,,,,,,13900000001
平川县,大溪镇,柳湾村,000421,,李四,610999198001010018,户主,一般农户,边缘易致贫户,7500,7000,0,0,500,桥头,13900000007
平川县,大溪镇,柳湾村,000423,200000000005,唐有福,610999197011080154,户主,一般农户,,,,,,,,
END
shouwang event import typed.csv 2>>import.log
is "$(items household to-enter)" "" "the next national export ticks it all off"

# The id of 李四 is his first identity number, and that of 唐有福 is a local one.
local_id=$(items household list | jq -r '.household.id | select(startswith("LS"))')
printf '%s\n' type,subject,household,idno registry.person,person/610999198001010018,000421,610999197001010013 \
    "registry.person,person/$local_id,000423,610999195807070059" >events.csv
shouwang event import events.csv 2>>import.log
numbers() { items household to-enter | jq -r '.cells_to_enter[] | select(.label | test("号")) | .imported_value, .registered_value' | xargs; }
corrections="610999198001010018 610999197001010013 610999197011080154 610999195807070059"
is "$(numbers)" "$corrections" "corrected identity numbers have to be typed in"
sed s/桥头/桥尾/ typed.csv >old-numbers.csv
shouwang event import old-numbers.csv 2>>import.log
is "$(numbers)" "$corrections" "an export with the old numbers does not bring them back"
is "$(items household export | jq -r '.["姓名"]' | grep -c '李四\|唐有福')" 2 "and registers nobody twice"
stop_daemon
shouwang db verify >>import.log 2>&1
ok $? "the database is intact"
rm "$work/data/shouwang.snapshot"
start_daemon || exit 1
is "$(numbers)" "$corrections" "and the same list"
is "$(db 'select body from event' | grep -raE "${corrections// /|}" - "$work/data")" "" "no number is stored in clear"
sed 's/610999198001010018/610999197001010013/; s/610999197011080154/610999195807070059/' typed.csv >new-numbers.csv
shouwang event import new-numbers.csv 2>>import.log
is "$(items household to-enter)" "" "an export with the new numbers ticks them off"

# The daemon prints a long roll in batches. Without the daemon, the tool prints it at once.
{
    echo 县,乡,村,户编号,姓名,证件号码,与户主关系,家庭住址
    seq 5000 5999 | sed 's/.*/平川县,大溪镇,柳湾村,&,钱六,,户主,/'
    echo 平川县,大溪镇,柳湾村,6000,孙七,,户主,河边第一家
} >more.csv
shouwang event import more.csv 2>>import.log
shouwang household export --format csv >long.csv
shouwang household export --format xlsx >long.xlsx
is "$(wc -l <long.csv)" 1006 "a long roll has one heading and every person"
like "$(head -1 long.csv)" 家庭住址 "and a column that only its last row fills"
stop_daemon
is "$(shouwang household export --format csv | timeless | cksum)" "$(timeless <long.csv | cksum)" "it is the same in batches"
shouwang household export --format xlsx >whole.xlsx
is "$(cells long.xlsx | cksum)" "$(cells whole.xlsx | cksum)" "also as a workbook"
done_testing
