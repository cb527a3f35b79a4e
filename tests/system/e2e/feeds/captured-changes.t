#!/bin/bash
# The messages of Debezium, Canal, Maxwell and wal2json change a county's records by shipped
# layouts. tests/system/postgres/wal2json.t has a real server, and the simulation has random orders.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/postgres/department.sh"
cd "$work" || exit 1

start_county 16
for envelope in debezium canal maxwell wal2json; do
    printf 'layout: 医保局-国家平台\nmessages: {envelope: %s, table: setl_d}\n' $envelope >rules/feeds/$envelope.yaml
done
cat >rules/feeds/dibao.yaml <<'END'
layout: 民政局-低保
messages: {envelope: debezium, table: "mz.dibao_*", where: {header: county, is: "610999"}}
key: [id]
END
echo "rules: [{rule: listed, label: 问, category: housing, when: 'dibao.listed.exists()', score: 0.01, sms: 问, message: 问}]" \
    >rules/question.yaml
shouwang rules reload >>setup.log 2>&1
ok $? "layouts name a shipped one"

second=$(date -d '2026-12-15 09:00 +0800' +%s)
send() { shouwang event publish --feed "${feed:-医保局}" - 2>&1; }
row() { # row KEY PERSON AMOUNT [TIME [MORE]]
    echo "{\"setl_id\":\"$1\",\"certno\":\"${idno[$2]}\",\"med_type\":\"21\",\"psn_pay\":$3,\"setl_time\":${4:-\"2026-12-10 22:00:00\"}${5:+,$5}}"
}
debezium() { # debezium OP LSN BEFORE AFTER [TABLE]
    echo "{\"op\":\"$1\",\"before\":$3,\"after\":$4,\"source\":{\"db\":\"mz\",\"table\":\"${5:-SETL_D}\",\"lsn\":$2,\"ts_ms\":${second}000}}"
}
canal() { # canal TYPE ID ROWS [OLD]
    echo "{\"type\":\"$1\",\"id\":$2,\"table\":\"setl_d\",\"isDdl\":false,\"es\":${second}000,\"data\":[$3],\"old\":[${4:-}]}"
}
maxwell() { echo "{\"type\":\"$1\",\"xid\":$2,\"table\":\"setl_d\",\"ts\":$second,\"data\":$3,\"old\":${4:-null}}"; }
day_of() { shouwang explain "H$1" --format json | grep -o '"day":"2026-12-1[0-4]"' | sort -u; }
metric() { curl -s "http://127.0.0.1:$http_port/metrics" | sed -n "s/^shouwang_feed_$1_total{feed=\"医保局\"} //p"; }

# ---- Debezium's values ----
local_ms=$(date -d '2026-12-10 22:00 UTC' +%s)000
schema='{"fields":[{"field":"after","fields":[{"field":"setl_time","name":"io.debezium.time.Timestamp"},
    {"field":"psn_pay","name":"org.apache.kafka.connect.data.Decimal","parameters":{"scale":"2"}}]}]}'
echo "{\"schema\":$schema,\"payload\":$(debezium c 10 null "$(row A 1 '"KTMD"' "$local_ms")")}" | jq -c . | send >/dev/null
is "$(costs 1) $(day_of 1)" '27000.35 "day":"2026-12-10"' "a schema decodes a decimal and a local time"
debezium r 10 null "$(row B 2 '"3000.50"' "${local_ms}000")" | send >/dev/null
is "$(costs 2) $(day_of 2)" '3000.5 "day":"2026-12-10"' "without a schema, a time is recognised by its size"
like "$(debezium u 11 null "$(row B 2 '"1234"' "$local_ms" '"medfee_sumamt":"KTMD"')" | send)" decimal.handling.mode \
    "but base64 amounts are refused, with the remedy"
is "$(costs 2)" 3000.5 "and the earlier version counts"

# ---- order ----
{
    debezium c 20 null "$(row C 3 100)" && debezium u 22 null "$(row C 3 100)" && debezium u 21 null "$(row C 3 200)"
    debezium d 31 '{"setl_id":"D"}' null && debezium c 30 null "$(row D 4 100)"
    debezium c 40 null "$(row E 5 100)" && debezium d 41 '{"setl_id":"E","certno":null,"setl_time":0}' null && echo null
    canal INSERT 1 "$(row F 6 '"100"'),$(row G 7 '"100"')" && canal UPDATE 2 "$(row F 6 '"200"')" '{"psn_pay":"100"}'
    canal UPDATE 3 "$(row F 6 '"100"')" '{"psn_pay":"200"}' && canal UPDATE 4 "$(row F 6 '"200"')" '{"psn_pay":"100"}'
    canal DELETE 5 "$(row G 7 '"100"')"
    maxwell insert 7 "$(row H 8 100)" && maxwell update 6 "$(row H 8 300)" '{"psn_pay":100}'
} >changes
send <changes >/dev/null
is "$(costs {3..8})" "100 0 0 200 0 300" "the newest change counts, also within one second"
stop_daemon KILL 2>/dev/null
start_daemon >/dev/null
logged=$(logged_events)
{ cat changes && tac changes && canal INSERT 9 "$(row F 6 '"100"')"; } | send >/dev/null
is "$(costs {3..8}) $(logged_events)" "100 0 0 200 0 300 $logged" "after a restart, no repeated change does anything"

# ---- keys, refunds and other tables ----
{
    maxwell insert 10 "$(row I 9 27000)" && maxwell update 11 "$(row J 9 27000)" '{"setl_id":"I"}'
    maxwell insert 12 "$(row K 10 500)" && maxwell insert 13 "$(row L 10 500)"
    debezium r 50 null "$(row M2 11 -900 '' '"init_setl_id":"M"')" && debezium r 50 null "$(row M 11 900)"
    debezium c 51 null "$(row N 12 900)" && debezium c 52 null "$(row N2 12 -900 '' '"init_setl_id":"N"')"
    debezium u 53 null "$(row N 12 900 '' '"remark":"refunded"')"
    debezium c 54 null "$(row O 13 900)" && debezium u 55 null "$(row O 13 900 '' '"vali_flag":"0"')"
} | send >/dev/null
is "$(costs {9..13})" "27000 1000 0 0 0" "a new key, two equal bills, refunds in either order, and a void"
is "$(items case list --level red | wc -l)" 0 "a row never counts under both of its keys"
debezium d 56 '{"setl_id":"N2"}' null | send >/dev/null
is "$(costs 12)" 900 "a deleted refund gives its bill back"
like "$(debezium d 57 '{"id":4}' null | send)" "REPLICA IDENTITY FULL" "a delete without the layout's key is listed"

printf '%s\n' 结算ID,证件号码,结算时间,医疗类别,个人支付金额 "P,${idno[14]},2026-12-10,21,800" "x,${idno[15]},2026-12-10,21,800" >医保结算.csv
shouwang event import 医保结算.csv 2>>setup.log
{ debezium d 60 '{"setl_id":"P"}' null && debezium r 60 null "$(row Q 15 800)"; } | send >/dev/null
is "$(costs 14 15)" "0 800" "changes apply to a file's rows, and recognise them under another key"

oracle() { debezium "$1" 0 "$3" "$4" | sed "s/\"lsn\":0/\"scn\":\"65\",\"txSeq\":$2/"; }
{ oracle c 1 null "$(row R 14 700)" && oracle d 2 "$(row R 14 700)" null; } | send >/dev/null
is "$(costs 14)" 0 "Oracle's changes at one SCN count in their order"
maxwell insert 14 "$(row S 14 600 '' '"code":"A7\u0000\u0000"')" | send >/dev/null
like "$(maxwell update 15 '{"setl_id":"S","psn_pay":60000}' | send)" "binlog_row_image=FULL" "a partial update is listed"
is "$(costs 14)" 600 "and the row, with its zero bytes, counts as before"
maxwell update 16 '{"setl_id":"S","vali_flag":"0"}' | send >/dev/null
is "$(costs 14)" 0 "until a partial update voids it"

debezium d 70 '{"setl_id":"A"}' null | send >/dev/null
is "$(costs 1) $(items case list --level orange | wc -l)" "0 2" "a delete ends no serious case"

passed=$(metric passed_over) rejected=$(metric rejected)
{
    debezium t 80 null null && debezium d 81 '{"setl_id":"J"}' null other
    echo '{"action":"T","table":"setl_d"}' && echo '{"type":"ALTER","isDdl":true,"table":"setl_d"}'
} | send >/dev/null
is "$(costs 9) $(($(metric passed_over) - passed)) $(metric rejected)" "27000 2 $rejected" \
    "a truncation removes nothing, and schema changes and other tables are only counted"
truncations() { items review list | jq 'select(.kind.name == "truncation" and .state.name == "waiting").review'; }
review=$(truncations)
like "$(shouwang review show "$review")" "医保局的表setl_d在12月15日被清空" "the county gets one item about the truncation"

# ---- a list ----
feed=民政局
heard() { items feed list | jq -r 'select(.feed == "民政局") | .heard_on'; }
is "$(heard)" null "a feed has not been heard of"
echo "{\"ts_ms\":${second}000}" | send >/dev/null
is "$(heard)" 2026-12-15 "until its heartbeat comes"

entry() { debezium "$1" "$2" null "{\"id\":$3,\"身份证号\":\"${idno[$4]}\",\"county\":\"${5:-610999}\"}" dibao_2026; }
listed() {
    for n; do shouwang explain "H$n" --rule listed --format json; done |
        jq 'if .explained_rules[0].truth.name == "true" then 1 else 0 end' | xargs
}
{
    entry c 1 1 1 && entry c 2 2 2 && entry c 3 3 3 && entry c 4 4 5 && entry c 5 5 6 && entry c 6 6 7 610998
    debezium d 7 '{"id":1}' null dibao_2026
    debezium d 8 '{"id":2}' null dibao_2026 && entry c 9 2 2
    entry u 10 3 4 && entry u 11 4 5 610998
    entry c 12 7 6 && debezium d 13 '{"id":5}' null dibao_2026
} | send >/dev/null
is "$(listed {1..7})" "0 1 0 1 0 1 0" "entries of a list are deleted by key, come back, move and leave the selection"
printf '%s\n' 身份证号,低保类别 "${idno[9]},B类" >低保名单.csv
shouwang event import 低保名单.csv 2>>setup.log
whole() { echo "{\"id\":$1,\"身份证号\":\"${idno[$2]}\",\"county\":\"610999\"}"; }
before=$(listed 9)
{
    entry c 20 8 8 && debezium u 21 "$(whole 8 8)" "$(whole 80 8)" dibao_2026
    debezium d 22 "$(whole 9 9)" null dibao_2026
    entry c 23 10 17 && debezium d 24 '{"id":10}' null dibao_2026
    entry c 25 11 18
} | send >/dev/null
is "$before $(listed 8 9)" "1 1 0" "an entry survives a new key, and a whole deleted row ends a file's entry"
printf 'id,household,name,idno\nP17,H10,李四,%s\nP18,H11,王五,%s\n' "${idno[17]}" "${idno[18]}" >persons.csv
shouwang event import persons.csv 2>>setup.log
before=$(listed 10 11)
debezium d 26 '{"id":11}' null dibao_2026 | send >/dev/null
is "$before $(listed 11)" "0 1 0" "the changes of somebody who is registered later count in their order"

# ---- a table that is reloaded every week ----
feed=医保局
truncate_after() { # truncate_after DAYS
    stop_daemon && advance $(($1 * 86400)) && start_daemon >/dev/null
    echo '{"type":"TRUNCATE","isDdl":true,"table":"setl_d"}' | send >/dev/null
}
shouwang review close "$review" --by 孙主任 --reason 每周重装 >>setup.log 2>&1
for _ in {1..6}; do truncate_after 6; done
is "$(truncations)" "" "a habit of truncating is not reported again"
stop_daemon && advance $((6 * 86400)) && start_daemon >/dev/null && truncate_after 6
is "$(truncations | wc -l)" 1 "but a truncation after a pause is"
done_testing
