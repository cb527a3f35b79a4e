#!/bin/bash
# city.t - follows the city's manual on two booted machines, with TLS to PostgreSQL and HAProxy.
# The machines have the handbook's addresses, so that its commands and templates are used verbatim.
# One server on the first machine stands for the Patroni cluster, which ../city/patroni.t covers.
[ "$(id -u)" -eq 0 ] || exec sudo --preserve-env=SHOUWANG_BUILD "$0"
. "$(dirname "$0")/../e2e/lib.sh"
. "$(dirname "$0")/machine.sh"
guide=$top/daemon/doc/manual/city/hosting.md
package=$(ls -t "$build"/shouwang_*_"$(dpkg --print-architecture)".deb | head -n 1)

declare -A init_of
on() { machine=$work/$1 init=${init_of[$1]:-}; } # on MACHINE: runs the following commands there
runs() { # runs COMMAND NAME
    output=$(inside "set -e; $1")
    passes $? "$2" "$output"
}
county() { inside "shouwang --config /etc/shouwang-$1/shouwang.yaml $2"; } # county CODE COMMAND
state() { inside "systemctl show -P StatusText shouwangd@$1"; }

# ---- what the city provides ----------------------------------------------------------------------

provide_machine() { # provide_machine NAME PACKAGE…
    on "$1"
    make_machine "$package" haproxy postgresql-client procps ca-certificates "${@:2}" && boot_machine || return 1
    init_of[$1]=$init
    cp "$package" "$machine/srv/shouwang.deb"
    printf '%s\n' '127.0.0.1 localhost sw.example.gov.cn' '10.0.0.11 db1 db2 db3' >"$machine/etc/hosts"
    install -D -m 644 "$work/city.crt" "$machine/etc/ssl/city-ca.pem"
    install -D -m 644 -t "$machine/usr/local/share/ca-certificates" "$work/city.crt"
    cat "$work"/city.{crt,key} | install -D -m 600 /dev/stdin "$machine/etc/haproxy/shouwang.pem"
    inside "export DEBIAN_FRONTEND=noninteractive LANG=C.UTF-8 && apt-get update &&
        apt-get install -y --no-install-recommends /srv/shouwang.deb ca-certificates ${*:2} &&
        cd /usr/share/doc/shouwang/systemd/city"
}

provide_network() {
    nsenter -t "${init_of[a]}" -n ip link add name lan type veth peer name lan netns "${init_of[b]}" &&
        nsenter -t "${init_of[a]}" -n sh -c 'ip address add 10.0.0.11/24 dev lan && ip link set lan up' &&
        nsenter -t "${init_of[b]}" -n sh -c 'ip address add 10.0.0.12/24 dev lan && ip link set lan up' &&
        on b && inside 'ssh-keygen -t ed25519 -N "" -f ~/.ssh/id_ed25519 &&
                        echo StrictHostKeyChecking accept-new >~/.ssh/config' &&
        install -D -m 600 "$work/b/root/.ssh/id_ed25519.pub" "$work/a/root/.ssh/authorized_keys"
}

provide_database() { # it admits only what the shipped patroni.yml does
    local settings=$(echo "$work"/a/etc/postgresql/*/main)
    sed -n '/pg_hba:/,$s/^ *- //p' "$top/systemd/city/patroni.yml" >"$settings/pg_hba.conf"
    printf '%s\n' "listen_addresses = '*'" ssl_{cert,key}_file="'/etc/ssl/db.pem'" >"$settings/conf.d/city.conf"
    on a && inside "install -m 600 -o postgres /etc/haproxy/shouwang.pem /etc/ssl/db.pem &&
        systemctl restart 'postgresql@*' && export PGPASSWORD=secret &&
        runuser -u postgres -- psql -c \"ALTER ROLE postgres PASSWORD 'secret'\""
}

{
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=city -keyout "$work/city.key" \
        -out "$work/city.crt" -addext subjectAltName=DNS:db1,DNS:db2,DNS:db3,DNS:sw.example.gov.cn &&
        provide_machine a postgresql openssh-server && provide_machine b openssh-client &&
        provide_network && provide_database
} >"$work/make.log" 2>&1
ok $? "two machines and a database"
[ $failed -eq 0 ] || exit 1

# ---- two counties --------------------------------------------------------------------------------

follow city/hosting 1
follow city/hosting "2 3"
like "$output" "https://610901.sw.example.gov.cn/setup?key=" "the command prints the county's link"
follow city/hosting 3
is "$(grep -c 'setup?key=' <<<"$output")" 0 "which a repeat does not replace"
runs '! PGPASSWORD=wrong shouwang-add-county 610902 青岭县' "it fails without the database's password"
runs 'shouwang-add-county 610902 青岭县' "and is completed by a repeat"
on b
follow city/hosting 2
runs '! PGPASSWORD=secret shouwang-add-county 610901 平川县' "a county cannot be created twice"
follow city/hosting 4
becomes "standing by" "the second machine stands by" state 610901
[ $failed -eq 0 ] || exit 1 # everything below would only time out

inside 'systemctl stop shouwangd@610901' # so that it does not take over during the restart below
on a
for code in 610901 610902; do
    mkdir "$machine/srv/$code"
    "$top/tests/system/city/province.pl" register $code 20 "$machine/srv/$code"
    county $code "event import /srv/$code" >>"$work/import.log"
    digest=$(printf "token-$code" | sha256sum | cut -c-64)
    sed -i "/^intake:/a\\  feeds: {应急局: [{token_sha256: \"$digest\", until: $(date -d '30 days' +%F)}]}" \
        "$machine/etc/shouwang-$code/shouwang.yaml"
    runs "systemctl restart shouwangd@$code" "county $code restarts with a department's token"
done
everything() {
    inside 'find /etc/shouwang-* /etc/haproxy /var/lib/shouwang-*-key -type f | sort | xargs md5sum
            systemctl show -P MainPID shouwangd@61090{1,2}'
}
before=$(everything)
follow city/hosting 3
is "$(everything)" "$before" "another repeat changes no file and restarts no county"
runs '! runuser -u shouwang-610902 cat /etc/shouwang-610901/secrets/db.password' "a county cannot read another's secrets"
on b
follow city/hosting 4
runs 'shouwang-add-county 610902 --from 10.0.0.11' "the second county gets its standby"

# ---- a department's events, through the second machine's HAProxy ---------------------------------

collapse() { # collapse HOUSEHOLD: reports a collapsed house, as a department does
    local code=${1:1:6}
    event "lost-$1" house.lost "household/$1" '{"cause":"flood","damage":"collapsed"}' | sed s/e2e/yingji/ |
        nsenter -t "${init_of[b]}" -n curl -fsS --noproxy '*' --cacert "$work/city.crt" --json @- \
            --resolve sw.example.gov.cn:8443:10.0.0.12 -H "Authorization: Bearer token-$code" \
            https://sw.example.gov.cn:8443/$code/events
}
cases() { county "$1" 'case list --level red --format json' | jq -r '[.items[].household.id] | sort | join(" ")'; }
wait_for collapse H610901-1 && wait_for collapse H610902-1
passes $? "each county takes a department's events"
on a
becomes H610901-1 "the first county gets its own" cases 610901
becomes H610902-1 "and so does the second" cases 610902

# ---- backups -------------------------------------------------------------------------------------

is_backup_over() { [ "$(inside 'systemctl show -P ActiveState shouwang-backup@610901')" != activating ]; }
has_backup() { [ -e "$machine/var/lib/shouwang-610901-backup/done" ] && is_backup_over; }
for name in a b; do
    on $name
    wait_for is_backup_over
    rm -f "$machine/var/lib/shouwang-610901-backup/done"
    printf '%s\n' '[Timer]' OnActiveSec=0 RandomizedDelaySec=0 AccuracySec=1 |
        install -D -m 644 /dev/stdin "$machine/etc/systemd/system/shouwang-backup@610901.timer.d/now.conf"
    inside 'systemctl daemon-reload && systemctl try-restart shouwang-backup@610901.timer'
    wait_for has_backup
    passes $? "the timer makes a backup over TLS on machine $name"
    rm -r "$machine/etc/systemd/system/shouwang-backup@610901.timer.d"
    inside 'systemctl daemon-reload'
done
# A take-over starts a backup, which would be the one that is restored below.
runs 'systemctl mask --runtime --now shouwang-backup@610901.path' "the backup on the standby stays the newest"

# ---- a take-over, and a restore on the machine that took over ------------------------------------

on a
inside 'systemctl kill --signal=KILL shouwangd@610901'
wait_for collapse H610901-2
on b
becomes "H610901-1 H610901-2" "after a kill, the standby has the county and gets its events" cases 610901
on a
becomes "standing by" "the first machine comes back as the standby" state 610901
inside 'systemctl stop shouwangd@610901'
on b
follow city/hosting 5
is "$(cases 610901)" H610901-1 "the county is what it was at the backup"
wait_for collapse H610901-3
becomes "H610901-1 H610901-3" "and goes on" cases 610901
on a
inside 'systemctl start shouwangd@610901'
becomes "standing by" "with its standby" state 610901
is "$(cases 610902)" H610902-1 "the other county is untouched"
is "$(inside "runuser -u postgres -- psql -At shouwang -c 'SELECT county_name, active, standbys FROM city.counties ORDER BY county'" | xargs)" \
    "平川县|t|1 青岭县|t|1" "the city sees both, each with a standby"
is "$(cd "$work" && ls {a,b}/var/lib/shouwang-610901*/shouwang.key | xargs -n 1 dirname | xargs)" \
    "a/var/lib/shouwang-610901-key b/var/lib/shouwang-610901-key" "neither machine has the key in the data folder"

# ---- a release with other rules: first the standby restarts, and then the active machine ---------

for name in a b; do
    on $name
    echo '# later' >>"$machine/usr/share/shouwang/rules/work.yaml"
    inside 'systemctl restart shouwangd@610901'
done
upgrades() { county 610901 'rules history' | grep -c 随附的规则随程序升级; }
state_on() { (on "$1" && state 610901); }
follows() { tail -n 1 "$machine/etc/shouwang-610901/rules/work.yaml"; }
on a
becomes 1 "the machine that takes over activates the new rules" upgrades
becomes "standing by" "beside a standby" state_on b
inside 'systemctl restart shouwangd@610901'
on b
becomes "# later" "whose folder follows at its own take-over" follows
becomes 1 "without a second activation" upgrades
is "$(sort -u <<<"$followed" | grep -c .)" "$(grep -c '^```sh$' "$guide")" "nothing in the guide was left out"
done_testing
