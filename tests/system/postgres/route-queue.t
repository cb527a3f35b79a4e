#!/bin/bash
# Tests that a stopped, frozen or refusing county delays only its own events in the router, and that
# none is lost or reaches another county, also when the router is killed.
. "$(dirname "$0")/../city/lib.sh"

a=610901 b=610902 # b is the county in trouble
for code in $a $b; do
    add_county $code 10
    event twin registry.household household/H7 "{\"area\":\"${code}101201\"}" | on $code event publish - 2>>setup.log
done
write_routes $a $b
start_postgres
add_queue
printf '%s\n' "refresh_seconds: 0" "queue_events: 20" >>route.yaml

bill() { event "$1" medical.bill "person-idno/$(province idno "$2" "$3")" '{"kind":"inpatient","self_paid":100}' "${4:-}"; } # bill ID CODE N [MORE]
flood() { event "$1" disaster.loss "household/$2" '{"kind":"flood","loss":10}'; }
send() { sed "s/\"e2e\"/\"${2:-yibao}\"/" | jq -sc . | post "${1:-医保局}"; } # send [FEED SOURCE]
ids() { county_db "$1" "SELECT body FROM event ORDER BY rowid" | grep -oE "\b$2-[a-z0-9]+" | cut -d- -f2 | uniq | xargs; }
got() { echo "$(ids $a "$1") | $(ids $b "$1")"; } # got PREFIX: lists each county's events PREFIX-…, in order
register() { event "new-$2" registry.person "person/P9$2" "{\"household\":\"H$1-1\",\"idno\":\"$(province idno "$3" "$4")\"}" | on "$1" event publish - 2>>setup.log; }
sql() { postgres sql -c "SET search_path = router" -c "$1" | xargs; }
status() { curl -s -o /dev/null -w '%{http_code}' -H "Authorization: Bearer $(<tokens/router/医保局)" "$(url_of router)$1"; }

# ---- a stopped county ----------------------------------------------------------------------------

stop $b
spawn router run "$build/shouwang" route --routes route.yaml --wait 10
wait_for prints 1 route_metric hashes_known
is "$(bill first-1 $a 1 | send) $(bill first-2 $b 1 | send) $(status /-/ready)" "202 503 503" \
    "before a county's first lookup, events that may be its own are not acknowledged"
start_node $b
becomes "$a $b key" "the hashes are fetched and stored" sql "SELECT county FROM register ORDER BY 1"
stop $b
is "$({ bill stop-1 $a 1; bill stop-2 $b 1; bill stop-3 0 1; bill stop-4 $b 1 | sed s/self_paid/x/; } | send) $(jq -c '[.stored, .queued, .refused]' response)" \
    "422 [1,2,1]" "events for a stopped county are queued, and a stranger's is refused"
is "$(flood stop-5 H$a-1 | send 应急局 yingji) $(ids $a stop)" "202 1 5" "the other county gets its events at once"
is "$(iconv -t GBK <<END | post 气象局 text/xml
<?xml version="1.0" encoding="GBK"?>
<alert xmlns="urn:oasis:names:tc:emergency:cap:1.2"><identifier>rain-1</identifier><sender>qx</sender>
<sent>2026-11-23T08:00:00+08:00</sent><status>Actual</status><msgType>Alert</msgType><scope>Public</scope>
<info><event>暴雨</event><severity>Minor</severity><area><areaDesc>市</areaDesc>
<geocode><valueName>GB/T 2260</valueName><value>610900</value></geocode></area></info></alert>
END
) $(status /events/last) $(status /-/ready)" "202 200 200" "alerts and /events/last work too"
is "$(sql "SELECT county, count(*) FROM queue GROUP BY 1 ORDER BY 1")" "$b|3 unclaimed $b|1" "nothing of the other county is queued"
is "$(sql "SELECT count(*) FROM queue WHERE position('$(province idno $b 1)' IN body) > 0")" 0 "the queue is encrypted"

stop router KILL
mv queue.key away.key
like "$(route 2>&1)" "queue.key" "a router does not start without the key"
tr 0-9 1-90 <away.key >queue.key
spawn router run "$build/shouwang" route --routes route.yaml
wait_for grep -q "another key" router.log
is "$(bill wrong-key $b 1 | send)" 503 "with another key it accepts nothing"
stop router
mv away.key queue.key
start_router
is "$({ bill stop-6 $b 2; bill stop-7 $a 2; bill stop-9 $b 3 ",\"personarea\":\"${a}101201\""; } | send)" 202 \
    "a restarted router acknowledges as well"
{ flood house-1 H$a-2; flood house-2 H$b-2; flood house-3 H7; } | send 应急局 yingji >/dev/null
is "$(ids $a stop), $(ids $a house) $(jq -c '[.errors[].index]' response)" "1 5 7, 1 [2]" "it still knows the stopped county's people and households"
stop router KILL
start_router
start_node $b
wait_for is_ready $b
bill stop-10 $b 1 | send >/dev/null
wait_for_queues
is "$(got stop), $(got house), $(got rain)" "1 5 7 | 2 6 9 10, 1 | 2, 1 | 1" "afterwards each county has exactly its events, in order"
like "$(route_metric refused_late) $(on $b event rejected --format json | jq '.items | length')" "1 1" "the county keeps a refused event for review"

# ---- a refusing county ---------------------------------------------------------------------------

spoil() { mv "tokens/$b/$1" good-token && echo expired >"tokens/$b/$1"; }
repair() { mv good-token "tokens/$b/$1" && wait_for_queues; }

spoil lookup
register $b 1 0 5
bill expired 0 5 | send >/dev/null
sql "UPDATE queue SET arrived = arrived - interval '35 days'" >/dev/null
becomes 0 "an unclaimed event is kept for 35 days only" sql "SELECT count(*) FROM queue"
{ bill moved-1 0 5; bill moved-2 $b 4; } | send >/dev/null
register $a 2 $b 4
event left person.left person/P4 '{"why":"married"}' | on $b event publish - 2>>setup.log
bill moved-3 $a 1 | send >/dev/null
becomes 2 "members' events do not wait for a refused lookup" ids $b moved
is "$(for n in 1 2; do yes "$(bill filler 0 1)" | head -30 | send; done) $(sql "SELECT count(*) FROM queue WHERE county ~ 'unclaimed'")" \
    "422422 31" "unclaimed events stop at the limit, and cause no 503"
repair lookup
is "$(got moved)" "3 | 2 1" "no event is lost because the register changed while lookups failed"

spoil lookup
mv tokens/$a/lookup other-token
register $a 3 0 6 && register $b 4 0 7
{ bill both-1 0 6; bill both-2 0 7; bill both-3 0 8; } | send >/dev/null
mv other-token tokens/$a/lookup
becomes "1 | " "of two overdue counties, the first to return does not wait for the second" got both
repair lookup
is "$(got both)" "1 | 2" "and the second still gets its new member's event"

spoil 医保局
is "$(bill token-1 $b 1 | send) $(flood token-2 H$b-3 | send 应急局 yingji) $(ids $b token)" "422 202 2" \
    "a refused token delays only its own feed"
is "$(bill token-1 $b 1 | send) $(jq -r '.queued, .errors[].reason' response | xargs)" "422 1 county_token" \
    "whose sender keeps hearing of it"
postgres stop
is "$(bill away $b 1 | send)" 503 "nothing is acknowledged while the database is away"
postgres start
wait_for prints 422 eval 'bill token-3 $b 1 | send'
sql "UPDATE queue SET body = body || 'x' WHERE id = (SELECT max(id) FROM queue)" >/dev/null

backend=$(sql "SELECT pid FROM pg_stat_activity WHERE application_name = 'shouwang router'")
kill -STOP "$backend"
spawn stalled eval 'bill token-4 $b 1 | send'
is "$(status /-/healthy) $(status /events/last) $(<stalled.log)" "200 200 " "a frozen database does not block the router"
kill -CONT "$backend"
wait "${pid[stalled]}"

yes "$(bill filler $b 1)" | head -20 | send >/dev/null
is "$(bill full-1 $b 1 | send) $(bill full-2 $a 1 | send) $(status /-/ready)" "503 202 503" "a full queue stops only its own county"
repair 医保局
wait_for is_ready router
is "$(ids $b token)" "2 1 4" "it empties past a damaged event"
becomes 1 "which is kept and counted" route_metric set_aside
sql "DELETE FROM queue WHERE county = 'damaged $b'" >/dev/null
is "$(sql 'SELECT sum(abs(length)) FROM lane')" 0 "until an operator deletes it"

# ---- a frozen county -----------------------------------------------------------------------------

stop router
start_router 1
wait_for_queues
kill -STOP "${pid[$b]}"
is "$(for n in 1 2; do { bill cold-a$n $a 1; bill cold-b$n $b 1; } | send; done)" 202202 "a lookup at a frozen county is not awaited"
is "$(event alive-1 feed.heartbeat feed/住建局 null | send 住建局 zhujian)" 202 "nor is its acknowledgement"
becomes "a1 a2" "the other county gets its events" ids $a cold
stop router
ok $? "the router stops cleanly in the middle of a delivery"
kill -CONT "${pid[$b]}"
start_router
wait_for_queues
is "$(got cold), $(got alive)" "a1 a2 | b1 b2, 1 | 1" "and the frozen county gets its events later"

is "$(grep -oh 'shouwang_route_[a-z_]\+' "$top/systemd/prometheus-rules.yaml" "$top/daemon/interface/route/README.md" | sort -u)" \
    "$(curl -s "$(url_of router)/metrics" | awk '/^# TYPE/ { print $3 }' | sort)" "the rules and the README name the real metrics"
done_testing
