#!/bin/bash
# Plays attackers with a new address for each request against the default limits. Counts the texts
# that they cause in four hours, and checks that staff log in meanwhile.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

login_county || exit 1
for n in {100..499}; do
    event c$n registry.cadre cadre/K$n '{"name":"帮扶人","phone":"13700137'$n'"}'
    event a$n registry.assignment assignment/B$n '{"household":"H100422","cadre":"K'$n'","from":"2026-01-01"}'
done | shouwang event publish - >"$work/staff.log" 2>&1

round=0
attack() { # attack FORM…: posts each form from a network of its own
    local form n=0
    round=$((round + 1))
    for form; do
        printf 'next\nurl=%s\nheader="X-Forwarded-For: 2001:db8:%d:%d::1"\ndata="%s"\n' "$pages/login" $round $((n++)) "$form"
    done | sed 1d | curl -s -K - >/dev/null
}
by_text() { enter_code "$1" "$2" "$(ask_code "$1" "$2")"; } # by_text BROWSER CADRE_NUMBER

# ---- guesses -------------------------------------------------------------------------------------
code=$(issued_code 1)
attack "phone=13800138001&code=000000000"{100..130}
is "$(from=198.51.100.4 visit neighbour '/login?n=[1-51]' -d 'phone=13800138001&code=1' | tail -c 4)" 429 "a guesser is stopped"
is "${#code} $(from=198.51.100.4 enter_code known 1 "$code")" "12 303" \
    "the administrator's code survives the guesses, and works from the guesser's network"
code=$(ask_code clumsy 3)
visit clumsy '/login?n=[1-5]' -d 'phone=13800138003&code=1' >/dev/null
is "$(enter_code clumsy 3 "$code")" 403 "a code from a text still allows only five guesses"

# ---- texts ---------------------------------------------------------------------------------------
for _ in 1 2 3; do attack phone=13700137{100..199}; done
is "$(by_text new 2)" 303 "while a hundred numbers are attacked, another one logs in on a new device"
becomes "limit/address limit/county" "the limits are reported" records login_limit .subject
attack phone=13700137{200..299}
pass 7200
stop_daemon KILL && start_daemon
attack phone=13700137{100..129} phone=13700137{300..399}
pass 7200
attack phone=13700137{130..159} phone=13700137{400..499}
is "$(visit newer /login -d phone=13800138005) $(by_text known 1) $(enter_code newer 5 "$(issued_code 5)")" "429 303 303" \
    "when no text is left, a known device logs in, and a new one with the administrator's code"
texts=$(grep -c 13700137 "$work/sink.jsonl")
ok $((texts < 200 || texts >= 300)) "attackers who know 400 numbers cause fewer than 300 texts in four hours: $texts"
stop_daemon
is $daemon_status 0 "the daemon ends cleanly"
done_testing
