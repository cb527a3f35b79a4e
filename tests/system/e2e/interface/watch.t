#!/bin/bash
# watch.t - `watch` prints each thing once and in order, across a restart, and `event list` shows
# what has come in.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
start_sink
(umask 077 && echo pw >"$work/password")
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}
  team: {profile: standard-webhooks, params: {url: \"http://127.0.0.1:$sink_port/as/team\"}}"
pages_config
small_county
printf '610999102000,青山乡,610999000000\n610999102201,柳林村,610999102000\n' >>"$work/county/areas.csv"
for n in $(seq 30); do echo "F$n,610999102201,户主$n,none,3,60000,true"; done >>"$work/county/households.csv"
clock_at "2026-12-15 10:00"
start_daemon && shouwang event import "$work/county" >/dev/null 2>&1

follow() { # follow NAME ARGUMENT…: starts a watcher that prints to $work/NAME
    (run "$build/shouwang" watch "${@:2}") >"$work/$1" 2>"$work/$1.err" &
    pids="$pids $!" watchers="${watchers:-} $!"
    wait_for test -s "$work/$1.err"
}
shows() { wait_for grep -qE "$1" "$work/${3:-lines}"; ok $? "$2"; }
send() { shouwang event publish - >/dev/null 2>&1; }
past() { shouwang watch --since 2026-12-15 --once "$@"; }
kinds() { past --format json "$@" | jq -r '[.activities[].kind.name] | unique | join(" ")'; }

like "$(shouwang watch --once 2>&1)" "nothing has happened" "an empty result says so"
follow lines
follow json --format json
LANGUAGE=zh_CN follow chinese

event fire house.lost household/H100422 '{"cause":"flood","damage":"collapsed"}' | send
shows 'red +#100 +李四 of 大溪镇石桥村: alert raised \(house_lost\) ← house.lost from e2e' "an event that changes a level"
shows 'message +#100 +alert → 王干部: 红色预警.*李四' "the text, with its receiver's name"
alert=$(items message list --case 100 --to C1 | jq -r 'select(.kind.name == "alert").id')
call_in dlr "id=$alert&type=1"
shows 'delivery +#100 +alert → 王干部: delivered' "its delivery"
advance 1300
shows 'ladder +#100 +李四: not yet acknowledged \(王干部, 赵队长\)' "a step of the ladder"
stop_daemon
shows 'is not running' "a stopped daemon is no quiet county" lines.err
start_daemon
call_in mo "id=r1&from=13800138001&text=100+1"
shows 'reply +#100 +王干部: “100 1”' "a reply, after a restart"
shows 'case +#100 +李四: needs help, by 王干部' "and what it has changed"
call_in mo "id=r2&from=13900139000&text=a%1B%5B2Jb%0Ac"
shows 'reply +139.*: “a.*c”' "a stranger's reply stays one line"
is "$(grep -c $'\e' "$work/lines")" 0 "and cannot steer a terminal"
event bad house.lost household/H100421 '{"cause":"moon"}' | send
shows 'rejected +input 1 ' "a rejected event"
shows '红色 +#100 +大溪镇石桥村 李四：预警' "all that is Chinese too" chinese

sink_mode team gone
event fire2 house.lost household/H100421 '{"cause":"flood","damage":"collapsed"}' | send
wait_for grep -q "gateway is out of order" "$work/daemon.log"
wait_for in_time grep -qE ' fault +team: ' "$work/lines"
ok $? "a fault"
sink_mode team ok
shouwang rules reload >/dev/null 2>&1
wait_for in_time grep -qE 'recovery +team: .* now over' "$work/lines"
ok $? "and its end"

for n in $(seq 30); do event "f$n" house.lost "household/F$n" '{"cause":"flood","damage":"collapsed"}'; done | send
shows '"id":"F30"' "JSON lines leave out nothing of a flood" json
shows '户主1 of' "which begins with single lines"
stop_daemon
last=$(past --format json | jq -c '.activities[-1] | del(.level)')
has_all() { [ "$(tail -n 1 "$work/json" | jq -c 'del(.level)' 2>&1)" = "$last" ]; }
wait_for has_all
# shellcheck disable=SC2086
kill $watchers && wait $watchers
is $? 0 "an interrupt ends the watcher cleanly"
is "$(jq -c '[.at, .kind.name, .case, .message, .step_kind.name]' "$work/json")" \
    "$(past --format json | jq -c '.activities[] | [.at, .kind.name, .case, .message, .step_kind.name]')" \
    "the live lines are those of the past, each once"
is "$(jq -r 'select(.kind.name == "message").message' "$work/json" | wc -l)" "$(db "select count(*) from message")" \
    "and have every message"
is "$(past --area 610999102 --kind level | sed -E 's/.* red +(#[0-9]+ +)?//; s/[0-9]+ of .*//' | uniq -c | xargs)" \
    "8 户主 1 … and 22 more: alert raised" "a flood is summed up"
is "$(past --area 610999102 --kind level --all | wc -l)" 30 "unless all lines are wanted"
is "$(kinds --kind reply,fault)" "fault recovery reply" "kinds can be chosen"
is "$(past --household H100421 --format json | jq -c '[.activities[].case] | unique')" "[101]" "and a household"
is "$(kinds --level yellow)" "" "and a level"
like "$(shouwang watch --kind replys 2>&1)" "reply" "a mistyped filter is refused"
like "$(shouwang watch --since soon 2>&1)" "--since takes" "and so is a time"

start_daemon
is "$(items event list --type house.lost | jq -r .event_id | sed -n '1p; $p' | xargs)" "f30 f11" "event list shows the newest events"
is "$(items event list --about household/H100422 --type house.lost | jq -r .data)" '{"cause":"flood","damage":"collapsed"}' \
    "and finds those of one subject"
event bill medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":100}' | send
about() { items event list --about "$1" | jq -r .event_type.name | xargs; }
is "$(about person/P2) / $(about P2)" "medical.bill registry.person / medical.bill registry.person" \
    "a person's events include a bill that came under the household"
refused() { ! shouwang "$@" >/dev/null 2>"$work/why" && cat "$work/why"; }
like "$(refused event list --about person/P99)" "no event names person/P99" "an unknown person is an error"
like "$(refused watch --once --case 999)" "does not exist or is not yours" "so is an unknown case"
like "$(refused watch --household H9)" '--household: "H9" is not registered' "or household"
like "$(refused watch --once --area 610999109)" '--area: "610999109" is not registered' "or area"
like "$(refused watch --once --area 大西镇)" "is no area's name or code" "or a mistyped name"
like "$(refused report messages 2027-01)" "2027-01 has not begun yet" "or a future month"
like "$(refused report month 2027-01)" "2027-01 has not begun yet" "also for the monthly report"
is "$(past --case 100 --household H100422 --area 大溪镇 --kind rejected 2>&1)" "nothing has happened in that time" \
    "filters that exist may match nothing, and --since is not advised again"
is "$(items event list --limit 1000 | jq -r .event_type.name | grep -c '^page\.')" 0 "audit records are not among them"
first=$(shouwang event list --source e2e --limit 32 --format json | jq -r .next_cursor)
is "$(items event list --source e2e --cursor "$first" | jq -r .event_id)" fire "a cursor continues it"
is_in_trail() { shouwang audit list --subject "household/$1" --format json | grep -qF "\"unix/$2 as "; }
SUDO_USER=watcher past --kind level --all >/dev/null
wait_for is_in_trail F7 watcher
ok $? "a family's audit trail has whoever has watched it"
SUDO_USER=lister shouwang event list --type registry.person >/dev/null
wait_for is_in_trail H100421 lister
ok $? "or has listed its events"

token=$(shouwang token create all --area 平川县 --days 1 --allow watch --allow 'event list' --format json | jq -r .token)
over_http() { curl -s -H "Authorization: Bearer $token" "$pages/api/v1/$1" >"$work/answer" && ! grep -q '^{"percent' "$work/answer"; }
wait_for over_http "watch?since=2026-12-15"
is "$(jq '.activities | length > 30' "$work/answer") $(grep -cE '李四|王干部|1380013800|100 1' "$work/answer")" "true 0" \
    "a token gets the activities without names, phones and words"
wait_for over_http "event/list?type=registry"
is "$(jq '.items | length > 30' "$work/answer") $(grep -cE '李四|王干部|1380013800|60000' "$work/answer")" "true 0" \
    "and the events without their data"
[ -z "${SHOW:-}" ] || cat "$work/lines" "$work/chinese" <(shouwang event list --limit 4) >"$SHOW"
done_testing
