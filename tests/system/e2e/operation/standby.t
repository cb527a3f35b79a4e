#!/bin/bash
# A county on PostgreSQL survives the loss of its daemon: the standby takes over with the county's
# cases, rules and settings. ../../postgres/ has the other failures.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/postgres/pair.sh"

start_postgres log_statement=all
set_up_pair
ok $? "a county starts in an empty schema"
like "$(shouwang db check)" "the database accepts all" "every statement is valid there"
like "$(shouwang status)" "NO SYNCHRONOUS REPLICA" "status warns of a single server"

launch b
fails b
like "$(cat "$work/b.log")" "shouwang.key is missing" "a standby without the key fails at once"
copy_key
touch "$work/data-b/shouwang.snapshot"
stand_by b
is "$? $(ls "$work/data-b")" "0 shouwang.key" "with the key it waits, without a socket or a snapshot"

echo "# edited on one machine" >>"$work/rules/system/messages.yaml"
shouwang rules reload >/dev/null && shouwang setting set text.signature 清岭县防返贫 >/dev/null
ok $? "rules and settings change on the active machine"
digest=$(status_of .active_rules.digest)
like "$(collapse H100421)" "1 stored" "an event is acknowledged"

halt a KILL
is_active b
is "$(curl -s "http://127.0.0.1:$http_port/-/ready")" ready "after kill -9 the standby takes over"
like "$(collapse H100421)" "0 stored" "it knows the acknowledged event"
is "$(status_of .active_rules.digest)" "$digest" "its older folder does not replace the rules"
like "$(shouwang status)" "rule folder differs" "and status says so"
collapse H100422 >/dev/null
is "$(case_of H100421) $(case_of H100422)" "100 101" "case numbers go on"
like "$(db "select body from message where number = 101")" 清岭县防返贫 "the next alert has the changed signature"
like "$(shouwang db verify)" "is intact" "the record is whole"

# The server has logged every statement with its parameters, and shows bytes in hexadecimal.
hex() { printf %s "$1" | od -An -v -tx1 | tr -d ' \n'; }
has_seen() { grep -qF -e "$1" -e "$(hex "$1")" "$pg/log" && echo "$1"; }
seen=$(for text in H100421 张三 王干部 13800138001 collapsed "$(head -1 "$work/data/shouwang.key")"; do has_seen "$text"; done)
is "$seen" H100421 "the server has seen household ids, but no name, phone, event or key"
done_testing
