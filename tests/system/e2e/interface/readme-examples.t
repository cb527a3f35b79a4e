#!/bin/bash
# Runs the examples of the README, the trial's guide and the manual's first chapter against the script
# of `make run`, as they are printed, apart from the ports. Then restarts it, and gives it good and bad
# registers and configurations.
. "$(dirname "$0")/../lib.sh"
unset SHOUWANG_CONFIG REGISTER TRIAL_DIR LISTEN
read -r HTTP_PORT PAGES_PORT GATEWAY_PORT hook_port <<<"$(free_ports 4 | xargs)"
export HTTP_PORT PAGES_PORT GATEWAY_PORT no_proxy=127.0.0.1 HOME=$work
readme=$top/README.md guide=$top/daemon/doc/guide/trial.md screen=$work/screen.log
cadre=13800138001 leader=13800138002

checkout="$work/a checkout whose path is longer than that of a socket/$(printf %060d 0)"
mkdir -p "$checkout/build"
ln -s "$build/shouwang" "$build/shouwangd" "$checkout/build"
cd "$checkout" || exit 1

block() { # block FILE LANGUAGE N: prints the Nth code block of that language
    awk -v fence="\`\`\`$2" -v n="$3" '/^```$/ { on = 0 } on; $0 == fence { on = ++seen == n }' "$1" |
        sed "s/:7490/:$HTTP_PORT/; s/\b9000\b/$hook_port/"
}
type_in() { # type_in FILE N [LANGUAGE]
    block "$1" "${3:-sh}" "$2" >"$work/typed.sh"
    [ -s "$work/typed.sh" ] && (run timeout "$patience" bash -e "$work/typed.sh") >"$work/typed.log" 2>&1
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
log_in() { # log_in PHONE: asks for a code, enters it, and prints the status of the workbench
    local browser=(curl -s -o /dev/null -b "$work/cookies$1" -c "$work/cookies$1") pages=http://127.0.0.1:$PAGES_PORT
    "${browser[@]}" "$pages/login"
    "${browser[@]}" -d "phone=$1" "$pages/login"
    wait_for has_text "$1" 验证码
    "${browser[@]}" -d "phone=$1&code=$(grep -A1 " $1\$" "$screen" | grep 验证码 | grep -oP '\d{6,}')" "$pages/login"
    "${browser[@]}" -w '%{http_code} ' "$pages/workbench"
}
# Prints the TCP addresses on which the daemon listens, as /proc/net/tcp writes them.
listening() {
    local pid inodes
    pid=$(grep -oP 'msg="ready".* pid=\K\d+' build/run/daemon.log)
    inodes=$(readlink /proc/"$pid"/fd/* | grep -oP 'socket:\[\K\d+' | paste -sd'|')
    awk -v inodes="^($inodes)\$" '$4 == "0A" && $10 ~ inodes { print $2 }' /proc/net/tcp* | sort | xargs
}

# ---- the sample county, on a Saturday night ------------------------------------------------------
clock_at "2026-12-19 23:00"
make_run
is "$(grep 'level=\(warn\|error\)\|warning\|state=failed\|refused=[1-9]\|not connected' build/run/daemon.log)" "" \
    "the trial starts without a warning in its log"
is "$(warnings_of county)" "" "or in the output of its commands"
is "$(stat -c %a build/run) $(listening)" "700 $(printf '0100007F:%04X\n' "$HTTP_PORT" "$PAGES_PORT" | sort | xargs)" \
    "its sockets are private, and only the ports with a token or a login are open"
is "$(for phone in $(grep Workbench "$screen" | grep -oP '\d{11}'); do log_in "$phone"; done)" \
    "200 200 " "two officers log in with the codes of their texts"
type_in "$readme" 1
check "the bill reaches cadre, team and group chat at night" is_shown 1
check "the team's text is the alert too" are_alerted $cadre 张三
type_in "$readme" 2
check "the cadre's answer is confirmed" has_text $cadre '已记下：编号100.*需帮扶'
like "$( (run build/run/reply 13900000000 100 3))" "no phone of the staff" "a stranger's answer is pointed out"
type_in "$readme" 3
check "the collapse that nobody acknowledges climbs to the township" grep -q "^Call to .* 13800138004\$" "$screen"
(run build/run/reply --key "$(grep -m 1 -oP 'reply --key \K.*' "$screen")")
is "$(county case list --format json | jq '[.items[] | select(.acknowledged_at)] | length')" 1 "the printed command presses a call's key"
county watch --since 10m --once | cut -c22- >"$work/watched"
is "$(block "$readme" console 1 | sed 1d | cut -c11- | while IFS= read -r line; do
    grep -qF "${line%…}" "$work/watched" || { echo "$line" && cat "$work/watched"; }
done)" "" "watch prints the README's lines"
county status >/dev/null
ok $? "a publisher that has come and gone is no fault"
block "$guide" sh 1 | sed '1d; $d' >"$work/hook.py"
/usr/bin/python3 "$work/hook.py" >>"$screen" 2>/dev/null &
pids="$pids $!"
wait_for curl -s -o /dev/null "127.0.0.1:$hook_port"
type_in "$readme" 4
check "the new rule makes a lost job orange for cadre and team" are_alerted $cadre 王五
check "in the words that the README shows, and the user's webhook hears of it" is_shown 2
echo '{"specversion":"1.0","id":"small","source":"trial","type":"medical.bill","subject":"person/H7","data":{"self_paid":8000}}' |
    county event publish - >/dev/null 2>&1
check "the trial says that a yellow case's texts wait for the morning" grep -q 'Case 103 is yellow. Texts wait (morning)' "$screen"
like "$( (run "$top/tests/demo/trial" build) 2>&1)" "already running" "a second trial is refused"
cp build/run/rules/work.yaml "build/run/rules/work (2).yaml"
like "$(county rules reload 2>&1)" "work (2).yaml; rename the newer one, or if its file is a copy" "a stray copy of a file is named"
rm "build/run/rules/work (2).yaml"
sed -i '/^  orange_line:/s/value: 60/value: 95/' build/run/rules/levels.yaml
county rules reload >/dev/null 2>&1
like "$(county explain H1)" "which lasts until the rule's" "a family just below a raised line is explained"
county rules rollback --by 王芳 --reason 改错了 >/dev/null 2>&1
is "$? $(grep -c '^  orange_line:.*value: 60' build/run/rules/levels.yaml)" "0 1" "the rules of a running trial can be rolled back"
cp -r build/run/rules "$work/quiet" && grep '^quiet:' "$top/daemon/doc/guide/rules.md" >>"$work/quiet/local.yaml"
like "$(county rules diff "$work/quiet" 2>&1)" "quiet.from：22:00" "the guide's quiet hours fit the trial"
cmp "$top/rules/README.md" build/run/rules/README.md
ok $? "and their folder has its README"
press_ctrl_c
is "$? $(curl -s -o /dev/null -w '%{http_code}' "http://127.0.0.1:$HTTP_PORT/-/healthy")" "0 000" "Ctrl-C stops the daemon too"
like "$(build/run/reply $cadre 100 1 2>&1)" 'Is `make run` running' "a reply to a stopped trial says so"

# ---- a configuration that cannot be used ---------------------------------------------------------
cp build/run/shouwang.yaml edited.yaml
echo 'gatways: {}' >>build/run/shouwang.yaml
make_run
like "$(cat "$screen")" "shouwang.yaml:$(wc -l <build/run/shouwang.yaml):1: error: " "a mistake in the configuration is reported with its line"
cp edited.yaml build/run/shouwang.yaml
HTTP_PORT=$hook_port make_run
like "$(cat "$screen")" "change $HTTP_PORT in build/run/shouwang.yaml" "another port has to go into the configuration"

mkdir -p project/data && touch project/data/mine
TRIAL_DIR=project make_run
is "$(grep -c 'holds files that are not' "$screen") $(ls project/data)" "1 mine" "a folder of other files is left alone"

# ---- a bad register, and a restart by day --------------------------------------------------------
clock_at "2026-12-21 10:00"
printf '户编号,户主姓名,村,年收入\nH1,马有田,上河村,30000\n' >bad.csv
make_run bad.csv
wait $trial
is $? 1 "a register without townships is refused"
like "$(cat "$screen")" "bad.csv:2: 上河村 is not in the register; name its township too" "with its line and the remedy"
echo '# edited' >>build/run/rules/levels.yaml
rm build/run/rules/feeds/残联.yaml
make_run
is "$(count household) $(count case)" "20 4" "the earlier county is still there"
is "$(tail -qn1 build/run/rules/levels.yaml; county rules show job_lost | grep -c "^【")" $'# edited\n1' "with the edited rules"
cmp edited.yaml build/run/shouwang.yaml && [ ! -e build/run/rules/feeds/残联.yaml ]
ok $? "the edited configuration, and without the deleted file"
type_in "$top/daemon/doc/manual/try/demo.md" 1 bash
check "the manual's bill reaches cadre and team" are_alerted $cadre 何永发
check "and so does its hail" are_alerted $cadre 罗玉珍
press_ctrl_c

# ---- the guide's own register, as WPS saves it ----------------------------------------------------
block "$guide" csv 1 | sed 's/$/\r/' | iconv -t GB18030 >my.csv
make_run my.csv
is "$(count household) $(count case)" "2 0" "another register starts a new county"
type_in "$readme" 1
block "$readme" sh 4 | grep '^{' | county event publish - >/dev/null 2>&1
for cause in 马有田，看病 林建国; do
    check "the sample staff are alerted: $cause" are_alerted $cadre $cause
done
press_ctrl_c

{ block "$guide" csv 1 | sed '1s/.*/户编号,户主姓名,县,乡镇,村,家庭人口,年收入,帮扶责任人,联系电话/; 1!s/$/,,/'; echo H11,宋小兰,平川县,高坪乡,东沟村,3,30000,钱干部,13800138003; } >my.csv
echo H12,无村户,平川县,高坪乡,,2,20000,, >>my.csv
make_run my.csv
is "$(count household) $(count case)" "3 2" "an edited register updates the county, apart from a refused row"
type_in "$top/daemon/doc/manual/try/demo.md" 1 bash
check "a cadre whom the file names, even with a sample's phone, is alerted with the sample team" are_alerted 13800138003 宋小兰
press_ctrl_c
done_testing
