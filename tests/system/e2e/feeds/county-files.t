#!/bin/bash
# A county starts from an empty installation with the files that it really has: the national export, a
# staff list and a year of insurance lists. No file or column is renamed, and the first alert goes out.
# Then refused rows are listed, exported and corrected, and places are found in an existing register.
. "$(dirname "$0")/../lib.sh"
samples=$top/tests/data/layouts
luo=610999195804120110 he=610999196107300225 tang=610999197011080154

start_sink
(umask 077 && echo pw >"$work/password")
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
write_config
clock_at "2026-12-21 10:00"
start_daemon
take() { shouwang event import "$@" 2>&1; }
counts() { take "$@" | tail -1; }
logged() { items household list | jq -r "$1" | sort | tr '\n' ' '; }
open_rows() { items event rejected | jq -r "$1" | sort | tr '\n' ' '; }

# ---- the first day -------------------------------------------------------------------------------
cp "$samples/国家系统.csv" "$work/（自定义）监测对象信息.csv"
cp "$samples/干部名单.csv" "$work/人员(1).csv"
is "$(counts "$work/（自定义）监测对象信息.csv")" "5 stored, 0 known already, 0 refused" "the national export loads as it is"
is "$(logged .household.id)" "5700000101 5700000102 5700000103 " "as three households"
is "$(counts "$work/人员(1).csv")" "6 stored, 0 known already, 0 refused" "so does the staff list"
is "$(counts "$work/（自定义）监测对象信息.csv" "$work/人员(1).csv")" "0 stored, 11 known already, 0 refused" "again, both change nothing"
sed s/户联系电话/户联糸电话/ "$samples/国家系统.csv" >"$work/typed.csv"
like "$(take --dry-run "$work/typed.csv" | grep "columns not read")" 户联糸电话 "a trial names a column that is not read"

titles=结算ID,原结算ID,人员姓名,证件号码,结算时间,医疗类别,医疗费总额,个人支付金额
for month in 1 2 3 4 5 6 7 8 9 10 11 12; do
    printf '%s\nK%s,,何秀兰,%s,2026-%s-05 09:00:00,11,60,20\n' $titles $month $he $month >"$work/导出$month.csv"
done
echo "K13,,罗长贵,$luo,2026-12-18 09:00:00,23,150000,90000" >>"$work/导出12.csv"
is "$(counts "$work"/导出*.csv)" "13 stored, 0 known already, 0 refused" "and a year of settlement lists"
wait_for grep -q 13900000201 "$work/sink.jsonl"
ok $? "the first alert reaches the cadre whom the staff list assigns by village and head"
is "$(items case list | jq -r 'select(.level.name == "red") | .household.id')" 5700000101 "about the family with the large bill"

# ---- refused rows --------------------------------------------------------------------------------
cat >"$work/补报.csv" <<END
$titles
R1,,唐有福,$tang,2026年12月,11,200,200
R2,,唐有福,${tang%4}5,2026-12-02,11,30,10
R3,,唐有福,$tang,2026-12-03,11,30,1O
R4,K99,唐有福,$tang,2026-12-04,11,-30,-10
R5,K1,何秀兰,$he,2026-12-04,11,-60,-20
K2,,何秀兰,$he,2026-02-05 09:00:00,11,60,20
合计,,,,,,230,200
END
out=$(LANGUAGE=zh_CN take "$work/补报.csv")
like "$out" "共 6 行：存入 2 条，重复 1 条，被拒绝 3 条" "every row is accounted for"
like "$out" "跳过 1 行" "and so is the total"
is "$(open_rows .event_id)" "补报.csv:2 补报.csv:3 补报.csv:4 补报.csv:5 " "refused rows and the reversal without a bill are listed"
is "$(LANGUAGE=zh_CN shouwang event rejected --format csv | sed 1d | grep -c '[a-z]_[a-z]\|idno\|upload\|medical')" 0 "without internal codes"
like "$(open_rows .detail)" 2026年12月 "an unreadable date is quoted"
take "$work/补报.csv" >/dev/null
is "$(open_rows .event_id | wc -w)" 4 "the same file again adds no entries"
is "$(cat "$work"/data/shouwang.db* | grep -a -c "${tang%4}5")" 0 "the database holds no cell in the clear" 

number() { items event rejected | jq -r "select(.event_id == \"补报.csv:$1\") | .number"; }
like "$(shouwang event correct "$(number 4)" 个人支付金额=十几 2>&1)" "column 个人支付金额: an amount is expected" "a wrong correction is refused"
like "$(shouwang event correct "$(number 3)" 医疗费总额=31 2>&1)" "check digit" "also by the daemon"
shouwang event correct "$(number 4)" 个人支付金额=10 2>/dev/null
ok $? "one row is corrected in place"
echo 'months: true' >>"$work/rules/feeds/医保局-国家平台.yaml"
like "$(shouwang event retry "$(number 2)")" "1 taken" "another is retried once the layout allows a month"
shouwang event refused-rows >"$work/退回.csv"
like "$(cat "$work/退回.csv")" "$titles,原行号,拒收原因" "the rest is exported under its own titles"
like "$(cat "$work/退回.csv")" "R2,,唐有福,=\"${tang%4}5\",2026-12-02,11,30,10,3," "with its cells"
sed -i "s/${tang%4}5/$tang/; s/K99/R3/" "$work/退回.csv"
is "$(counts "$work/退回.csv")" "2 stored, 0 known already, 0 refused" "corrected, it is imported"
is "$(open_rows .event_id)" "" "which closes its entries"
sed -i "s/${tang%4}5/$tang/; s/,1O/,10/; s/K99/R3/" "$work/补报.csv"
is "$(counts "$work/补报.csv")" "0 stored, 6 known already, 0 refused" "all are the rows of the corrected original"

printf '姓名,手机号,角色,村,户主姓名\n甲,13900000301,信息员,柳湾村,\n乙,13900000302,信息员,无此村,\n' >"$work/信息员.csv"
out=$(take "$work/信息员.csv")
like "$out" ":2: several places are called 柳湾村" "a place is not guessed"
like "$out" ":3: no place in the register is called 无此村" "nor does a staff list create one"

# A later staff list lacks somebody. Staff of other roles and of other townships are not missed.
omitted() { take "$1" | sed -n 's/.*still responsible: //p; s/.* \([0-9]*\) staff are not in this table.*/\1/p' | xargs; }
IFS=, read -r town village < <(items household list | jq -r 'select(.household.id == "5700000101") | .township_name + "," + .area.name')
printf '姓名,手机号,角色,乡镇,村\n丙,13900000303,管护员,%s\n丁,13900000304,管护员,%s\n' "$town,$village" "$town,$village" >"$work/管护员.csv"
take "$work/管护员.csv" >/dev/null
sed -i '$d' "$work/管护员.csv"
is "$(omitted "$work/管护员.csv")" "1 丁（13900000304） $village" "staff who vanish from a list are named"
grep -v 马立新 "$samples/干部名单.csv" >"$work/少一人.csv"
is "$(omitted "$samples/干部名单.csv")|$(omitted "$work/少一人.csv" | cut -d' ' -f1)" "|1" "also a cadre who has only households"

# A phone changes hands, once after its holder has got a new one, and once while he still has it.
keepers() { printf '姓名,手机号,角色,乡镇,村\n' && printf "%s,管护员,$town,$village\n" "$@"; }
phones() { items staff list | jq -r "select(.name | test(\"^[$1]\$\")) | .name + .phone[8:]" | LC_ALL=C sort | xargs; }
shouwang staff set 13900000303 --phone 13900000305 >/dev/null 2>&1
keepers 丙,13900000305 戊,13900000303 >"$work/换号.csv"
is "$(counts "$work/换号.csv"), $(phones 丙戊)" "1 stored, 1 known already, 0 refused, 丙305 戊303" "a number's next holder is another person"
keepers 己,13900000305 >"$work/换人.csv"
like "$(take "$work/换人.csv")" "姓名或名称：丙 → 己" "a known number under a new name is pointed out"
is "$(phones 丙己)" 丙305 "and waits for confirmation"

# Each list has one good row, and two whose corrections must replace neither it nor each other.
duties() { items staff list | jq -r "select(.name | test(\"^[$1]\$\")) | $2" | xargs; }
printf '姓名,手机号,结对户编号\n' >"$work/结对.csv"
printf '%s,5700000103\n' 子,13900000401 丑,402 寅,403 >>"$work/结对.csv"
keepers 卯,13900000404 辰,405 巳,406 >"$work/护路.csv"
take "$work/结对.csv" "$work/护路.csv" >/dev/null
for row in 结对.csv:3=402 结对.csv:4=403 护路.csv:3=405 护路.csv:4=406; do
    shouwang event correct "$(open_rows "select(.event_id == \"${row%=*}\") | .number" | xargs)" "手机号=13900000${row#*=}" 2>/dev/null
done
is "$(duties 卯辰巳 '.posts != []')" "true true true" "corrected rows of a staff list take vacant posts"
is "$(duties 子丑寅 .household_count)" "1 1 1" "and leave a household its other cadre"

printf '号码,日期,花费\n%s,2026-12-01,5\n' $tang >"$work/卫生院.csv"
take "$work/卫生院.csv" >/dev/null
upload=$(items upload list | jq -r 'select(.name == "卫生院.csv") | .upload')
is "$(shouwang upload columns "$upload")" "号码、日期、花费" "an unknown table shows its columns"
shouwang upload layout '{"event":"medical.bill","columns":{"subject.idno":"号码","time":"日期",
    "fields.self_paid":"花费","fields.kind":{"value":"门诊"}}}' >"$work/rules/feeds/卫生院.yaml"
is "$(shouwang upload retry "$upload" --format json >/dev/null; shouwang upload show "$upload" --wait --format json | jq .stored_count)" 1 "and loads once they are matched"

# ---- tables that a clerk has typed ---------------------------------------------------------------
typed() { printf '%s\n' "$@" >"$work/手填.csv" && take "$work/手填.csv"; }
places() { shouwang workbench map --format json | jq ".area_totals | length"; }
before=$(places)
typed 乡镇,村,户编号,姓名,身份证号码,与户主关系 白水镇,新桥村,T1,冯德福,610999195503040010,户主 >/dev/null
confirm_upload # its village is new
like "$(typed 姓名,手机号,职务,乡镇,村,结对户 王建国,13900000901,帮扶责任人,白水镇,新桥村,冯德福)" \
    "1 stored, 0 known already, 0 refused" "everyday titles name a township and a cadre's households"
out=$(typed 村,户编号,姓名,证件号码,与户主关系 新桥村,T2,冯建军,610999195603040034,户主 \
    无名村,T3,冯长贵,610999195803040071,户主)
like "$out" "1 stored, 0 known already, 1 refused" "without its township, only a known village is taken"
like "$out" "无名村 is not in the register; name its township too" "the other row says what is missing"
is "$(($(places) - before))" 1 "and its village does not become a township"

# ---- one row for each household ------------------------------------------------------------------
members_of() { shouwang household show "$1" --format json | jq '.means.family_members | length'; }
like "$(typed "id,head's name,township,village,members,yearly income" T1,冯德福,白水镇,新桥村,1,9000 T5,孟庆山,白水镇,新桥村,2,30000)" \
    "2 stored, 0 known already, 0 refused" "the README's register is recognised"
typed 乡镇,村,户号,姓名,身份证号,与户主关系 白水镇,新桥村,T5,孟庆山,610999197006070031,户主 >/dev/null
is "$(members_of T1) $(members_of T5)" "1 1" "a head who is in both kinds of register is one person, in either order"
like "$(typed 户编号,户主姓名,乡镇,村,年收入,倒房间数 T5,孟庆山,白水镇,新桥村,30000,3)" "which list is this?" "a table that says more is not taken for a register"
families=$(logged .household.id | wc -w)
like "$(typed 序号,所属乡镇,所属村,户主,身份证号,年收入 1,白水镇,新桥村,孟庆山,610999197006070031,31000 2,白水镇,新桥村,韦桂花,610999197506070054,20000)" \
    "2 stored, 0 known already, 0 refused" "a family can be given by its head's identity number"
typed 乡镇,村,户编号,姓名,身份证号,与户主关系 白水镇,新桥村,T6,韦桂花,610999197506070054,户主 >/dev/null
is "$(($(logged .household.id | wc -w) - families)) $(members_of T6)" "1 1" "it is registered once, and gets its national number later"
like "$(typed 户主证件号码,姓名,联系人电话,帮扶开始时间,帮扶结束时间 610999197506070054,韩志强,13900000902,20190101,20231231 \
    610999197506070054,苏晓梅,13900000903,20240101,)" "1 stored, 1 known already, 0 refused" "a pairing of the past changes nothing"

# ---- a county that has its register already ------------------------------------------------------
small_county
printf 'id,household,name,idno\nP1,H100421,张三,610999195001010014\nP2,H100422,李四,610999194803120026\n' >"$work/county/persons.csv"
printf 'P10,H100422,王小军,61099920000101001844\nP11,H100422,王小兰,61099920010101002344B1\n' >>"$work/county/persons.csv"
take "$work/county/areas.csv" >/dev/null
confirm_upload # it brings a second county
like "$(counts "$work/county")" ", 0 refused" "the numbers of disability cards are taken"
cp "$top/tests/data/workbooks/national-register.xlsx" "$work/监测对象信息.xlsx"
is "$(counts "$work/监测对象信息.xlsx")" "2 stored, 0 known already, 0 refused" "the national export as a workbook"
like "$(items household list --area 610999101201 | jq -r .household.id)" 5700000001 "finds its village by name"
cat >"$work/医保局12月.csv" <<END
结算ID,证件号码,结算日期,总费用,统筹基金支出,基金支付总额,个人现金支付,个人账户支付,账户共济支付金额,医疗类别,是否有效,是否冲销
S1,610999195001010014,2026-12-01,30000,17000,17000,9000,3000,1000,普通住院,是,否
S2,610999194803120026,2026-12-01,30000,17000,17000,13000,0,0,普通住院,否,是
S3,61099919600101001944,2026-12-01,90000,40000,40000,50000,0,0,转外诊治住院,是,否
END
out=$(take "$work/医保局12月.csv")
like "$out" "2 stored, 0 known already, 0 refused" "a bureau's settlement list"
like "$out" "1 rows are skipped, the first in line 3: 是否有效 is 否" "without its void bill"
like "$(shouwang explain H100421 --all | tr -d ,)" 13000 "three columns are added"
like "$(shouwang explain 5700000001 --all | tr -d ,)" 50000 "a bill under a disability card's number counts"
bill() { printf '结算ID,证件号码,结算日期,总费用,基金支付总额,医疗类别,是否有效\nS3,610999196001010019,2026-12-01,90000,40000,住院,否\n'; }
bill >"$work/作废.csv"
take "$work/作废.csv" >/dev/null
is "$(shouwang explain 5700000001 --all | tr -d , | grep -c '= 50000')" 0 "until a later list calls it void"
done_testing
