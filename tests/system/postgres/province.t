#!/bin/bash
# Runs COUNTIES counties on one PostgreSQL server, each subscribed to its own socket of one publisher.
# One is killed: the others go on, and it reports its gap. No county can read another's data.
# Prints memory and connections. Each county has HOUSEHOLDS households, and gets BILLS bills three times.
. "$(dirname "$0")/../city/cluster.sh"

size=${COUNTIES:-3} households=${HOUSEHOLDS:-40} bills=${BILLS:-100} codes=()
start_postgres "max_connections=$((8 * size + 20))" max_locks_per_transaction=256

for ((i = 0; i < size; i++)); do codes+=($((610101 + i / 10 * 100 + i % 10))); done
victim=${codes[0]} neighbour=${codes[1]} others=("${codes[@]:1}")
for code in "${codes[@]}"; do
    port[pages$code]=$(free_ports 1)
    add_hosted_county "$code" "$households" \
        "pages: {listen: \"127.0.0.1:${port[pages$code]}\", address: \"$(url_of "pages$code")\"}"
done
start_publisher "${codes[@]}"

# ---- one county is killed ------------------------------------------------------------------------

publish_round() { publish_bills $((($1 - 1) * bills + 1)) $(($1 * bills)) "$households" "${codes[@]}"; }
all_have() { for code in "${@:2}"; do wait_for prints "$1" bills_in "$code" || return; done; } # all_have RANGES CODE…
status_in() { curl -fs "$(url_of "$1")/api/v1/status" | jq -r "$2"; } # status_in CODE FILTER

publish_round 1
all_have "1-$bills" "${codes[@]}"
ok $? "each of $size counties stores its bills"

stop "$victim" KILL
wait_for grep -qx "$victim left" publisher.log
publish_round 2
all_have "1-$((2 * bills))" "${others[@]}"
ok $? "while one is dead, the others store theirs"
wait_for report_collapse "$neighbour" 7 && wait_for text_about "$neighbour" 7
ok $? "and alert their cadres"

wait_for prints "$bills" grep -cx "$victim lost" publisher.log
start_node "$victim"
wait_for is_subscribed "$victim" && wait_for is_ready "$victim"
publish_round 3
becomes "1-$bills,$((2 * bills + 1))-$((3 * bills))" "the killed county has kept its bills, and subscribes again" bills_in "$victim"
is "$(on "$victim" feed gaps --format json | jq -r '.items[].missing_ranges')" \
    "$((bills + 1))-$((2 * bills)),$((3 * bills + 1))-" "it names the numbers that it has missed"
like "$(on "$victim" status)" "$bills numbered events have not come" "and its status reports them"
all_have "1-$((3 * bills))" "${others[@]}"
ok $? "the others have every bill once"
is "$(for code in "${others[@]}"; do status_in "$code" '"\(.intake.missing_count) \(.county.pending_count)"'; done | sort -u)" \
    "0 0" "they have no gap, and no bill of a stranger"

daemons() { for code in "${codes[@]}"; do echo "${pid[$code]}"; done; }
backends() { pgrep -P "$(head -1 "$pg/data/postmaster.pid")"; }
megabytes() { sed 's,.*,/proc/&/smaps_rollup,' | xargs grep -hs ^Pss: | awk '{ n += $2 } END { print int(n / 1024) }'; }
echo "# $size counties of $households households, with $((3 * bills)) bills each"
echo "#   memory (PSS): daemons $(daemons | megabytes) MB; PostgreSQL $(backends | megabytes) MB"
echo "#   database connections: $(postgres sql -c "SELECT count(*) FROM pg_stat_activity WHERE usename LIKE 'c61%'")"

publish_bills $((bills + 1)) $((2 * bills)) "$households" "$victim"
becomes "1-$((3 * bills))" "the publisher sends the missed bills again" bills_in "$victim"
becomes 0 "which closes the gap" status_in "$victim" .intake.missing_count

# ---- a county's database role --------------------------------------------------------------------

as_victim() { PGPASSWORD=$(<"$pg/password") psql -XqAt "${database[$victim]%#*}" "$@" 2>&1; }
tables=$(postgres sql -c "SELECT tablename FROM pg_tables WHERE schemaname = 'c$neighbour'")
refusals() { # refusals CODE: counts that county's tables that the victim's role may not read
    printf "SELECT count(*) FROM c$1.%s;\n" $tables | as_victim | grep -c "permission denied"
}
is "$(as_victim -c "SELECT count(*) > $bills FROM c$victim.event") $(refusals "$victim")" "t 0" "a county's role reads its own tables"
is "$(refusals "$neighbour")" "$(wc -l <<<"$tables")" "but none of another county's"
like "$(as_victim -c "SET ROLE c$neighbour")" "permission denied" "and cannot take that county's role"

# ---- a county's logins ---------------------------------------------------------------------------

# Both counties have a cadre C1, and a browser sends one host's cookies to all of its ports.
http_status() { curl -s -o /dev/null -w '%{http_code}' "$@"; }
log_in() { # log_in CODE: enters a login code of the victim's cadre C1, with the phone of C1 in that county
    local login_code=$(on "$victim" staff login-code C1 | grep -oP '\d{4}-\d{4}-\d{4}')
    curl -s -o /dev/null -c cookies -d "phone=138${1: -2}000001&code=$login_code" "$(url_of "pages$1")/login"
}
is_logged_in() { curl -s -b cookies "$(url_of "pages$1")/my" | grep -q 'data-token="\w'; }
log_in "$neighbour"
! is_logged_in "$neighbour"
ok $? "a county's login code does not open another's pages"
log_in "$victim"
is_logged_in "$victim"
ok $? "it opens its own"
! is_logged_in "$neighbour"
ok $? "and that session is unknown to the other county"

token=$(on "$victim" token create reader --area "${victim}000000" --days 1 2>>setup.log)
list_cases() { http_status -H "Authorization: Bearer $token" "$(url_of "$1")/api/v1/case/list"; }
is "$(list_cases "$victim") $(list_cases "$neighbour")" "200 401" "an API token reads only its own county"
done_testing
