#!/bin/bash
# Tests that a county survives the loss of its machine with only the recovery kit and the folder
# off site: without an erased family, and without its secrets having been in a backup. Also tests
# that the county hears of backups that fail or stop.
. "$(dirname "$0")/../lib.sh"

start_sink
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password: inline-SECRET}}
  # earlier: {password: comment-SECRET}
  team:
    profile: standard-webhooks
    params: {url: 'http://us:url-SECRET@127.0.0.1:$sink_port/as/team?token=query-SECRET'}
    secrets:
      secret: >-
        whsec_SECRET8GKYqrTwjUPD8ILPZIo2LaLaSw
  spare: {profile: kannel, params: {sender: \"a: #'b\"}, secrets: {password_file: rules/spare.password}}"
write_config
(umask 077 && echo file-SECRET >"$work/rules/spare.password")
echo "backup: {folder: backups, offsite: nas/shouwang}" >>"$SHOUWANG_CONFIG"
for other_disk in /dev/shm /var/tmp; do
    [ "$(stat -Lc %d "$other_disk")" = "$(stat -c %d "$work")" ] || break
done
distant=$(mktemp -d -p "$other_disk")
ln -s "$distant" "$work/nas"
mkdir -p "$work/backups" "$work/nas/shouwang" "$work/safe"
small_county
echo C3,孙主任,13800138003 >>"$work/county/cadres.csv"
echo T2,县专班,C3, >>"$work/county/teams.csv"
echo A4,,610999000000,,T2,2026-01-01, >>"$work/county/assignments.csv"
clock_at "2026-11-23 10:00"
start_daemon && shouwang event import "$work/county" 2>>"$work/setup.log"
ok $? "a county runs"
[ $failed -eq 0 ] || exit 1

kit=$work/data-backup/recovery-kit.txt
code() { awk 'END { print $NF }' "$1"; }
newest() { ls "$1"/*.tar.zst.age | tail -n 1; }
metric() { curl -fs "http://127.0.0.1:$http_port/metrics" | grep -F "shouwang_$1 " | grep -v '^#' | cut -d' ' -f2; }
alerts() { jq -r 'select(.to == "13800138003") | .text' "$work/sink.jsonl" | grep -c "数据备份，$1"; }
households() { shouwang household list --format json | grep -o 'H10042[0-9]' | sort -u | xargs; }

# ---- the recovery kit ----------------------------------------------------------------------------

like "$(shouwang status)" "NO RECOVERY KIT" "status asks for a recovery kit"
like "$(shouwang kit create)" "The recovery kit is $kit" "one is made"
cp "$kit" "$work/safe/kit1"
shouwang kit create >/dev/null
cmp -s "$kit" "$work/safe/kit1"
ok $? "the next start leaves it as it is"
like "$(shouwang status)" "ONLY ON THIS MACHINE" "status warns while it is unconfirmed"
is "$(metric recovery_kit_confirmed)" 0 "so do the metrics"
! shouwang kit confirm 00000000 2>/dev/null && [ -e "$kit" ]
ok $? "a wrong code confirms nothing"
shouwang kit confirm "$(code "$work/safe/kit1")" --by 王芳 >/dev/null
is "$(status_of .backup.kit.name) $(metric recovery_kit_confirmed)" "confirmed 1" "the code in the copy does"
shouwang kit create >/dev/null
is "$(grep -rl AGE-SECRET-KEY "$work"/data*)" "" "the private key is gone from the machine, and stays away"

# ---- secrets -------------------------------------------------------------------------------------

sed 's/^data: data$/&\nkey_file: unreachable/' "$SHOUWANG_CONFIG" >"$work/keyless.yaml" # as the nightly unit runs
like "$(shouwang --config "$work/keyless.yaml" db backup)" "copied off site" "a backup needs neither of the two keys"
first=$(newest "$work/nas/shouwang")
unpack "$first" "$work/unpacked" "$work/safe/kit1"
ok $? "the kit opens the copy off site"
is "$(grep -rla -e '-SECRET' -e _SECRET8 -e "$(head -n 1 "$work/data/shouwang.key")" "$work/unpacked")" "" \
    "it has no secret, whether inline, in a comment, in an address or among the rules"
is "$(metric backup_timestamp_seconds | cut -c1-6) $(metric backup_offsite_timestamp_seconds | cut -c1-6)" \
    "$(date -d '2026-11-23 10:00 +0800' +%s | cut -c1-6 | sed p | xargs)" "the metrics have its time"

# ---- failed and stale backups --------------------------------------------------------------------

shouwang db backup "$work/none" 2>/dev/null
like "$(shouwang status)" "THE LAST BACKUP FAILED" "a failed backup shows in status"
is "$(metric 'backup_trouble{trouble="failed"}')" 1 "and in the metrics"
becomes 1 "the county gets a message" alerts 最近一次没有成功
stop_daemon
start_daemon
reports() { grep -c "faults=.*backup_failed" "$work/daemon.log"; }
wait_for prints 2 reports
clock_at "2026-11-23 11:00"
mv "$work/nas" "$work/unmounted"
like "$(shouwang db backup 2>&1)" "the backup is good, but it was not copied off site" "a missing disk off site is reported"
becomes 1 "also to the county" alerts 没有拷到异地
is "$(alerts 最近一次没有成功)" 1 "the restart before it did not repeat the first message"
mv "$distant" "$work/nas" # from now on it is on the same disk as the data
copied_at=$(status_of .backup.offsite_at)
clock_at "2026-11-25 10:00"
wait_for in_time prints 1 alerts 已经很久没有做
ok $? "the county hears when backups stop"
like "$(shouwang db status)" "NO RECENT BACKUP" "as status says"
like "$(shouwang db backup)" "ON THE SAME DISK AS THE DATA" "a folder that is not really off site is pointed out"
is "$(status_of .backup.offsite_at)" "$copied_at" "and status does not count that copy"
is "$(ls "$work/nas/shouwang") $(status_of .backup.trouble.name)" "$(ls "$work/backups") none" "the next backup catches up"

# ---- a change of keys ----------------------------------------------------------------------------

shouwang key rotate --yes >/dev/null
like "$(shouwang status)" "THE RECOVERY KIT LACKS THE PRESENT KEY" "after a rotation, status warns again"
like "$(shouwang kit confirm "$(code "$work/safe/kit1")" 2>&1)" "run shouwang kit create" "the stale kit cannot be confirmed"
shouwang kit create >/dev/null
cp "$kit" "$work/safe/kit2"
! shouwang kit confirm "$(code "$work/safe/kit1")" 2>/dev/null && shouwang kit confirm "$(code "$work/safe/kit2")" >/dev/null
ok $? "a new kit is confirmed only by its own code"
shouwang db backup --keep 3 >/dev/null
is "$(ls "$work"/nas/shouwang/*.age | wc -l)" 3 "old backups expire off site too"

# ---- an erasure, and then the machine is lost ----------------------------------------------------

event e1 house.lost household/H100422 '{"cause":"flood","damage":"collapsed"}' | shouwang event publish - 2>>"$work/setup.log"
lost_case=$(db "select max(number) from cases")
shouwang household erase --yes H100421 --by 王芳 --reason 户主书面申请 >/dev/null
grep -q . "$work"/backups/*.erasures && cmp -s "$work"/backups/*.erasures "$work"/nas/shouwang/*.erasures
ok $? "an erasure's marks are with the backups at once, and off site"
stop_daemon KILL
mv "$work/nas/shouwang" "$work/rescued"
lose_machine() { rm -rf "$work"/{data,data-backup,backups,rules} "$SHOUWANG_CONFIG" && mkdir "$work/data"; }
lose_machine

restore() { shouwang db restore --yes --settings "$@" 2>&1; }
like "$(restore --kit "$work/safe/kit1" "$work/rescued")" "encrypted for another recovery kit" "a wrong kit is explained"
like "$(restore --kit "$work/county/areas.csv" "$work/rescued")" "is no recovery kit" "so is a file that is no kit"
for line in AGE-SECRET-KEY "county key" "public key"; do
    sed "/$line/s/.\$//" "$work/safe/kit2" >"$work/safe/typed"
    like "$(restore --kit "$work/safe/typed" "$work/rescued")" "$work/safe/typed is mistyped" "and a slip in the line $line"
done
is "$(ls -A -I shouwang.audit "$work/data")" "" "and nothing is restored"
mkdir "$work/alone"
cp "$(ls "$work"/rescued/*.age | head -n 1)" "$work/alone/renamed"
output=$(restore --kit "$work/safe/kit1" "$work/alone/renamed")
is "$? $(households)" "0 H100421 H100422" "a backup from before the rotation restores with the kit of its time"
like "$output" "THE ERASURE MARKS ARE MISSING" "with a warning if its marks are missing"
lose_machine
restore --kit "$work/safe/kit2" --kit "$work/safe/kit1" "$work/alone/renamed" >/dev/null
is "$? $(households)" "0 H100421 H100422" "and with all kits, in any order"
like "$(shouwang db restore --yes --kit "$work/safe/kit2" "$work/rescued")" "repeat this command with --settings" \
    "a restore says if it leaves the settings out"

lose_machine
{ printf '\xef\xbb\xbf' && sed 's/$/\r/' "$work/safe/kit2"; } >"$work/safe/notepad"
output=$(restore --kit "$work/safe/notepad" "$work/rescued")
is "$? $(grep -c MISSING <<<"$output")" "0 0" "one command restores the county, even if Notepad has saved the kit"
like "$output" "secrets/sms.password" "it names the passwords to put back"
like "$output" "complete the addresses" "and the addresses"
like "$output" "enable --now shouwang-backup.timer" "and asks for the backups to be turned on again"
like "$(cat "$SHOUWANG_CONFIG")" "sender: \"a: #'b\"" "the other settings are as they were"
mkdir "$work/secrets"
(cd "$work" && umask 077 && echo whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw | tee secrets/{sms.password,team.secret} >rules/spare.password)
chmod 2750 "$work/secrets" # as installed
chmod 640 "$work/secrets/team.secret"
is "$(shouwang config check 2>&1 | grep "the service cannot read" | cut -d: -f1)" "$work/secrets/sms.password" \
    "config check names a password that was put back for the administrator alone"
up=/-/healthy start_daemon
ok $? "the service starts with the restored settings"
is "$(households)" H100422 "the erased family has not come back"
event e2 house.lost household/H100422 '{"cause":"fire","damage":"collapsed"}' | shouwang event publish - 2>>"$work/setup.log"
ok $(($(db "select max(number) from cases") <= lost_case)) "no case number is used again"
mkdir -p "$work/backups" "$work/nas/shouwang"
shouwang db backup >/dev/null && unpack "$(newest "$work/backups")" "$work/again" "$work/safe/kit2"
is "$? $(status_of .backup.kit.name)" "0 confirmed" "backups go on, for the same kit"
shouwang kit create --force >/dev/null && shouwang db backup >/dev/null
! unpack "$(newest "$work/backups")" "$work/leaked" "$work/safe/kit2" 2>/dev/null && unpack "$(newest "$work/backups")" "$work/safer"
ok $? "a kit that was replaced opens no later backup"
done_testing
