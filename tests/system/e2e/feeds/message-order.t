#!/bin/bash
# Several of a department's own messages about one record: late, retried, repeated and cancelling.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/postgres/department.sh"
cd "$work" || exit 1

clock_at "2026-12-15 10:00"
start_county 33
layout() { # layout FEED MESSAGES [AMOUNT'S PATHS]
    printf '%s\n' "feed: $1" "event: medical.bill" "messages: $2" "subject: {idno: who}" "time: day" "key: [no]" \
        "cancelled: [{header: state, is: [void]}]" "fields: {self_paid: {header: ${3:-paid}}}" >"rules/feeds/$1.yaml"
}
layout clinic '{sequence: n}'
layout pharmacy '{}'
shouwang rules reload >>setup.log 2>&1

send() { shouwang event publish --feed "${1:-clinic}" - 2>&1; }
bill() { # bill NUMBER KEY PERSON YUAN [STATE [AMOUNT'S PATH]]
    echo "{\"n\":$1,\"no\":\"$2\",\"who\":\"${idno[$3]}\",\"day\":\"2026-12-08\",\"${6:-paid}\":$4,\"state\":\"${5:-ok}\"}"
}
void() { echo "{\"n\":$1,\"no\":\"$2\",\"state\":\"void\"${3:+,\"who\":\"${idno[$3]}\"}}"; } # void NUMBER KEY [PERSON]

{
    bill 501 A 1 700 && bill 502 A 1 20 && bill 503 A 1 700
    bill 505 B 2 800 && bill 504 B 2 30
    bill 507 C 3 900 void && bill 506 C 3 900
    void 509 D && bill 508 D 4 900
    void 510 E && bill 511 E 5 650
    bill 512 F 6 400 && void 513 F && bill 514 F 6 400 && bill 515 F 6 400 void
    bill 516 G 7 410 && bill 517 G 8 420 && void 518 G 8
    bill 519 H 9 430 && bill 520 H 10 430
} >numbered
like "$(send <numbered)" " 0 refused" "numbered messages are taken"
is "$(costs 1 2)" "700 800" "a value changes back, and a late one undoes nothing"
is "$(costs 3 4 5)" "0 0 650" "a cancellation that comes first stands against lower numbers only"
is "$(costs 6 7 8)" "0 410 0" "a short cancellation retracts its record, or that of its person"
like "$(void 521 H | send)" "has to say whose it is" "one that could mean two people is refused"
stop_daemon KILL 2>/dev/null
start_daemon >/dev/null
{ cat numbered && tac numbered; } | send >/dev/null
is "$(costs {1..10})" "700 800 0 0 650 0 410 0 430 430" "after a restart, repeats change nothing"

{ bill 1 B 2 55 && void 2 E && bill 505 B 2 800; } | send >/dev/null
is "$(costs 2 5)" "55 0" "a counter begins again, and a message from before is still a repeat"
advance 86400
{ bill 70 I 11 500 && bill 71 J 12 500 && bill 30 I 11 600 && bill 31 J 12 5; } | send >/dev/null
is "$(costs 11 12)" "500 500" "a lower number is older, however late it comes"

{ bill 60 K 13 10 ok own && bill 61 K 13 7500; } | send >/dev/null
{
    bill 0 L 14 10 ok own && bill 0 L 14 7600
    bill 0 M 15 10 && bill 0 M 15 7700 ok own
    bill 0 N 16 300 && void 0 N && bill 0 N 16 300
} | while read -r message; do send pharmacy <<<"$message" >/dev/null; done
layout clinic '{sequence: n}' '[paid, own]'
layout pharmacy '{}' '[paid, own]'
shouwang rules reload >>setup.log 2>&1
for feed in clinic pharmacy; do shouwang event retry --feed $feed >>setup.log 2>&1; done
is "$(costs 13 14 15)" "7500 7600 7700" "a retried message keeps its place in the order of arrival"
is "$(costs 16)" 300 "a cancelled bill that comes again without a number counts"

# ---- messages that go back to earlier contents ---------------------------------------------------
printf '%s\n' id,name,phone XQ,秦主任,13800138077 >cadres.csv
printf '%s\n' id,name,leader,role TQ,县专班,XQ,county >teams.csv
printf '%s\n' id,area,team AQ,610999000000,TQ >assignments.csv
shouwang event import --quiet cadres.csv teams.csv assignments.csv 2>>setup.log
questions() { items review list | jq -r "select(.kind.name == \"changed_back\") | $1"; }
answer() { shouwang review "$1" "$(questions .review)" --by XQ --reason 问过医院 >>setup.log 2>&1; }
restart() { stop_daemon KILL 2>/dev/null; start_daemon >/dev/null; }
like "$(questions .summary)" "300元，已经作废" "a person is asked about a cancelled bill that has come again"
answer decline
bill 0 N 16 300 | send pharmacy >/dev/null
is "$(costs 16) $(questions .review | wc -l)" "0 1" "the answer outlasts another resend, which is a question again"
bill 0 N 16 310 | send pharmacy >/dev/null
void 0 N | send pharmacy >/dev/null
like "$(costs 16) $(questions .summary | grep -o 又来作废)" "310 又来作废" "its second cancellation is a question too"
restart
answer approve
is "$(costs 16)" 0 "which outlasts a restart"
bill 0 N 16 310 | send pharmacy >/dev/null
is "$(costs 16)" 0 "an approval outlasts a resend of the other contents"
answer decline
{ bill 0 M 15 10 && bill 0 M 15 7700; } | send pharmacy >/dev/null
is "$(costs 15) $(questions .review)" "7700 " "versions that are sent again in order leave no question"
for _ in 1 2; do { bill 0 M 15 10 && bill 0 M 15 7700 && bill 0 M 15 10; } | send pharmacy >/dev/null; done
like "$(questions .review | wc -l) $(questions .summary | grep -o '[0-9]*元' | xargs)" "1 10元 7700元" \
    "an amount that has gone back is one question, with both amounts"
answer decline
is "$(costs 15)" 7700 "a person may say that it was a repeat"
bill 0 M 15 10 | send pharmacy >/dev/null
bill 0 M 15 8800 | send pharmacy >/dev/null
is "$(costs 15) $(questions .review)" "8800 " "a later correction ends the question"
bill 0 M 15 7700 | send pharmacy >/dev/null
answer approve
restart
like "$(bill 0 M 15 7700 | send pharmacy) $(costs 15) $(questions .review)." "1 known already, 0 refused 7700 ." \
    "an amount that was brought back is the current one"
{ bill 5004 T 21 3000 && bill 5005 T 21 30 && bill 1 T 21 3000; } | send >/dev/null
is "$(costs 21) $(questions .review)" "3000 " "a counter that has begun again shows that it is no resend"
{ bill 2 TA 11 90 && bill 4990 T 21 7 && bill 5006 TA 11 9; } | send >/dev/null
is "$(costs 21 11) $(questions .review | wc -l)" "3000 590 1" "a message from before that is older, or else raises a question"
answer decline
advance 86400
stranger=110101199003078515
for yuan in 4000 40 4000; do idno[24]=$stranger && bill 0 U 24 $yuan; done | send pharmacy >/dev/null
event u registry.person person/U "{\"household\":\"H24\",\"idno\":\"$stranger\"}" | shouwang event publish - 2>/dev/null
is "$(costs 24) $(questions .review | wc -l)" "4000 1" "the same holds for a person who is registered later"
answer approve

# ---- later messages that change nothing ----------------------------------------------------------
{ bill 5010 V 22 3000 && bill 5012 V 22 3000 && bill 5013 W 23 3000 && void 5014 W && void 5016 W; } | send >/dev/null
restart
{ bill 5011 V 22 30 && void 5011 V && bill 5015 W 23 3000; } | send >/dev/null
is "$(costs 22 23) $(questions .review)" "3000 0 " "a late message does not undo a newer one that was only a repeat"
before=$(db 'select count(*) from event')
like "$({ bill 5012 V 22 3000 && void 5016 W; } | send) $(db 'select count(*) from event')" \
    "2 known already, 0 refused $before" "such a repeat is logged once"

# ---- a small counter that begins again -----------------------------------------------------------
layout station '{sequence: n}'
shouwang rules reload >>setup.log 2>&1
{ bill 41 X 25 3000 && bill 42 Y 26 3000 && bill 1 X 25 30 && bill 2 Y 26 5000; } | send station >/dev/null
is "$(costs 25 26)" "30 5000" "its first numbers correct what came just before"
{ bill 20 XA 33 3000 && bill 1 XB 33 1 && bill 12 XA 33 5000; } | send station >/dev/null
is "$(costs 33) $(questions .review | wc -l)" "5001 1" "one that may be from before the restart counts if it is higher"
answer approve
{ bill 900 Z 25 7 && bill 1 Z 25 8 && bill 900 Z 25 7; } | send station >/dev/null
is "$(costs 25) $(items feed gaps | jq -r 'select(.feed == "station").missing_ranges')" "38 2-" \
    "a repeat from before makes no numbers missing"

# ---- refunds that are sent again with other values -----------------------------------------------
layout clinic '{sequence: n}'
printf '%s\n' "reverses: of" "refunds: true" >>rules/feeds/clinic.yaml
shouwang rules reload >>setup.log 2>&1
refund() { # refund KEY BILL PERSON YUAN DAY [STATE]
    bill 0 "$1" "$3" "-$4" "${6:-}" | sed "s/2026-12-08\"/2026-12-$5\",\"of\":\"$2\"/"
}
{
    bill 0 O 17 900 && refund O1 O 17 100 09 && refund O1 O 17 100 10
    refund P1 P 18 100 09 && refund P1 P 18 100 10 && bill 0 P 18 900
    bill 0 Q 19 900 && refund Q Q 19 100 09 && refund Q Q 19 100 10
} | send >/dev/null
is "$(costs 17 18)" "800 800" "a refund whose date is corrected is deducted once, before or after its bill"
is "$(costs 19)" 700 "two refunds may have the number of their bill"
stop_daemon KILL 2>/dev/null
start_daemon >/dev/null
refund O1 O 17 50 11 | send >/dev/null
is "$(costs 17)" 850 "a refund's amount is corrected"
refund O1 O 17 100 12 void | send >/dev/null
is "$(costs 17)" 900 "a void may have another date than its refund"
refund O1 O 17 60 09 | send >/dev/null
is "$(costs 17)" 840 "a voided refund is valid again with another amount"
{ bill 0 R 20 800 && bill 0 R 20 900 && refund R1 R 20 900 09 && refund R1 R 20 900 10; } | send >/dev/null
before=$(costs 20)
refund R1 R 20 90 09 | send >/dev/null
is "$before $(costs 20)" "0 810" "a whole refund may turn out to be partial"

day() { bill 0 RA 27 3000 && bill 0 RA 27 300 && refund RA1 RA 27 100 09; }
{ day && day; } | send >/dev/null
is "$(costs 27) $(questions .review)" "200 " "a bill that was corrected before its refund is recognised when it comes again"
{ bill 0 RA 27 3000 && refund RA2 RA 27 500 09; } | send >/dev/null
is "$(costs 27) $(questions .summary | grep -o '[0-9]*元' | xargs)" "2400 3000元 300元" "a bill that may have changed back keeps its refunds"
answer approve
like "$({ refund RA2 RA 27 500 09 && bill 0 RA 27 3000; } | send) $(costs 27) $(questions .review)." "2 known already, 0 refused 2400 ." \
    "and both may be sent again"
{ bill 0 RB 28 3000 && bill 0 RB 28 3000 void && bill 0 RB 28 3000 && refund RB1 RB 28 100 09; } | send >/dev/null
answer approve
refund RB1 RB 28 100 09 | send >/dev/null
is "$(costs 28)" 2900 "and so does a cancelled bill that is valid again"
{ bill 0 RC 29 3000 && bill 0 RC 29 0 && bill 0 RC 29 3000; } | send >/dev/null
like "$(questions .summary)" "结算0元" "a question states an amount of nothing"
answer decline
is "$(costs 29)" 0 "and the answer may choose the smaller one"

# ---- a bill that is refunded in full, and charged again under its number -------------------------
numbered() { awk -v n="$1" '{ sub(/"n":0/, "\"n\":" n++) } 1'; } # numbers the messages from $1 on
charge_twice() { bill 0 "$1" "$2" 3000 && refund "$1" "$1" "$2" 3000 08 && bill 0 "$1" "$2" "$3"; }
for _ in 1 2; do
    { charge_twice SA 30 3000 && charge_twice SB 31 2800; } | numbered 6000 | send >/dev/null
    is "$(costs 30 31) $(questions .review)" "3000 2800 " "a numbered one counts, also when all is sent again"
    advance 7200
done
refund SA SA 30 3000 08 | numbered 6010 | send >/dev/null
is "$(costs 30)" 0 "it can be refunded again"
for _ in 1 2; do { bill 0 SC 32 3000 && refund SC1 SC 32 3000 09; } | send >/dev/null; done
is "$(costs 32) $(questions .review)" "0 " "without numbers, a bill and its refund may come again"
bill 0 SC 32 3000 | send >/dev/null
answer approve
is "$(costs 32)" 3000 "a person is asked if the bill comes alone"
{ bill 0 SC 32 3000 && refund SC1 SC 32 3000 09 && bill 0 SC 32 3000; } | send >/dev/null
is "$(costs 32) $(questions .review)" "3000 " "and the old refund does not take it away again"
refund SC2 SC 32 3000 10 | send >/dev/null
is "$(costs 32) $(questions .review)" "0 " "whereas a new one does, without a question"

is "$(items event list --about person/P19 --type medical.bill | jq -r '.data // empty' | jq .self_paid | xargs)" 900 \
    "a person's events include those that came under the identity number"
layout pharmacy '{}' 'paid, subtract: [fund]'
shouwang rules reload >>setup.log 2>&1
like "$(bill 0 S 1 '10,"fund":30' | send pharmacy)" '"-20" (in yuan, with other columns' "a refused difference is not taken for its first column"
done_testing
