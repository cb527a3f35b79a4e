#!/bin/bash
# A month's bills arrive in one night while a storm of alerts is held and no gateway answers.
# Nothing may be lost and the service must stay responsive. The storm is then released.
# HOUSEHOLDS=80000 BILLS=400000 tests a large county.
. "$(dirname "$0")/../lib.sh"
households=${HOUSEHOLDS:-2000}
bills=${BILLS:-20000}

big_county "$households"
start_daemon
shouwang event import "$work/county"
sink_mode sms hang
sink_mode team hang
event h1 disaster.hail area/610999000000 '{"severity":5}' | shouwang event publish -
is_sent() { [ "$(status_of .county.is_evaluating)" = false ] && [ "$(db "select count(*) from message")" -gt 0 ]; }
wait_for is_sent
ok $? "messages are on their way to gateways that hang"
cat >"$work/rules/new.yaml" <<END
rules:
  - rule: everybody
    label: 写错的规则
    category: income
    sms: 待核
    when: hh.labor_n >= 0 && hh.land_mu >= 0
    level: yellow
    message: "{{hh.members_n}}口人"
END
shouwang rules reload --release --by 李主任 --reason 演练 >/dev/null 2>&1
is_held() { [ "$(status_of '.county | .storm_count == 1 and (.is_evaluating | not)')" = true ]; }
wait_for is_held
ok $? "a rule that means everybody is held as a storm"
echo "# $(status_of .county.notice_count) notices wait"

# ---- the month end -------------------------------------------------------------------------------

awk -F, -v bills="$bills" -v day="$(county_date +%F)" 'NR > 1 { person[n++] = $1; home[$1] = $2 }
    END { for (i = 0; i < bills; i++) { p = person[i * 7919 % n]
        printf "{\"specversion\":\"1.0\",\"id\":\"b%d\",\"source\":\"/yibao\",\"type\":\"medical.bill\"," \
            "\"subject\":\"household/%s\",\"time\":\"%sT01:00:00Z\"," \
            "\"data\":{\"person\":\"%s\",\"kind\":\"outpatient\",\"self_paid\":%d}}\n", i, home[p], day, p, 1 + i % 9 } }' \
    "$work/county/persons.csv" >"$work/bills"
watch_health
begun=${EPOCHREALTIME/./}
shouwang event publish --quiet "$work/bills"
is $? 0 "$bills bills are taken"
echo "# $((bills * 1000000 / (${EPOCHREALTIME/./} - begun))) a second"
ask_health
is "$(db "select count(*) from event where body like '%\"/yibao\"%'")" "$bills" "and all of them are there"

# ---- releasing the storm -------------------------------------------------------------------------

sink_mode sms ok
sink_mode team ok
shouwang storm release 1 --by 李主任 --reason 演练 2>/dev/null
is $? 0 "the storm is released"
wait_for all_notified
is "$(unnotified)" 0 "of each of $(status_of .county.open_case_count) cases a person is notified, today or in the morning"
ask_health
stop_daemon KILL # a clean shutdown would wait for the gateways
done_testing
