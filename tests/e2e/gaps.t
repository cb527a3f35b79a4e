#!/bin/bash
# Tests sequence-numbered events. A spool survives its publisher and the daemon's downtime. Events
# lost over PUB/SUB are detected, and either refetched or reported.
. "$(dirname "$0")/lib.sh"
. "$top/tests/e2e/keys.sh"

pub=tcp://127.0.0.1:$(free_ports 1)
secure_config "  sub:
    - {connect: \"ipc://lossy\", feed: 医保局}
    - {connect: \"ipc://bus\", feed: 医保局}
    - {connect: \"ipc://early\", feed: 残联}
    - {connect: \"$pub\", feed: 医保局, key: \"$(key yibao)\", key_file: county.key}"
small_county
more_households 200
start_daemon
shouwang event import "$work/county"
stop_daemon
spool=$work/spool
gaps() { status_of '.gaps | "\(.open) \(.lost)"'; }
gaps_are() { [ "$(gaps)" = "$1" ]; }
subscribed() { metric_is 'endpoint_connections{endpoint="sub"}' -eq "$1"; }

# ---- the spool -----------------------------------------------------------------------------------
out=$(bills a 10 | send yibao --spool "$spool" --wait 1 -)
is $? 75 "without a daemon"
like "$out" "10 events stay in the spool" "events are kept"
is "$(stat -c %a "$spool" "$spool"/*.jsonl | xargs)" "700 600" "for nobody else to read"
cp -a "$spool" "$work/copy"
printf '{"specversion":"1.0","id":"ha' >>"$(echo "$spool"/*.jsonl)"
start_daemon
out=$({ bills b 5; echo '{'; bills bad 1 | sed s/outpatient/x/; } | send yibao --spool "$spool" -)
like "$out" "15 stored, 0 known already, 2 refused" "and go with the next, but for half a line that a crash left"
like "$out" "stdin:6: " "what is no event is reported by its line"
like "$out" "id bad-1: " "what the daemon refuses by its id"
is "$(cat "$spool"/*.jsonl)" "" "nothing stays that was answered"
is "$(items feed gaps | jq -r .missing)" 17- "a refused one has come, too"
bills c 3 | send yibao --spool "$work/copy" --pub "$pub" - >/dev/null
is "$(logged c)" "3 3" "an old copy of a spool, whose numbers came before, loses nothing"

# ---- over PUB ------------------------------------------------------------------------------------
mkfifo "$work/pipe"
send yibao --spool "$spool" --pub "$pub" "$work/pipe" >"$work/out" &
exec 3>"$work/pipe"
key stranger >/dev/null
is "$("$build/tests/e2e/rogue" hear "$pub" "$work/stranger.key" "$(key yibao)")" "kept out" "only the county may listen"
like "$(send yibao --spool "$spool")" "another publisher is using" "one publisher to a spool"
was=$(status_of .endpoints.sub.events)
is_heard() { bills "d$RANDOM" 1 >&3 && [ "$(status_of .endpoints.sub.events)" -gt "$was" ]; }
wait_for is_heard
ok $? "and does, with CURVE"
bills foreign 1 | sed s,/yibao,/other, >&3
exec 3>&-
wait $!
like "$(cat "$work/out")" "(foreign_source)" "what a subscription refuses is reported all the same"

rogue lossy "ipc://$work/pub" "ipc://$work/lossy"
wait_for subscribed 1
was=$(metric 'feed_skipped_total{feed="医保局"}')
are_seen() { metric_is 'feed_skipped_total{feed="医保局"}' -ge $((was + 25)); }
for round in $(seq 20); do # on a busy machine, all may go via the router before the subscription
    bills "e$round" 5000 | send yibao --spool "$spool" --pub "ipc://$work/pub" - | sed 's/^/# /'
    are_seen && break
done
is "$(logged "e$round")" "5000 5000" "a hundredth is dropped on the way: all are there, once"
are_seen
ok $? "the gaps were seen"
is "$(gaps)" "0 0" "and filled"

# ---- a publisher that does not fill gaps ---------------------------------------------------------
bills f 1001 | awk 'NR % 100 { sub(/}$/, ",\"sequence\":\"" sprintf("%020d", NR) "\"}"); print }' >"$work/bus.jsonl"
event x visit.done household/G1 {} | sed s,e2e,/yibao, >>"$work/bus.jsonl"
rogue say "ipc://$work/bus" <"$work/bus.jsonl"
wait_for gaps_are "10 0"
wait_for metric_is 'rejected_total{reason="foreign_type"}' -eq 1
ok $? "a subscription has its feed's rights"
like "$(cat "$work/daemon.log")" 'msg="a gap" feed=医保局' "gaps are logged"
stop_daemon KILL
start_daemon
like "$(shouwang feed gaps)" "$(seq -s, 100 100 1000),1002-" "each is named, also after a crash"
like "$(shouwang status)" "10 numbered events have not come" "status says so"
is "$(metric 'feed_missing{feed="医保局"}')" 10 "and a metric"
like "$(shouwang feed drop-gaps /yibao)" "10 events count as lost" "until somebody gives them up"
wait_for gaps_are "0 10"
ok $? "which is kept"

bills h 1 >"$work/early.jsonl"
rogue say "ipc://$work/early" <"$work/early.jsonl"
wait_for metric_is 'rejected_total{reason="not_yet"}' -eq 1
ok $? "what cannot be taken now, and nobody would send again, is kept"

mv "$spool"/*.jsonl "$spool/$(printf %016d $((10#$(basename "$spool"/*.jsonl .jsonl) + 7))).jsonl"
bills g 1 | send yibao --spool "$spool" - >/dev/null
is "$(gaps)" "0 17" "what neither a spool nor we have, as after a restore, is reported as lost"
stop_daemon
is "$daemon_status" 0 "the daemon ends cleanly"
done_testing
