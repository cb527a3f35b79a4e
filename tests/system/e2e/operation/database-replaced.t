#!/bin/bash
# Removes or replaces the database under a running daemon. The daemon must acknowledge nothing more
# and exit with an explanation. A restart must not create an empty county, and a backup put in place
# must work.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
data=$work/data
start_daemon
shouwang event import "$work/county"
publish_event() { # publish_event ID [SECONDS]: publishes an event and prints the answer
    event "$1" accident.report household/H100421 '{"person":"P1","outcome":"injury"}' >"$work/event"
    shouwang event publish --wait "${2:-$patience}" "$work/event" 2>&1
}
ends() { # ends NAME: checks that the daemon exits by itself with an error
    wait "$daemon_pid"
    is $? 1 "$1"
}

like "$(publish_event e1)" "1 stored" "an event is acknowledged"
sqlite3 "$data/shouwang.db" ".backup $work/backup.db"
like "$(publish_event e2)" "1 stored" "another one, after the backup"

# ---- removed -------------------------------------------------------------------------------------
mv "$data/shouwang.db" "$work/away.db"
out=$(publish_event e3 1) # no answer will come
case $out in *"1 stored"*) ok 1 "the next one is not: $out" ;; *) ok 0 "the next one is not" ;; esac
ends "the daemon stops"
like "$(cat "$work/daemon.log")" "was removed or renamed while in use" "and says why"
for _ in 1 2; do # systemd restarts a failed service repeatedly
    timeout "$patience" "$build/shouwangd" --config "$SHOUWANG_CONFIG" 2>"$work/again.log"
    is $? 1 "it does not start with an empty county"
    like "$(cat "$work/again.log")" "shouwang.db is missing, and its key" "and does not blame the key"
done
mv "$work/away.db" "$data/shouwang.db"
start_daemon
ok $? "put back, it goes on"
kept=$(db "select count(*) from event where body like '%accident%'")
ok $([ "$kept" -ge 2 ]; echo $?) "with all that was acknowledged: $kept"

# ---- replaced ------------------------------------------------------------------------------------
cp "$work/backup.db" "$data/shouwang.db"
ends "a backup copied over it, with no event to come: the daemon stops"
like "$(cat "$work/daemon.log")" "another file was put in its place" "and says why"
start_daemon
ok $? "the backup goes on"
is "$(db "select count(*) from event where body like '%accident%'")" 1 "as what it is"
shouwang db verify >/dev/null
ok $? "and is whole"
stop_daemon
is "$daemon_status" 0 "it stops well"
done_testing
