#!/bin/bash
# Tests the generated help, manual page and completion, and runs the example of every command
# against a daemon with a small county on the shipped rules.
#
# The commands and their examples are read from the program's own help, so a new row of the
# operation table is tested without a change here. If its example needs an object that the county
# lacks, add a function before_NOUN_VERB that creates it.
. "$(dirname "$0")/../lib.sh"

# ---- the help, the manual page and completion ----------------------------------------------------

for language in en zh_CN; do
    LANGUAGE=$language shouwang help >"$work/overview.$language"
    ok $(($(wc -L <"$work/overview.$language") > 80)) "the overview fits 80 columns: $language"
done
for flag in --help -h; do
    is "$(LANGUAGE=en shouwang $flag)" "$(cat "$work/overview.en")" "$flag alone prints it too"
done
like "$(cat "$work/overview.zh_CN")" "用法" "the Chinese overview is in Chinese"

in_manual() { shouwang help --man "$@" | sed -n 's/\\-/-/g; s/^\.SS //p'; }
mapfile -t commands < <(in_manual --all)
in_manual >"$work/common"
is "$(sed -n '4,13s/^  shouwang \([a-z ]*[a-z]\) .*/\1/p' "$work/overview.en" | grep -cxFf "$work/common")" \
    9 "the overview begins with nine common commands, and the backup script"
common_count=$(wc -l <"$work/common")
ok $((common_count < 60 || common_count > 80)) "the manual page has about 70 commands: $common_count"
is "$(tail -n +14 "$work/overview.en" | perl -0777 -ne 's/\n {14}/ /g;
    while (/^  ([a-z]+) +(.*)/mg) { my ($noun, $verbs) = ($1, $2);
        print $verbs =~ /^[A-Z]/ ? "$noun\n" : map "$noun $_\n", split ", ", $verbs }')" "$(cat "$work/common")" \
    "the overview shows the same ones"
is "$(shouwang help --all | grep -oP '^  \K[a-z]+( [-a-z]+)?')" "$(in_manual --all)" "help --all lists every command"
like "$(shouwang upload 2>&1)" "upload confirm" "a noun lists its rarer commands too"
is "$(cat "$top/README.md" "$top"/daemon/doc/guide/*.md | grep -oP '\bshouwang \K[a-z]+( [-a-z]+)?' | sort -u |
    grep -xFf <(in_manual --all) | grep -vxFf "$work/common")" "" "the README and the guide use only common commands"
is "$(shouwang help --man | sed -n 's/^\.SH //p' | sed -n 1,3p | xargs)" "NAME SYNOPSIS INTRODUCTION" \
    "the manual page begins with an introduction"

completions() { # completions WORD…: prints what bash offers for the last word
    local COMP_WORDS=(shouwang "$@") COMP_CWORD=$# COMPREPLY=()
    _shouwang
    echo "${COMPREPLY[*]}"
}
. "$top/systemd/package/completion"
is "$(for noun in $(completions ""); do
    for verb in $(completions "$noun" ""); do [[ $verb == -* ]] && echo "$noun" || echo "$noun $verb"; done
done | sort -u | grep -xFf <(in_manual --all))" "$(sort "$work/common")" "completion offers the common commands"
is "$(completions task close --rea)" --reason "and the options of any other"
is "$(completions sto)" storm "it completes a noun"
is "$(completions case list --ow)" --owner "an option"
is "$(completions case list --format "")" "table json csv xlsx" "and an option's values"
values_in_openapi() { # values_in_openapi NOUN/VERB ARGUMENT
    shouwang schema openapi | jq -r --arg path "$1" --arg name "$2" '.paths | to_entries[] |
        select(.key | endswith($path)).value.get.parameters[] | select(.name == $name).schema.enum | join(" ")'
}
for option in sort only; do
    values=$(completions case list --$option "")
    is "$(values_in_openapi case/list $option)" "${values:-some}" "completion and OpenAPI have the values of --$option"
    like "$(shouwang case list --help | tr -d ' \n' | tr '()' '||')" "|${values%% *}|" "and so has the help"
done

is "$(shouwang help tuning | grep -oP '^  tuning \K\S+' | xargs)" "show choices check" "operations that need a logged-in person are not offered"
like "$(shouwang tuning propose --help)" "in the workbench" "and their help says where to go"

declare -A help
undescribed=
for command in "${commands[@]}"; do
    help[$command]=$(shouwang $command --help)
    # A description begins in column 27, beside its option or on the next line.
    undescribed+=$(command=$command perl -CSD -0777 -ne '
        my ($list) = /^Arguments and options:\n(.*?)\n\n/ms or print "$ENV{command}; ";
        /^(?:.{24}  |.*\n {26})[^\s(]/ or print "$ENV{command}$_; " for split /\n(?=  \S)/, $list
        ' <<<"${help[$command]}")
done
is "$undescribed" "" "every argument and option has a description"

# ---- the county that the examples name -----------------------------------------------------------

start_sink
(umask 077 && echo pw >"$work/password")
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
write_config
pages_port=$(free_ports 1)
echo "pages: {listen: \"127.0.0.1:$pages_port\", address: \"http://127.0.0.1:$pages_port\"}" >>"$SHOUWANG_CONFIG"
echo 'params: {bill_line_poor: {value: 5000}, bill_line_other: {value: 20000}}' >"$work/rules/local.yaml" # a yellow rule for the storm
small_county
cd "$work" || exit 1
printf 'id,name,leader,role\nT1,石桥村工作队,C2,\n' >county/teams.csv
printf 'id,area,name,kind,members_n,income_12m,cushion\nH100421,610999101201,张三,unstable,4,40000,1\n' >county/households.csv
printf 'id,household,name,birth,idno,disabled\nP1,H100421,张三,1949-12-31,11010519491231002X,2\n' >county/persons.csv
for n in $(seq 2 45); do
    echo "H$((100420 + n)),610999101201,李四,none,3,600000,2" >>county/households.csv
    echo "P$n,H$((100420 + n)),李四,,," >>county/persons.csv
done
clock_at "2026-11-23 09:00"
start_daemon && shouwang event import --as-of 2026-10-01 county 2>>setup.log
ok $? "the daemon runs with a small county"

publish() { shouwang event publish - 2>>setup.log; }
bill() { event "$1" medical.bill "$2" "{\"kind\":\"inpatient\",\"self_paid\":$3}" "${4:-}"; } # bill ID SUBJECT YUAN [MORE]
rows() { shouwang "$@" --format json | jq '.items | length'; }
has_rows() { [ "$(rows "${@:2}")" -ge "$1" ]; } # has_rows N COMMAND…
is_sent() { ! has_rows 1 message list --waiting; }
# Puts the first id that COMMAND lists in place of the example's made-up one.
use_id_from() { example=${example/kfhcbdnemoap/$(shouwang "$@" --format json | jq -r '.items[0].id')}; }

enter_new_county() { # puts the county aside, for one that is being set up
    stop_daemon && mv data data.live && mkdir data && start_daemon
    event begin setup.begin setup/county '{"by":"setup","reason":"启用"}' | publish
    shouwang event import county 2>>setup.log
    event boss registry.assignment assignment/X '{"area":"610999000000","team":"T1"}' | publish
}
leave_new_county() { stop_daemon && rm -r data && mv data.live data && start_daemon; }

# Most results are still empty. A query that lacks an argument says so.
is "$(shouwang schema openapi | jq -r '.paths | to_entries[] | select(.value.get) | .key | ltrimstr("/api/v1/") | gsub("/"; " ")' |
    grep -xFf <(printf '%s\n' "${commands[@]}") | grep -vx watch | while read -r query; do
        shouwang $query 2>&1 </dev/null | grep -c '[^[:space:]]' >/dev/null || echo "$query"
    done)" "" "no query is silent about an empty result"

event fire house.lost household/H100421 '{"cause":"flood","damage":"collapsed"}' | publish # opens case 100
wait_for has_rows 1 message list --case 100

# ---- what single examples need -------------------------------------------------------------------

before_household_assign() { example=${example/H100421/H100435}; }
before_staff_hand_over() { shouwang household assign 孙晓梅 --household H100436 >>setup.log 2>&1; }
before_household_end() { example=${example/H100007/H100427}; }
before_household_restore() { before_household_end; }
before_household_erase_member() { # P9 is not the only member of H100429, which is erased next
    event member registry.person person/P99 '{"household":"H100429"}' | publish
}
before_task_close() { event loan loan.overdue household/H100430 '{"amount":30000}' | publish; }
use_newest_application() { example="$(shouwang application list --format json | jq .newest_application) ${example#* }"; }
before_application_list() {
    curl -s -o /dev/null -d 'village=610999101201&name=张三&kind=ill&phone=13900139003' "http://127.0.0.1:$pages_port/apply"
}
before_application_accept() { use_newest_application; }
before_application_dismiss() {
    curl -s -o /dev/null -d 'village=610999101201&name=乱填的&kind=ill' "http://127.0.0.1:$pages_port/apply"
}
before_application_erase() { use_newest_application; }
use_call_for_help() { # use_call_for_help DIGIT: makes the example's item a call from a new number
    call_in mo "id=r$1&from=1390013900$1&text=$(jq -rn '"家里没钱看病，求助" | @uri')"
    wait_for has_rows 1 review list --kind help
    example=$(shouwang review list --kind help --format json | jq '.items[0].review')${example:1}
}
before_case_withdraw() {
    {
        event proposer registry.cadre cadre/X1 '{"name":"周正","phone":"13900139031"}'
        event proposers registry.team team/TX1 '{"name":"县专班一组","leader":"X1"}'
        event proposing registry.assignment assignment/TX1 '{"area":"610999000000","team":"TX1"}'
        event wrong house.lost household/H100424 '{"cause":"wind","damage":"severe"}'
    } | publish
    event right house.lost household/H100424 null ',"reverses":"wrong"' | publish
    wait_for has_rows 1 case list --withdrawable 7
}
before_reply_assign() { use_call_for_help 1; }
before_review_show() { use_call_for_help 2; }
before_review_close() { use_call_for_help 2; }
propose() { # propose LETTER VALUE: proposes another threshold, and makes that the example's item
    event "p$1" tuning.propose "tuning/kfhcbdnemoa$1" \
        "$(jq -cn --arg changes "{\"params\":{\"red_line\":\"$2\"}}" '{by: "X1", reason: "试", concerned: 0, $changes}')" | publish
    example="$(shouwang review list --kind tuning --format json | jq '.items[-1].review') ${example#* }"
}
before_review_approve() {
    {
        event officer registry.cadre cadre/X2 '{"name":"吴晓岚","phone":"13900139032"}'
        event office registry.team team/TX2 '{"name":"县专班","leader":"X2"}'
        event post registry.assignment assignment/TX2 '{"area":"610999000000","team":"TX2"}'
    } | publish
    example="$(shouwang review list --kind withdrawal --format json | jq '.items[0].review') ${example#* }"
}
before_review_decline() { propose b 62; }
before_storm_list() { # a threshold of 20000 is mistyped
    for n in $(seq 10 45); do bill "storm$n" "person/P$n" 6000; done | publish
    sed -i 's/value: 20000/value: 5000/' rules/local.yaml
    shouwang rules reload >>setup.log 2>&1
    wait_for has_rows 1 storm list
}
make_dead_letter() { # the gateway reports that the newest message has failed
    wait_for is_sent
    call_in dlr "id=$(shouwang message list --case 100 --format json | jq -r '.items[0].id')&type=2"
    wait_for has_rows 1 message dead
}
before_message_dead() { make_dead_letter; }
before_message_drop() { make_dead_letter; }
before_event_publish() { bill b1 person/P3 300 >events.jsonl; }
before_event_import() {
    printf '结算单号,身份证号,结算日期,医疗类别,医疗费总额,个人负担\nJS1,11010519491231002X,2026-10-20,普通住院,900,300\n' \
        >医保局10月.csv
}
last_upload() { example=$(shouwang upload list --format json | jq -r '.items[0].upload'); }
upload() { # upload [OPTION]: sends a list with a bad row, and makes it the example's upload
    sed '$p; s/JS1,.*,300$/JS2,,,,,/' 医保局10月.csv >医保局11月.csv
    shouwang event import "$@" 医保局11月.csv 2>>setup.log
    last_upload
}
before_upload_preview() { upload --dry-run; }
before_upload_confirm() { upload --dry-run; }
before_upload_cancel() { upload --dry-run; }
before_upload_retry() { upload --feed 没有; }
before_upload_columns() {
    printf '号码,日期\n1,2\n' >unknown.csv
    shouwang event import unknown.csv 2>>setup.log
    last_upload
}
before_event_refused_rows() {
    sed 's/^JS1/JS3/; s/,300$/,12x/' 医保局10月.csv >医保局12月.csv
    shouwang event import 医保局12月.csv 2>>setup.log
}
before_event_drop() {
    example=${example/2/$(shouwang event rejected --format json | jq -r '.items[0].number')}
}
before_event_correct() {
    example=${example/3/$(shouwang event rejected --format json | jq -r '.items[0].number')}
}
before_event_pending() { bill b2 person/P404 300 | publish; }
before_event_drop_pending() { use_id_from event pending; }
before_event_rejected() { bill b3 person/P3 6000000 | publish; } # above the schema's limit
before_event_retry() {
    sed -i '/self_paid: /s/max: 5000000/max: 9000000/' rules/system/schema.yaml
    shouwang rules reload >>setup.log 2>&1
}
after_event_retry() { bill b4 person/P3 -1 | publish; }
before_feed_compare() {
    {
        event l1 disability.listed person/P1 '{"grade":3}'
        event l2 feed.batch.closed feed/残联 '{"rows":1,"list":"disability.listed"}'
    } | publish
}
before_feed_read() {
    sqlite3 department.db '.import --csv 医保局10月.csv bills'
    echo "{control: data/control, subscriptions: {结算: {layout: 医保局, query: SELECT * FROM bills,
        odbc: Driver=SQLite3;Database=department.db}}}" >subscriptions.yaml
}
before_feed_try() { bill tried person/P1 100 >sample.json; }
before_feed_forget() {
    shouwang upload send --subscription 旧结算 --feed 医保局 --key old --name old.csv --size 0 --confirm --error 停用 >>setup.log 2>&1
}
before_feed_resolve() { use_id_from feed compare 残联; }
before_feed_gaps() {
    for n in 1 3; do bill "s$n" person/P4 100 ",\"sequence\":\"$(printf %020d $n)\""; done | sed s,e2e,/yibao, | publish
}
before_match_list() {
    {
        bill m1 person-idno/11010519491231002X 100 ',"personname":"章三"'
        bill m2 person-name/孙七妹 100 ',"personarea":"石桥村"'
    } | publish
}
before_match_accept() { use_id_from match list; }
before_match_decline() { use_id_from match list; }
before_rules_exchange() { cp -r rules rules.merged; }
before_setup_link() { enter_new_county; }
after_setup_finish() { leave_new_county; }
before_db_restore() { stop_daemon; }
after_db_restore() { up=/-/healthy start_daemon; }

# ---- the examples --------------------------------------------------------------------------------

# Queries are run again in the other formats. Commands are the POST operations of the HTTP API, and
# the following, which have no route.
served=$(shouwang schema openapi | jq -r '.paths | to_entries[] | select(.value.post) | .key | sub("^(/api/v1)?/"; "") | gsub("/"; " ")')
changes=$(
    echo "$served"
    printf '%s\n' "event publish" "event import" "event end-backfill" "event retract" "gateway test" \
        "feed keygen" "feed read" "rules rollback" "rules exchange" "db backup" "db restore"
)

call_hook() { ! declare -F "$1" >/dev/null || "$1"; }
succeeds() { # succeeds WORDS: runs shouwang with the words as a shell would split them
    eval "shouwang $1" >output 2>errors </dev/null && return
    echo "# shouwang $1: exit status $?"
    tail -n 5 output errors | sed 's/^/#   /'
    return 1
}
has_spoken() { grep -q '[^[:space:]]' output errors; }
state() { # prints everything that a command which cannot be undone would change on disk
    db "select count(*) from event where kind = 1 and body not like '%\"page.%'"
    db "select count(*) from event where body in ('release', 'end')"
    db "select count(*) from rejected where coalesce(ended, 0) = 0"
    cksum data/shouwang.key && stat -c %i data/shouwang.db
}
try_dry_run() { # try_dry_run WORDS
    local before=$(state)

    eval "shouwang $1" >output 2>errors </dev/null
    is "$? $(grep -c 'add --yes' errors)" "2 1" "without a terminal or --yes, this is refused: $1"
    succeeds "$1 --dry-run" && [ -s output ]
    is "$? $(state)" "0 $before" "  its dry run describes the effect, and changes nothing"
    sed 's/^/#   /' output
}
# A command that is given an object must record it. Local files are not objects of the county.
is_audited() { # is_audited COMMAND
    local vague=

    [[ $example == [^\ -]* ]] && grep -qxF "$1" <<<"$served" && vague="command/$1"
    [ "$(db "select count(*) from audit_record where kind not in ('viewed', 'refused') and person like 'unix/%'
             and data ->> 'operation' = '$1' and subject <> '$vague'")" -gt 0 ] ||
        grep -s "\"command\".*\"by\":\"unix/.*\"operation\":\"$1\"" data/shouwang.audit | grep -qvF "\"subject\":\"$vague\""
}
# A command must leave old and new values, through the engine or by its row's state_of, except these.
without_values=(
    # They try or copy something, and change no stored value.
    "gateway test" "setup test" "db backup" "feed keygen"
    # They issue or end a credential, whose value is secret.
    "setup link" "staff login-code" "staff logout" "token create" "token revoke" "totp reset" "key rotate"
    # They act on the whole service, and have no object that has values.
    "message release" "event end-backfill" "setup finish" "clock confirm" "db restore"
    # They handle input that is not in the register. If it gets there, the engine records the values.
    "upload send" "upload retry" "feed read" "event correct" "event retry" "event drop" "feed resolve"
    "feed drop-gaps" "feed forget"
    # It only proposes; `review approve` decides.
    "case withdraw"
    # The values would undo them.
    "household erase" "household erase-member" "application erase"
    # Their examples change no value. access/family-trail.t or rules/ has one that does.
    "event publish" "event import" "event retract" "rules reload" "rules exchange" "setting reset"
)
newest_record() { db "select coalesce(max(seq), 0) from audit_record"; }
has_values() { # has_values SEQ: a later record of the Unix account has old and new values
    [ "$(db "select count(*) from audit_record where seq > $1 and person like 'unix/%'
             and json_array_length(data, '\$.values.changes') > 0")" -gt 0 ]
}
is_in_trail() { # is_in_trail HOUSEHOLD USER
    shouwang audit list --subject "household/$1" --format json | grep -qF "\"unix/$2 as "
}
# Runs a query under an account of its own. The trails of the first and the last family that it
# shows must then have that account.
readers=0
is_traced() { # is_traced WORDS
    local user=reader$((++readers)) id

    SUDO_USER=$user succeeds "$1" || return
    [[ $1 == "audit list"* || $1 == "schema openapi"* ]] && return # the trail itself, and example ids
    for id in $(grep -oP '\bH1004\d\d\b' output | sed -n '1p; $p' | uniq); do
        wait_for is_in_trail "$id" "$user" || return
    done
}
try_example() { # try_example COMMAND
    local hook=${1//[ -]/_} example=${help[$1]##*$'Example:\n'"  shouwang $1"}

    example=${example# }
    call_hook "before_$hook"
    if [[ ${help[$1]} == *" --yes "* ]]; then
        try_dry_run "$1 $example"
        example+=" --yes"
    fi
    local seq=$(newest_record)
    succeeds "$1 $example"
    ok $? "shouwang $1 $example"
    has_spoken || ok 1 "  which prints nothing"
    if ! grep -qxF "$1" <<<"$changes"; then
        example=$(sed -E 's/--format csv|--limit [0-9]+//g' <<<"$example") # a CSV takes no limit
        is_traced "$1 $example --format csv" && is_traced "$1 $example --format json" &&
            jq -es 'length == 1' output >/dev/null
        ok $? "  also as CSV, and as one JSON document, each in the trails of the families shown"
    elif [ "$1" != "audit record" ]; then # which records another command
        wait_for is_audited "${1/rules rollback/rules reload}" # the CLI sends it as a reload
        ok $? "  its audit record has the account and the object"
        if ! printf '%s\n' "${without_values[@]}" | grep -qxF "$1"; then
            wait_for has_values "$seq"
            ok $? "  and its old and new values: $1"
        fi
    fi
    call_hook "after_$hook"
}

for command in "${commands[@]}"; do try_example "$command"; done
stop_daemon
is "$daemon_status" 0 "the daemon stops cleanly"
done_testing
