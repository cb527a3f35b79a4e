#!/bin/bash
# Tests `explain` against the running daemon: which rules hold and by how much, missing facts,
# other dates, and the error messages.
. "$(dirname "$0")/../lib.sh"
use_overlay # the test edits or quotes its rule

write_config
cat >>"$work/rules/local.yaml" <<END
  - rule: half_of_income
    label: 医疗费超过收入的一半
    category: health
    when: medical.bill.within(days(365)).sum(self_paid) > hh.income_12m / 2
    level: orange
END
small_county
sed -i 's/^\(H100422,.*\),60000,true$/\1,,true/' "$work/county/households.csv"
out=$(shouwang explain H100421 2>&1)
is $? 1 "without a daemon there is no page"
like "$out" "the daemon does not answer" "and it is said why"
start_daemon
shouwang event import --as-of "$(date -u -d '-40 days' +%F)" "$work/county"
{
    event b1 medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":6000}'
    event b2 medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":9000}'
} | shouwang event publish -
url="http://localhost/api/v1/explain"
status=$(curl -s "http://127.0.0.1:$http_port/api/v1/status")
today=$(echo "$status" | jq -r .county.day)
day() { date -u -d "$today $1" +%F; } # day "+365 days"
rule() { jq -r --arg r "$1" ".explained_rules[] | select(.rule.name == \$r) | $2"; } # rule NAME .path

# ---- a household with a bill ---------------------------------------------------------------------
page=$(shouwang explain H100421 --format json)
ok $? "a page for programs"
is "$(echo "$page" | jq -r '.household.name + " " + .area.full_name + " " + .day')" \
    "张三 大溪镇石桥村 $today" "whose it is, and of which day"
pages=0
for id in H100421 610999101201 610999101000 610999000000; do
    pages=$((pages + $(shouwang explain $id --format json | jq '.explained_rules | length')))
done
claims=$(cat "$work"/rules/followup/*.yaml | grep -cE '^ +kind: (benefit|standing)') # these have a list of their own
is $((pages + claims)) "$(echo "$status" | jq -r .active_rules.count)" \
    "every other rule is on the page of the household, its village, township or county"
is "$(echo "$page" | rule year_of_bills '.truth.name + " " + .hit.state.name')" "true on" "the rule that holds"
is "$(echo "$page" | rule year_of_bills '.terms[0] | "\(.left_side.quantity) \(.sign) \(.right_side.quantity) \(.gap)"')" \
    "6000 >= 5000 -1000" "its values and the gap"
is "$(echo "$page" | rule year_of_bills '.used_params[] | select(.name == "bill_line") | .text + .unit')" \
    "5000元" "the parameter it read"
is "$(echo "$page" | jq -r .case)" \
    "$(items case list | jq -r 'select(.household.id == "H100421") | .case')" "its case"
inputs() { db "select count(*) from event where kind = 1 and body not like '%\"page.viewed\"%'"; }
before=$(inputs)
text=$(shouwang explain H100421)
like "$text" "✓ year_of_bills  holds" "the summary names the rule that holds"
like "$text" "(6000 >= 5000)" "with the values of its expression"
like "$text" "medical.bill  kind: inpatient, self_paid: 6000" "and its record"
is "$(($(wc -l <<<"$text") <= 24)) $(tail -n +6 <<<"$text" | LC_ALL=C.UTF-8 grep -cP '[\x{4e00}-\x{9fff}]')" "1 0" "in one screen, and in English"
like "$(LANGUAGE=zh_CN shouwang explain H100421)" "✓ 近12个月自付医疗费过高  成立" "Chinese has the labels"
text=$(shouwang explain H100421 --all)
like "$text" "✓ year_of_bills  holds" "--all gives the whole page"
like "$text" "6000  >=  5000  1000 over" "with the values side by side"
is "$(echo "$page" | jq -r '.used_streams[] | select(.name == "medical.bill") | .newest_events[0] | .day + " " + .text')" \
    "$today 住院，自付费用6000元" "the bill itself"
like "$text" "== newest events" "and the newest events at the end"
like "$text" "== the rest" "the others below it, a line each"
holds=$(echo "$text" | grep -n '^== holds' | cut -d: -f1)
rest=$(echo "$text" | grep -n '^== the rest' | cut -d: -f1)
[ "${holds:-0}" -gt 0 ] && [ "$holds" -lt "${rest:-0}" ]
ok $? "what holds comes first"
is "$(shouwang explain H100421 --rule year_of_bills --format json | jq '.explained_rules | length')" 1 "one rule alone"
is "$(inputs)" "$before" "looking leaves nothing in the log but its audit record"

# ---- a household with unknown income -------------------------------------------------------------
page=$(LANGUAGE=zh_CN shouwang explain H100422 --format json)
is "$(echo "$page" | rule half_of_income '.truth.name + " " + .missing_facts[0]')" "unknown 近12个月家庭总收入" \
    "what is missing, by its label"
like "$(shouwang explain H100422 --all)" "missing 近12个月家庭总收入" "also for people"

# ---- a village -----------------------------------------------------------------------------------
page=$(shouwang explain 610999101201 --format json)
is "$(echo "$page" | jq -r '.kind.name + " " + .area.full_name')" "village 大溪镇石桥村" \
    "an area has a page of its own"
is "$(echo "$page" | jq '[.explained_rules[] | select(.rule.name == "year_of_bills")] | length')" 0 \
    "without the rules about households"
like "$(shouwang explain 610999101201)" "大溪镇石桥村  (610999101201)" "also for people"
like "$(shouwang explain 石桥村)" "大溪镇石桥村  (610999101201)" "and under its name"

# ---- other days ----------------------------------------------------------------------------------
page=$(shouwang explain H100421 --date "$(day '-1 day')" --format json)
is "$(echo "$page" | rule year_of_bills '.truth.name + " \(has("hit"))"')" \
    "false false" "the day before the bill, without hits"
page=$(shouwang explain H100421 --date "$(day '+364 days')" --format json)
is "$(echo "$page" | rule year_of_bills '.truth.name')" true "the last day of the window"
page=$(shouwang explain H100421 --date "$(day '+365 days')" --format json)
is "$(echo "$page" | rule year_of_bills '.truth.name + " \(.terms[0].left_side.quantity)"')" "false 0" "the day after"
like "$(shouwang explain H100421 --date "$(day '+365 days')")" "by conditions alone" "which is said"

# ---- errors --------------------------------------------------------------------------------------
out=$(shouwang explain H999 2>&1)
is $? 1 "a household that is not there"
is "$out" "shouwang: there is no household or area H999" "is named"
out=$(shouwang explain H100421 --date 2026-02-30 2>&1)
is $? 2 "a day that is not there"
like "$out" 'expected a date such as 2026-11-21, not "2026-02-30"' "is named too"
out=$(shouwang explain H100421 --rule year_of_bils 2>&1)
like "$out" "did you mean year_of_bills?" "a rule with a slip of the pen"
shouwang explain 2>/dev/null
is $? 2 "no household is wrong usage"
code() { control -o /dev/null -w '%{http_code}' "$@"; }
is "$(code "$url?household=H999")" 404 "404"
is "$(code "$url?household=H100421&date=tomorrow")" 400 "400"
is "$(code "$url")" 400 "no household: 400"
is "$(curl -s -o /dev/null -w '%{http_code}' "http://127.0.0.1:$http_port/api/v1/explain?household=H100421")" 401 \
    "the public port asks for a token"
is "$(code -X POST "$url?household=H100421")" 405 "only GET"

# ---- new rules -----------------------------------------------------------------------------------
sed -i 's/value: 5000/value: 5500/' "$work/rules/local.yaml"
shouwang rules reload >/dev/null
wait_for sh -c "[ \"\$(curl -s --unix-socket '$work/data/control' '$url?household=H100421' | gojq -r .digest)\" != \
    \"$(echo "$page" | jq -r .digest)\" ]"
is "$(shouwang explain H100421 --format json | rule year_of_bills '.terms[0].right_side.quantity')" 5500 \
    "after a reload the page is made with the new numbers"

# ---- a rule that outlasts its condition ----------------------------------------------------------
sed -i '/rule: half_of_income/i\  - {rule: lasting, label: 还没过去, category: health, level: orange, clear: paid < 100, when: paid > 8000,\n    let: {paid: medical.bill.within(days(30)).sum(self_paid) - medical.refund.within(days(30)).sum(amount)}}' \
    "$work/rules/local.yaml"
shouwang rules reload >/dev/null
event r1 medical.refund household/H100422 '{"person":"P2","payer":"relief","amount":2000}' | shouwang event publish -
text=$(shouwang explain H100422 | grep -A1 lasting)
like "$text" "✓ lasting  still counts" "a warning that waits for its rule's clear is not said to be false"
like "$text" "lasts until the rule's \`clear\` holds" "and the next line says why"
done_testing
