#!/bin/bash
# Sends identity numbers and households' phone numbers, valid and invalid, through every endpoint
# and in every field of accepted, rejected and truncated events. Afterwards none may appear in the
# database, its WAL, the snapshot, the log, or any answer to a sender, to monitoring or to an API token.
# Only the table `identity` may have them.
. "$(dirname "$0")/../lib.sh"
use_overlay # messages must go out at once, at any hour
. "$top/tests/system/e2e/departments.sh"

ulimit -Sc "$(ulimit -Hc)" # so that it is the daemon that turns core dumps off
echo pw >"$work/password"
chmod 600 "$work/password"
start_sink
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
write_config
sed -i "s/^intake: {/&feeds: {医保局: [{token_sha256: \"$(digest yibao)\", until: 2099-12-31}]}, /" "$SHOUWANG_CONFIG"
small_county
start_daemon
ok $? "the daemon runs"
shouwang event import "$work/county"
ok $? "a corner of a county"

# ---- random identity numbers (some ending in X) and phone numbers --------------------------------
awk 'BEGIN {
    srand('"${SEED:-7}"')
    split("7 9 10 5 8 4 2 1 6 3 7 9 10 5 8 4 2", w, " ")
    for (i = 0; i < 300; i++) {
        n = sprintf("6109%02d%04d%02d%02d%03d", 10 + int(rand() * 20), 1930 + int(rand() * 90),
                    1 + int(rand() * 12), 1 + int(rand() * 28), 1 + int(rand() * 999))
        s = 0
        for (k = 1; k <= 17; k++) s += substr(n, k, 1) * w[k]
        print n substr("10X98765432", s % 11 + 1, 1), "139" sprintf("%08d", int(rand() * 1e8))
    }
}' >"$work/numbers"
tr ' ' '\n' <"$work/numbers" >"$work/secret.txt"
cut -c7-14 "$work/numbers" | paste -d' ' "$work/numbers" - | # the old form: 15 digits
    awk '{ print substr($1, 1, 6) substr($1, 9, 9) }' >>"$work/secret.txt"
is "$(grep -c . "$work/secret.txt")" 900 "numbers old and new, and phones"

# ---- every endpoint ------------------------------------------------------------------------------
{
    echo "id,household,name,idno"
    head -150 "$work/numbers" | awk '{ print "N" NR ",H100421,某" NR "," $1 }'
    echo "N900,H100421,$(sed -n 151p "$work/numbers" | cut -d' ' -f2),"  # a phone as a name
    sed -n 151,170p "$work/numbers" | awk '{ print "W" NR ",H100421,错," substr($1, 1, 17) "Y" }'
    sed -n 171,190p "$work/numbers" | awk '{ print "V" NR ",H999999,错," $1 }'
} >"$work/persons.csv"
out=$(shouwang event import "$work/persons.csv" 2>&1)
like "$out" "151 stored, 0 known already, 40 refused" "persons with their numbers"
like "$out" "idno is no identity number" "wrong ones with a reason"
printf '%s\n' "$out" >"$work/output.txt"

each() { # each FROM TO: prints events with number $1 and phone $2 in various fields
    sed -n "$1,$2p" "$work/numbers" | while read -r idno phone; do
        i=$((${i:-0} + 1))
        bill="\"kind\":\"inpatient\",\"self_paid\":100"
        event "a$i" medical.bill "person-idno/$idno" "{$bill}"
        event "$idno" medical.bill household/H100421 "{\"person\":\"P1\",$bill}"
        event "$phone" medical.bill household/H100422 "{\"person\":\"P2\",$bill}"
        event "c$i" medical.bill "household/$idno" "{\"person\":\"$phone\",$bill}"
        event "d$i" medical.bill "person/$phone" "{$bill}"
        event "e$i" medical.bill household/H100421 "{\"person\":\"$idno\",$bill}"
        event "f$i" "medical.$phone" household/H100421 "{\"n\":$idno}"
        event "g$i" medical.bill household/H100421 "{\"person\":\"P1\",\"kind\":\"$idno\",\"self_paid\":$phone}"
        event "h$i" medical.bill household/H100421 "{\"person\":\"P1\",$bill,\"$idno\":\"x\"}"
        event "i$i" registry.household household/H100422 "{\"name\":\"李四$phone\"}"
        event "j$i" registry.household "household/$idno" "{\"area\":\"610999101201\",\"name\":\"$idno\"}"
        event "k$i" disaster.hail "area/$idno" '{"severity":3}'
        event "l$i" registry.person person/Z "{\"household\":\"H100421\",\"idno\":\"${idno% *} \"}"
        event "m$i" registry.person person/Z "{\"household\":\"H100421\",\"idno\":\"${idno}1\"}"
        event "n$i" registry.cadre "cadre/$idno" "{\"name\":\"$phone\",\"phone\":\"$idno\"}"
        event "o$i" feed.heartbeat "feed/$phone" null
        event "p$i" medical.bill household/H100421 "{\"person\":\"P1\",$bill}" ",\"reverses\":\"$idno\""
        event "q$i" medical.bill household/H100421 "{\"person\":\"P1\",$bill}" ",\"time\":\"$phone\""
        echo "$idno,$phone,cut off {\"id\":\"$idno"
        echo "[\"$phone\",$idno,\"no event at all\"]"
        echo "$idno and nothing else but these words"
    done
}
each 191 240 >"$work/events.jsonl"
shouwang event publish "$work/events.jsonl" >>"$work/output.txt" 2>&1
is "$(status_of .intake.accepted_count)" "$(($(db 'select n_event from service') + $(db 'select n_reply from service')))" \
    "what was taken is in the log"
ok "$(($(db 'select count(*) from rejected') < 500))" "many were refused and kept"

# Over HTTP: a single event, a batch, attributes as headers, and an unauthorised sender.
url=http://127.0.0.1:$http_port/events
sed -n 261,270p "$work/numbers" | while read -r idno phone; do
    bill='{"kind":"inpatient","self_paid":100}'
    one=$(event "$phone" medical.bill "person-idno/$idno" "$bill" | from yibao)
    post yibao cloudevents+json <<<"$one"
    post yibao cloudevents-batch+json <<<"[$one,{\"id\":\"$idno\"}]"
    post yibao json -H 'ce-specversion: 1.0' -H "ce-id: h$phone" -H 'ce-source: yibao' \
        -H 'ce-type: medical.bill' -H "ce-subject: person-idno/$idno" <<<"$bill"
    post yibao cloudevents+json <<<"${one%\}*}"
    post "$phone" cloudevents+json <<<"$one"
done >"$work/statuses"
is "$(fold -w3 "$work/statuses" | paste - - - - - | sort -u | xargs)" "202 422 202 422 401" "posts are taken or refused"

sed -n 271,275p "$work/numbers" | while read -r idno phone; do # These numbers come only from a stranger.
    event "$phone" medical.bill "person-idno/$idno" null | post "$phone" cloudevents+json
done >/dev/null

# Households reply by phone with numbers in the text, and delivery reports carry phone numbers too.
# The texts vary in length, so that one does not overwrite another's leftovers in memory.
mo=$(in_url mo)
sed -n 241,260p "$work/numbers" | while read -r idno phone; do
    more=${more:-}家里有事
    curl -s -o /dev/null -G "$mo" --data-urlencode "from=+86$phone" \
        --data-urlencode "id=$idno" --data-urlencode "text=$more我是$idno，电话$phone"
    curl -s -o /dev/null -G "$mo" --data-urlencode "from=13800138001" \
        --data-urlencode "id=r$phone" --data-urlencode "text=$phone $idno"
    curl -s -o /dev/null -G "http://127.0.0.1:$http_port/in/$phone/$idno"
done
ok "$(($(db 'select n_reply from service') < 20))" "texts from phones are in the log"

# ---- no number is stored anywhere ----------------------------------------------------------------
none_in() { # none_in FILE…: counts the strings that contain a number, and shows the first few
    cat "$@" | LC_ALL=C tr -cs '[:print:]' '\n' | LC_ALL=C grep -F -f "$work/secret.txt" >"$work/found"
    head -5 "$work/found" | cut -c1-200 | sed 's/^/# found: /' >&2
    wc -l <"$work/found"
}
shouwang status --format json >>"$work/output.txt"
curl -s "http://127.0.0.1:$http_port/metrics" >>"$work/output.txt"
is "$(none_in "$work"/output.txt)" 0 "nothing in the answers or the metrics"
# A dump has one value to a line. Leave out one copy of each value of the table `identity`.
LC_ALL=C comm -23 <(sql dump "$work/data/shouwang.db" | LC_ALL=C sort) \
    <(db 'select value from identity' | LC_ALL=C sort) >"$work/dump.txt"
is "$(none_in "$work"/dump.txt)" 0 "nothing in any other encrypted column"
is "$(none_in "$work"/daemon.log)" 0 "nothing in the log"
is "$(none_in "$work"/data/shouwang*)" 0 "nothing in the database and its WAL"
ok "$(($(grep -c 'id~[a-p]*~' "$work/dump.txt") == 0))" "but tokens are"

token=$(shouwang token create other-system --area 610999000000 --days 1 --allow queries --allow 'event rejected' --allow 'event pending' \
    --allow 'review list' --allow free-text 2>"$work/token.log" | grep -o 'sw[a-z]*_[^ ]*' | head -1)
for list in 'event/rejected?limit=10000' event/pending 'case/list?all=true' review/list; do
    curl -s -o "$work/list-${list/\//-}" -w '%{http_code} ' -H "Authorization: Bearer $token" "http://127.0.0.1:$http_port/api/v1/$list"
done >"$work/statuses"
is "$(cat "$work/statuses")$(none_in "$work"/list-*)" "200 200 200 200 0" "nothing in the lists that a token gets"

is "$(awk '/core file/ { print $5 }' "/proc/$daemon_pid/limits")" 0 "a crash leaves no core dump"

# ---- matching by identity number still works -----------------------------------------------------
idno=$(head -1 "$work/numbers" | cut -d' ' -f1)
before=$(status_of .intake.accepted_count)
event last work.lost "person-idno/$idno" '{"reason":"cut"}' | shouwang event publish -
ok $? "a person is found by the number"
is "$(db "select count(*) from event where body like '%$idno%'")" 0 "which is not kept"
is "$(status_of .intake.accepted_count)" $((before + 1)) "the event is"
state=$(status_of .county)
pending=$(items event pending)
ok $(($(echo "$pending" | grep -c .) == 0)) "events wait for people who are not registered"
stop_daemon
is "$(none_in "$work"/data/shouwang*)" 0 "nothing in the snapshot"
start_daemon
is "$(status_of '.county | del(.evaluation_count)')" "$(echo "$state" | jq 'del(.evaluation_count)')" "it gives the same county"
is "$(items event pending)" "$pending" "and the same events wait"
stop_daemon
rm -f "$work"/data/*.snapshot "$work"/data/*.snap*
start_daemon
is "$(status_of '.county | del(.evaluation_count)')" "$(echo "$state" | jq 'del(.evaluation_count)')" "the log alone gives the same county"
event last work.lost "person-idno/$idno" '{"reason":"cut"}' | shouwang event publish - >"$work/again.txt" 2>&1
like "$(cat "$work/again.txt")" "0 stored, 1 known already" "and knows the repeat"
stop_daemon
done_testing
