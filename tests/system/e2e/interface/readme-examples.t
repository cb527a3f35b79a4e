#!/bin/bash
# Runs the examples of the README and of the manual's first chapter against the script of `make run`,
# as they are printed, apart from the ports. Then restarts it, and gives it good and bad registers.
. "$(dirname "$0")/../lib.sh"
unset SHOUWANG_CONFIG REGISTER
read -r HTTP_PORT PAGES_PORT ZMQ_PORT <<<"$(free_ports 3 | xargs)"
export HTTP_PORT PAGES_PORT ZMQ_PORT no_proxy=127.0.0.1
readme=$top/README.md screen=$work/screen.log
cadre=13800138001 leader=13800138002

checkout="$work/a checkout whose path is longer than that of a socket/$(printf %060d 0)"
mkdir -p "$checkout/build"
ln -s "$build/shouwang" "$build/shouwangd" "$checkout/build"
cd "$checkout" || exit 1

block() { # block FILE LANGUAGE N: prints the Nth code block of that language
    awk -v fence="\`\`\`$2" -v n="$3" '/^```$/ { on = 0 } on; $0 == fence { on = ++seen == n }' "$1" |
        sed "s/:7490/:$HTTP_PORT/; s/:7492/:$ZMQ_PORT/"
}
type_in() { # type_in FILE N [LANGUAGE]
    block "$1" "${3:-sh}" "$2" >"$work/typed.sh"
    [ -s "$work/typed.sh" ] && timeout "$patience" bash -e "$work/typed.sh" >"$work/typed.log" 2>&1
    ok $? "${1##*/}: example $2 runs"
}
is_shown() { # is_shown N: checks that the screen has each line of the README's Nth output
    local line pattern
    while IFS= read -r line; do
        pattern=$(sed 's/[][\.*^$]/\\&/g; s/…/.*/g' <<<"$line")
        grep -qx "$pattern" "$screen" || return 1
    done <<<"$(block "$readme" text "$1" | grep . || echo no such block)"
}
has_text() { grep -A1 "^SMS to .* $1\$" "$screen" | grep -q "$2"; } # has_text PHONE PATTERN
are_alerted() { has_text "$1" "橙色.*$2" && has_text $leader "橙色.*$2"; } # are_alerted CADRE PATTERN
check() { wait_for "${@:2}"; ok $? "$1"; } # check NAME COMMAND…
county() { (run build/run/shouwang "$@"); }
count() { county "$1" list --format json | jq '.items | length'; }

make_run() { # make_run [REGISTER]: returns once it runs or has ended
    : >"$screen"
    REGISTER=${1:-} run "$top/tests/demo/trial" build >>"$screen" 2>&1 &
    trial=$!
    pids="$pids $trial"
    has_settled() { grep -q 'Ctrl-C stops' "$screen" || has_ended $trial; }
    wait_for has_settled
}
press_ctrl_c() { kill -INT $trial && wait $trial; }
log_in() { # log_in PHONE CODE: prints the status of the workbench
    curl -s -o /dev/null -c "$work/cookies" -d "phone=$1&code=$2" "http://127.0.0.1:$PAGES_PORT/login"
    curl -s -o /dev/null -b "$work/cookies" -w '%{http_code} ' "http://127.0.0.1:$PAGES_PORT/workbench"
}

# ---- the sample county, on a Saturday night ------------------------------------------------------
clock_at "2026-12-19 23:00"
make_run
is "$(grep -m2 -oP 'phone \K\d+  code \d+' "$screen" | while read -r phone _ code; do log_in "$phone" "$code"; done)" \
    "200 200 " "two officers log in with the printed codes"
type_in "$readme" 1
check "the bill reaches cadre, team and group chat at night" is_shown 1
type_in "$readme" 2
check "the hail is orange, and the job loss waits for the morning" is_shown 2
check "the hail reaches cadre and team" are_alerted $cadre 李四
has_text $cadre 王五
is $? 1 "the job loss has not been sent"
type_in "$readme" 3
check "the new rule makes the job loss orange" is_shown 3
check "and it reaches cadre and team" are_alerted $cadre 王五
like "$( (run "$top/tests/demo/trial" build) 2>&1)" "already running" "a second trial is refused"
press_ctrl_c
is "$? $(curl -s -o /dev/null -w '%{http_code}' "http://127.0.0.1:$HTTP_PORT/-/healthy")" "0 000" "Ctrl-C stops the daemon too"

# ---- a bad register, and a restart by day --------------------------------------------------------
clock_at "2026-12-21 10:00"
printf '户编号,户主姓名,村\nH1,马有田,上河村\n' >bad.csv
make_run bad.csv
wait $trial
is $? 1 "a register without townships is refused"
like "$(cat "$screen")" "bad.csv:2: 上河村 is not in the register; name its township too" "with its line and the remedy"
echo '# edited' >>build/run/rules/params.yaml
make_run
is "$(count household) $(count case)" "20 3" "the earlier county is still there"
is "$(tail -qn1 build/run/rules/params.yaml; county rules list | grep -c job_lost)" $'# edited\n1' "with the edited rules"
type_in "$top/daemon/manual/try/demo.md" 1 bash
check "the manual's bill reaches cadre and team" are_alerted $cadre 何永发
check "and so does its hail" are_alerted $cadre 罗玉珍
press_ctrl_c

# ---- the README's own register, as WPS saves it ---------------------------------------------------
block "$readme" csv 1 | sed 's/$/\r/' | iconv -t GB18030 >my.csv
make_run my.csv
is "$(count household) $(count case)" "3 0" "another register starts a new county"
type_in "$readme" 1
type_in "$readme" 2
for cause in 马有田，看病 高秀英，受灾 林建国，没了工作; do
    check "the sample staff are alerted: $cause" are_alerted $cadre $cause
done
press_ctrl_c

{ block "$readme" csv 1 | sed '1s/$/,帮扶责任人,联系电话/; 1!s/$/,,/'; echo H11,宋小兰,高坪乡,东沟村,3,30000,钱干部,13900000201; } >my.csv
echo H12,无村户,高坪乡,,2,20000,, >>my.csv
make_run my.csv
is "$(count household) $(count case)" "4 3" "an edited register updates the county, apart from a refused row"
type_in "$top/daemon/manual/try/demo.md" 1 bash
check "a cadre whom the file names is alerted, with the sample team" are_alerted 13900000201 宋小兰
press_ctrl_c
done_testing
