#!/bin/bash
# mid-work.t [STORE] - a generated county works for a month on the package of release 4.0, under
# systemd, and is upgraded while texts wait, cases are due and a cadre is logged in. STORE is SQLite
# or PostgreSQL; by default it is each in turn.
[ "$(id -u)" -eq 0 ] || exec sudo --preserve-env=SHOUWANG_BUILD "$0" "$@"
# shellcheck source=../e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"
# shellcheck source=machine.sh
. "$(dirname "$0")/machine.sh"
# shellcheck source=releases.sh
. "$(dirname "$0")/releases.sh"
today=2026-11-20 days=30
cd "$work" || exit 1

# Only the daemon and the tool have the simulated clock.
shifted='LD_PRELOAD=/usr/local/lib/clock.so CLOCK_OFF=/usr/local/lib/clock.off'
clock() { perl -e 'print pack("q", $ARGV[0])' -- "$1" | dd of="$machine/usr/local/lib/clock.off" conv=notrunc status=none; }
day() { date -d "$today $1 days" +%F; } # day -3
tool() { inside "$shifted shouwang $1"; }
rows() { tool "$1 --limit 100000 --format json" | jq -c '.items[]'; }
publish() { cat >"$machine/srv/events.jsonl" && tool 'event publish --quiet /srv/events.jsonl' >>publish.log; }

is_quiet() { [ "$(tool 'status --format json' | jq .county.is_evaluating)" = false ]; }
is_all_sent() { is_quiet && [ -z "$(rows 'message list --waiting')" ]; }
cases() { rows 'case list --all' | jq -c '[.case, .household.id, .state.name, .owner.id, .due]' | sort; }
texts() { jq -c 'select(.to) | [.to, .text]' sink.jsonl | sort; }
alerts() { rows 'message list' | jq -c 'select(.kind.name == "alert") | [.case, .phone]' | sort; }
causes() { rows 'case list' | jq -c '[.case, .level.name, [.cause_rules[]?.name]]' | sort; }
browser() { nsenter -t "$init" -n curl -s --noproxy '*' -b cookies -c cookies -o /dev/null -w '%{http_code}' "$@"; }

# ---- a month on 4.0 ------------------------------------------------------------------------------

install_old_release() {
    local server=""
    [ "$store" = SQLite ] || server=postgresql
    [ -z "${nspawn:-}" ] || { kill "$nspawn" && wait "$nspawn"; rm -rf "$machine"; }
    machine=$work/$store
    { build_old_package && make_machine "$package" $server && cp "$old_package" "$machine/srv/old.deb" &&
        cp "$package" "$machine/srv/new.deb" && boot_machine; } >make.log 2>&1
    ok $? "$store: a bare Debian boots"
    [ "$failed" -eq 0 ] || exit 1
    inside 'export DEBIAN_FRONTEND=noninteractive LANG=C.UTF-8; cd /; apt-get update' >>make.log
    install_package old "4.0 is installed" "$server"
    wait_for is_backup_over
    inside 'systemctl stop shouwangd; rm /var/lib/shouwang/shouwang.*' >>make.log
    [ "$store" = SQLite ] || runs "install -m 640 <(echo role-secret) /etc/shouwang/secrets/db.password
        runuser -u postgres -- createdb shouwang
        $(block 6 <"$top/daemon/doc/guide/backup.md")
        echo 'database: {url: \"postgresql://c610999@127.0.0.1/shouwang\", password_file: secrets/db.password}' >>/etc/shouwang/shouwang.yaml" \
        "the county gets a schema"
}

go_live() {
    : >sink.jsonl
    nsenter -t "$init" -n "$build/tests/system/e2e/sink" "$work/sink.jsonl" 9000 >sink.port 2>sink.log 9>&- &
    pids="$pids $!"
    cp -r county "$machine/srv"
    cp "$build/tests/system/e2e/clock.so" "$machine/usr/local/lib"
    clock_at "$(day -$days) 09:00"
    runs "install -m 640 <(echo sms-secret) /etc/shouwang/secrets/sms.password
        echo 'gateways: {sms: {profile: kannel, params: {base: \"http://127.0.0.1:9000\"}, secrets: {password_file: secrets/sms.password}}}' >>/etc/shouwang/shouwang.yaml
        mkdir -p /etc/systemd/system/shouwangd.service.d
        printf '[Service]\nEnvironment=$shifted\n' >/etc/systemd/system/shouwangd.service.d/clock.conf
        systemctl daemon-reload; systemctl start shouwangd
        $shifted shouwang event import /srv/county" "the county goes live"
}

# The departments report each day's events the next morning, and cadres answer two cases in three.
work_for_a_month() {
    local n
    for n in $(seq -$days -1); do
        clock_at "$(day $((n + 1))) 10:00"
        grep -a "\"recordedtime\":\"$(day "$n")" county/history.jsonl | publish
        wait_for is_all_sent
        rows 'case list' | jq -c --arg n "$n" 'select(.household and .owner and .case % 3 > 0 and (.state.name | IN("open", "asking")))
            | {specversion: "1.0", id: "\(.case)\($n)", source: "staff", type: "case.act", subject: "case/\(.case)",
               data: {by: .owner.id, act: (if .case % 3 == 1 then "needs_help" else "not_true" end)}}' | publish
    done
    wait_for is_all_sent
}

# Leaves a red and an orange alert in the outbox, and a yellow one for the next morning.
leave_work_waiting() {
    local free phone
    mapfile -t free < <(rows 'household list --all' | jq -r 'select(.case or .level | not) | .household.id')
    tool 'gateway pause sms --by 专干 --reason 检修' >>publish.log
    {
        event last-1 house.lost "household/${free[0]}" '{"cause":"flood","damage":"collapsed"}'
        event last-2 edu.dropout "household/${free[1]}" '{}'
        for n in 2 3 4 5 6; do event "last-bill$n" medical.bill "household/${free[n]}" '{"self_paid":9000}'; done
    } | publish
    wait_for is_quiet
    red=$(rows 'case list' | jq --arg id "${free[0]}" 'select(.household.id == $id).case')
    yellow=$(rows 'case list' | jq -s --argjson red "$red" 'map(select(.case > $red and .level.name == "yellow"))[0].case')
    phone=$(rows 'message list --waiting' | jq -r --argjson red "$red" 'select(.case == $red).phone' | head -n 1)
    browser -d "phone=$phone&code=$(tool "staff login-code $phone" | grep -oP '\d{4}-\d{4}-\d{4}')" "$pages/login" >>publish.log
}

# ---- the upgrade ---------------------------------------------------------------------------------

check_upgrade() {
    local backup
    cases >cases.before && texts >texts.before && alerts >alerts.before && causes >causes.before
    rows 'message list --waiting' | jq -c '[.phone, .text]' | sort >waiting
    echo "# $store: $(wc -l <cases.before) cases, $(wc -l <texts.before) texts sent and $(wc -l <waiting) waiting"
    [ "$(grep -c closed cases.before)" -ge 3 ] && [ "$(grep -vc closed cases.before)" -ge 10 ] && [ -s waiting ]
    ok $? "$store: the month has left closed cases, open ones and waiting texts"
    is "$(browser "$pages/my")" 200 "$store: a cadre is logged in"
    backup=$(back_up)

    install_package new "this release is installed over it"
    like "$(tool 'rules history --limit 1')" 随附的规则随程序升级 "$store: its rules are active"
    wait_for is_quiet
    is "$(cases | comm -23 cases.before -)" "" "$store: every case has its state, owner and deadline"
    is "$(browser "$pages/my")" 200 "$store: the cadre is still logged in"
    tool 'gateway resume sms --by 专干 --reason 修好了' >>publish.log
    wait_for is_all_sent
    is "$(texts | comm -13 texts.before - | grep -Fxf waiting)" "$(<waiting)" "$store: each waiting text leaves once"
    is "$(alerts | comm -13 alerts.before - | jq '.[0]' | grep -Fxf <(causes | comm -12 causes.before - | jq '.[0]'))" "" \
        "$store: no alert is repeated about a case whose causes are the same"

    clock_at "$(day 1) 11:00"
    has_sent() { rows "message list --case $1" | jq -r .kind.name | grep -qE "$2"; } # has_sent CASE KINDS
    wait_for has_sent "$red" 'escalate|overdue'
    ok $? "$store: the red alert's deadline fires the next day"
    wait_for is_all_sent
    has_sent "$yellow" 'question|alert'
    ok $? "$store: and the yellow case has had its morning's texts"
    runs "shouwang db verify" "the database is intact"

    restore "$backup" "the backup of 4.0 is restored"
    is "$(cases | cut -d, -f1,2 | comm -23 <(cut -d, -f1,2 cases.before) -)" "" "$store: with every case"
}

"$build/tests/data/county/county" --seed 7 --households 1000 --days $days --start $today --gateway "" county
for store in ${1:-SQLite PostgreSQL}; do
    install_old_release
    go_live
    [ "$failed" -eq 0 ] || exit 1
    work_for_a_month
    leave_work_waiting
    check_upgrade
done
done_testing
