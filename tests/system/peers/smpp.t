#!/bin/bash
# Sends texts through a real Kannel to an SMPP carrier (smsc.mjs), and tests every final delivery
# status.
. "$(dirname "$0")/../e2e/lib.sh"
use_overlay # messages must go out at once, at any hour

node "$top/tests/system/peers/smsc.mjs" >"$work/smsc.log" &
pids="$pids $!"
wait_for test -s "$work/smsc.log"
eval "$(KANNEL_SMPP=$(cat "$work/smsc.log") "$top/tests/system/e2e/kannel.sh" start "$work/kannel")"
gateways="  sms: {profile: kannel, params: {base: \"$KANNEL_SEND\", our_base: US}, secrets: {password: $KANNEL_PASSWORD}}"
write_config
sed -i "s,US},\"http://127.0.0.1:$http_port\"}," "$SHOUWANG_CONFIG"
small_county
numbers="8001 9999 1111 2222 3333"
for n in $numbers; do
    echo "H$n,610999101201,张三,unstable,4,60000,true" >>"$work/county/households.csv"
    echo "P$n,H$n,张三" >>"$work/county/persons.csv"
    echo "C$n,王干部,1390000$n" >>"$work/county/cadres.csv"
    echo "A$n,H$n,,C$n,,2026-01-01," >>"$work/county/assignments.csv"
done
start_daemon && "$top/tests/system/e2e/kannel.sh" setup "$work/kannel" "$(shouwang gateway setup)" &&
    shouwang event import "$work/county"
ok $? "a county, Kannel and a carrier"
for n in $numbers; do
    event "b$n" medical.bill "household/H$n" "{\"person\":\"P$n\",\"kind\":\"inpatient\",\"self_paid\":6000}"
done | shouwang event publish -

alert() { items message list --to "1390000$1" | jq -r "select(.kind.name == \"alert\") | .$2"; }
becomes delivered "delivered" alert 8001 status.name
like "$(grep ^13900008001 "$work/smsc.log")" "橙色预警：石桥村的张三(户号8001)" "in Chinese"
becomes visited "and answered in Chinese" db "select state from cases where number = 100"
becomes failed "not reached" alert 9999 status.name
becomes failed "refused by the carrier" alert 1111 status.name
like "$(alert 1111 detail)" NACK "of which Kannel passes on no reason, for a text of two parts"
becomes delivered "throttled, then delivered" alert 2222 status.name
becomes 1 "the silent one went out once" grep -c "^13900003333 【" "$work/smsc.log"
is "$(alert 3333 status.name)" accepted "and is no more than accepted"
done_testing
