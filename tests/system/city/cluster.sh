# cluster.sh - adds PostgreSQL, standbys, the shipped HAProxy configuration and the city view to
# lib.sh.
. "$(dirname "$0")/../city/lib.sh"

examples=$top/systemd/city
pg_bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -1)
PATH=$pg_bin:$PATH

database_setting() { # database_setting URL: prints the line for add_county
    echo "database: {url: \"$1\", password_file: $pg/password, takeover_seconds: ${takeover_seconds:-$patience}}"
}
add_hosted_county() { # add_hosted_county CODE HOUSEHOLDS [SETTING]: adds a county on the server $pg
    local url=$(postgres county "c$1")?connect_timeout=$patience
    database[$1]=$url#$pg/password
    add_county "$1" "$2" "$(database_setting "$url")"$'\n'"${3:-}"
}

configure_standby() { # configure_standby CODE
    mkdir -p "$1b/data"
    port[$1b]=$(free_ports 1)
    sed "s,/$1/events,/$1b/events,; s/:${port[$1]}\"/:${port[$1b]}\"/" "$1/shouwang.yaml" >"$1b/shouwang.yaml"
}
add_standby() { configure_standby "$1" && start_node "$1b" && wait_for grep -q "standing by" "$1b.log"; }

# Writes server.key and server.crt for localhost, valid on the daemons' clock and on the real one.
make_certificate() {
    (run openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500 \
        -subj /CN=localhost -keyout server.key -out server.crt 2>>setup.log)
}

# start_haproxy: runs the shipped configuration with this test's addresses, for the counties 610901
# to 610903. From then on, url_of leads through it.
start_haproxy() {
    local edits="" n
    port[haproxy]=$(free_ports 1) port[pages]=$(free_ports 1)
    [ -e server.crt ] || make_certificate
    cat server.crt server.key >server.pem
    for n in 1 2 3; do
        edits+="/10.0.0.11/s/\b[89]00$n\b/${port[61090$n]:-1}/g; /10.0.0.12/s/\b[89]00$n\b/${port[61090${n}b]:-1}/g; "
    done
    for n in 1 2 3; do
        sed "s/610901/61090$n/; s/\b\([89]\)001\b/\100$n/g; s/127.0.0.1:7001/127.0.0.$n:7001/" "$examples/county.cfg"
    done >counties.cfg
    sed "$edits s/10.0.0.1[12]/127.0.0.1/; s/:7001/:${port[pages]}/
         s/:8443/127.0.0.1:${port[haproxy]}/; s,/etc/haproxy/shouwang.pem,server.pem,
         /^ *\(user\|group\|maxconn\) /d" "$examples/haproxy.cfg" counties.cfg >haproxy.cfg
    spawn haproxy haproxy -db -n 200 -f haproxy.cfg
    url_of() { echo "https://localhost:${port[haproxy]}/$1"; }
    export CURL_CA_BUNDLE=$work/server.crt
    wait_for curl -s "$(url_of 610901)"
}

# start_city HOUSEHOLDS: starts PostgreSQL, three counties with standbys, and HAProxy.
counties=(610901 610902 610903)
start_city() {
    local names=(平川县 青岭县 云溪县) i
    start_postgres
    postgres sql <"$examples/city.sql" && postgres sql -c "CREATE ROLE grafana LOGIN IN ROLE city_viewer" || exit 1
    for i in "${!counties[@]}"; do
        add_hosted_county "${counties[i]}" "$1"
        add_standby "${counties[i]}"
        postgres sql -c "CALL city.add_county('${counties[i]}', '${names[i]}')" || exit 1
    done
    start_haproxy
}
view() { postgres sql -U grafana "${@:2}" -c "$1"; } # view SQL [PSQL_OPTION…]

# report_collapse CODE N: reports over HTTP that a household's house has collapsed, which raises a
# red alert. Fails unless the event is acknowledged.
report_collapse() {
    event "lost-$2" house.lost "household/H$1-$2" '{"cause":"flood","damage":"collapsed"}' | sed s/e2e/yingji/ |
        curl -fs -o /dev/null -H "Authorization: Bearer $(<"$1.token")" --json @- "$(url_of "$1")/events"
}

texts() { # prints the id, phone and text of each message that has reached the gateway
    perl -nle '($id) = /id%3D([\d-]+)/; ($to) = /&to=(\d+)/; ($text) = /&text=([^&]*)/;
               print join "\t", $id, $to, $text =~ s/%(..)/chr hex $1/ger =~ tr/\n/ /r' sink.jsonl
}
text_about() { # text_about CODE N: prints the alerts to that household's cadre; fails if there is none
    texts | cut -f2- | grep 红色预警 | grep "^$(printf 138%s%06d "${1: -2}" $(($2 / 5)))"
}
