#!/bin/bash
# Opens databases of earlier builds with this one. Every case must be unchanged, every message must
# keep its delivery status, and no one may be notified twice, even after a restore and resent
# events. If this program would have decided the past differently, it must refuse to start and leave
# the old file intact.
. "$(dirname "$0")/lib.sh"

start_sink
echo pw >"$work/password"
chmod 600 "$work/password"
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}
  team: {profile: standard-webhooks, params: {url: \"http://127.0.0.1:$sink_port/ok\"}, secrets: {secret: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw}}"
lived=$top/tests/data/lived

take() { # take NAME: installs that database and sets the clock a minute after its last input
    write_config
    case $1 in # the current version of the rules that it ran on
    [0-9].*) use_shipped_rules ;;
    *) cp "$plain/messages.yaml" "$work/rules/" ;;
    esac
    rm -f "$work/data"/*
    gunzip -c "$lived/$1.db.gz" >"$work/data/shouwang.db"
    cp "$lived/$1.key" "$work/data/shouwang.key"
    chmod 600 "$work/data"/*
    : >"$work/sink.jsonl"
    clock $(($(db "select max(now) / 1000000 from event") + 60 - $(date +%s)))
}
# Earlier programs had no holidays for 2027. A deadline on 1 January moves to the next working day.
new_year=$(date -d '2027-01-01 23:59:59 +0800' +%s)000000
next_working_day=$(date -d '2027-01-04 23:59:59 +0800' +%s)000000
cases() {
    db "select number, household, area, state, level, outcome, owner, iif(due = $new_year, $next_working_day, due), opened
        from cases where ${1:-1}"
}
messages() { db "select id, number, kind, gateway, substr(receiver, -4), fate, fate_at from message where ${1:-1}"; }
same() { is "$(diff <(echo "$1") <(echo "$2"))" "" "$3"; } # like `is`, for multi-line text
settled() { [ "$(db "select count(*) from message where state <> 2")" = 0 ]; }
rested() { # checks that no notice is overdue
    [ "$(db "select count(*) from notice where waits not in ('nothing', 'settled') and until <= (select max(now) from event)")" = 0 ] && settled
}
has_no_plain_log() { ! grep -rqa 'registry.cadre' "$work/data"; }
n_requests() { # prints the number of gateway requests once all messages are finished
    wait_for settled
    wc -l <"$work/sink.jsonl"
}
refuses() { # refuses NAME WHY HOW_MANY
    older=$(db "pragma user_version")
    was=$(sqlite3 "$work/data/shouwang.db" .dump | sha256sum)
    : >"$work/daemon.log"
    (run timeout "$patience" "$build/shouwangd" --config "$SHOUWANG_CONFIG" 2>>"$work/daemon.log")
    is $? 1 "$1: $2 is not gone on with"
    like "$(cat "$work/daemon.log")" "would decide the past otherwise: $3 cases differ" "$1: it says why"
    like "$(cat "$work/daemon.log")" "go on with the version before it, and the database as it left it ($work/data/shouwang.db.v" \
        "$1: and what to do"
    [ "$older" = "$(db "pragma user_version")" ] ||
        is "$(sqlite3 "$work/data/shouwang.db.v$older" .dump | sha256sum)" "$was" "$1: that database is as it was"
}

goes_on() { # checks that cases and messages are unchanged and only waiting ones are sent
    start_daemon
    ok $? "$1: starts"
    is "$(n_requests)" "$waited" "$1: only waiting messages are sent"
    same "$(cases)" "$before" "$1: each case has its number, household, owner, deadline and outcome"
    same "$(messages "$sent")" "$statuses" "$1: each message keeps its delivery status"
    is "$(db "select count(*) from message")" "$(($(echo "$statuses" | wc -l) + waited))" "$1: and there is no other"
}
answer() { # answer NUMBER: the owner of the case replies "helped"
    phone=$(jq -r --arg id "cadre/$(db "select owner from cases where number = $1")" \
        'select(.type == "registry.cadre" and .subject == $id) | .data.phone' "$work/events.jsonl" | tail -n 1)
    call_in mo "id=u$1&from=$phone&text=$1%202"
}
moves() { # moves NAME NUMBER: checks that a reply moves that case and no other
    others=$(cases "number <> $2")
    answer "$2"
    is "$(db "select state || ' ' || outcome from cases where number = $2")" "helped helped" "$1: an answer moves the case of that number"
    same "$(cases "number <> $2")" "$others" "$1: and no other"
}

take 0.2.0
number=$(db "select min(number) from cases where state = 'open' and level = 'orange'")
change_db "update cases set due = $new_year, deadline = $new_year where number = $number"
start_daemon
has_moved() { [ "$(db "select due from cases where number = $number")" != "$new_year" ]; }
wait_for has_moved
is "$(db "select due from cases where number = $number")" "$next_working_day" "a deadline on a holiday moves later, not earlier"
voting() { shouwang tuning show --format json | jq -r '.params[] | select(.name == "voting") | .choices[(.value | tonumber) - 1]'; }
is "$(voting)" 多数说了算 "an upgraded county keeps its voting policy, although the new files select another"
stop_daemon
start_daemon
shouwang rules reload >/dev/null 2>&1
is "$(voting)" 多数说了算 "also after a restart and a reload"
mv "$work/rules/voting.yaml" "$work/"
shouwang rules reload >/dev/null 2>&1
mv "$work/voting.yaml" "$work/rules/"
like "$(shouwang rules show burden_ask)" "表决办法：多数说了算" "before a reload, the new files are shown and previewed with that policy"
stop_daemon

for name in 0.2.0 65e5d55 tables 3f42a21; do
    take "$name"
    # Events with pseudonyms are left out: their senders wrote the values, which the log lacks.
    db "select body from event where kind = 1 order by seq" | grep -v '~[a-p]\{24\}' >"$work/events.jsonl"
    before=$(cases)
    sent="id <= $(db "select max(id) from message") and id not in (0$(db "select ',' || id from message where state <> 2" | tr -d '\n'))"
    statuses=$(messages "$sent")
    waited=$(db "select count(*) from message where state <> 2")
    noted=$(db "select n_step || ':' || lower(hex(head)) from part; select id || ':' || lower(hex(link)) from step where id = 100")
    open=$(db "select number from cases where state = 'open' and owner <> '' order by number limit 2" | tr '\n' ' ')
    set -- $open
    goes_on "$name"
    is "$(shouwang backlog show --format json | jq .held)" 0 "$name: alerts that were sent do not become a backlog"
    wait_for has_no_plain_log # the copy from before the upgrade is deleted with the first commit
    ok $? "$name: no file holds the log in plain text any more"
    for head in $noted; do
        shouwang db verify --head "$head" >/dev/null
        is $? 0 "$name: the record is as it was, and the end noted at step ${head%:*} is met"
    done
    stop_daemon
    goes_on "$name, with a cache"
    moves "$name" "$1"
    waited=$(n_requests) # now includes the confirmation of the reply
    stop_daemon
    rm "$work/data/shouwang.snapshot"
    before=$(cases)
    goes_on "$name, without"

    # After a backup, a house collapses and another case is answered.
    last=$(echo "$before" | tail -n 1 | cut -d '|' -f 1)
    mkdir "$work/backups"
    shouwang db backup "$work/backups" >/dev/null
    household=$(db "select json_extract(body, '\$.subject') s from event where kind = 1 and
        body like '%\"registry.household\"%' and substr(s, 11) not in (select household from cases) limit 1")
    event late house.lost "$household" '{"cause":"flood","damage":"collapsed"}' | tee -a "$work/events.jsonl" | shouwang event publish -
    answer "$2"
    n_requests=$(n_requests)
    [ "$n_requests" -gt "$waited" ]
    ok $? "$name: people are notified of what happens after a backup"
    lost=$(db "select max(number) from cases")
    stop_daemon
    shouwang db restore "$work/backups" >/dev/null
    start_daemon
    same "$(cases)" "$before" "$name, restored: each case is what it was"
    like "$(shouwang event publish "$work/events.jsonl" 2>&1)" "1 stored, $(($(wc -l <"$work/events.jsonl") - 1)) known already" \
        "$name, restored: departments send all of it again, and only what was lost is news"
    shouwang message release --drop-until "$(db "select strftime('%Y-%m-%dT%H:%M:%SZ', max(now) / 1000000 + 60, 'unixepoch') from event")" >/dev/null
    is "$(n_requests)" "$n_requests" "$name, restored: nothing is sent again"
    same "$(cases "number <= $last")" "$before" "$name, restored: that changes no case"
    same "$(messages "$sent")" "$statuses" "$name, restored: and no delivery status"
    is "$(db "select 'household/' || household, number > $lost from cases where number > $last")" "$household|1" \
        "$name, restored: what was lost has a number that nobody had"
    moves "$name, restored" "$2"
    stop_daemon

    clock $(($(date -d "$(county_date -d "@$(db "select max(now) / 1000000 from event")" +%F)T08:30+08:00 1 day" +%s) - $(date +%s)))
    start_daemon
    wait_for rested
    ok $? "$name: in the morning people get the deferred messages"
    is "$(jq -r '(.to // "") + " " + (.text // "") + .body' "$work/sink.jsonl" | sort | uniq -d)" "" "$name: and nobody anything twice"
    stop_daemon
    rm -r "$work/backups"
done

# That commit treated a bill as valid although it was retracted before it arrived (a491a24.scn).
# This program would open no case for it.
take a491a24
refuses a491a24 "a past that this program would have decided otherwise" "3 of 3"
take 65e5d55
change_db "update cases set household = (select household from cases where number = 101)
    where number = 100"
refuses 65e5d55 "a case of another household" "1 of $(db "select count(*) from cases")"

# Earlier versions freed database pages without zeroing them.
take 0.2.0
sqlite3 "$work/data/shouwang.db" "pragma secure_delete = off; create table junk (a); insert into junk
    select printf('%.3000c欧阳雪梅', 'x') from event; drop table junk" >/dev/null
like "$(files_with 欧阳雪梅)" "shouwang.db" "what was deleted long ago is still in an old file"
start_daemon
is "$(files_with 欧阳雪梅)" "" "until this version has it"
done_testing
