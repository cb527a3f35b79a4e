#!/bin/bash
# Tests the question before a command that cannot be undone, and what a dry run finds. help.t also
# tries each such command without --yes and with --dry-run.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
printf 'id,household,name\nP1,H100421,张三\nP2,H100421,张小三\nP3,H100422,李四\n' >"$work/county/persons.csv"
start_daemon
shouwang event import "$work/county" 2>>"$work/setup.log"
{
    for n in 1 2 404; do event "b$n" medical.bill "person/P$n" '{"kind":"inpatient","self_paid":10}'; done
    event fire house.lost household/H100422 '{"cause":"flood","damage":"collapsed"}'
} | shouwang event publish - 2>>"$work/setup.log"

signed="--by 王芳 --reason 本人申请"
extent() { jq -r '[.is_done, (.extent | .household.id, .member_count, .event_count, .case_count)] | join(" ")'; }
post() { control -H 'Content-Type: application/json' -H 'Idempotency-Key: k1' -d "$2" "http://localhost/api/v1/$1"; }
exists() { shouwang explain "$1" >/dev/null 2>&1; }
on_terminal() { script -qec "$(printf %q "$build/shouwang") $2" /dev/null <<<"$1"; } # on_terminal ANSWER WORDS

# ---- dry runs ------------------------------------------------------------------------------------

is "$(shouwang household erase H100421 $signed --dry-run --format json | extent)" "false H100421 2 2 0" \
    "a dry run counts the members, events and cases"
is "$(post household/erase-member '{"person":"P2","by":"王芳","reason":"申请","dry_run":true}' | extent)" \
    "false H100421 1 1 0" "also through the API, and for one member"
like "$(shouwang household erase H100422 $signed --dry-run 2>&1)" "case 100 of this household is open" \
    "it refuses what the command would refuse"
like "$(shouwang message drop dead $signed --dry-run 2>&1)" "no such dead letter" "even where only the engine knows"
pending=$(items event pending | jq -r .id)
like "$(shouwang event drop-pending "$pending" $signed --dry-run --yes 2>&1)" "would be discarded: 1" \
    "--yes does not make a dry run real"
is "$(items event pending | wc -l)" 1 "so the event still waits"
post event/drop-pending '{"ids":["'"$pending"'"],"by":"王芳","reason":"重复","dry_run":false}' >/dev/null
is "$(items event pending | wc -l)" 0 "an API client needs no confirmation, and its dry run has not used up the key"
erasures() {
    items audit list | jq -r 'select(.attributes.operation == "household erase") | [.kind.name, .household.id] | join(" ")'
}
becomes "viewed H100421" "the audit records a dry run as a read of the family, not as a command" erasures

# ---- the question --------------------------------------------------------------------------------

echo y | shouwang household erase H100421 $signed 2>/dev/null
is $? 2 "a pipe cannot answer"
for answer in n "" yesterday; do
    screen=$(on_terminal "$answer" "household erase H100421 $signed")
    is "$? $(exists H100421 && echo kept)" "1 kept" "the answer \"$answer\" cancels"
done
like "$screen" 张三 "the question names the family"
is "$(on_terminal y "household erase H100422 $signed" | grep -c 'y/N')" 0 "nobody is asked about what would be refused"
on_terminal y "household erase H100421 $signed >$work/letter" >/dev/null
is "$? $(exists H100421 || echo gone)" "0 gone" "the answer \"y\" erases"
is "$(head -n 1 "$work/letter")" 关于删除个人信息的答复 "and stdout has only the written answer"
stop_daemon
is "$(files_with H100421)" "" "the dry runs have left no trace of the family"
done_testing
