#!/bin/bash
# On a full disk the service waits, reports the problem to every client, and resumes by itself once
# there is space. Tested at the first start, while running, and at a later start.
. "$(dirname "$0")/../e2e/lib.sh"
. "$top/tests/system/e2e/pages.sh"

start_sink
echo pw >"$work/password" && chmod 600 "$work/password"
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
pages_config
clock 0
perl -MIO::Socket::UNIX -e '$| = 1; $s = IO::Socket::UNIX->new(Type => SOCK_DGRAM, Local => $ARGV[0]);
    print "$m\n" while defined $s->recv($m, 999)' "$work/notify" >"$work/systemd" &
pids="$pids $!"
wait_for test -S "$work/notify"
daemon=$build/tests/system/crash/shouwangd
start() { NOTIFY_SOCKET=$work/notify WATCHDOG_USEC=400000 SW_FAULT=full-while:$work/full up=/-/healthy start_daemon; }
readiness() { curl -s -o /dev/null -w '%{http_code}' "http://127.0.0.1:$http_port/-/ready"; }
last_status() { grep '^STATUS=' "$work/systemd" | tail -1; }
extended_twice() { [ "$(grep -c '^EXTEND_TIMEOUT_USEC=' "$work/systemd")" -ge 2 ]; }

touch "$work/full"
start
ok $? "a first start on a full disk stays up"
is "$(readiness)" 503 "it is not ready"
like "$(shouwang status 2>&1)" "the disk is full" "status says why"
like "$(cat "$work/daemon.log")" "waiting for disk space" "so does the log"
becomes "STATUS=the disk is full; waiting for space" "and systemd's status" last_status
wait_for extended_twice
ok $? "the start timeout is extended with every attempt"
is "$(grep -c READY "$work/systemd")" 0 "systemd is not notified that it is ready"
rm "$work/full"
becomes 200 "it starts by itself when there is space" readiness
pages_county
{
    event t2 registry.team team/T2 '{"name":"县专班","leader":"C2"}'
    event a4 registry.assignment assignment/A4 '{"area":"610999000000","team":"T2","from":"2026-01-01"}'
} | shouwang event publish - >/dev/null 2>&1
log_in C1 13800138001

touch "$work/full"
answer=$(page C1 /c/100 act=acknowledged)
like "$answer" "磁盘满了" "a cadre whose answer meets a full disk is informed"
like "$answer" "status=503" "and may try again"
like "$(page C1 /c/100)" "磁盘满了" "so is one who opens a case"
becomes "STATUS=cannot write; is the disk full?" "systemd's status says it" last_status
warnings() { jq -r 'select(.to == "13800138002") | .text' "$work/sink.jsonl" | grep -c 存不进数据; }
wait_for in_time prints 1 warnings
ok $? "the county's officer gets a text, although none can be stored"
rm "$work/full"
becomes 200 "the service goes on by itself" readiness
like "$(page C1 /c/100 act=acknowledged)" "status=200" "the answer is taken when it is sent again"
is "$(db "select count(*) from step where actor = 'C1'")" 1 "and counts once"
becomes STATUS=running "systemd's status is back to normal" last_status

stop_daemon KILL
touch "$work/full"
start
like "$(page C1 /my)" "磁盘满了" "during a later start on a full disk the pages say so, too"
rm "$work/full"
becomes 200 "and it starts by itself" readiness
like "$(page C1 /c/100)" "status=200" "with the case as it was"
done_testing
