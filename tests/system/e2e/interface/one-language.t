#!/bin/bash
# Runs the everyday commands and common mistakes in English and in Chinese, and checks that the
# program's own words are all in the language that was asked for. Printed forms, such as
# `rules show` and `why --case`, are Chinese for everybody.
. "$(dirname "$0")/../lib.sh"

start_sink
(umask 077 && echo pw >"$work/password")
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
script=$(realpath "$0")
cd "$work" || exit 1

# try STATUS COMMAND…: runs shouwang, and adds what it prints to the transcript. A wrong exit status
# is noted, because an error's message must not stand in for the output that was to be checked.
try() {
    shouwang "${@:2}" >output 2>&1 </dev/null
    [ $? = "$1" ] || { echo "shouwang ${*:2}" && cat output; } >>surprises
    { echo "\$ shouwang ${*:2}" && cat output; } >>transcript
}
publish() { event "$@" >event.json && try "${status:-0}" event publish event.json; }
bill() { publish "$1" medical.bill "person/$2" "{\"kind\":\"inpatient\",\"self_paid\":$3}"; } # bill ID PERSON YUAN
is_sent() { [ -z "$(items message list --waiting --gateway sms)" ]; }
has_answer() { shouwang case show 100 --format json | jq -e .outcome >/dev/null; }
has_fault() { [ "$(status_of '.faults | length')" -gt 0 ]; }

start_county() {
    rm -rf data off copy.db county.key
    write_config
    pages_port=$(free_ports 1)
    echo "pages: {listen: \"127.0.0.1:$pages_port\", address: \"http://127.0.0.1:$pages_port\"}" >>"$SHOUWANG_CONFIG"
    sed -i 's|^intake: {|&sub: [{connect: "tcp://127.0.0.1:9", feed: 民政局}], |' "$SHOUWANG_CONFIG"
    small_county
    printf 'id,name,leader\nT1,石桥村工作队,C2\n' >county/teams.csv
    printf 'id,household,name,birth,idno\nP1,H100421,张三,1949-12-31,11010519491231002X\n' >county/persons.csv
    printf 'P2,H100422,李四,,\nP3,H100421,张小满,1990-01-01,\n' >>county/persons.csv
    echo 'H100423,610999101201,王五,none,,,' >>county/households.csv
    clock 0
    start_daemon
    try 0 event import county
}

follow_cases() {
    bill b1 P1 90000
    publish d1 person.death person/P3 '{"main_earner":true}'
    publish j1 work.lost person/P2 '{"reason":"cut"}'
    bill b2 P2 9000
    bill b3 P404 300
    wait_for is_sent
    call_in mo "id=r1&from=13800138001&text=100%201"
    wait_for has_answer
    publish b4 medical.bill person/P2 null ',"reverses":"b2"'
    try 0 case list
    try 0 case show 100
    try 0 case show 101
    for id in H100421 H100422 H100423 610999101201; do
        try 0 explain $id
        try 0 explain $id --all
        try 0 why $id
    done
    try 0 explain H100421 --rule hospital_bills
    try 0 why "$(items message list --case 100 | jq -r .id | head -1)"
    try 0 why P404
    try 0 message list
    try 1 case show 999
    try 1 explain H404
    try 1 why hospital_bills
    try 2 case list --colour red
    try 2 cases
}

send_data() {
    status=1 bill bad1 P1 -5
    status=1 publish bad2 medical.bil person/P1 '{}'
    try 0 event rejected
    try 0 event show 1
    try 1 event retry 1
    try 0 event drop 1 --reason 重复 --yes
    printf '%s\n' 结算单号,身份证号,结算日期,医疗类别,医疗费总额,个人负担 \
        JS1,11010519491231002X,2026-10-20,普通住院,900,300 JS2,11010519491231002X,2026-10-21,普通住院,900,12x >bills.csv
    try 1 event import --dry-run bills.csv
    upload=$(items upload list | jq .upload | head -1)
    try 0 upload show "$upload"
    try 0 upload confirm "$upload"
    try 1 event import bills.csv
    try 1 event import missing.csv
    printf '号码,日期\n1,2\n' >unknown.csv
    try 1 event import unknown.csv
    try 0 event retract bills.csv --by 王芳 --reason 有误
    try 0 event end-backfill --yes
    publish short feed.batch.closed feed/医保局 '{"rows":500}'
    try 0 feed list
    try 0 feed gaps
    try 0 feed keygen county.key
    try 1 feed forget nothing
    try 1 feed read --subscriptions missing.yaml
}

change_rules() {
    printf 'rules:\n  - {rule: job_lost, label: 刚失业, when: "work.lst.within(days(30)).count() >= 1", level: orange}\n' >rules/local.yaml
    try 1 rules check
    try 1 rules reload
    sed -i s/work.lst/work.lost/ rules/local.yaml
    try 0 rules check
    try 0 rules test --run house
    try 0 rules eval '20000 / 4 < 8700'
    try 0 rules preview
    try 0 rules backtest
    try 0 rules reload --by 王芳 --reason 会议
    try 0 rules reload
    try 0 rules rollback --by 王芳 --reason 有误
    try 0 rules history
    try 1 rules show nothing
    echo 'rules: [' >rules/local.yaml
    try 1 rules check
    rm rules/local.yaml
}

run_service() {
    try 0 config check
    try 0 gateway list
    try 0 gateway setup
    try 0 gateway test sms 13800138000 --wait 0
    try 0 gateway pause sms --by 王芳 --reason 检修
    try 0 gateway resume sms --by 王芳 --reason 检修
    try 0 token create city --area 610999101000 --days 30 --allow 'case list'
    try 0 token list
    try 0 token revoke city
    try 0 staff login-code C1
    try 0 staff logout C1
    try 0 totp reset C1 --reason 换了手机
    try 0 setup show
    try 0 household erase H100423 --by 王芳 --reason 本人申请 --dry-run
    try 0 clock confirm --dry-run
    try 0 key rotate --dry-run
    wait_for in_time has_fault
    try 1 status
    stop_daemon && LANGUAGE=$other start_daemon # it answers in the caller's language, not in its own
    sed -i '/yellow_line:/s/value: 12/value: 13/' rules/levels.yaml
    try 0 rules reload
    try 1 status
    try 0 db backup copy.db
    try 0 db check
    try 0 db verify
    try 1 db restore copy.db --yes
    stop_daemon
    try 1 status
    try 0 why H100421
    try 1 rules reload
    try 0 db restore copy.db --yes
}

fail_to_start() { # fail_to_start SED-SCRIPT
    sed "$1" "$SHOUWANG_CONFIG" >bad.yaml
    timeout "$patience" "$build/shouwangd" --config bad.yaml 2>&1 | grep -v '^ts=' >>transcript
}

# Prints the lines of the transcript with Chinese that is not put together from whole phrases of the
# rule files, without their comments, or of this test's data. Texts that were sent are skipped.
own_chinese() {
    cat rules/*.yaml rules/{followup,system,feeds}/*.yaml county/*.csv "$script" | perl -CSD -e '
        my %known = map { s/(^|\s)#.*//; map { $_ => 1 } /\p{sc=Han}+/g } <STDIN>;
        my $phrase = join "|", sort(keys %known), "\x{7ea6}", "\x{4e07}"; # 约 and 万, from about() in a rule
        open my $transcript, "<", "transcript";
        for my $line (grep { !/^  H\d+ / } <$transcript>) { # the changes that a preview lists are Chinese
            print $line if grep { !/^(?:$phrase)+$/o } $line =~ s/\x{3010}.*//r =~ /\p{sc=Han}+/g;
        }' | sort -u
}
# Prints the lines in which one of the commonest English words stands next to another word, except
# the commands themselves and the gateway's own answer.
own_english() {
    local word='(the|a|an|is|are|was|were|has|have|no|not|of|to|and|or|in|on|at|for|with|by|it|as)'

    grep -aiP "(?<![\w.-])($word [a-z]{2}|[a-z]{2,} $word(?![\w.-]))" transcript |
        grep -av '^\$ \|Accepted for delivery' | sort -u
}

for language in en zh_CN; do
    export LANGUAGE=$language
    [ $language = en ] && other=zh_CN || other=en
    : >transcript
    : >surprises
    start_county
    follow_cases
    send_data
    change_rules
    run_service
    fail_to_start 's/^data:/date:/'
    fail_to_start 's/^rules: rules/rules: nowhere/; s/^data: data/data: nowhere/'
    fail_to_start 's/password_file: password/password_file: nowhere/'
    fail_to_start "s/$http_port/$sink_port/"
    is "$(cat surprises)" "" "$language: each command ends as expected"
    case $language in
    en) is "$(own_chinese)" "" "English output has only the Chinese of the rule files and the data" ;;
    *) is "$(own_english)" "" "Chinese output has no English sentence" ;;
    esac
done
is "$(shouwang rules show | grep -P '[a-z]{2}')" "" "the shipped rules are read back without an English name"
done_testing
