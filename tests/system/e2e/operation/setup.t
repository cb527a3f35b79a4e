#!/bin/bash
# Tests the first administrator's link and the end of go-live. ../../../pages/setup.t.js goes
# through the steps in a browser.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/login.sh"
two_townships() { :; } # this county begins empty

new_key() { shouwang setup link | grep -oP "^ +$pages/setup\?key=\K\w{32}$"; }
open_link() { visit "$1" "/setup?key=$2" >/dev/null && visit "$1" /setup -d "key=$2"; } # open_link BROWSER KEY
session() { visit "$1" /api/v1/workbench/session; }
enter() { open_link "$1" "$2" >/dev/null && session "$1" >/dev/null && jq -r .csrf_token "$work/body" >"$work/$1.token"; }
register() { event "$2" "registry.$1" "$1/$2" "$3"; } # register KIND ID DATA

login_county "totp: [export, tune]"
key=$(new_key)
is "${#key} $(db 'select count(*) from event') $(grep -rl "$key" "$work/data" "$work/daemon.log")" "32 0 " \
    "a link is printed; it is stored nowhere, and leaves the log empty for a backfill"
pass 86401
is "$(open_link late "$key")" 403 "after 24 hours it does not open"
old=$(new_key) key=$(new_key)
is "$(open_link guess "$old") $(open_link guess "") $(open_link guess "${key%?}")" "403 403 403" \
    "nor does an earlier link, or a guess"
visit scanner "/setup?key=$key" >/dev/null
stop_daemon && start_daemon
pass 86000
is "$(open_link first "$key") $(visit first /setup -d "key=$key") $(session first)" "303 303 200" \
    "it survives a preview, a restart and a double click"
is "$(open_link thief "$key") $(session thief)" "403 401" "and then opens in no other browser"
pass 61
is "$(visit first /setup -d "key=$key")" 403 "nor again in the same one"

enter second "$(new_key)"
is "$(session first) $(session second)" "401 200" "a new link ends the session of the old one"
stop_daemon KILL
start_daemon
pass 80000
is "$(command_of second setting/set '{"name":"visit_budget","value":"{per_township: 7, period: week}"}') $(visit second /my)" "200 200" \
    "the session outlasts a crash and a night, and needs no authenticator app"
is "$(visit second /api/v1/audit/list) $(visit second /api/v1/household/export)" "403 403" "it cannot read the audit trail or export"
set_line() { # set_line BROWSER YUAN: proposes a standard without a preview
    command_of "$1" tuning/propose "$(jq -nc --arg yuan "$2" '{changes: {params: {dibao_line: $yuan}} | tojson, reason: "本地标准"}')"
}
line() { visit "$1" /api/v1/tuning/show >/dev/null && jq -r '.tunable_parameters[] | select(.name == "dibao_line") | .value' "$work/body"; }
is "$(set_line second 7100) $(line second)" "200 7100" "it sets a standard without a preview or a second person"
like "$(shouwang status)" UNFINISHED "status says that nothing is sent"

small_county
shouwang event import "$work/county" >/dev/null 2>&1
house_lost H100421
is "$(command_of second setup/finish '{}') $(shouwang setup finish --yes 2>&1 | grep -c 'no county supervisor')" "409 1" \
    "go-live cannot be finished without a supervisor"
{
    register cadre C4 '{"name":"周正","phone":"13800138004"}'
    register team T4 '{"name":"县专班","leader":"C4"}'
    register assignment A4 '{"area":"610999000000","team":"T4"}'
} | shouwang event publish - >/dev/null 2>&1
is "$(command_of second setup/test '{"cadre":"C4"}') $(command_of second setup/finish '{}')" "200 409" \
    "or before a code is known to reach one"
has_code() { [ -n "$(codes_to 4)" ]; }
wait_for has_code
is "$(command_of second setup/test '{"cadre":"C4","code":"1"}') $(enter_code second 4 "$(codes_to 4 | tail -1)")" "422 403" \
    "a wrong code is refused, and the right one is no login"
typed=$(printf '{"cadre":"C4","code":"%s"}' "$(codes_to 4 | tail -1)")
is "$(command_of second setup/test "$typed")" 200 "the right one confirms the phone"
shouwang staff logout C4 >/dev/null
is "$(command_of second setup/finish '{}')" 409 "a phone that was reported lost does not count"
sign_in officer 4
command_of officer totp/enrol '{}' >/dev/null
code=$(oathtool --totp -b -N "@$(now)" "$(jq -r .secret "$work/body")")
command_of officer totp/verify "$(jq -c --arg code "$code" '{$code, ticket}' "$work/body")" >/dev/null
is "$(set_line officer 7200) $(line officer)" "409 7100" "a supervisor cannot set a standard like that, even before go-live"
is "$(db 'select count(*) from message')" 0 "no alert has been sent so far"
sqlite3 "$work/data/shouwang.db" ".backup $work/backup.db"
cp "$work/second.cookies" "$work/kept.cookies"
is "$(command_of second setup/finish '{}') $(session second) $(session officer)" "200 401 200" \
    "the finish ends the first administrator's session, and no other"
cp "$work/kept.cookies" "$work/second.cookies"
is "$(set_line second 7300) $(set_line officer 7300) $(line officer)" "401 409 7100" "and now nobody can set a standard alone"
has_alert() { texts_to 1 | grep -q 红色预警; }
wait_for has_alert
ok $? "the first alert goes out"
has_records() { [[ $(records command '.by + ":" + .attributes.operation') == *"setup:setup finish"* ]]; }
wait_for has_records
ok $? "the first administrator's commands are in the audit trail"
like "$(shouwang setup link 2>&1)" "this county has a register" "a live county gets no link"

restore() { stop_daemon; rm -f "$work"/data/shouwang.db*; cp "$work/backup.db" "$work/data/shouwang.db"; pass 60; start_daemon; }
restore
is "$(status_of .county.is_in_setup) $(session kept) $(session officer)" "true 401 401" "a backup from before the finish revives no session"
key=$(new_key)
shouwang setup finish --yes >/dev/null
restore
is "$(open_link late "$key") $(open_link third "$(new_key)") $(session third)" "403 303 200" "nor an unused link; a new one works"

stop_daemon
rm -r "$work"/data/*
start_daemon
key=$(new_key)
shouwang event import "$work/county" >/dev/null 2>&1
is "$(open_link late "$key") $(session late) $(status_of .county.is_in_setup)" "403 401 false" \
    "an unused link dies when the county is loaded from the shell"
stop_daemon
is "$daemon_status" 0 "the daemon ends cleanly"
done_testing
