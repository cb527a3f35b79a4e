#!/bin/bash
# Exports lists as workbooks and as CSV: codes stay what they are, and no cell is a formula.
. "$(dirname "$0")/../lib.sh"

write_config
start_daemon || exit 1
cd "$work" || exit 1
printf 'code,name,parent\n610999000000,平川县,\n610999101000,=1+1,610999000000\n610999101201,石桥村,610999101000\n' >areas.csv
cat >households.csv <<END
id,area,name,kind,members_n
100000123456,610999101201,孙七,unstable,4
000421,610999101201,周八,unstable,3
3-12,610999101201,吴九,unstable,12
610999195001010014,610999101201,郑十,unstable,1
END
shouwang event import areas.csv 2>import.log && shouwang event import households.csv 2>>import.log
ok $? "four households are registered"

cells() { "$build/tests/system/e2e/cells" "$1" | jq -c '.[2:]' | xargs -d '\n'; }
roll_cells() { cells "$1" | jq -c '[.[0, 4, 6]]' | xargs -d '\n'; }
part() { perl -MIO::Uncompress::Unzip=unzip -e 'unzip $ARGV[0] => "-", Name => $ARGV[1]' "$@"; }
roll='["HOUSEHOLD","TOWNSHIP","MEMBERS"] ["100000123456","=1+1",4] ["000421","=1+1",3] ["3-12","=1+1",12] ["610999195001010014","=1+1",1]'

is "$(shouwang household list --format csv | tail -4 | cut -d, -f1,5,7 | tr -d '\r' | xargs -d '\n')" \
    "=\"100000123456\",'=1+1,4 =\"000421\",'=1+1,3 =\"3-12\",'=1+1,12 =\"610999195001010014\",'=1+1,1" \
    "CSV guards codes and disarms formulas"
shouwang household list --format xlsx >roll.xlsx
is "$(roll_cells roll.xlsx)" "$roll" "a workbook has codes as text and counts as numbers"
sheet=$(part roll.xlsx xl/worksheets/sheet1.xml)
like "$sheet" 'ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"' "its heading is frozen"
like "$sheet" '<col min="1" max="1" width="20.7' "its first column fits 18 digits"
is "$(grep -c '<f[ >]' <<<"$sheet")" 0 "and it has no formula"

fetch() { control -o got.xlsx -w '%{http_code} %{content_type}' "http://localhost/api/v1/$1"; }
becomes "200 application/vnd.openxmlformats-officedocument.spreadsheetml.sheet" \
    "HTTP serves the list as a workbook" fetch 'household/list?format=xlsx'
is "$(roll_cells got.xlsx)" "$roll" "with the same cells"

hostile='<r></r></is><f>1</f><r></r>'
label() { shouwang token create "$1" --area 610999000000 --days 3 --label "$2" >/dev/null 2>>import.log; }
label hostile "$hostile"
wait_for prints 200 eval "fetch 'token/list?format=xlsx' | cut -c1-3"
like "$(cells got.xlsx)" "\"$hostile\"" "XML in a text stays text"
like "$(fetch 'case/show?case=999&format=xlsx')" "404 application/problem+json" "an error is no workbook"
like "$(shouwang rules reload --format xlsx 2>&1)" "only the result of a query" "nor is the outcome of a command"

# Creates the token NAME with a LABEL, and fetches the list as a workbook.
list_with() { label "$@" && shouwang token list --format xlsx >got.xlsx; }
is_xml() { python3 -c 'import sys, xml.dom.minidom as x; x.parse(sys.stdin.buffer)' 2>>import.log; }
list_with odd $'病\xef\xbf\xbf\xef\xbf\xbe\x01_x0041_了'
part got.xlsx xl/worksheets/sheet1.xml | is_xml
ok $? "characters that XML forbids leave the sheet well-formed"
like "$(part got.xlsx xl/worksheets/sheet1.xml)" "_x005F_x0041_了" "and a text that looks like an escape stays as it is"
list_with digits 12345
until=$(items token list | jq -r .until | uniq)
like "$(cells got.xlsx)" ',"12345",' "the field's type decides between number and text"
like "$(part got.xlsx xl/worksheets/sheet1.xml)" "<v>$(($(date -ud "$until" +%s) / 86400 + 25569))</v>" "and a date is a date"

# A long export is printed in batches of 64 KiB of JSON, and these rows fill several.
{
    echo id,area,name,address
    seq -f 'L%g,610999101201,王五,' 1000 1998
    echo L1999,610999101201,王五,槐树巷七号
} >households.csv
shouwang event import households.csv 2>>import.log
wait_for prints 200 control -o long.csv -w '%{http_code}' 'http://localhost/api/v1/household/export?format=csv'
is "$(grep -oP 'L\d+(?=,王五,)' long.csv)" "$(seq -f L%g 1000 1999)" "a long export has every row once, with its name"
is "$(grep -n 户编号 long.csv | cut -d: -f1)" 1 "under one heading"
is "$(sed -n '1p;$p' long.csv | tr -d '\r' | awk -F, '{ print $(NF - 1) }' | xargs)" "家庭住址 槐树巷七号" "which has a column that only the last row fills"
is "$(awk -F, '{ print NF }' long.csv | uniq | wc -l)" 1 "and all rows have the same columns"
is "$(items household list | jq -r 'select(.head_name == "王五") | .household.id')" "$(seq -f L%g 1000 1999)" "so has a long list as JSON"
wait_for prints 200 control -o long.json -w '%{http_code}' 'http://localhost/api/v1/household/list'
is "$(cat long.json)" "$(shouwang household list --format json)" "which is the same document over HTTP"
printf 'id,area,name\nL-the-last-and-longest-id,610999101201,赵六\n' >households.csv
shouwang event import households.csv 2>>import.log
is "$(shouwang household list | grep -oP '^L.*?(?=王五|赵六)' | awk '{ print length }' | uniq -c | xargs)" "1001 27" \
    "a long table is aligned for its last row"

# ---- a list as a spreadsheet is an export --------------------------------------------------------

seq 130 | sed "s|.*|$(event 'w&' visit.done 'household/W&' '{}')|" | shouwang event publish - 2>>import.log
token_for() { shouwang token create "$1" --area 610999000000 --days 1 --allow "$2" 2>>import.log | grep -o 'sw[a-z]*_[^ ]*' | head -1; }
ask() { curl -s -o got.xlsx -w '%{http_code}' -H "Authorization: Bearer $1" "http://127.0.0.1:$http_port/api/v1/$2"; }
named=$(token_for named 'event pending')
matched=$(token_for matched 'case *')
is "$(ask "$named" event/pending) $(jq '.items | length' got.xlsx)" "200 100" "JSON comes in pages"
is "$(ask "$named" 'event/pending?format=csv') $(grep -c household/W got.xlsx)" "200 130" "CSV has every row"
is "$(ask "$named" 'event/pending?format=xlsx') $("$build/tests/system/e2e/cells" got.xlsx | wc -l)" "200 131" "and so has a workbook"
is "$(ask "$named" 'event/pending?format=csv&limit=5')" 400 "neither can be cut"
shouwang event pending --format csv >running.csv
recorded() { items audit list viewed --subject export/pending | wc -l; }
becomes 3 "every export is recorded, also the operator's" recorded
is "$(ask "$matched" case/list) $(ask "$matched" 'case/list?format=csv')" "200 403" "a pattern does not let a token export"
stop_daemon
is "$(shouwang event pending --format csv)" "$(cat running.csv)" "the same CSV can be had while the daemon is down"
done_testing
