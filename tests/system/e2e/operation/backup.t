#!/bin/bash
# Tests backup and restore. A backup made while events arrive is either complete or absent, and
# leaves no unencrypted copy. A restore replaces the database only if the backup and its key are
# valid, and preserves the previous files. recovery-kit.t tests the loss of the machine.
. "$(dirname "$0")/../lib.sh"
use_overlay # messages must go out at once, at any hour

write_config
sed -i 's,^rules: rules$,&/,' "$SHOUWANG_CONFIG" # with a trailing slash, as users often write it
grep ^applications: "$top/rules/messages.yaml" >>"$work/rules/messages.yaml"
small_county
data=$work/data
export TMPDIR=$work/tmp
mkdir -p "$TMPDIR" "$work/backups" "$work/secrets" "$work/rules/secrets"
echo hidden-word | tee "$work/secrets/password" >"$work/rules/secrets/password"
start_daemon
shouwang event import "$work/county"
event e1 accident.report household/H100421 '{"person":"P1","outcome":"death"}' | shouwang event publish -
backups() { (cd "$work/backups" && ls -A -I "*.erasures"); }
newest() { echo "$work/backups/$(backups | tail -n 1)"; }
whole() { shouwang db verify "$1/shouwang.db" 2>&1 | head -n 1 | cut -d: -f1; }
good="the database is intact"

# ---- a backup ------------------------------------------------------------------------------------
for n in $(seq 3000); do
    event "b$n" medical.bill household/H100422 '{"person":"P2","kind":"outpatient","self_paid":1}'
done >"$work/bills"
shouwang event publish "$work/bills" >"$work/bills.log" 2>&1 &
publisher=$!
wait_for sh -c "[ \$(sqlite3 -readonly '$data/shouwang.db' 'select count(*) from event') -gt 200 ]"
output=$(shouwang db backup "$work/backups/")
is $? 0 "a backup while events come in"
wait "$publisher"
is $? 0 "which are all taken"
first=$(newest)
like "$output" "$first: the county until 20" "it says what it made"
like "$output" "The recovery kit is $work/data-backup/recovery-kit.txt" "and that the recovery kit is to be taken away"
plain_copy=$work/unpacked
unpack "$first" "$plain_copy"
is "$(whole "$plain_copy")" "$good" "age and tar open it, and it is whole"
is "$(ls "$plain_copy" | xargs)" "rules shouwang.db shouwang.yaml" "it has database and settings"
is "$(diff -r -x secrets "$work/rules" "$plain_copy/rules")" "" "the rules are as they were"
is "$(grep -r -l -e hidden-word -e "$(head -n 1 "$data/shouwang.key")" "$plain_copy")" "" "no password and no key"
ok $(($(stat -c %s "$first") >= $(stat -c %s "$plain_copy/shouwang.db"))) "it is compressed, as far as encrypted rows can be"
is "$(stat -c %a "$first" "$work/data-backup/recovery-kit.txt" | xargs)" "600 600" "backup and kit are for no other account"

for old in 2025-01-01T0200 2025-01-02T0200 2099-01-01T0200; do
    touch "$work/backups/$old.tar.zst.age"
done
mkdir "$work/backups/photos" "$work/backups/2025-01-03T0200"
touch "$work/backups/2025-01-03T0200/shouwang.db"
shouwang db backup --keep 3 "$work/backups" >/dev/null
is "$(backups | grep -c '^20')" 4 "the newest are kept"
is "$(backups | grep -e 2025 -e 2099 -e photos | tr '\n' ' ')" "2025-01-03T0200 2099-01-01T0200.tar.zst.age photos " \
    "older ones go, and nothing that is no backup"
rm -r "$work"/backups/{2099*,2025*,photos}
mkdir "$work/often"
for _ in 1 2 3; do shouwang db backup "$work/often/" >/dev/null; done
is "$(find "$work/often" -name "*.tar.zst.age" | wc -l)" 3 "several within a second have names of their own"

# ---- a wrong clock -------------------------------------------------------------------------------
mkdir "$work/dates"
back_up_in() { # back_up_in DAYS: makes a backup with the clock that far off, and prints its path
    clock $(($1 * 86400))
    shouwang db backup --keep 2 "$work/dates" --format json | jq -r .file
    rm "$work/off"
}
chosen() { shouwang db restore --dry-run "$work/dates" 2>&1; }
back_up_in 200 >/dev/null
becomes stale "a backup from the future does not count as fresh" status_of .backup.trouble.name
like "$(chosen)" "is dated in the future" "and is restored only by name"
right=$(back_up_in 0)
like "$(chosen)" "$right is intact" "a later backup wins over it"
behind=$(back_up_in -30)
like "$(chosen)" "$behind is intact" "and so does one whose clock was behind"
is "$(echo "$work"/dates/*.age)" "$behind $right" "the backup that was made first is deleted first"

# ---- failed backups ------------------------------------------------------------------------------
before=$(backups)
{ (ulimit -c 0 -f 200 && exec "$build/shouwang" db backup --keep 1 "$work/backups"); } >/dev/null 2>&1
[ $? -gt 128 ]
ok $? "one is killed while it is written"
is "$(backups | grep -v unfinished)" "$before" "it does not look like a backup, and older ones stay"
becomes "" "it leaves no unencrypted copy" ls -A "$TMPDIR"

# This age records the scratch folder's contents, and kills the backup while it is being encrypted.
mkdir "$work/bin"
printf '#!/bin/sh\nls "$TMPDIR"/* >"%s"\necho partial\nkill -KILL $PPID\n' "$work/scratch" >"$work/bin/age"
chmod +x "$work/bin/age"
{ PATH=$work/bin:$PATH shouwang db backup "$work/backups"; } >/dev/null 2>&1
like "$(cat "$work/scratch")" shouwang.db "one gets SIGKILL while the unencrypted copy exists"
becomes "" "the copy is removed all the same" ls -A "$TMPDIR"
like "$(backups)" .unfinished "the remains of the archive say what they are"
mkdir "$TMPDIR/shouwang-scratch-powercut" && cp "$plain_copy/shouwang.db" "$TMPDIR/shouwang-scratch-powercut"
output=$(trap '' XFSZ && ulimit -f 200 && shouwang db backup --keep 1 "$work/backups" 2>&1)
is $? 1 "one fails half-way"
like "$output" "no backup was made: " "and says why"
is "$(backups)" "$before" "nothing is left of either"
is "$(ls -A "$TMPDIR")" "" "nor of one whose cleaner died with it"
like "$(PATH=$work/nowhere shouwang db backup "$work/backups" 2>&1)" "install the packages age" "a missing program is named"
sqlite3 "$data/shouwang.db" ".backup $work/changed.db" && mkdir "$work/changed" && mv "$work/changed.db" "$work/changed/shouwang.db"
sqlite3 "$work/changed/shouwang.db" "update step set text = 'nothing happened' where id = 1"
sed 's/^data: data/data: changed/' "$SHOUWANG_CONFIG" >"$work/changed.yaml"
like "$(shouwang --config "$work/changed.yaml" db backup "$work/backups" 2>&1)" "damaged" "a damaged database is not encrypted"
is "$(backups)" "$before" "and gives no backup"
if [ "$(id -u)" -eq 0 ] && unshare -m true 2>/dev/null; then
    mkdir "$work/small"
    output=$(unshare -m sh -c 'mount -t tmpfs -o size=20k none "$1/small" && "$0" db backup "$1/small"; ls -A "$1/small"' \
        "$build/shouwang" "$work" 2>&1)
    like "$output" "space left on device" "a full disk is reported"
    is "$(echo "$output" | wc -l)" 1 "and has nothing of it"
fi
like "$(shouwang db backup "$work/none" 2>&1)" "there is no folder $work/none" "a folder that is not there is not made"
like "$(flock "$work/backups" "$build/shouwang" db backup "$work/backups" 2>&1)" "another backup is being written" \
    "one at a time"

# ---- refused restores ----------------------------------------------------------------------------
refused() { # refused SUBSTRING NAME ARGUMENT…
    part=$1 name=$2
    shift 2
    was=$(cd "$data" && ls -A -i -I shouwang.audit)
    output=$(shouwang db restore --yes "$@" 2>&1)
    is $? 1 "$name"
    like "$output" "$part" "which is reported"
    is "$(cd "$data" && ls -A -i -I shouwang.audit)" "$was" "and nothing was touched"
}
refused "is in use by process $daemon_pid" "no restore while the service runs" "$first"
event e2 accident.report household/H100422 '{"person":"P2","outcome":"death"}' | shouwang event publish -
is "$(db 'select count(*) from cases')" 2 "after the backup there is another case"
stop_daemon KILL
inputs=$(db 'select count(*) from event')
head -c -1 "$first" >"$work/cut"
refused "$work/cut is damaged" "none of an archive that was cut short" "$work/cut"
perl -0777 -pe 'substr($_, length() / 2, 1) ^= "\1"' "$first" >"$work/flipped"
refused "$work/flipped is damaged" "nor of one with a changed bit" "$work/flipped"
cp -r "$plain_copy" "$work/bad"
sqlite3 "$work/bad/shouwang.db" "update step set text = 'nothing happened' where id = 1"
refused "does not match its checksum" "none of a backup that was changed" "$work/bad/shouwang.db"
cp "$plain_copy/shouwang.db" "$work/bad"
sql write "$work/bad/shouwang.db" "delete from meta where name = 'key_fingerprint'"
refused "meta has no proper key" "nor of one that does not name its key" "$work/bad/shouwang.db"
cp "$plain_copy/shouwang.db" "$work/bad"
dd if=/dev/urandom of="$work/bad/shouwang.db" bs=8192 seek=20 count=30 conv=notrunc status=none
refused "damaged" "nor of one whose disk was bad" "$work/bad/shouwang.db"
: >"$work/bad/shouwang.db"
refused "is empty" "nor of an empty one" "$work/bad/shouwang.db"
refused "there is no backup in $work/none" "nor of none" "$work/none"
refused "there is no backup in $plain_copy" "nor of a folder without an archive" "$plain_copy"
mv "$data/shouwang.key" "$work/kept.key"
echo 00112233445566778899aabbccddeeff >"$data/shouwang.key"
chmod 600 "$data/shouwang.key"
refused "is that of another database; name the backup's own with --key" "nor with another key" "$first"

# ---- a successful restore ------------------------------------------------------------------------
[ "$(id -u)" -ne 0 ] || chown -R 65534:65534 "$data"
chmod 750 "$data"
rm -f "$data/shouwang.db.lock"
began=$(date +%s)
output=$(shouwang db restore --yes --key "$work/kept.key" "$first")
is $? 0 "with its own key it takes the database's place"
like "$output" "shouwang message release" "it says what is to be done now"
like "$output" "Ask the departments for their events" "and by the departments"
owner=$(stat -c %u:%g "$data")
is "$(cd "$data" && stat -c '%u:%g %a %n' shouwang.db shouwang.key shouwang.db.lock)" \
    "$owner 640 shouwang.db
$owner 600 shouwang.key
$owner 640 shouwang.db.lock" "all of it is the service's own"
ok $([ ! -e "$data/shouwang.snapshot" ] && [ ! -e "$data/shouwang.db-wal" ]; echo $?) "nothing is left beside it"
is "$(cat "$data"/shouwang.key.20*)" 00112233445566778899aabbccddeeff "the other key is kept"
is "$(sqlite3 "$(ls "$data"/shouwang.db.20* | head -n 1)" 'select count(*) from event')" "$inputs" \
    "so is the database that was there, with what it had acknowledged last"
marked=$(db "select value from meta where name = 'restored'")
[ $((marked / 1000000)) -ge "$began" ]
ok $? "the database knows that it was restored"
start_daemon
ok $? "the service goes on"
is "$(db 'select count(*) from cases')" 1 "where the backup ended"
stop_daemon

# A restore that is killed between two renames leaves no database, and possibly the old one's WAL.
mv "$data/shouwang.db" "$work/away.db"
echo "of another" >"$data/shouwang.db-wal"
output=$(shouwang db restore --yes "$work/backups/")
like "$output" "from $(newest)" "of a folder of backups the newest is taken"
is "$(cat "$data"/shouwang.db.20*-wal | tail -n 1) $(db 'select count(*) from cases')" "of another 1" \
    "also after one that was killed"
rm "$data/shouwang.key"
like "$(shouwang db restore --yes "$plain_copy/shouwang.db")" "THE KEY IS MISSING" "a database file restores, and a missing key is reported"
is "$(ls -A "$TMPDIR")" "" "no restore has left a decrypted copy"
done_testing
