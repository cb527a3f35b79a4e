# machine.sh - a bare Debian with a systemd of its own, booted beside this machine: its release, its
# packages' mirror, its processor, no network but a loopback of its own. Sourced by boot.t.
#
# The first run makes the bare root and fetches packages into $build/boot; later ones reuse them.
machine=$work/root
home=$machine/root # where one is in its terminal
kept=$build/boot
release=$(. /etc/os-release && echo "$VERSION_CODENAME")

# The settings with which this machine's own apt reaches its mirror hold for the other one, too.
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

# What `apt-get install` will ask for in the machine, which has no way out: a mirror in a folder.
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
    echo force-unsafe-io >"$machine/etc/dpkg/dpkg.cfg.d/test" # it need not survive a power cut
}

make_machine() { # make_machine PACKAGE…: those are to be had in it
    mkdir -p "$kept" "$machine"
    make_bare_root && tar -C "$machine" -xf "$kept/$release.tar" && fetch_packages "$@"
}

# One at a time: the control groups that they make here have fixed names. The signal puts it off at once.
boot_machine() {
    exec 9>/run/lock/shouwang-boot
    flock -w 900 9 || return 1
    systemd-nspawn --quiet --register=no --keep-unit --private-network --console=pipe -b \
        --kill-signal=SIGRTMIN+14 -D "$machine" >"$work/console.log" 2>&1 </dev/null 9>&- &
    nspawn=$!
    pids="$pids $nspawn"
    wait_for is_up
}
is_up() { # nspawn's first child is not yet the machine's first process
    init=$(cut -d " " -f 1 "/proc/$nspawn/task/$nspawn/children") && [ -n "$init" ] || return 1
    case $(inside 'systemctl is-system-running') in running | degraded) ;; *) false ;; esac
}

# inside COMMAND: as root in the machine, in the one terminal in which everything is done there: what
# it exports and where it stands holds for the next command, too.
inside() {
    nsenter -t "$init" -m -u -i -n -p -C env -i HOME=/root TERM=dumb \
        PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin bash -c '
            cd
            [ ! -e ~/.terminal ] || . ~/.terminal
            trap "{ export -p; printf \"cd %q\\n\" \"\$PWD\"; } >~/.terminal" EXIT
            eval "$1"' bash "$1" </dev/null 2>&1
}
