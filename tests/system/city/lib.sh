# lib.sh - several counties and a router, on the shipped rules and on a Monday morning.
#
# A node is one daemon, with its files in $work/NODE. A county's first node is named by its code,
# such as 610901, and its standby is 610901b. All counties send their texts to one fake gateway.
. "$(dirname "${BASH_SOURCE[0]}")/../e2e/lib.sh"

declare -A port pid # of each node, and of the router
declare -A database # of each county that is not on SQLite
feeds=(医保局 民政局 应急局 气象局 住建局)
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

# make_tokens FOLDER: writes a token for each feed, and prints the value of feeds: that accepts them.
make_tokens() {
    local feed digest
    mkdir -p "$1"
    for feed in "${feeds[@]}"; do printf %s "$SRANDOM-$SRANDOM-$SRANDOM" >"$1/$feed"; done
    printf '{'
    (cd "$1" && sha256sum "${feeds[@]}") | while read -r digest feed; do
        printf '%s: [{token_sha256: "%s", until: 2027-12-31}], ' "$feed" "$digest"
    done
    printf '}'
}

# ---- counties ------------------------------------------------------------------------------------

start_node() { spawn "$1" run "$build/shouwangd" --config "$work/$1/shouwang.yaml"; }

# add_county CODE HOUSEHOLDS [SETTING]: starts a county, imports its register and makes the router's
# tokens. SETTING is one more line of its configuration.
add_county() {
    mkdir -p "$1"/{data,register,backups}
    port[$1]=$(free_ports 1)
    cat >"$1/shouwang.yaml" <<END
data: data
rules: ../rules
key_file: ../$1.key
intake: {router: ["ipc://$work/$1/events"], feeds: $(make_tokens "tokens/$1")}
http: {listen: "127.0.0.1:${port[$1]}"}
backup: {folder: backups}
gateways:
  sms: {profile: kannel, params: {base: "http://127.0.0.1:$sink_port"}, secrets: {password_file: ../password}}
${3:-}
END
    start_node "$1"
    province register "$1" "$2" "$1/register"
    wait_for is_ready "$1" &&
        on "$1" event import --quiet --as-of 2026-10-01 "$1/register" 2>>setup.log &&
        on "$1" token create router --area "${1}000000" --days 30 --allow 'register hashes' \
            >"tokens/$1/lookup" 2>>setup.log || exit 1
}

# county_db CODE SQL: queries a county's database, with its encrypted columns readable.
county_db() { "$build/tests/system/e2e/sql" read "$1.key" "${database[$1]:-$1/data/shouwang.db}" "$2"; }

# rows_in CODE: prints the row numbers of the generated bills that are in a county's log.
rows_in() {
    county_db "$1" 'SELECT body FROM event WHERE kind = 1' |
        perl -ne 'printf "%.0f\n", 100 * ($1 - 100) if /"outpatient"/ && /"total":"?([\d.]+)/' | sort -n
}
# misrouted CODE…: prints the counties that do not have exactly their rows of the generated list.
misrouted() { for code; do rows_in "$code" | cmp -s - "$code.expected" || echo "$code"; done; }

# ---- the router ----------------------------------------------------------------------------------

url_of() { echo "http://127.0.0.1:${port[$1]}"; }

write_routes() { # write_routes CODE…
    port[router]=${port[router]:-$(free_ports 1)}
    {
        echo "listen: 127.0.0.1:${port[router]}"
        echo "feeds: $(make_tokens tokens/router)"
        echo "counties:"
        for code; do echo "  \"$code\": {url: \"$(url_of "$code")\", tokens: tokens/$code}"; done
    } >route.yaml
}
add_queue() { # gives the router a schema on the server $pg
    od -An -N32 -tx1 /dev/urandom | tr -d ' \n' >queue.key
    echo "database: {url: \"$(postgres county router)?connect_timeout=$patience\", password_file: $pg/password}" >>route.yaml
}
route() { shouwang route --routes route.yaml "$@"; }
start_router() { # start_router [SECONDS]: by default, a county that is merely slow gets no queue
    spawn router run "$build/shouwang" route --routes route.yaml --wait "${1:-10}" && wait_for is_ready router
}
route_metric() { # route_metric PREFIX: adds up the samples of shouwang_route_PREFIX…
    curl -s "$(url_of router)/metrics" | awk -v name="shouwang_route_$1" 'index($0, name) == 1 { n += $2 } END { print n }'
}
wait_for_queues() { wait_for prints 0 postgres sql -c "SELECT count(*) FROM router.queue WHERE county !~ 'damaged'"; }

# post FEED [TYPE]: posts stdin to the router, saves the response in `response`, and prints its status.
# $via may name another router.
post() {
    curl -s -o response -w '%{http_code}' -H "Authorization: Bearer $(<"tokens/router/$1")" \
        -H "Content-Type: ${2:-application/json}" --data-binary @- "$(url_of "${via:-router}")/events"
}
