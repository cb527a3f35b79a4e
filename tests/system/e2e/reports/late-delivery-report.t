#!/bin/bash
# `report messages` follows messages that change after the daemon has read them for its reports.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"

start_sink
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password: pw}}"
write_config
start_daemon || exit 1
counted() { shouwang report messages 2026-12 --format json | jq ".$1_count"; }
is_quiet() { [ "$(db "select count(*) from message where gateway = 'sms' and state != 2")" = 0 ]; }
taken() { wc -l <"$work/sink.jsonl"; }
pages_county
wait_for is_quiet
shouwang gateway pause sms --by 王芳 --reason 检修 >"$work/pause.log" 2>&1
clock_at "2026-12-15 10:05" # alerts within a minute would wait to be bundled
house_lost H100422
stop_daemon
fills() { grep -c 'the reports have read the stored steps' "$work/daemon.log"; }
before=$(fills)
start_daemon
becomes $((before + 1)) "the daemon reads all messages by itself" fills
sent=$(taken)
is "$(counted text)" "$sent" "texts that wait are not counted"

shouwang gateway resume sms --by 王芳 --reason 修好 >>"$work/pause.log" 2>&1
agrees() { [ "$(taken)" -gt "$sent" ] && [ "$(counted text)" = "$(taken)" ]; }
wait_for agrees
ok $? "until they leave"
call_in dlr "id=$(items message list --to 13800138001 | jq -r 'select(.kind.name == "alert") | .id' | tail -n 1)&type=2"
becomes 1 "a late report of an older one counts" counted undelivered
done_testing
