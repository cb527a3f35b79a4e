#!/bin/bash
# Disturbs the preview that comes before a change of rules: it is killed, the red cases change
# meanwhile, or the daemon stops. No red case may be closed unseen.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
for n in {1..20}; do echo "H$n,610999101201,王五,none,3,60000,true"; done >>"$work/county/households.csv"
preload_in_daemon pause.so
PAUSE_WHILE=$work/pause start_daemon
shouwang event import "$work/county" >"$work/import.log" 2>&1

fires=0
open_cases() { db "select count(*) from cases where state <> 'closed' and household like 'H%'"; }
fire() { # opens one more red case
    fires=$((fires + 1))
    event "f$fires" accident.fire "household/H$fires" '{}' | shouwang event publish - >>"$work/import.log" 2>&1
    wait_for prints $fires open_cases
}
kill_child() { kill -KILL "$child" && wait_for has_ended "$child"; }
fire_meanwhile() { fire && kill -CONT "$child"; }
paused_child() { grep -ls "^PPid:.$daemon_pid\$" /proc/[0-9]*/status | xargs -r grep -ls '^State:.T' | cut -d/ -f3 | head -1; }
activations() { db "select count(*) from activation"; }
decisions() { grep -E 'component=rules msg="(active|held)' "$work/daemon.log"; }

# reload ACTION [ARG…]: reloads the rules, and runs ACTION whenever a $child has paused. Sets $output,
# and sets $result to the exit status and the number of new activations.
reload() {
    local before=$(activations) decided=$(decisions | wc -l) client status
    touch "$work/pause"
    run "$build/shouwang" rules reload "${@:2}" >"$work/reload.log" 2>&1 &
    client=$!
    pids="$pids $client"
    # On a slow machine the client gives up after 25 seconds, and only the log has the decision.
    gave_up() { grep -q 'still trying' "$work/reload.log"; }
    is_over() { has_ended $client && { ! gave_up || [ "$(decisions | wc -l)" -gt "$decided" ]; }; }
    has_paused_or_ended() { child=$(paused_child) && [ -n "$child" ] || is_over; }
    while wait_for has_paused_or_ended || exit; [ -n "$child" ]; do "$1" || exit; done
    wait $client
    status=$? output=$(<"$work/reload.log")
    if gave_up; then
        output=$(decisions | tail -n +$((decided + 1)))
        [[ $output = *'msg="active"'* ]] && wait_for prints $((before + 1)) activations || status=1
    fi
    result="$status $(($(activations) - before))"
    rm "$work/pause"
}
release=(--release --by 李主任 --reason 试)

sed -i 's/^version: .*/version: 2027.98/' "$work/rules/system/version.yaml"
reload kill_child
is "$result" "1 0" "rules whose preview was killed are held"
like "$output" "the preview ended early" "with the reason"
reload kill_child "${release[@]}"
is "$result" "0 1" "they can be released"

sed -i 's/^version: .*/version: 2027.99/' "$work/rules/system/version.yaml"
reload fire_meanwhile
is "$result" "0 1" "a stream of red cases does not hold up new rules"

sed -i '/^  - rule: house_fire/a\    enabled: false' "$work/rules/housing.yaml"
stop_meanwhile() { stop_daemon; true; }
reload stop_meanwhile "${release[@]}"
is "$result $daemon_status" "1 0 0" "the daemon stops cleanly during a preview, with the old rules"
is "$(open_cases)" $fires "every red case is still open"
done_testing
