# load.sh - one county with two daemons under a steady stream of red alerts, and the checks that its
# take-overs lost nothing. Sourced by takeovers.t and patroni.t, which define `query SQL`.
. "$(dirname "$0")/cluster.sh"

code=610901
concurrency=4 # of a gateway, by default

# relay NAME PORT [LINE…]: forwards ${port[NAME]} to PORT through a process that can be frozen.
relay() {
    port[$1]=${port[$1]:-$(free_ports 1)}
    printf '%s\n' "listen relay" "bind 127.0.0.1:${port[$1]}" "server it 127.0.0.1:$2" \
        "timeout "{connect,client,server}" 1d" "${@:3}" >"$1.cfg"
    spawn "$1" haproxy -db -n 100 -f "$1.cfg"
}

# The gateway answers slowly, so that messages are on their way at every failure. The rules send each
# alert at once, instead of holding a flood of them for review.
relay gateway "$sink_port" "mode http" "tcp-response inspect-delay 200ms" "tcp-response content accept if WAIT_END"
sink_port=${port[gateway]}
sed -i '/^\(budget\|storm\|visit_budget\):/d' rules/system/messages.yaml
one_text_per_alert rules

# Reports collapsed houses through HAProxy, five at a time, and lists the acknowledged households.
# Each request is repeated until it is acknowledged.
send_load() {
    local url=$(url_of $code)/events n i
    for ((n = 1; n + 4 <= households; n += 5)); do
        [ ! -e enough ] || return 0
        for ((i = n; i < n + 5; i++)); do
            event "lost-$i" house.lost "household/H$code-$i" '{"cause":"flood","damage":"collapsed"}'
        done | sed 's/e2e/yingji/; 1s/^/[/; $!s/$/,/; $s/$/]/' >batch
        until curl -fs -m 10 -o /dev/null -H "Authorization: Bearer $(<$code.token)" --json @batch "$url"; do
            sleep 0.5
        done
        seq -f "H$code-%.0f" $n $((n + 4)) >>acknowledged
        sleep 0.2
    done
    return 1
}
start_load() { touch acknowledged rounds && start_haproxy && spawn load send_load; }

# Restarts the daemons that have exited, as systemd does.
supervise() { for node in $code ${code}b; do ! has_ended "${pid[$node]}" || start_node $node; done; }
epoch() { query "SELECT epoch FROM service"; }
has_new_owner() { supervise; [ "$(epoch)" -gt "$1" ]; } # has_new_owner OLD_EPOCH
has_standby() {
    supervise
    prints 2 query "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'shouwang lock'"
}
has_grown() { supervise; [ "$(wc -l <"$1")" -gt "$2" ]; } # has_grown FILE LINES
find_active() { supervise; for active in $code ${code}b; do ! is_ready $active || return 0; done; false; }

# Waits until events and messages flow and a standby waits. Sets $active and $old_epoch, and notes
# the cases so far and the place in the gateway's log where this round begins.
begin_round() {
    wait_for has_standby && wait_for has_grown acknowledged "$(wc -l <acknowledged)" || exit 1
    wc -l <sink.jsonl >>rounds
    wait_for find_active
    query "SELECT number, household FROM cases" >>cases-seen
    old_epoch=$(epoch)
    wait_for has_grown sink.jsonl $(($(tail -1 rounds) + 2 * concurrency)) || exit 1
    sleep "$((RANDOM % 200))e-3"
}

check_nothing_lost() {
    begin_round
    touch enough
    wait "${pid[load]}"
    ok $? "the load lasted to the end"
    becomes 0 "all messages are sent" query "SELECT count(*) FROM message WHERE state <> 2"
    texts >texts
    is "$(query "SELECT household FROM cases" | sort | comm -3 - <(sort acknowledged))" "" \
        "each of $(wc -l <acknowledged) acknowledged events has exactly one case"
    is "$(query "SELECT number, household FROM cases" | sort | comm -13 - <(sort -u cases-seen))" "" \
        "every case number still belongs to its household"
    is "$(query "SELECT count(*) FROM cases c WHERE 1 <> (SELECT count(*) FROM message
                 WHERE number = c.number AND kind = 'alert')")" 0 "each case has one alert"
    is "$(query "SELECT (id >> 20) || '-' || (id & 1048575) FROM message" | sort | comm -3 - <(cut -f1 texts | sort -u))" "" \
        "the gateway has received exactly the messages of the database"
    is "$(sort -u texts | cut -f1 | uniq -d)" "" "no id was used for two texts"

    # A repeat is charged to the round in which the message was sent before.
    read -r most all < <(awk 'NR == FNR { begins[$1 + 1]; next } FNR in begins { round++ }
        $1 in sent { all++; if (++repeats[sent[$1]] > most) most++ } { sent[$1] = round }
        END { print most + 0, all + 0 }' rounds texts)
    ok $((most > concurrency)) "a take-over repeats at most $concurrency messages: $most at most, $all in all"
    on "$active" db verify >verify.log 2>&1
    ok $? "the record of the cases verifies"
}
