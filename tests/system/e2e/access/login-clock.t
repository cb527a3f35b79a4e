#!/bin/bash
# Tests that codes, logins and their limits expire by elapsed time, while the county's time first
# jumps ahead and then stands still.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

login_county "failures_per_address: 5, phone_idle_hours: 8, totp: [export, tune]" || exit 1
set_clock() { leap "$1" && shouwang clock confirm --yes >>"$work/clock.log" 2>&1; }
guess() { from=203.0.113.5 visit thief "/login?n=[1-$1]" -d 'phone=13900000000&code=0' | tail -c 4; }
workbench() { visit "$1" /api/v1/workbench/session; }
exports() { visit chief /api/v1/case/list?format=csv; }
verify() { command_of chief totp/verify '{"code":"'"$(oathtool --totp -b -N "@$(now)" "$secret")"'","ticket":"'"${1:-}"'"}'; }

sign_in chief 4
command_of chief totp/enrol '{}' >/dev/null
secret=$(jq -r .secret "$work/body")
verify "$(jq -r .ticket "$work/body")" >/dev/null
sent=$(ask_code cadre 1)
guess 5 >/dev/null

set_clock $((4 * 86400))
is "$(enter_code cadre 1 "$sent") $(exports) $(guess 1)" "303 200 429" "a jump ends no code, login or limit"

set_clock 0
sent=$(ask_code leader 2)
issued=$(issued_code 5)
pass 1000
is "$(enter_code leader 2 "$sent") $(enter_code other 5 "$issued")" "403 403" "codes expire while the county's time stands still"
is "$(exports) $(jq -r .code "$work/body")" "401 fresh_login_required" "and so does a fresh login"
sign_in chief 4
is "$(verify) $(exports)" "200 200" "an authenticator app still works"
pass 1000
is "$(command_of chief tuning/propose '{}') $(jq -r .code "$work/body")" "401 totp_required" "for 15 minutes"
pass 18000
is "$(workbench chief) $(visit chief /my) $(guess 1)" "401 200 403" "the workbench closes, and a limit refills"
pass 12000
is "$(visit cadre /my)" 403 "an unused login ends"
sign_in officer 3
pass 3600
stop_daemon && up=/-/healthy start_daemon
is "$(workbench officer) $(visit officer /my)" "401 200" "a restart does not open the workbench again"
stop_daemon
is $daemon_status 0 "the daemon ends cleanly"
done_testing
