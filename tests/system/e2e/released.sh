# shellcheck shell=bash disable=SC2154,SC2034 # It shares its variables with lib.sh.
# released.sh - unpacks and reads the county of a release (tests/data/releases/README.md). Source
# after lib.sh and pages.sh.

releases=$top/tests/data/releases
cd "$work" || exit 1

# is_since VERSION: checks whether $release, a version or its folder, is that version or a later one.
is_since() { printf '%s\n' "$1" "${release##*/}" | sort -CV; }

# ---- running the county --------------------------------------------------------------------------

# Gives the configuration in $work free ports, and the sink as its gateways. With $pg, it also gets
# a new schema on that server.
localise_config() {
    { read -r http_port && read -r pages_port; } < <(free_ports 2)
    pages=http://127.0.0.1:$pages_port
    sed -i "s/:7480/:$http_port/; s/:7481/:$pages_port/; s/:13013/:$sink_port/" "$SHOUWANG_CONFIG"
    [ -n "${pg:-}" ] || return 0
    postgres sql -c 'SET client_min_messages = warning; DROP SCHEMA IF EXISTS county CASCADE; DROP ROLE IF EXISTS county'
    store=$(postgres county county)#$pg/password
    sed -i "s/:5432/:$(<"$pg/port")/" "$SHOUWANG_CONFIG"
    install -m 600 "$pg/password" secrets/db.password
}

# unpack RELEASE DATABASE: replaces the county in $work, and sets the clock to a quarter of an hour
# after it was kept.
unpack() {
    rm -rf data rules backup secrets
    tar -xmf "$1/rules.tar.xz" --no-same-owner
    tar -xmf "$1/$2.tar.xz" --no-same-owner
    localise_config
    [ "$2" = sqlite ] || postgres sql -c 'SET ROLE county' -f - <county.sql >>restore.log
    : >sink.jsonl
    clock_at "2026-12-15 10:00"
}

# ---- acting in it --------------------------------------------------------------------------------

idno() { # idno N: prints the identity number of person PN
    perl -e '$n = shift() - 1; $_ = sprintf "610999195801%02d%02d1", $n % 31 + 1, $n / 31;
        $sum = ($sum + $_) * 2 for split //;
        print $_, (1, 0, "X", reverse 2 .. 9)[$sum % 11]' "$1"
}
bill() { # bill ID PERSON YUAN
    event "$1" medical.bill "person/$2" "{\"kind\":\"inpatient\",\"self_paid\":$3}" | shouwang event publish - 2>&1
}
bills() { printf '%s\n' 医疗类别,证件号码,结算日期,个人负担,结算单号 "${@/#/住院,}"; } # bills ROW…: prints a table
post_bill() { # post_bill SEQUENCE YUAN: posts a numbered event as the feed 医保局, and prints the status
    event "n$1" medical.bill person/P16 "{\"self_paid\":$2}" ",\"sequence\":\"$1\"" | sed 's/"e2e"/"yibao"/' |
        curl -sS -o /dev/null -w '%{http_code}\n' -H "Authorization: Bearer $(<secrets/feed.token)" \
            -H 'Content-Type: application/cloudevents+json' -d @- "http://127.0.0.1:$http_port/events"
}
reply() { call_in mo "id=$EPOCHREALTIME&from=$1&text=$(jq -rn --arg text "$2" '$text | @uri')"; } # reply PHONE TEXT
command_as() { # command_as CADRE OPERATION JSON: uses the login of log_in
    curl -sS --fail-with-body -b "$1.cookies" -H "X-CSRF-Token: $(<"$1.token")" -d "$3" "$pages/api/v1/$2"
}
totp_code() { (run oathtool --totp -b -N "@$(run date +%s)" "$(<secrets/C4.totp)"); }
latest_case() { items case list --all | jq -rs --arg id "$1" "map(select(.household.id == \$id)) | max_by(.case) | $2"; }
case_of() { latest_case "$1" .case; }
state_of() { latest_case "$1" .state.name; }
is_evaluated() { prints false status_of .county.is_evaluating; }
is_all_sent() { [ -z "$(items message list --waiting)" ]; }
resume_gateways() {
    local gateway
    for gateway in sms team; do shouwang gateway resume $gateway --by 吴专干 --reason 修好了; done >>commands.log 2>&1
}
upload_state() { items upload list | jq -r 'select(.name == "医保局12月.csv") | .state.name'; }

# ---- what it shows -------------------------------------------------------------------------------

# ask QUERY…: prints {QUERY: RESULT} for each. One curl asks them all, and a query that is still
# running is asked again.
ask() {
    local result
    curl -s --unix-socket "$work/data/control" -w $'\036' "${@/#/http://localhost/api/v1/}" >"$work/results"
    while [ $# -gt 0 ] && read -r -d $'\036' result; do
        [[ $result != '{"percent":'* ]] || result=$(control "http://localhost/api/v1/$1")
        printf '{"%s":%s}\n' "$1" "$result"
        shift
    done <"$work/results"
}

ask_for_costs() { ask "${@/#/explain?rule=hospital_bills\&household=}"; } # ask_for_costs HOUSEHOLD…

# Prints the results that hold the figures. Nothing happened to a family from August to October.
ask_for_figures() {
    local households
    mapfile -t households < <(ask 'household/list?all=true' | jq -r '.[].items[].household.id' | sort -V)
    ask_for_costs "${households[@]}"
    ask report/month\?month=2026-{07,11,12}\&area={平川县,大溪镇,远山镇}
}

list_columns() { # prints TABLE.COLUMN for each column of $store
    db "select t.name || '.' || c.name from sqlite_schema t, pragma_table_info(t.name) c where t.type = 'table'"
}

# Prints the columns of $store that have a value in some row. A journal counts as its table.
list_filled_columns() {
    db "$(list_columns | sed -E "s/(.*)\.(.*)/select '&' from \1 where \"\2\" is not null limit 1;/")" |
        sed 's/_journal\././' | grep -vE '\.(entry|deleted)$' | sort -u
}

# list_interface [SOURCES]: prints what the programs offer. The daemon has to be running, and some
# metrics have labels only after it has sent a message.
list_interface() {
    curl -fsS "http://127.0.0.1:$http_port/metrics" >metrics.txt
    "$top/tests/system/contract/interface.py" list "$build" "${1:-$top}/systemd/shouwang-backup" metrics.txt
}
