#!/bin/bash
# Imports files as offices really send them, through the CLI and a real daemon. Each is either read
# as intended or rejected with a reason. Single cells are tested in ../../../unit/import_real_tables.c.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
start_daemon
shouwang event import "$work/county"
take() { shouwang event import "$@" 2>&1 | tail -1; } # imports and prints the summary line

# ---- a short list as Chinese Excel saves it ------------------------------------------------------
printf 'id,area,name,kind,members_n,income_12m,house_lived\nH9,610999101201,李芳,unstable,4,60000,true\n' |
    iconv -f UTF-8 -t GBK >"$work/households-9.csv"
is "$(take "$work/households-9.csv")" "1 stored, 0 known already, 0 refused" "one row in GBK"
like "$(shouwang explain H9)" "李芳" "and a name whose bytes are almost UTF-8"

# ---- unset attributes as programs write them -----------------------------------------------------
cat >"$work/null.jsonl" <<'END'
{"specversion":"1.0","id":"n1","source":"e2e","type":"self.report","subject":"household/H9","time":null,"datacontenttype":null,"data":{"kind":"ill"}}
{"specversion":"1.0","id":"n2","source":"e2e","type":"self.report","subject":"household/H9","reverses":null,"recordedtime":null,"personname":null,"data":{"kind":"ill"}}
{"specversion":"1.0","id":null,"source":"e2e","type":"self.report","subject":"household/H9","data":{"kind":"ill"}}
END
out=$(shouwang event publish "$work/null.jsonl" 2>&1)
like "$out" "2 stored" "null is unset"
like "$out" "the attribute id is missing" "also where something must stand"

# ---- register tables that were re-saved in Excel -------------------------------------------------
printf 'id,household,area,cadre,team,from,until\nA9,H9,,C1,,2026/1/1,2026/12/31\n' >"$work/assignments-9.csv"
is "$(take "$work/assignments-9.csv")" "1 stored, 0 known already, 0 refused" "dates as Excel rewrites them"
like "$(db "select body from event where body like '%assignment/A9\"%'")" '"from":"2026-01-01","until":"2026-12-31"' "are those days"
printf 'id,area,name,kind,members_n,income_12m,house_lived\nH8,="610999101201",吴九,脱贫不稳定户,4," 60,000.00 ",TRUE\n' \
    >"$work/households-8.csv"
is "$(take "$work/households-8.csv")" "1 stored, 0 known already, 0 refused" "truths, amounts, labels and guarded codes, too"
like "$(db "select body from event where body like '%household/H8\"%'")" \
    '"kind":"unstable","members_n":4,"income_12m":60000,"house_lived":true' "as they were meant"
printf 'type,subject,time,kind\nself.report,household/H9,%s 9:05,ill\n' "$(county_date +%Y/%-m/%-d)" >"$work/events-9.csv"
is "$(take "$work/events-9.csv")" "1 stored, 0 known already, 0 refused" "and times"
printf 'id,area,name\n1.1E+17,610999101201,郑十\n' >"$work/households-7.csv"
like "$(shouwang event import "$work/households-7.csv" 2>&1)" "households-7.csv:2: id: Excel has turned a long number" "a spoilt code is no id"

printf 'id,area,name\n610999101201123000,610999101201,郑一\n610999101201124000,610999101201,郑二\n' >"$work/households-6.csv"
like "$(shouwang event import "$work/households-6.csv" 2>&1)" "households-6.csv: column id: all long numbers end in 0" \
    "nor are numbers that were cut, which others share"

# ---- identifying people --------------------------------------------------------------------------
printf 'id,household,name,idno\nP8,H9,阮氏,953118198501010013\n' >"$work/persons-8.csv"
is "$(take "$work/persons-8.csv")" "1 stored, 0 known already, 0 refused" "a foreigner's residence card of 2023"
sed -i -e 's/^# who:/who:/' -e 's/序号, 姓名, /序号, /' "$work/rules/feeds/医保局.yaml"
cat >"$work/医保局3月.csv" <<'END'
姓名,出生日期,证件号码,医疗类别,结算日期,个人负担,结算单号
张三,18264,,住院,2026/3/1,6000,K1
李四,17604,,住院,2026/3/1,6000,K2
END
like "$(shouwang event import "$work/医保局3月.csv" 2>&1)" "2 stored (2 of them pending until registration), 0 known already, 0 refused" \
    "days of birth as Excel counts them, before 1950, too"
like "$(shouwang match list | tr -s ' ')" "李四 1948" "and the county sees them"

# ---- rule files copied from a page or chat -------------------------------------------------------
cp -rL "$top/rules" "$work/copied"
printf 'rules:\n\u00a0\u00a0- rule: pasted\n' >"$work/copied/pasted.yaml"
like "$(shouwang rules check "$work/copied")" "pasted.yaml:2:1: error: this is no ordinary blank (U+00A0)" \
    "blanks that are none are reported where they stand"

# ---- files that would be ignored -----------------------------------------------------------------
rm "$work/copied/pasted.yaml"
mkdir "$work/copied/2026"
touch "$work/copied/"{local.yml,新规则.yaml.txt,params.xlsx,.swp} "$work/copied/feeds/教育局.yml"
out=$(shouwang rules check "$work/copied")
is $? 0 "a file that is not read is no mistake"
for name in local.yml 新规则.yaml.txt params.xlsx feeds/教育局.yml; do
    like "$out" "$name: warning: this file is not read" "but $name is named"
done
like "$out" "2026: warning: this folder is not read" "so is a folder"
is "$(grep -c 'is not read' <<<"$out")" 5 "and nothing else"

# ---- well-known secrets --------------------------------------------------------------------------
try_secret() { # try_secret KEY TEXT: prints the output of config check for that secret
    printf '%s\n' "$2" >"$work/secret" && chmod 600 "$work/secret"
    sed '/^gateways:/,$d' "$SHOUWANG_CONFIG" >"$work/signed.yaml"
    printf 'gateways:\n  hook: {profile: standard-webhooks, params: {url: "http://127.0.0.1:1"}, secrets: {%s}}\n' "$1" \
        >>"$work/signed.yaml"
    shouwang config check "$work/signed.yaml"
}
good=whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw
out=$(try_secret "secret_file: secret" "$good")
is $? 0 "a secret of 24 bytes is good"
for secret in whsec_ whsec_AAAA "whsec_$(printf 12345678901234567890123 | base64)" " " "whsec_ "; do
    out=$(try_secret "secret_file: secret" "$secret")
    is $? 1 "\"$secret\" is none"
done
like "$(try_secret "secret_file: secret" whsec_AAAA)" "the secret has 3 bytes; at least 24 are needed" "with the reason"
out=$(try_secret "secret: $good, old_secret_file: secret" whsec_)
is $? 1 "nor is an old one"
out=$(try_secret "secret_file: secret" $'\xef\xbb\xbf'"$good ")
is $? 0 "what an editor put around it does not count"

# ---- workbooks written by other programs ---------------------------------------------------------
books=$top/tests/data/workbooks
cp "$top/rules/feeds/医保局.yaml" "$work/rules/feeds/"
like "$(shouwang event import "$books/households.xlsx" "$books/assignments-7.xlsx" 2>&1)" "2 stored" "the registry's tables"
like "$(db "select body from event where body like '%household/H7\"%'")" \
    '"kind":"unstable","members_n":4,"income_12m":60000,"house_lived":true' "with numbers and truths"
like "$(db "select body from event where body like '%assignment/A7\"%'")" '"from":"2026-01-01"' "and dates"
printf 'id,household,name,idno\nP1,H7,张三,610999195001010014\nP2,H7,李四,610999194803120026\nP3,H7,王五,610999197006070031\n' \
    >"$work/persons-7.csv"
shouwang event import "$work/persons-7.csv"
cp "$books/医保局3月.xlsx" "$work/"
out=$(shouwang event import "$work/医保局3月.xlsx" 2>&1)
like "$out" "医保局 (医疗费结算), sheet 3月结算, titles in line 3" "a department's list is found on its sheet"
like "$out" "医保局3月.xlsx:8: column 证件号码: Excel has turned a long number into 6.1" "a number that was cut is reported by its row"
like "$out" "4 rows: 3 stored, 0 known already, 1 refused" "the others go in"
bills() { # prints the time, total and self-paid amount of each bill
    db "select body from event where body like '%table/医保局%' and body like '%\"total\"%' order by seq" |
        sed 's/.*"time":"\([^+]*\).*"total":\([^,]*\),"self_paid":\([^,]*\).*/\1 \2 \3/'
}
is "$(bills)" "2026-03-01T00:00:00 12000.5 6000
2026-03-02T10:15:30 800 0
2026-03-03T00:00:00 22500 7500" "as they are seen there"

done_testing
