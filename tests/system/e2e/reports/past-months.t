#!/bin/bash
# A month's report and list still say what happened in it after later alerts, exits and erasures.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
clock_at "2026-03-02 10:00"
start_daemon || exit 1
two_townships

sent=0
send() {
    event "e$((++sent))" "$@" >"$work/event"
    shouwang event publish - <"$work/event" 2>>"$work/events.log" || ok 1 "$*"
}
register() { send registry.household "household/$1" "{$2}"; }
act() { shouwang case act "$1" "$3" --by "$2" "${@:4}" >>"$work/acts.log" 2>&1 || ok 1 "$*"; }
go_to() { clock_at "$1 10:00" && wait_for shouwang clock confirm --yes >>"$work/acts.log" 2>&1; }
report() { shouwang report month "$@" --format csv | tr -d '\r'; }
exits() { report "$1" | grep "^$2," | cut -d, -f14; }
listed() { items case list --month "$1" | jq -sc 'map(.case) | sort'; }

register F1 '"area":"610999101201","name":"罗春生","kind":"edge","members_n":2,"income_12m":30000'
register F2 '"area":"610999101201","kind":"edge","monitored":true,"monitored_since":"2024-06-10","risk":"disaster"'
house_lost F1
old=$(items case list | jq 'select(.household.id == "F1").case')
act "$old" C2 needs_help
register F1 '"monitored":true,"monitored_since":"2026-03-02"'
act 100 C1 needs_help
act 101 C5 needs_help

go_to 2026-04-07
send medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":90000}'
send house.lost household/H100421 '{"cause":"flood","damage":"collapsed"}'

go_to 2026-06-09
send house.lost household/H100421 '{"cause":"flood","damage":"collapsed"}'
register F1 '"monitored":false,"risk_cleared":"2026-05-20"'
register F2 '"monitored":false,"risk_cleared":"2026-05-21"'
is "$(exits 2026-05 住房饮水)" 1 "an exit has the cause of its alert, in a month without any step"
is "$(exits 2026-05 因灾)" 1 "or else the category of the registered risk"
is "$(exits 2026-05 其他)" "" "and none is left over"

is "$(listed 2026-03)" "[100,101,$old]" "a month lists the cases that it opened"
is "$(listed 2026-04)" "[100]" "and an older one with a new alert"
is "$(listed 2026-05)" "[]" "but none without"

# The columns of households in a table of events, and those of the cases in the comparison.
counts() {
    report 2026-03 "$@" | awk -F, '/^(远山镇|远山村),/ && NF == 19 { print $1, $2, $4, $6, $8, $10 }
        /^(远山镇|远山村),/ && NF == 11 { print $1, $4, $5, $6, $7, $8 }'
}
act 101 C5 not_true --reason 已经修好 && act 101 C4 not_true --reason 已经修好
county=$(counts) township=$(counts --area 610999102000)
like "$county" "远山镇 1 100.0 1 0 1" "the other township had a family that waited for help"
shouwang household erase H200421 --by 吴专干 --reason 本人申请 --yes >>"$work/acts.log" 2>&1
ok $? "which is erased"
is "$(counts)" "$county" "its township keeps the counts of its case"
is "$(counts --area 610999102000)" "$township" "also in its own report"
stop_daemon
is "$(listed 2026-04)" "[100]" "the list needs no daemon"
done_testing
