#!/bin/bash
# demo.sh BUILD - shows the main job in about a minute, on the real daemon and a real SMS gateway.
#
# Part 1 follows one family from a hospital bill to a cadre's reply. Part 2 loads an invented county
# and a year of its events, and then runs one live day. Text messages go through Kannel to simulated
# phones. Everything runs from BUILD/demo on free loopback ports and is stopped at the end.
# `make demo` builds everything that this script needs.
#
#   SEED=7 SECONDS_LIVE=12 ANSWERS=2   the county, the length of the live day, the number of replies
#   HOUSEHOLDS=18490                   the size of the county
#   KEEP=1 DAYS_LIVE=100               let staff work in the county for that many days first, which
#                                      takes a few minutes, and keep it running to look at the pages
set -u
top=$(cd "$(dirname "$0")/.." && pwd)
build=$(cd "${1:-$top/build}" && pwd) || exit 2
work=$build/demo
seed=${SEED:-7}
live_seconds=${SECONDS_LIVE:-12}
answers=${ANSWERS:-2}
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
gloss() { [ $chinese = 1 ] || printf '       %s(%s)%s\n' "$dim" "$1" "$plain"; } # translates a message
title() { printf '\n%s' "$bold"; say "$1" "$2"; printf '%s' "$plain"; }
die() {
    say "demo: $1" "演示：$2" >&2
    [ -s "$work/daemon.log" ] && tail -5 "$work/daemon.log" >&2
    exit 1
}

pids=""
stop_all() {
    for pid in $pids; do ! grep -qs "^PPid:.$$\$" "/proc/$pid/status" || kill "$pid" 2>/dev/null; done
    for pid in $pids; do wait "$pid" 2>/dev/null; done
    [ -d "$work/kannel" ] && "$kannel" stop "$work/kannel"
    pids=""
}
trap stop_all EXIT
trap 'exit 130' INT TERM

. "$top/tests/e2e/wait.sh"

clock=() # a command prefix that runs a program with a shifted clock
shouwang() { "${clock[@]}" "$build/shouwang" "$@"; }
status_of() { shouwang status --format json | jq -r "$1"; }

# ---- setup --------------------------------------------------------------------------------------

make_county() {
    # The live day is today, but its events happen up to ten in the morning.
    start=$(TZ=Asia/Shanghai date +%F)
    [ "$(TZ=Asia/Shanghai date +%-H)" -ge 10 ] || start=$(TZ=Asia/Shanghai date -d yesterday +%F)
    "$build/tests/data/county/county" --seed "$seed" --households "${HOUSEHOLDS:-18490}" --start "$start" "$work/county" ||
        die "the county cannot be made" "造不出县的数据"
    towns=$(grep -c '^[0-9]*000,.*,[0-9]' "$work/county/areas.csv")
    villages=$(($(wc -l <"$work/county/areas.csv") - towns - 2))
}

start_gateways() {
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

start_daemon() { # start_daemon FOLDER [SMS_URL]: starts a daemon with its database in that folder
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
    params: {base: "${2:-$KANNEL_SEND}", username: "$KANNEL_USER", sender: "$KANNEL_SENDER", our_base: "http://127.0.0.1:$http_port"}
    secrets: {password_file: $work/password}
  team:
    profile: standard-webhooks
    params: {url: "http://127.0.0.1:$(cat "$work/sink.port")/ok"}
    secrets: {secret_file: $work/secret}
END
    # The pages show the daemon's error messages, so those are in Chinese when the pages are used.
    LANGUAGE=${KEEP:+zh_CN:}${LANGUAGE:-} "${clock[@]}" "$build/shouwangd" --config "$SHOUWANG_CONFIG" 2>"$work/daemon.log" &
    daemon=$!
    pids="$pids $daemon"
    eventually shouwang status || die "the daemon does not start" "守望没有启动"
    "$kannel" setup "$work/kannel" "$(shouwang gateway setup)" ||
        die "Kannel does not take its setup" "短信网关 Kannel 没有接受配置"
}

stop_daemon() {
    kill "$daemon"
    wait "$daemon"
    clock=()
}

# ---- one family ---------------------------------------------------------------------------------

set_clock() { # set_clock [DATE] HH:MM: runs programs on a clock that is shifted to that time
    clock=(env "LD_PRELOAD=$build/tests/e2e/clock.so" "CLOCK_OFF=$work/clock")
    perl -e 'print pack("q", $ARGV[0])' -- $(($(TZ=Asia/Shanghai date -d "$*" +%s) - $(date +%s))) |
        dd of="$work/clock" conv=notrunc status=none
}
has_text() { "$kannel" inbox "$work/kannel" | grep "^$phone.*$1"; }
print_text() { sed "s/\t/$plain  /; s/^/       $dim→ /"; } # prints lines of a phone and a text
await() { # await PHONE WORD: waits for a text message that contains the word, and prints it
    phone=$1
    eventually has_text "$2" || die "no text came to $1" "$1 没有收到短信"
    has_text "$2" | tail -n 1 | print_text
}

state_of() { shouwang case show "$1" | sed -En 's/^(STATE|状态) +//p'; } # prints the state of a case

# Kannel logs a reply once the daemon has answered it, which is after the commit.
replies_logged() { grep -a -c 'SMS HTTP-request' "$work/kannel/smsbox-access.log"; }

reply() { # reply TEXT: replies from $phone, and succeeds if case $code changed its state
    before=$(state_of "$code")
    logged=$(replies_logged)
    "$kannel" reply "$work/kannel" "$phone" "$1" || return 1
    is_committed() { [ "$(replies_logged)" -gt "$logged" ]; }
    eventually is_committed && after=$(state_of "$code") && [ "$after" != "$before" ] || return 1
    say "       $green← $phone  \"$1\"    case $code is now: $after$plain" \
        "       $green← $phone  “$1”    个案 $code 现为：$after$plain"
}

register_family() {
    mkdir -p "$work/family/people"
    cd "$work/family/people" || exit 1
    printf '%s\n' code,name,parent 610999000000,平川县, 610999101000,大溪镇,610999000000 \
        610999101201,石桥村,610999101000 >areas.csv
    printf '%s\n' id,area,group,name,kind,members_n,income_12m,cushion H1,610999101201,三组,张三,none,4,40000,1 >households.csv
    printf '%s\n' id,household,name P1,H1,张三 >persons.csv
    printf '%s\n' id,name,phone C1,王干部,13800138001 C2,李会计,13800138002 >cadres.csv
    printf '%s\n' id,name,leader,role T1,石桥村信息员,C2,village >teams.csv
    printf '%s\n' id,household,area,cadre,team A1,H1,,C1, A2,,610999101201,,T1 >assignments.csv
    cd "$top" || exit 1
    shouwang event import "$work/family/people" >"$work/family.out" 2>&1 ||
        die "the family was not loaded" "这户人家没有装进去"
}

one_family() {
    set_clock 07:50
    start_daemon "$work/family"
    register_family
    say "07:50  The medical insurance office reports a hospital bill. The Zhang family paid 8 000 yuan." \
        "07:50  医保局报来一笔住院费：张三家自己付了8000元。"
    echo '{"specversion":"1.0","id":"1","source":"医保局","type":"medical.bill","subject":"household/H1","data":{"person":"P1","kind":"inpatient","self_paid":8000}}' |
        shouwang event publish --quiet - >>"$work/family.out" 2>&1 || die "the bill was refused" "住院费没有收下"
    say "       Shouwang compares it with the family's means and opens a case:" "       守望拿它和这家的家底比，立了案："
    shouwang case show 100 | grep -o '近12个月花销共[^。]*。' | sed 's/^/       /; q'
    gloss "costs over 12 months are 8 000 yuan, 40% of the 20 000 that they could raise"
    say "08:00  Before sending a visitor, it asks a neighbour who knows the family." \
        "08:00  先不派人入户，问熟悉这家的人。"
    set_clock 08:00
    await 13800138002 扛
    gloss "the Zhang family has high medical costs; can they cope? Reply 1 no, 3 yes, 0 unsure"
    code=100
    reply 扛不住 || die "the answer did not count" "回复没有算数"
    say "       The neighbour says that they cannot cope, so the family's cadre is alerted." \
        "       邻居说扛不住，于是通知帮扶责任人。"
    await 13800138001 色预警
    gloss "yellow alert: visit within 10 working days. Reply 1 needs help, 2 helped, 3 not true, 4 not at home"
    reply 1 || die "the answer did not count" "回复没有算数"
    say "       The case stays open, with a deadline, until the family has been helped." \
        "       个案带着期限继续跟踪，直到帮扶到位。"
    stop_daemon
    family_texts=$("$kannel" inbox "$work/kannel" | wc -l)
}

# ---- a county -----------------------------------------------------------------------------------

# Runs a command with its messages in a log file. On a terminal they are shown, with progress bars.
logged() { if [ -t 2 ]; then "$@"; else "$@" 2>>"$work/load.log"; fi; }

load_county() { # load_county EVENTS [STAFF]: loads the register, more staff, and past events
    first=$(jq -r .history.first_day "$work/county/expected.json")
    for folder in "$work/county" ${2:+"$2"}; do
        logged shouwang event import --backfill --as-of "$first" "$folder" ||
            die "the register was not loaded" "名册没有装进去"
    done
    # This fails on purpose: the invented county contains bad events.
    logged shouwang event publish --backfill --quiet "$1"
    shouwang event end-backfill --yes 2>>"$work/load.log" || die "the backfill did not end" "补录没有结束"
}

# Loads the county as it was some months ago, and lets it work until today. The text messages of
# those months go to the fake platform, which is faster than Kannel.
live_months() {
    days=${DAYS_LIVE:-100}
    went_live=$(date -d "$start - $days days" +%F)
    say "It went live on $went_live. Playing $days days of reports and answers takes a few minutes." \
        "这个县 $went_live 上线。先放完 $days 天的报送和答复，要几分钟。"
    mkdir "$work/staff"
    "$top/tests/demo-months.pl" staff "$work/county" "$work/staff"
    LC_ALL=C awk -v day="$went_live" -v to="$work/before.jsonl" -v later="$work/since.jsonl" '
        match($0, /"recordedtime":"/) && substr($0, RSTART + RLENGTH, 10) >= day { to = later }
        { print >to }' "$work/county/history.jsonl"
    set_clock "$went_live" 08:00
    start_daemon "$work" "http://127.0.0.1:$(cat "$work/sink.port")"
    load_county "$work/before.jsonl" "$work/staff"
    CLOCK_OFF=$work/clock "$top/tests/demo-months.pl" live "$work/since.jsonl" "$went_live" "$start" \
        "${clock[@]}" "$build/shouwang" 2>>"$work/load.log" ||
        die "the months were not played; see $work/load.log" "这几个月没有放完，见 $work/load.log"
    describe_county
    stop_daemon
    start_daemon "$work"
}

describe_county() {
    set -- $(status_of '[.county.household_count, .county.cadre_count, .intake.accepted_count, .intake.rejected_count] | @tsv')
    say "Loaded $1 households, $2 cadres and a year of events: $3 records accepted." \
        "已装入 $1 户、$2 名干部和一年的事件，共收下 $3 条记录。"
    say "$4 bad events were planted. Each was rejected and kept with its reason, for example:" \
        "其中故意埋了 $4 条坏数据，都已拒收并留下原因，例如："
    shouwang event rejected --limit 1000 --format json | jq -r '.items | map(select(.kind.name == "unknown_subject"))[0] | "       " + .detail'
}

publish_live() { # publishes the live day's events, spread evenly over $live_seconds
    lines=$(wc -l <"$work/county/live.jsonl")
    perl -e '$| = 1; my $pause = shift; while (<STDIN>) { print; select undef, undef, undef, $pause }' \
        "$(perl -e 'printf "%.4f", $ARGV[0] / $ARGV[1]' "$live_seconds" "$lines")" \
        <"$work/county/live.jsonl" | shouwang event publish --quiet - >"$work/live.out" 2>&1
}

# Prints the newest alerts of the live day, at most one for each case and each phone.
live_alerts() {
    "$kannel" inbox "$work/kannel" | tail -n +$((family_texts + 1)) | tac |
        awk -F'\t' 'match($2, /编号[0-9]+,回1需帮/) && !cases[substr($2, RSTART, RLENGTH)]++ && !phones[$1]++'
}

live_day() {
    say "Then one live day of events arrives, in $live_seconds seconds. Cadres get alerts and reply:" \
        "然后在 $live_seconds 秒里放完上线后一天的事件。干部收到预警并回复："
    publish_live
    is_sent() { [ "$(status_of '[.gateways[] | .waiting_count + .in_flight_count] | add')" = 0 ]; }
    eventually is_sent
    has_alert() { [ -n "$(live_alerts)" ]; }
    eventually has_alert || die "no alert was sent" "没有发出预警"
    live_alerts >"$work/alerts.txt"
    while [ "$answers" -gt 0 ] && IFS=$'\t' read -r phone text <&3; do
        code=${text##*编号} && code=${code%%,*}
        printf '%s\t%s\n' "$phone" "$text" | print_text
        reply "$code 1" || die "the answer did not count" "回复没有算数"
        answers=$((answers - 1))
    done 3<"$work/alerts.txt"
    set -- $(status_of '[.county.open_case_count, (.gateways[] | select(.name == "sms"), select(.name == "team") | .accepted_count)] | @tsv')
    say "$1 cases are open. $2 text messages went to cadres, and $3 webhooks to work teams." \
        "未结个案 $1 件。给干部发了 $2 条短信，给工作队推送了 $3 条消息。"
}

# ---- the end ------------------------------------------------------------------------------------

show_pages() {
    if [ -z "${KEEP:-}" ]; then
        say "Cadres have a page for their phone, and supervisors a workbench. To open them: KEEP=1 make demo" \
            "干部有手机页面，县专班有工作台。要打开看：KEEP=1 make demo"
        return
    fi
    "$kannel" reply "$work/kannel" 13900139001 我家老伴住院花了五万，想申请救助
    say "Login codes for two supervisors, a township officer, and a cadre who has a case:" \
        "两位县专干、一位乡镇专干和一位手里有事的干部的验证码："
    cadre=$(shouwang case list --limit 100000 --format json |
        jq -r '.items | map(select(.owner)) | min_by(.state.name != "open").owner.id // empty')
    for who in X1 X2 Z-610999100000 $cadre; do
        shouwang staff login-code "$who" || die "no code for $who" "没有 $who 的验证码"
    done
    say "A family applies at /apply, without a login. The workbench lists it under 农户申报." \
        "农户在 /apply 申报，不用登录；报了就出现在工作台的“农户申报”里。"
    again="$build/shouwang --config $SHOUWANG_CONFIG staff login-code X1"
    say "It runs until Ctrl-C. Another code: $again" "按 Ctrl-C 停下。再要一个验证码：$again"
    wait "$daemon"
}

leave() {
    all="$daemon $pids $(cat "$work/kannel/pids" 2>/dev/null)"
    stop_all
    for pid in $all; do
        # Zombies are ignored, because a container may have no init process that reaps them.
        grep -qs '^State:.*[^Z] (' "/proc/$pid/status" && die "process $pid is still running" "进程 $pid 还在运行"
    done
    say "Everything is stopped. The county's database and logs are in $work." \
        "都已停下。县的数据库和日志在 $work。"
}

rm -rf "$work"
mkdir -p "$work/county"
start_gateways
title "1. One family" "一、一户人家"
one_family
make_county
title "2. An invented county with $towns townships and $villages villages" "二、一个虚构的县：$towns 个乡镇，$villages 个村"
if [ -n "${KEEP:-}" ]; then
    live_months
else
    start_daemon "$work"
    load_county "$work/county/history.jsonl"
    describe_county
fi
live_day
title "3. The web pages" "三、网页"
show_pages
leave
