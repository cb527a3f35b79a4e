#!/bin/bash
# Simulates a machine with a dead clock battery: the daemon starts in the wrong year and the clock
# is corrected while it runs. No alert may expire, no event may be lost, and the daemon must report
# the problem.
. "$(dirname "$0")/../lib.sh"
use_overlay # the test counts texts, so there must be no introduction

now_at() { date -u -d "$1 days" +%Y-%m-%dT%H:%M:%SZ; } # prints the time N days from now
start_sink
echo pw >"$work/password"
chmod 600 "$work/password"
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
write_config
small_county
clock 0
up=/-/healthy # the daemon is not ready while its clock is wrong
sent() { [ "$(wc -l <"$work/sink.jsonl")" -ge "$1" ]; }
day=86400
hurt() { # hurt ID HOUSEHOLD [MORE]: reports a collapsed house, which is red and never deferred
    event "$1" house.lost "household/$2" '{"damage":"collapsed"}' "${3:-}" | shouwang event publish - 2>&1
}

echo "H100423,610999101201,王五,none,2,60000,true" >>"$work/county/households.csv"
echo "P3,H100423,王五" >>"$work/county/persons.csv"
start_daemon
shouwang event import "$work/county"
printf 'id,household,name\nP2,H100422,李四\n' >"$work/persons.csv"
shouwang event import "$work/persons.csv"
hurt a1 H100421 >/dev/null
wait_for sent 2
ok $? "an alert goes out"

gets() { curl -s "http://127.0.0.1:$http_port$1"; }

# ---- a leap that the uptime contradicts ----------------------------------------------------------
leap $((6 * day))
stop_daemon
start_daemon
like "$(shouwang status)" "LEAPT by +86" "a leap is reported, also after a restart"
is "$(gets /-/ready)" ready "the county is served meanwhile"
is "$(db "select max(now) / 1000000 <= $(date +%s) from event")" 1 "at the true time"
leap 600
shouwang clock confirm --yes >/dev/null
is "$(status_of .store.clock_leap)" null "the operator can confirm a leap"
leap 0
shouwang clock confirm --yes >/dev/null
is "$(status_of .store.clock_leap)" null "in either direction"

# ---- ten days later with the clock at 1970, corrected while the daemon runs ----------------------
stop_daemon
is "$daemon_status" 0 "it ends well"
clock "-$(date +%s)"
start_daemon
like "$(gets /-/ready)" "the clock is behind the log's time" "/-/ready says that the clock is wrong"
is "$(curl -s -o /dev/null -w '%{http_code}' "http://127.0.0.1:$http_port/-/ready")" 503 "with a status that monitors understand"
like "$(LANGUAGE=zh_CN shouwang status)" "请校准本机时钟" "so does status"
hurt a0 H100423 >/dev/null
more() { sent $((n + 1)); }
n=2
wait_for more
ok $? "alerts go out all the same"
settled() { [ "$(db "select count(*) from message where state <> 2 and gateway = 'sms'")" = 0 ]; }
wait_for settled
n=$(wc -l <"$work/sink.jsonl")
clock $((10 * day))
is_ahead() { gets /metrics | grep -q '^shouwang_clock_off_seconds 8'; }
wait_for is_ahead
ok $? "it is put right: ten days ahead is not believed at once"
like "$(shouwang status)" "STANDS STILL" "and status says what that means"
hurt a2 H100422 >/dev/null
is "$(items case list | jq -s length)" 3 "an event without a time is taken"
wait_for sent $((n + 2))
ok $? "and its red alert does not wait for the clock"
like "$(shouwang clock confirm --yes)" "$(county_date -d "10 days" +%Y-%m-%d)" "somebody looks at the clock"
is "$(db "select count(*) from message where status = 'expired' and gateway = 'sms'")" 0 "nothing has expired"
is "$(gets /-/ready)" ready "ready again"

# ---- a start in the wrong year, resolved by events -----------------------------------------------
stop_daemon
clock $((375 * day))
before=$(db "select max(now) from event")
start_daemon
wait_for prints true status_of ".store.clock_offset > 300 * $day"
stop_daemon
is "$(db "select (max(now) - $before) / 1000000 / $day from event")" 0 "a year ahead: the county stays where it was"
clock $((40 * day))
start_daemon
hurt a3 H100421 ",\"time\":\"$(now_at 40)\"" >/dev/null
is "$(status_of .store.clock_offset)" 0 "an event of today says that the clock is right"
is "$(db "select count(*) from rejected")" 0 "nothing was refused for a date"

# ---- a new county on such a machine ----------------------------------------------------------------
stop_daemon
rm -rf "$work/data"
mkdir "$work/data"
clock "-$(date +%s)"
start_daemon
out=$(shouwang event import "$work/county" 2>&1)
is $? 1 "a registry is not loaded on a day that cannot be"
like "$out" "this machine's clock says 1970-01-01" "the clock is named"
is "$(echo "$out" | grep -c csv)" 0 "and no row is refused for it"
clock 0
shouwang event import "$work/county" >"$work/output" 2>&1
is "$?$(grep -c '^[1-9][0-9]* stored.* 0 refused' "$work/output")" 01 "once it is set, all of them go in"
stop_daemon
done_testing
