#!/bin/bash
# earthquake.t - 300 houses of one township collapse at night, and each provider enforces its default
# limits. Within 15 minutes every cadre and leader knows, or an officer knows whom to phone.
#
# PROVIDERS chooses among the four.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/vendors.sh"
unset SHOUWANG_TEST_RESPONSES && rm "$work/responses" # other tests check these

# Five villages have a leader and three cadres each. A cadre looks after 20 families.
small_county
add() { echo "$2" >>"$work/county/$1.csv"; }
for village in 1 2 3 4 5; do
    add areas "61099910130$village,第$village村,610999101000"
    add cadres "L$village,队长$village,1390000000$village"
    add teams "U$village,工作队,L$village,"
    add assignments "E$village,,61099910130$village,,U$village,2026-01-01,"
done
for n in {10..24}; do add cadres "D$n,干部$n,139000001$n"; done
for n in {0..299}; do
    add households "H7$n,61099910130$((n / 60 + 1)),张$n,none,4,60000,true"
    add assignments "B$n,H7$n,,D$((n / 20 + 10)),,2026-01-01,"
    event "q$n" house.lost "household/H7$n" '{"cause":"earthquake","damage":"collapsed"}' >>"$work/quake"
done
for office in 8:610999101000 9:610999000000; do
    add cadres "O${office%:*},专干${office%:*},1370000000${office%:*}"
    add teams "V${office%:*},专班,O${office%:*},"
    add assignments "F${office%:*},,${office#*:},,V${office%:*},2026-01-01,"
done
sed -i 's/,team$/,/' "$work/county/teams.csv"

start_vendors
start_sink
write_config
head=$(sed '/^gateways:/,$d' "$SHOUWANG_CONFIG")
voice="{profile: http-hmac, variants: [voice], secrets: {secret: $key},
    params: {url: \"http://127.0.0.1:$sink_port/as/voice\", our_base: \"http://127.0.0.1:$http_port\"}}"
configure() { printf '%s\ngateways:\n  sms: %s\n  voice: %s\n' "$head" "$(entry "$1" "$(approve "$1")")" "$voice" >"$SHOUWANG_CONFIG"; }
configure aliyun
clock_at "2026-11-21 23:00"
start_daemon && shouwang event import "$work/county" >"$work/load.log" 2>&1
ok $? "the county is loaded"
[ $failed = 0 ] || exit 1
stop_daemon
cp -a "$work/data" "$work/loaded"
touch "$work/limits"

# Lets the time pass in steps that end just after the daemon's timers, and lets it act on each.
is_idle() { items gateway list | jq -se 'all(.in_flight_count == 0)' >/dev/null; }
pass() { for seconds; do advance "$seconds" && sleep 1.2 && wait_for is_idle; done; }
# Prints each cadre and leader who lacks the text about one of their families, by name.
untold() {
    db "select distinct receiver from notice where receiver glob 'cadre/[DL]*' and coalesce(
        (select status from message where id = news_message), '') not in ('accepted', 'delivered')" |
        sed 's/.*D/干部/; s/.*L/队长/' | sort
}
named_to_officers() { items review list --limit 1000 | grep -o '请打电话通知[^"]*' | grep -oE '(干部|队长)[0-9]+' | sort -u; }
texts_to() { jq -r "select(.to == \"$1\") | .text" "$work/sent.jsonl"; }

for provider in ${PROVIDERS:-aliyun tencent huawei baidu}; do
    rm -rf "$work/data"
    cp -a "$work/loaded" "$work/data"
    truncate -s 0 "$work/sent.jsonl" "$work/refused"
    configure "$provider"
    clock_at "2026-11-21 23:30"
    start_daemon
    shouwang gateway setup >"$work/setup"
    shouwang event publish "$work/quake" >>"$work/load.log" 2>&1
    becomes 300 "$provider: every house has its case" status_of .county.open_case_count
    pass 0 62 310 62 240 170

    is "$(jq -r .to "$work/sent.jsonl" | grep ^139 | sort -u | wc -l)" 20 "$provider: every cadre and leader has a text"
    is "$(texts_to 13900000003 | grep -c '^红色预警[：，]')" 2 "$provider: a leader has one alert at once, and one for the other 59"
    is "$(comm -23 <(untold) <(named_to_officers))" "" "$provider: the to-do list names whoever lacks one"
    case $provider in
    aliyun | huawei)
        is "$(untold)" "" "$provider: nobody does"
        is "$(texts_to 13900000110 | grep '^红色预警[：，]' | grep -oE '张[0-9]+' | sort -u | wc -l)" 20 "$provider: a cadre has all names" ;;
    tencent) like "$(texts_to 13700000008)" "紧急，请打电话通知干部" "$provider: the township's officer is told whom to phone" ;;
    esac
    is "$(db "select count(distinct a.receiver) >= 20, count(b.id) from message a left join message b on b.kind = 'call' and b.id > a.id
        and b.receiver = a.receiver and b.created - a.created < 600000000 where a.kind = 'call'")" \
        "1|0" "$provider: everybody is called, and nobody twice in ten minutes"
    is "$(db "select count(*) from phone where failures > 0")" 0 "$provider: no phone is blamed"
    is "$(cat "$work/refused")" "" "$provider: no template is refused"
    stop_daemon
done
done_testing
