#!/bin/bash
# Tests that the log shows alerts and ZeroMQ peers of the wrong kind, without personal data, and
# that a plain port takes no events from an HTTP request.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/keys.sh"

port=$(free_ports 1)
secure_config "  allow_plain: true"
sed -i "s,ipc://events,tcp://127.0.0.1:$port," "$SHOUWANG_CONFIG"
small_county
more_households 40
start_daemon
shouwang event import "$work/county" >"$work/import.log" 2>&1
ok $? "a plain port works beside a secured one"
lines() { grep -c "$1" "$work/daemon.log"; }
bill() { event "$1" medical.bill "person/$1" '{"kind":"inpatient","self_paid":90000}'; }

# ---- alerts --------------------------------------------------------------------------------------
bill P2 | shouwang event publish - >/dev/null
becomes 1 "an alert is logged with its case, level and causes" \
    lines 'msg="alert" case=[0-9]* alert_level=orange causes=.*hospital_bills'
stop_daemon KILL
start_daemon
for n in $(seq 0 39); do bill "Q$n"; done | shouwang event publish - >/dev/null
stop_daemon
is "$(lines 'msg="alert" case=')" 41 "each of many alerts has its line, and a restart repeats none"
is "$(lines '李四\|某某\|H1004\|[=/,"][GQP][0-9]\|138001')" 0 "no line names a person or household"

# ---- peers of the wrong kind ---------------------------------------------------------------------
# speak PORT GREETING [READY [MESSAGE]]: sends the values of those Perl expressions, each after the
# daemon's turn in the handshake, and prints how the daemon reacts.
speak() {
    perl -MIO::Socket::INET -e '
        sub greeting { pack "C x8 C3 a52", 255, 127, 3, 0, shift }
        sub ready { pack "C C/a", 4, pack("C/a C/a N/a", "READY", "Socket-Type", shift) }
        $s = IO::Socket::INET->new("127.0.0.1:$ARGV[0]") or die;
        print $s eval $ARGV[1];
        1 while $ARGV[2] && length($got) < 64 && sysread $s, $got, 999, length $got;
        print $s eval $ARGV[2];
        1 while $ARGV[3] && $got !~ /READY/ && sysread $s, $got, 999, length $got;
        print $s eval $ARGV[3];
        1 while $got !~ /CREDIT|ERROR/ && sysread $s, $got, 999, length $got;
        print $got =~ /CREDIT|ERROR/ ? $& : "closed"' "$1" "$2" "${3:-}" "${4:-}"
}
left='left without a message; connect a DEALER socket.*endpoint=zmq'
: >"$work/daemon.log"
start_daemon
for type in PUB PUSH; do
    is "$(speak "$port" 'greeting "NULL"' "ready '$type'")" closed "a $type socket is turned away"
done
becomes 2 "both are logged, with the endpoint and what to do" lines "$left-router"
is "$(speak "$port" 'greeting "NULL"' 'ready "REQ"' 'pack "(C C/a)3", 1, "", 1, "SW1", 0, "HELLO"')" ERROR "a REQ socket is refused"
is "$(lines 'SW1 on a DEALER socket" endpoint=zmq-router')" 1 "and logged"
speak "$router_port" 'greeting "NULL"' 'ready "DEALER"' >/dev/null
becomes 1 "so is a client without CURVE" lines 'handshake failed; the client needs CURVE.*endpoint=zmq-secure'
becomes 1 "and there the hint names the key" lines 'left without a message; .* a key .*endpoint=zmq-secure'

# In ZMTP 1.0, "P" is the length of a first frame of 80 bytes. The frames of a HELLO follow it.
post='pack "A77 a4 (C C a*)2", "POST /", "\r\n\r\n", 4, 1, "SW1", 6, 0, "HELLO"'
is "$(speak "$port" "$post")" closed "a plain port does not read an HTTP request as a message"
becomes 3 "that is logged too" lines "$left-router"
stop_daemon

sed -i "\$a\\  sub: [{connect: \"tcp://127.0.0.1:$port\"}]" "$SHOUWANG_CONFIG"
start_daemon
wait_for grep -q "address=tcp://127.0.0.1:$port why=.*that this is a PUB socket" "$work/daemon.log"
ok $? "a subscription to another type of socket is logged"
stop_daemon
is "$daemon_status" 0 "the daemon ends cleanly"
done_testing
