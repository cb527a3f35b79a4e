#!/bin/bash
# A rule change closes orange or red cases only if it is confirmed with the code of their list.
. "$(dirname "$0")/../lib.sh"
write_config
switch_fire_on() { sed -i -e '/^  - rule: house_fire/{n;/enabled:/d}' "$work/rules/serious.yaml"; }
switch_fire_off() { sed -i '/^  - rule: house_fire/a\    enabled: false' "$work/rules/serious.yaml"; }
small_county
start_daemon
shouwang event import --as-of "$(date -u -d '-40 days' +%F)" "$work/county" >/dev/null 2>&1

fire() { event "fire-$1" accident.fire "household/$1" '{}' | shouwang event publish - >/dev/null 2>&1; }
open_cases() { db "select count(*) from cases where state <> 'closed'"; }
code_in() { sed -n 's/.*--end-cases \([0-9a-f]*\) .*/\1/p' <<<"$1"; }
is_held() { [ -n "$(status_of '.active_rules.hold_reason // empty')" ]; }
who=(--by 李主任 --reason 停用)
fire H100421
before=$(status_of .active_rules.digest)
unchanged() { is "$(status_of .active_rules.digest) $(open_cases)" "$before $1" "$2"; }

switch_fire_off
kill -HUP "$daemon_pid"
wait_for is_held
unchanged 1 "a signal does not end a red case"
like "$(shouwang status)" "1 orange or red cases would be closed" "and status says why the rules wait"
stop_daemon
start_daemon
unchanged 1 "nor does a restart"
out=$(shouwang rules reload --release "${who[@]}" 2>&1)
is $? 1 "nor --release"
like "$out" "100  红色  大溪镇石桥村张*  H100421  住房大火" "which is answered with the list of families"
code=$(code_in "$out")
is "$(code_in "$(shouwang rules preview)")" "$code" "the preview shows the same list and code"
is "$(shouwang status | cat - "$work/daemon.log" | grep -c -e "$code" -e H100421)" 0 "status and log show neither"

fire H100422
out=$(shouwang rules reload --end-cases "$code" "${who[@]}" 2>&1)
like "$out" "not the list that was seen" "a code does not cover a family that came since"
unchanged 2 "so nothing is closed"
code=$(code_in "$out")
shouwang rules reload --end-cases "$code" >/dev/null 2>&1
unchanged 2 "the code alone, without who and why, does nothing"
like "$(shouwang rules reload --end-cases "$code" "${who[@]}" 2>&1)" "of these orange or red 2" "the new code does"
becomes 0 "and the cases are closed" open_cases

switch_fire_on
shouwang rules reload >/dev/null
becomes 2 "switching the rule on needs no code" open_cases
out=$(shouwang rules rollback "${who[@]}" 2>&1)
is "$? $(grep -c 'enabled: false' "$work/rules/serious.yaml")" "1 $(grep -c 'enabled: false' "$top/rules/serious.yaml")" \
    "a rollback that closes them is refused, and the files stay"
unchanged 2 "as do the cases"
shouwang rules rollback --end-cases "$(code_in "$out")" "${who[@]}" >/dev/null 2>&1
becomes 0 "until it has the code" open_cases
done_testing
