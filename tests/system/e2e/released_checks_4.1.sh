# shellcheck shell=bash
# released_checks_4.1.sh - the checks of what a county has had since release 4.1. Sourced by
# released_checks.sh. tests/data/releases/county-4.1.sh says what each household stands for.

# Sets ${cases[HOUSEHOLD]} to the number of each household's newest case.
read_case_numbers() {
    local household number
    declare -gA cases
    while read -r household number; do cases[$household]=$number; done < <(ask 'case/list?all=true' |
        jq -r '.[].items | sort_by(.case)[] | select(.household) | "\(.household.id) \(.case)"')
}
show_case() { ask "case/show?case=${cases[$1]}" | jq -r ".[] | $2"; } # show_case HOUSEHOLD FILTER
answer() { shouwang case act "${cases[$1]}" "$3" --by "$2" "${@:4}" >>commands.log 2>&1; } # answer HOUSEHOLD CADRE ACTION [OPTION…]
costs() { # costs HOUSEHOLD…
    ask_for_costs "$@" | jq -rs 'map(.[].explained_rules[0].terms[0].left_side.quantity) | join(" ")'
}
retract() { # retract FILE
    shouwang event retract "$(ask upload/list | jq -r --arg name "$1" '.[].items[] | select(.name == $name).import')" \
        --by 吴专干 --reason 导错了文件 >>commands.log 2>&1
}

check_papers() {
    local approval
    approval=$(shouwang form fill "$(case_of H2)" approval)
    like "$approval" "人均年收入 | 20000" "a form has the facts that were stored with its decisions"
    like "$approval" "看病自家花了30000元" "and the causes that the alert has stored"
}

check_denials() {
    answer H49 C10 not_true --reason 家里能应付
    is "$(show_case H49 '"\(.state.name) \(.outcome.name)"')" "closed not_true" "a second person confirms a red alert's denial"
    answer H45 C7 not_true --reason 家里能应付
    is "$(show_case H45 .has_unvisited_alert)" true "the author of a later alert's denial cannot confirm it"
    answer H45 C10 not_true --reason 家里能应付
    is "$(show_case H45 '"\(.state.name) \(.has_unvisited_alert // false)"')" "helping false" \
        "a second person can, and the help goes on"
}

check_later_alerts() {
    reply 13800138017 "${cases[H42]} 1"
    becomes visited "a reply answers a helped family's later alert" show_case H42 .state.name
    answer H41 C7 needs_help
    is "$(show_case H41 '"\(.state.name) \(.is_late)"')" "visited false" "one visit answers a first and a later alert"
}

check_questions() {
    local review
    reply 13800138018 "${cases[H40]} 3"
    reply 13800138017 "${cases[H40]} 0"
    becomes copes "a new vote and a stored one decide a question" show_case H40 .outcome.name
    for review in $(items review list | jq 'select(.kind.name | IN("same_record", "changed_back")).review'); do
        shouwang review approve "$review" --by C4 --reason 问过医院 >>commands.log 2>&1
    done
    becomes "900 2500" "an officer says that two bills are one, and that an amount has changed back" costs H38 H39
}

check_retracting_first_file_first() {
    retract 初稿20261212.csv
    becomes "21000 0 23000 5000" "a retracted file leaves what an overlapping one has" costs H{34..37}
    retract 定稿20261214.csv
    becomes "0 0 0 0" "until that file is retracted too" costs H{34..37}
}

check_retracting_second_file_first() {
    retract 定稿20261214.csv
    becomes "21000 22000 0 24000" "retracting the later of two overlapping files restores the earlier" costs H{34..37}
    retract 初稿20261212.csv
    becomes "0 0 0 0" "which can be retracted too" costs H{34..37}
}

# The functions of the county's own history send further rows by each route.
check_old_bills() {
    local log_position=2000
    # shellcheck source=/dev/null
    . <(sed -n '/^format_rows/,/^# Each prints rows/p' "$releases/county-4.1.sh")
    {
        by_file 结算20261215.csv B21,21,11-20,7000 R21,21,12-10,-100,S21 R23,23,12-03,-1000,B23 R24,24,12-03,-28000,B24,0
        by_message hospital B25,25,11-20,7000 R25,25,12-10,-100,S25 R27,27,12-03,-1000,B27 R28,28,12-03,-28000,B28,0
        by_capture u B29,29,11-20,7000 R29,29,12-10,-100,S29 R31,31,12-03,-1000,B31 R32,32,12-03,-28000,B32,0
    } >>commands.log 2>&1
    is "$(costs H21 H25 H29)" "7500 7500 7500" "on each route, an old bill is corrected and another is refunded"
    is "$(costs H23 H27 H31)" "26600 26600 26600" "an old refund is corrected"
    is "$(costs H24 H28 H32)" "28600 28600 28600" "and one is voided"
    is "$(costs H22 H26 H30 H33)" "600 600 600 0" "the other old costs stay"
    by_message hospital R33,33,12-03,-15000,B33,0 >>commands.log 2>&1
    is "$(costs H33)" 15000 "a cost that 4.1 had wrong is right once its row comes again"
    retract 结算20261215.csv
    becomes "6600 23600 600" "retracting the new file restores the old costs" costs H21 H23 H24
    retract 结算20261214.csv
    becomes "25600 26600 27600 28600" "and retracting an old one undoes its changes and refunds" costs H{21..24}
}

# Ends the other ladder that would call the same person, who is not called twice in ten minutes.
check_evacuation() {
    answer H53 C7 helped
    is "$(show_case H53 .is_unacknowledged)" false "a family that was not met is evacuated, which stops its ladder"
}

check_ladder() {
    is "$(ask duty/list | jq -r '.[].items[] | select(.is_now and (.is_leader | not)).cadre.name')" 严替班 \
        "the person who took over a shift is on duty"
    clock_at "2026-12-15 11:55"
    becomes "何干部 吕队长 严替班" "the ladder takes its next step, to that person, and repeats none" list_tried "${cases[H50]}"
    wait_for has_sent 13800138022 秦占山
    reply 13800138022 "${cases[H50]} 收到"
    becomes 严替班 "who acknowledges the alert" show_case H50 .acknowledged_by.name
}

check_waiting_work_of_4_1() {
    read_case_numbers
    check_denials
    check_later_alerts
    check_questions
    check_retracting_first_file_first
    check_evacuation
    check_ladder
    check_old_bills
}

# Begins on the morning of 16 December, when every step of the ladders has been due.
check_later_days() {
    is "$(list_tried "${cases[H50]}"), $(list_tried "${cases[H51]}")" "何干部 吕队长 严替班, " \
        "ladders that were acknowledged, after the upgrade or before it, have stopped"
    lateness() { show_case H47 '"\(.is_late) \(any(.steps[]; .kind.name == "escalated"))"'; }
    is "$(lateness)" "false false" "a monitored family's later alert is not yet due"
    clock_at "2026-12-18 10:00"
    becomes "true true" "its deadline fires" lateness
    answer H47 C7 needs_help
    is "$(show_case H47 '"\(.state.name) \(.is_late)"')" "admitted false" "and it is answered"
}
