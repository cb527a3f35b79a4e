#!/bin/bash
# restore.t - follows the English guide on backups under systemd, on SQLite and on PostgreSQL. A
# family is erased after a backup, the machine is lost with its database, and another machine gets
# only the repository and its password.
[ "$(id -u)" -eq 0 ] || exec sudo --preserve-env=SHOUWANG_BUILD "$0" "$@"
. "$(dirname "$0")/../e2e/lib.sh"
. "$(dirname "$0")/machine.sh"
package=$(ls -t "$build"/shouwang_*_"$(dpkg --print-architecture)".deb | head -n 1)
guide=$top/daemon/doc/guide/backup.md

typed() { block "$1" <"$guide"; } # typed NUMBER: prints the guide's commands
runs() { # runs COMMAND NAME
    output=$(inside "set -e; $1")
    passes $? "$store: $2" "$output"
}
# restore PASSWORD [SNAPSHOT]: runs the guide's restore, and answers its two questions.
restore() {
    inside "set -e; { $(typed 4 | sed "/backup restore/s/\$/ ${2:-}/"); } < <(printf '%s\n' $1 y)"
}
households() { inside 'shouwang household list --format json' | jq -r '[.items[] | .head_name] | sort | join(" ")'; }
cases() { inside 'shouwang case list --all --format json' | jq -c --arg but "${1:-}" '[.items[] | select(.household.id != $but) | [.case, .household.id]] | sort'; }
collapse() { inside "echo '$(event "lost-$1" house.lost "household/$1" '{"cause":"flood","damage":"collapsed"}')' | shouwang event publish -" >/dev/null; }
is_idle() { [ "$(inside 'systemctl show -P ActiveState shouwang-backup')" != activating ]; }
stamp() { cat "$machine/var/lib/shouwang-backup/done"; }
has_new_stamp() { [ "$(stamp)" != "$before" ]; }
files() { inside "find /etc/shouwang /var/lib/shouwang{,-key} -type f ! -name '*.audit' -exec cksum {} + | sort"; }

new_machine() { # new_machine NAME: boots a Debian with the package, and with an empty server if needed
    local server=""
    [ "$store" = SQLite ] || server=postgresql
    [ -z "${nspawn:-}" ] || { kill "$nspawn" && wait "$nspawn"; rm -rf "$machine"; }
    machine=$work/$store-$1
    { make_machine "$package" $server && cp "$package" "$machine/srv/shouwang.deb" && boot_machine; } >"$work/make.log" 2>&1
    ok $? "$store: the $1 machine boots"
    [ $failed -eq 0 ] || exit 1
    runs "export DEBIAN_FRONTEND=noninteractive LANG=C.UTF-8; cd /; mkdir -p /mnt/nas; apt-get update
        apt-get install -y --no-install-recommends /srv/shouwang.deb $server
        ${server:+runuser -u postgres -- createdb shouwang}" "the package is installed"
}
start_gateway() { # starts a fake gateway in the machine's network, and points the settings at it
    : >"$work/sink.jsonl"
    rm -f "$work/sink.port"
    nsenter -t "$init" -n "$build/tests/system/e2e/sink" "$work/sink.jsonl" >"$work/sink.port" 2>"$work/sink.log" 9>&- &
    pids="$pids $!"
    wait_for test -s "$work/sink.port"
}
use_gateway() { inside "sed -i -E '/profile: kannel, /s/127.0.0.1:[0-9]+/127.0.0.1:$(cat "$work/sink.port")/' /etc/shouwang/shouwang.yaml && shouwang rules reload"; }

small_county
for store in ${1:-SQLite PostgreSQL}; do
    # ---- a county whose alerts still wait for the gateway when it is backed up ----
    new_machine first
    like "$output" "Write down the password" "$store: the installation asks for the password to be noted"
    wait_for stamp
    passes $? "$store: and makes the first backup by itself"
    is "$(inside 'systemctl is-active shouwang-backup.timer')" active "$store: the timer runs"
    [ "$store" = SQLite ] || runs "systemctl stop shouwangd; rm /var/lib/shouwang{,-key}/shouwang.*
        install -m 640 <(echo role-secret) /etc/shouwang/secrets/db.password
        $(typed 6)
        echo 'database: {url: \"postgresql://c610999@127.0.0.1/shouwang\", password_file: secrets/db.password}' >>/etc/shouwang/shouwang.yaml" \
        "the county gets a schema"
    cp -r "$work/county" "$machine/srv"
    one_text_per_alert "$machine/etc/shouwang/rules"
    runs "install -m 640 <(echo sms-secret) /etc/shouwang/secrets/sms.password
        echo 'gateways: {sms: {profile: kannel, params: {base: \"http://127.0.0.1:1\"}, secrets: {password_file: secrets/sms.password}}}' >>/etc/shouwang/shouwang.yaml
        systemctl restart shouwangd; shouwang event import /srv/county" "the county is imported"
    collapse H100421 && collapse H100422
    is "$(households) $(cases | jq length)" "张三 李四 2" "$store: it has two families with a case each"
    kept_cases=$(cases H100421)
    runs "$(typed 1)" "the password is noted"
    password=$output
    wait_for is_idle
    runs "$(typed 2)" "a backup goes off site"
    like "$output" "backup      last: 20" "$store: status has its time"
    runs "$(typed 3)" "restic lists and reads the backups"
    older=$(awk '/^[0-9a-f]+ +20/ && length($1) == 8 { id = $1 } END { print id }' <<<"$output")
    runs '! runuser -u shouwang -- sh -c "cat /etc/shouwang/backup.password || ls /var/backups/shouwang"' \
        "the service's account cannot reach them"

    before=$(stamp)
    runs "for cadre in C1 C2; do shouwang case act 100 not_true --by \$cadre; done # a red case takes two
        shouwang household erase --yes H100421 --by Wang --reason request" "a family is erased"
    wait_for has_new_stamp && wait_for is_idle
    passes $? "$store: a backup follows by itself"
    is "$(ls "$machine/var/lib/shouwang-backup" | xargs)" "done lock" "$store: and leaves no copy"
    rm -rf "$work/nas" && cp -r "$machine/mnt/nas" "$work/nas"

    # ---- another machine ----
    new_machine second
    start_gateway
    wait_for stamp && wait_for is_idle
    inside 'systemctl stop shouwangd' >/dev/null && wait_for is_idle
    before=$(files)
    cp -r "$work/nas/shouwang" "$machine/mnt/nas"
    like "$(restore wrong)" "Nothing was restored: that password does not open" "$store: a wrong password is explained"
    find "$machine/mnt/nas/shouwang/data" -type f -exec perl -0777 -i -pe 'substr($_, length() / 2, 1) ^= "\1"' {} +
    like "$(restore "$password")" "Nothing was restored: /mnt/nas/shouwang is damaged" "$store: so is a damaged repository"
    is "$(files)" "$before" "$store: neither replaces anything"
    cp -r "$work/nas/shouwang" "$machine/mnt/nas"

    answer=$password
    if [ "$store" = PostgreSQL ]; then
        like "$(restore "$password" "$older")" "role and schema must exist" "$store: the restore asks for the lost role"
        runs "$(typed 6)" "which is made with the restored password"
        answer="" # the machine now has the password
    fi
    output=$(restore "$answer" "$older")
    passes $? "$store: the backup from before the erasure is restored" "$output"
    is "$(households)" 李四 "$store: the names are back, and the erased family is not"
    is "$(cases | jq -c 'map(select(.[1] | tostring | startswith("H1004")))')" "$kept_cases" "$store: so is the other family's case"

    use_gateway >>"$work/make.log"
    runs "shouwang gateway test sms 13900139000 --wait 0" "the gateway works"
    before=$(stamp)
    inside 'systemctl restart shouwangd && systemctl is-active shouwang-backup.{timer,path} && systemctl start shouwang-backup' >/dev/null && has_new_stamp
    passes $? "$store: backups go on after a restart"
    is "$(grep -vc 13900139000 "$work/sink.jsonl")" 0 "$store: no old text has left meanwhile"
    runs "$(typed 5)" "the messages are released"
    wait_for grep -q 李四 "$work/sink.jsonl" && ! grep -q 张三 "$work/sink.jsonl"
    passes $? "$store: the waiting alert leaves, but not the erased family's" "$(cat "$work/sink.jsonl")"

    # ---- the data folder and the database are lost, but not the machine ----
    wait_for is_idle
    inside 'systemctl stop shouwangd' && wait_for is_idle
    rm -r "$machine/var/lib/shouwang"
    [ "$store" = SQLite ] || runs "runuser -u postgres -- psql shouwang -c 'DROP SCHEMA c610999 CASCADE; DROP ROLE c610999'
        $(typed 6)" "the schema is made anew"
    output=$(restore "")
    passes $? "$store: the guide's commands restore the newest backup on the same machine" "$output"
    is "$(households)" 李四 "$store: with its family"
done
is "$(grep -c '^```sh$' "$guide")" 6 "nothing in the guide was left out"
done_testing
