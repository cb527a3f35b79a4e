#!/bin/bash
# Tests sequence-numbered events. Events lost over PUB/SUB are detected, and either sent again or
# reported.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/keys.sh"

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
gaps() { status_of '.intake | "\(.missing_count) \(.lost_count)"'; }
gaps_are() { [ "$(gaps)" = "$1" ]; }
# missing PUBLISHER [OLDEST]: prints the numbers that the daemon asks that publisher for
missing() { timeout "$patience" "$build/tests/system/e2e/rogue" ask "$secure" "$work/yibao.key" "$server_key" "$1" "${2:-1}"; }

# ---- over the ROUTER -----------------------------------------------------------------------------
out=$({ bills b 15; bills bad 1 | sed s/self_paid/x/; } | numbered direct | send yibao -)
like "$out" "15 stored, 0 known already, 1 refused" "numbered events are answered like others"
is "$(items feed gaps | jq -r .missing_ranges) $(missing direct)" "17- 17-" "a refused one has come, too"
bills c 3 | numbered direct | send yibao - >/dev/null
is "$(logged c)" "3 3" "new events whose numbers came before are not lost"

# ---- over PUB ------------------------------------------------------------------------------------
{ bills foreign 1 | sed s,/yibao,/other,; bills d 2; } | numbered secured >"$work/secured.jsonl"
rogue say "$pub" "$work/yibao.key" medical.bill <"$work/secured.jsonl"
becomes "2 2" "the county subscribes with CURVE" logged d
is "$(status_of .endpoints.sub.event_count)" 3 "and counts what comes that way"
becomes 1,4- "what a subscription refuses stays missing" missing secured
like "$(among 1,4- <"$work/secured.jsonl" | send yibao -)" "(foreign_source)" "so that the publisher gets the reason"

was=$(metric 'feed_skipped_total{feed="医保局"}')
bills e 5000 | numbered lossy >"$work/lossy.jsonl"
rogue say "ipc://$work/lossy" < <(awk 'NR % 100' "$work/lossy.jsonl")
becomes "$(seq -s, 100 100 5000)-" "a hundredth is dropped on the way, and asked for" missing lossy
is "$(metric 'feed_skipped_total{feed="医保局"}')" $((was + 49)) "the gaps were seen"
like "$(among "$(missing lossy)" <"$work/lossy.jsonl" | send yibao -)" "50 stored, 0 known already" "those events are sent again"
is "$(logged e)" "5000 5000" "all are there, once"
is "$(gaps)" "0 0" "and no gap is left"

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

missing direct 24 >/dev/null
becomes "0 17" "what neither the publisher nor we have, as after a restore, is reported as lost" gaps
stop_daemon
is "$daemon_status" 0 "the daemon ends cleanly"
done_testing
