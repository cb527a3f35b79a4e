#!/bin/bash
# Runs a real Kannel (bearerbox and smsbox) with the shipped kannel.conf and fake phones on free ports
# of 127.0.0.1, for end-to-end tests and demonstrations.
#
#   kannel.sh start DIR              with KANNEL_SMPP=PORT, the carrier is an SMPP server there
#   kannel.sh setup DIR LINE         adds LINE, as printed by `shouwang gateway setup`, to the
#                                    configuration; replies are forwarded from then on
#   kannel.sh inbox DIR              prints the received texts: number, tab, text
#   kannel.sh reply DIR NUMBER TEXT  sends a reply from a phone
#   kannel.sh stop DIR
#
# start creates DIR, which holds all files, and prints lines for eval: KANNEL_SEND (base URL of
# sendsms), KANNEL_USER, KANNEL_PASSWORD, KANNEL_SENDER, KANNEL_ADMIN, KANNEL_PIDS.
#
# There are two connections to the fake carrier, because fakesmsc allows one client per port. A
# permanent client on the first port receives all outgoing messages, and each reply uses a
# short-lived client on the second.
set -u
. "$(dirname "$0")/wait.sh"

PATH=$PATH:/usr/sbin # Debian installs the boxes here, outside a normal user's PATH
fakesmsc=/usr/lib/kannel/test/fakesmsc
password=kannel-$$-$RANDOM
sender=10690000

die() {
    echo "kannel.sh: $*" >&2
    exit 1
}

is_listening() { (exec 3<>"/dev/tcp/127.0.0.1/$1"); }
status_page() { curl -fs --noproxy '*' "$(cat "$dir/status-url")"; }
has_smsbox() { status_page | grep -q '^ *smsbox:'; }
replies_received() { status_page | sed -n 's/^SMS: received \([0-9]*\).*/\1/p'; }

# Without KANNEL_SMPP, nothing listens on the carrier's port, and two fake lines stand in for it.
write_config() {
    sed -e "s/\b13000\b/$admin/; s/\b13001\b/$box/; s/\b13013\b/$send/; s/\b2775\b/${KANNEL_SMPP:-$unused}/" \
        -e "s/KANNEL_PASSWORD/$password/; s/CARRIER_HOST/127.0.0.1/; s/CARRIER_PASSWORD/secret/; s,/var/[a-z]*/kannel,$dir," \
        "$(dirname "$0")/../../../systemd/kannel.conf"
    echo 'get-url = "http://127.0.0.1:1/nobody-yet"'
    [ -n "${KANNEL_SMPP:-}" ] || cat <<END

group = smsc
smsc = fake
smsc-id = phones
port = $phones
connect-allow-ip = 127.0.0.1

group = smsc
smsc = fake
smsc-id = replies
port = $replies
connect-allow-ip = 127.0.0.1
allowed-smsc-id = "nothing-goes-out-here"
END
}

start_smsbox() {
    : >"$dir/smsbox.log"
    smsbox -v 4 "$dir/kannel.conf" >"$dir/smsbox.out" 2>&1 </dev/null &
    echo $! >"$dir/smsbox.pid"
    echo $! >>"$dir/pids"
    if ! eventually has_smsbox || ! eventually is_listening "$send"; then
        stop "$dir"
        die "smsbox did not start: $(tail -n 5 "$dir/smsbox.log")"
    fi
}

setup() {
    dir=$(cd "$1" && pwd)
    line=$(printf '%s\n' "$2" | grep '^get-url = ') || die "no get-url in: $2"
    send=$(sed -n 's/^sendsms-port = //p' "$dir/kannel.conf")
    line=$line perl -i -pe 's/^get-url = .*/$ENV{line}/' "$dir/kannel.conf"
    old=$(cat "$dir/smsbox.pid")
    kill -KILL "$old"
    eventually has_ended "$old" || die "the old smsbox does not end"
    has_no_smsbox() { ! has_smsbox; }
    eventually has_no_smsbox || die "bearerbox keeps the old smsbox"
    sed -i "/^$old\$/d" "$dir/pids"
    start_smsbox
}

start() {
    dir=$1
    for tool in bearerbox smsbox "$fakesmsc" perl iconv curl; do
        command -v "$tool" >/dev/null || die "$tool is missing; install Debian's kannel and kannel-extras"
    done
    mkdir -p "$dir/store" "$dir/dlr" || die "cannot make $dir"
    dir=$(cd "$dir" && pwd)
    [ ! -e "$dir/pids" ] || die "$dir is in use; stop it first"
    read -r admin box send phones replies unused <<<"$("$(dirname "$0")/free-ports" 6 | tr '\n' ' ')"
    write_config >"$dir/kannel.conf"
    echo "http://127.0.0.1:$admin/status.txt?password=$password" >"$dir/status-url"
    : >"$dir/pids"
    bearerbox -v 4 "$dir/kannel.conf" >"$dir/bearerbox.out" 2>&1 </dev/null &
    echo $! >>"$dir/pids"
    if ! eventually is_listening "$box" || ! eventually is_listening "$admin"; then
        stop "$dir"
        die "bearerbox did not start: $(tail -n 5 "$dir/bearerbox.log")"
    fi
    start_smsbox
    if [ -z "${KANNEL_SMPP:-}" ]; then
        # -m 0: only receive. fakesmsc still requires a message argument, which is never sent.
        "$fakesmsc" -H 127.0.0.1 -r "$phones" -i 1 -m 0 "1 2 text x" >"$dir/inbox" 2>&1 </dev/null &
        echo $! >>"$dir/pids"
    fi
    printf '%s\n' "$replies" >"$dir/reply-port"
    cat <<END
KANNEL_SEND=http://127.0.0.1:$send
KANNEL_USER=alert
KANNEL_PASSWORD=$password
KANNEL_SENDER=$sender
KANNEL_ADMIN=http://127.0.0.1:$admin
KANNEL_PIDS="$(tr '\n' ' ' <"$dir/pids")"
END
}

# Uses SIGKILL: bearerbox ignores SIGTERM for a long time while it holds replies, and there is no
# state to save.
stop() {
    dir=$1
    [ -e "$dir/pids" ] || return 0
    pids=$(tac "$dir/pids")
    for pid in $pids; do has_ended "$pid" || kill -KILL "$pid"; done
    for pid in $pids; do eventually has_ended "$pid" || die "process $pid does not end"; done
    rm -f "$dir/pids"
}

# Decodes lines such as "Got message 1: <10690000 13800138000 ucs-2 0%10%97R…>" (percent-encoded
# UTF-16BE). Segments of a long text look like "… udh %05%00%03<ref><total><part> data …" and are
# joined.
inbox() {
    perl -ne 'next unless /Got message \d+: <\S+ (\S+) (?:udh (\S+) data|\S+) (.*)>\s*$/;
        my ($to, $udh, $text) = ($1, $2 // "", $3);
        for ($udh, $text) { tr/+/ /; s/%([0-9A-Fa-f]{2})/chr hex $1/ge; }
        my (undef, undef, undef, $ref, $total, $part) = unpack("C*", $udh);
        if (defined $part) {
            $text = $parts{$to, $ref} .= $text;
            next if $part < $total;
            delete $parts{$to, $ref};
        }
        my @units = unpack("n*", $text);
        my $out = "";
        while (@units) {
            my $c = shift @units;
            $c = 0x10000 + (($c - 0xd800) << 10) + (shift(@units) - 0xdc00)
                if $c >= 0xd800 && $c < 0xdc00 && @units;
            $out .= chr $c;
        }
        utf8::encode($out);
        $out =~ s/\n/ /g;
        print "$to\t$out\n";' "$1/inbox"
}

# fakesmsc stays connected after its last message. It is ended once bearerbox has counted the reply.
reply() {
    dir=$1
    before=$(replies_received)
    has_reply() { [ "$(replies_received)" -gt "$before" ]; }
    coded=$(printf %s "$3" | iconv -f UTF-8 -t UTF-16BE | perl -0777 -pe 's/(.)/sprintf "%%%02X", ord $1/sge')
    "$fakesmsc" -H 127.0.0.1 -r "$(cat "$1/reply-port")" -i 1 -m 1 "$2 $sender ucs2 $coded" \
        >"$1/reply" 2>&1 </dev/null &
    eventually has_reply
    status=$?
    kill -KILL $!
    wait $! 2>/dev/null
    [ $status = 0 ] || die "Kannel did not receive the reply: $(tail -n 5 "$1/reply")"
}

case "${1:-}:$#" in
start:2) start "$2" ;;
setup:3) setup "$2" "$3" ;;
stop:2) stop "$2" ;;
inbox:2) inbox "$2" ;;
reply:4) reply "$2" "$3" "$4" ;;
*) sed -n '2,/^set -u/{/^#/s/^# \{0,1\}//p}' "$0"; exit 2 ;;
esac
