#!/bin/bash
# Tests the CURVE-secured endpoint. Each department connects with its key and may publish only its
# own events. No one else can connect or exhaust the daemon's memory.
. "$(dirname "$0")/../lib.sh"
use_overlay # a bill over a fixed line must open a case at once
. "$top/tests/system/e2e/keys.sh"

secure_config "      - {key: \"$(key next)\", until: $(county_date -d tomorrow +%F)}
      - {key: \"$(key old)\", until: $(county_date -d yesterday +%F)}
    卫生院: [{key: \"$(key clinic)\"}]
    平台: [{key: \"$(key platform)\"}]
    残联: [{key: \"$(key early)\"}]"
second=tcp://127.0.0.1:$(free_ports 1)
sed -i "/^  secure:/a\\    - {listen: \"$second\", key_file: county2.key}" "$SHOUWANG_CONFIG"
feed() { sed -i "/^feeds:/a\\  $1" "$work/rules/system/schema.yaml"; }
feed '卫生院: {source: /clinic, types: [medical.bill, disaster.hail, work.hired], areas: ["610999101000"]}'
feed '平台: {source: /platform, types: [case.act], by: C1}'
small_county
echo 610999102000,河口镇,610999000000 >>"$work/county/areas.csv"
echo H9,610999102000,王五,none,3,60000,true >>"$work/county/households.csv"
echo P9,H9,王五 >>"$work/county/persons.csv"

says() { event "${@:3}" | sed "s,\"e2e\",\"$2\"," | send "$1" --wait "${wait:-60}" -; } # says KEY SOURCE ID TYPE …
bill() { says "$1" "$2" "$3" medical.bill "person/${4:-P1}" "{\"kind\":\"inpatient\",\"self_paid\":${5:-1}}" "${6:-}"; }
log() { cat "$work/daemon.log"; }

# ---- configuration mistakes ----------------------------------------------------------------------
like "$(shouwang config check)" "county2.key: No such file" "a key that is not there"
is "$(key county2)" "$(key county2)" "keygen never replaces one"
like "$(shouwang config check)" "give 残联 a source" "a feed with a key and no source"
config_with() { sed "$1" "$SHOUWANG_CONFIG" >"$work/other.yaml" && shouwang config check "$work/other.yaml"; }
like "$(config_with '/^    平台/{p;s/平台/银行/}')" "平台 has this already" "one key for two feeds"
like "$(config_with 's/{key: "./{key: "/')" "40 characters" "a key that was cut"
like "$(config_with 's,ipc://events,tcp://127.0.0.1:7411,')" "set intake: allow_plain: true" "a port in the clear"
like "$(config_with '$a\  sub: [{connect: "tcp://10.0.0.8:1"}]')" "give feed:, key:" "a subscription in the clear"
cp -r "$work/rules" "$work/wrong"
sed -i '/^feeds:/a\  甲: {source: /yibao/x, types: [case.act, person.erase]}\n  乙: {source: table/x, types: [registry.household, registry.cadre], areas: ["1"]}' \
    "$work/wrong/system/schema.yaml"
out=$(shouwang rules check "$work/wrong")
for text in "医保局 has it too" "shouwang has it too" "as which cadre" "person.erase: expected" "registry.cadre: expected" "beyond any area"; do
    like "$out" "$text" "schema: $text"
done

clock 0
start_daemon
shouwang event import "$work/county"

# ---- authentication ------------------------------------------------------------------------------
like "$(bill yibao /yibao YB1 P1 90000)" "1 stored" "a department reports"
like "$(bill next /yibao YB1 P1 90000)" "1 known already" "with its next key it is the same, and again counts once"
like "$(secure=$second server_key=$(key county2) bill yibao /yibao/h2 a)" "1 stored" "our next key has a port of its own"
stranger=$(key stranger)
like "$(bill stranger /yibao x)" "does not let in the key $stranger" "a stranger gets an error"
like "$(log)" "from=127.0.0.1 key=\"$stranger\"" "logged"
like "$(bill old /yibao x)" "does not let in the key" "so is a key after its last day"
like "$(log)" 'has expired" from=127.0.0.1 feed=医保局' "logged"
is "$(metric credentials_unknown_total) $(metric credentials_expired_total)" "1 1" "both are counted"
like "$(wait=1 server_key=$stranger bill yibao /yibao x)" "is --server-key its key" "who takes us for somebody else"
like "$(event x visit.done household/H9 {} | shouwang event publish --wait 1 --endpoint "$secure" - 2>&1)" "0 stored" "or has no key"
wait_for metric_is 'endpoint_bad_handshakes_total{endpoint="secure"}' -gt 0
ok $? "is counted too"
like "$(echo {} | send yibao --backfill -)" "at the county's own endpoint" "no feed may backfill"

# ---- authorisation -------------------------------------------------------------------------------
like "$(says yibao /yibao c registry.cadre cadre/C2 '{"name":"x","phone":"13900000000"}')" "(foreign_type)" "no alerts to one's own phone"
act='{"act":"not_true","by":"C2","reason":"外出务工有收入"}'
like "$(says yibao /yibao c case.act case/100 "$act")" "(foreign_type)" "no acting as a cadre"
like "$(says yibao /yibao c visit.done household/H9 {})" "(foreign_type)" "no other department's types"
like "$(says platform /platform c person.erase person/P1 '{"by":"a","reason":"b"}')" "(foreign_type)" "no erasing"
like "$(bill clinic /yibao r P1 1 ',"reverses":"YB1"')" "(foreign_source)" "no taking back of another's bill"
bill clinic /clinic r P1 1 ',"reverses":"YB1"' >/dev/null
is "$(status_of .county.open_case_count)" 1 "under one's own source it takes back nothing"
like "$(bill clinic /yibao YB2)" "(foreign_source)" "no using up of another's id"
like "$(bill yibao /yibao YB2 P2 20)" "1 stored" "whose bill counts"
like "$(bill yibao /yibao2 x)" "(foreign_source)" "a source that only begins alike"
like "$(says clinic /clinic h feed.heartbeat feed/医保局 null)" "(foreign_source)" "no heartbeat for another"
like "$(says clinic /clinic h feed.heartbeat feed/卫生院 null)" "1 known already" "but one's own, who was heard today by its bill"
like "$(bill clinic /clinic in P2)" "1 stored" "a village inside one's town"
like "$(bill clinic /clinic out P9)" "(foreign_area)" "not another town"
like "$(bill clinic /clinic out P77)" "(foreign_area)" "nor who may turn out to live there"
like "$(says clinic /clinic out disaster.hail area/610999000000 '{"severity":5}')" "(foreign_area)" "nor the whole county"
like "$(says platform /platform c case.act case/100 "$act")" "1 stored" "who may act on cases"
is "$(db "select body ->> '$.data.by' from event where body like '%/platform%'")" C1 "does so as the person configured for its key"
for reason in foreign_type:4 foreign_source:4 foreign_area:3; do
    is "$(metric "rejected_total{reason=\"${reason%:*}\"}") $(items event rejected | grep -c "${reason%:*}")" \
        "${reason#*:} ${reason#*:}" "${reason%:*}: counted and listed"
    like "$(log)" "reason=${reason%:*}" "and logged"
done
is "$(metric 'feed_rejected_total{feed="卫生院"}')" 6 "also by feed"
like "$(says yibao /yibao big medical.bill person/P1 "\"$(printf '%0200000d' 0)\"")" " 1 refused" "what no frame holds is refused, not tried for ever"

says early /canlian h feed.heartbeat feed/残联 null >"$work/early" &
wait_for grep -q "give 残联 a source" "$work/early"
feed '残联: {source: /canlian}'
shouwang rules reload >/dev/null 2>&1
wait $!
like "$(cat "$work/early")" "1 stored" "a feed that the schema lacks waits, and loses nothing"

event moves registry.household household/H100422 '{"area":"610999102000"}' | shouwang event publish -
like "$(bill clinic /clinic new P2)" "(foreign_area)" "of who has moved away nothing new"
like "$(bill clinic /clinic in P2)" "1 known already" "but a repeat"
like "$(says clinic /clinic back medical.bill person/P2 null ',"reverses":"in"')" "1 stored" "and a taking back"
like "$(says clinic /clinic job work.hired person/P1 {})" "1 stored" "another's type that one was given"
is "$(items feed list | jq 'select(.feed == "人社局") | has("heard_on")')" false "is no sign that the other is there"
sed -i '/^    平台/d' "$SHOUWANG_CONFIG"
shouwang rules reload >/dev/null 2>&1
like "$(bill platform /platform x)" "does not let in the key" "a key that was removed ends with the reload"

# ---- memory --------------------------------------------------------------------------------------
before=$(peak)
cut='endpoint_cut_total{endpoint="secure"}'
is "$("$build/tests/system/e2e/rogue" endless "$secure" "$work/clinic.key" "$server_key")" cut "a message without end"
rogue deaf "$secure" "$work/clinic.key" "$server_key"
dropped() { [ "$(status_of .endpoints.secure.unreachable_count)" -gt 0 ] || metric_is "$cut" -gt 1; }
wait_for dropped
ok $? "answers that nobody reads are not kept"
kill $!
rogue flood "$secure" "$work/clinic.key" "$server_key"
wait_for metric_is 'endpoint_over_quota_total{endpoint="secure"}' -gt 0
ok $? "a flood is put off"
like "$(bill yibao /yibao beside P2)" "1 stored" "another feed comes through"
is "$(metric 'feed_waits_total{feed="医保局"}')" 0 "without waiting once"
metric_is 'endpoint_waiting_bytes{endpoint="secure"}' -lt $((8 << 20))
ok $? "what waits is within the bound"
kill $!
was=$(metric "$cut")
perl -MIO::Socket::INET -e '@all = map { IO::Socket::INET->new($ARGV[0]) } 1 .. 400; sleep' "${secure#tcp://}" &
pids="$pids $!"
wait_for metric_is "$cut" -ge $((was + 300))
ok $? "of 400 strangers who say nothing most are sent away"
like "$(bill yibao /yibao among P2)" "1 stored" "and a department gets in"
echo "# up to $before MiB before, $(peak) after"
is_sanitized || [ $(($(peak) - before)) -lt 200 ] # ASan retains freed memory
ok $? "none of it filled the memory"

# ---- a connection that outlasts its key ----------------------------------------------------------
mkfifo "$work/pipe"
send next "$work/pipe" >"$work/outlasts" &
exec 3>"$work/pipe"
event n1 feed.heartbeat feed/医保局 null | sed s,e2e,/yibao, >&3
wait_for metric_is 'feed_duplicates_total{feed="医保局"}' -ge 2
clock $((3 * 86400))
event n2 feed.heartbeat feed/医保局 null | sed s,e2e,/yibao, >&3
exec 3>&-
wait $!
like "$(cat "$work/outlasts")" "was good until" "a key ends also while its connection stands"
stop_daemon
is "$daemon_status" 0 "the daemon ends cleanly"
done_testing
