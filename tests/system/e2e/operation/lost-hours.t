#!/bin/bash
# Checks that access which was taken away stays away after a restore, also on a new machine, and that
# a disk which has lost acknowledged commits is treated like a restore.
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
add_team_leader 7 冯专干 county
add_team_leader 8 陈专干 county
{
    event helper registry.cadre cadre/C9 '{"name":"褚代班","phone":"13800138009"}'
    event leave registry.absence absence/L1 '{"cadre":"C2","stand_in":"C9","from":"2026-12-01"}'
} | publish
token=$(shouwang token create minzheng --area 平川县 --days 30 2>/dev/null)
mkdir "$work/backups" && shouwang db backup "$work/backups" >/dev/null 2>&1

# ---- access is taken away after the backup ----

{
    event stolen registry.cadre cadre/C3 '{"name":"周专干","phone":"13900139003"}'
    event mistyped registry.cadre cadre/C3 '{"name":"周专干","phone":"13900139033"}'
    event demoted registry.team team/TC6 '{"name":"县里的组","leader":"C6","role":"auditor"}'
    event removed registry.assignment assignment/AC7 '{"area":"610999000000","team":"TC7","from":"2026-01-01","until":"2026-12-15"}'
    event slip registry.team team/TC8 '{"name":"县里的组","role":"county"}'
    event back registry.absence absence/L1 '{"cadre":"C2","cancelled":true}'
    event left registry.assignment assignment/A6 '{"household":"H200421","cadre":"C1"}'
} | publish
event undone registry.team team/TC8 '{"name":"县里的组","leader":"C8","role":"county"}' | publish
{
    shouwang token revoke minzheng
    shouwang totp reset C4 --reason 手机丢了
    for cadre in C1 C2; do shouwang staff logout $cadre; done
    shouwang staff login-code C2
} >>"$work/publish.log" 2>&1
is "$(grep -c 1390013 "$work/data/shouwang.marks")" 0 "the marks file has no phone number in clear"
shouwang db copy-marks
stop_daemon KILL

has_work() { for who; do shouwang staff areas "$who" >/dev/null 2>&1 && echo yes || echo no; done | xargs; }
records() { db "select count(*) from audit_record where kind = '$1'"; }
texted() { grep -c "$1" "$work/sink.jsonl"; }
check_access() {
    : >"$work/sink.jsonl"
    start_daemon || exit 1
    shouwang message release --yes >/dev/null 2>&1
    is "$(has_work 13800138003 13900139003 13900139033)" "no no yes" "$1: only an officer's newest number lets him in"
    is "$(has_work C6 C7 C9 C5)" "no no no no" "a demoted or removed officer, a stand-in and a cadre who has left stay out"
    is "$(has_work C1 C2 C4 C8)" "yes yes yes yes" "the others stay in, as does one whose post was given back"
    is "$(curl -s -H "Authorization: Bearer $token" "http://127.0.0.1:$http_port/api/v1/case/list" | jq -r .code)" \
        token_ended "a revoked token stays revoked"
    is "$(records totp_reset) $(records logout)" "1 1" "an authenticator stays reset, and a lost phone locked unless it was found"
    wait_for grep -q 13900139033 "$work/sink.jsonl"
    wait_for prints 0 db "select count(*) from message where gateway = 'sms' and state < 2 and attempts = 0"
    is "$(texted 13800138003) $(texted 13800138007)" "0 0" "the text about the lost hours goes to the new number alone"
}

clock $((2 * 86400))
shouwang db restore --yes "$work/backups" >/dev/null 2>&1
check_access "after a restore"
stop_daemon
rm "$work"/data/shouwang.marks*
shouwang db restore --yes "$work/backups" >/dev/null 2>&1
check_access "with only the marks of the backup folder"
event again registry.team team/TC6 '{"name":"县里的组","leader":"C6","role":"county"}' | publish
stop_daemon KILL
rm -f "$work/data/shouwang.snapshot"
start_daemon || exit 1
is "$(has_work 13800138003 C7 C6)" "no no yes" "a replay agrees, and a post can be given again"
shouwang db verify --log >"$work/verify.log" 2>&1
ok $? "the record is whole"

# ---- the disk loses commits ----

if [ -z "${TEST_POSTGRES:-}" ]; then
    is_held() { [ "$(db "select restored_holds from county")" = 1 ]; }
    newest_case() { db "select max(number) from cases"; }
    wal=$work/data/shouwang.db-wal
    ! is_held
    ok $? "a kill alone is not taken for a loss"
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
