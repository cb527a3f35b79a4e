#!/bin/bash
# message-costs.t - over a month with restarts, `report messages` counts the texts and parts that
# the simulated providers have sent, whatever was lost, refused or sent another way.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/vendors.sh"
. "$top/tests/system/e2e/pages.sh"
start_vendors
start_sink
gateways=" "
pages_config
sed -i '/^gateways:/d' "$SHOUWANG_CONFIG"
cat >>"$SHOUWANG_CONFIG" <<END
gateways:
  sms: $(entry aliyun "$(approve aliyun), price: 0.045, change: {retry: {delays_s: [0, 1]}}")
  spare: $(entry yunpian "price: 0.05, change: {limits: {rate: null}}")
  phone: {profile: http-hmac, variants: [voice], params: {url: "http://127.0.0.1:$sink_port/ok"}, secrets: {secret: $key}}
  team: $(entry wecom-robot)
END
echo 'channels: [{gateway: sms, minutes: 30}, {gateway: spare, receipts: false}]' >>"$work/rules/system/people.yaml"
small_county
# The second township's cadres cannot be reached, or are refused. Names grow, so that some texts are
# just longer than a part.
printf '610999102000,青山乡,610999000000\n610999102201,柳林村,610999102000\n' >>"$work/county/areas.csv"
printf 'C3,钱干部,13800139999\nC4,孙干部,13800131111\n' >>"$work/county/cadres.csv"
name=周
for n in $(seq 10 21); do
    name=$name买提
    echo "H$n,$((n % 3 ? 610999101201 : 610999102201)),${name:0:n-8},none,4,60000,true" >>"$work/county/households.csv"
    echo "B$n,H$n,,C$((n % 3 ? 1 : 3 + n % 2)),,2026-01-01," >>"$work/county/assignments.csv"
done
clock_at "2026-11-02 09:00"
start_daemon && shouwang event import "$work/county" >/dev/null 2>&1
shouwang gateway setup >"$work/setup"

is_quiet() { [ "$(db "select count(*) from message where state != 2")" = 0 ]; }
has_case() { [ -n "$(db "select 1 from cases where household = '$1'")" ]; }
for n in $(seq 10 21); do
    clock_at "2026-11-$((2 * n - 17)) 09:00"
    case $n in
    11) curl -fs "$base/next?vendor=aliyun&answer=lost" >/dev/null ;;
    13) curl -fs "$base/next?vendor=aliyun&answer=broken" >/dev/null ;;
    14) stop_daemon KILL; start_daemon ;;
    17) stop_daemon; start_daemon ;;
    19) curl -fs -o /dev/null -d phone=13800138002 "$pages/login" ;;
    esac
    house_lost "H$n"
    wait_for has_case "H$n" && wait_for is_quiet
done

# Prints the texts that a provider has sent, and their parts. Aliyun puts its signature in front.
billed_by() { # billed_by VENDOR [SIGNATURE]
    perl -CSDA -ne 'BEGIN { ($vendor, $signature) = splice @ARGV, 0, 2 }
        /^$vendor \d+ (.*)/ or next;
        $length = length "$signature$1";
        $texts++, $parts += $length <= 70 ? 1 : int(($length + 66) / 67);
        END { print "$texts $parts\n" }' "$1" "${2:-}" "$work/got"
}
report() { shouwang report messages 2026-11 --format json "$@"; }
counted() { report --group-by gateway | jq -r ".items[] | select(.key == \"$1\") | $2"; }
agrees() { [ "$(counted sms '"\(.text_count) \(.segment_count)"')" = "$(billed_by aliyun 【平川县】)" ]; }
wait_for agrees
stop_daemon
read -r texts parts < <(billed_by aliyun 【平川县】)
read -r spare_texts spare_parts < <(billed_by yunpian)
echo "# $texts texts in $parts parts, and $spare_texts in $spare_parts by the spare gateway"
is "$(counted sms '"\(.text_count) \(.segment_count)"')" "$texts $parts" "templates are counted as the provider has filled them in"
is "$(counted spare '"\(.text_count) \(.segment_count)"')" "$spare_texts $spare_parts" "and so are the sentences of the fallback"
is "$(counted sms '.undelivered_count > 5')" true "texts to a dead phone are among them"
is "$(counted phone .call_count)" "$(grep -c '"/ok"' "$work/sink.jsonl")" "calls are counted"
is "$(counted team .key)" "" "and posts to a chat are not"
is "$(report | jq '.cost * 100 | round')" "$(((parts * 45 + spare_parts * 50 + 5) / 10))" "each gateway has its price"
like "$(shouwang report messages 2026-11 2>&1)" "the gateway phone has no \`price\`" "and one without is named"
is "$(report | jq '.items[] | select(.key == "login") | .text_count')" 1 "a login code is a text too"
for group in kind town rule; do
    is "$(report --group-by $group | jq '[.items[].segment_count] | add')" $((parts + spare_parts)) "the rows by $group add up"
done
is "$(report --area 610999102 | jq .text_count)" "$(grep -cE '^\w+ 1380013(9999|1111)' "$work/got")" \
    "a township has its cadres' texts, also those about no case"
is "$(report --group-by rule | jq -r '.items[0].key')" house_lost "the costliest rule comes first"
is "$(shouwang report messages 2026-10 --format json | jq .text_count)" 0 "the month before has none"
like "$(shouwang report month 2026-11)" "发出短信$((texts + spare_texts))条，按长度计费$((parts + spare_parts))条" \
    "the monthly report has the total"

by_town() { report --group-by town | jq -c '.items[] | [.key, .text_count, .segment_count, .cost]'; }
before=$(by_town)
clock_at "2026-12-01 09:00"
start_daemon
for cadre in C1 C2; do shouwang case act 110 not_true --by $cadre; done >"$work/act.log" 2>&1
shouwang staff set C1 --name 古丽巴哈尔·阿卜杜克热木 >"$work/change.log" 2>&1 &&
    shouwang household erase H20 --by 王干部 --reason 本人要求 --yes >>"$work/change.log" 2>&1
ok $? "a cadre is renamed, and a household erased"
is "$(by_town)" "$before" "which changes no count"
house_lost H100421
wait_for has_case H100421 && wait_for is_quiet
metric() { curl -s "http://127.0.0.1:$http_port/metrics" | sed -n 's/^shouwang_message_parts_total{gateway="sms"} //p'; }
has_metric() { [ "$(metric)" = $(($(billed_by aliyun 【平川县】 | cut -d' ' -f2) - parts)) ]; }
wait_for has_metric
ok $? "the metric has the parts since the start"
stop_daemon

if [ -z "${TEST_POSTGRES:-}" ]; then
    change_db "update message set segments = null, accepted_at = null, unanswered_at = null, area = null, rule = null"
    is "$(counted spare '"\(.text_count) \(.estimated_count)"')" "$spare_texts $spare_texts" "the texts of release 4.0 are estimated"
fi
done_testing
