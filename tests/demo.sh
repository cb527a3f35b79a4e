#!/bin/bash
# demo.sh BUILD - the main job in a minute, on real parts: one family with a hospital bill, whom a neighbour
# is asked about before anybody visits; then an invented county, a year of its events and a live day. Texts
# go through a real Kannel to fake phones, alerts as signed webhooks to the teams, too; phones answer, cases
# move. Everything runs from BUILD/demo on free ports of 127.0.0.1 and is stopped at the end. `make demo`
# builds what it needs.
#
#   SEED=7 SECONDS_LIVE=24 ANSWERS=8     change the county, the length of the live day, the replies
#   KEEP=1                               leave it running for the pages, until Ctrl-C
set -u
top=$(cd "$(dirname "$0")/.." && pwd)
build=$(cd "${1:-$top/build}" && pwd)
work=$build/demo
seed=${SEED:-7}
live_seconds=${SECONDS_LIVE:-24}
answers=${ANSWERS:-8}
kannel=$top/tests/e2e/kannel.sh
unset NOTIFY_SOCKET WATCHDOG_USEC
# A small system has no zh_CN locale; C.UTF-8 is always there and LANGUAGE chooses the texts.
case ${LANGUAGE:-${LC_ALL:-${LC_MESSAGES:-${LANG:-}}}} in zh*) chinese=1 ;; *) chinese=0 ;; esac
[ $chinese = 1 ] && export LANGUAGE=zh_CN
export LC_ALL=C.UTF-8
bold='' dim='' green='' plain=''
[ -t 1 ] && bold=$'\e[1m' dim=$'\e[2m' green=$'\e[32m' plain=$'\e[0m'

say() { # say ENGLISH 中文
    if [ $chinese = 1 ]; then printf '%s\n' "$2"; else printf '%s\n' "$1"; fi
}
title() { printf '\n%s' "$bold"; say "$1" "$2"; printf '%s' "$plain"; }
die() {
    say "demo: $1" "演示：$2" >&2
    [ -s "$work/daemon.log" ] && tail -5 "$work/daemon.log" >&2
    exit 1
}

pids=""
stop_all() {
    for pid in $pids; do kill "$pid" 2>/dev/null; done
    for pid in $pids; do wait "$pid" 2>/dev/null; done
    [ -d "$work/kannel" ] && "$kannel" stop "$work/kannel"
    pids=""
}
trap stop_all EXIT
trap 'exit 130' INT TERM

. "$top/tests/e2e/wait.sh"

clock=() # before a program's name: its clock is another
shouwang() { "${clock[@]}" "$build/shouwang" "$@"; }
status_of() { shouwang status --json | jq -r "$1"; }

# ---- parts --------------------------------------------------------------------------------------

make_county() {
    # The live day is today, but its events happen up to ten in the morning.
    start=$(TZ=Asia/Shanghai date +%F)
    [ "$(TZ=Asia/Shanghai date +%-H)" -ge 10 ] || start=$(TZ=Asia/Shanghai date -d yesterday +%F)
    "$build/tests/data/county/county" --seed "$seed" --start "$start" "$work/county" ||
        die "the county cannot be made" "造不出县的数据"
}

start_parts() {
    read -r router_port http_port pages_port <<<"$("$top/tests/e2e/free-ports" 3 | tr '\n' ' ')"
    eval "$("$kannel" start "$work/kannel")"
    [ -n "${KANNEL_SEND:-}" ] || die "Kannel does not start" "短信网关 Kannel 没有启动"
    "$build/tests/e2e/sink" "$work/team.jsonl" >"$work/sink.port" 2>"$work/sink.log" &
    pids="$pids $!"
    eventually test -s "$work/sink.port" || die "the teams' platform does not start" "工作队的平台没有启动"
    (umask 077
        printf '%s\n' "$KANNEL_PASSWORD" >"$work/password"
        printf 'whsec_%s\n' "$(head -c 24 /dev/urandom | base64)" >"$work/secret")
}

start_daemon() { # start_daemon FOLDER: with a county of its own
    export SHOUWANG_CONFIG=$1/shouwang.yaml
    mkdir -p "$1/data"
    cat >"$SHOUWANG_CONFIG" <<END
data: data
rules: $top/rules
intake: {allow_plain: true, router: ["tcp://127.0.0.1:$router_port"]}
http: {listen: "127.0.0.1:$http_port"}
pages: {listen: "127.0.0.1:$pages_port", address: "http://127.0.0.1:$pages_port", reply_to: "$KANNEL_SENDER"}
gateways:
  sms:
    profile: kannel
    params: {base: "$KANNEL_SEND", username: "$KANNEL_USER", sender: "$KANNEL_SENDER", our_base: "http://127.0.0.1:$http_port"}
    secrets: {password_file: $work/password}
  team:
    profile: standard-webhooks
    params: {url: "http://127.0.0.1:$(cat "$work/sink.port")/ok"}
    secrets: {secret_file: $work/secret}
END
    # What it refuses is read on the pages, too.
    LANGUAGE=${KEEP:+zh_CN:}${LANGUAGE:-} "${clock[@]}" "$build/shouwangd" --config "$SHOUWANG_CONFIG" 2>"$work/daemon.log" &
    daemon=$!
    pids="$pids $daemon"
    eventually shouwang status || die "the daemon does not start" "守望没有启动"
    "$kannel" setup "$work/kannel" "$(shouwang gateways setup)" ||
        die "Kannel does not take its setup" "短信网关 Kannel 没有接受配置"
}

# ---- one family ---------------------------------------------------------------------------------

set_clock() { # set_clock HH:MM: of today
    perl -e 'print pack("q", $ARGV[0])' -- $(($(TZ=Asia/Shanghai date -d "$1" +%s) - $(date +%s))) |
        dd of="$work/clock" conv=notrunc status=none
}
has_text() { "$kannel" inbox "$work/kannel" | grep "^$phone.*$1"; }
await() { # await PHONE PART: a text with it, which is shown
    phone=$1
    eventually has_text "$2" || die "no text came to $1" "$1 没有收到短信"
    has_text "$2" | tail -n 1 | sed "s/\t/$plain  /; s/^/  $dim/"
}

send_family() {
    mkdir -p "$work/family/people"
    cd "$work/family/people" || exit 1
    printf '%s\n' code,name,parent 610999000000,平川县, 610999101000,大溪镇,610999000000 \
        610999101201,石桥村,610999101000 >areas.csv
    printf '%s\n' id,area,name,kind,members_n,income_12m,cushion H1,610999101201,张三,none,4,40000,1 >households.csv
    printf '%s\n' id,household,name P1,H1,张三 >persons.csv
    printf '%s\n' id,name,phone C1,王干部,13800138001 C2,李会计,13800138002 >cadres.csv
    printf '%s\n' id,name,leader,role T1,石桥村信息员,C2,village >teams.csv
    printf '%s\n' id,household,area,cadre,team A1,H1,,C1, A2,,610999101201,,T1 >assignments.csv
    cd "$top" || exit 1
    shouwang import "$work/family/people" >"$work/family.out" 2>&1 ||
        die "the family was not loaded" "这户人家没有装进去"
}

one_family() {
    clock=(env "LD_PRELOAD=$build/tests/e2e/clock.so" "CLOCK_OFF=$work/clock")
    set_clock 07:50
    start_daemon "$work/family"
    send_family
    say "07:50  The insurance office tells of a hospital bill: the family of 张三 paid 16000 yuan of it." \
        "07:50  医保局报来一笔住院费：张三家自己付了16000元。"
    echo '{"specversion":"1.0","id":"1","source":"医保局","type":"medical.bill","subject":"household/H1","data":{"person":"P1","kind":"inpatient","self_paid":16000}}' |
        shouwang publish --quiet - >>"$work/family.out" 2>&1 || die "the bill was refused" "住院费没有收下"
    say "       What that is to them, by what they could put up:" "       和这家的家底比："
    shouwang cases show 100 | sed -n 's/^.*\(近12个月花销共\)/  \1/p' | head -n 1
    say "08:00  Can they bear it? Before anybody visits, a neighbour is asked who knows them:" \
        "08:00  扛得住吗？先不派人入户，问熟悉这家的人："
    set_clock 08:00
    await 13800138002 扛
    code=100
    reply 扛不住 || die "the answer did not count" "回复没有算数"
    say "       So somebody is to go there:" "       那就请责任人入户："
    await 13800138001 预警
    reply 1 || die "the answer did not count" "回复没有算数"
    shouwang cases show 100 | sed -n "/^TIME\\|^时间/,/^\$/p" | grep -v "网关已受理\\|已送达"
    kill "$daemon"
    wait "$daemon"
    clock=()
    replies=0 moves=0 moved="" answered=" 13800138001 13800138002 "
    seen=$("$kannel" inbox "$work/kannel" | wc -l)
}

# ---- a county -----------------------------------------------------------------------------------

send_history() {
    first=$(jq -r .history.first_day "$work/county/expected.json")
    SHOUWANG_PROGRESS=1 shouwang import --history --as-of "$first" "$work/county" ||
        die "the registry was not loaded" "名册没有装进去"
    SHOUWANG_PROGRESS=1 shouwang publish --history --quiet "$work/county/history.jsonl"
    shouwang history end || die "the history did not end" "历史没有讲完"
    say "(refused lines are planted in the county on purpose; \`shouwang rejected list\` shows each with its reason:)" \
        "（被拒绝的是县里故意埋下的坏数据；shouwang rejected list 逐条说明原因：）"
    shouwang rejected list --limit 4
}

# ---- the live day -------------------------------------------------------------------------------

seen=0         # texts shown so far
answered=" "   # phones that have answered: one each
turn=0
replies=0
moves=0

publish_live() { # in the background, as departments do: now and then a line
    lines=$(wc -l <"$work/county/live.jsonl")
    perl -e '$| = 1; my $pause = shift; while (<STDIN>) { print; select undef, undef, undef, $pause }' \
        "$(perl -e 'printf "%.4f", $ARGV[0] / $ARGV[1]' "$live_seconds" "$lines")" \
        <"$work/county/live.jsonl" | shouwang publish --quiet - >"$work/live.out" 2>&1
}

show_texts() { # what came since the last look, as the phones show it; the same text only once
    "$kannel" inbox "$work/kannel" >"$work/inbox.txt"
    total=$(wc -l <"$work/inbox.txt")
    [ "$total" -gt "$seen" ] || return 0
    tail -n +$((seen + 1)) "$work/inbox.txt" | awk -F'\t' '!had[$2]++' | head -3 |
        while IFS=$'\t' read -r phone text; do
            printf '  %s%s%s  %s\n' "$dim" "$phone" "$plain" "$text"
        done
    [ $((total - seen)) -le 3 ] || say "  ${dim}… $((total - seen)) texts in this moment${plain}" \
        "  ${dim}……这一刻共 $((total - seen)) 条短信${plain}"
    seen=$total
}

state_of() { # state_of CASE: as the tool shows it
    shouwang cases show "$1" | sed -n '2s/^.*[;；] *//p'
}

# Kannel logs a reply once the daemon has answered it, which is after the commit.
replies_logged() { grep -a -c 'SMS HTTP-request' "$work/kannel/smsbox-access.log"; }

# A handset answers the alert of case $code, first as its owner is asked to, then as told.
reply() { # reply WORD; true when the case moved
    before=$(state_of "$code")
    say "  ${green}$phone answers \"$1\"${plain}" "  ${green}$phone 回复“$1”${plain}"
    logged=$(replies_logged)
    "$kannel" reply "$work/kannel" "$phone" "$1" || return 1
    replies=$((replies + 1))
    is_committed() { [ "$(replies_logged)" -gt "$logged" ]; }
    eventually is_committed && [ "$(state_of "$code")" != "$before" ] || return 1
    moves=$((moves + 1))
    moved=$code
    say "  ${green}case $code: $before → $(state_of "$code")${plain}" \
        "  ${green}个案 $code：$before → $(state_of "$code")${plain}"
}

handsets=(1 2 １ 3 嗯嗯 4)
answer_one() { # the newest alert on a phone that has not answered yet
    [ $replies -lt "$answers" ] || return 0
    read -r phone code <<<"$(tac "$work/inbox.txt" | awk -F'\t' -v done="$answered" '
        !index(done, " " $1 " ") && match($2, /预警.*编号[0-9]+/) {
            sub(/.*编号/, "", $2); print $1, $2 + 0; exit }')"
    [ -n "${code:-}" ] || return 0
    answered="$answered$phone "
    word=${handsets[$((turn++ % ${#handsets[@]}))]}
    reply "$word" && return 0
    # Several open cases, or not understood: the phone was asked back and answers with the code.
    [ "$word" = 嗯嗯 ] && word=1
    [ "$word" = 3 ] && word=34 # not true: asked for the reason
    show_texts
    reply "$code $word"
}

go_live() {
    publish_live &
    publisher=$!
    pids="$pids $publisher"
    while kill -0 "$publisher" 2>/dev/null; do
        sleep 0.7 # the pace of the display
        show_texts
        answer_one
    done
    wait "$publisher"
    quiet() { [ "$(status_of '[.gateways[] | .waiting + .in_flight] | add')" = 0 ]; }
    eventually quiet
    have_receipts() { [ -z "$(shouwang queue show --gateway sms --fate accepted --json)" ]; }
    eventually have_receipts
    show_texts
}

# ---- the end ------------------------------------------------------------------------------------

summary() {
    status=$(shouwang status --json)
    shouwang queue show --limit 100000 --json >"$work/queue.jsonl"
    row() { # row ENGLISH 中文 VALUE
        label=$1
        [ $chinese = 0 ] || label=$2
        printf '  %s: %s\n' "$label" "$3"
    }
    of() { jq -r "$1" <<<"$status"; }
    row "events accepted" "收下的事件" "$(of .inputs.accepted)"
    row "events rejected" "拒绝的事件" "$(of '"\(.inputs.rejected)  " + (.inputs.rejected_by_reason | to_entries | map("\(.key) \(.value)") | join(", "))')"
    row "duplicates" "重复的事件" "$(of .inputs.duplicates)"
    row "households scored" "研判的户次" "$(of .county.judged)"
    row "cases opened" "立案" "$(of .county.cases)"
    row "cases open now" "未结" "$(of .county.open_cases)"
    row "messages by outcome" "消息结果" \
        "$(jq -rs 'group_by([.gateway, .state, .fate]) | map("\(.[0].gateway) \(if .[0].fate == "" then .[0].state else .[0].fate end) \(length)") | join(", ")' "$work/queue.jsonl")"
    row "replies" "手机回复" "$replies"
    row "cases they moved" "推动的个案" "$moves"
    for gateway in sms team; do
        row "event → message through $gateway, p50 / p99" "事件到消息（$gateway）p50 / p99" \
            "$(of ".gateways[] | select(.name == \"$gateway\") | \"\(.taken_p50_us / 1000 | round) / \(.taken_p99_us / 1000 | round) ms\"")"
    done
}

show_pages() { # the county gets two supervisors, for it takes two to change a number
    mkdir "$work/office"
    printf '%s\n' id,name,phone X1,周正,13800138011 X2,吴晓岚,13800138012 >"$work/office/cadres.csv"
    printf '%s\n' id,name,leader X1,县专班一组,X1 X2,县专班二组,X2 >"$work/office/teams.csv"
    printf '%s\n' id,area,team X1,610999000000,X1 X2,610999000000,X2 >"$work/office/assignments.csv"
    shouwang import "$work/office" >"$work/office.out" 2>&1 || die "the supervisors were not loaded" "县专班没有装进去"
    say "Two supervisors, and a cadre who has a case:" "两位县专干，和一位手里有事的干部："
    cadre=$(shouwang cases list --limit 1000 --json |
        jq -rs 'map(select(.state != "closed" and .owner != "")) | min_by(.state != "open").owner // empty')
    for who in X1 X2 $cadre; do
        shouwang login "$who" || die "no code for $who" "没有 $who 的验证码"
    done
    if [ -z "${KEEP:-}" ]; then
        say "To open them, leave it running: KEEP=1 make demo" "要打开看，让它一直运行：KEEP=1 make demo"
        return
    fi
    again="$build/shouwang --config $SHOUWANG_CONFIG login X1"
    say "It runs until Ctrl-C. Another code: $again" "按 Ctrl-C 停下。再要一个验证码：$again"
    wait "$daemon"
}

leave() {
    all="$daemon $pids $(cat "$work/kannel/pids" 2>/dev/null)"
    stop_all
    for pid in $all; do
        # A zombie is nobody: where no one collects orphans it would stay.
        grep -qs '^State:.*[^Z] (' "/proc/$pid/status" && die "process $pid is still running" "进程 $pid 还在运行"
    done
    say "Everything is stopped. The county's database and logs are in $work." \
        "都已停下。县的数据库和日志在 $work。"
}

rm -rf "$work"
mkdir -p "$work/county"
start_parts
title "1. One family" "一、一户人家"
one_family
title "2. A county of nobody: 11 towns, 87 villages" "二、一个虚构的县：11 个乡镇，87 个村"
make_county
start_daemon "$work"
title "3. Its registry and a year of its past" "三、名册和一年的历史"
send_history
title "4. Where it stands" "四、现在的情况"
shouwang status
title "5. Live: events arrive, phones ring, cadres answer" "五、上线：事件到来，手机响起，干部回复"
go_live
[ -z "${moved:-}" ] || {
    title "6. One of the cases" "六、其中一个个案"
    shouwang cases show "$moved"
}
title "7. What happened" "七、结果"
summary
title "8. The pages" "八、网页"
show_pages
leave
