#!/bin/bash
# The queries that decrypt only a part of their rows work on PostgreSQL too.
. "$(dirname "$0")/../e2e/lib.sh"
. "$top/tests/system/postgres/pair.sh"

start_postgres
set_up_pair
collapse H100421 >/dev/null

ids_to() { items message list --to "$1" | jq -r .id | xargs; }
want=$(items message list | jq -r 'select(.phone == "13800138001") | .id' | xargs)
like "$want" - "the cadre has messages"
for receiver in 13800138001 C1 王干部; do
    is "$(ids_to "$receiver")" "$want" "they are found by $receiver"
done
is "$(shouwang report stats --format json | jq -c '.items[0] | [.opened_count, .message_count > 0]')" \
    "[1,true]" "the statistics count the case and its texts"
done_testing
