#!/bin/bash
# Imports the workbooks that users reported, one list in each old format, and hostile files.
. "$(dirname "$0")/../lib.sh"
samples=$top/tests/data/workbooks

write_config
clock_at "2026-12-20 10:00"
cd "$work" || exit 1
mkdir county
printf 'code,name,parent\n610999000000,平川县,\n610999101000,大溪镇,610999000000\n610999101201,石桥村,610999101000\n' >county/areas.csv
printf 'id,area,name,kind,members_n,income_12m\nH1,610999101201,张三,unstable,2,20000\nH2,610999101201,李四,unstable,2,20000\n' >county/households.csv
printf 'id,household,name,idno\nP1,H1,张三,610999195001010014\nP2,H2,李四,610999194803120026\n' >county/persons.csv
start_daemon && shouwang event import county 2>import.log && stop_daemon && cp -a data registered
ok $? "two households are registered"

spent() { # spent HOUSEHOLD: prints its medical costs in yuan
    shouwang explain "$1" --format json | jq '[.explained_rules[] | select(.rule.name == "hospital_bills") | .terms[0].left_side.quantity][0] // 0'
}
# gives FILE WANT NAME: imports the file into a county without bills, since the samples share their
# bill numbers. WANT is the exit status and the costs of both households.
gives() {
    has_ended "$daemon_pid" || stop_daemon
    rm -r data && cp -a registered data && start_daemon
    shouwang event import "$1" 2>>import.log
    is "$? $(spent H1) $(spent H2)" "$2" "$3"
}

gives "$samples/last-cell-empty.xlsx" "0 20000 300" "a row whose last cell is empty is stored"
gives "$samples/empty-text-cell.xlsx" "0 50000 0" "an empty text cell does not make a bill a reversal"
is "$(shouwang explain H1 --format json | jq -r .level.name)" red "so the household is red"
gives "$samples/difference-of-amounts.xlsx" "0 12.31 0" "a computed amount is rounded to the fen"
gives "$samples/escaped-line-break.xlsx" "0 20000 0" "a heading may have a Windows line break"
gives "$samples/zip64.xlsx" "0 20000 0" "a ZIP64 archive is read"
gives "$samples/merged-down.xlsx" "0 29300 0" "a merged identity number applies to all its rows"
gives "$samples/amount-read-wrong.xlsx" "0 300 25000" "an amount is the stored one, not the displayed one"
gives "$samples/merged-down.xls" "0 29300 0" "an old workbook is read in the restricted parser"
iconv -f UTF-8 -t GBK >page.xls <<END
<html><table><tr><th>证件号码<th>医疗类别<th>结算日期<th>个人负担<th>结算单号
<tr><td rowspan=2>610999195001010014<td>住院<td>2026/12/1<td>1,200.50<td>J1
<tr><td>住院<td>2026/12/2<td>800<td>J2</table></html>
END
gives page.xls "0 2000.5 0" "and so is a web page that is named .xls"

refusal() { LANGUAGE=zh_CN shouwang event import "$samples/$1" 2>&1; }
like "$(refusal password.xlsx)" "文件设了打开密码" "a workbook with a password is named as such"
like "$(refusal password.xls)" "文件设了打开密码" "in the old format too"
like "$(refusal small-file-much-text.xlsx)" "文件的内容太大" "one huge text in many cells is refused"
done_testing
