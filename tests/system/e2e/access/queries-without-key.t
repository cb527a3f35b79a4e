#!/bin/bash
# A member of the service's group cannot read the key. The daemon runs the queries for that account,
# with the same output, and records who asked.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"

pages_config
start_daemon && pages_county || exit 1
if [ "$(id -u)" = 0 ]; then
    account=nobody
    cp "$build/shouwang" "$work/"
    chmod g+rx "$work" "$work/data"
    colleague() { setpriv --reuid nobody --regid nogroup --groups "$(id -g)" "$work/shouwang" "$@"; }
else # only root can change accounts, so hide the key instead
    account=$(id -un)
    { cat "$SHOUWANG_CONFIG"; echo "key_file: hidden.key"; } >"$work/colleague.yaml"
    colleague() { shouwang --config "$work/colleague.yaml" "$@"; }
fi

like "$(colleague case list 2>&1)" 张三 "a colleague lists the cases"
reads() {
    control http://localhost/api/v1/audit/list | jq "[.items[] | select(.attributes.operation == \"case list\") | .by]" -c
}
becomes "[\"unix/$account\"]" "the read is recorded once, under the colleague's account" reads
for words in "case list --format csv" "case list --format json" "case show 100" "why 100" "why 100 --format json" \
    "watch --since 1d --once --kind level" "event list --limit 3" \
    "message list" "household list --limit 1" "household list --format csv" "why H404"; do
    is "$(colleague $words 2>&1; echo $?)" "$(shouwang $words 2>&1; echo $?)" "$words gives what the owner of the key gets"
done
is "$(colleague case list --format xlsx | head -c 2)" PK "a workbook is written"

stop_daemon
like "$(colleague case list 2>&1)" ".key" "without the daemon, the error names the key"
done_testing
