# shellcheck shell=bash disable=SC2154 # It shares its variables with lib.sh.
# released_checks.sh - what today's programs must do with the county of a release, on either
# database. tests/data/releases/county.sh says what each household stands for. Source after
# released.sh.
# shellcheck source=/dev/null
. "$top/tests/system/e2e/released_checks_4.1.sh"

# lacks_nothing LOST NAME ADVICE: passes if LOST is empty, and otherwise prints its first lines.
lacks_nothing() {
    [ -z "$1" ]
    ok $? "$2"
    [ -z "$1" ] || { head -300 <<<"$1" && printf '%s\n' "($(wc -l <<<"$1") in all)" "${@:3}"; } | sed 's/^/# /'
}

start_or_bail_out() { # start_or_bail_out NAME
    start_daemon
    ok $? "$1"
    ! has_ended "$daemon_pid" || { echo "Bail out! the daemon does not start" && exit 1; }
}

# list_uncured NEWS: compares the results in shown-facts.jsonl and shown-figures.jsonl with those in
# facts.jsonl and figures.txt. Prints each change that cured.txt does not list, and each wrong entry.
list_uncured() {
    local contract=$top/tests/system/contract
    {
        "$contract/facts.py" compare facts.jsonl <shown-facts.jsonl
        "$contract/figures.py" compare figures.txt <shown-figures.jsonl
    } 2>&1 | "$contract/cures.py" "${release##*/}" "$database" cured.txt "$1" 2>&1
}

# shows_everything NAME [EXCEPT]: compares with the release's figures, and with its facts apart from
# those that match EXCEPT.
shows_everything() {
    local queries
    grep -vE "${2:-^$}" "$release/$database-facts.jsonl" >facts.jsonl
    grep -vE "${2:-^$}" "$release/cured.txt" >cured.txt
    cp "$release/$database-figures.txt" figures.txt
    mapfile -t queries < <(cut -d'"' -f2 facts.jsonl | uniq)
    wait_for is_evaluated
    ask "${queries[@]}" >shown-facts.jsonl
    ask_for_figures >shown-figures.jsonl
    lacks_nothing "$(list_uncured "$top/daemon/doc/manual/NEWS.md")" "$1" \
        "Stored data has to open whole. tests/data/releases/README.md says when a change may be" \
        "listed in ${release#"$top/"}/cured.txt."
}

sent() { jq -r --arg to "${1:-}" 'select($to == "" or .to == $to) | .text // .body' sink.jsonl; } # sent [PHONE]
has_sent() { sent "$1" | grep -qE "$2"; } # has_sent PHONE REGEX
ask_with_token() { # ask_with_token NAME: prints the status
    curl -s -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $(<"secrets/$1.token")" \
        "http://127.0.0.1:$http_port/api/v1/case/list"
}
list_tried() { # list_tried CASE: prints the people whom its ladder has sent a message
    ask "case/show?case=$1" | jq -r '[.[].notifications[] | select(.kind.name == "unacknowledged").name] | join(" ")'
}
has_climbed() { [ -n "$(list_tried "$1")" ]; } # has_climbed CASE
is_intact() { shouwang db verify >>commands.log 2>&1; ok $? "$1"; }

# Prints how often the sink has received each message that the release left in the outbox.
count_waiting_messages() {
    jq -rn --slurpfile got sink.jsonl '[inputs | .["message/list?limit=1000"].items[]?
        | select(.state.name == "pending") as $message
        | $got | map(select((.text // .body) == $message.text and .to == $message.phone)) | length]
        | join(" ")' "$release/$database-facts.jsonl"
}

stays_erased() { # stays_erased NAME
    is "$(items household list --all | grep -c '"H5"') $(sql dump "$store" | grep -ac 欧阳除名)" "0 0" "$1"
    like "$(bill again P5 777)" erased "and a new record about it is refused"
}

# ---- the stages ----------------------------------------------------------------------------------

check_opening() {
    unpack "$release" "$database"
    { shouwang config check && (run "$build/shouwangd" --config shouwang.yaml --check-config); } >>commands.log 2>&1
    ok $? "$name: its configuration and rule folder are accepted"
    start_or_bail_out "the daemon opens its database"
    shows_everything "and shows every fact and figure that the release showed"
    lacks_nothing "$(list_filled_columns | comm -13 - "$release/$database-columns.txt")" \
        "no column has lost its values" "If a migration moves them to another place, delete these lines" \
        "from ${release#"$top/"}/$database-columns.txt."
    is_intact "the database is intact"
}

# The steps of 4.0 have neither the family's facts nor the cause that a text named.
check_papers_of_4_0() {
    local approval
    approval=$(shouwang form fill "$(items case list --all | jq -s 'map(select(.household.id == "H2"))[0].case')" approval)
    like "$approval" "人均年收入 | 不详" "a form does not put today's facts above its decisions"
    like "$approval" "看病自家花了30000元" "but has the causes that the alert has stored"
    like "$(shouwang report month 2026-11)" "新增预警3户，其中因病3户。连同以前的预警，本月核实需帮扶1户" "its months are counted"
}

check_credentials() {
    is "$(ask_with_token api) $(ask_with_token revoked)" "200 401" "a token works, and a revoked one does not"
    is "$(post_bill 2 12) $(items feed gaps | jq .open_count)" "202 0" "a feed's token works, and fills its gap"
    like "$(page C1 /my)" status=200 "a cadre is still logged in"
    like "$(command_as C4 totp/verify "{\"code\":\"$(totp_code)\"}")" '"is_done":true' \
        "an officer's authenticator app is still known"
}

check_messages() {
    is "$(sent)" "" "paused gateways have sent nothing"
    resume_gateways
    wait_for is_all_sent
    is "$(count_waiting_messages)" "1 1 1" "the waiting messages leave as they were written"
    reply 13800138001 "$(case_of H7) 1"
    becomes visited "a reply answers an open case" state_of H7
}

check_waiting_work() {
    local last proposal
    last=$(items case list --all | jq -s 'map(.case) | max')
    bill new P9 777 >>commands.log
    is "$(latest_case H9 '"\(.case) \(.level.name)"')" "$((last + 1)) orange" \
        "a new bill raises an alert by local.yaml, with the next case number"
    event lost-again house.lost household/H3 '{"damage":"collapsed"}' | shouwang event publish - 2>>commands.log
    wait_for has_sent 13800138001 '【清岭县防返贫】.*王五，住房垮塌'
    ok $? "a text follows the changed setting and the edited shipped file"
    like "$(bill b7 P7 777)" "1 known" "an old event is recognised as a repeat"

    event p17 registry.person person/P17 "{\"household\":\"H10\",\"idno\":\"$(idno 17)\"}" |
        shouwang event publish - 2>>commands.log
    becomes orange "the pending row counts when its person is registered" latest_case H10 .level.name
    shouwang upload confirm "$(items upload list | jq 'select(.state.name == "ready").upload')" >>commands.log 2>&1
    becomes orange "the waiting upload is confirmed" latest_case H8 .level.name
    shouwang event retry --for not_yet >>commands.log 2>&1
    shouwang event correct "$(items event rejected --rows | jq .number)" 个人负担=70 >>commands.log 2>&1
    is "$(items event rejected --rows)$(ask household/show?household=H9 | jq -c '[.. | objects
        | select(.name == "self_paid").stated.amount] | unique')" "[70,230,777]" \
        "one refused row is retried, and one is corrected"

    costs_after() { bills "$2" >"$1" && shouwang event import "$1" >>commands.log 2>&1 && costs H16; } # costs_after FILE ROW
    last=$(costs H16)
    is "$(($(costs_after 更正.csv "$(idno 16),2026-12-01,320,J1") - last)) $(($(costs_after 退费.csv "$(idno 16),2026-12-09,-50,J9") - last))" \
        "200 150" "a stored bill is corrected, and then refunded"
    retract 更正.csv
    becomes $((last - 50)) "the correction is retracted" costs H16

    proposal=$(items review list --kind tuning | jq -c '{review}')
    log_in C6 13800138006
    command_as C6 review/approve "$proposal" >>commands.log
    is "$(ask tuning/show | jq -r '.[].tunable_parameters[] | select(.name == "water_days").value')" 9 \
        "the proposal is approved"
    stays_erased "the erased family is absent"
}

check_next_day() {
    local red
    red=$(case_of H1)
    wait_for is_all_sent
    stop_daemon
    start_or_bail_out "the daemon restarts"
    has_escalated() { items message list --case "$red" | jq -r .kind.name | grep -qE 'escalate|overdue'; }
    ! has_sent 13800138002 孙七 && ! has_escalated
    ok $? "what is scheduled for tomorrow still waits"
    clock_at "2026-12-16 10:00"
    wait_for has_sent 13800138002 孙七
    ok $? "the scheduled text leaves the next morning"
    wait_for has_escalated
    ok $? "the red case's deadline fires"
    if is_since 4.1; then
        wait_for has_climbed "$red"
        ok $? "that red alert climbs the ladder that it had not begun"
        wait_for has_climbed "$(case_of H3)"
        ok $? "and so does a new one"
    else
        is "$(list_tried "$red")" "" "that red alert, from before the upgrade, climbs no ladder"
        wait_for has_climbed "$(case_of H3)"
        ok $? "a new one does, although the rule folder has none"
    fi
    wait_for is_all_sent
    is "$(count_waiting_messages) $(state_of H7)" "1 1 1 visited" "nothing was sent twice or forgotten"
    ! is_since 4.1 || check_later_days
    is_intact "the database is still intact"
    stop_daemon
}

check_without_snapshot() {
    unpack "$release" "$database"
    rm data/shouwang.snapshot
    start_or_bail_out "the county also opens without its snapshot"
    shows_everything "and shows the same"
    ! is_since 4.1 || check_retracting_second_file_first
    stop_daemon
}

# As on a new machine, which has only the settings and the backup.
check_backup() {
    unpack "$release" "$database"
    rm -r data
    mkdir data
    [ "$database" = sqlite ] || postgres sql -c 'SET client_min_messages = warning' \
        -c 'DROP SCHEMA county CASCADE; CREATE SCHEMA AUTHORIZATION county'
    shouwang db restore --yes backup/shouwang.db --key backup/shouwang.key --marks backup/shouwang.marks >>commands.log 2>&1
    ok $? "the release's backup is restored"
    start_or_bail_out "the daemon opens it"
    # A backup lacks its own audit record and the uploads, which include a subscription and its fault.
    shows_everything "and shows the same" '^(\{")?(upload|feed)/list|"kind":\{"name":"fault"|command/db backup'
    shouwang message release --yes >>commands.log 2>&1
    resume_gateways
    becomes "1 1 1" "its waiting messages leave when they are released" count_waiting_messages
    bill new P9 777 >>commands.log
    is "$(state_of H9)" open "a new bill raises an alert"
    stays_erased "the erased family is still absent"
    is_intact "and the database is intact"
    stop_daemon
}

# check_county RELEASE DATABASE [COMMAND]: also runs the command, once messages have been sent.
check_county() {
    local release=$1 database=$2 name="${1##*/} on $2"
    check_opening
    if is_since 4.1; then check_papers; else check_papers_of_4_0; fi
    check_credentials
    check_messages
    "${@:3}"
    check_waiting_work
    ! is_since 4.1 || check_waiting_work_of_4_1
    check_next_day
    check_without_snapshot
    check_backup
}
