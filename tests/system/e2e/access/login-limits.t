#!/bin/bash
# Plays strangers who guess login codes, and checks the limits per phone, address and county, the
# alert, and that a known device still gets in.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

login_county "failures_per_address: 12, failures_per_county: 20" || exit 1

# guess BROWSER CADRE_NUMBER TIMES: enters a wrong code several times, and prints the last status.
guess() { visit "$1" "/login?n=[1-$3]" -d "phone=1380013800$2&code=0" | tail -c 4; }
alerts() { texts_to 4 | grep -c 反复试验证码; }

# ---- a code belongs to one browser ---------------------------------------------------------------
code=$(ask_code own 1)
is "$(enter_code other 1 "$code")" 403 "a code does not work in another browser"
from=198.51.100.9 guess other 1 6 >/dev/null
is "$(enter_code own 1 "$code") $(visit own /my)" "303 200" "guesses in another browser do not use it up"
is "$(enter_code own 1 "$code")" 403 "it works once"

# ---- one phone -----------------------------------------------------------------------------------
for n in 1 2; do
    from=203.0.113.$n
    ask_code thief$n 1 >/dev/null
    guess thief$n 1 5 >/dev/null
done
from=203.0.113.3
is "$(visit thief3 /login -d phone=13800138001) $(metric 'login_limited_total{limit="phone"}')" "200 1" \
    "strangers get three codes an hour for one phone, and are not shown the limit"
pass 1300
is "$(enter_code thief3 1 "$(ask_code thief3 1)")" 403 "after ten wrong guesses at a phone, not even the right one counts"
from=192.0.2.1
is "$(enter_code own 1 "$(ask_code own 1)")" 303 "the owner's known device still gets a code and logs in"

# ---- one address ---------------------------------------------------------------------------------
from=2001:db8:0:1::1
is "$(guess sweeper 9 12) $(guess sweeper 8 1)" "403 429" "an address has twelve failures, over all numbers"
is "$(from=2001:db8:0:1::2 visit sweeper /login -d phone=13800138002)" 429 "then its whole /64 gets no code"
is "$(from="192.0.2.77, $from" guess sweeper 9 1) $(from="$from, 127.0.0.1" guess sweeper 9 1)" "429 429" \
    "the address is the last one that a trusted proxy has added"
is "$(from=192.0.2.77 guess sweeper 9 1)" 403 "other addresses go on"
is "$(enter_code own 1 "$(ask_code own 1)")" 303 "and so does a known device at that address"
becomes 1 "the county is notified" alerts
is "$(from=192.0.2.78 visit caller '/login?n=[1-25]' -d phone=13900000000 | tail -c 7)" 200429 \
    "an address may ask for 24 codes that it does not use"

# ---- the county ----------------------------------------------------------------------------------
from=203.0.113.20
early=$(ask_code early 5)
for n in 2 3; do
    from=203.0.113.2$n
    ask_code botnet$n $n >/dev/null
    guess botnet$n $n 5 >/dev/null
done
from=203.0.113.30
is "$(visit botnet4 /login -d phone=13800138004) $(visit botnet4 /login -d phone=13900000000)" "429 429" \
    "after twenty wrong guesses from many addresses, no new device gets a code"
is "$(enter_code early 5 "$early")" 403 "nor is a guess at an earlier code checked"
is "$(enter_code own 1 "$(ask_code own 1)")" 303 "a known device still logs in"
is "$(enter_code new 2 "$(issued_code 2)")" 303 "and a new one with an administrator's code"
becomes 2 "the county is notified once more" alerts
becomes "cadre/C1 limit/address limit/county" "each limit is recorded once" records login_limit .subject
is "$(metric 'login_limited_total{limit="county"}') $(metric 'logins_total{result="succeeded"}')" "3 5" "and counted"
is "$(records login_failed 'select(.attributes.reason == "wrong") | .subject + "@" + .attributes.address' | xargs -n1 | uniq -c | xargs)" \
    "5 cadre/C1@203.0.113.1 5 cadre/C1@203.0.113.2 5 cadre/C2@203.0.113.22 5 cadre/C3@203.0.113.23" \
    "every guess at a valid code is recorded with its address"
is "$(grep -c 1380013800 "$work/daemon.log")" 0 "the log names no phone"
stop_daemon KILL && start_daemon
is "$(visit botnet4 /login -d phone=13800138004) $(from=2001:db8:0:1::1 guess sweeper 9 1)" "429 429" "a crash does not lift the limits"
is "$(grep -c '1380013800\|2001:db8' "$work/data/limits")" 0 "their file names no phone or address"
pass 7200
is "$(enter_code late 3 "$(ask_code late 3)")" 303 "the allowance comes back with time"

# ---- a client that is no trusted proxy -----------------------------------------------------------
stop_daemon
sed -i 's/failures_per_address/trusted_proxies: [10.0.0.8], &/' "$SHOUWANG_CONFIG"
start_daemon
from=192.0.2.1 guess liar 9 12 >/dev/null
is "$(from=192.0.2.2 guess liar 9 1)" 429 "X-Forwarded-For from anywhere else is ignored"
is "$(enter_code own 1 "$(ask_code own 1)")" 303 "a device stays known after a restart"
shouwang staff logout C1 >/dev/null
is "$(guess own 1 1)" 429 "but not after its phone was reported lost"
stop_daemon
is $daemon_status 0 "the daemon ends cleanly"
done_testing
