#!/bin/bash
# demo.sh - `make demo-city`: three counties with standbys on one PostgreSQL server, behind HAProxy.
# Everything runs on loopback, and is removed at the end.
. "$(dirname "$0")/cluster.sh"

households=${HOUSEHOLDS:-500} bills=${BILLS:-2000}
say() { printf '\n== %s\n' "$*"; }
show_counties() {
    view "SELECT county, county_name AS name, active, standbys,
                 (SELECT count(*) FROM city.cases c WHERE c.county = m.county) AS cases
          FROM city.counties m ORDER BY 1" -P format=aligned -P tuples_only=off -P footer=off | grep .
}
alert() { wait_for report_collapse "$@" && wait_for text_about "$@" && text_about "$@" | sed 's/^/SMS to /' || exit 1; }

say "Starting PostgreSQL, three counties of $households households with standbys, and HAProxy"
start_city "$households"
show_counties

say "The province's health insurance publishes $bills bills for each county, on that county's own ZeroMQ socket"
start_publisher "${counties[@]}"
publish_bills 1 "$bills" "$households" "${counties[@]}"
for code in "${counties[@]}"; do
    wait_for prints "1-$bills" bills_in "$code" || exit 1
    echo "County $code has stored its bills $(bills_in "$code")."
done

say "The emergency office reports a collapsed house to 平川县, over HTTPS"
alert 610901 7

say "kill -9 on the active daemon of 平川县. A second house collapses"
began=${EPOCHREALTIME/./}
stop 610901 KILL
alert 610901 23
echo "The standby took over, and sent this $(((${EPOCHREALTIME/./} - began) / 1000)) ms after the kill."
show_counties

say "The killed daemon is started again, and becomes the standby"
start_node 610901
wait_for prints 3 view "SELECT sum(standbys) FROM city.counties"
show_counties
printf '\nTo set this up for a city, read daemon/doc/guide/postgresql.md.\n'
