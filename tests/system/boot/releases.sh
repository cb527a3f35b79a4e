# shellcheck shell=bash disable=SC2154,SC2034 # It shares its variables with lib.sh and machine.sh.
# releases.sh - the packages of release 4.0 and of this checkout, and their backups, in a booted
# machine. The first run builds the old package from git, and keeps it in $build/boot.
commit=1d8c16d776f2d0a0f484b690b61ced07dc52816f
old_package=$kept/release-4.0.deb
# shellcheck disable=SC2012
package=$(ls -t "$build"/shouwang_*_"$(dpkg --print-architecture)".deb | head -n 1)
pages=http://127.0.0.1:7481

in_git() { git -c safe.directory='*' -C "$top" "$@"; }
build_old_package() {
    [ ! -s "$old_package" ] || return 0
    mkdir -p "$work/old" "$kept" && in_git archive $commit | tar -x -C "$work/old" &&
        env -u MAKEFLAGS make -s -C "$work/old" -j"$(nproc)" CFLAGS=-O1 deb &&
        mv "$work"/old/build/shouwang_*.deb "$old_package"
}
runs() { # runs COMMAND NAME
    output=$(inside "set -e; $1")
    passes $? "$2" "$output"
}
install_package() { runs "apt-get install -y --no-install-recommends -o Dpkg::Options::=--force-confold /srv/$1.deb ${3:-}" "$2"; }
is_backup_over() { [ "$(inside 'systemctl show -P ActiveState shouwang-backup')" != activating ]; }
back_up() { # prints the id of a new backup
    wait_for is_backup_over && inside 'systemctl start shouwang-backup' >&2 &&
        inside 'restic -r /var/backups/shouwang -p /etc/shouwang/backup.password snapshots --json' | jq -r '.[-1].id'
}
restore() { # restore SNAPSHOT NAME
    runs "systemctl stop shouwangd; shouwang-backup restore --yes /var/backups/shouwang $1
        systemctl start shouwangd; shouwang message release --yes" "$2"
}
