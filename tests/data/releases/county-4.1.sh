# shellcheck shell=bash
# county-4.1.sh - what the county has gained since release 4.1: the village 东沟村 in 远山镇, with its
# own staff. `record` sources it after county.sh.
#
# Each family up to H32 has a bill of 600 yuan that stays, and a larger one that meets its fate:
#
#     fate of the larger bill        file   message   captured change   cost
#     25 000, corrected to 6 000     H21    H25       H29                6 600
#     26 000, voided                 H22    H26       H30                  600
#     27 000, refunded by 4 000      H23    H27       H31               23 600
#     28 000, refunded in full       H24    H28       H32                  600
#
#     H33  20 000 is refunded in two parts, and the refund of 15 000 is then voided. It has paid 15 000,
#          but 4.1 counts 0.
#     H34  21 000 in both of two files           H36  23 000 only in the second
#     H35  22 000 only in the first              H37  24 000 in the first, and 5 000 in the second
#     H38  2 000 and 900 under one number: an officer is asked whether they are one bill
#     H39  2 500, then 250, then 2 500 again: an officer is asked whether that was a resend
#     H40  yellow; one informant has voted, and two have not
#
# H41 to H48 had an unsafe house first, and a later alert in the same case:
#
#            the first alert                the later alert
#     H41    is not answered                red, and not answered
#     H42    led to help                    orange, and not answered
#     H43    led to help                    orange; need was found
#     H44    led to help                    orange; no risk was found
#     H45    led to help                    red; "no risk" waits for a second person
#     H46    led to help                    red; its record was reversed
#     H47    led to help, in monitoring     orange, and not answered
#     H48    led to help, in monitoring     orange; need was found
#
#     H49  its first alert is red, and "no risk" waits for a second person
#     H50  its house has collapsed; the ladder has tried the village, and the township is next
#     H51  its house has collapsed; the team's leader has acknowledged it
#     H52  has been evacuated
#     H53  was not met for its evacuation
#     H54  had an alert that was closed, and has a second case

# The ladder's steps lie hours apart, so that none falls due while a slow test compares the facts.
edit_rules_of_4_1() {
    local envelope='{envelope: debezium, table: setl_d}'
    cat >>rules/local.yaml <<'END'
clocks:
  unacknowledged:
    emergency: [{minutes: 100, call: village}, {minutes: 240, call: township}, {minutes: 360, call: county}]
END
    printf '%s\n' 'layout: 医保局-国家平台' "messages: $envelope" >rules/feeds/capture.yaml
    cat >rules/feeds/hospital.yaml <<'END'
feed: hospital
event: medical.bill
messages: {}
subject: {idno: who}
time: day
stated: sent
key: [no]
reverses: [original]
refunds: true
cancelled: [{header: valid, is: ["0"]}]
fields: {self_paid: {header: paid}}
END
    sed '/^stated:/d; s/hospital/pharmacy/' rules/feeds/hospital.yaml >rules/feeds/pharmacy.yaml
}

write_register_of_4_1() {
    local n=20 name facts
    echo 610999102202,东沟村,610999102000 >>register/areas.csv
    for name in {杨,朱,秦}{春生,夏至,秋收,冬梅,长顺,来福,有粮,占山,秀英,桂兰,金花} 尤三喜; do
        n=$((n + 1)) facts=none,3,36000,true,false
        [[ $n != 4[78] ]] || facts=unstable,3,36000,true,true
        echo "H$n,610999102202,$name,$facts" >>register/households.csv
        echo "P$n,H$n,$name,$(idno $n)" >>register/persons.csv
        echo "A$n,H$n,,C7,,2026-01-01" >>register/assignments.csv
    done
    printf '%s\n' C7,何干部,13800138017 C8,吕队长,13800138018 C9,施信息员,13800138019 \
        C10,孔专干,13800138020 C11,曹值班,13800138021 C12,严替班,13800138022 >>register/cadres.csv
    printf '%s\n' T5,东沟驻村组,C8,,team T6,东沟信息员,C9,,village T7,远山镇专班,C10,,township >>register/teams.csv
    printf '%s,2026-01-01\n' B6,,610999102202,,T5 B7,,610999102202,,T6 B8,,610999102000,,T7 >>register/assignments.csv
}

# ---- the three routes of a bill ------------------------------------------------------------------
# Each takes rows of the form NUMBER,FAMILY,DAY,YUAN[,NUMBER_OF_THE_REFUNDED_BILL[,IS_VALID]].

format_rows() { # format_rows FORMAT ROW…
    local row number family day yuan original valid
    for row in "${@:2}"; do
        IFS=, read -r number family day yuan original valid <<<"$row"
        # shellcheck disable=SC2059 # The caller gives the format.
        printf "$1\n" "$number" "$(idno "$family")" "2026-$day" "$yuan" "$original" "${valid:-1}"
    done
}

by_file() { # by_file NAME ROW…
    echo SETL_ID,CERTNO,SETL_TIME,PSN_PAY,INIT_SETL_ID,VALI_FLAG,MED_TYPE >"$1"
    format_rows %s,%s,%s,%s,%s,%s,21 "${@:2}" >>"$1"
    shouwang event import "$1"
}

by_message() { # by_message FEED ROW…
    advance 2 # so that the time of sending orders the messages
    format_rows '{"no":"%s","who":"%s","day":"%s","paid":%s,"original":"%s","valid":"%s"}' "${@:2}" |
        jq -c --arg sent "$(run date -Iseconds)" '. + {$sent}' | shouwang event publish --feed "$1" -
}

by_capture() { # by_capture OPERATION ROW…
    format_rows '{"setl_id":"%s","certno":"%s","setl_time":"%s","psn_pay":%s,"init_setl_id":"%s","vali_flag":"%s"}' "${@:2}" |
        jq -c --arg op "$1" --argjson lsn $((++log_position)) --argjson ts_ms "$(run date +%s000)" \
            '{$op, before: null, after: (. + {med_type: "21"}), source: {table: "setl_d", $lsn, $ts_ms}}' |
        shouwang event publish --feed 医保局 -
}

# Each prints rows for the four families that begin with the given one.
first_rows() {
    local n
    for n in 0 1 2 3; do echo "S$(($1 + n)),$(($1 + n)),11-02,600 B$(($1 + n)),$(($1 + n)),11-20,$((25 + n))000"; done
}
changed_rows() { echo "B$1,$1,11-20,6000 B$(($1 + 1)),$(($1 + 1)),11-20,26000,,0"; }
refund_rows() { echo "R$(($1 + 2)),$(($1 + 2)),12-03,-4000,B$(($1 + 2)) R$(($1 + 3)),$(($1 + 3)),12-03,-28000,B$(($1 + 3))"; }

# shellcheck disable=SC2046 # Each word is a row.
bills_arrive() {
    log_position=1000
    by_file 结算20261130.csv $(first_rows 21)
    by_message hospital $(first_rows 25) B33,33,11-20,20000
    by_capture c $(first_rows 29)
}

# shellcheck disable=SC2046 # Each word is a row.
bills_meet_their_fates() {
    by_file 结算20261214.csv $(changed_rows 21) $(refund_rows 21)
    by_message hospital $(changed_rows 25) $(refund_rows 25) R33,33,12-03,-15000,B33 T33,33,12-04,-5000,B33
    by_message hospital R33,33,12-03,-15000,B33,0
    by_capture u $(changed_rows 29)
    by_capture c $(refund_rows 29)
}

first_overlapping_file() { by_file 初稿20261212.csv B34,34,12-05,21000 B35,35,12-05,22000 B37,37,12-05,24000; }
second_overlapping_file() { by_file 定稿20261214.csv B34,34,12-05,21000 B36,36,12-05,23000 B37,37,12-05,5000; }

open_questions() {
    local yuan
    by_file 住院甲.csv B38,38,11-03,2000
    by_file 住院乙.csv B38,38,12-08,900
    for yuan in 2500 250 2500; do by_message pharmacy B39,39,12-08,$yuan; done
    bill b40 P40 5000
}

# ---- alerts --------------------------------------------------------------------------------------

count_texts() { items message list --case "$1" | jq -r .kind.name | grep -c "$2"; } # count_texts CASE KIND
collapse() { publish "lost-$1" house.lost "household/$1" '{"cause":"flood","damage":"collapsed"}'; }

first_alerts() {
    local n
    for n in {41..48} 54; do publish "unsafe$n" house.inspect "household/H$n" '{"grade":"C"}'; done
    wait_for is_all_sent
    for n in {42..48}; do
        act "H$n" C7 needs_help
        act "H$n" C7 measure --measure housing --amount "${n}00"
    done
    act H54 C7 not_true --reason 已有保障
}

answered_later_alerts() {
    local n
    go_to "2026-11-30 15:00"
    for n in 43 44 48; do bill "b$n" "P$n" 30000; done
    go_to "2026-11-30 16:00"
    act H43 C7 needs_help
    act H44 C7 not_true --reason 家里能应付
    act H48 C7 needs_help
}

unanswered_later_alerts() {
    go_to "2026-12-10 10:00"
    bill b42 P42 30000
    bill b47 P47 30000
    collapse H46
    go_to "2026-12-10 10:45"
    event not-lost house.lost household/H46 null ',"reverses":"lost-H46"' | jq -c 'del(.data)' | shouwang event publish -
    act H42 C10 remind
}

roster() {
    printf '%s\n' 乡镇,日期,值班人员,带班领导 远山镇,2026-12-{14..18},曹值班,孔专干 >值班表.csv
    shouwang event import 值班表.csv
    shouwang duty set 严替班 --replaces 曹值班 --from "2026-12-15 08:00" --until "2026-12-16 08:00"
}

evacuation() {
    local n
    go_to "2026-12-15 07:10"
    for n in 52 53; do publish "site$n" registry.household "household/H$n" '{"hazard_site":true}'; done
    publish slide hazard.warning area/610999102202 '{"kind":"slide","level":"red","until":"2026-12-20"}'
    go_to "2026-12-15 07:30"
    act H52 C7 helped
    act H53 C7 unreached
}

early_morning() {
    go_to "2026-12-15 07:50"
    collapse H50
    collapse H51
    go_to "2026-12-15 08:15"
    bill b54 P54 30000
    wait_for prints 3 count_texts "$(case_of H40)" question
    reply 13800138018 "$(case_of H51) 收到"
    reply 13800138019 "$(case_of H40) 3"
    bill b41 P41 90000
    bill b45 P45 90000
    bill b49 P49 90000
    go_to "2026-12-15 09:05"
    act H45 C7 not_true --reason 家里能应付
    act H49 C7 not_true --reason 家里能应付
    go_to "2026-12-15 09:35"
    wait_for prints 2 count_texts "$(case_of H50)" unacknowledged
}

# Replaces the function of county.sh.
live_through_history() {
    edit_rules
    edit_rules_of_4_1
    write_register
    write_register_of_4_1
    clock_at "2026-07-20 10:00"
    start_daemon
    first_months
    bills_arrive
    first_alerts
    answered_later_alerts
    cases_that_were_answered
    storm
    unanswered_later_alerts
    office_work
    first_overlapping_file
    roster
    stop_daemon # which writes the snapshot
    start_daemon
    departments_data
    bills_meet_their_fates
    second_overlapping_file
    open_questions
    delivery_reports
    evacuation
    early_morning
    last_morning
}
