#!/bin/bash
# Tables as hospitals and schools keep them: a patient's number on several bills, refunds in a
# mapped layout, dates without a year, and a roll on which only some pupils have left.
. "$(dirname "$0")/../lib.sh"
cd "$work" || exit 1

read -ra idno < <(echo - "$(perl -e 'for (1 .. 14) { my ($n, $s) = (sprintf("61099920130611%03d", $_), 0);
    $s = ($s + $_) * 2 % 11 for split //, $n; print $n, substr("10X98765432", $s, 1), "\n" }' | xargs)")
write_config
clock_at "2026-12-15 10:00"
small_county
echo id,household,name,idno >county/persons.csv
for n in {1..14}; do
    echo "F$n,610999101201,苗$n,none,4,52000,false" >>county/households.csv
    echo "Q$n,F$n,苗$n,${idno[n]}" >>county/persons.csv
done
start_daemon && shouwang event import --quiet county 2>setup.log || exit 1
printf '%s\n' id,name,phone XQ,秦主任,13800138077 >cadres.csv
printf '%s\n' id,name,leader,role TQ,县专班,XQ,county >teams.csv
printf '%s\n' id,area,team AQ,610999000000,TQ >assignments.csv
shouwang event import --quiet cadres.csv teams.csv assignments.csv 2>>setup.log || exit 1
columns='"subject.idno":"号码","time":"出院日","fields.self_paid":"自付"'
shouwang upload save-layout 有号 "{\"event\":\"medical.bill\",\"columns\":{$columns,\"key\":\"病案号\"}}" >>setup.log
shouwang upload save-layout 无号 "{\"event\":\"medical.bill\",\"columns\":{$columns}}" >>setup.log

layout=有号 caption=
write() { # write KEY,PERSON,DATE,YUAN…
    local row key person rest

    [ -z "$caption" ] || echo "$caption,,,"
    echo 病案号,号码,出院日,自付
    for row; do
        IFS=, read -r key person rest <<<"$row"
        echo "$key,${idno[person]},$rest"
    done
}
import() { write "$@" >卫生院.csv && shouwang event import 卫生院.csv --feed "$layout" 2>import.log; }
costs() { # costs FAMILY…: prints the yuan that the rules count
    for n; do shouwang explain "F$n" --rule hospital_bills --format json; done |
        jq '.explained_rules[0].terms[0].left_side.quantity' | xargs
}
questions() { items review list | jq -r "select(.kind.name == \"same_record\" and .state.name == \"waiting\") | $1"; }
answer() { shouwang review "$1" "$(questions .review)" --by XQ --reason 问过医院 >answer.log 2>&1; }

# ---- one number, several stays -------------------------------------------------------------------
import A,1,2026-10-06,27000 && import A,1,2026-11-19,450
like "$(costs 1) $(questions .summary)" "27450 苗1在2026-10-06的医疗费结算27000元，和苗1在2026-11-19" "another day and amount count too, and a person is asked"
answer decline
stop_daemon KILL && rm -f data/*snap* && start_daemon
import A,1,2026-10-06,27000 && import A,1,2026-11-19,450
is "$(costs 1) $(questions .review)" "27450 " "sent again, both are repeats"
import A,1,2026-11-19,500 && import A,1,2026-10-07,27000
is "$(costs 1) $(questions .review)" "27500 " "only the amount, or only the day, corrects each by itself"
import A,1,2026-11-25,-500
is "$(costs 1)" 27000 "and a refund finds its own"
import B,2,2026-10-06,9000 && import B,2,2026-10-16,900 && answer approve && import B,2,2026-10-06,9000
is "$(costs 2) $(questions .review)" "900 " "if they are one bill, the later table stays"
import C,3,2026-10-06,9000 && write C,3,2026-10-16,800 >更正.csv
shouwang event import 更正.csv --feed 有号 --corrects 2>import.log
is "$(costs 3) $(questions .review)" "800 " "a table that is declared a correction replaces"
import D,4,2026-10-06,9000 && import D,4,2026-10-08,-2000 && import D,4,2026-10-07,9000 && import D,4,2026-11-20,2600
is "$(costs 4)" 9600 "a partial refund stays with its own stay"
import G,14,2026-10-06,9000 && import G,14,2026-11-10,700 G,14,2026-11-11,-700
import G,14,2026-11-10,700 G,14,2026-11-11,-700
is "$(costs 14)" 9000 "a later stay that its table refunds leaves the earlier one"
import H,11,2026-10-06,2000 && import H,11,2026-11-10,700 H,11,2026-11-11,-300
is "$(costs 11)" 2400 "also if it is refunded in part"

# ---- refunds in a mapped layout ------------------------------------------------------------------
import E,5,2026-11-03,33000 E,5,2026-11-04,-33000
is "$(costs 5) $(db "select count(*) from cases where household = 'F5'")" "0 0" "a refund cancels its bill"
layout=无号
import ,6,2026-11-03,33000 ,6,2026-11-04,-33000 ,7,2026-11-03,33000 ,7,2026-11-05,-32000 ,8,2026-11-03,7000
is "$(costs 6 7 8) $(db "select count(*) from cases where household in ('F6', 'F7')")" "0 1000 7000 0" "also without numbers, and in part"
shouwang event import 卫生院.csv --feed 无号 2>import.log && import ,8,2026-11-09,-7000
is "$(costs 6 7 8)" "0 1000 0" "once only, and from a later table"

# ---- dates without a year ------------------------------------------------------------------------
import ,9,11月21日,640
like "$(cat import.log)" "lacks the year" "a refusal says that the year is missing"
caption=2026年第四季度结算
import ,9,11月21日,640 ,10,12月28日,640
is "$(costs 9 10)" "640 0" "the caption gives the year, but no day in the future"

# ---- a school's roll -----------------------------------------------------------------------------
printf '%s\n' 身份证号,就读情况 "${idno[13]},在读" "${idno[12]},已辍学" >在校.csv
shouwang event import 在校.csv --feed 教育局-学籍 2>import.log
is "$(db "select household from cases where household in ('F13', 'F12')")" F12 "a roll's column of attendance is its status"
printf '%s\n' 身份证号,辍学日期,辍学原因 "${idno[13]},2026-12-15,厌学" >离校.csv
shouwang event import --dry-run 离校.csv >preview.log 2>&1
like "$(shouwang upload preview "$(items upload list | jq .upload | head -1)" --format json | jq -r '.items[] | "\(.consequences[].name) \(.detail)"')" \
    "reported 新增苗13的“疑似辍学”2026-12-15" "a preview names a record that will alert only later"

# ---- one file, read twice ------------------------------------------------------------------------
notified() { shouwang upload show "$(items upload list | jq .upload | head -1)" --format json | jq .notified.case_count; }
printf '%s\n' 号码,出院日,自付,门诊号码 "${idno[3]},2026-12-01,52000,${idno[10]}" "${idno[3]},2026-12-02,41000,${idno[9]}" >两栏.csv
shouwang event import 两栏.csv --feed 无号 2>import.log
clock_at "2026-12-15 15:00"
shouwang upload save-layout 门诊 '{"event":"medical.bill","columns":{"subject.idno":"门诊号码","time":"出院日","fields.self_paid":"自付"}}' >>setup.log
shouwang event import 两栏.csv --feed 门诊 2>import.log
is "$(notified)" 2 "the second reading reports its own alerts"
done_testing
