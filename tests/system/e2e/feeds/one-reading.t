#!/bin/bash
# Events and gateways' callbacks may write encodings, dates and numbers as a table does. What an
# endpoint cannot take is listed for a person.
. "$(dirname "$0")/../lib.sh"

start_sink
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password: pw}}"
write_config
token=$(printf 'a%.0s' {1..40})
sed -i "s|^intake: {|&sub: [{connect: \"ipc://$work/bus\"}], feeds: {应急局: [{token_sha256: $(printf %s "$token" | sha256sum | cut -c-64), until: 2099-12-31}]}, |" "$SHOUWANG_CONFIG"
start_daemon
small_county
shouwang event import --quiet "$work/county" 2>>"$work/import.log"
publish() { shouwang event publish - >>"$work/publish.log" 2>&1; }
stored() { db "select body from event where body like '%\"id\":\"$1\"%'" | jq -c "$2"; } # stored ID FILTER
gbk() { iconv -f UTF-8 -t GB18030; }

event e1 edu.fee household/H100422 '{"person":"","self_paid":"４.2万元"}' ',"time":"2026年12月3日 下午2:05"' | gbk | publish
is "$(stored e1 '[.time, .data]')" '["2026-12-03T14:05:00+08:00",{"self_paid":42000}]' \
    "an event in GB18030, with a clerk's time and amount, and without the member"
event e2 loan.issued household/H100421 '{"amount":"¥30,000.00","due":20271130}' ',"time":"2026/12/1"' | publish
is "$(stored e2 '[.time, .data]')" '["2026-12-01T00:00:00+08:00",{"amount":30000,"due":"2027-11-30"}]' "dates without dashes"
event e3 market.price area/610999101000 '{"product":"tea","change":"-35%"}' | publish
is $? 1 "a percentage is not guessed at"
event e4 work.lost household/H100421 '{"monthly_wage":"待核"}' | publish
is "$(stored e4 .data)" '{}' "bad news counts without an amount that it can do without"

# In GB18030 the last byte of 診 is a backslash.
batch="[$(event h1 disaster.loss household/H100421 '{"loss":900,"kind":"火灾"}' ',"note":"急診"'),$(event h2 disaster.loss household/H100421 '{"loss":"1千元"}')]"
is "$(gbk <<<"${batch//e2e/yingji}" | curl -s -H "Authorization: Bearer $token" -H 'Content-Type: application/json' \
    --data-binary @- "http://127.0.0.1:$http_port/events" | jq .stored)" 2 "a batch in GB18030 is split between its events"

event g1 house.inspect household/H100421 '{"grade":"B级","void":true}' | publish
is $? 1 "a good grade with an unknown field is refused"
event g2 house.inspect household/H100421 '{"grade":"D","void":false}' | publish
is $? 0 "a bad one counts"
event g3 income.year household/H100422 '{"amount":90000,"wages":"不详"}' | publish
is $? 1 "an income with an unreadable part is refused"

call_in mo "id=m1&coding=1&from=13700137000&text=$(printf 家里断水了 | gbk | od -An -tx1 | tr ' ' %)"
like "$(items review list | jq -r tostring)" 家里断水了 "a reply in GB18030 is read"

for i in {1..1100}; do event "s$i" water.quality area/610999101201 '{"safe":true}'; done | paste -s >"$work/long"
"$build/tests/system/e2e/rogue" say "ipc://$work/bus" <"$work/long" &
pids="$pids $!"
becomes 1100 "a subscription loses no event of a long message" db "select count(*) from event where body like '%water.quality%'"

# A DEALER in ZMTP 3.0 sends a bare event, without the protocol, and closes without reading.
perl -MIO::Socket::INET -e '
    $s = IO::Socket::INET->new("127.0.0.1:$ARGV[0]") or die;
    print $s pack "C x8 C C C a20 x32", 255, 127, 3, 0, "NULL";
    1 while length($got) < 64 && sysread $s, $got, 999, length $got;
    print $s pack "C C/a", 4, pack "C/a C/a N/a", "READY", "Socket-Type", "DEALER";
    1 while $got !~ /ROUTER/ && sysread $s, $got, 999, length $got;
    print $s pack "C C/a", 0, $ARGV[1]' "$router_port" "$(event z1 water.outage area/610999101201 null)"
listed() { items event rejected | grep -c 'begins with SW1'; }
becomes 1 "a message outside the protocol is listed" listed
is "$(grep -c 'left without a message' "$work/daemon.log")" 0 "and its sender is not taken for a silent one"
stop_daemon
done_testing
