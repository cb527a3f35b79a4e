#!/bin/bash
# Checks that a restore says what has to be repeated, and that this is enough to shut a former officer
# out. Then checks that a disk which has lost acknowledged commits is treated like a restore.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

start_sink
(umask 077 && echo pw >"$work/password")
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
pages_config
clock 0
start_daemon || exit 1
two_townships
publish() { shouwang event publish - >>"$work/publish.log" 2>&1; }
add_team_leader 6 郑专干 county
token=$(shouwang token create minzheng --area 平川县 --days 30 2>/dev/null)
shouwang db backup "$work/backup.db" >/dev/null 2>&1

# ---- access is taken away after the backup ----

take_access() {
    event stolen registry.cadre cadre/C3 '{"name":"周专干","phone":"13900139003"}' | publish
    event removed registry.assignment assignment/AC6 \
        '{"area":"610999000000","team":"TC6","from":"2026-01-01","until":"2026-12-15"}' | publish
    shouwang token revoke minzheng >>"$work/publish.log" 2>&1
}
token_answer() { curl -s -H "Authorization: Bearer $token" "http://127.0.0.1:$http_port/api/v1/case/list" | jq -r .code; }
is_notified() { [ "$(db "select count(*) from message where body like '%数据退回到%' and receiver like '%$1'")" = 1 ]; }
take_access
stop_daemon KILL

clock $((2 * 86400))
said=$(shouwang db restore --yes "$work/backup.db" 2>&1)
like "$said" "Everything after 2026-" "a restore says which hours are lost"
like "$said" " +0800 is lost" "with the zone, because restic lists backups in the machine's"
like "$said" "Repeat the changes of staff" "that changes of staff must be repeated"
like "$said" "revoke again the tokens" "and so must revocations"
start_daemon || exit 1
is "$(token_answer)" restored "the revoked token does not work meanwhile"
take_access
shouwang message release --yes >/dev/null 2>&1
is "$(token_answer)" token_ended "nor after it has been revoked again"
wait_for is_notified 9003
ok $? "an officer hears of the lost hours on the new number"
! is_notified 8003 && ! is_notified 8006
ok $? "the stolen phone and the former officer do not"

# ---- the disk loses commits ----

if [ -z "${TEST_POSTGRES:-}" ]; then
    is_held() { [ "$(db "select restored_holds from county")" = 1 ]; }
    newest_case() { db "select max(number) from cases"; }
    wal=$work/data/shouwang.db-wal
    ! is_held
    ok $? "a kill alone is not taken for a loss"
    # A new WAL is too short for a checkpoint, which would copy the commit that is to be lost.
    stop_daemon
    start_daemon || exit 1
    frames=$((($(stat -c %s "$wal") - 32) / 8216))
    house_lost H100422
    lost=$(newest_case)
    stop_daemon KILL
    dd if=/dev/zero of="$wal" bs=1 seek=$((32 + frames * 8216)) count=24 conv=notrunc status=none
    start_daemon || exit 1
    wait_for is_held
    is "$(($(newest_case) < lost)) $(grep -c 'older than what was acknowledged' "$work/daemon.log")" "1 1" \
        "a damaged frame of the WAL is noticed, and messages wait"
    event other registry.household household/H100423 '{"area":"610999101201","name":"卫六","kind":"none"}' | publish
    house_lost H100423
    is "$(($(newest_case) > lost))" 1 "the lost case's number is not used again"
fi
stop_daemon
done_testing
