# machine.sh - builds a bare Debian and boots it with its own systemd in a container. It uses the
# host's release, mirror and architecture, and has no network except its own loopback. Sourced by
# the tests in this folder.
#
# The first run builds the root file system and downloads packages into $build/boot; later runs
# reuse them.
machine=$work/root
home=$machine/root # initial working directory inside the container
kept=$build/boot
release=$(. /etc/os-release && echo "$VERSION_CODENAME")

# Builds the root file system, using the host's apt settings to reach the mirror.
make_bare_root() {
    [ ! -s "$kept/$release.tar" ] || return 0
    mirror() {
        apt-get indextargets --format '$(SITE)' 'Created-By: Packages' 'Origin: Debian' \
            "Codename: $release" 'Component: main' | grep -m 1 .
    }
    site=$(mirror) || { apt-get -q update && site=$(mirror); } || return 1
    { apt-config dump | grep '^Acquire::'
      echo 'Dir::Etc::netrc "/etc/apt/auth.conf"; Dir::Etc::netrcparts "/etc/apt/auth.conf.d";'
    } >"$work/apt.conf"
    mmdebstrap --format=tar --variant=minbase --include=systemd,systemd-sysv,dbus --aptopt="$work/apt.conf" \
        "$release" "$kept/$release.new" "deb $site $release main" &&
        mv "$kept/$release.new" "$kept/$release.tar"
}

# Downloads packages into a local mirror, because the container has no network.
fetch_packages() { # fetch_packages PACKAGE…
    fetch() {
        apt-get -q -y --no-install-recommends --download-only -o "Dir::Cache::archives=$kept/mirror" \
            -o "Dir::State::status=$machine/var/lib/dpkg/status" install "$@"
    }
    mkdir -p "$kept/mirror/partial"
    fetch "$@" || { apt-get -q update && fetch "$@"; } || return 1
    mkdir -p "$machine/srv/mirror"
    cp "$kept"/mirror/*.deb "$machine/srv/mirror"
    (cd "$machine/srv/mirror" && dpkg-scanpackages . >Packages)
    echo 'deb [trusted=yes] file:/srv/mirror ./' >"$machine/etc/apt/sources.list"
    echo force-unsafe-io >"$machine/etc/dpkg/dpkg.cfg.d/test" # faster; durability is not needed
}

make_machine() { # make_machine PACKAGE…: makes these packages installable in the container
    mkdir -p "$kept" "$machine"
    make_bare_root && tar -C "$machine" -xf "$kept/$release.tar" && fetch_packages "$@"
}

# Moves this process into a new group below its own in systemd's hierarchies, because the systemds
# of two containers would otherwise take each other's services for their own.
enter_control_group() { # enter_control_group NAME
    local tree group
    for tree in "$(findmnt -nfo TARGET -t cgroup2):" "$(findmnt -nfo TARGET -t cgroup -O name=systemd):name=systemd"; do
        [ -n "${tree%:*}" ] || continue
        group=${tree%:*}$(sed -n "s/^[0-9]*:${tree#*:}://p" /proc/self/cgroup)/$1
        mkdir -p "$group" && echo $BASHPID >"$group/cgroup.procs" || return 1
    done
}

# Boots the container. Only one test may run at a time, because the control groups have fixed names.
# The kill signal powers it off immediately.
boot_machine() {
    [ -n "${nspawn:-}" ] || { exec 9>/run/lock/shouwang-boot && flock -w 900 9; } || return 1
    (enter_control_group "shouwang-${machine##*/}" &&
        exec systemd-nspawn --quiet --register=no --keep-unit --private-network --console=pipe -b \
            --kill-signal=SIGRTMIN+14 -D "$machine") >"$machine.log" 2>&1 </dev/null 9>&- &
    nspawn=$!
    pids="$pids $nspawn"
    wait_for is_up
}
is_up() { # nspawn's first child is not yet the container's init
    init=$(cut -d " " -f 1 "/proc/$nspawn/task/$nspawn/children") && [ -n "$init" ] || return 1
    case $(inside 'systemctl is-system-running') in running | degraded) ;; *) false ;; esac
}

# inside COMMAND: runs a command as root in the container. As in a single terminal, exported
# variables and the working directory carry over to the next command.
inside() {
    nsenter -t "$init" -m -u -i -n -p -C env -i HOME=/root TERM=dumb \
        PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin bash -c '
            cd
            [ ! -e ~/.terminal ] || . ~/.terminal
            trap "{ export -p; printf \"cd %q\\n\" \"\$PWD\"; } >~/.terminal" EXIT
            eval "$1"' bash "$1" </dev/null 2>&1
}

# ---- following the manual ------------------------------------------------------------------------

# passes STATUS NAME [OUTPUT]: a check that, on failure, prints the command's and the services'
# output.
passes() {
    ok "$1" "$2"
    [ "$1" -eq 0 ] || {
        printf '%s\n' "${3:-}" | tail -n 30
        inside 'journalctl --no-pager --no-hostname -n 20 -u "shouwang*" -u kannel -u haproxy'
    } | sed 's/^/#   /'
}

block() { # block NUMBER: prints that code block of the chapter on standard input
    awk -v n="$1" '/^```sh$/ { on = 1; at++; next } /^```$/ { on = 0 } on && at == n'
}

followed=""
# follow PAGE [BLOCK]: runs the page's commands, with $answers as their input. $output holds the last
# output.
follow() {
    chapter=$(cat "$top/daemon/doc/manual/$1.md")
    for n in ${2:-$(seq "$(grep -c '^```sh$' <<<"$chapter")")}; do
        commands=$(block "$n" <<<"$chapter")
        output=$(inside "set -e; exec <<<'${answers:-}'; $commands")
        passes $? "$(sed -n '1s/^# //p' <<<"$chapter"): $(head -n 1 <<<"$commands")" "$output"
        followed="$followed$1 $n"$'\n'
    done
}
