#!/bin/bash
# Tests `shouwang route` in front of three counties on SQLite: tables, events over HTTP, people who
# move, a county that is down, and the lookup's permissions.
. "$(dirname "$0")/../../city/lib.sh"

a=610901 b=610902 c=611001 # c belongs to another city
for code in $a $b $c; do add_county $code 10; done
write_routes $a $b $c
echo "refresh_seconds: 0" >>route.yaml

idno() { province idno "$@"; }
totals='"\(.stored) stored, \(.repeated) repeated, \(.refused) refused, \(.unclaimed) unclaimed"'
route_table() { route --format json "$@" >result; echo "$?: $(jq -r ".routed | with_entries(.key |= rtrimstr(\"_count\")) | $totals" result)"; }
logged() { county_db "$1" "SELECT body FROM event WHERE body LIKE '%$2%'"; } # logged CODE TEXT
holders() { for code in $a $b $c; do [ -z "$(logged $code "$1")" ] || echo $code; done | xargs; }
publish() { on "$1" event publish - 2>>setup.log; }

# ---- a table -------------------------------------------------------------------------------------

province bills 120 10 . $a $b $c >bills.csv
stop $b
like "$(route_table --wait 0 bills.csv)" "1: $(cat $a.expected $c.expected | wc -l) stored, 0 repeated, 0 refused, 0 unclaimed" \
    "while a county is down, the others get their rows, and no row is given up"
like "$(jq .notes result)" "county $b did not get all its rows" "the county is named"
spawn waiting route bills.csv
wait_for grep -q "waiting for county $b" waiting.log
start_node $b
wait "${pid[waiting]}"
ok $? "the router waits until the county is back"
is "$(misrouted $a $b $c)" "" "each county has exactly its rows, once"
is "$(grep 'in no county' bills.csv.report.csv | cut -d, -f2 | xargs)" "$(seq 3 2 121 | xargs)" \
    "the report lists the lines of the townspeople"
sed -n "1p; $(($(head -1 $a.expected) + 1))p" bills.csv >own.csv
like "$(on $a event import own.csv 2>&1)" " 0 stored" "a row that the county also imports itself counts once"
like "$(route $a/register/persons.csv 2>&1)" "each county imports its own register" "a register is refused"
like "$(route password 2>&1)" "password: " "and so is a file that is no table"

closed_with() { for code in $a $b $c; do logged $code batch.closed | jq .data.rows; done | xargs; }
{ echo 户主身份证号,低保类别; { idno $a 1 3 3; idno $b 1; idno 0 1; echo 6109; } | sed 's/$/,A/'; } >dibao.csv
is "$(route_table --whole dibao.csv)" "1: 3 stored, 0 repeated, 1 refused, 1 unclaimed" "a full list has a damaged number"
like "$(<dibao.csv.report.csv)" ",7,refused," "the report has its line"
is "$(closed_with)" "" "the list is not closed, because that would remove the family"
route_table --whole --force dibao.csv >/dev/null
is "$(closed_with)" "2 1 0" "with --force, each county's share is closed with its own number of rows"
route_table dibao.csv >/dev/null
is "$(logged $a batch.closed | jq .data.part | xargs)" "null true" "without --whole, a list is only a part"

# ---- events --------------------------------------------------------------------------------------

start_router
from() { sed "s/\"e2e\"/\"$1\"/" | jq -sc .; } # from SOURCE: makes a batch of the events on stdin
bill() { event "$1" medical.bill "$2" '{"kind":"inpatient","self_paid":100}' "${3:-}"; } # bill ID SUBJECT [MORE]
send() { echo "$(from yibao | post 医保局): $(jq -r '.stored, (.errors[]? | .index, .reason)' response | xargs)"; }

event named registry.person person/P50 "{\"household\":\"H$c-1\",\"name\":\"孙七妹\"}" | publish $c
old_form=$(idno $b 2 | sed -E 's/^(.{6})..(.{9}).$/\1\2/')
is "$({
    bill resident "person-idno/$(idno $a 1)" ',"sequence":"7"'
    bill short-number "person-idno/$old_form"
    bill stranger "person-idno/$(idno 0 1)"
    bill newcomer "person-idno/$(idno 0 2)" ",\"personarea\":\"${c}101201\",\"personname\":\"孙七妹\""
} | send)" "422: 3 2 unroutable" "a batch is stored, apart from the event that no county can take"
is "$(holders resident), $(holders short-number), $(holders stranger), $(holders newcomer)" \
    "$a, $b, , $c" "and goes by register, or else by personarea"
is "$(event alive feed.heartbeat feed/住建局 null | from zhujian | post 住建局) $(holders alive)" "202 $a $b $c" \
    "a heartbeat goes to all"
is "$(holders sequence)" "" "sequence numbers are removed"
is "$(for code in $a $b $c; do "$build/tests/system/e2e/sql" dump $code.key $code/data/shouwang.db |
    grep -ac -e "$(idno $a 1)" -e "$(idno 0 1)"; done | xargs)" "1 0 0" "no county has another's number, or a stranger's"

{
    bill nameless person-name/张三
    bill good "person-idno/$(idno $b 1)"
    bill bad "person-idno/$(idno $b 1)" | sed 's/"self_paid":/&-/'
    event end feed.batch.closed feed/医保局 '{"rows":3}'
} | send >/dev/null
is "$(jq -r '.status, .stored, (.errors[] | .index, .reason)' response | xargs)" \
    "422 1 0 unroutable 2 bad_field 3 unroutable" "refusals of the router and of counties have the sender's indexes"

warning() { event "$1" hazard.warning "area/$2" '{"kind":"other","level":"yellow","until":"2026-11-24"}'; }
is "$({ warning in-city 610900; warning in-province 610000000000; warning in-village ${b}101201; } | from qixiang | post 气象局)" \
    202 "warnings are accepted"
is "$(holders in-city), $(holders in-province), $(holders in-village)" "$a $b, $a $b $c, $b" "and reach the counties of their areas"
is "$(post 气象局 application/cap+xml <<END
<alert xmlns="urn:oasis:names:tc:emergency:cap:1.2"><identifier>downpour</identifier><sender>qx</sender>
<sent>2026-11-23T08:00:00+08:00</sent><status>Actual</status><msgType>Alert</msgType><scope>Public</scope>
<info><event>暴雨</event><severity>Minor</severity><area><areaDesc>市</areaDesc>
<geocode><valueName>GB/T 2260</valueName><value>611000</value></geocode></area></info></alert>
END
) $(holders downpour)" "202 $c" "so does a CAP alert"
is "$(post 气象局 text/xml <<<'<alert><msgType>') $(jq -r '.errors[0].reason' response)" "422 bad_alert" "a damaged alert is refused"
is "$(post 医保局 text/xml <<<'<bill/>')" 415 "other XML is not passed on"

for code in $a $b; do event twin registry.household household/H7 "{\"area\":\"${code}101201\"}" | publish $code; done
for id in H7 H$c-1; do event "flood-$id" disaster.loss "household/$id" '{"kind":"flood","loss":10}'; done |
    from yingji | post 应急局 >/dev/null
is "$(holders flood-H) $(jq -c '[.errors[].index]' response)" "$c [0]" "a household's number must belong to one county"

# ---- changes of the register ---------------------------------------------------------------------

mover=person-idno/$(idno $a 1)
event arrives registry.person person/P99 "{\"household\":\"H$b-1\",\"idno\":\"${mover#*/}\"}" | publish $b
bill moving "$mover" | send >/dev/null
is "$(holders moving) $(jq .shared response)" "$a $b 1" "a person in two registers is reported to both"
for person in P1 P3; do event "left-$person" person.left person/$person '{"why":"married"}'; done | publish $a
on $c match accept "$(on $c match list --format json | jq -r '.items[0] | .id')" --person P50 --by 王芳 >>setup.log 2>&1
{
    bill has-moved "$mover"
    event undo medical.bill "$mover" null ',"reverses":"resident"'
    bill last-bill "person-idno/$(idno $a 3)"
    bill linked "person-idno/$(idno 0 2)"
} | send >/dev/null
is "$(holders has-moved)" $b "after a move, only the new county gets the bills"
is "$(holders undo)" "$a $b" "but a reversal still reaches the old one"
is "$(holders last-bill)" $a "a former member whom no other county has stays with the old one"
is "$(holders linked)" $c "a number that a county has linked to a person is found"

on $c db backup >>setup.log 2>&1
stop $c
outage() { for code in $a $c; do bill outage "person-idno/$(idno $code 5)"; done | from yibao | post 医保局; }
is "$(outage) $(holders outage)" "503 $a" "without a database, events for a stopped county are not acknowledged"
is "$(for code in $a 0; do bill meanwhile "person-idno/$(idno $code 7)" | from yibao | post 医保局; done)" 202503 \
    "nor are those that may be its own, but another county's are"
on $c db restore --yes $c/backups/*.age >>setup.log 2>&1
start_node $c
wait_for on $c message release --yes
is "$(outage) $(holders outage)" "202 $a $c" "the repeated request succeeds when the county is back"
last() { curl -s -H "Authorization: Bearer $(<"tokens/$1/医保局")" "$(url_of "$1")/events/last" | jq -r '.restored + .send_again_from // "none at '"$1"'"'; }
is "$(last router)" "$(last $c)" "departments hear of the county's restore"

# ---- permissions ---------------------------------------------------------------------------------

echo wrong >tokens/router/thief
is "$(bill x "$mover" | post thief)" 401 "the router needs a department's token"
is "$(bill x "$mover" | from yibao | post 民政局) $(jq -r '.errors[0].reason' response)" "422 foreign_source" \
    "a department has only its own rights"
lookups() { # lookups TOKEN_FILE COUNTY KEYS: prints the different statuses
    curl -s -o /dev/null -w '%{http_code}\n' -H "Authorization: Bearer $(<"$1")" \
        "$(url_of $a)/api/v1/register/hashes?county=$2&key=$3" | grep -oE '[0-9]{3}$' | grep -v 202 | sort -u | xargs
}
audited() { county_db $a "SELECT count(*) FROM audit_record WHERE subject = 'export/hashes' AND kind <> 'refused'"; }
is "$(lookups tokens/$a/医保局 $a k)" 401 "a feed cannot fetch the hashes"
is "$(lookups tokens/$a/lookup $b k)" 409 "a router that confuses two counties is refused"
before=$(audited)
is "$(lookups tokens/$a/lookup $a '[1-2]') $(($(audited) - before))" "200 2" "every lookup is audited"
is "$(lookups tokens/$a/lookup $a '[1-60]')" "200 429" "lookups are rate-limited"
stop router
ok $? "the router stops cleanly"
echo 'database: {url: "postgresql://router:hunter2@db/shouwang"}' >>route.yaml
is "$(route 2>&1 | grep -o -e hunter2 -e 'without a password')" "without a password" "a password in the URL is refused, and not printed"
sed -i "s/\"$b\"/6109/" route.yaml
like "$(route bills.csv 2>&1)" "route.yaml:5:3" "a mistake in the configuration is reported with its line"
done_testing
