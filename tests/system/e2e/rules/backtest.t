#!/bin/bash
# Backtests on the shipped rules: late and retracted bills, a family that a higher line would miss,
# curves, and mistaken arguments. tests/measure/worth/ checks whole years.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
sed -i 's/,team$/,/' "$work/county/teams.csv"
for n in 3 4; do
    echo "H10042$n,610999101201,王老$n,none,3,60000,true" >>"$work/county/households.csv"
    echo "P$n,H10042$n,王老$n" >>"$work/county/persons.csv"
done
echo "A4,H100423,,C1,,2026-01-01," >>"$work/county/assignments.csv" # a vote needs two people
clock_at "2026-03-02 10:00"
start_daemon
shouwang event import "$work/county" >"$work/import.log" 2>&1

send() { event "$@" | shouwang event publish --quiet - >>"$work/publish.log" 2>&1; }
bill() { send "$1" medical.bill "person/$2" "{\"kind\":\"inpatient\",\"self_paid\":$3}" "${4:-}"; }
backtest() { shouwang rules backtest --format json "${@:2}" | jq -c "$1"; } # backtest FILTER ARGS…
change() { echo "{\"params\":{\"$1\":\"$2\"}}"; }

# Each household has means of 51 000 yuan, so a bill of 8 000 is 16 %.
bill late P1 8000 ',"time":"2026-02-01T10:00:00+08:00"'
{ event typo medical.bill person/P2 '{"kind":"inpatient","self_paid":250000}'
  event fix medical.bill person/P2 '{"kind":"inpatient","self_paid":150}' ',"reverses":"typo"'
} | shouwang event publish --quiet - >>"$work/publish.log" 2>&1
bill small P3 4000
clock_at "2026-03-04 10:00"
shouwang case act 100 needs_help --by C2 >"$work/act.log" 2>&1
shouwang case act 100 needs_help --by C1 >>"$work/act.log" 2>&1
clock_at "2026-03-10 10:00"
send roll registry.household household/H100424 '{"monitored":true}'

is "$(backtest '[.rises[] | [.day, .household.id, .level.name]]' --rises)" \
    '[["2026-03-02","H100421","yellow"],["2026-03-02","H100422","red"]]' \
    "a late bill counts from its arrival, and a retracted one until its retraction"
is "$(backtest '[.confirmed_families[] | [.household.name, .with_active.kind.name, .with_active.lead_days]]')" '[["王老4","missed",null],["张三","in_time",2]]' \
    "a visit or the start of monitoring confirms a family"
is "$(backtest '[.confirmed_families[] | select(.is_worse) | [.household.name, .with_tested.kind.name]]' --changes "$(change yellow_line 20)")" \
    '[["张三","missed"]]' "a higher line misses a confirmed family"
levels='[.trials[] | [.alerted_count, .levels_reached[].count]]' # all, red, orange, yellow
is "$(backtest "$levels" --changes "$(change yellow_line 6)")" '[[2,1,0,1],[3,1,0,2]]' "a lower line adds a yellow family"
is "$(backtest "$levels" --from 2026-03-03)" '[[1,0,0,1]]' "a level counts if it lasts into the period, and not if it ended before"

clock_at "2026-03-14 10:00"
bill more P1 40000
cp -r "$work/rules" "$work/new"
sed -i '/^  yellow_line:/s/value: 12/value: 20/' "$work/new/levels.yaml"
text=$(shouwang rules backtest "$work/new")
like "$text" "alert 10 d after" "a later bill finds the family late"
like "$text" "red 1, orange 1, yellow 0" "a family counts once, at its highest level"
like "$text" "Too few families have been confirmed" "too few outcomes are pointed out"
like "$(shouwang rules backtest "$work/new" --format csv)" "H100421,张三,大溪镇石桥村,=\"610999101201\",2026-03-04" "the families can be exported"

is "$(backtest '[.trials | length, first.value, last.value, (.[] | select(.is_current) | .value)]' --curve yellow_line)" \
    '[20,"5","100","12"]' "a curve covers the allowed range and marks today's value"
# A threshold and a parameter inside a macro take different paths.
for point in "yellow_line 7" "yellow_line 31" "savings_unit 1000"; do
    set -- $point
    is "$(backtest ".trials[] | select(.value == \"$2\") | del(.value)" --curve "$1")" \
        "$(backtest '.trials[1]' --changes "$(change "$1" "$2")")" "the curve at $point equals a backtest of that value"
done

is "$(backtest '[.trials[] | .value, .is_current]' --changes "$(change yellow_line 25)" --curve 黄色预警线 --values 12)" \
    '["12",false,"25",false]' "a parameter may be given by its label, and a draft's value is not marked as today's"
like "$(shouwang rules backtest --curve ask_lien 2>&1)" 'no parameter "ask_lien"' "an unknown parameter is refused"
like "$(shouwang rules backtest --curve yellow_line --values 8,400 2>&1)" 100 "a value out of range is refused"
like "$(shouwang rules backtest --from 2030-01-01 2>&1)" "ends on 2026-03-14" "a period in the future is refused"
like "$(shouwang rules backtest --changes "$(change ask_lien 20)" 2>&1)" 'no parameter or rule "ask_lien"' "a misspelt change is refused"

by_daemon() { control "http://localhost/api/v1/rules/backtest" | jq -c .confirmed_families; }
is "$(by_daemon)" "$(backtest .confirmed_families)" "the daemon's worker gives the same result"
for verb in preview backtest; do
    like "$(control "http://localhost/api/v1/rules/$verb?rules=$work/new")" "on the command line" "no HTTP caller names a folder for a $verb"
done

sed -i '/^  yellow_line:/s/value: 12/values: [{value: 12}, {from: 2026-03-13, value: 13}]/' "$work/rules/levels.yaml"
cp "$work/rules/system/schema.yaml" "$work/schema.yaml"
sed -i 's/^  dibao: .*/&\n  goats: {type: int, optional: true, label: 羊}/' "$work/rules/system/schema.yaml"
shouwang rules reload >"$work/reload.log" 2>&1
is "$(backtest '[.trials[].late_count]' --changes "$(change yellow_line 20)")$(backtest '[.trials[] | .value, .late_count]' --curve yellow_line --values 20)" \
    '[0,1]["13",0,"20",1]' "a value that began yesterday is tested over the whole period"
send goats registry.household household/H100425 '{"area":"610999101201","name":"赵五","goats":3}'
cp "$work/schema.yaml" "$work/rules/system/schema.yaml"
is "$(shouwang rules backtest --format json | jq -c '[.household_count, .unreadable_count]')" '[5,0]' "a field that the schema has lost costs no household"
send merge registry.household household/H100421 '{"into":"H100423"}'
stop_daemon
is "$(backtest '[.confirmed_count, .left_out_count]')" '[1,1]' "a family whose case has moved in a merge is counted apart, also without the daemon"
done_testing
