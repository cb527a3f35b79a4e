#!/bin/bash
# The county is texted on a Friday night about an emergency that crashes the daemon, or that meets a
# full list of pending events. poison.c supplies the bugs.
. "$(dirname "$0")/../e2e/lib.sh"

export SW_POISON=$work/poison
daemon=$build/tests/system/crash/shouwangd
start_sink
(umask 077 && echo pw >"$work/password")
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
write_config
small_county
clock_at "2026-11-27 23:00"
start_daemon && shouwang event import --quiet "$work/county" 2>"$work/import.log" || exit 1
{
    event x1 registry.cadre cadre/X1 '{"name":"钱主任","phone":"13800138009"}'
    event x2 registry.team team/X1 '{"name":"县专班","leader":"X1"}'
    event x3 registry.assignment assignment/X1 '{"area":"610999000000","team":"X1"}'
} | shouwang event publish --quiet - 2>>"$work/import.log"

texts() { db "select count(*) from message where kind = 'emergency' and body like '%$1%'"; }
listed() { db "select count(*) from review_item where kind = 'emergency'"; }
collapse() { event "$1" house.lost "household/$2" '{"cause":"flood","damage":"collapsed"}'; }
publish() { run "$build/shouwang" event publish - <"$work/events.jsonl"; }

# with_bug PLACE TEXT: sends the events and restarts the daemon, until one more emergency is listed.
# Sets $deaths.
with_bug() {
    local before=$(listed)
    is_listed() { [ "$(listed)" -gt "$before" ]; }
    is_decided() { has_ended "$daemon_pid" || is_listed; }
    stop_daemon
    echo "$1 abort $2" >"$SW_POISON"
    for ((deaths = 0; deaths < 6; deaths++)); do
        start_daemon
        publish >"$work/sender.log" 2>&1 &
        sender=$!
        pids="$pids $sender"
        wait_for is_decided || exit 1
        is_listed && return
        has_ended "$sender" || kill "$sender"
        wait "$sender" "$daemon_pid"
    done 2>>"$work/shell.log"
}

collapse POISON H100421 >"$work/events.jsonl"
with_bug engine POISON
is "$deaths" 2 "reporting a fatal collapse costs no further crash"
becomes 1 "the county is texted its kind and place" texts "有1件事%石桥村，新报疑似房屋因灾倒塌，"
like "$(shouwang review list --kind emergency)" "让程序出错" "and finds it listed"
(publish) >"$work/sender.log" 2>&1
is "$(listed)" 1 "a repeat adds nothing"

clock_at "2026-11-27 23:02"
collapse second POISON >"$work/events.jsonl"
with_bug subject POISON
is "$deaths" 3 "a subject that cannot even be looked up costs one"
becomes 1 "and the text has only the kind" texts "有1件事%地点不详，新报疑似房屋因灾倒塌，"

clock_at "2026-11-27 23:04"
event rain hazard.warning area/610999101201 '{"kind":"rain","level":"red","until":"2026-11-28"}' >"$work/events.jsonl"
with_bug facts H100422
becomes 1 "a family whose facts cannot be read is reported too" texts "有1件事%石桥村，新报疑似险情，"

clock_at "2026-11-27 23:06"
collapse third U0 >"$work/events.jsonl"
printf 'id,source,type,subject,cause,damage\nrow,test,house.lost,household/U0,flood,collapsed\n' >"$work/events.csv"
shouwang event import --dry-run "$work/events.csv" >"$work/dry-run.log" 2>&1
is "$? $(listed)" "0 3" "a dry run reports nothing"
loan=$(event 'l&' loan.overdue 'household/U&' '{"amount":10}')
hardships=34000 # the space that pending_space.c gives them
like "$(seq $((hardships + 1)) | sed "s|.*|$loan|" | shouwang event publish - 2>&1)" ", 1 refused" "other events fill the list"
like "$(publish 2>&1)" "1 stored" "a collapse is stored all the same"
becomes 1 "and texted" texts "有1件事%地点不详，新报房屋因灾倒塌，"
stop_daemon KILL
start_daemon
like "$(shouwang review list --kind emergency)" "户编号U0" "it is still pending after a replay"
like "$(shouwang db verify)" "is intact" "the database is intact"
done_testing
