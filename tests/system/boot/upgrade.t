#!/bin/bash
# upgrade.t - installs the package of release 4.0 under systemd, follows that release's guide, and
# upgrades it. ../e2e/operation/upgrade-files.t has the rarer cases, without systemd.
[ "$(id -u)" -eq 0 ] || exec sudo --preserve-env=SHOUWANG_BUILD "$0"
# shellcheck source=../e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"
# shellcheck source=machine.sh
. "$(dirname "$0")/machine.sh"
# shellcheck source=releases.sh
. "$(dirname "$0")/releases.sh"
rules=$machine/etc/shouwang/rules
shipped=$machine/usr/share/shouwang/rules

pack_later() { # a later release changes a line that the county will change too, and a layout
    dpkg-deb -R "$package" "$work/later" && sed -i 's/^Version: .*/&+later/' "$work/later/DEBIAN/control" &&
        sed -i '/^group:/s/minutes: 30/minutes: 15/' "$work/later/usr/share/shouwang/rules/system/messages.yaml" &&
        echo '# later' >>"$work/later/usr/share/shouwang/rules/feeds/残联.yaml" &&
        dpkg-deb -Znone --root-owner-group -b "$work/later" "$machine/srv/later.deb"
}
typed() { in_git show $commit:daemon/doc/guide/install.md | block "$1"; } # prints a block of 4.0's guide
ask() { inside "shouwang $1 --format json" | jq -r "$2"; } # ask COMMAND FILTER
alerts_about() { # alerts_about HOUSEHOLD: posts the guide's bill, and waits for the webhook
    output=$(inside "$(typed 7 | sed "s/H3/$1/g; s/bill-1/bill-$1/")")
    is_posted() { grep case.alert "$work/sink.jsonl" | grep big_bill | grep -q "\\b$1\\b"; }
    wait_for is_posted "$1"
}
keys_in() { (cd "$machine/var/lib" && find "$@" -name 'shouwang.key*' | paste -sd ' '); }

browser() { nsenter -t "$init" -n curl -sS --noproxy '*' -b "$work/$1.cookies" -c "$work/$1.cookies" "${@:2}"; }
log_in() { # log_in PHONE
    browser "$1" -o /dev/null -d "phone=$1&code=$(inside "shouwang staff login-code $1" | grep -oP '\d{4}-\d{4}-\d{4}')" $pages/login
}
command_as() { # command_as PHONE OPERATION JSON
    browser "$1" --fail-with-body -H "X-CSRF-Token: $(browser "$1" $pages/my | grep -oP 'data-token="\K\w+')" -d "$3" "$pages/api/v1/$2"
}
tune() { # tune CHANGES: one officer previews and proposes, and the other approves
    local seal
    log_in 13800138005 && log_in 13800138006 &&
        seal=$(browser 13800138005 -G --data-urlencode "changes=$1" $pages/api/v1/rules/preview) &&
        command_as 13800138005 tuning/propose "$(jq -c --arg changes "$1" '{$changes, seal, reason: "专班会议"}' <<<"$seal")" &&
        command_as 13800138006 review/approve "$(ask 'review list --kind tuning' '.items[0] | {review} | tojson')"
}
in_force() { # prints the county's number and signature
    echo "$(ask 'tuning show' '.tunable_parameters[] | select(.name == "yellow_line") | .value')" \
        "$(ask 'setting show text.signature' .value)"
}

# ---- release 4.0, by its guide -------------------------------------------------------------------

{ build_old_package && make_machine "$package" curl python3-zmq && pack_later &&
    cp "$old_package" "$machine/srv/old.deb" && cp "$package" "$machine/srv/new.deb" && boot_machine; } >"$work/make.log" 2>&1
ok $? "a bare Debian boots"
[ "$failed" -eq 0 ] || exit 1
nsenter -t "$init" -n "$build/tests/system/e2e/sink" "$work/sink.jsonl" 9000 >"$work/sink.port" 2>"$work/sink.log" 9>&- &
pids="$pids $!"

inside 'export DEBIAN_FRONTEND=noninteractive LANG=C.UTF-8; apt-get update' >>"$work/make.log"
install_package old "4.0 is installed" "curl python3-zmq"
for n in 1 2 3 4 5 6; do runs "$(typed $n | sed 's,:9000/hook,:9000/ok,')" "its guide: $(typed $n | head -n 1)"; done
[ "$failed" -eq 0 ] || exit 1
runs "shouwang setting set text.signature 云岭县乡村振兴局
    sed -i -E '/^  教育局:/s/period: \\w+, //' /etc/shouwang/rules/system/schema.yaml; shouwang rules reload" \
    "it gets a signature, and a department that never reports loses its period"
output=$(tune '{"params":{"yellow_line":"20"}}' 2>&1)
passes $? "two officers tune a number on the pages" "$output"
becomes "20 云岭县乡村振兴局" "both are in force" in_force
alerts_about H3
passes $? "the county's feed, rule and webhook work" "$output"
old_backup=$(back_up)
key=$(<"$machine/var/lib/shouwang/shouwang.key")

# ---- this release --------------------------------------------------------------------------------

install_package new "this release is installed over it"
is "$(diff -r -x .shipped.tar.gz -x local.yaml "$shipped" "$rules" | grep '^[<>]\|^Only' | cut -d: -f1 | xargs)" \
    "> webhooks > mine < 教育局 > 教育局" "the folder has this release's rules, layouts and profiles, and the county's edits"
like "$(inside 'shouwang rules history --limit 1')" 随附的规则随程序升级 "they are active"
is "$(in_force)" "20 云岭县乡村振兴局" "the number and the signature are still in force"
alerts_about H1
passes $? "feed, rule and webhook still work" "$output"
is "$(keys_in shouwang shouwang-key) $(<"$machine/var/lib/shouwang-key/shouwang.key")" "shouwang-key/shouwang.key $key" \
    "the key has left the data folder"
runs 'shouwang key rotate --yes' "the service can rotate it there"
is "$(inside 'systemctl list-units --failed --no-legend "shouwang*"')" "" "no unit has failed"

# ---- a conflicting edit --------------------------------------------------------------------------

runs "sed -i '/^group:/s/minutes: 30/minutes: 20/' /etc/shouwang/rules/system/messages.yaml; shouwang rules reload" \
    "the county edits a shipped line"
digest=$(ask status .active_rules.digest)
install_package later "a release that changes the same line is installed"
like "$output" "RULES ARE NOT ACTIVE" "the installation says that its rules wait"
is "$(ask status .active_rules.digest) $(grep -c '^# later' "$rules/feeds/残联.yaml")" "$digest 0" "the old rules and layouts stay"
alerts_about H2
passes $? "alerts go on" "$output"
to_do() { ask 'review list --kind fault' '.items[].summary' | grep -c 'system/messages.yaml'; }
becomes 1 "the to-do page names the file" to_do
wait_for grep -q 'fault/rules_old' "$work/sink.jsonl"
ok $? "the webhook hears of it"
output=$(inside 'shouwang status')
draft=$(grep -oP 'Edit \K[^:]+' <<<"$output")
like "$output" "Then run: /usr/share/shouwang/install-rules" "status says what to edit, and what to run"
# The installation's restart has begun a merge too. While that runs, a restart begins no other.
wait_for prints failed inside 'systemctl is-active shouwang-rules@shouwang'
runs "sed -i '/^<<<<<<</d; /^=======/,/^>>>>>>>/d' $draft; systemctl restart shouwangd" "a person mends it; a restart is enough"
wait_for prints 0 to_do
passes $? "the item ends" "$(inside 'shouwang status; journalctl --no-pager -n 12 -u shouwang-rules@shouwang')"
is "$(cat "$rules/feeds/残联.yaml" "$rules/system/messages.yaml" | grep -c '^# later\|^group: {minutes: 20')" 2 \
    "and the county has the release's files with its own line"

# ---- backups -------------------------------------------------------------------------------------

cases() { ask 'case list' '[.items[].household.id] | sort | join(" ")'; }
names() { ask 'household list' '[.items[].head_name] | sort | .[0]'; }
new_backup=$(back_up)
restore "$old_backup" "a backup of 4.0 is restored"
is "$(cases), $(names), $(in_force)" "H3, Gao Xiuying, 20 云岭县乡村振兴局" "with its case, names and settings"
inside 'systemctl stop shouwangd; rm -r /var/lib/shouwang /var/lib/shouwang-key'
restore "$new_backup" "a new backup is restored after data and key are lost"
is "$(cases), $(names), $(keys_in shouwang shouwang-key)" "H1 H2 H3, Gao Xiuying, shouwang-key/shouwang.key" \
    "and the key is apart again"
runs "$(typed 8 | head -n 3); $(typed 2)" "4.0's commands still begin an empty county"
is "$(cases)" "" "which has no case"
done_testing
