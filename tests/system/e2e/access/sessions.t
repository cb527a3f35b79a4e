#!/bin/bash
# Tests that logins end on the server, also across restarts.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

login_county "phone_idle_hours: 2" || exit 1
workbench() { visit "$1" /api/v1/workbench/session "${@:2}"; }
restart() { stop_daemon "$@" && start_daemon; }
change() { event "change-$RANDOM" "$@" | shouwang event publish - >/dev/null 2>&1; }

# ---- log-out -------------------------------------------------------------------------------------
sign_in phone 1
sign_in tablet 1
cp "$work/phone.cookies" "$work/copy.cookies"
is "$(visit copy /my) $(submit phone /logout '') $(visit copy /my)" "200 303 403" "log-out ends a copy of the cookie too"
restart KILL
is "$(visit copy /my) $(visit tablet /my)" "403 200" "also after a crash, while the other device stays logged in"
is "$(cat "$work"/data/shouwang.db* | grep -ac "$(awk '$6 == "sw" { print $7 }' "$work/tablet.cookies")")" 0 \
    "the database holds no cookie"

# ---- changes of the register ---------------------------------------------------------------------
sign_in moved 5
change registry.cadre cadre/C5 '{"name":"孙干部","phone":"13700137000"}'
is "$(visit moved /my)" 403 "a new phone number ends the login"
change registry.cadre cadre/C5 '{"name":"孙干部","phone":"13800138005"}'
is "$(visit moved /my)" 403 "for good"
add_team_leader 5 孙干部 county
sign_in demoted 5
change registry.team team/TC5 '{"name":"县里的组","leader":"C4"}'
is "$(visit demoted /my)" 403 "a lost role ends it, even if the person still has households"

# ---- idle time -----------------------------------------------------------------------------------
for browser in busy open away; do sign_in $browser 3; done
for _ in 1 2; do
    pass 1200
    workbench busy >/dev/null
    workbench open -H 'X-Background: 1' >/dev/null
done
is "$(workbench busy) $(workbench open)" "200 401" "the workbench ends after 30 idle minutes; its own polling is no use"
is "$(visit open /my) $(workbench open)" "200 401" "the phone pages go on, and do not open it again"
restart
is "$(workbench busy) $(workbench open) $(workbench away -H 'X-Background: 1')" "200 401 401" "a restart changes none of that"
pass 5400
is "$(visit busy /my) $(visit away /my)" "200 403" "the phone pages end after their own idle time"
becomes "logout phone role idle" "each end is recorded with its reason" records session_ended .attributes.reason

stop_daemon
is $daemon_status 0 "the daemon ends cleanly"
done_testing
