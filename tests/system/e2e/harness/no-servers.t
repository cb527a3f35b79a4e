#!/bin/bash
# Tests that .ci/packages leaves no server enabled or started. The real dpkg and Debian's own helpers
# install small packages below a scratch root. Only apt-get, sudo and id are replaced.
. "$(dirname "$0")/../lib.sh"

grep -qs DPKG_ROOT /usr/sbin/update-rc.d || skip_all "this needs Debian 12 or later"
cd "$work" || exit
export DPKG_ROOT=$work/root DPKG_FORCE=not-root,script-chrootless PATH=$PATH:/usr/sbin:/sbin

make_package() { # make_package NAME: has a service, a timer and an init script, set up as by debhelper
    mkdir -p "$1"/{DEBIAN,etc/init.d,lib/systemd/system}
    printf '%s\n' "Package: $1" "Version: 1" "Architecture: all" "Maintainer: nobody" "Description: none" \
        >"$1/DEBIAN/control"
    printf '[Install]\nWantedBy=multi-user.target\n' >"$1/lib/systemd/system/$1.service"
    printf '[Install]\nWantedBy=timers.target\n' >"$1/lib/systemd/system/$1.timer"
    printf '%s\n' '#!/bin/sh' '### BEGIN INIT INFO' '# Default-Start: 2' '# Default-Stop: 0' '### END INIT INFO' \
        >"$1/etc/init.d/$1"
    cat >"$1/DEBIAN/postinst" <<END
#!/bin/sh -e
update-rc.d $1 defaults
for unit in $1.service $1.timer; do
    if deb-systemd-helper --quiet was-enabled \$unit; then deb-systemd-helper enable \$unit; fi
done
# The real programs refuse a call without arguments, so nothing on this machine is ever started.
invoke-rc.d >/dev/null 2>&1 || echo $1 >>"$work/started"
deb-systemd-invoke >/dev/null 2>&1 || echo $1 >>"$work/started"
END
    chmod 755 "$1/DEBIAN" "$1/DEBIAN/postinst" "$1/etc/init.d/$1"
    dpkg-deb --root-owner-group -Znone --build "$1" >/dev/null
}
for package in haproxy pgbouncer logrotate; do make_package $package; done

# This apt-get installs the three packages. With $TROUBLE, it stops before it has configured them.
mkdir bin
cat >bin/apt-get <<'STUB'
#!/bin/sh
[ "$1" = install ] || exit 0
for word; do case $word in DPkg::Path=*) PATH=${word#*=} ;; esac; done
dpkg --unpack haproxy.deb pgbouncer.deb logrotate.deb
case $TROUBLE in
failure) exit 100 ;;
INT | TERM | HUP) kill -"$TROUBLE" 0 ;;
esac
dpkg --configure --pending
STUB
printf '#!/bin/sh\ncase $* in *apt-get* | *dpkg*) exec "$@" ;; esac\n' >bin/sudo
printf '#!/bin/sh\necho 1000\n' >bin/id
printf '#!/bin/sh\n[ "$4" = haproxy ] || echo installed\n' >bin/dpkg-query
chmod +x bin/*

new_machine() { # on which pgbouncer is installed and enabled
    rm -rf root && mkdir -p root/var/{lib/dpkg,log} root/etc/rc{0,2}.d
    dpkg --install pgbouncer.deb >>dpkg.log 2>&1
    : >started
}
packages() { # runs in a process group of its own, like a job of a terminal
    PATH=$work/bin:$PATH SHOUWANG_BUILD=$work/b setsid -w env --default-signal "$top/.ci/packages" city >>packages.log 2>&1
}
enabled() { find root/etc -type l \( -path '*.wants/*' -o -name 'S*' \) -printf '%f\n' | LC_ALL=C sort | xargs; }
others="S01logrotate S01pgbouncer logrotate.service logrotate.timer pgbouncer.service pgbouncer.timer"

new_machine
packages
is "$? $(dpkg-query -W -f '${db:Status-Status}' haproxy)" "0 installed" "a server is installed"
is "$(enabled)" "$others" "but not enabled, unlike a system unit and a server that was enabled before"
is "$(cat started)" "" "nothing is started"
dpkg --install haproxy.deb >>dpkg.log 2>&1
is "$? $(enabled)" "0 $others" "a later upgrade of the server does not enable it either"
like "$(cat started)" haproxy "and finds Debian's own helpers in place"

for trouble in failure INT TERM HUP; do
    new_machine
    ! TROUBLE=$trouble packages
    ok $? "the installation stops halfway ($trouble)"
    dpkg --configure --pending >>dpkg.log 2>&1
    is "$(enabled)" "$others" "and the next run of dpkg does not enable the server"
done
done_testing
