#!/bin/bash
# Tests a real gammu-smsd with its dummy phone, configured by the output of `shouwang gateway
# setup`.
. "$(dirname "$0")/../e2e/lib.sh"
use_overlay # messages must go out at once, at any hour

mkdir "$work"/{phone,inbox,sent,error}
gateways="  sms: {profile: gammu, params: {outbox: $work/outbox, our_base: US}}"
write_config
sed -i "s,US},\"http://127.0.0.1:$http_port\"}," "$SHOUWANG_CONFIG"
output=$(shouwang gateway test sms 13800138001 2>&1)
like "$output" "out of order" "without its folder"
like "$output" "OUTC_<number>_" "which is named, but not the phone"
mkdir "$work/outbox"
small_county
start_daemon && shouwang event import "$work/county"
ok $? "a county"

shouwang gateway setup >"$work/callback.sh"
cat >"$work/rc" <<END
[gammu]
model = dummy
connection = none
device = $work/phone
[smsd]
service = files
logfile = $work/smsd.log
debuglevel = 1
commtimeout = 1
receivefrequency = 1
inboxpath = $work/inbox/
outboxpath = $work/outbox/
sentsmspath = $work/sent/
errorsmspath = $work/error/
$(sed -n "s,^# *\(RunOn.*\)/etc/gammu-shouwang.sh,\1$work/callback.sh,p" "$work/callback.sh")
END
gammu-smsd -c "$work/rc" >/dev/null &
pids="$pids $!"

event b1 medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":6000}' | shouwang event publish -
becomes 2 "the modem says that both left" db "select count(*) from message where status = 'buffered'"
like "$(cat "$work/smsd.log")" "橙色预警：石桥村的张三，医疗支出超线" "it read the Chinese"
write() { gammu -c "$work/rc" savesms TEXT -folder 1 -unread -sender "$1" -unicode -len 400 -text "$2" >/dev/null; }
write +8613800138001 "1 需要帮扶"
becomes visited "a reply moves the case" db "select state from cases where number = 100"
long="求助 \$(id) & \"$(printf '家里没钱看病%.0s' {1..13})完"
write +8613900000001 "$long"
unhandled() { items review list | jq -r '.text // empty'; }
becomes "$long" "one of two segments arrives whole" unhandled
done_testing
