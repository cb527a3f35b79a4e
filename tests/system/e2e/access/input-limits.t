#!/bin/bash
# Tests inputs at and beyond the limits of length, number and depth.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

login_county || exit 1
repeat() { perl -e 'print $ARGV[0] x $ARGV[1]' -- "$1" "$2"; } # repeat TEXT TIMES

# ---- attributes ----------------------------------------------------------------------------------
repair() { event "$1" water.restored area/610999101201 '{}' ",$2"; } # repair ID ATTRIBUTES
heartbeat() { event "$1" feed.heartbeat feed/水利局 '{}' ",$2"; } # unlike a report, it must be right
publish() { shouwang event publish - 2>&1; }
is "$(for name in capname capfull capshort captitle importid publisher traceparent; do
    heartbeat $name "\"$name\":\"$(repeat 雹 700)\""
done | publish | grep -c 'at most 1000 bytes')" 7 "a long attribute is refused, whatever its name"
like "$(repair phones "\"capname\":\"$(repeat '13912340001 ' 60)\"" | publish)" "at most 1000 bytes" \
    "also if only its pseudonyms make it long"
like "$(heartbeat list '"tags":["a"]' | publish)" "a single value" "an attribute is no list"
is "$({
    repair many "$(seq -s, -f '"a%g":1' 70)"
    heartbeat name "\"$(repeat n 65)\":1"
} | publish | grep -c 'may have 64 attributes')" 2 "their number and names are limited"
like "$(repair long "\"capname\":\"$(repeat 雹 700)\"" | publish)" "1 stored" "a report counts without a long attribute"
repair longest "\"capname\":\"$(repeat x 1000)\"" | sed "s/e2e/$(repeat s 256)/" | publish >"$work/longest.log"
ok $? "the longest attribute is accepted from the longest source"
{
    event short registry.household household/Z7 '{"area":"610999101201","name":"欧阳春"}'
    repair naming "\"remark\":\"$(repeat 'household/Z7 ' 76)\""
} | publish >"$work/naming.log"
shouwang household erase --yes Z7 --by 孙主任 --reason 本人申请 >"$work/erase.log" 2>&1
ok $? "an erasure may lengthen an attribute"

# ---- ZeroMQ --------------------------------------------------------------------------------------
hello_as() { # hello_as ROUTING_ID: speaks ZMTP 3.0, since libzmq would not send a long id
    perl -MIO::Socket::INET -e '
        $s = IO::Socket::INET->new("127.0.0.1:$ARGV[0]") or die;
        print $s pack("C x8 C3 a52", 255, 127, 3, 0, "NULL");
        read $s, $greeting, 64;
        print $s pack("C Q>/a", 6, pack("C/a (C/a N/a)2", "READY", "Socket-Type", "DEALER", "Identity", $ARGV[1])),
                 pack("(C C/a)2", 1, "SW1", 0, "HELLO");
        sysread $s, $got, 999, length $got or die until $got =~ /CREDIT|at most 255/;
        print $&' "$router_port" "$1"
}
is "$(hello_as "$(repeat a 255)"), $(hello_as "$(repeat b 256)")" "CREDIT, at most 255" "a long routing id is refused"

# ---- bodies --------------------------------------------------------------------------------------
sign_in chief 4
malformed() { visit "$1" /api/v1/reply/record -d '{' "${@:2}"; }
is "$(malformed stranger) $(malformed stranger -H 'Authorization: Bearer x') $(malformed chief)" "401 401 400" \
    "a body is parsed only after the login is checked"
is "$(pages=http://127.0.0.1:$http_port malformed stranger)" 401 "also on the monitoring port"
is "$(for path in login setup apply apply/x; do visit stranger /$path -d "$(repeat '&' 9000)"; done | xargs)" \
    "400 400 400 400" "a long public form is not read"
is "$(for n in 31 32 33 1000; do
    event wide$n water.restored area/610999101201 "{$(seq -s, -f '"k%g":1' $n),\"k7\":2}"
done | publish | grep -c 'a key twice')" 4 "a duplicate key is found in an object of any width"

# ---- forms as people fill them -------------------------------------------------------------------
lines() { echo "$(repeat "$(repeat 旱 9)%0D%0A" $(($1 / 10 - 1)))$(repeat 涝 $((10 + $1 % 10)))"; } # lines CHARACTERS
apply() { visit family /apply -D "$work/head" -d "village=610999101201&kind=ill&name=田老四&$1"; }
is "$(apply "text=$(lines 100)") $(apply "text=$(lines 101)")" "303 422" "a line break counts once in an application"
is "$(apply "text=$(repeat 13912340001， 8)")" 303 "pseudonyms do not make a full box too long"
is "$(apply phone=１３８　００１３　８００９)" 303 "a phone number may have full-width digits and spaces"
wait_for codes_to 9
code=$(codes_to 9 | tail -1)
is "$(visit family "$(grep -oP '/apply/\S+' "$work/head")" -d "code=${code:0:2}+${code:2:2}+${code:4}")" 303 \
    "an application's code may be typed in groups"
code=$(ask_code cadre 1)
is "$(visit cadre /login -d "phone=138%C2%A00013%C2%A08001&code=${code:0:3}　-${code:3}")" 303 "and so may a login code"

stop_daemon
is $daemon_status 0 "the daemon ends cleanly"
done_testing
