#!/bin/bash
# A backtest gives the rules no credit for what people found, and agrees with `report visits`.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
clock_at "2026-03-02 10:00"
start_daemon || exit 1
two_townships
log_in C2 13800138002
send() { event "$@" | shouwang event publish --quiet - >>"$work/publish.log" 2>&1; }
bill() { send "bill-$1-$2" medical.bill "household/$1" '{"kind":"inpatient","self_paid":'"$2}"; }
visit() { page C2 "/h/$1" "$2" >>"$work/visits.log"; }
confirm() {
    shouwang case act "$(shouwang household show "$1" --format json | jq -r '.recent_cases[0].case')" \
        needs_help --by C2 >>"$work/act.log"
}
backtest() { shouwang rules backtest --format json "$@"; }
finds() { backtest "$@" | jq -r '[.confirmed_families[] | "\(.household.id):\((.with_tested // .with_active).kind.name)"] | sort[]' | xargs; }
for id in SEEN POORER FED ENTERED LATER KNOWN; do
    send "new-$id" registry.household "household/$id" \
        '{"area":"610999101201","name":"周九","kind":"out","monitored":false,"dibao":false,"members_n":2,"labor_n":1,"income_12m":80000}'
done

clock_at "2026-03-09 10:00"
visit KNOWN "needy=false&income=24000"
visit SEEN needy=true
visit POORER "needy=true&income=6000"
send fed visit.done household/FED '{"needy":true}' # nobody answers its case
bill ENTERED 6000
visit ENTERED needy=true
visit LATER needy=true
bill LATER 60000
clock_at "2026-03-12 10:00"
bill POORER 3000
bill KNOWN 5000
confirm KNOWN
confirm H100421
send entry registry.household household/ENTERED '{"monitored":true,"kind":"sudden","income_12m":9000}'

is "$(finds)" "ENTERED:missed FED:missed H100421:in_time KNOWN:in_time LATER:late POORER:missed SEEN:missed" \
    "a naming, a corrected income and an entry find nobody, but an earlier visit's income is known to the rules"
is "$(backtest | jq -c '[.confirmed_count, (.trials[0] | .found_count - .late_count)]')" \
    "$(items report visits | jq -sc '[(map(.found_count) | add), .[0].found_count]')" \
    "the families in need, and those that alerts found in time, are those of the report on visits"

cp -r "$work/rules" "$work/new"
cat >>"$work/new/local.yaml" <<'Y'
rules:
  - {rule: seen_needy, label: 走访有困难, category: visit, level: yellow, sms: 走访有困难, message: 走访有困难,
     when: "visit.done.within(days(30)).exists(needy.orValue(false))", source: 自拟}
  - {rule: was_alerted, label: 预警过, category: visit, level: yellow, sms: 预警过, message: 预警过,
     when: "alert.raised.within(days(30)).exists()", source: 自拟}
Y
is "$(finds "$work/new")" "$(finds)" "rules that read the visit, or the alert that it raised, find no more"
is "$(backtest --changes '{"rules":{"hospital_bills":false,"bills_over_line":false,"house_lost":false}}' |
    jq -c '.trials[1] | [.found_count, .missed_count]')" '[0,7]' "without the rules on departments' events, nobody is found"
stop_daemon
done_testing
