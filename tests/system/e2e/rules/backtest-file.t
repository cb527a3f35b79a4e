#!/bin/bash
# `rules backtest --with` tries a new cause on a file, and leaves the county as it is.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
clock_at "2026-03-02 10:00"
start_daemon
shouwang event import --backfill --as-of 2025-09-01 "$work/county" >"$work/import.log" 2>&1
shouwang event end-backfill --yes >>"$work/import.log" 2>&1
send() { event "$@" | shouwang event publish --quiet - >>"$work/publish.log" 2>&1; }
idno=610999198001010018
send number registry.person person/P2 '{"household":"H100422","idno":"'$idno'"}'
stored=$(event stored medical.bill person/P2 '{"kind":"inpatient","self_paid":100}')
shouwang event publish --quiet - <<<"$stored" >>"$work/publish.log" 2>&1
clock_at "2026-03-08 10:00"
send seen visit.done household/H100421 '{"needy":true}'
backtest() { shouwang rules backtest --format json "${@:2}" | jq -c "$1"; } # backtest FILTER ARGS…

cp -r "$work/rules" "$work/new"
cat >>"$work/new/local.yaml" <<'Y'
rules:
  - {rule: power_cut, label: 欠费停电, category: income, level: yellow, sms: 欠费停电, message: 欠费停电,
     when: "power.cutoff.within(days(30)).exists(owed >= 100)", source: 自拟}
Y
echo "  power.cutoff: {label: 欠费停电, bad_news: true, feed: 供电局, fields: {owed: {type: money, label: 欠费}}}" >>"$work/new/system/schema.yaml"
cutoff() { event "$1" power.cutoff "household/$2" "{\"owed\":$3}" ",\"time\":\"2026-03-0$4T09:00:00+08:00\""; }
{ cutoff late H100422 300 7; cutoff early H100421 200 4; cutoff bad H100422 '"some"' 5
  cutoff stranger H9 200 5; echo "$stored"; } >"$work/cutoffs.jsonl"

shouwang rules backtest "$work/new" --with "$work/cutoffs.jsonl" --rises --format json >"$work/result.json"
result() { jq -c "$1" "$work/result.json"; }
is "$(result '[.rises[] | [.day, .household.id]]')" '[["2026-03-04","H100421"],["2026-03-07","H100422"]]' \
    "events of a type that is not active count from their own days"
is "$(result '[.trials[].found_count, .confirmed_families[0].with_tested.lead_days]')" '[0,1,4]' \
    "the file finds a family that the active rules miss"
is "$(result '[.added_count, .repeated_count, .pending_count, .refused_rows[].line]')" '[2,1,1,3]' "every line is counted once"
like "$(result '.refused_rows[0].reason')" owed "a refused line has its reason"
like "$(shouwang rules backtest --with "$work/cutoffs.jsonl")" power.cutoff "without the type, its lines are named as refused"

past() { event "$1" power.cutoff "household/$2" '{"owed":300}' ",\"time\":\"$1T00:00:00+08:00\""; }
{ past 2025-10-05 H100422; past 2025-12-01 H100422; past 2025-10-05 H100422; past 2025-06-01 H100421
  past 2026-03-06 H100421; } >"$work/past.jsonl"
is "$(backtest '[.rises[].day] | sort' "$work/new" --with "$work/past.jsonl" --rises)" '["2025-10-05","2025-12-01","2026-03-06"]' \
    "events count on days that the log skips, and at midnight"
out=$(shouwang rules backtest "$work/new" --with "$work/past.jsonl" --from 2025-01-01)
like "$out" "1 events of the file are older than the stored past, which begins on 2025-09-01" "those before the register are named"
like "$out" "1 repeat a stored event or an earlier line" "and so is a doubled line"

printf '%s\n' 姓名,身份证号,失业登记日期,失业原因,月工资 "李四,$idno,2026-03-05,裁员,9000" "李四,$idno,哪天,裁员,9000" >"$work/失业.csv"
is "$(backtest '[.rises[].day, .added_count, .refused_rows[].line]' --with "$work/失业.csv" --rises)" '["2026-03-05",1,3]' \
    "a department's table is read by its layout, and finds people by their identity numbers"
echo nonsense >"$work/none.csv"
like "$(shouwang rules backtest --with "$work/none.csv" 2>&1)" none.csv "a file that cannot be read is an error"
like "$(control "http://localhost/api/v1/rules/backtest?with=$work/cutoffs.jsonl")" "on the command line" "no HTTP caller names a file"
is "$(backtest .rises --rises)" '[]' "nothing is stored"
stop_daemon
done_testing
