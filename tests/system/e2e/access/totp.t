#!/bin/bash
# Tests the second factor for exports and tuning, with oathtool as the authenticator app.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

login_county "totp: [export, tune]" || exit 1
add_team_leader 7 冯专干 county
app() { oathtool --totp -b -N "@$(($(now) + ${2:-0}))" "$1"; } # app SECRET [SECONDS AHEAD]
exports() { visit "$1" /api/v1/case/list?format=csv; }
verify() { command_of "$1" totp/verify '{"code":"'"$2"'","ticket":"'"${3:-}"'"}'; }

# ---- enrolment on the page -----------------------------------------------------------------------
sign_in chief 4
is "$(exports chief) $(jq -r .code "$work/body")" "401 totp_required" "an export needs the second factor"
is "$(command_of chief tuning/propose '{}') $(jq -r .code "$work/body")" "401 totp_required" "and so does tuning"
event t1 tuning.propose tuning/kfhcbdnemoap '{"by":"C7","reason":"试"}' | shouwang event publish - 2>/dev/null
item=$(shouwang review list --kind tuning --format json | jq -c '.items[0] | {review, reason: "试"}')
for verb in approve decline; do
    is "$(command_of chief review/$verb "$item") $(jq -r .code "$work/body")" "401 totp_required" "also to $verb a change"
done
is "$(visit chief /api/v1/event/rejected) $(visit chief /api/v1/tuning/show)" "401 200" "other exports too, but not a look at the parameters"
visit chief /totp >/dev/null
secret=$(grep -oP 'id="secret">\K[A-Z2-7]{32}' "$work/body")
ticket=$(grep -oP 'name="ticket" value="\K[^"]+' "$work/body" | jq -Rr @uri)
is "$(submit chief /totp "ticket=$ticket&code=1") $(grep -c "$secret<" "$work/body")" "422 1" "after a wrong code the page shows the same secret"
first=$(app "$secret")
is "$(submit chief /totp "ticket=$ticket&code=${first:0:3}+${first:3}") $(exports chief)" "303 200" \
    "a code of oathtool, grouped as apps show it, completes the enrolment"
is "$(command_of chief tuning/propose '{}')" 400 "tuning now gets as far as its arguments"
is "$(visit chief /totp) $(grep -c "$secret" "$work/body") $(command_of chief totp/enrol '{}')" "200 0 409" \
    "the secret is neither shown again nor replaced"
shouwang audit list totp --format json >"$work/listed"
is "$(cat "$work"/data/shouwang.db* "$work/daemon.log" "$work/listed" | perl -0777 -ne '
    BEGIN { ($text, $hex) = splice @ARGV } $bytes = pack "H*", $hex; use MIME::Base64;
    $all = $_; print scalar grep { index($all, $_) >= 0 } $text, $hex, $bytes, encode_base64($bytes, "")' \
    "$secret" "$(base32 -d <<<"$secret" | od -An -tx1 | tr -d ' \n')")" 0 "it is stored encrypted"

# ---- codes ---------------------------------------------------------------------------------------
sign_in thief 4
is "$(exports thief) $(verify thief "$first")" "401 422" "another session needs a code of its own, and a used one is refused"
stop_daemon KILL
start_daemon
is "$(verify thief "$first") $(exports chief)" "422 200" "also after a crash"
pass 300
is "$(verify thief "$(app "$secret" -95)") $(verify thief "$(app "$secret" 95)") $(verify thief "$(app "$secret" 30)")" \
    "422 422 200" "the app's clock may be off by one step"
pass 660
listed() { echo "$(visit chief "/api/v1/household/list?format=$1") $(jq -r .code "$work/body")"; }
is "$(listed json), $(listed csv), $(listed xlsx)" "200 null, 401 fresh_login_required, 401 fresh_login_required" \
    "a list needs a fresh login only as a spreadsheet"
sign_in chief 4
is "$(listed json), $(listed csv), $(listed xlsx)" "200 null, 401 totp_required, 401 totp_required" "and then a code"
pass 300
is "$(command_of thief tuning/propose '{}') $(jq -r .code "$work/body")" "401 totp_required" "a code counts for 15 minutes"
for _ in $(seq 8); do verify chief 1 >/dev/null; done
stop_daemon KILL && start_daemon
is "$(verify chief "$(app "$secret")")" 429 "after ten wrong codes even the right one is refused, also after a crash"

# ---- reset ---------------------------------------------------------------------------------------
sign_in deputy 7
sign_in town 3
reset() { command_of "$1" totp/reset '{"cadre":"'"$2"'","reason":"换了手机"}'; }
is "$(reset town C4) $(reset deputy C4)" "403 401" "a reset needs a county supervisor with a second factor"
command_of deputy totp/enrol '{}' >/dev/null
other=$(jq -r .secret "$work/body")
ticket=$(jq -r .ticket "$work/body")
is "$(verify town "$(app "$other")" "$ticket") $(verify deputy "$(app "$other")" "$ticket")" "422 200" \
    "enrolment works through the API, for the ticket's owner"
is "$(reset deputy C7)" 403 "nobody resets their own"
pass 60
is "$(submit deputy /totp "cadre=13800138004&reason=lost&code=$(app "$other")")" 200 "a colleague does it on the page"
is "$(verify chief "$(app "$secret")") $(command_of chief totp/enrol '{}')" "422 200" "the old app is void, and a new one can be set up"
shouwang totp reset C7 --reason 测试 2>/dev/null
is "$(exports deputy)" 401 "the administrator's reset takes effect at once"
is "$(records totp_reset '.by + ">" + .subject')" "C7>cadre/C4 unix/$(id -un)>cadre/C7" "resets are recorded"
stop_daemon
is $daemon_status 0 "the daemon ends cleanly"
done_testing
