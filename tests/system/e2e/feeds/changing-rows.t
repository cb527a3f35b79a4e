#!/bin/bash
# Rows that change, in files, in posts and in a subscription's reads, with CSV alone.
# ROWS sets the size of the large table.
. "$(dirname "$0")/../lib.sh"
cd "$work" || exit 1

idno=(- $(perl -e 'for (1 .. 60) { my ($n, $s) = (sprintf("61099919680412%03d", $_), 0);
    $s = ($s + $_) * 2 % 11 for split //, $n; print $n, substr("10X98765432", $s, 1), "\n" }'))
write_config
sed -i "s/^intake: {/&feeds: {医保局: [{token_sha256: \"$(printf yibao | sha256sum | cut -c-64)\", until: 2099-12-31}]}, /" "$SHOUWANG_CONFIG"
small_county
echo id,household,name,idno >county/persons.csv
for n in {1..55}; do # 56 and above are strangers
    echo "F$n,610999101201,冯$n,unstable,1,20000,true" >>county/households.csv
    echo "Q$n,F$n,冯$n,${idno[n]}" >>county/persons.csv
done
start_daemon && shouwang event import --quiet county 2>setup.log || exit 1

declare -A table
row() { table[$1]="$1,${idno[$2]},${4:-2026-12-08},21,$3,${5:-1},${6:-}"; } # row ID PERSON YUAN [DAY VALID ORIGINAL]
csv() { echo SETL_ID,CERTNO,SETL_TIME,MED_TYPE,PSN_PAY,VALI_FLAG,INIT_SETL_ID && printf '%s\n' "${table[@]}"; }
costs() { # costs FAMILY…: prints the yuan that the rules count
    for n; do shouwang explain "F$((base + n))" --rule hospital_bills --format json; done |
        jq '.explained_rules[0].terms[0].left_side.quantity' | xargs
}
answer() { jq -rc "$1" answer; }
logged() { db "select count(*) from event where kind = 1"; }
restart() { stop_daemon KILL; rm -f data/*snap*; start_daemon; }
send() { # send [JSON MEMBERS] <CSV: hands over a read as the reader does
    local at=0 key=k$((++reads))-$RANDOM$BASHPID

    cat >read.csv
    while :; do
        echo "{\"subscription\":\"${subscription:-${layout:-结算}}\",\"feed\":\"${layout:-医保局-国家平台}\",\"key\":\"$key\",\"name\":\"r.csv\",${1-\"confirm\":true,}
            \"size\":$(stat -c%s read.csv),\"offset\":$at,\"data\":\"$(tail -c+$((at + 1)) read.csv | head -c180000 | base64 -w0)\"}" |
            curl -s --unix-socket data/control.reader -H 'Content-Type: application/json' -d@- -o answer http://localhost/api/v1/upload/send
        at=$(answer 'select(.state.name // "" | test("ing$|queued")), select(.state.name == "ready" and .is_confirmed) | .received_bytes')
        [ -n "$at" ] || return 0
    done
}
post() { curl -s -o answer -w '%{http_code}' -H 'Authorization: Bearer yibao' -H "Content-Type: ${1:-text/csv}" --data-binary @- "http://127.0.0.1:$http_port/events?as_of=${dated:-}"; }
by_file() { csv >"结算$((++files)).csv" && shouwang event import ${dated:+--as-of "$dated"} "结算$files.csv" 2>import.log; }
by_post() { csv | post >status; }
by_read() { csv | send; }
retract() { shouwang event retract "结算$1.csv" --by 王芳 --reason 报错了 >>retract.log 2>&1; }
files=0 reads=0 base=0

# ---- the eleven situations, on each route ----------------------------------------------------------
for route in file post read; do
    table=()
    bill() { row "$route$1" $((base + $2)) "${@:3}"; }
    bill both 12 18000 && by_file
    bill new 1 18000 && bill void 2 18000 && bill refunded 3 18000 && bill raised 4 180 && bill lowered 5 18000
    bill year 6 18000 2024-12-08 && bill deleted 7 18000 && bill again 8 18000 && bill moved 9 18000
    by_$route
    is "$(costs {1..12})" "18000 18000 18000 180 18000 0 18000 18000 18000 0 0 18000" "$route: rows count once"
    bill void 2 18000 "" 0 && bill again 8 18000 "" 0 && bill refund 3 -18000 "" 1 ${route}refunded
    bill raised 4 18000 && bill lowered 5 1800 && bill year 6 18000 && bill moved 10 18000 && bill late 11 18000 2026-11-02
    unset "table[${route}deleted]"
    by_$route
    [ $route = read ] && by_read && deleted=0 || deleted=18000 # only a read is known to be complete
    # An unconfirmed file leaves a moved bill with its first family too, until a person answers.
    is "$(costs {1..12})" "18000 0 0 18000 1800 18000 $deleted 0 $deleted 18000 18000 18000" "$route: changed rows correct the records"
    restart
    bill again 8 18000 && bill raised 4 180 && bill refund2 1 -1800 "" 1 ${route}lowered
    wait_for_next_second && dated=2026-12-16 by_$route
    is "$(costs 8 3 4)" "18000 0 180" "$route: after a restart, a row is valid again, and another has its first amount"
    is "$(costs 1 5)" "18000 0" "$route: a refund finds a corrected bill, even under another person"
    base=$((base + 12))
done
base=0

# ---- reads ---------------------------------------------------------------------------------------
open_rows() { db "select count(*) from rejected where ended = 0"; }
metric() { curl -s "http://127.0.0.1:$http_port/metrics" | sed -n "s/^shouwang_$1.* //p"; }
row readnew 25 待查 && by_read
is "$(costs 25) $(open_rows)" "18000 1" "a row that becomes unreadable is listed, and is not taken for deleted"
before="$(logged) $(metric 'inputs_total{result="rejected"')"
by_read && by_read
is "$(logged) $(metric 'inputs_total{result="rejected"')" "$before" "an unchanged table logs and lists nothing"
is "$(items upload list | grep -c r.csv) $(ls data/uploads | grep -c "^$(answer .upload).file")" "1 0" "only the last read is kept, without its file"
row readnew 25 18000 && by_read
is "$(open_rows)" 0 "correcting the row closes its entry"

row readnew 25 5 && by_file
like "$(costs 25) $(grep -c subscribes import.log)" "18000 1" "a file does not overwrite a subscribed row"
csv | send ""
is "$(costs 25) $(answer '[.state.name, .preview.stored_count]')" '18000 ["ready",1]' "nor does a dry run"
row readnew 25 18000
retract $((files - 1))
is "$? $(costs 36)" "0 18000" "retracting a file leaves the row that the subscription has too"
twice() { cat >twice.csv && send "$@" <twice.csv && send "$@" <twice.csv; }
csv | grep -v readnew | twice '"confirm":true,"since":"2026-12-09",'
is "$(costs 25) $(answer .missing_count)" "18000 0" "a row before the window is not absent"
csv | grep -v readlate | twice
is "$(costs 35) $(answer .missing_count)" "18000 0" "nor is the oldest, which may have been purged"
csv | head -1 | twice
is "$(costs 25 35) $(answer .state.name)" "18000 18000 done" "an emptied table takes nothing back"

recent='"confirm":true,"recent":true,'
row fresh 37 700 && csv | grep -v readnew | send
is "$(costs 37 25) $(answer .missing_count)" "700 18000 1" "during a reload new rows count, and so do missing ones"
csv | send "$recent" && csv | grep -v readnew | send
is "$(costs 25)" 18000 "a read that has the row in between starts the count again"
csv | grep -v readnew | twice "$recent"
is "$(costs 25) $(answer .missing_count)" "18000 1" "hourly reads neither retract it nor forget it"
before="$(status_of .county.open_case_count)"
restart && csv | grep -v readnew | send
is "$(costs 25) $(status_of .county.open_case_count)" "0 $before" \
    "the second long read retracts it, also after a restart, and its case waits for a person"
by_read
is "$(costs 25) $(status_of .county.open_case_count)" "18000 $before" "if it comes back, it counts again"

csv | cut -d, -f1-5,7 | send
like "$(costs 26) $(answer .error)" "0 the table no longer has the column 有效标志" "a lost column alters no figure"
send '"confirm":true,"error":"no route to host",' </dev/null
restart
is "$(metric subscription_up) $(($(metric subscription_last) > 0))" "0 1" "a failed read shows in the metrics, also after a restart"
like "$(shouwang feed list)" "no route to host" "and in the list of feeds, with its reason"

row small 56 90 && row large 57 26000 && by_read
is "$(answer '[.unregistered_count, .pending_count]') $(metric subscription_up)" "[1,1] 1" "a stranger's small bill is counted, and a large one stored"
row large 57 24000 && by_read
printf '%s\n' id,household,name,idno "Q56,F38,冯甲,${idno[56]}" "Q57,F39,冯乙,${idno[57]}" >persons.csv
shouwang event import persons.csv 2>>setup.log && by_read
is "$(costs 38 39)" "90 24000" "once they are registered, each bill counts in its last version"

for family in F33 F28; do # their bills were corrected, but only a person ends their cases
    number=$(items case list | jq "select(.household.id == \"$family\") | .case")
    shouwang case act "$number" not_true --by C2
    shouwang household erase $family --by 孙主任 --reason 本人申请 --yes
done >erase.log 2>&1
by_read
is "$(costs 34) $(answer '[.stored_count, .unregistered_count, .refused_count]')" "18000 [0,1,0]" "erasure: no row comes back, and one that had moved away counts once"

seven() { for n in {46..52}; do row "many$n" "${4:-$n}" "${@:1:3}"; done && by_read; } # seven YUAN [DAY VALID PERSON]
seven 19000
before=$(status_of .county.open_case_count)
row meanwhile 53 70 && seven 19000 "" 1 59
is "$(costs 46 53) $(status_of .county.open_case_count)" "0 70 $before" \
    "many rows that move to a stranger end no case"
seven 19000 && seven 19000 "" 0
is "$(costs 46) $(status_of .county.open_case_count)" "0 $before" "nor do many voided rows, which stop counting at once"
seven 900 && seven 950
is "$(costs 46) $(answer .state.name)" "950 done" "many raised rows count at once"
csv | sed s/^many47// | twice
is "$(costs 47) $(answer '[.refused_count, .missing_count]')" "950 [1,0]" "a row that loses its key keeps its bill"
csv | sed "1a many48,${idno[48]},2026-12-08,21,3,1," | grep -v meanwhile | twice
is "$(costs 48 53) $(answer .refused_count)" "950 0 1" "a duplicate key keeps the current version, and delays no deletion"
row many49 49 950 "" 0 && by_read
is "$(costs 49) $(answer .retracted_count)" "0 1" "a voided row counts as retracted"

list() { echo 身份证号,保障人口 && for n; do echo "${idno[n]},${covered:-1}"; done; }
layout=民政局-低保
list {1..27} {34..55} | send && before=$(logged) && wait_for_next_second
is "$(answer '[.stored_count, .refusals]')" "[49,[]]" "a list is read"
list {1..27} {34..55} | send
is "$(logged)" "$before" "and logs nothing while it is unchanged"
list {2..27} {34..55} | send
is "$(answer '[.retracted_count, .missing_count]')" "[1,0]" "an entry that it omits ends"
covered=2 list 2 | send
is "$(answer '[.stored_count, .retracted_count, .missing_count]')" "[1,0,47]" "unless it omits very many"
wait_for_next_second && covered=2 list 2 | send
is "$(answer '[.retracted_count, .missing_count]')" "[47,0]" "which takes a second long read"

houses() { printf '%s\n' 户主身份证号,灾种,受灾日期,损毁程度 "${idno[54]},洪涝,2026-12-02,一般损坏" "$@"; }
layout=应急局-倒损住房
houses "${idno[55]},地震,2026-12-13,倒塌" "${idno[60]},地震,2026-12-13,倒塌" | send && houses | twice
is "$(answer .retracted_count) $(items case list | grep -c '"F55"')" "1 1" "an absent collapse keeps its case"
is "$(items event pending | grep -c house.lost)" 1 "and an unregistered family's stays pending"
layout=

large() { csv && seq "${ROWS:-3000}" | awk -v all="${idno[*]:46:10}" '{ split(all, id); print "L" $1 "," id[1 + $1 % 10] ",2026-12-01,11,1,1," }'; }
large | send && large | send
is "$(answer '[.state.name, .stored_count, .retracted_count]')" '["done",0,0]' "every row of a large table is recognised"

# ---- files and posts -----------------------------------------------------------------------------
table=()
for yuan in 100 200 400; do row thrice 40 $yuan && by_file; done
retract $((files - 1))
is "$? $(costs 40)" "0 400" "retracting the second of three versions leaves the third"
retract $files && restart
is "$(costs 40)" 100 "and retracting that too brings back the first"
row thrice 41 100 && by_file && retract $files
is "$(costs 40 41)" "100 0" "a retracted move is undone for both families"
row thrice 41 65 2026-12-03 && by_file
is "$(costs 40 41)" "100 65" "another bill with a known key counts too"
table=()
row crossed 42 900 && row crossed-refund 43 -900 "" 1 crossed && by_post
is "$(cat status) $(answer .refused) $(costs 42)" "202 0 0" "a refund of the same amount finds its bill under somebody else"
is "$(list 1 | post)" 400 "a feed cannot post another department's table"

cloud() { echo "{\"specversion\":\"1.0\",\"source\":\"yibao\",\"type\":\"medical.bill\",$1,\"data\":{\"kind\":\"inpatient\",\"self_paid\":60}}" | post application/json >status; }
before=$(open_rows)
cloud '"id":"c1","subject":"person/Q44"' && cloud '"id":"c3","reverses":"later","subject":"person/Q44"'
cloud '"id":"c2","reverses":"c1","subject":"person/Q45"'
is "$(open_rows)" $((before + 1)) "so is an event that reverses another family's, but not one that is only early"

# ---- doubtful refunds, and a stranger's sum ------------------------------------------------------
table=() base=12
for n in 1 2 3 4; do row whole$n 14 $((10 ** (n - 1) * 2)); done
row voided 14 -2 "" 0 whole1 && row part 14 -5 "" 1 whole2 && row unclear 14 150 "" 1 whole3
row back 14 -2000 "" 1 whole4 && row anew 14 3000 "" 1 whole4
row voided2 15 -700 "" 0 && row own 15 700 "" 1 own && row zero 15 80 "" 1 0 && by_post
is "$(costs 2 3) $(answer .refused)" "3217 780 1" "only a valid refund takes from the bill that it names"
table=()
row part 15 -30 "" 1 own && row full 15 -80 "" 1 zero && by_post
is "$(costs 3) $(answer .refused)" "670 0" "also if the bill came in an earlier table"

table=() base=0
row early 2 640 2026-11-11 && row unnamed 2 -640 2026-12-04 && row rebilled 2 640 2026-12-06
for n in 1 2 3; do row often$n 58 4000 && row seldom$n 59 4000 "" $((n > 1)); done
subscription=补充 by_read
is "$(answer '[.pending_count, .unregistered_count]')" "[3,2]" "a stranger's valid bills are stored if their sum is large"
csv | grep -v early | subscription=补充 send '"confirm":true,"since":"2026-12-01",'
is "$(costs 2) $(answer .state.name)" "640 done" "a refund whose bill lies before the window takes no later one"

# ---- a bill that is settled again ------------------------------------------------------------------
news() { db "select count(*) from step where kind in ('raised', 'withdrawn', 'cause')"; }
subscription=重结 settled=0
for route in file post read; do
    table=()
    row ${route}first 3 $((70000 + ++settled)) && by_$route
    before="$(($(costs 3) - 900)) $(news)"
    row ${route}back 3 -$((70000 + settled)) 2026-12-11 1 ${route}first && row ${route}second 3 $((69100 + settled)) 2026-12-11
    by_$route && by_$route
    is "$(costs 3) $(news)" "$before" "$route: a bill that is settled again counts once, and is no news"
done

shouwang db verify >verify.log 2>&1
ok $? "the log gives the same state"
done_testing
