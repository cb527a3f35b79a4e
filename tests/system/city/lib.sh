# lib.sh - several counties and a publisher, on the shipped rules and on a Monday morning.
#
# A node is one daemon, with its files in $work/NODE. A county's first node is named by its code,
# such as 610901, and its standby is 610901b. All counties send their texts to one fake gateway.
. "$(dirname "${BASH_SOURCE[0]}")/../e2e/lib.sh"

declare -A port pid # of each node, and of the other programs
declare -A database # of each county that is not on SQLite
umask 077
cd "$work" || exit 1
cp -rL "$rule_folder" rules
clock_at "2026-11-23 09:00"
start_sink
echo pw >password

province() { "$top/tests/system/city/province.pl" "$@"; }
on() { shouwang --config "$work/$1/shouwang.yaml" "${@:2}"; } # on NODE COMMAND…
is_ready() { curl -fs -m 2 -o /dev/null "http://127.0.0.1:${port[$1]}/-/ready"; }

# spawn NAME PROGRAM…: starts a program in the background, with its output in NAME.log.
spawn() {
    "${@:2}" >>"$1.log" 2>&1 &
    pid[$1]=$!
    pids="$pids $!"
}
stop() { kill -"${2:-TERM}" "${pid[$1]}" && wait "${pid[$1]}" 2>/dev/null; } # stop NAME [SIGNAL]

# ---- counties ------------------------------------------------------------------------------------

start_node() { spawn "$1" run "$build/shouwangd" --config "$work/$1/shouwang.yaml"; }

# add_county CODE HOUSEHOLDS [SETTING]: starts a county and imports its register. It subscribes to its
# own socket of the publisher, and takes the emergency office's events with the token in CODE.token.
# SETTING is one more line of its configuration.
add_county() {
    mkdir -p "$1"/{data,register}
    port[$1]=$(free_ports 1)
    printf %s "$SRANDOM-$SRANDOM-$SRANDOM" >"$1.token"
    cat >"$1/shouwang.yaml" <<END
data: data
rules: ../rules
key_file: ../$1.key
intake:
  router: ["ipc://$work/$1/events"]
  sub: [{connect: "ipc://$work/$1.pub", feed: 医保局}]
  feeds: {应急局: [{token_sha256: "$(sha256sum <"$1.token" | cut -c-64)", until: 2027-12-31}]}
http: {listen: "127.0.0.1:${port[$1]}"}
gateways:
  sms: {profile: kannel, params: {base: "http://127.0.0.1:$sink_port"}, secrets: {password_file: ../password}}
${3:-}
END
    start_node "$1"
    province register "$1" "$2" "$1/register"
    wait_for is_ready "$1" &&
        on "$1" event import --quiet --as-of 2026-10-01 "$1/register" 2>>setup.log || exit 1
}

# county_db CODE SQL: queries a county's database, with its encrypted columns readable.
county_db() { "$build/tests/system/e2e/sql" read "$1.key" "${database[$1]:-$1/data/shouwang.db}" "$2"; }

url_of() { echo "http://127.0.0.1:${port[$1]}"; }

# ---- the province's publisher --------------------------------------------------------------------

# start_publisher CODE…: opens one socket for each county, and waits until all have subscribed.
start_publisher() {
    local code
    mkfifo to-publish
    exec 8<>to-publish
    spawn publisher "$top/tests/system/city/publisher.py" to-publish "$@"
    for code; do wait_for is_subscribed "$code" || exit 1; done
}
is_subscribed() { [ "$(grep -s "^$1 " publisher.log | tail -1)" = "$1 joined" ]; }

# publish_bills FIRST LAST HOUSEHOLDS CODE…: sends each county its own bills with these numbers.
publish_bills() { province bills "$@" >&8; }

# bills_in CODE: prints the numbers of the bills in a county's log as ranges, such as 1-20,41-60.
# A bill that was stored twice begins a new range.
bills_in() {
    county_db "$1" 'SELECT body FROM event WHERE kind = 1' | sed -n "s/.*\"id\":\"JS-$1-\([0-9]*\)\".*/\1/p" | sort -n |
        awk 'NR == 1 { printf "%d-", $1 } NR > 1 && $1 != last + 1 { printf "%d,%d-", last, $1 } { last = $1 } END { print last }'
}
