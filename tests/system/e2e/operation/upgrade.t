#!/bin/bash
# Upgrades a county to a pretend next release with one migration (tests/lib/sample_migration.h). Cases,
# messages and the record must be unchanged, and no one may be notified twice. Databases from before
# 4.0 must be refused and left as they are.
. "$(dirname "$0")/../lib.sh"

start_sink
(umask 077 && echo pw >"$work/password")
gateway="{profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
gateways="  sms: $gateway
  team: $gateway"
write_config
small_county
clock_at "2026-11-23 10:00"
database=$work/data/shouwang.db
next() { (run "$build/tests/system/e2e/next/shouwang" "$@" 2>&1); }
refusal() { (run timeout "$patience" "$build/shouwangd" --config "$SHOUWANG_CONFIG" 2>&1); }
all_sent() { [ "$(db "select min(state) from message")" = 2 ]; }
decisions() { db "select number, household, state, level, owner, due from cases; select id, state, attempts from message"; }

start_daemon
shouwang event import "$work/county" >"$work/import.log" 2>&1
event e1 house.lost household/H100421 '{"cause":"flood","damage":"collapsed"}' | shouwang event publish -
wait_for all_sent
stop_daemon
before=$(decisions)
old=$(db "pragma user_version")
new=$((old + 1))

# ---- the next release ----------------------------------------------------------------------------

like "$(next db verify)" "start the service once" "tables of an earlier version are recognised"
next db backup "$work/backup.db" >"$work/backup.log"
ok $? "an upgraded installation is backed up even before the new version has started"
daemon=$build/tests/system/e2e/next/shouwangd
start_daemon
is "$(db "select user_version, sample from pragma_user_version, cases")" "$new|100" "a start migrates the database"
is "$(decisions)" "$before" "cases and messages are unchanged"
next db verify >"$work/verify.log"
ok $? "and the database is intact"
call_in mo "id=r1&from=13800138001&text=100%202"
becomes needs_help "a reply moves its case" db "select outcome from cases"
is "$(sqlite3 "$database.v$old" "pragma user_version")" "$old" "the old database is kept"
next household erase --yes H100422 --by 孙主任 --reason 本人书面申请 >"$work/erase.log"
[ ! -e "$database.v$old" ]
ok $? "until an erasure"
stop_daemon
like "$(refusal)" "has version $new, this program knows up to $old" "the earlier program refuses the new database"

next db restore --yes "$work/backup.db" >"$work/restore.log"
is "$? $(db "pragma user_version")" "0 $old" "a backup of the earlier version is restored"
start_daemon
is "$(db "select sample, outcome from cases")" "100|" "and migrated at the next start"
stop_daemon

# ---- databases from before 4.0 -------------------------------------------------------------------

advice() { echo "has version $1, this program needs at least 4 and cannot upgrade it: go on with the release"; }
make_old() { # make_old FILE VERSION: leaves the last commit in the WAL, as a kill would
    rm -f "$1" "$1"-*
    sqlite3 "$1" ".dbconfig no_ckpt_on_close on" "pragma application_id = $((0x53574431));
        pragma user_version = $2; pragma journal_mode = wal; create table meta (name, value)" >/dev/null
}
# Leaves out the WAL's index and the lock, which hold no data, and the audit of the operator's commands.
files() {
    find "$work/data" "$work/old.db" -type f ! -name '*-shm' ! -name '*.lock' ! -name '*.audit' \
        -exec sha256sum {} + | sort
}

make_old "$work/old.db" 3
sqlite3 "$work/old.db" "pragma journal_mode = delete" >/dev/null
before=$(files)
like "$(shouwang db restore --yes "$work/old.db" 2>&1)" "$(advice 3)" "a backup of 3.0 is refused"
is "$(files)" "$before" "and replaces nothing"

for version in 1 2 3; do
    make_old "$database" $version
    before=$(files)
    like "$(refusal)" "$(advice $version)" "the daemon refuses version $version"
    for command in "case list" "db verify" "db check" "db backup $work/refused.db"; do
        like "$(shouwang $command 2>&1)" "$(advice $version)" "so does ${command% /*}"
    done
    is "$(files)" "$before" "and the data folder is untouched"
done
like "$(LANGUAGE=zh_CN refusal)" "版本是 3，本程序至少需要 4" "the advice is also given in Chinese"
done_testing
