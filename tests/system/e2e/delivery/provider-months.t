#!/bin/bash
# provider-months.t - the demo's county works through Aliyun, Tencent and Huawei, with only the printed
# templates and with very long names. The simulated providers (../vendors) must refuse nothing.
#
# HOUSEHOLDS=5000 DAYS_LIVE=66 plays the whole demo. PROVIDERS chooses among the three.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/vendors.sh"
. "$top/tests/demo/county.sh"
unset LD_PRELOAD CLOCK_SHIFT # demo-months.pl moves the clock, and needs the real time to do so
unset SHOUWANG_TEST_RESPONSES && rm "$work/responses" # other tests check these, and here they are many
HOUSEHOLDS=${HOUSEHOLDS:-400}
today=2026-09-24
went_live=$(date -u -d "$today - ${DAYS_LIVE:-10} days" +%F)

# lengthen FILE COLUMN NAME: puts a long name before the value in every third row.
lengthen() {
    COLUMN=$2 NAME=$3 perl -i -F, -lape '
        ($at) = grep { $F[$_] eq $ENV{COLUMN} } 0 .. $#F if $. == 1;
        s/^((?:[^,]*,){$at})(?=[^,])/$1$ENV{NAME}/ if $. > 2 && $. % 3 == 2' "$work/$1"
}
make_county || exit 1
lengthen county/areas.csv name 科克亚尔柯尔克孜族乡库木艾日克牧业示范
lengthen county/households.csv name 阿卜杜热合曼·买买提艾力·
lengthen county/persons.csv name 乌力吉巴雅尔·阿拉坦其其格·布仁巴雅尔·
lengthen county/cadres.csv name 古丽巴哈尔·阿卜杜克热木·托合提尼亚孜·
lengthen staff/cadres.csv name 古丽巴哈尔·阿卜杜克热木·托合提尼亚孜·

start_vendors
write_config
head=$(sed '/^gateways:/,$d' "$SHOUWANG_CONFIG")
# Rate limits are measured in real time, in which all these days are one, so they are lifted.
configure() { # configure PROFILE
    local templates=$(approve "$1") unlimited='change: {limits: {rate: null}}'
    printf '%s\ngateways:\n  sms: %s\n  team: %s\n' "$head" "$(entry "$1" "$templates, $unlimited")" \
        "$(entry wecom-robot "$unlimited")" >"$SHOUWANG_CONFIG"
}
configure aliyun
clock_at "$went_live 07:30"
start_daemon && load_county >"$work/load.log" 2>&1
ok $? "the county is loaded"
[ $failed = 0 ] || exit 1
stop_daemon
cp -a "$work/data" "$work/loaded"

# The people of the demo do not answer by SMS, so some cadres do that at the end.
answer_by_sms() { # answer_by_sms PROFILE
    local answers=(1 3 4 "1 2 3" 我家老伴住院了想申请救助) n=0 phone number
    shouwang gateway setup >"$work/setup"
    while read -r phone number; do
        curl -fsG "$base/reply?vendor=$1&from=$phone" --data-urlencode "text=$number ${answers[n++ % 5]}" >/dev/null
    done < <(jq -r 'select(.template == "T_visit1") | .to + " " + (.text | capture("回“(?<n>\\d+)").n)' "$work/sent.jsonl" | tail -20)
    wait_for grep -q T_receipt "$work/sent.jsonl"
}
unsent() { db "select count(*) from message where gateway = 'sms' and state != 2"; }

for provider in ${PROVIDERS:-aliyun tencent huawei}; do
    rm -rf "$work/data" "$work/setup"
    cp -a "$work/loaded" "$work/data"
    : >"$work/sent.jsonl" >"$work/refused"
    configure "$provider"
    clock_at "$went_live 08:00"
    start_daemon
    CLOCK_OFF=$work/off "$top/tests/demo/demo-months.pl" live "$work" "$went_live" $today \
        env "LD_PRELOAD=$work/clock.so" ASAN_OPTIONS="verify_asan_link_order=0:${ASAN_OPTIONS:-}" "$build/shouwang" \
        >/dev/null 2>>"$work/load.log"
    ok $? "$provider: the days are played"
    answer_by_sms "$provider"
    becomes 0 "$provider: no text is left waiting" unsent
    stop_daemon
    is "$(cat "$work/refused")" "" "$provider: the provider refused nothing"
    is "$(db "select kind, status, detail from message where gateway = 'sms' and coalesce(status, '') not in ('accepted', 'delivered')")" "" \
        "$provider: nor did the gateway's profile"
    grep -q 科克亚尔 "$work/sent.jsonl" && grep -q 阿卜杜热合曼 "$work/sent.jsonl"
    ok $? "$provider: the long names were in the texts"
    jq -rs '"# \(length) texts: " + (group_by(.template) | map("\(.[0].template[2:]) \(length)") | join(", "))' "$work/sent.jsonl"
    is "$(grep -E '(督促|由|的)…' "$work/sent.jsonl")" "" "$provider: no name was cut down to nothing"
done
done_testing
