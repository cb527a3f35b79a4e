#!/bin/bash
# Tests that the data folder is useless without the key, that the key can be rotated, and that a
# changed byte is found by every command that would rely on it.
. "$(dirname "$0")/../lib.sh"
use_overlay # messages must go out at once, at any hour

start_sink
echo pw >"$work/password" && chmod 600 "$work/password"
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
write_config
small_county
data=$work/data
key=$data/shouwang.key
readable() { grep -rlaE "$1" "$data" | tr '\n' ' '; } # lists the files that a thief finds it in
households() { items case list | jq -r .household.id | sort | tr '\n' ' '; }

start_daemon
shouwang event import "$work/county" >/dev/null
event e1 house.lost household/H100421 '{"cause":"flood","damage":"collapsed"}' | shouwang event publish - >/dev/null
call_in mo "id=r1&from=13800138001&text=secret-reply"
shouwang gateway pause sms --by secret-name --reason secret-reason >/dev/null
shouwang gateway resume sms --by secret-name --reason secret-reason >/dev/null
echo '{"secret-rejected":1}' | shouwang event publish - >/dev/null 2>&1
secrets='secret-(reply|name|reason|rejected)|collapsed|张三|13800138001'
is "$(sql dump "$data/shouwang.db" | grep -aoE "$secrets" | LC_ALL=C sort -u | tr '\n' ' ')" \
    "13800138001 collapsed secret-name secret-reason secret-rejected secret-reply 张三 " "names, phones and free text are stored"
is "$(readable "$secrets")" "" "but cannot be found in the database or its WAL"
stop_daemon
[ -s "$data/shouwang.snapshot" ]
is "$? $(readable "$secrets")" "0 " "nor in the snapshot"

# ---- rotation ------------------------------------------------------------------------------------
start_daemon
cp "$key" "$work/old.key"
sqlite3 "$data/shouwang.db" ".backup $work/before.db"
shouwang key rotate --yes >/dev/null
is "$? $(wc -l <"$key") $(head -n 1 "$key")" "0 2 $(cat "$work/old.key")" "a rotation adds a line to the key file"
is "$(db "select count(*) from audit_record where kind = 'key_rotated'")" 1 "and is audited"
is "$(households)" "H100421 " "the county goes on"
out=$(shouwang db verify --key-file "$work/old.key" 2>&1)
is $? 1 "the old key file does not open the database"
like "$out" "not checked" "and verify says what it could not check"
stop_daemon KILL
cp "$key" "$work/new.key" && cp "$work/old.key" "$key"
like "$(timeout "$patience" "$build/shouwangd" --config "$SHOUWANG_CONFIG" 2>&1)" "put back the newest one" "nor does the daemon start with it"
cp "$work/new.key" "$key"
cp -a "$data" "$work/rotated"
shouwang db restore --yes "$work/before.db" --key "$work/old.key" >/dev/null && start_daemon
is "$? $(households)" "0 H100421 " "a backup from before the rotation is restored"
shouwang db verify --key-file "$work/old.key" >/dev/null 2>&1
is "$? $(wc -l <"$key")" "1 2" "which does not undo the rotation"
uploads() { items upload list | jq -r "select(.state.name == \"${1:-done}\") | .upload // empty" | wc -l; }
is "$(uploads)" 6 "the files that were kept before the rotation can still be read"
stop_daemon

# A thief with the old key file and an old database starts a daemon on today's uploads.
mv "$data" "$work/real" && mkdir "$data"
cp -a "$work/rotated"/uploads* "$data"
cp "$work/before.db" "$data/shouwang.db" && cp -p "$work/old.key" "$key"
start_daemon
is "$? $(uploads) $(uploads failed)" "0 0 6" "but not with the old key file, which lists them as failed"
shouwang event import "$work/county/areas.csv" 2>/dev/null
stop_daemon
cp "$work/new.key" "$key"
start_daemon
is "$(uploads)" 7 "with the right key file they are back, beside an upload of the meantime"
stop_daemon
rm -r "$data" && mv "$work/real" "$data"

# ---- a changed byte ------------------------------------------------------------------------------
shouwang db verify >/dev/null
ok $? "the database is intact"
perl -e 'open my $f, "+<:raw", shift or die; local $/; my $at = rindex(<$f>, "H100421");
    seek $f, $at + 6, 0; print $f "2"' "$data/shouwang.db"
for command in "db verify" "db backup $work/backup.db"; do
    like "$(shouwang $command 2>&1; echo "exit $?")" "exit 1" "${command%% /*} finds a changed digit"
done
like "$(timeout "$patience" "$build/shouwangd" --config "$SHOUWANG_CONFIG" 2>&1)" "damaged" "so does the start"
done_testing
