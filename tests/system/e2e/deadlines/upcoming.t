#!/bin/bash
# `upcoming` predicts a week. The county then lives through it without input, and the two agree.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

start_sink
echo pw >"$work/password"
chmod 600 "$work/password"
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}
  team: {profile: standard-webhooks, params: {url: \"http://127.0.0.1:$sink_port/ok\"}, secrets: {secret: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw}}"
pages_config
cp "$top/rules/reported.yaml" "$work/rules" # with the question to villages, which is due on the 11th

# The daemon's clock stands still between steps, so that the times can be compared exactly.
stand_at() { perl -e 'print pack("q", $ARGV[0])' -- "$1" | dd of="$work/at" conv=notrunc status=none; }
now=$(date -d "2026-10-09 10:00 +0800" +%s)
end=$(date -d "2026-10-16 23:59:59 +0800" +%s)
clock_at "2026-10-09 10:00"
stand_at "$now"
daemon=$work/daemon
printf '#!/bin/sh\nexec env -u CLOCK_OFF -u CLOCK_SHIFT CLOCK_AT="%s" "%s" "$@"\n' "$work/at" "$build/shouwangd" >"$daemon"
chmod +x "$daemon"
start_daemon || exit 1
is "$(shouwang upcoming --format json | jq -c '[.total, (.daily_totals | length)]')" "[0,8]" "an empty county has nothing to expect"

# Two reds that nobody acknowledges, an orange, a yellow, and two bills that are about to be a year
# old. The case of one of those is closed.
two_townships
bill() { # bill NUMBER YUAN [DAY]
    event "home-$1" registry.household "household/H$1" '{"area":"610999101201","name":"何'"$1"'","members_n":4,"income_12m":40000,"cushion":1}'
    event "person-$1" registry.person "person/Q$1" '{"household":"H'"$1"'"}'
    event "post-$1" registry.assignment "assignment/B$1" '{"household":"H'"$1"'","cadre":"C1","from":"2026-01-01"}'
    event "bill-$1" medical.bill "household/H$1" '{"person":"Q'"$1"'","kind":"inpatient","self_paid":'"$2"'}' \
        ',"time":"'"${3:-2026-10-09}"'T09:00:00+08:00"'
}
{ bill 1 13000; bill 2 3000; bill 3 13000 2025-10-13; bill 4 13000 2025-10-14; } | shouwang event publish - 2>>"$work/publish.log"
shouwang case act 105 not_true --by C1 --reason 自己能应付 >>"$work/publish.log" 2>&1
is_quiet() { [ "$(db "select count(*) from message where state != 2")" = 0 ]; }
wait_for is_quiet
for n in 1 3 4; do log_in "C$n" "1380013800$n"; done

stored() { db "select (select count(*) from message), (select count(*) from step)"; }
before=$(stored)
shouwang upcoming --days 7 --repeats --limit 1000 --format json >"$work/week"
week() { jq -r "$1" "$work/week"; }
is "$(week '[.items[].kind.name] | unique | join(" ")')" "deadline escalation group level step text" "the week has every kind but calls"
is "$(week '[.daily_totals[].text_count] | add')" "$(week '[.items[] | select(.kind.name == "text")] | length')" "the days' totals count the rows"
is "$(shouwang upcoming --limit 1000 --format json | jq -c '[([.items[] | .count // 1] | add), .total < 200, .daily_totals]')" \
    "$(jq -c '[.total, true, .daily_totals]' "$work/week")" "the repeats of a day are folded, and still counted"
is "$(stored)" "$before" "nothing is stored"
like "$(shouwang upcoming --format csv | head -1)" GATEWAY "it can be exported"
like "$(shouwang upcoming 2>&1)" "This supposes that no data comes in" "the table says what it supposes"
for language in en zh_CN; do
    LANGUAGE=$language shouwang upcoming --limit 1000 >"$work/table" 2>/dev/null
    is "$(($(LC_ALL=C.UTF-8 wc -L <"$work/table") <= 100))" 1 "no line of it is wider than 100 columns ($language)"
done
like "$(tr -d ' \n' <"$work/table")" "$(week '[.items[] | select(.kind.name == "text")][0].text' | tr -d ' ')" "and the texts are whole"

# ---- filters, rights and masks -------------------------------------------------------------------

rows() { shouwang upcoming --repeats --limit 1000 --format json "$@" | jq -c .items; }
is "$(rows --case 102)" "$(jq -c '[.items[] | select(.case_numbers | index(102))]' "$work/week")" "one case has its part of the week"
is "$(rows --cadre 赵队长)" "$(jq -c '[.items[] | select(.cadre.id == "C2")]' "$work/week")" "and so has one person"
in_village='[.[] | select(.kind.name != "text" or .cadre.id == "C1" or .cadre.id == "C2")]'
for number in 102 103 104; do
    is "$(rows --case $number --nearby | jq -c "$in_village")" "$(rows --case $number | jq -c "$in_village")" \
        "its village alone gives the same steps of case $number, and the same texts to its cadre and team"
done
like "$(shouwang upcoming --case 102 --nearby 2>&1)" "Other villages stand still" "and says what it leaves out"
like "$(shouwang upcoming --nearby 2>&1)" "only with --case" "that needs a case"
cursor=$(shouwang upcoming --repeats --limit 5 --format json | jq -r .next_cursor)
is "$(rows --cursor "$cursor")" "$(jq -c '.items[5:]' "$work/week")" "a cursor continues the list"
like "$(shouwang upcoming --case 999 2>&1)" "does not exist" "an unknown case is an error"
like "$(shouwang upcoming --cadre 没有人 2>&1)" "there is no 没有人" "so is an unknown person"
like "$(shouwang upcoming --days 32 2>&1)" "from 0 to 31" "and too many days"

has_101='[.items[] | .case_numbers[], .household.id] | (index(100) != null), (index(101) != null), (index("H200421") != null)'
is "$(page_values C4 '/api/v1/upcoming?limit=1000' "$has_101")" "true true true" "the county's officer sees both townships"
is "$(page_values C3 '/api/v1/upcoming?limit=1000' "$has_101")" "true false false" "a township's officer only that one, also in a digest"
like "$(page C3 '/api/v1/upcoming?case=101')" status=404 "and cannot ask for another's case"
like "$(page C1 /api/v1/upcoming)" status=403 "a cadre without the workbench gets nothing"
is "$(page_values C4 '/api/v1/upcoming?kind=text' '[.items[] | has("text")] | unique | .[]')" false "the words of texts stay on the server"
like "$(shouwang audit list --format json)" list/upcoming "the look is audited"
is_in_trail() { shouwang audit list --subject household/H1 --format json | grep -q "$1"; }
SUDO_USER=exporter shouwang upcoming --case 102 --format csv >/dev/null 2>&1
wait_for is_in_trail unix/exporter
ok $? "the export of one case is in its family's trail"
page C3 '/api/v1/upcoming?case=102' >/dev/null
viewers() { shouwang case show 102 --format json | jq -r '.views[].by' | grep -c 周专干; }
becomes 1 "and an officer's look at one case counts as a view of it" viewers

# ---- the week itself -----------------------------------------------------------------------------

last_step=$(db "select max(id) from step")
sent=$(wc -l <"$work/sink.jsonl")
levels() { items household list | jq -r '"\(.household.id) \(.level.name // "none")"' | sort; }
levels >"$work/levels"

# A jump of more than an hour would count as an outage. The repeat of an event is no input, but the
# daemon catches up with its clock before it says so.
while read -r at is_predicted; do
    stand_at "$at"
    house_lost H100421
    [ -z "$is_predicted" ] || wait_for is_quiet
done < <({
    seq "$now" 3600 "$end"
    echo "$end"
    week '.items[].at' | uniq | date -f - '+%s predicted'
} | sort -n)
wait_for is_quiet

tail -n +$((sent + 1)) "$work/sink.jsonl" | jq -r 'select(.to) | "\(.to[-11:]) \(.text)"' >"$work/got"
predicted_texts() { week '.items[] | select(.kind.name == "text") | "1380013800\(.cadre.id[1:]) \(.text)"' | sort; }
is "$(diff <(predicted_texts) <(sort "$work/got"))" "" "the gateway got exactly the $(wc -l <"$work/got") texts that were predicted"
is "$(diff <(week '.items[] | select(.message_kind) | "\(.at) \(.gateway) \(.message_kind.name)"' | sort) \
    <(items message list --limit 1000 | jq -r 'select(.at > "2026-10-09T10:00:00+08:00") | "\(.at) \(.gateway) \(.kind.name)"' | sort))" "" \
    "every message was made at its predicted second"

recorded() { # recorded KINDS
    db "select strftime('%Y-%m-%dT%H:%M:%S', at / 1000000, 'unixepoch', '+8 hours') from step
        where id > $last_step and kind in ($1) order by at"
}
predicted() { week ".items[] | select(.kind.name == \"$1\") | .at[:19]"; }
is "$(predicted deadline)" "$(recorded "'overdue'")" "so did the deadlines pass"
is "$(predicted escalation)" "$(recorded "'escalated', 'unacknowledged'")" "and the escalations follow"
is "$(week '.items[] | select(.kind.name == "level" and .household) | "\(.household.id) \(.old_level.name) \(.level.name)"' | sort)" \
    "$(join "$work/levels" <(levels) | awk '$2 != $3')" "the predicted levels have changed, and no others"
is "$(week '[.items[] | select(.kind.name == "level") | .household.id // empty] | join(" ")')" "H3 H4" "with an open case or without"
stop_daemon

# ---- calls ---------------------------------------------------------------------------------------

sed -i "/^gateways:/a\\  phone: {profile: http-hmac, variants: [voice], params: {url: \"http://127.0.0.1:$sink_port/ok\"}, secrets: {secret: $(printf %032d 1)}}" \
    "$SHOUWANG_CONFIG"
start_daemon || exit 1
house_lost H100422
is "$(rows --days 1 --kind call --cadre 周专干 | jq -r '.[:2][].at[11:16]' | xargs)" "00:19 00:29" "a call is not picked up, and is dialled again"
stop_daemon

# ---- a gateway that fails ------------------------------------------------------------------------

sed -i "/^  sms:/s|:$sink_port|:$sink_port/as/sms|" "$SHOUWANG_CONFIG"
sink_mode sms down
start_daemon || exit 1
house_lost H1
like "$(shouwang upcoming --days 0 2>&1)" "While a gateway fails, texts leave later" "the outlook does not hide an outbox that is stuck"
stop_daemon
done_testing
