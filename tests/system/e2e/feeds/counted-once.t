#!/bin/bash
# A bill counts once and in its newest version, whatever the order of its tables and their keys.
. "$(dirname "$0")/../lib.sh"
cd "$work" || exit 1

idno=(- $(perl -e 'for (1 .. 21) { my ($n, $s) = (sprintf("61099919710923%03d", $_), 0);
    $s = ($s + $_) * 2 % 11 for split //, $n; print $n, substr("10X98765432", $s, 1), "\n" }'))
write_config
sed -i "s/^intake: {/&feeds: {医保局: [{token_sha256: \"$(printf yibao | sha256sum | cut -c-64)\", until: 2099-12-31}]}, /" "$SHOUWANG_CONFIG"
small_county
echo id,household,name,idno >county/persons.csv
for n in {1..20}; do # 21 is a stranger
    echo "F$n,610999101201,冯$n,none,4,60000,false" >>county/households.csv
    echo "Q$n,F$n,冯$n,${idno[n]}" >>county/persons.csv
done
start_daemon && shouwang event import --quiet county 2>setup.log || exit 1
shouwang upload save-layout 无单号 '{"event":"medical.bill","columns":{"subject.idno":"号码","time":"出院日","fields.self_paid":"自付","fields.total":"总额","fields.kind":"类别"}}' >>setup.log || exit 1

rows() { for row; do echo "${idno[${row%%,*}]},2026-10-09,${row#*,}"; done; }
numbered() { echo CERTNO,SETL_TIME,PSN_PAY,SETL_ID,VALI_FLAG,MED_TYPE && rows "$@" | sed 's/$/,21/'; } # PERSON,YUAN,KEY,VALID…
keyless() { echo 号码,出院日,自付,总额,类别 && rows "$@" | sed 's/$/,住院/'; }                          # PERSON,YUAN,TOTAL…
import() { cat >"$1.csv" && shouwang event import "$1.csv" "${@:2}" 2>import.log; }
post() { curl -s -o answer -w '%{http_code}' -H 'Authorization: Bearer yibao' -H 'Content-Type: text/csv' --data-binary @- "http://127.0.0.1:$http_port/events${1:-}"; }
is_done() { [ "$(shouwang upload show "$1" --wait --format json | jq -r .state.name)" = done ]; }
subscribe() { # subscribe [LAYOUT] <CSV
    cat >read.csv
    wait_for is_done "$(shouwang upload send --subscription "${1:-结算}" --feed "${1:-医保局-国家平台}" --key "k$BASHPID" --name r.csv --confirm \
        --size "$(stat -c%s read.csv)" --data "$(base64 -w0 read.csv)" --format json | jq .upload)"
}
costs() { # costs FAMILY…: prints the yuan that the rules count
    for n; do shouwang explain "F$n" --rule hospital_bills --format json; done |
        jq '.explained_rules[0].terms[0].left_side.quantity' | xargs
}
listed() { db "select count(*) from rejected where ended = 0"; }

# ---- older versions ------------------------------------------------------------------------------
numbered 1,960,A,1 | post >status && numbered 1,96000,A,1 | post >status
is "$(numbered 1,960,A,1 | post) $(jq .outdated answer) $(costs 1) $(listed)" "202 1 96000 0" "a repeated request does not undo a correction"
numbered 2,41000,B,1 3,700,C,0 4,500,D,1 | import 结算20261130
stop_daemon KILL && rm -f data/*snap*
start_daemon
numbered 2,4100,B,1 3,700,C,1 4,500,D,0 5,300,E,1 | import 结算20261031
is "$(costs 2 3 4 5)" "41000 0 500 300" "a table with an earlier date only adds rows"
is "$(grep -c '3 rows are older' import.log) $(listed)" "1 1" "it says so, and lists the row that would have raised costs"
numbered 2,39000,B,1 3,700,C,1 | import 结算20261205
numbered 2,41000,B,1 | post '?as_of=2026-12-08' >status
is "$(costs 2 3)" "41000 700" "a later table can go back to an earlier amount"
numbered 3,700,C,0 | post >status
is "$(costs 3)" 700 "an old void does not come back"
numbered 20,8,H,1 | post >status && numbered 20,5,H,1 | post >status
numbered 20,8,H,1 | post '?as_of=2026-12-16' >status
is "$(costs 20)" 8 "a table is later also if nothing has happened since the last one"
numbered 17,12,G,1 | import 结算20261210
numbered 17,73000,G,1 | post '?as_of=2026-12-09' >status
is "$(costs 17)" 73000 "a later date on the county's file does not hide the department's higher amount"

# ---- tables without settlement numbers -----------------------------------------------------------
keyless 6,17000, 7,800, 8,60, 8,90, | import 十月
keyless 6,12500, 7,45, 7,800, 8,75, 8,60, | import 累计
is "$(costs 6 7 8)" "12500 845 135" "a cumulative table corrects the rows that it lacks, and adds to those that it has"
shouwang event import 十月.csv 2>import.log
is "$(costs 6 7 8)" "12500 845 135" "the earlier table then changes nothing"
shouwang event retract 累计.csv --by 王芳 --reason 报错了 >retract.log 2>&1
is "$(costs 6 7 8)" "17000 800 150" "retracting the correction restores the earlier bills"
keyless 9,9000,31000 10,5000, 11,5000, | import 甲院
before=$(listed)
keyless 9,6400,31000 10,2000, | import 乙院
is "$(costs 9 10) $(($(listed) - before))" "6400 7000 1" "an equal total shows a correction; a doubtful row counts and is listed"
keyless 11,3300, | import 更正 --dry-run
like "$(cat import.log)" "1 rows may be stored already" "the preview asks"
keyless 11,3300, | import 更正 --corrects
is "$(costs 11)" 3300 "and the answer makes it one bill"
numbered 11,3300,K,1 5,300,E2,1 | import 有单号
is "$(costs 11 5)" "3300 600" "a bill that gets a number counts once, and two numbers are two bills"
keyless 18,52000, 19,30, | post >status
before=$(listed)
keyless 18,140, 19,30, | post >status
is "$(costs 18) $(($(listed) - before))" "52140 1" "a small bill does not replace a large one just because two tables overlap"

# ---- from files to a subscription ----------------------------------------------------------------
numbered 12,34000,J1,1 13,210,J2,1 14,48000,J3,1 15,55,J4,1 21,11000,J5,1 | import 手工
steps() { db "select count(*) from step join cases using (number) where household = 'F12'"; }
before=$(steps)
table() { numbered 14,6500,${1}3,1 12,34000,${1}1,1 13,210,${1}2,1 13,210,${1}6,1 15,55,${1}7,1 15,55,J4,1 21,11000,${1}5,1; }
table S | subscribe
is "$(costs 12 13 14 15)" "34000 420 6500 110" "each row of a read takes over at most one bill of the files"
is "$(steps) $((before > 0))" "$before 1" "and a case does not notice"
is "$(items case list | jq -r 'select(.household.id == "F14") | .state.name')" open "a lower amount under a new key ends no serious case by itself"
shouwang event import 手工.csv 2>import.log
table T | subscribe
is "$(costs 12 13 14 15)" "34000 420 6500 110" "neither the file again nor regenerated keys add anything"
printf '%s\n' id,household,name,idno "Q21,F16,冯甲,${idno[21]}" | import persons
is "$(costs 16)" 11000 "a stranger's bill counts once too"
table T | sed s/T1,1/T1,0/ | subscribe
is "$(costs 12)" 0 "the department can void a bill under its new number"

# ---- a subscribed table that is replaced by a wrong one ------------------------------------------
layout() { shouwang upload save-layout "$1" "{\"event\":\"$2\",\"columns\":{$3}}" >>setup.log; }
open_cases() { items case list | wc -l; }
replace() { # replace LAYOUT TABLE RIGHT WRONG: prints how many of the cases end
    local cases

    "$2" "$3" | subscribe "$1"
    cases=$(open_cases)
    wait_for_next_second && "$2" "$4" | subscribe "$1"
    echo $((cases - $(open_cases)))
}
{ echo id,area,name,kind,members_n,income_12m,house_lived && printf 'W%s,610999101201,卫,unstable,2,24000,true\n' 1 2; } | import households
grades() { echo 户号,鉴定日,等级 && printf "%s,2026-12-07,$1\n" W1 W2; }
layout 鉴定 house.inspect '"subject.household":"户号","time":"鉴定日","fields.grade":"等级"'
is "$(replace 鉴定 grades D A)" 0 "changed grades in a table without keys end no serious case"
incomes() { echo 户号,核定日,收入 && printf "%s,2026-12-07,$1\n" F6 F16; }
layout 收入 income.year '"subject.household":"户号","time":"核定日","key":"户号","fields.amount":"收入"'
is "$(replace 收入 incomes 24000 2400000)" 0 "nor do changed statements"
outages() { echo 村名,停水日,编号 && printf "石桥村,$1,%s\n" 1 2; }
layout 断水 water.outage '"subject.area":"村名","time":"停水日","key":"编号"'
is "$(replace 断水 outages 2026-10-20 2026-12-14)" 0 "nor do changed rows that name a village"

# ---- a date in words -----------------------------------------------------------------------------
collapse() { printf '%s\n' 身份证号,受灾日期,损毁程度 "${idno[20]},$1,倒塌" | import 倒房; }
collapses() { db "select count(*) from event where kind = 1 and body like '%house.lost%' and body not like '%import.hold%'"; }
collapse 12月28日
is "$(collapses)" 0 "a day without a year is refused unless it is recent"
collapse 12月13日深夜
is "$(items case list --level red | grep -c '"F20"')" 1 "a collapse counts although its date lacks the year"
collapse 2026年12月13日傍晚 && collapse 2026-12-13
is "$? $(collapses)" "0 1" "and is the same one when the date is written out"

shouwang db verify >verify.log 2>&1
ok $? "the log gives the same state"
done_testing
