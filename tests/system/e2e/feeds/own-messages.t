#!/bin/bash
# Departments' own JSON messages, read by layouts: on every route, with the shipped rules unedited.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../departments.sh"

http_port=$(free_ports 1)
url=http://127.0.0.1:$http_port/events
cp -r "$top/rules" "$work/rules"
mkdir -p "$work/data"
cat >"$SHOUWANG_CONFIG" <<END
data: data
rules: rules
intake:
  router: ["ipc://$work/events"]
  sub: [{connect: "ipc://$work/his", feed: his}, {connect: "ipc://$work/numbered", feed: his}, {connect: "ipc://$work/his_long", feed: his}]
  feeds:
    his: [{token_sha256: "$(digest his)", until: 2099-12-31}]
    storm: [{token_sha256: "$(digest storm)", until: 2099-12-31}]
    人社局: [{token_sha256: "$(digest renshe)", until: 2099-12-31}]
http: {listen: "127.0.0.1:$http_port"}
END
layout() { cat >"$work/rules/feeds/$1.yaml"; }
reload() { shouwang rules reload --by tester --reason test 2>&1; }
layout his <<END
feed: his
event: medical.bill
messages: {topic: HIS.SETTLE}
subject: {idno: patient.idCard}
time: settledAt
key: [msgNo]
fields:
  self_paid: {header: fee.selfPayFen, unit: fen}
END
zhang=110101199003078515 li=11010519491231002X
small_county
printf 'id,household,name,idno\nP1,H100421,张三,%s\nP2,H100422,李四,%s\n' $zhang $li >"$work/county/persons.csv"
is "$(shouwang rules check 2>&1 | grep -c his) $(shouwang config check 2>&1 | grep -c 'give his')" "0 0" "a layout declares its feed"
start_daemon
shouwang event import --quiet "$work/county" 2>/dev/null

now=$(date +%s)
settle() { # settle NUMBER IDNO FEN [MORE]
    printf '{"msgNo":%s,"settledAt":%s123,"patient":{"idCard":"%s","name":"司马青"},"fee":{"selfPayFen":%s}%s}\n' "$1" "$now" "$2" "$3" "${4:-}"
}
level() { shouwang household show "$1" --format json | jq -r '.level.name // "none"'; }
logged() { db "select count(*) from event where body like '%$1%'"; }
counts() { answer '[.stored, .repeated, .refused]'; }
pipe() { shouwang event publish --feed "$1" - 2>&1; }
say() { "$build/tests/system/e2e/rogue" say "ipc://$work/$1" <"$work/published" & pids="$pids $!"; }
refused() { items event rejected | jq -r "$1"; }

# ---- routes --------------------------------------------------------------------------------------
{
    printf 'HIS.SETTLE.INP\t%s\n' "$(settle 1 $zhang 6000050)"
    printf 'HIS.SETTLE %s\n' "$(settle 2 $li 1102)"
    settle 3 $li 1103
    printf 'HIS.ADMIT\t%s\n' "$(settle 4 $li 1104)"
} >"$work/published"
say his
becomes 1 "a message of another topic is listed" eval 'refused .detail | grep -c "nearest is his, but its topic is HIS.SETTLE"'
is "$(logged '"self_paid":60000.5') $(logged '"self_paid":11.0')" "1 2" "PUB: after a topic's frame, after a topic, and alone"
isnt_none() { [ "$(level "$1")" != none ]; }
isnt_none H100421
ok $? "the bill gives its family a level"
is "$(settle 1 $zhang 6000050 | post his) $(counts)" "202 [0,1,0]" "POST: the same message is a repeat"
is "$({ settle 5 $li 500; settle 6 $li '"600"'; } | batch | post his) $(counts)" "202 [2,0,0]" "an array is several messages"
is "$({ settle 6 $li 600; settle 7 $li 700; } | post his x-ndjson) $(counts)" "202 [1,1,0]" "and so are lines"
like "$({ settle 8 $li 800; echo "HIS.SETTLE $(settle 7 $li 700)"; } | pipe his)" "1 stored, 1 known already" "a pipe"
like "$(settle 8 $li 800 | pipe nobody)" "no such feed" "an unknown feed is an error"
mkfifo "$work/pipe"
pipe his <"$work/pipe" >"$work/pipe.log" &
exec 7>"$work/pipe"
settle 9 $li 90900 >&7
becomes 1 "an open pipe forwards each line" logged '"self_paid":909'
exec 7>&-
wait $!
like "$(event x work.lost person/P1 {} | from table/his | pipe his)" foreign_type "the feed may send only what its layouts make"
is "$(event y work.lost person/P1 {} | sed 's/"specversion":"1.0",//' | post renshe) $(answer '.errors[0].reason')" "422 envelope" "a feed without layouts must send CloudEvents"
is "$(bill z | sed 's/"specversion":"1.0",//' | post his) $(answer '.errors[0].reason')" "422 envelope" "and a broken one is recognised beside layouts"

# ---- rows that change ----------------------------------------------------------------------------
is "$(settle 1 $zhang 100 | post his) $(counts) $(level H100421)" "202 [1,0,0] none" "a message with a known key corrects its bill"
is "$(settle 1 $zhang 6000050 | post his) $(counts) $(level H100421)" "202 [1,0,0] orange" "the higher one comes again without a date, and counts"
shouwang review decline "$(items review list | jq 'select(.kind.name == "changed_back").review')" --by C2 --reason 是重发的 >>"$work/setup.log" 2>&1
is "$(level H100421)" none "until a person says that it was a resend"

# ---- refused messages ----------------------------------------------------------------------------
renamed() { settle 20261215000000000010 $zhang 7000000 | sed s/selfPayFen/ownFen/; }
is "$(renamed | post his) $(answer '.errors[0].detail')" "422 no layout takes this message; the nearest is his, for which it lacks fee.selfPayFen" "the nearest layout is named"
number=$(refused .number | sort -n | tail -1)
shown=$(shouwang event show "$number")
like "$shown" '"idCard":"****8515"' "its identity number is masked"
is "$(grep -c $zhang <<<"$shown") $(db "select count(*) from rejected where body like '%$zhang%' or body like '%司马青%'")" "0 0" "and neither it nor a name is kept in clear"
settle 9001 "110105 19491231 002X" 100 | sed s/selfPayFen/lostFen/ | post his >/dev/null
spaced=$(refused .number | sort -n | tail -1)
is "$(shouwang event show "$spaced" | grep -c 19491231) $(db "select count(*) from rejected where body like '%19491231%'")" "0 0" "nor is one that is written in groups"
shouwang event drop "$spaced" --by 李主任 --reason 试验 >/dev/null
is "$(settle 11 $li '"many"' | post his) $(answer '.errors[0].detail')" '422 his: column fee.selfPayFen: an amount is expected, not "many"' "a bad value is named"
for id in 4 11 '****'; do
    is "$(refused .event_id | grep -cxF "$id")" 1 "the list has the sender's own number $id, masked if it is long"
done
sed -i 's/unit: fen/unit: cents/' "$work/rules/feeds/his.yaml"
like "$(reload)" "his.yaml:8" "a reload refuses a bad layout"
is "$(settle 12 $li 1200 | post his)" 202 "and the old one stays"
sed -i 's/unit: cents/unit: fen/; s/header: fee.selfPayFen/header: [fee.selfPayFen, fee.ownFen]/; s/{topic: HIS.SETTLE}/{topic: HIS.SETTLE, sequence: seq}/' "$work/rules/feeds/his.yaml"
layout storm <<END
feed: storm
event: disaster.loss
messages: {where: {header: type, is: LOSS}, each: data.families}
subject: {household: 户编号}
time: data.at
key: [id]
skip: [{header: drill, is: "true"}]
cancelled: [{header: stauts, is: void}]
fields:
  loss: {header: 损失, unit: ten_thousand}
END
like "$(reload)" "rules are active" "a mended layout and a new feed need only a reload"
shouwang event retry "$number" >/dev/null 2>&1
is "$(logged '"self_paid":70000') $(refused .number | grep -cx "$number")" "1 0" "the message is retried"
is "$(renamed | post his) $(counts)" "202 [0,1,0]" "and has the id that it would have had"

# ---- identity numbers in refused inputs ----------------------------------------------------------
numbers="440524188001010014|110101900307851|44052418800101001|$li"
{
    echo "HIS.SETTLE/$li/bills $(settle 30 $li 3030 | sed s/selfPayFen/lateFen/)"
    echo '{"id":440524188001010014,"old":"110101900307851","short":"44052418800101001"}'
    echo '{"440524188001010014":{"note":"司马青440524188001010014"}}'
    echo '{"patient":{"idCard":"440524188001010014"'
    settle 31 $li '"440524188001010014元整啊"'
    event e medical.bill person-idno/440524188001010014 {} | from table/his
} | pipe his >"$work/said"
like "$(<"$work/said")" "6 refused" "messages with identity numbers in every place are refused"
is "$(grep -c '~' "$work/said") $(grep -c 'not "\*\*\*\*0014\|only after .shouwang rules reload' "$work/said")" "0 2" "the sender sees masked numbers, and a hint"
for n in $(refused .number); do shouwang event show "$n"; done >>"$work/said"
{ items event rejected; db "select text, body from rejected"; db "select body from event"; } >>"$work/said"
is "$(grep -rlE "$numbers" "$work/said" "$work/daemon.log" "$work/data")" "" "no number is shown, logged or stored whole"
sed -i 's/fee.ownFen/fee.lateFen/' "$work/rules/feeds/his.yaml"
reload >/dev/null
shouwang event retry --feed his >/dev/null 2>&1
is "$(logged '"self_paid":30.3}')" 1 "one with a number in its topic can be retried"

# ---- several rows, and sequence numbers ----------------------------------------------------------
losses() { printf '{"id":"%s","type":"LOSS","data":{"at":"%s","families":[{"户编号":"H100421","损失":1.5},{"户编号":"H100422","损失":"%s"}]}}' "$1" "$(date -u +%FT%TZ)" "$2"; }
is "$(losses a 大约很多 | iconv -t GB18030 | post storm) $(logged '"loss":15000')" "422 1" "the good rows of a message count, also in GB18030"
like "$(answer '.errors[0].detail')" "row 2: column 损失" "and the bad one is named"
like "$(answer '.errors[0].detail')" "stored in part, with 1 of its rows" "the answer says that one counts"
like "$(losses a 不详 | pipe storm)" "1 stored in part, 0 stored whole, 0 known already, 0 refused whole" "and so does the command's summary"
is "$(losses a 4 | post storm) $(counts) $(logged '"loss":15000') $(logged '"loss":40000')" "202 [1,0,0] 1 1" "sent again, each row counts once"
losses c 1.5 | sed 's/1\.5/0.07/g' | post storm >/dev/null
is "$(logged '"loss":700}') $(logged '"rowvoid":true')" "2 0" "two families with one key and equal losses both count"
for n in 4998:$zhang 4999:$li; do settle 77 "${n#*:}" 7700 ",\"seq\":${n%:*}"; done | pipe his >/dev/null
is "$(logged '"self_paid":77}') $(logged '"rowvoid":true')" "2 0" "also in two numbered messages"
drill() { losses d 1 | sed 's/^{/{"drill":true,/'; }
is "$(drill | post storm) $(answer '[.repeated, .passed_over]')" "202 [0,1]" "what is passed over is no repeat"
like "$(drill | pipe storm)" "0 known already, 0 refused; 1 passed over" "nor in a pipe"
tried=$(drill | shouwang feed try - 2>&1)
like "$tried" "skipped: skip: of storm holds" "a trial says why"
like "$tried" "no message has these paths of the layout storm: stauts" "and names a mistyped path"
tried=$(echo '{"msgNo":7,"440524188001010014":1}' | shouwang feed try - 2>&1)
like "$tried" "the nearest is his" "the nearest layout of all feeds has some of the paths"
like "$tried" '"**************0014"' "a draft masks an identity number"
for n in 5000 5001 5002 5005; do settle $n $li 100 ",\"seq\":$n"; done >"$work/published"
say numbered
becomes "5003-5004,5006-" "gaps are found from the first number on" eval 'items feed gaps | jq -r .missing_ranges'
for n in 1 2 4; do settle "60$n" $li 100 ",\"seq\":$n"; done | pipe his >/dev/null
is "$(items feed gaps | jq -r '"\(.missing_ranges) \(.lost_count)"')" "3,5- 2" "a counter may begin again"

shouwang setting set absent_feeds "[银行]" >"$work/setting.log" 2>&1
is "$? $(losses a 4 | post storm)" "0 202" "a change of settings keeps the layouts"
stop_daemon
start_daemon
is "$(losses a 4 | post storm) $(counts)" "202 [0,1,0]" "feeds and rows outlast a restart"
like "$(shouwang rules rollback 1 --by tester --reason test 2>&1) $(losses b 4 | post storm)" 503 "a rollback takes a new feed away"
is "$(grep -c ownFen "$work/rules/feeds/his.yaml") $(settle 13 $li 1300 | post his)" "0 202" "and restores a changed layout"

# ---- long messages -------------------------------------------------------------------------------
long() { # long NAME FEN_KEY: 400 bills in one line of 140 KB, of which each is 7 yuan and some fen
    seq 400 | sed "s/.*/$(settle "\"$1&\"" $li '7&' ",\"note\":\"$(printf '住院%.0s' {1..35})&\"")/; s/selfPayFen/$2/" | batch
}
before=$(logged self_paid)
like "$(long pipe selfPayFen | pipe his)" "1 stored" "a long message is taken from a pipe"
{ long sub selfPayFen; settle 4242 $li 4242; } >"$work/published"
say his_long
becomes $((before + 801)) "and from a subscription" logged self_paid
like "$(db "select body from event where body like '%self_paid%' order by seq desc limit 1")" 42.42 "where the next one does not overtake it"
like "$(long late lateFen | pipe his)" "1 refused" "one that no layout takes is refused"
is "$(db "select count(*) from rejected where body like '%住院%' or body like '%$li%'")" 0 "and kept with pseudonyms"
number=$(refused .number | sort -n | tail -1)
echo 'fields: [' >"$work/rules/feeds/draft.yaml"
sed -i 's/fee.selfPayFen/[&, fee.lateFen]/' "$work/rules/feeds/his.yaml"
like "$(reload)" "draft: warning: this layout is faulty, and is passed over" "a faulty draft stops no reload"
shouwang event retry "$number" >/dev/null 2>&1
is "$(logged self_paid)" $((before + 1201)) "so the message can be retried"
becomes "false 1" "the draft is a fault" status_of '"\(.can_receive) \([.faults[] | select(.text | test("draft"))] | length)"'
rm "$work/rules/feeds/draft.yaml"
becomes true "which ends with it" status_of .can_receive

# ---- the values of messages that have left the list ----------------------------------------------
stranger() { echo "{\"who\":\"$1\",\"also\":\"$zhang\",\"ward\":\"心内科\"}" | post his >/dev/null; refused .number | sort -n | tail -1; }
stored() { for value; do db "select count(*) from identity where value = '$value'"; done | xargs; }
first=$(stranger 钱陌生) second=$(stranger 孙陌生)
shouwang event drop "$first" --yes --by tester --reason test >/dev/null 2>&1
stop_daemon && start_daemon
becomes "0 1 1 1" "a dropped message takes along the values that nothing else uses" stored 钱陌生 孙陌生 心内科 $zhang
like "$(shouwang event show "$second")" 孙陌生 "and an open one keeps its own"

# ---- erasure -------------------------------------------------------------------------------------
wang=610999195001010014
{
    event h registry.household household/H7 '{"area":"610999101201","name":"王五"}'
    event p registry.person person/P7 "{\"household\":\"H7\",\"idno\":\"$wang\"}"
} | own
unfit() { echo "{\"visitor\":\"$wang\"}" | post his >/dev/null; }
kept() { db "select count(*) from rejected where body like '%visitor%'"; }
unfit
before=$(kept)
shouwang household erase --yes H7 --by 孙主任 --reason 本人书面申请 >"$work/erase.log" 2>&1
is "$before $(kept)" "1 0" "an erasure takes the family's listed messages along"
unfit
is "$(kept)" 0 "and no later one is kept"
done_testing
