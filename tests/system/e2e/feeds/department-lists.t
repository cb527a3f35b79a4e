#!/bin/bash
# Tests the import of departments' lists:
#   - a GB18030 table with title and footer rows is imported, and its bad rows (one in a hundred)
#     are reported by line and can be exported;
#   - importing a list again counts once, even if the daemon is killed in the middle;
#   - a year-to-date list replaces the previous one.
. "$(dirname "$0")/../lib.sh"
use_overlay # a bill over a fixed line must open a case at once
rows=${ROWS:-20000}

write_config
small_county
for n in {1..200} {1001..3000}; do echo "H9$n,610999101201,户$n,none,3,60000,true"; done >>"$work/county/households.csv"
printf 'id,household,name,idno\nP1,H100421,张三,11010519491231002X\nP2,H100422,李四,440524188001010014\n' >"$work/county/persons.csv"
for n in {1..200} {1001..3000}; do echo "Q$n,H9$n,人$n,"; done >>"$work/county/persons.csv"
sed -i 's/^subject: .*/subject: {person: 人员编号}/' "$work/rules/feeds/医保局.yaml"
start_daemon
ok $? "the daemon runs"
shouwang event import "$work/county"
ok $? "a registry loads"

month_end() { # month_end ROWS MARK: prints a list in UTF-8; every hundredth row is bad
    perl -e '
        my ($rows, $mark) = @ARGV;
        my @bad = (["1.1E+17", "2026/3/5", "500"], ["Q3", "3月", "500"], ["Q3", "2026/3/5", "5x"], ["Q7", "2036/3/5", "5"]);
        print "平川县2026年3月住院结算清单,,,,,,,\n,,,,,,单位：元,\n";
        print "序号,姓名,人员编号,医疗类别,结算日期,医疗总费用,个人负担,结算单号\n";
        for my $n (1 .. $rows) {
            my ($id, $day, $paid) = ("Q" . (1001 + $n % 2000), "2026/3/" . (1 + $n % 28), 10 + $n % 90);
            $paid += 500 if $n % 2000 < 100; # so that these families get a case
            ($id, $day, $paid) = @{$bad[$n / 100 % 4]} if $n % 100 == 50;
            print "$n,人$n,$id,", ($n % 2 ? "普通住院" : "门诊"), ",$day,\"1,200.50\",$paid,$mark$n\n";
        }
        print "合计,,,,,24000,9000,\n制表人：王五,,,审核：赵六,,,,\n";' "$1" "$2"
}
sums() { grep -o '[0-9]* stored, [0-9]* known already, [0-9]* refused' "$1" | tail -1; }

# ---- a month end ---------------------------------------------------------------------------------

bad=$((rows / 100))
list="$work/医保局3月.csv"
month_end "$rows" JS | iconv -f UTF-8 -t GB18030 >"$list"
shouwang event import "$list" 2>"$work/import.txt"
is $? 1 "bad rows are reported by the exit code"
is "$(sums "$work/import.txt")" "$((rows - bad)) stored, 0 known already, $bad refused" "all good rows are in"
like "$(cat "$work/import.txt")" "GB18030, commas, titles in line 3" "encoding, separator and header are reported"
is "$(grep -c "3月.csv:[0-9]*: " "$work/import.txt")" "$bad" "every bad row is reported by its line"
like "$(grep "3月.csv:53:" "$work/import.txt")" "column 人员编号: Excel has turned a long number into 1.1E+17" "with column and reason"
like "$(grep "3月.csv:353:" "$work/import.txt")" "2036-03-05" "the daemon's reasons too"
like "$(cat "$work/import.txt")" "shouwang event refused-rows" "and the way to get them"
shouwang event refused-rows >"$work/退回.csv"
is "$(wc -l <"$work/退回.csv")" $((bad + 1)) "all of them are exported"
like "$(sed -n 2p "$work/退回.csv")" '50,人50,1.1E+17,门诊,="2026/3/5","1,200.50",500,JS50,53,column' "with its line and the reason behind its cells"
is "$(db "select count(*) from event where body like '%table/医保局%'")" $((rows - bad)) "the log has as many events"

shouwang event import "$list" 2>"$work/import.txt"
is "$(sums "$work/import.txt")" "0 stored, $((rows - bad)) known already, $bad refused" "the same list again changes nothing"

sed -e 's/1\.1E+17/Q50/; s/,3月,/,2026-03-09,/; s/,5x,/,5,/; s,2036/3/5,2026/3/9,' "$work/退回.csv" >"$work/医保局3月补.csv"
shouwang event import "$work/医保局3月补.csv" 2>"$work/import.txt"
ok $? "the kept rows, corrected, go in"
is "$(sums "$work/import.txt")" "$bad stored, 0 known already, 0 refused" "all of them"
like "$(shouwang event refused-rows 2>&1)" "no such refused row" "and none is left to export"

sed -e "s/Q50,/Q777,/; s/,JS/,WS/; 2q" "$work/医保局3月补.csv" >"$work/医保局3月等.csv"
shouwang event import "$work/医保局3月等.csv" 2>"$work/import.txt"
ok $? "who is not registered yet stops no row"
like "$(cat "$work/import.txt")" "1 rows: 1 stored (1 of them pending until registration), 0 known" "and is reported"
like "$(shouwang event pending)" "person/Q777" "and the list of those that wait has it"

printf 'PK\003\004..xl/workbook.xml' >"$work/医保局4月.csv"
shouwang event import "$work/医保局4月.csv" 2>"$work/import.txt"
is $? 1 "half a workbook is refused whatever its name"
like "$(cat "$work/import.txt")" "the file is damaged or incomplete" "with the reason"
printf '%%PDF-1.4' >"$work/四月.pdf"
shouwang event import "$work/四月.pdf" 2>"$work/import.txt"
is $? 1 "so is what is no table"
like "$(cat "$work/import.txt")" "it is a PDF" "with what to do, not which feed to name"
shouwang event import --feed 医保 "$list" 2>"$work/import.txt"
like "$(cat "$work/import.txt")" "no feed 医保; there are " "an unknown feed is reported with those that there are"

# ---- the example in the manual -------------------------------------------------------------------

block() { awk -v want="$1" '/^```/ { on = on ? 0 : substr($0, 4) == want && !seen[want]++; next } on' "$top/daemon/doc/manual/feeds/layouts.md"; }
mkdir "$work/page"
block csv | iconv -f UTF-8 -t GB18030 >"$work/page/医保局3月.csv"
cp "$work/rules/feeds/医保局.yaml" "$work/first-layout.yaml"
block yaml >"$work/rules/feeds/医保局.yaml"
shouwang event import "$work/page/医保局3月.csv" 2>"$work/import.txt"
is "$(sums "$work/import.txt")" "2 stored, 0 known already, 2 refused" "the page's example does what the page says"
like "$(cat "$work/import.txt")" "医保局3月.csv:7: column 个人负担: " "with its reasons"
shown=$(block console | sed -n 's/^医保局3月.csv:\([0-9]*\):.*/\1/p' | tr '\n' ' ')
is "$(sed -n 's/.*3月.csv:\([0-9]*\):.*/\1/p' "$work/import.txt" | tr '\n' ' ')" "$shown" "in the lines it shows"

is "$(db "select count(*) from event where body like '%feed.batch.closed%'")" 0 "no batch is reported where none is declared"
shouwang event refused-rows >"$work/page/退回.csv"
echo "batch: true" >>"$work/rules/feeds/医保局.yaml"
sed -i 's/JS00/BS00/' "$work/page/医保局3月.csv"
shouwang event import "$work/page/医保局3月.csv" "$work/page/医保局3月.csv" "$work/page/退回.csv" 2>"$work/import.txt"
is "$(sums "$work/import.txt")" "2 stored, 2 known already, 6 refused" "a batch is no row"
is "$(db "select json_extract(body, '$.subject'), json_extract(body, '$.data.rows') from event where body like '%feed.batch.closed%'")" "feed/医保局|4" "it is reported once, when its rows are in"

# A list that repeats rows of the previous list, or one of its own rows, is not reported as short.
{ sed '6,$d' "$work/page/医保局3月.csv"; sed -n '5{s/BS002/BS009/;p;p}' "$work/page/医保局3月.csv"; } >"$work/page/医保局4月.csv"
shouwang event import "$work/page/医保局4月.csv" 2>"$work/import.txt"
is "$(sums "$work/import.txt")" "1 stored, 3 known already, 0 refused" "a list with rows of the one before"
is "$(status_of '.feeds[] | select(.feed == "医保局") | .troubles | length')" 0 "is whole"

sed -i 's/self_paid:/self_payed:/' "$work/rules/feeds/医保局.yaml"
shouwang rules check "$work/rules" >"$work/check.txt"
is $? 1 "a mistake in a feed's file is found with the rules'"
like "$(cat "$work/check.txt")" "feeds/医保局.yaml:11:3: error: medical.bill has no field self_payed; did you mean self_paid?" "with its place"

# ---- replacing lists: monthly year-to-date totals ------------------------------------------------

last=$(($(county_date +%Y) - 1))
year_list() { # year_list DAY ROW…: writes the totals paid up to that day
    printf '证件号码,截止日期,年初至今自付\n' >"$work/page/累计$1.csv"
    for row in "${@:2}"; do echo "${row%,*},$last-$1,${row#*,}" >>"$work/page/累计$1.csv"; done
    shouwang event import --feed 累计 "$work/page/累计$1.csv" 2>"$work/import.txt"
}
stored_case() { items case list --all | jq "select(.household.id == \"$1\") | .$2"; }
case_of() { db "select round($(stored_case "$1" score), 2)"; }
cat >"$work/rules/feeds/累计.yaml" <<'END'
feed: 医保局
event: medical.year
subject: {person: [证件号码]}
time: [截止日期]
key: [证件号码]
batch: true
fields: {self_paid: {header: 年初至今自付}}
END
perl -0pi -e 's/\nevents:\n/\nevents:\n  medical.year: {label: 年初至今自付, feed: 医保局, replaces: year, fields: {person: {type: person}, self_paid: {type: money, label: 自付}}}\n/' "$work/rules/system/schema.yaml"
cat >"$work/rules/year.yaml" <<'END'
rules:
  - rule: year_bills
    label: 一年自付过线
    category: health
    sms: 医疗支出过线
    when: medical.year.within(days(800)).sum(self_paid) >= 18000
    score: medical.year.within(days(800)).sum(self_paid) / 750
    message: "自付{{medical.year.within(days(800)).sum(self_paid)}}元"
END
sed -i 's/self_payed:/self_paid:/' "$work/rules/feeds/医保局.yaml"
activations() { grep -c 'component=rules msg="active"' "$work/daemon.log"; }
before=$(activations)
shouwang rules reload >"$work/reload.txt" 2>&1 && wait_for prints $((before + 1)) activations
ok $? "rules about a list that replaces become active"
mkdir "$work/more"
for table in households persons; do head -1 "$work/county/$table.csv" >"$work/more/$table.csv"; done
for n in 301 302; do
    echo "H9$n,610999101201,户$n,none,3,60000,true" >>"$work/more/households.csv"
    echo "Q$n,H9$n,人$n," >>"$work/more/persons.csv"
done
shouwang event import "$work/more"
year_list 02-28 Q301,18000 Q302,19000
ok $? "the list of February goes in"
is "$(case_of H9301) $(case_of H9302)" "24.0 25.33" "and raises two cases"
year_list 03-31 Q301,21000
is "$(case_of H9301)" "28.0" "March replaces February: 21 000, not 39 000"
is "$(shouwang case show "$(stored_case H9301 case)" --format json | jq '.causes[0].points')" 28 \
    "the cause is shown with today's points, though no step records them"
is "$(case_of H9302)" 25.33 "a file takes nobody away by itself"
shouwang event import --feed 累计 "$work/page/累计03-31.csv" --whole villages 2>/dev/null
shouwang upload confirm "$(items upload list | jq -s '.[0].upload')" >/dev/null 2>&1
wait_for sh -c "[ \"\$(sqlite3 -readonly '$work/data/shouwang.db' \"select score from cases where household = 'H9302'\")\" = 0.0 ]"
ok $? "who is not in the whole list is taken away"
like "$(db "select group_concat(kind) from step where number = (select number from cases where household = 'H9302')")" "unlisted" "with the reason in the case"
year_list 02-28 Q301,18000 Q302,19000
is "$(sums "$work/import.txt")" "0 stored, 2 known already, 0 refused" "February again is known already"
year_list 01-31 Q301,50000
is "$(sums "$work/import.txt") $(case_of H9301)" "1 stored, 0 known already, 0 refused 28.0" "January, late, changes nothing"
year_list 04-30 Q301,24000 Q302,1x
is "$(case_of H9301) $(case_of H9302)" "32.0 0.0" "a list with a bad row is not whole yet"
like "$(status_of '.feeds[] | select(.feed == "医保局") | .troubles | tostring')" "short" "which is shown as the feed's trouble"

# ---- killed in the middle ------------------------------------------------------------------------

cp "$work/first-layout.yaml" "$work/rules/feeds/医保局.yaml"
month_end "$rows" KS >"$work/医保局5月.csv"
shouwang event import "$work/医保局5月.csv" 2>"$work/import.txt" &
tool=$!
has_begun() { [ "$(db "select count(*) from event where body like '%KS%' or seq > $((rows + 2000))")" -gt 0 ]; }
wait_for has_begun
kill -9 "$daemon_pid"
wait "$daemon_pid" 2>/dev/null
start_daemon
ok $? "the daemon is killed while a list comes in, and started again"
wait $tool
is "$(grep -c 'csv: [0-9]* rows: ' "$work/import.txt")" 1 "the list goes on to its end"
is "$(db "select count(*) from event where body like '%table/医保局%' and body like '%medical.bill%'")" $((6 + rows + rows - bad)) "each row counts once"

stop_daemon TERM
is $daemon_status 0 "a clean end of the daemon"
done_testing
