#!/bin/bash
# Restores an older database. No case number or message id may be reused, no one may be notified
# twice, and nothing is sent until the messages are released.
. "$(dirname "$0")/../lib.sh"
use_overlay # messages must go out at once, at any hour

start_sink
echo pw >"$work/password"
chmod 600 "$work/password"
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
write_config
small_county
rm "$work/county/teams.csv"
sed -i /T1/d "$work/county/assignments.csv"
hurt() { # hurt ID HOUSEHOLD: reports a red event, which is never deferred
    event "$1" house.lost "household/$2" '{"damage":"collapsed"}' | shouwang event publish -
}
sent() { [ "$(wc -l <"$work/sink.jsonl")" -ge "$1" ]; }
cases() { db "select number, household, state, outcome from cases order by number" | tr '\n' ' '; }
settled() { [ "$(db "select count(*) from message where state <> 2")" = 0 ]; }
sms_is_held() { [ "$(status_of '.gateways[] | select(.name == "sms") | .waiting_count > 0 and .in_flight_count == 0')" = true ]; }
put_back() { # copies the backup into place by hand
    stop_daemon
    rm "$work"/data/shouwang.db*
    cp "$work/backup.db" "$work/data/shouwang.db"
    start_daemon
}

start_daemon
printf 'id,household,name\nP1,H100421,张三\nP2,H100422,李四\n' >"$work/county/persons.csv"
shouwang event import "$work/county"
hurt a1 H100421
wait_for sent 1 && wait_for settled
sqlite3 "$work/data/shouwang.db" ".backup $work/backup.db"
hurt a2 H100422
wait_for sent 2 && wait_for settled
is "$(cases)" "100|H100421|open| 101|H100422|open| " "two cases, the second after the backup"
lost=$(db "select id from message where number = 101 order by id")

put_back
like "$(shouwang status)" "NOTHING IS SENT until shouwang message release" "status says that a backup was restored"
like "$(shouwang status)" "$(county_date +%F)" "and of when it is"
is "$(curl -s "http://127.0.0.1:$http_port/metrics" | sed -n 's/^shouwang_messages_held //p')" 1 "so does a metric"
hurt a3 H100422
case $(db "select max(number) from cases") in 100 | 101) false ;; *) [ "$(db "select count(*) from cases")" = 2 ] ;; esac
ok $? "a new case has a number that nobody had"
number=$(db "select max(number) from cases")
wait_for sms_is_held
is "$(wc -l <"$work/sink.jsonl") $(db "select max(attempts) from message where number = $number")" "2 0" "nothing is sent"
call_in mo "id=r1&from=13800138001&text=101%203%20%E5%A4%96%E5%87%BA"
is "$(cases)" "100|H100421|open| $number|H100422|open| " "an answer to a case of the lost time changes nobody's"
hurt a2 H100422
is "$(cases)" "100|H100421|open| $number|H100422|open| " "what departments send again finds its case"
like "$(shouwang message release --yes)" "go out again" "somebody releases"
wait_for sent 3
ok $? "and what waited goes out"
wait_for settled
is "$(db "select count(*) from message where id in ($(echo "$lost" | tr '\n' ',' | sed 's/,$//'))")" 0 \
    "no message has an id of the lost time"

put_back
hurt a4 H100422
[ "$(db "select max(number) from cases")" -gt "$number" ]
ok $? "restored once more: the numbers go on behind those given since"
like "$(shouwang message release --yes --drop-until "$(date +%FT%TZ -d '1 minute')")" "go out again" "what waits is old news"
wait_for settled
is "$(db "select distinct status from message where number > 100")" dropped "it is not sent, and says so"
before=$(wc -l <"$work/sink.jsonl")
stop_daemon
start_daemon
is "$(status_of .store.is_holding)" false "another start is no restore"
is "$(wc -l <"$work/sink.jsonl")" "$before" "and sends nothing"
done_testing
