#!/bin/bash
# Tests the pseudonym key. It is created at the first start in its own file and never stored in the
# database. The key of a new database is moved out, even if the process dies meanwhile. A different
# or missing key is always refused.
. "$(dirname "$0")/../lib.sh"
use_overlay # a bill over a fixed line must open a case at once

write_config
small_county
printf 'id,household,name,birth,idno\nP1,H100421,张三,1949-12-31,11010519491231002X\n' >"$work/county/persons.csv"
key=$work/data/shouwang.key
base=$work/data/shouwang.db
start_daemon
ok $? "the daemon runs"
shouwang event import "$work/county"
bill='{"kind":"inpatient","self_paid":90000}'
event a1 medical.bill person-idno/11010519491231002X "$bill" | shouwang event publish -
is "$(items case list | jq -r .household.id)" H100421 "somebody is found by number"

is "$(stat -c '%a %s' "$key")" "600 33" "the first start makes the key's file, for nobody else to read"
meta() { db "select group_concat(name, ' ') from (select name from meta order by name)"; }
is "$(meta)" "id key_fingerprint" "the database has only its fingerprint"
places() { # lists the files that hold the key, as bytes or as text
    perl -e 'my $hex = shift; my $raw = pack "H*", $hex;
        for (@ARGV) { open my $f, "<:raw", $_ or next; local $/; my $t = <$f> // "";
            print "$_ " if index($t, $raw) >= 0 || index($t, $hex) >= 0 }' "$(cat "$key")" "$@"
}
is "$(places "$work"/data/shouwang* "$work/daemon.log")" "$key " "nor is it in the WAL or the log"
shouwang db verify >/dev/null
ok $? "the database is verified with it"
shouwang rules preview "$work/rules" >/dev/null
ok $? "so is what other rules would bring"
sqlite3 "$base" ".backup $work/copy.db"
shouwang db verify --key-file "$key" "$work/copy.db" >/dev/null
ok $? "and a copy is verified"
out=$(shouwang db verify --key-file "$work/none" "$work/copy.db" 2>&1)
like "$out" "none is missing" "not without it"
before=$(status_of '.county | del(.evaluation_count)')
stop_daemon
is "$(places "$work"/data/shouwang*)" "$key " "nor is it in the snapshot"

fails() { # fails SUBSTRING NAME: checks that the daemon refuses to start and says why
    timeout "$patience" "$build/shouwangd" --config "$SHOUWANG_CONFIG" 2>"$work/fails.log"
    is $? 1 "$2"
    like "$(cat "$work/fails.log")" "$1" "which is reported"
}
again() { # again NAME: checks that the daemon starts with its previous state
    rm -f "$work"/data/*.snapshot
    start_daemon
    is "$(status_of '.county | del(.evaluation_count)')" "$before" "$1"
    event a1 medical.bill person-idno/11010519491231002X "$bill" | timeout "$patience" "$build/shouwang" event publish - >"$work/again.txt" 2>&1
    is "$(status_of '.county | del(.evaluation_count)')" "$before" "and whom the numbers mean"
    stop_daemon
}
kept=$(cat "$key")

# ---- another key, or none ------------------------------------------------------------------------
mv "$key" "$work/kept"
fails "shouwang.key is missing" "no start without the key"
ok $([ ! -e "$key" ]; echo $?) "no new one is made"
echo 00112233445566778899aabbccddeeff >"$key" && chmod 600 "$key"
fails "is that of another database" "nor with another one"
echo "${kept%?}" >"$key"
fails "is damaged" "nor with a part of it"
echo "$kept" >"$key" && chmod 644 "$key"
fails "everybody may read" "nor with one that everybody may read"
mv "$work/kept" "$key"
again "with its own it goes on"

# ---- a first start that was interrupted ----------------------------------------------------------
put_key() { change_db "insert into meta values ('key', x'$1')"; }
put_key "$kept" && change_db "delete from meta where name = 'key_fingerprint'"
rm "$key"
again "the key is taken out of the database"
is "$(cat "$key") $(meta)" "$kept id key_fingerprint" "into the file"
is "$(places "$work"/data/shouwang*)" "$key " "and stays nowhere else"
put_key "$kept" && change_db "delete from meta where name = 'key_fingerprint'"
printf 0011 >"$key.new"
again "killed when the file was there: it is the same key"
is "$(cat "$key") $(meta)" "$kept id key_fingerprint" "and the database lets go of it"
put_key "$kept"
echo 00112233445566778899aabbccddeeff >"$key"
fails "is that of another database" "the key of another database is never written over"
is "$(cat "$key") $(meta)" "00112233445566778899aabbccddeeff id key key_fingerprint" "nor is ours lost"
rm "$key"
again "out of the way, ours takes its place"

# ---- a key in another location -------------------------------------------------------------------
mkdir "$work/credentials" "$work/etc"
mv "$key" "$work/etc/county.key"
echo "key_file: etc/county.key" >>"$SHOUWANG_CONFIG"
again "the configuration names the file"
mv "$work/etc/county.key" "$work/credentials/shouwang.key"
chmod 400 "$work/credentials/shouwang.key"
export CREDENTIALS_DIRECTORY="$work/credentials"
again "or systemd hands it in"
ok $([ ! -e "$key" ] && [ ! -e "$work/etc/county.key" ]; echo $?) "and nothing is written"
done_testing
