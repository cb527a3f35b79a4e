#!/bin/bash
# Every route decodes bytes in the same way: a byte order mark or a declared charset decides, valid
# UTF-8 is UTF-8, and other text is GB18030 or damaged. In GBK, 李芳 is not valid UTF-8, but 谢伟 is.
# shellcheck source=tests/system/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"

start_sink
kannel="profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password: pw}"
gateways="  sms: {$kannel}"
write_config
token_of() { printf "$1%.0s" {1..40}; }
credential() { echo "[{token_sha256: $(token_of "$1" | sha256sum | cut -c-64), until: 2099-12-31}]"; }
sed -i "s|^intake: {|&feeds: {应急局: $(credential a), 医保局: $(credential b)}, |" "$SHOUWANG_CONFIG"
sed -i 's/source: yibao/&, charset: GBK/' "$work/rules/system/schema.yaml"
sed -i 's/ loss: {type: money, min: 0/ words: {type: string, optional: true},&/' "$work/rules/system/schema.yaml"
layout() { # layout NAME CHARSET FEED EVENT HOUSEHOLD DAY MARKER FIELDS
    printf 'feed: %s\nevent: %s\ncharset: %s\nsubject: {household: %s}\ntime: %s\nrecognised_by: %s\nfields: {%s}\n' \
        "$3" "$4" "$2" "$5" "$6" "$7" "$8" >"$work/rules/feeds/$1.yaml"
}
layout latin GB18030 应急局 disaster.loss hh day lost 'loss: {header: lost}, words: {header: what}'
layout chinese GB18030 应急局 disaster.loss 户 日子 丢了 'loss: {header: 丢了}, words: {header: 什么}'
start_daemon
small_county
shouwang event import --quiet "$work/county" 2>>"$work/import.log"

gbk() { iconv -f UTF-8 -t GBK; }
words() { db "select body from event where body like '%\"loss\":$1%'" | jq -r .data.words; }
loss() { event "e$1" disaster.loss household/H100421 "{\"loss\":$1,\"words\":\"$2\"}" | sed "s/e2e/${3:-yingji}/"; }
publish() { shouwang event publish - >>"$work/publish.log" 2>&1; }
post() { # post TOKEN CONTENT-TYPE [QUERY]: prints the status
    curl -s -o "$work/answer" -w '%{http_code}' -H "Authorization: Bearer $(token_of "$1")" \
        -H "Content-Type: $2" --data-binary @- "http://127.0.0.1:$http_port/events${3:-}"
}
import() { cat >"$work/$1" && shouwang event import "$work/$1" >>"$work/import.log" 2>&1; }

# ---- events --------------------------------------------------------------------------------------
loss 101 李芳 | gbk | publish
is "$(words 101)" 李芳 "an event whose only Chinese is a short name in GBK"
loss 102 Иван | publish
is "$(words 102)" Иван "valid UTF-8 is UTF-8"
is "$(loss 103 $'\xe5\xbc\xa0\xe4\xb8\xe4\xb8\xb0' | post a 'application/json; charset=utf-8')" 422 \
    "declared UTF-8 that has lost a byte is refused, although it is valid GB18030"
loss 104 谢伟 | gbk | post a 'application/json; charset=gbk' >/dev/null
is "$(words 104)" 谢伟 "Content-Type declares a charset"
is "$(loss 105 李芳 | gbk | post a 'application/json; charset=utf-8')" 422 "and text in another is refused"
loss 109 王小明 | post a 'application/json; charset=gbk' >/dev/null
like "$(<"$work/answer")" "not in the declared charset" "with the cause"
loss 106 火灾 | post a 'application/json; charset=ISO-8859-1' >/dev/null
is "$(words 106)" 火灾 "but the default of HTTP libraries declares nothing"
echo "[$(loss 107 $'\xff'),$(loss 108 急診 | gbk)]" | post a 'application/json; charset=gbk' >/dev/null
is "$(jq -c '[.stored, .refused]' "$work/answer") $(words 108)" "[1,1] 急診" "a bad byte costs a batch one event"

# In GBK, 住院 (inpatient) is valid UTF-8, too.
bill() { event "b$1" medical.bill household/H100421 "{\"self_paid\":$1,\"kind\":\"住院\"}" | sed s/e2e/yibao/; }
bill_kind() { db "select body from event where body like '%\"self_paid\":$1%'" | jq -r .data.kind; }
bill 201 | gbk | post b application/json >/dev/null
is "$(bill_kind 201)" inpatient "a feed declares a charset for HTTP"
bill 202 | gbk | publish
is "$(bill_kind 202)" inpatient "and for events with its source over ZeroMQ"
bill 203 | post b 'application/json; charset=utf-8' >/dev/null
is "$(bill_kind 203)" inpatient "Content-Type overrides it"
{ printf '\xef\xbb\xbf' && bill 204; } | publish
is "$(bill_kind 204)" inpatient "and so does a byte order mark"
{ printf '\xef\xbb\xbf' && bill 205 && bill 206; } | publish
is "$(bill_kind 206)" inpatient "for every line of a file"

# ---- tables --------------------------------------------------------------------------------------
row() { printf '%s\nH100421,2026-12-01,%s,谢伟\n' "${2:-hh,day,lost,what}" "$1"; }
row 301 | gbk | import a.csv
is "$(words 301)" 谢伟 "a layout declares a charset"
{ printf '\xef\xbb\xbf' && row 302; } | import b.csv
is "$(words 302)" 谢伟 "a byte order mark overrides it"
row 303 户,日子,丢了,什么 | import c.csv
is "$(words 303)" 谢伟 "and so do Chinese titles that fit only in the other encoding"
row 304 | post a 'text/csv; charset=utf-8' >/dev/null
is "$(words 304)" 谢伟 "and the Content-Type of posted rows"
row 307 户,日子,丢了的,什么 | post a 'text/csv; charset=gbk' >/dev/null
like "$(<"$work/answer")" "declared to be GB18030" "a table in another charset is refused with the cause"
row 308 | sqlite3 "$work/losses.db" '.import --csv /dev/stdin losses'
cat >"$work/subscriptions.yaml" <<END
control: data/control
subscriptions:
  losses: {layout: latin, odbc: "Driver=SQLite3;Database=$work/losses.db", query: SELECT * FROM losses}
END
shouwang feed read --subscriptions "$work/subscriptions.yaml" >>"$work/import.log" 2>&1
is "$(words 308)" 谢伟 "a layout's charset is not that of a database's driver"
sed -i /^charset/d "$work/rules/feeds/latin.yaml"
row 305 | gbk | post a 'text/csv; charset=gb2312' >/dev/null
is "$(words 305)" 谢伟 "which needs no declaration in the layout"
row 306 | sed 's|,|<td>|g; s|^|<tr><td>|; 1s|^|<meta charset="gbk"><table>|; $s|$|</table>|' | gbk | import d.xls
is "$(words 306)" 谢伟 "nor does a web page that names its own"

# The upgrade notes' repair: a stored file comes again while its charset is not declared.
sed -i '$a key: [lost]' "$work/rules/feeds/latin.yaml"
row 309 | gbk | post a 'text/csv; charset=gbk' >/dev/null
row 309 | gbk | import e.csv
shouwang event retract "$work/e.csv" --by 王芳 --reason 乱码 >>"$work/import.log" 2>&1
is "$? $(words 309 | xargs)" "0 谢伟 лΰ" "a misread file can be retracted"
sed -i '$a charset: GBK' "$work/rules/feeds/latin.yaml"
like "$(shouwang event import "$work/e.csv" 2>&1)" "1 stored, 0 known already" "and imported again"
is "$(words 309 | tail -1)" 谢伟 "in its charset"

# ---- replies -------------------------------------------------------------------------------------
reply() { call_in mo "id=$1&from=13700137000&text=$(od -An -tx1 | tr ' ' %)${2:-}"; }
replies() { items review list | jq -r tostring; }
printf 住院 | gbk | reply m1 '&coding=1'
like "$(replies)" 住院 "Kannel says which replies it has not recoded"
printf 家里断水了 | reply m2 '&coding=0'
like "$(replies)" 家里断水了 "and the others are UTF-8"
printf 李芳 | gbk | reply m4
lists_cause() { shouwang event rejected --format json | grep -q "add charset: GBK to its entry"; }
wait_for lists_cause
ok $? "a reply in another charset than the profile's is kept, with the cause"
sed -i 's/profile: kannel,/& charset: GBK,/' "$SHOUWANG_CONFIG"
shouwang rules reload >>"$work/reload.log" 2>&1
printf 谢伟 | gbk | reply m3
like "$(replies)" 谢伟 "the configuration declares a gateway's charset"

# ---- mistakes ------------------------------------------------------------------------------------
stop_daemon
sed -i 's/^charset: .*/charset: Big5/' "$work/rules/feeds/chinese.yaml"
like "$(shouwang rules check "$work/rules" 2>&1)" "chinese.yaml:3:10: " "an unknown charset in a layout"
sed -i 's/charset: GBK/charset: Big5/' "$work/rules/system/schema.yaml"
like "$(shouwang rules check "$work/rules" 2>&1)" "GB18030" "and in a feed"
done_testing
