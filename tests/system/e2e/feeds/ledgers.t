#!/bin/bash
# Draws hospitals' true ledgers, sends them through every route with mishaps, and compares each
# family's costs with the truth. ledgers/main.py does that, and this script runs its daemon.
#
# LEDGERS sets how many ledgers are drawn from SEED, and SHOWN how many failures each check prints.
# ROUTE keeps only the routes whose names begin with it. If UPGRADE_FROM names the build folder in a
# checkout of an older release, that release and its rules take the first part of each ledger.
. "$(dirname "$0")/../lib.sh"
today=$build
[ -z "${UPGRADE_FROM:-}" ] || build=$(realpath "$UPGRADE_FROM") rule_folder=$(realpath "$UPGRADE_FROM/../rules")
cd "$work" || exit 1
unset SHOUWANG_TEST_RESPONSES && rm responses # thousands of responses of one shape

write_config
layout() { printf '%s\n' "layout: $2" "${@:3}" >"rules/feeds/$1.yaml"; } # layout NAME BASE LINE…
bills=医保局-国家平台
layout stated $bills 'messages: {where: {header: via, is: stated}}' 'stated: at'
layout numbered $bills 'messages: {where: {header: via, is: [sequence, restarted]}, sequence: n, numbered_by: via}'
layout plain $bills 'messages: {where: {header: via, is: plain}}'
layout capture $bills 'messages: {envelope: debezium, table: bills}'
layout list-capture 民政局-低保 'messages: {envelope: debezium, table: entries}' 'key: [id]'
cat >rules/feeds/keyless.yaml <<'END'
feed: 医保局
event: medical.bill
subject: {idno: CERTNO}
time: SETL_TIME
fields: {self_paid: {header: PSN_PAY, unit: 元}, total: {header: MEDFEE_SUMAMT, unit: 元}}
ignore: ["*"]
END
cat >rules/covered.yaml <<'END'
rules:
  - {rule: covered, label: 低保人数, category: housing, score: 0.01, sms: 低保人数, message: 低保人数,
     when: 'dibao.listed.within(days(365)).sum(covered) > 0'}
END

small_county
echo XQ,秦主任,13800138077 >>county/cadres.csv
printf '%s\n' id,name,leader,role T1,石桥村工作队,C2, TQ,县专班,XQ,county >county/teams.csv
echo AQ,,610999000000,,TQ,2026-01-01, >>county/assignments.csv
clock_at "2026-12-15 10:00"
start_daemon && shouwang event import --quiet county 2>setup.log || exit 1

# The program prints one request on each line. After those that change the daemon, it waits to be
# sent the path of the CLI.
mkfifo replies && exec 4<>replies
reply() { echo "$build/shouwang" >&4; }
is_finished=1
while read -r request rest; do
    case $request in
    begin) reply ;;
    upgrade) stop_daemon && build=$today && start_daemon || exit 1; reply ;;
    restart) stop_daemon KILL; rm -f data/*snap*; start_daemon || exit 1; reply ;;
    wait) advance "$rest"; reply ;;
    check) ok "${rest%% *}" "${rest#* }" ;;
    end) is_finished=0 ;;
    *) echo "# ${rest#|}" ;;
    esac
done < <(run python3 -Bu "$top/tests/system/e2e/feeds/ledgers/main.py" "${SEED:-1}" "${LEDGERS:-600}" <&4)
ok $is_finished "all ledgers are played"

shouwang db verify >verify.log 2>&1
ok $? "the log gives the same state"
done_testing
