# pair.sh - a small county on PostgreSQL, in which each alert leaves at once, and two machines, `a`
# and `b`, that can run it. Sourced after ../e2e/lib.sh and start_postgres.

# set_up_pair [TAKEOVER_SECONDS]: writes both configurations, and starts and fills the county on `a`.
# The machines use the same ports, so a standby has no metrics unless a test gives it its own.
set_up_pair() {
    start_sink
    (umask 077 && echo pw >"$work/password")
    gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
    write_config
    one_text_per_alert "$work/rules"
    use_postgres county "$@"
    cp "$SHOUWANG_CONFIG" "$work/a.yaml"
    sed 's/^data: .*/&-b/; s/^rules: .*/&-b/' "$work/a.yaml" >"$work/b.yaml"
    mkdir "$work/data-b"
    cp -r "$work/rules" "$work/rules-b"
    small_county
    rm "$work/county/teams.csv"
    sed -i /T1/d "$work/county/assignments.csv"
    for i in $(seq 30); do
        echo "H2000$i,610999101201,王五,none,3,60000,true" >>"$work/county/households.csv"
        echo "Q$i,H2000$i,王五" >>"$work/county/persons.csv"
        echo "B$i,H2000$i,,C1,,2026-01-01," >>"$work/county/assignments.csv"
    done
    clock_at "2026-11-23 10:00"
    launch a && is_active a && shouwang event import "$work/county" >"$work/import.log" 2>&1
}

declare -A pid_of
launch() { # launch MACHINE: starts its daemon, with a new MACHINE.log
    : >"$work/$1.log"
    run "${daemon:-$build/shouwangd}" --config "$work/$1.yaml" 2>>"$work/$1.log" &
    pid_of[$1]=$!
    pids="$pids $!"
}
logs() { # logs MACHINE TEXT: waits until its log has the text; fails if its daemon ends first
    has_logged_or_ended() { grep -qF "$2" "$work/$1.log" || has_ended "${pid_of[$1]}"; }
    wait_for has_logged_or_ended "$@" && grep -qF "$2" "$work/$1.log"
}
on() { SHOUWANG_CONFIG=$work/$1.yaml; } # on MACHINE: runs the following commands there
is_active() { on "$1" && logs "$1" 'msg="ready"'; }
stand_by() { launch "$1" && logs "$1" "standing by"; }
halt() { kill -"${2:-TERM}" "${pid_of[$1]}"; wait "${pid_of[$1]}" 2>/dev/null; } # halt MACHINE [SIGNAL]
fails() { wait_for has_ended "${pid_of[$1]}" && { wait "${pid_of[$1]}"; [ $? -eq 1 ]; }; } # fails MACHINE
copy_key() { cp -p "$work/data/shouwang.key" "$work/data-b/"; }

query() { postgres sql -c "SET search_path = county" -c "$1"; }
house_lost() { event "lost-$1" house.lost "household/$1" '{"cause":"flood","damage":"collapsed"}'; }
collapse() { house_lost "$1" | shouwang event publish - 2>&1; } # collapse HOUSEHOLD: opens a red case
case_of() { query "SELECT number FROM cases WHERE household = '$1'"; }
is_alerted() { # is_alerted HOUSEHOLD: the gateway has accepted a message about its case
    [ "$(query "SELECT count(*) FROM message WHERE number = $(case_of "$1") AND status = 'accepted'")" -gt 0 ]
}
backends() { # backends NAME [CONDITION]: prints the server's processes for this kind of connection
    query "SELECT pid FROM pg_stat_activity WHERE application_name = 'shouwang $1' AND ${2:-true}"
}
cut_off() { for pid in $(backends "$1"); do kill "$pid" && wait_for has_ended "$pid"; done; }
is_ready() { curl -fs "http://127.0.0.1:$http_port/-/ready"; }
offer() { # offer HOUSEHOLD: works like `collapse`, in the background
    house_lost "$1" >"$work/offer"
    run "$build/shouwang" event publish "$work/offer" 2>"$work/offer.log" &
    sender=$!
    pids="$pids $!"
}
give_up() { kill -KILL "$sender"; wait "$sender"; } 2>/dev/null
