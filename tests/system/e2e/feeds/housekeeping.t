#!/bin/bash
# What a department does with its own tables is no news about a family: splitting them, reloading
# them, taking snapshots, and leaving a row alone. The county's own housekeeping, erasure and
# retention, takes a bill's statements along.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/postgres/department.sh"
cd "$work" || exit 1

clock_at "2026-12-15 10:00"
start_county 20
capture() { printf '%s\n' "layout: $2" "messages: {envelope: $3, table: \"$1*\"}" "${@:4}" >"rules/feeds/$1.yaml"; }
capture setl 医保局-国家平台 canal
capture snap 医保局-国家平台 debezium
capture dibao 民政局-低保 canal 'key: [id]'
capture beats 民政局-低保 debezium 'key: [id]'
cat >rules/feeds/houses.yaml <<'END'
feed: 住建局
event: house.inspect
messages: {envelope: canal, table: houses}
subject: {idno: certno}
time: day
key: [id]
fields: {grade: {header: grade}}
END
shouwang rules reload >>setup.log 2>&1
ok $? "the tables are followed"

send() { shouwang event publish --feed "$1" - >>sent.log 2>&1; } # send FEED
seconds() { (run date +%s); }
canal() { # canal TYPE TABLE ROW [SECONDS_AGO]
    echo "{\"type\":\"$1\",\"table\":\"$2\",\"isDdl\":false,\"es\":$(($(seconds) - ${4:-0}))000,\"data\":[$3]}"
}
bill() { # bill KEY PERSON YUAN [REFUNDED_KEY]
    echo "{\"setl_id\":\"$1\",\"certno\":\"${idno[$2]}\",\"med_type\":\"21\",\"psn_pay\":\"$3\",\"setl_time\":\"2026-12-10\",\"init_setl_id\":\"${4:-}\"}"
}
house() { echo "{\"id\":\"1\",\"certno\":\"${idno[6]}\",\"day\":\"2026-12-10\",\"grade\":\"D\"}"; }
entry() { echo "{\"id\":\"$1\",\"身份证号\":\"${idno[$1]}\"}"; }
go_to() { stop_daemon && clock_at "$1" && start_daemon >/dev/null && wait_for is_idle; }
leap_to() { clock_at "$1" && wait_for shouwang clock confirm --yes >>setup.log 2>&1 && wait_for is_on "${1% *}"; }
is_on() { prints "$1" status_of .county.day && is_idle; }
is_idle() { prints false status_of .county.is_evaluating; }
case_of() { items case list --all | jq -r --arg id "H$1" 'select(.household.id == $id).case'; }
story() { # prints each case's state, and the number of alerts and withdrawals that were written
    items case list --all | jq -c '[.case, .state.name, .level.name]'
    items message list --limit 1000 | jq -r .kind.name | grep -cvE 'remind|escalate|overdue|digest|weekly|introduction|feed|review'
}

# ---- split tables and snapshots ----
{ canal INSERT setl_01 "$(bill 1001 1 3000)" && canal INSERT setl_02 "$(bill 1001 2 80)"; } | send 医保局
is "$(costs 1 2)" "3000 80" "two tables that share a key have two bills"
advance 2 && canal DELETE setl_02 "$(bill 1001 2 80)" | send 医保局
is "$(costs 1 2)" "3000 0" "and a delete reaches only its own"
advance 2 && { canal INSERT setl_2026 "$(bill 1001 1 3000)" && canal DELETE setl_01 "$(bill 1001 1 3000)"; } | send 医保局
is "$(costs 1)" 3000 "a bill that moves to an archive table counts once"

debezium() { echo "{\"op\":\"$1\",\"before\":null,\"after\":$4,\"source\":{\"table\":\"snap\",\"lsn\":$2,\"ts_ms\":$(($(seconds) - $3))000}}"; }
{ debezium r 90 0 "$(bill B 3 100)" && debezium u 80 5 "$(bill B 3 3000)"; } | send 医保局
is "$(costs 3)" 3000 "a change that was open during a snapshot follows it"
{ canal INSERT setl_01 "$(bill C 4 3000)" 60 && canal DELETE setl_01 "$(bill C 4 3000)" && canal INSERT setl_01 "$(bill C 4 3000)" 5; } |
    send 医保局
is "$(costs 4)" 3000 "an insert that waited for the delete's lock follows it"

# ---- reloads ----
change_all() { # change_all TYPE
    advance 2
    { canal "$1" setl_01 "$(bill D 5 9000)" && canal "$1" setl_01 "$(bill E 7 60000)"; } | send 医保局
    { canal "$1" setl_01 "$(bill H 10 30000)" && canal "$1" setl_01 "$(bill I 10 -30000 H)"; } | send 医保局
    canal "$1" houses "$(house)" | send 住建局
    canal "$1" dibao "$(entry 8)" | send 民政局
}
change_all INSERT
{
    shouwang case act "$(case_of 10)" not_true --by C1 --reason 已经退费
    shouwang case act "$(case_of 6)" needs_help --by C1
    for cadre in C1 C2; do shouwang case act "$(case_of 7)" not_true --by $cadre --reason 家里能应付; done
} >>setup.log 2>&1
is "$(case_of 5 | wc -l) $(case_of 6 | wc -l) $(case_of 7 | wc -l) $(case_of 8 | wc -l)" "1 1 1 0" "three rows raise alerts"
go_to "2026-12-16 10:00"
before=$(story)
change_all DELETE
advance 600
change_all INSERT
go_to "2026-12-17 10:00"
is "$(story)" "$before" "a reload changes no case, and sends nothing"
is "$(costs 5 7)" "9000 60000" "and the bills count as before"
advance 2 && canal DELETE setl_01 "$(bill D 5 9000)" | send 医保局
go_to "2026-12-17 12:00"
is "$(items case list --all | jq -r 'select(.household.id == "H5").state.name')" closed "a row that stays away ends its yellow case"

# ---- erasure and retention ----
{ canal INSERT setl_01 "$(bill F 9 314.15)" && canal INSERT setl_01 "$(bill G 9 -27.18 F)"; } | send 医保局
advance 2 && { canal UPDATE setl_01 "$(bill F 9 161.80)" && canal DELETE setl_01 '{"setl_id":"G"}'; } | send 医保局
statements() { db "select count(*) from event where body like '%\"states\"%' and body like '%medical.bill%'"; }
before=$(statements)
shouwang household erase --yes H9 --by 孙主任 --reason 本人书面申请 >>setup.log 2>&1
is "$((before - $(statements))) $(files_with '314\.15|161\.8|=2718')" "4 " "an erasure takes a bill's versions, its refund and a delete by key"

receives() { items benefit list --household H8 --all | jq -r 'select(.benefit.name == "dibao").status.name'; }
standing=$(receives)
leap_to "2027-10-01 10:00"
echo "{\"ts_ms\":$(seconds)000}" | send 民政局
leap_to "2028-06-01 10:00"
is "$(receives)" "$standing" "an unchanged entry holds while its feed gives signs of life"
leap_to "2030-02-02 10:00"
[ "$(receives)" != "$standing" ]
ok $? "but not for ever"
becomes 0 "retention takes all statements with their bills" statements
shouwang db verify >>setup.log 2>&1
ok $? "and the rest derives to the same"
done_testing
