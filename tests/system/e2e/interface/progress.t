#!/bin/bash
# progress.t - long work draws a bar on a terminal, removes it at the end, and draws none elsewhere.
. "$(dirname "$0")/../lib.sh"
start_sink
gateways="  own: {profile: http-hmac, variants: [sms], change: {setup: null},
        params: {url: \"http://127.0.0.1:$sink_port/ok\", our_base: \"https://example.org\"}, secrets: {secret: s3cret-s3cret-s3cret}}"
write_config
small_county
for n in $(seq 2100); do echo "H$n,610999101201,户主$n,none,3,60000,true"; done >>"$work/county/households.csv"
start_daemon

# Runs a command with a terminal as stderr, and prints what that terminal got.
on_terminal() {
    (TERM=xterm SHELL=/bin/sh run script -qec "$(printf '%q ' "$build/shouwang" "$@") >$work/output" /dev/null </dev/null)
}
draws() { # draws TITLE COMMAND…
    on_terminal "${@:2}" >"$work/terminal" &&
        grep -qE "$1 (█|░)+.* [0-9]+:[0-9]{2}" "$work/terminal" || { cat -v "$work/terminal"; false; } &&
        ! grep -q '█' "$work/output" && [[ $(<"$work/terminal") == *█*$'\e[K'* ]] &&
        [[ $(sed 's/.*\x1b\[K//' "$work/terminal") != *█* ]]
    ok $? "shouwang $2 ${3##*/} draws a bar, and removes it"
}

event county registry.area area/610999000000 '{"name":"平川县"}' ',"time":"2026-12-01T10:00:00+08:00"' >"$work/old.jsonl"
draws backfill event publish --backfill "$work/old.jsonl"
like "$(shouwang event end-backfill --yes 2>&1)" "follows the clock" "the end of a backfill is confirmed"
draws households.csv event import "$work/county"
draws "db verify" db verify
like "$(shouwang gateway setup)" "address for replies: https://example.org/in/own/mo/" \
    "gateway setup prints the addresses of a profile without a setup block"
stop_daemon
draws "rules backtest" rules backtest
draws "household list" household list --format csv
is "$(grep -c 户主 "$work/output")" 2100 "and the export is whole"
is "$(shouwang db verify 2>&1)" "the database is intact" "without a terminal there is no bar"
done_testing
