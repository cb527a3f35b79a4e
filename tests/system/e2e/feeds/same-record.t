#!/bin/bash
# A record is known by what it is: shared numbers, partial refunds, one stay in two tables, names
# that contradict numbers, and refused rows that come in after all.
. "$(dirname "$0")/../lib.sh"
cd "$work" || exit 1

read -ra idno < <(echo - "$(perl -e 'for (1 .. 41) { my ($n, $s) = (sprintf("61099919640217%03d", $_), 0);
    $s = ($s + $_) * 2 % 11 for split //, $n; print $n, substr("10X98765432", $s, 1), "\n" }' | xargs)")
write_config
sed -i "s/^intake: {/&feeds: {医保局: [{token_sha256: \"$(printf yibao | sha256sum | cut -c-64)\", until: 2099-12-31}]}, /" "$SHOUWANG_CONFIG"
small_county
echo id,household,name,idno >county/persons.csv
for n in {1..40}; do # 41 is a stranger
    echo "F$n,610999101201,韩$n,none,4,52000,false" >>county/households.csv
    echo "Q$n,F$n,韩$n,${idno[n]}" >>county/persons.csv
done
start_daemon && shouwang event import --quiet county 2>setup.log || exit 1
printf '%s\n' id,name,phone XQ,秦主任,13800138077 >cadres.csv
printf '%s\n' id,name,leader,role TQ,县专班,XQ,county >teams.csv
printf '%s\n' id,area,team AQ,610999000000,TQ >assignments.csv
shouwang event import --quiet cadres.csv teams.csv assignments.csv 2>>setup.log || exit 1
shouwang upload save-layout 救助 '{"event":"medical.bill","columns":{"subject.idno":"号码","time":"出院日","fields.self_paid":"自付","fields.total":"总额"}}' >>setup.log || exit 1

bills() { # bills KEY,PERSON,DAY,YUAN[,ORIGINAL,VALID,TOTAL,NAME]…
    local row key person day yuan original valid total name

    echo SETL_ID,CERTNO,SETL_TIME,MED_TYPE,PSN_PAY,INIT_SETL_ID,VALI_FLAG,MEDFEE_SUMAMT,PSN_NAME
    for row; do
        IFS=, read -r key person day yuan original valid total name <<<"$row"
        echo "$key,${idno[person]},2026-11-$day,21,$yuan,$original,${valid:-1},$total,$name"
    done
}
files=0
import() { ((++files)) && bills "$@" >"结算$files.csv" && again $files; }
again() { shouwang event import "结算$1.csv" 2>import.log; }
post() { bills "$@" | curl -s -o answer -H 'Authorization: Bearer yibao' -H 'Content-Type: text/csv' --data-binary @- "http://127.0.0.1:$http_port/events"; }
state_is() { [ "$(shouwang upload show "$1" --wait --format json | jq -r .state.name)" = "$2" ]; }
send() { shouwang upload send "$@" --feed 医保局-国家平台 --key "k$RANDOM$BASHPID" --name r.csv --size "$(stat -c%s sent.csv)" --data "$(base64 -w0 sent.csv)" --format json | jq .upload; }
subscribe() { bills "${@:2}" >sent.csv && wait_for state_is "$(send --subscription "$1" --confirm)" "done"; }
review_and_confirm() {
    local upload

    bills "$@" >sent.csv && upload=$(send) && wait_for state_is "$upload" ready
    shouwang upload confirm "$upload" >confirm.log 2>&1 && wait_for state_is "$upload" "done"
}
costs() { # costs FAMILY…: prints the yuan that the rules count
    for n; do shouwang explain "F$n" --rule hospital_bills --format json; done |
        jq '.explained_rules[0].terms[0].left_side.quantity' | xargs
}
questions() { items review list | jq -r "select(.kind.name == \"same_record\" and .state.name == \"waiting\") | $1"; }
answer() { shouwang review "$1" "$(questions .review)" --by XQ --reason 问过医院 >answer.log 2>&1; }
cases() { db "select count(*) from cases where household = 'F$1'"; }
steps() { db "select count(*) from step join cases using (number) where household = 'F$1'"; }
listed() { db "select count(*) from rejected where ended = 0"; }
restart() { stop_daemon KILL; rm -f data/*snap*; start_daemon; }

# ---- one number, several people ------------------------------------------------------------------
import 77,1,09,41000 && post 77,2,09,130 && import 77,3,20,900 77,4,21,650
is "$(costs 1 2 3 4) $(listed)" "41000 130 900 650 0" "other people's bills with a known number all count"
restart
again 2 && again 1 && post 77,2,09,130
is "$(costs 1 2 3 4) $(jq .repeated answer)" "41000 130 900 650 1" "sent again, they are repeats"
import 77,4,21,7000 77,3,20,900,,0 && post 77,2,09,140
is "$(costs 1 2 3 4)" "41000 140 0 7000" "each is corrected and voided by itself"
import R7,4,25,-7000,77
is "$(costs 1 4)" "41000 0" "and refunded"

# ---- a bill that moves ---------------------------------------------------------------------------
import M1,5,03,38000 && post M1,6,03,38000
is "$(costs 5 6) $(cases 6)" "38000 38000 1" "unconfirmed, a moved bill alerts at once and is not yet removed"
like "$(questions .summary)" "韩5在2026-11-03的医疗费结算38000元，和韩6" "a person is asked, in names"
answer approve
is "$(costs 5 6) $(questions .review)" "0 38000 " "one officer's answer removes it"
again $files && restart
is "$(costs 5 6)" "0 38000" "neither the old file nor a restart undoes that"
import M2,7,03,500 && import M2,8,03,500 && answer decline && again $files
is "$(costs 7 8) $(questions .review)" "500 500 " "after the other answer both count, and nobody is asked again"
import M3,9,03,600 && review_and_confirm M3,10,03,600
is "$(costs 9 10) $(questions .review)" "0 600 " "a confirmed preview moves the bill"
import M4,11,03,700 && import M4,12,03,700
shouwang event retract "结算$files.csv" --by 王芳 --reason 报错了 >retract.log 2>&1
is "$(costs 11 12) $(questions .review)" "700 0 " "the question goes with a retracted file"
before=$(listed)
post D1,13,04,29000 && import D1,13,04,290
like "$(costs 13) $(grep -c 'department has sent' import.log)" "29000 1" "an unconfirmed file does not lower the department's own record"
review_and_confirm D1,13,04,290
is "$(costs 13) $(listed)" "290 $before" "a confirmed one does, and the refusal closes"

# ---- partial refunds -----------------------------------------------------------------------------
base=13
for original in named ""; do
    bill() { echo "B$((base + $1)),$((base + $1)),05,44000"; }
    refund() { echo "T$((base + $1)),$((base + $1)),12,-43100,${original:+B$((base + $1))}"; }
    import "$(bill 1)" "$(refund 1)" "$(refund 2)" "$(bill 2)" "$(bill 3)" "$(refund 4)"
    import "$(refund 3)" "$(bill 4)"
    is "$(costs $((base + 1)) $((base + 2)) $((base + 3)) $((base + 4)))" "900 900 900 900" "${original:-unnamed}: a partial refund is deducted in any order"
    is "$(cases $((base + 1))) $(cases $((base + 2))) $(cases $((base + 4)))" "0 0 0" "and a known refund prevents the alert"
    restart
    again $((files - 1)) && again $files && import "$(bill 3)" "$(refund 3)" "$(refund 4)" "$(bill 4)" "$(refund 1)"
    is "$(costs $((base + 1)) $((base + 2)) $((base + 3)) $((base + 4)))" "900 900 900 900" "only once, however the rows come again"
    base=$((base + 4))
done
import B14,14,05,45000 U14,14,13,-400,B14
is "$(costs 14)" 1500 "a corrected bill keeps its refunds, and takes another"
import B40,40,05,9000 && import C40,40,12,8800 T40,40,12,-8700,B40
is "$(costs 40) $(db "select count(*) from step join cases using (number) where household = 'F40' and kind = 'risen'")" "9100 0" \
    "a further bill beside a partial refund raises no level in between"
import B22,22,05,9000 && import B22,22,06,-1000
is "$(costs 22)" 8000 "a refund may have the number of its bill"
shouwang event retract "结算$files.csv" --by 王芳 --reason 报错了 >retract.log 2>&1
is "$(costs 22)" 9000 "retracting the refund restores the bill"
for _ in 1 2; do subscribe 甲表 S1,23,05,36000 S2,23,07,-35500,S1 S3,24,05,36000 S4,24,07,-35400; done
is "$(costs 23 24) $(cases 23) $(cases 24)" "500 600 0 0" "a subscribed table's refunds are deducted too"
import P1,41,05,15000 && import P2,41,08,-14200
printf '%s\n' id,household,name,idno "Q41,F25,韩甲,${idno[41]}" >persons.csv
shouwang event import persons.csv 2>>setup.log && again $files && again $((files - 1))
is "$(costs 25)" 800 "and a stranger's"

# ---- a partial refund that is voided -------------------------------------------------------------
import W1,41,02,30000 W2,41,03,-29000,W1 && refunded=$files
import W2,41,03,-29000,W1,0
is "$(costs 25) $(cases 25)" "30800 1" "a voided refund is given back, and the bill alerts"
shouwang event retract "结算$files.csv" --by 王芳 --reason 报错了 >retract.log 2>&1
is "$(costs 25)" 1800 "retracting the void deducts it again"
again $files && restart
again $files && again "$refunded"
is "$(costs 25)" 30800 "it is given back once, and the older table does not deduct it again"
import B18,18,05,44000 T18,18,12,-43100,,0 T19,19,12,-43100,,0 B19,19,05,44000 T21,21,12,-43100,,0 T0,20,13,-50,,0
is "$(costs 18 19 20 21)" "44000 44000 900 44000" "the same holds for a refund that names no bill, in any order"
for _ in 1 2 3; do subscribe 甲表 S1,23,05,36000 S2,23,07,-35500,S1,0 S3,24,05,36000 S4,24,07,-35400,,0; done
is "$(costs 23 24)" "36000 36000" "and in a subscribed table"

# ---- one stay in two tables ----------------------------------------------------------------------
relief() { printf '%s\n' 号码,出院日,自付,总额 "${idno[$1]},2026-11-$2,$3,$4" >救助.csv && shouwang event import 救助.csv --feed 救助 2>import.log; }
import Z1,26,14,5200,,,23000 && relief 26 11 5200 23000
like "$(costs 26) $(questions .summary)" "10400 韩26在2026-11-11的医疗费结算5200元，和韩26在2026-11-14" "one stay in two tables counts twice only until a person answers"
answer approve && relief 26 11 5200 23000 && again $files
is "$(costs 26) $(questions .review)" "5200 " "and then once, also when the tables come again"
import Z2,27,14,90,,,400 Z4,28,02,3000,,,9000 Z5,28,09,3000,,,9000 && import Z3,27,16,90,,,400
is "$(questions .review)" "" "small bills, and those of one table, raise no question"

# ---- a name that contradicts the number ----------------------------------------------------------
import N1,29,06,33000,,,,韩30 N2,31,06,33000,,,,寒31
is "$(costs 29 30 31) $(items match list | wc -l)" "0 0 33000 1" "another person's name makes a row wait, and a misspelt one does not"
like "$(head -1 import.log)" "1 rows have one person's name" "the result begins with it"
shouwang match accept "$(items match list | jq -r .id)" --person Q30 --by 王芳 >match.log 2>&1 && again $files
is "$(costs 29 30)" "0 33000" "the clerk says whose it is"
printf '%s\n' 姓名,号码,出院日,自付,总额 "韩33,${idno[32]},2026-11-06,28000,60000" >救助.csv
shouwang event import 救助.csv --feed 救助 2>import.log
is "$(costs 32 33)" "0 0" "the same holds for a clerk's own layout"

# ---- a row that moves to another subscribed table ------------------------------------------------
subscribe 乙表 V0,35,01,10 V1,34,08,47000 && before=$(steps 34)
subscribe 乙表 V0,35,01,10 && subscribe 丙表 V1,34,08,47000 && subscribe 乙表 V0,35,01,10 && subscribe 乙表 V0,35,01,10
is "$(costs 34) $(steps 34)" "47000 $before" "a row that moves to another subscribed table alerts once"

# ---- refused rows --------------------------------------------------------------------------------
before=$(listed)
import F1,36,10,待查 F2,37,41,800 F3,38,10,x
restart
post F1,36,10,31000 F2,37,11,800
is "$(($(listed) - before))" 1 "a refusal closes when its row has come in"
relief 39 10 待查 50000
relief 39 10 21000 50000
printf '%s\n' id,area,name,kind,members_n,income_12m G1,610999101201,葛,怪类,3,31000 >households.csv
shouwang event import households.csv 2>import.log
sed -i s/怪类/none/ households.csv && shouwang event import households.csv 2>import.log
is "$(($(listed) - before))" 1 "also without a key, and in the register"
import F2,37,11,待查
shouwang event correct "$(db 'select max(id) from rejected')" PSN_PAY=8000 >correct.log 2>&1
like "$(costs 37) $(grep -c 'has come in since' correct.log)" "800 1" "correcting an old refused row replaces no record"

# ---- an answer about a file that is retracted ----------------------------------------------------
before=$(costs 40)
bills G1,40,03,300 G2,40,23,1 >甲.csv && bills G1,40,03,3000 >乙.csv && bills G1,40,03,300 >丙.csv
for file in 甲 乙 丙; do shouwang event import $file.csv; done 2>import.log
shouwang review approve "$(items review list | jq 'select(.kind.name == "changed_back").review' | sort -n | tail -1)" \
    --by XQ --reason 问过医院 >answer.log 2>&1
is "$(costs 40)" $((before + 301)) "an officer says that a file has changed a bill back"
shouwang event retract 丙.csv --by XQ --reason 导错了 >retract.log 2>&1
becomes $((before + 3001)) "that answer goes with the file" costs 40

shouwang db verify >verify.log 2>&1
ok $? "the log gives the same state"
done_testing
