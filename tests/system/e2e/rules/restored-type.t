#!/bin/bash
# An event type is removed and restored. Its stored events count again, as if it had never been away.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
for n in 3 4 5 6; do
    echo "H10042$n,610999101201,户主$n,none,3,60000,true" >>"$work/county/households.csv"
    echo "P$n,H10042$n,户主$n" >>"$work/county/persons.csv"
done
printf '%s\n' P8,H100423,孙八 P9,H100424,周九 >>"$work/county/persons.csv"
clock_at "2026-03-02 10:00"
start_daemon
shouwang event import "$work/county" >"$work/import.log" 2>&1

cat >"$work/local.yaml" <<'Y'
feeds: {power: {source: e2e}}
events:
  power.cutoff: {label: 停电, feed: power, fields: {person: {type: person, optional: true},
                 note: {type: string, optional: true, personal: text}}}
  power.arrears: {label: 欠费名单, feed: power, replaces: all, fields: {owed: {type: money, label: 欠费}}}
rules:
  - {rule: cut, label: 停电, category: income, level: yellow, when: "power.cutoff.within(days(30)).exists()"}
  - {rule: owes, label: 欠费, category: income, level: yellow, when: "power.arrears.exists(owed > 0)"}
Y
cp "$work/local.yaml" "$work/rules/"
shouwang rules reload >"$work/reload.log" 2>&1
ok $? "the types are added" || cat "$work/reload.log"
send() { event "$@" | shouwang event publish --quiet - >>"$work/publish.log" 2>&1; }
holding() { # holding RULE: prints the last digit of each household for which it holds
    for n in 1 2 3 4 5 6; do shouwang explain "H10042$n" 2>/dev/null | grep -q " $1  *holds" && echo "$n"; done | xargs
}
list() { # list HOUR HOUSEHOLD…: prints a full list
    local at=",\"time\":\"2026-03-02T0$1:00:00+08:00\""
    for household in "${@:2}"; do event "$1$household" power.arrears "household/$household" '{"owed":9}' "$at"; done
    event "$1" feed.batch.closed feed/power "{\"rows\":$(($# - 1)),\"list\":\"power.arrears\"}" "$at"
}
rollback() { shouwang rules rollback --by 王芳 --reason 试 >>"$work/rollback.log" 2>&1; }
is_intact() { is "$(shouwang db verify 2>&1 | tail -n 1)" "the database is intact" "$1"; }

for person in P2 P5 P8 P9; do send "cut$person" power.cutoff "person/$person" '{}'; done
send noted power.cutoff household/H100424 '{"note":"靠呼吸机"}'
send named power.cutoff household/H100424 '{"person":"周九"}'
{ list 7 H100421 H100422; list 8 H100422; } | shouwang event publish --quiet - >>"$work/publish.log" 2>&1
is "$(holding cut), $(holding owes)" "2 3 4 5, 2" "their events count, and a full list ends what it omits"
rollback
rollback
is "$(holding cut), $(holding owes)" "2 3 4 5, 2" "the same holds after they have been away"

rollback
send moves registry.person person/P8 '{"household":"H100426"}'
shouwang household erase H100425 --by 王芳 --reason 本人要求 --yes >>"$work/erase.log" 2>&1
shouwang household erase-member P9 --by 王干部 --reason 本人要求 --yes >>"$work/erase.log" 2>&1
stop_daemon
start_daemon
is_intact "while they are away, a snapshot agrees with the log"
rollback
is "$(holding cut)" "2 4 6" "an event has moved with its member, and those of the erased are gone"
is "$(sql dump "$store" | grep -aoE '"id":"(noted|named)"' | sort -u)" '"id":"noted"' "also one that gave only the name"
is "$(files_with 靠呼吸机)" "" "and so is a note about the erased member's family"
is "$(holding owes)" 2 "the list has outlasted the rebuilding and the snapshot"
stop_daemon KILL
start_daemon
is "$(holding cut), $(holding owes)" "2 4 6, 2" "also after a crash"
is_intact "and the database is intact"
like "$(shouwang db verify)" "by 王干部" "its check names the member of staff who has erased"
stop_daemon
done_testing
