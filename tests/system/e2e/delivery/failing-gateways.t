#!/bin/bash
# Slow, dead, failing and hanging gateways delay neither scoring nor each other. Once they recover,
# every pending message arrives under its original id.
. "$(dirname "$0")/../lib.sh"
use_overlay # messages must go out at once, at any hour

start_sink
dead_port=$(free_ports 1)
echo "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw" >"$work/secret"
chmod 600 "$work/secret"
echo pw >"$work/password"
chmod 600 "$work/password"
webhook() { # webhook NAME URL
    echo "  $1: {profile: standard-webhooks, params: {url: \"$2\"}, secrets: {secret_file: secret}}"
}
gateways=$(
    echo "  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
    for name in good slow error hang busy; do webhook $name "http://127.0.0.1:$sink_port/as/$name"; done
    webhook dead "http://127.0.0.1:$dead_port/hook"
)
write_config
# Retries come within seconds, and a hanging request ends long before the test would give up.
sed -i 's/delays_s: \[[^]]*\]/delays_s: [0, 1]/; s/timeout_s: [0-9]*/timeout_s: 5/' "$work/rules/gateways/standard-webhooks.yaml"
for name in slow error hang busy; do sink_mode $name $name; done

# Six villages, each with a team whose group chat uses a different gateway.
mkdir -p "$work/county"
{
    echo "code,name,parent"
    echo "610999000000,平川县,"
    echo "610999101000,大溪镇,610999000000"
    for i in 1 2 3 4 5 6; do echo "61099910120$i,第$i村,610999101000"; done
} >"$work/county/areas.csv"
echo "id,area,kind,members_n" >"$work/county/households.csv"
echo "id,household" >"$work/county/persons.csv"
echo "id,name,leader,gateway" >"$work/county/teams.csv"
echo "id,area,team" >"$work/county/assignments.csv"
i=0
for name in good slow error hang busy dead; do
    i=$((i + 1))
    echo "T$i,第$i队,,$name" >>"$work/county/teams.csv"
    echo "A$i,61099910120$i,T$i" >>"$work/county/assignments.csv"
    for k in $(seq 1 30); do
        echo "H$i-$k,61099910120$i,unstable,3" >>"$work/county/households.csv"
        echo "P$i-$k,H$i-$k" >>"$work/county/persons.csv"
    done
done
start_daemon
ok $? "ready"
shouwang event import "$work/county"
ok $? "six villages"

for k in $(seq 1 30); do
    for i in 1 2 3 4 5 6; do
        event "b$i-$k" medical.bill "household/H$i-$k" "{\"person\":\"P$i-$k\",\"kind\":\"inpatient\",\"self_paid\":6000}"
    done
done >"$work/events.jsonl"
shouwang event publish "$work/events.jsonl"
ok $? "180 alerts"
is "$(status_of '[.county.open_case_count, (.gateways[] | select(.name == "hang") | .accepted_count)] | join(" ")')" "180 0" \
    "scoring does not wait for gateways"

good() { [ "$(jq -r 'select(.path == "/as/good") | ."webhook-id"' "$work/sink.jsonl" | sort -u | wc -l)" -eq 30 ]; }
wait_for good
ok $? "the good gateway has its 30 messages while the others are ill"
becomes 30 "and has taken them" status_of '.gateways[] | select(.name=="good") | .accepted_count'
[ "$(status_of '.gateways[] | select(.name=="dead") | .waiting_count + .in_flight_count')" -eq 30 ]
ok $? "the dead one's wait"
is_down() { # is_down NAME 0|1: checks the metric of that gateway
    curl -fs "http://127.0.0.1:$http_port/metrics" | grep -q -x "shouwang_gateway_down{gateway=\"$1\"} $2"
}
wait_for is_down dead 1 && is_down good 0
ok $? "a metric shows which one takes nothing"
like "$(shouwang status | grep '^dead ' | tr -s ' ')" "TAKES NO MESSAGES $(county_date +%Y-)" "status, since when"
like "$(shouwang status | grep '^dead ')" "connect" "and why"
like "$(shouwang status | grep '^good ')" "works" "the others work"

# The gateways recover: the dead one starts listening and the others answer normally.
for name in slow error hang busy; do sink_mode $name ok; done
"$build/tests/system/e2e/sink" "$work/dead.jsonl" "$dead_port" >/dev/null 2>>"$work/sink.log" &
pids="$pids $!"
all_in() { [ "$(db "select count(*) from message where status='accepted'")" -eq 180 ]; }
wait_for all_in
ok $? "everything pending arrives after they recover"
is "$(shouwang status | grep -c 'TAKES NO MESSAGES')" 0 "and no gateway is out of order any more"
is "$(db 'select count(*) from message')" 180 "one message per alert"
cat "$work/sink.jsonl" "$work/dead.jsonl" | jq -r '."webhook-id"' | sort -u >"$work/ids"
is "$(wc -l <"$work/ids")" 180 "as many ids as messages"
items message list --limit 1000 | jq -r .id | sort >"$work/ids.db"
diff "$work/ids" "$work/ids.db" | head -5 | sed "s/^/# /"; cmp -s "$work/ids" "$work/ids.db"
ok $? "the ids are the messages' own"
repeats=$(cat "$work/sink.jsonl" "$work/dead.jsonl" | jq -r '."webhook-id" + " " + .body' | sort -u | wc -l)
is "$repeats" 180 "a message sent again carries the same id and the same text"
stop_daemon TERM
is $daemon_status 0 "a clean end"

# One failed attempt is no outage, but the gateway is not said to work.
sed -i 's/delays_s: \[[^]]*\]/delays_s: [0, 3600]/' "$work/rules/gateways/standard-webhooks.yaml"
sink_mode error error
start_daemon
event late medical.bill household/H3-1 '{"person":"P3-1","kind":"inpatient","self_paid":90000}' |
    shouwang event publish - >>"$work/publish.log" 2>&1
becomes "failing true" "the first failure shows, with its reason" \
    status_of '.gateways[] | select(.name == "error") | "\(.state.name) \(.detail != null)"'
is "$(status_of .can_send)" true "and raises no alarm"
stop_daemon TERM
done_testing
