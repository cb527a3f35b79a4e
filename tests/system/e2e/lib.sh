# lib.sh - helpers for end-to-end tests: TAP output, and a private daemon in a temporary folder on
# free ports of 127.0.0.1. Sourced by *.t. All started processes are stopped when the test ends.
set -u
top=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
rule_folder=$top/rules
overlay=
build=${SHOUWANG_BUILD:-$top/build}
work=$(mktemp -d "${TMPDIR:-/tmp}/shouwang-e2e-XXXXXX")
PATH=$PATH:/usr/sbin
export LC_ALL=C.UTF-8 SHOUWANG_CONFIG="$work/shouwang.yaml"
unset LANGUAGE LANG NOTIFY_SOCKET WATCHDOG_USEC
RANDOM=${SEED:-1}
count=0
failed=0
pids=""
servers=""
store=$work/data/shouwang.db # what db() reads
. "$top/tests/system/e2e/wait.sh"
# In a test, but not in a benchmark, the programs copy their responses to a file for done_testing.
[[ $0 != *.t ]] || { export SHOUWANG_TEST_RESPONSES=$work/responses && : >"$work/responses"; }
responses_for_suite=${LEAVE_RESPONSES_AT:-} # see tests/tap
unset LEAVE_RESPONSES_AT

finish() {
    status=$?
    # Signal only our own children: the number of one that has ended may be another test's by now.
    for pid in $pids; do ! grep -qs "^PPid:.$$\$" "/proc/$pid/status" || kill "$pid" 2>/dev/null; done
    for pid in $pids; do wait "$pid" 2>/dev/null; done
    [ -x "$top/tests/system/e2e/kannel.sh" ] && [ -d "$work/kannel" ] &&
        "$top/tests/system/e2e/kannel.sh" stop "$work/kannel"
    if [ $failed -ne 0 ] || [ $status -ne 0 ]; then
        for log in "$work"/*.log; do
            [ -s "$log" ] && { echo "# --- $(basename "$log")"; tail -30 "$log" | sed 's/^/# /'; }
        done
    fi
    for pg in $servers; do postgres remove; done
    rm -rf "$work"
    exit $((failed || status))
}
at_exit finish
trap 'exit 1' INT TERM

ok() { # ok STATUS NAME
    count=$((count + 1))
    if [ "$1" -eq 0 ]; then
        echo "ok $count - $2"
    else
        echo "not ok $count - $2"
        failed=1
    fi
}

is() { # is GOT WANT NAME
    if [ "$1" = "$2" ]; then
        ok 0 "$3"
    else
        ok 1 "$3"
        printf '#  got %s\n# want %s\n' "$1" "$2"
    fi
}

like() { # like TEXT SUBSTRING NAME
    case $1 in
    *"$2"*) ok 0 "$3" ;;
    *) ok 1 "$3"; printf '%s\n' "$1" | sed 's/^/#  got /'; echo "# want …$2…" ;;
    esac
}

run_test() { # run_test TEST [ARG…]: runs another test as one check
    SHOUWANG_BUILD=$build "$top/tests/tap" "$@" | sed -n 's/^not ok\|^Bail out/# &/p'
    ok "${PIPESTATUS[0]}" "$*"
}

# LD_PRELOAD cannot name a path with a space, so it uses a copy of the library, if that was built.
[ ! -e "$build/tests/system/e2e/clock.so" ] || cp "$build/tests/system/e2e/clock.so" "$work"
# Loads clock.so into every program that this shell starts from now on, and lets it come before ASan.
preload_clock() {
    export LD_PRELOAD=$work/clock.so ASAN_OPTIONS=verify_asan_link_order=0:${ASAN_OPTIONS:-}
}

# These tests always begin on the same Tuesday morning, and so does `date` in them. Only the shell's
# own $EPOCHSECONDS keeps the real time. The other folders run software whose clock cannot be shifted.
case $(realpath "$0") in */tests/system/e2e/* | */tests/system/crash/* | */tests/system/postgres/* | */tests/measure/bench/load)
    export CLOCK_SHIFT=$(($(date -d "2026-12-15 10:00 +0800" +%s) - $(CLOCK_SHIFT=0 date +%s)))
    preload_clock
esac

# Runs date in the county's time zone; the machine's date may differ.
county_date() { TZ=Asia/Shanghai date "$@"; }

check_responses() { SHOUWANG_BUILD=$build "$top/tests/system/contract/responses" "$@" 2>&1; }
done_testing() {
    if [ -e "$work/responses" ] && [ -n "$responses_for_suite" ]; then
        cp "$work/responses" "$responses_for_suite" || failed=1
    elif [ -e "$work/responses" ]; then
        check_responses "$work/responses" "$0" | sed 's/^/# /'
        ok "${PIPESTATUS[0]}" "every response matches the OpenAPI document"
    fi
    echo "1..$count"
}
is_sanitized() { grep -q __asan_init "$build/shouwangd"; } # checks whether the build has ASan
skip_all() { echo "1..0 # SKIP $1"; exit 0; }

# jq 1.6 takes ten times as long to start as gojq. Unlike jq, gojq sorts the keys of an object.
jq() { gojq "$@"; }

free_ports() { "$top/tests/system/e2e/free-ports" "$1"; } # one per line

# wait_for COMMAND…: repeats the command until it succeeds. A timeout fails the test.
wait_for() {
    eventually "$@" || { failed=1; return 1; }
}

prints() { [ "$("${@:2}")" = "$1" ]; } # prints WANT COMMAND…
becomes() { # becomes WANT NAME COMMAND…: checks that the command eventually prints WANT
    if wait_for prints "$1" "${@:3}"; then ok 0 "$2"; else is "$("${@:3}")" "$1" "$2"; fi
}

# Waits for the next second, so that timestamps with whole seconds are ordered.
wait_for_next_second() {
    is_later() { [ "$EPOCHSECONDS" -gt "$1" ]; }
    wait_for is_later "$EPOCHSECONDS"
}

# write_config: writes the configuration. $gateways (YAML, indented by two) becomes the gateways:
# section. If TEST_POSTGRES names the folder of a server, the county is stored there.
write_config() {
    set -- $(free_ports 2)
    router_port=$1
    http_port=$2
    rm -rf "$work/rules"
    cp -rL "$rule_folder" "$work/rules"
    # The quarterly question would add a case to every village of a test whose clock moves.
    [ ! -e "$work/rules/reported.yaml" ] || sed -i '/survey_months:/s/value: 3,/value: unset,/' "$work/rules/reported.yaml"
    [ -z "$overlay" ] || cp -r "$overlay"/. "$work/rules"
    mkdir -p "$work/data"
    cat >"$SHOUWANG_CONFIG" <<END
data: data
rules: rules
intake: {allow_plain: true, router: ["tcp://127.0.0.1:$router_port"], pub: ["ipc://$work/said"]}
http: {listen: "127.0.0.1:$http_port"}
gateways:
${gateways:-"  {}"}
END
    [ -z "${TEST_POSTGRES:-}" ] || { pg=$TEST_POSTGRES && use_postgres "c$http_port$RANDOM"; }
}

# Makes write_config lay three files over the shipped rules. Bills of 5000 yuan in a year then make
# a household orange, and texts go out at once. A comment after the call says why the test needs that.
use_overlay() { overlay=$top/tests/data/overlay; }

start_postgres() { # start_postgres [SETTING…]: starts a throw-away server, and sets $pg to its folder
    pg=$("$top/tests/system/postgres/server.sh" new "$@") || exit 1
    servers="$servers $pg"
}
postgres() { "$top/tests/system/postgres/server.sh" "$1" "$pg" "${@:2}"; } # postgres sql|stop|start [ARG…]
use_postgres() { # use_postgres ROLE [TAKEOVER_SECONDS]: creates a schema, and configures it
    local url="$(postgres county "$1")?connect_timeout=$patience"
    store=$url#$pg/password
    sed -i "1i database: {url: \"$url\", password_file: $pg/password, takeover_seconds: ${2:-$patience}}" \
        "$SHOUWANG_CONFIG"
}

# clock SECONDS: shifts the clock of the daemon and the CLI, even while they run (see clock.c).
clock() { perl -e 'print pack("q", $ARGV[0])' -- "$1" | dd of="$work/off" conv=notrunc status=none; }
advance() { clock $(($(od -An -td8 -N8 "$work/off") + $1)); } # advance SECONDS: shifts it further
# in_time COMMAND…: lets ten minutes pass unless the command succeeds. For `wait_for in_time COMMAND…`.
in_time() { "$@" || { advance 600 && sleep 0.6 && false; }; }
# leap SECONDS: makes the wall clock wrong by that much. Unlike `clock`, it leaves the uptime alone.
leap() { perl -e 'print pack("q", $ARGV[0])' -- "$1" | dd of="$work/off" bs=8 seek=1 conv=notrunc status=none; }
clock_at() { clock $(($(date -d "$1 +0800" +%s) - $(date +%s))); } # clock_at "2026-11-23 08:00": county time
run() { # run PROGRAM…: execs the program, with the shifted clock if one is set
    [ ! -e "$work/off" ] || { preload_clock && export CLOCK_OFF=$work/off; }
    exec "$@"
}

preload_in_daemon() { # preload_in_daemon LIBRARY: makes start_daemon load a library of this folder
    cp "$build/tests/system/e2e/$1" "$work"
    daemon=$work/preloading
    printf '#!/bin/sh\nLD_PRELOAD="$LD_PRELOAD %s" exec "%s" "$@"\n' "$work/$1" "$build/shouwangd" >"$daemon"
    chmod +x "$daemon"
}

# http_get PATH: prints the daemon's answer, and fails unless its status is 200. It is for polling,
# since curl takes several times as long to start.
http_get() (
    exec 2>/dev/null 3<>"/dev/tcp/127.0.0.1/$http_port" &&
        printf 'GET %s HTTP/1.0\r\nHost: 127.0.0.1:%s\r\n\r\n' "$1" "$http_port" >&3 &&
        read -r _ status _ <&3 && [ "$status" = 200 ] && exec sed '1,/^\r$/d' <&3
)

start_daemon() { # logs to $work/daemon.log
    run "${daemon:-$build/shouwangd}" --config "$SHOUWANG_CONFIG" 2>>"$work/daemon.log" &
    daemon_pid=$!
    pids="$pids $daemon_pid"
    is_up_or_ended() { http_get "${up:-/-/ready}" || has_ended "$daemon_pid"; }
    wait_for is_up_or_ended && ! has_ended "$daemon_pid"
}

stop_daemon() { # stop_daemon [SIGNAL]: returns the daemon's exit status
    kill -"${1:-TERM}" "$daemon_pid"
    wait "$daemon_pid" 2>/dev/null
    daemon_status=$?
}

shouwang() { (run "$build/shouwang" "$@"); }
items() { # items COMMAND…: prints each row of a list as one line of JSON
    shouwang "$@" --format json | jq -c '.items[]'
    return "${PIPESTATUS[0]}"
}
# warnings_of COMMAND: runs an operator's checks with that tool, and prints the lines that warn. The
# calendar is left out, because it ages by itself.
warnings_of() {
    local check
    for check in status "config check" "rules check" "rules reload" "feed list"; do
        # shellcheck disable=SC2086
        "$1" $check 2>&1 || echo "$check fails"
    done | grep -E 'warning|error|fails$|silent|until|example|CANNOT|NOT |NONE|FAULT|UNUSED| yes ' | grep -v calendar.yaml
}
status_of() { http_get /api/v1/status | jq -r "$1"; } # status_of .path
# control CURL-ARGUMENT…: calls the control socket, and asks again while curl prints only the progress
# of a slow worker. A caller that sends the body elsewhere with -o has to wait by itself.
control() {
    local answer='{"percent":'
    while [[ $answer = '{"percent":'* ]]; do
        answer=$(curl -s --unix-socket "$work/data/control" "$@"; echo ".$?")
    done
    printf %s "${answer%.*}" # curl's output is before the last dot, and its exit status after it
    return "${answer##*.}"
}
in_url() { # in_url dlr|mo: prints the callback URL of gateway sms for delivery reports or replies
    token=$(shouwang gateway setup | sed -n 's,^get-url = .*/in/sms/mo/\([^?]*\).*,\1,p')
    echo "http://127.0.0.1:$http_port/in/sms/$1/$token"
}
call_in() { curl -fs "$(in_url "$1")?$2" >/dev/null; } # call_in dlr|mo QUERY
sqlite3() { command sqlite3 -cmd ".timeout ${patience}000" "$@"; } # waits for the daemon's locks
sql() { "$build/tests/system/e2e/sql" "$1" "$work/data/shouwang.key" "${@:2}"; } # sql read|write|dump DATABASE [SQL]
db() { sql read "$store" "$1"; }
files_with() { # files_with REGEX: lists the data files that contain it, also in an encrypted column
    grep -rlaE "$1" "$work/data"
    if sql dump "$store" | grep -aE "$1" >/dev/null; then echo "$work/data/shouwang.db"; fi
}
change_db() { sql write "$work/data/shouwang.db" "$1"; }

start_sink() { # starts a fake gateway on $sink_port that logs requests to $work/sink.jsonl
    : >"$work/sink.jsonl"
    "$build/tests/system/e2e/sink" "$work/sink.jsonl" >"$work/sink.port" 2>"$work/sink.log" &
    pids="$pids $!"
    wait_for test -s "$work/sink.port" || { echo "Bail out! the fake gateway has not started" && exit 1; }
    sink_port=$(cat "$work/sink.port")
}
sink_mode() { curl -fs "http://127.0.0.1:$sink_port/mode?name=$1&mode=$2" >/dev/null; }

# Starts Kannel with fake phones, and the daemon with Kannel as its SMS gateway. Call after
# write_config.
start_with_kannel() { # start_with_kannel [YAML OF FURTHER GATEWAYS]
    eval "$("$top/tests/system/e2e/kannel.sh" start "$work/kannel")"
    [ -n "${KANNEL_SEND:-}" ] || return
    (umask 077 && echo "$KANNEL_PASSWORD" >"$work/password")
    sed -i '/^gateways:/,$d' "$SHOUWANG_CONFIG"
    cat >>"$SHOUWANG_CONFIG" <<END
gateways:
  sms:
    profile: kannel
    params: {base: "$KANNEL_SEND", username: "$KANNEL_USER", sender: "$KANNEL_SENDER", our_base: "http://127.0.0.1:$http_port"}
    secrets: {password_file: password}
${1:-}
END
    start_daemon && "$top/tests/system/e2e/kannel.sh" setup "$work/kannel" "$(shouwang gateway setup)"
}
inbox() { "$top/tests/system/e2e/kannel.sh" inbox "$work/kannel" | grep "^$1" | cut -f2; } # inbox PHONE
# has_text PHONE SUBSTRING
has_text() { inbox "$1" | grep -q -F "$2"; }

# Confirms the newest upload, and waits until it is imported.
confirm_upload() {
    local upload
    upload=$(items upload list | jq -r .upload | head -1)
    shouwang upload confirm "$upload" >/dev/null 2>&1 && wait_for prints "done" upload_state "$upload"
}
upload_state() { shouwang upload show "$1" --format json | jq -r .state.name; }

# one_text_per_alert RULE_FOLDER: switches bundling and the ladders off. Each alert then has its own
# text, which is committed with its event, and no further text depends on how long a test takes.
one_text_per_alert() {
    sed -i '/^group:/d; /^ *unacknowledged:$/,/^$/c\  unacknowledged: {emergency: [], red: []}' "$1/system/messages.yaml"
}

# Creates a tiny county: two households, two cadres, and a team with a group chat.
small_county() {
    mkdir -p "$work/county"
    cat >"$work/county/areas.csv" <<END
code,name,parent
610999000000,平川县,
610999101000,大溪镇,610999000000
610999101201,石桥村,610999101000
END
    cat >"$work/county/households.csv" <<END
id,area,name,kind,members_n,income_12m,house_lived
H100421,610999101201,张三,unstable,4,60000,true
H100422,610999101201,李四,none,3,60000,true
END
    printf 'id,household,name\nP1,H100421,张三\nP2,H100422,李四\n' >"$work/county/persons.csv"
    cat >"$work/county/cadres.csv" <<END
id,name,phone
C1,王干部,13800138001
C2,赵队长,13800138002
END
    printf 'id,name,leader,gateway\nT1,石桥村工作队,C2,team\n' >"$work/county/teams.csv"
    cat >"$work/county/assignments.csv" <<END
id,household,area,cadre,team,from,until
A1,H100421,,C1,,2026-01-01,
A2,H100422,,C1,,2026-01-01,
A3,,610999101201,,T1,2026-01-01,
END
}

event() { # event ID TYPE SUBJECT DATA [MORE]: prints one CloudEvent
    printf '{"specversion":"1.0","id":"%s","source":"e2e","type":"%s","subject":"%s","data":%s%s}\n' \
        "$1" "$2" "$3" "$4" "${5:-}"
}

# ---- a large county ------------------------------------------------------------------------------

# big_county HOUSEHOLDS: generates a county to import, with the clock at ten in the morning.
big_county() {
    "$build/tests/data/county/county" --seed 9 --households "$1" --days 30 --start "$(county_date +%F)" "$work/county"
    start_sink
    echo pw >"$work/password"
    chmod 600 "$work/password"
    gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}
  team: {profile: standard-webhooks, params: {url: \"http://127.0.0.1:$sink_port/as/team\"}, secrets: {secret: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw}}"
    write_config
    clock $(($(date -d "$(county_date +%F) 10:00 +0800" +%s) - $(date +%s)))
}

# Counts the cases that have no message, no deferred message and no note that they lack an owner.
unnotified() {
    db "select count(*) from cases c where origin = 'alert' and not exists
        (select 1 from step where number = c.number and kind in ('message', 'deferred', 'no_owner'))"
}
all_notified() { # every village gets a case, so zero open cases means not finished
    [ "$(status_of '.county | .open_case_count == 0 or .is_evaluating')$(unnotified)" = false0 ]
}

# Polls the health endpoint in the background and records the gaps between answers. ask_health
# checks them.
watch_health() {
    while http_get /-/healthy >/dev/null; do
        now=${EPOCHREALTIME/./}
        echo $(((now - ${last:-$now}) / 1000)) >>"$work/silences"
        last=$now
        sleep 0.1
    done &
    health_pid=$!
    pids="$pids $!"
}
ask_health() { # the limit is systemd's watchdog; the benchmarks measure the real pauses
    wait_for test -s "$work/silences"
    silence=$(sort -n "$work/silences" | tail -1)
    ! has_ended "$health_pid" && [ "$silence" -lt 60000 ]
    ok $? "the service answers all the while"
    awk -v ms="$silence" '/VmHWM/ { print "# silent for at most " ms " ms, up to " int($2 / 1024) " MiB of memory" }' \
        "/proc/$daemon_pid/status"
    : >"$work/silences"
}
