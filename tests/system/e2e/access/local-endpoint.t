#!/bin/bash
# Tests access to the local endpoint. A Unix socket admits the members of one group, which can read
# none of our other files. A TCP port admits any client, and config check warns about that.
. "$(dirname "$0")/../lib.sh"

group=$(id -Gn | tr ' ' '\n' | tail -1)
[ "$(id -u)" -ne 0 ] || group=nogroup # root can use any group and switch user
write_config
small_county
sockets=$(mktemp -d) && chmod 755 "$sockets"
at_exit '(status=$?; rm -rf "$sockets"; exit $status); finish'
listen() { # listen ADDRESS GROUP
    sed -i "s#^intake:.*#intake: {router: [\"$1\"], group: $2}#" "$SHOUWANG_CONFIG"
}
bill='{"person":"P1","kind":"inpatient","self_paid":60}'

# ---- a port --------------------------------------------------------------------------------------
like "$(shouwang config check)" "anyone who can reach tcp://127.0.0.1:$router_port can report as any department" \
    "a port lets in anybody, says config check"
with() { # with KEY ADDRESS: prints the output of config check for that setting
    sed "s#$1: \[[^]]*#$1: [\"$2\"#" "$SHOUWANG_CONFIG" >"$work/other.yaml"
    shouwang --config "$work/other.yaml" config check
}
like "$(with pub tcp://127.0.0.1:7702)" "anyone who can reach tcp://127.0.0.1:7702 can hear" "also where cases are published"
for key in router pub; do
    out=$(with $key "tcp://*:7411")
    is $? 1 "$key: other machines are not let in by the way"
    like "$out" "set intake: allow_remote: true" "but by a word of its own"
done
start_daemon
like "$(cat "$work/daemon.log")" "anyone who can reach tcp://127.0.0.1:$router_port" "so does the daemon's log"
is "$(shouwang status 2>&1 >/dev/null)" "" "not each command"
: <>"/dev/tcp/127.0.0.1/$router_port"
wait_for grep -q "connect a DEALER socket" "$work/daemon.log"
ok $? "a client that leaves without a message is logged, with what to do"
stop_daemon

# ---- a group that does not exist -----------------------------------------------------------------
listen "ipc://$sockets/events" nobody-knows
out=$(shouwang config check)
is $? 1 "a group that is missing is a mistake"
like "$out" "there is no group nobody-knows; make it" "with what to do"
timeout "$patience" "$build/shouwangd" --config "$SHOUWANG_CONFIG" 2>"$work/refused.log"
is $? 1 "the daemon does not start without it"
like "$(cat "$work/refused.log")" "there is no group nobody-knows" "and says so"

# ---- a socket in a folder ------------------------------------------------------------------------
listen "ipc://$sockets/events" "$group"
case $(shouwang config check) in *"anyone who can reach"*) ok 1 "nothing to warn of" ;; *) ok 0 "nothing to warn of" ;; esac
umask 077
start_daemon
umask 022
is "$(stat -c '%a %G' "$sockets/events")" "660 $group" "the socket is for us and the group, whatever the umask"
like "$(shouwang event import "$work/county" 2>&1)" "13 stored" "import finds it"
like "$(event b1 medical.bill household/H100421 "$bill" | shouwang event publish - 2>&1)" "1 stored" "so does publish"

as() { # as GROUP COMMAND…: runs the command as an account with only this group
    setpriv --reuid 65533 --regid "$1" --clear-groups "${@:2}" 2>&1
}
if [ "$(id -u)" -eq 0 ] && command -v setpriv >/dev/null; then
    cp "$build/shouwang" "$sockets/"
    event b2 medical.bill household/H100421 "$bill" >"$sockets/event"
    send() { as "$1" "$sockets/shouwang" event publish --endpoint "ipc://$sockets/events" "$sockets/event"; }
    like "$(send 65533)" "this user may not send events" "a stranger is refused at once"
    like "$(send "$group")" "1 stored" "a member sends"
    chmod 755 "$work"
    out=$(as "$group" cat "$work/data/shouwang.db" | head -c 300)
    like "$out" "Permission denied" "and cannot read the database"
fi
done_testing
