#!/bin/bash
# Follows the English guide from a new installation on. Its ```sh blocks run in order, as they are
# printed apart from paths and ports, and a ```text block lists lines that the block before it must
# print. A function stands in for systemctl. ../../boot/restore.t follows the page on backups.
. "$(dirname "$0")/../lib.sh"

install=$top/daemon/doc/guide/install.md configuration=$top/daemon/doc/guide/configuration.md
events=$top/daemon/doc/guide/events.md rules=$top/daemon/doc/guide/rules.md gateways=$top/daemon/doc/guide/gateways.md
profiles=$top/daemon/doc/guide/gateway-profiles.md layouts=$top/daemon/doc/guide/layouts.md
read -r http_port pages_port pub_port hook_port acme_port <<<"$(free_ports 5 | xargs)"
export SHOUWANG_CONFIG=$work/etc/shouwang/shouwang.yaml no_proxy=127.0.0.1
mkdir -p "$work"/{etc/shouwang/secrets,var/lib/shouwang,run/shouwang}
cd "$work" || exit 1

relocate() {
    sed -E -e "s,/(etc|var|run)/(shouwang|systemd|lib),$work&,g" \
        -e "s/:7480/:$http_port/g; s/:7481/:$pages_port/g; s/:7493/:$pub_port/; s/\b9000\b/$hook_port/; s/:9001/:$acme_port/" \
        -e "s,profile: wecom-robot,&\, params: {base: \"http://127.0.0.1:$hook_port\"}," \
        -e "s/group: shouwang-intake/group: $(id -gn)/"
}
block() { # block PAGE LANGUAGE N: prints the Nth code block of that language
    awk -v fence="\`\`\`$2" -v n="$3" '/^```$/ { on = 0 } on; $0 == fence { on = ++seen == n }' "$1" | relocate
}
shown_after() { # shown_after PAGE N: prints the output that the page shows for its Nth commands
    awk -v n="$2" '/^```sh$/ { seen++ } /^```$/ { on = 0 } on; /^```text$/ { on = seen == n }' "$1"
}

# Starts the daemon as the shipped unit does, in the language that the unit or its drop-in sets.
systemctl() {
    [[ $1 != stop && $1 != restart ]] || stop_daemon
    [[ $1 = start || $1 = restart ]] || return 0
    LC_ALL='' LANG=$(sed -n 's/^Environment=LANG=//p' "$top/systemd/shouwangd.service" \
        etc/systemd/system/shouwangd.service.d/*.conf 2>/dev/null | tail -n 1) start_daemon >/dev/null
}

follow() { # follow PAGE FIRST [LAST]: runs these blocks of commands, by default up to the page's end
    local n line status
    for n in $(seq "$2" "${3:-$(grep -c '^```sh$' "$1")}"); do
        block "$1" sh "$n" >typed.sh
        status=0
        trap 'status=1' ERR
        # shellcheck disable=SC1091
        . ./typed.sh >typed.log 2>&1
        trap - ERR
        while IFS= read -r line; do
            grep -qx "$(sed 's/[][\.*^$]/\\&/g; s/…/.*/g' <<<"$line")" typed.log || status=1
        done < <(shown_after "$1" "$n")
        ok $status "${1##*/}: $(head -n 1 typed.sh | sed "s,$work,,g")"
        [ $status -eq 0 ] || exit 1 # which prints typed.log
    done
}
check() { wait_for "${@:2}"; ok $? "$1"; } # check NAME COMMAND…
has_received() { grep -q "$1" received.log; }
has_alert() { has_received "\"case.alert\".*\"household/$1\".*\"$2\""; } # has_alert HOUSEHOLD RULE

is "$("$top/tests/tools/event-types" --check 2>&1)" "" "the tables of events.md are those of schema.yaml"
is "$(grep -oP '^\| `\K[a-z_.]+(?=` \|)' "$configuration" | while read -r key; do
    shouwang schema config | jq -e --arg key "$key" '. as $root | reduce ($key | split(".")[]) as $name (.;
        (if ."$ref" then $root."$defs"[."$ref" | split("/")[-1]] end).properties[$name])' >/dev/null || echo "$key"
done)" "" "the keys of configuration.md exist"
is "$(grep -ohP '(`|^    )shouwang \K[a-z]+( [a-z][-a-z]+\b(?![.,]))?' "$install" "$configuration" "$events" "$rules" "$gateways" "$profiles" "$layouts" |
    sort -u | while read -r noun verb; do shouwang "$noun" ${verb:+"$verb"} --help >/dev/null 2>&1 || echo "$noun $verb"; done)" \
    "" "the commands in the text exist"

# ---- installing ----------------------------------------------------------------------------------

cp -r "$top/rules" etc/shouwang
relocate <"$top/systemd/shouwang.yaml" >"$SHOUWANG_CONFIG"
sed -n '/^from http.server/,/serve_forever/p' "$top/daemon/doc/guide/trial.md" | relocate >receiver.py
/usr/bin/python3 receiver.py >received.log 2>receiver.log &
pids="$pids $!"
wait_for curl -s -o /dev/null "http://127.0.0.1:$hook_port"
systemctl start shouwangd >/dev/null 2>&1

follow "$install" 1 7
is "$(warnings_of shouwang | grep -v 'sms\|^ALERTS CANNOT LEAVE\|^status fails\|big_bill has no tests')" "" \
    "no command warns of anything but the missing SMS gateway and the user's own rule"
is "$(grep -a 'level=\(warn\|error\)' daemon.log | grep -av 'sms\|calendar.yaml')" "" "nor does the log"
check "the webhook gets the alert of the new rule" has_alert H3 big_bill
is "$(items message list --case 100 | jq -r 'select(.gateway == "sms").phone' | sort | xargs)" "13800138001 13800138002" \
    "texts to the cadre and the team's leader wait for a gateway"
like "$(shouwang case show 100 --format json)" '"Baishui Xiahe"' "names in Latin letters are kept apart"
is "$(shouwang setup show --format json | jq '.supervisors | length')" 2 "the county has two officers"

# ---- the other pages -----------------------------------------------------------------------------

follow "$configuration" 1
follow "$events" 1
check "the bill over HTTP raises an alert" has_alert H1 hospital_bills
check "and so does the loss from the PUB socket" has_alert H2 disaster_loss
is "$(jq -r .source received.log | sort -u | wc -l)" 1 "villages with provisional codes share the county's source"
follow "$layouts" 1
check "the hospital's own message raises an alert" has_alert H4 hospital_bills
sed -i '/^rules:/,$d' etc/shouwang/rules/local.yaml
block "$rules" yaml 1 >>etc/shouwang/rules/local.yaml
follow "$rules" 1 2 # ../rules/local-file.t follows the rest
follow "$gateways" 1
check "the waiting texts leave through the new gateway" has_received '"13800138002".*Lin Jianguo'
/usr/bin/python3 "$top/tests/system/e2e/interface/acme.py" "$acme_port" 'THE KEY FROM ACME' 2>acme.log &
pids="$pids $!"
wait_for curl -s -o /dev/null "http://127.0.0.1:$acme_port"
follow "$profiles" 1

cp -r etc/shouwang/rules other-rules
{
    block "$rules" yaml 2
    block "$rules" cel 1 | awk '{ printf "  - rule: r%d\n    label: r\n    level: red\n    when: %s\n", NR, $0 }'
} >other-rules/local.yaml
shouwang rules test other-rules >rules.log 2>&1
ok $? "rules.md: the conditions and the changed numbers are valid"
key=$(shouwang feed keygen etc/shouwang/secrets/endpoint.key 2>/dev/null)
example=$(block "$configuration" yaml 1 | sed "s/THE DIGEST/$(printf %064d 0)/")
printf 'data: data\nrules: rules\nhttp: {listen: "127.0.0.1:1"}\n%s\n' "${example//THEIR PUBLIC KEY/"$key"}" >etc/shouwang/remote.yaml
sed -n '/^gateways:/,$p' etc/shouwang/shouwang.yaml >>etc/shouwang/remote.yaml # the rules name its webhook
shouwang --config etc/shouwang/remote.yaml config check >config.log 2>&1
ok $? "configuration.md: the example for other machines is valid"

# ---- going live ----------------------------------------------------------------------------------

event old medical.bill person/H2 '{"self_paid":30000}' ",\"time\":\"$(date -d '2 months ago' -Iseconds)\"" >history.jsonl
follow "$install" 8
is "$(shouwang explain H1 | cat -s)" "$(shouwang explain H1)" "explain has no double blank line if no rule holds"
is "$(items case list | jq -r .household.id)" H2 "only the case from the past is open"
done_testing
