#!/bin/bash
# Tests shouwang-backup with the real restic: a county survives the loss of its machine with only a
# repository and its password, a bad backup replaces nothing, and the county hears when backups stop.
# ../../boot/restore.t does the like under systemd.
. "$(dirname "$0")/../lib.sh"
use_overlay # messages must go out at once, at any hour

start_sink
data=$work/data etc=$work/etc/shouwang state=$work/data-backup here=$work/backups/shouwang there=$work/nas/shouwang
export SHOUWANG_CONFIG=$etc/shouwang.yaml
sed "s,/var/backups,$work/backups," "$top/systemd/shouwang-backup" >"$work/shouwang-backup"
backup() { (PATH=$build:$PATH run bash "$work/shouwang-backup" "$@" 2>&1 </dev/null); }
restic() { command restic --no-cache --no-lock -q -r "$1" -p "$work/paper" "${@:2}"; } # restic REPOSITORY COMMAND…
snapshots() { restic "$1" snapshots --json | jq -r '.[].short_id'; }
install_machine() {
    mkdir -p "$etc"
    write_config
    sed -i -E "s,^(data|rules): ,&$work/," "$SHOUWANG_CONFIG"
}
publish() { event "$1" house.lost "household/$2" '{"cause":"flood","damage":"collapsed"}' | shouwang event publish - 2>>"$work/setup.log"; }
names() { items household list | jq -r '.head_name' | xargs; }
files() { find "$data" "$etc" -type f ! -name '*-shm' ! -name '*.lock' ! -name '*.audit' -exec cksum {} + | sort; }
alerts() { jq -r 'select(.to == "13800138003") | .text' "$work/sink.jsonl" | grep -c 数据备份; }

gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: sms.password}}"
install_machine
(umask 077 && echo gateway-secret >"$etc/sms.password")
small_county
echo C3,孙主任,13800138003 >>"$work/county/cadres.csv"
echo T2,县专班,C3, >>"$work/county/teams.csv"
echo A4,,610999000000,,T2,2026-01-01, >>"$work/county/assignments.csv"
clock 0
start_daemon && shouwang event import "$work/county" 2>>"$work/setup.log" && publish e1 H100422
ok $? "a county runs"
[ $failed -eq 0 ] || exit 1

# ---- setting up ----------------------------------------------------------------------------------

is "$(shouwang status | grep -c ^backup)" 0 "where backups are not set up, as in a trial, status does not mention them"
output=$(backup init)
like "$output" "Write down the password in $etc/backup.password" "set-up asks for the password to be noted"
like "$output" "Add a copy off site" "and for a copy off site"
cp "$etc/backup.password" "$work/paper"
is "$(stat -c %a "$etc/backup.password" "$here" | xargs)" "600 700" "no other account can read either"
like "$(shouwang status)" "backup      none yet" "status now expects a backup"

echo "OFFSITE=$there" >"$etc/backup.conf"
output=$(backup run)
is "$? $(snapshots "$here" | wc -l)" "1 1" "without the distant disk a backup fails, but is stored locally"
like "$output" "has failed for $there" "and says so"
is "$(ls "$state")" lock "it leaves neither a stamp nor a copy"
wait_for in_time prints 1 alerts
ok $? "an officer gets a text"

backup init >>"$work/setup.log"
for day in 01 02 03 04; do restic "$there" backup --time "2020-01-$day 02:30:00" --host "lost$day" "$work/paper"; done
backup run >"$work/run.log"
is "$? $(ls "$state" | xargs)" "0 done lock" "a backup that reaches both repositories leaves only its stamp"
is "$(snapshots "$there" | wc -l)" 3 "old backups expire, whichever machine made them"
is "$(status_of .backup.is_overdue)" false "status is content"
is "$(curl -fs "http://127.0.0.1:$http_port/metrics" | sed -n 's/^shouwang_backup_timestamp_seconds //p')" \
    "$(cat "$state/done")" "the metrics have its time"
is "$(grep -rlaF -e gateway-secret -e "$(head -n 1 "$data/shouwang.key")" -e H100421 "$here" "$there")" "" \
    "the repositories show no secret, key or household"
older=$(snapshots "$there" | tail -n 1)

# ---- an erasure, a new key, and then backups stop ------------------------------------------------

asks_for_backup() { [ -e "$data/$(sed -n 's,^PathChanged=.*/,,p' "$top/systemd/shouwang-backup.path")" ]; }
asks_for_backup
ok $? "the first start has changed the file that the path unit watches"
rm "$data/shouwang.marks-changed"
stop_daemon && start_daemon && ! asks_for_backup
ok $? "a restart does not"
shouwang household erase --yes H100421 --by 王芳 --reason 户主书面申请 >>"$work/setup.log" 2>&1 &&
    shouwang key rotate --yes >>"$work/setup.log" && backup run >>"$work/run.log"
ok $? "a family is erased, the key is rotated, and another backup is made"
asks_for_backup
ok $? "the erasure has changed the watched file"
event h3 registry.household household/H100423 '{"area":"610999101201","name":"王五"}' | shouwang event publish - 2>>"$work/setup.log"
publish e2 H100423
lost_case=$(db "select max(number) from cases")
advance $((36 * 3600))
wait_for in_time prints 2 alerts
ok $? "the officer hears that the last backup is 36 hours old"
like "$(backup restore --yes "$here")" "stop the daemon" "a restore is refused while the service runs"
like "$(shouwang db backup "$work/paper" 2>&1)" "exists already" "db backup replaces no file"
shouwang db backup "$work/copy.db" >/dev/null
! shouwang db backup "$work/half.db" --key "$work/none/key" 2>/dev/null && [ ! -e "$work/half.db" ]
ok $? "and leaves no copy if it fails"
output=$(trap '' XFSZ && ulimit -f 200 && shouwang db backup "$work/half.db" 2>&1)
is "$? $(find "$work" -name 'half.db*')" "1 " "not even if the disk takes only a part of it"
like "$output" "no backup was made: " "which it reports"
{ (ulimit -c 0 -f 200 && exec "$build/shouwang" db backup "$work/killed.db"); } >/dev/null 2>&1
ok $(($? <= 128)) "another is killed while it writes"

# ---- the data folder is lost, and the service starts an empty county -----------------------------

stop_daemon KILL
rm -r "$data" && mkdir "$data"
start_daemon && backup run >>"$work/run.log"
ok $? "an empty county is backed up too"
shouwang db backup "$work/other.db" --marks "$work/other.marks" >/dev/null
stop_daemon
like "$(shouwang db restore --yes "$work/copy.db" --marks "$work/other.marks" 2>&1)" "does not hold the marks of this county" \
    "another county's marks are refused"
like "$(shouwang db restore --yes "$work/copy.db" 2>&1)" "is that of another database" "and so is its key"
output=$(backup restore --yes "$here")
is "$? $(grep -c 'MISSING\|The settings' <<<"$output")" "0 0" "a restore on the same machine leaves the settings alone"
is "$(grep -c 'nothing was changed' <<<"$output")" 0 "and does not say that nothing was changed"
up=/-/healthy start_daemon
is "$(names)" 李四 "and takes the last backup of the real county"
stop_daemon

# ---- the machine is lost -------------------------------------------------------------------------

rm -r "$data" "$state" "$etc" "$here"
cp -r "$there" "$work/damaged"
find "$work/damaged/data" -type f -exec chmod u+w {} + -exec perl -0777 -i -pe 'substr($_, length() / 2, 1) ^= "\1"' {} +
first_port=$http_port gateways=
install_machine
backup init >>"$work/setup.log" && start_daemon && stop_daemon
before=$(files)
refused() { # refused SUBSTRING NAME PASSWORD ARGUMENT…
    output=$(RESTIC_PASSWORD=$3 backup restore "${@:4}")
    is "$? $(files) $(ls "$state")" "1 $before lock" "$2 replaces nothing"
    like "$output" "Nothing was restored: $1" "and is explained"
}
password=$(cat "$work/paper")
refused "that password does not open $there" "a wrong password" wrong --yes "$there"
refused "$work/none is not a readable repository" "a wrong folder" "$password" --yes "$work/none"
refused "$work/damaged is damaged" "a damaged repository" "$password" --yes "$work/damaged"
refused "answer y" "a restore that nobody confirms" "$password" "$there"

output=$(RESTIC_PASSWORD=$password backup restore --yes "$there" "$older")
is "$? $(ls "$state")" "0 lock" "the backup from before the erasure is restored on a new machine"
like "$output" "shouwang message release" "with what is to be done next"
is "$(cat "$etc/sms.password") $(stat -c %a "$etc/sms.password") $(wc -l <"$data/shouwang.key")" "gateway-secret 600 2" \
    "the secrets and the newest key are back"
http_port=$first_port
up=/-/healthy start_daemon
is "$(names)/$(items case list | jq -r .household.id)" 李四/H100422 "so are names and cases, but not the erased family"
is "$(status_of .store.is_holding)" true "messages are held"
event h4 registry.household household/H100424 '{"area":"610999101201","name":"赵六"}' | shouwang event publish - 2>>"$work/setup.log"
publish e3 H100424
ok $(($(db "select max(number) from cases") < lost_case + 5000)) "new cases skip the numbers that the lost machine may have used"
backup run >>"$work/run.log"
is "$? $(snapshots "$here" | wc -l)" "0 1" "backups go on, with the password on the paper"

restic "$here" backup --time "$(date -d '200 days' '+%F %T')" "$work/paper"
like "$(backup run)" "is dated in the future" "a snapshot from a wrong clock is reported"
stop_daemon

# ---- a damaged copy ------------------------------------------------------------------------------

before=$(files)
cp "$work/copy.db" "$work/bad.db"
sqlite3 "$work/bad.db" "update step set text = 'nothing happened' where id = 1"
like "$(shouwang db restore --yes "$work/bad.db" 2>&1)" "does not match its checksum" "a changed copy is refused"
: >"$work/bad.db"
like "$(shouwang db restore --yes "$work/bad.db" 2>&1)" "is empty" "and so is an empty one"
like "$(shouwang db restore --yes "$work/killed.db" 2>&1)" "nothing was restored" "and what a killed backup has left"
is "$(files)" "$before" "none of them replaces anything"

# ---- an interrupted restore ----------------------------------------------------------------------

mv "$data/shouwang.marks" "$work/newest.marks"
mkdir "$data/.shouwang.marks.new" # is in the way of the new marks
before=$(files)
shouwang db restore --yes "$work/copy.db" --marks "$work/newest.marks" >/dev/null 2>&1
is "$? $(files)" "1 $before" "no database is put in place without the marks that keep erased families out"
rmdir "$data/.shouwang.marks.new"
# A restore that is killed between two renames leaves its copy, no database, and the old one's WAL.
mv "$data/shouwang.db" "$data/shouwang.db.restoring"
echo "of another" >"$data/shouwang.db-wal"
shouwang db restore --yes "$work/copy.db" --marks "$work/newest.marks" >/dev/null
is "$? $(grep -lx "of another" "$data"/shouwang.db.20*-wal | wc -l)" "0 1" "a killed restore is completed by a repeat"
up=/-/healthy start_daemon
is "$(names)" "李四 王五" "and the service starts with the backup's families"
stop_daemon

rm "$data"/shouwang.{key,marks}
output=$(shouwang db restore --yes "$work/copy.db")
like "$output" "THE KEY IS MISSING" "a copy without its key is pointed out"
like "$output" "THE ERASURE MARKS ARE MISSING" "and one without marks"
done_testing
