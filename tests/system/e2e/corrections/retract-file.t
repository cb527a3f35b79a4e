#!/bin/bash
# A wrong file of events is retracted from the command line, by its name or by its import id.
. "$(dirname "$0")/../lib.sh"
use_overlay # a bill over a fixed line must open a case at once

write_config
small_county
echo X1,周专干,13800138009 >>"$work/county/cadres.csv"
echo T9,县专班,X1, >>"$work/county/teams.csv"
echo A9,,610999000000,,T9,2026-01-01, >>"$work/county/assignments.csv"
start_daemon
shouwang event import --as-of "$(date -u -d '-40 days' +%F)" "$work/county" >/dev/null 2>&1
has_open() { [ "$(status_of '.county | if .is_evaluating then -1 else .open_case_count end')" = "$1" ]; }
bills=$work/医保局结算.csv
write_bills() {
    printf '身份证号,结算日期,结算单号,医疗类别,医疗费总额,个人负担\n%s\n' \
        "11010519491231002X,$(county_date +%F),JS1,普通住院,$1,$1" >"$bills"
}
event p2 registry.person person/P2 '{"household":"H100422","idno":"11010519491231002X"}' |
    shouwang event publish - >/dev/null 2>&1
is "$(items upload list | jq -r '.imported.event_type.name // empty' | sort -u)" registry "register tables are listed as imports, and pipes are not"

write_bills 90000
shouwang event import "$bills" >/dev/null 2>&1
wait_for has_open 1
ok $? "a department's table opens a case"
out=$(shouwang event retract "$bills" --by 李主任 2>&1)
like "$out" "--reason is required" "a retraction needs a reason"
out=$(shouwang event retract "$bills" --by 李主任 --reason 多了两个零 2>&1)
like "$out" "is retracted: 1 events" "the table is retracted, and the command says what it did"
like "$out" "Orange and red cases stay open" "and what it has left"
import=${out##*--retracted }
is_scored() { [ "$(db "select count(*) from cases where level <> 'none'")" = "$1" ]; }
listed() { items case list --retracted "${import:0:12}" | jq -r .level.name; }
like "$(shouwang case list --retracted nonsense 2>&1)" "not the id of a retracted" "a wrong id gives no empty list"
wait_for is_scored 0
ok $? "its points are gone at once"
is "$(listed)" orange "and its case stays on the list"
stop_daemon
start_daemon
is "$(items upload list | jq -r '.imported | select(.retracted_at) | .by + " " + .reason')" "李主任 多了两个零" \
    "who retracted it, and why, survives a restart"
write_bills 900
like "$(shouwang event import "$bills" 2>&1)" "1 stored" "the corrected table has the same key and is accepted"

event b1 medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":90000}' >"$work/more.jsonl"
shouwang event publish "$work/more.jsonl" >/dev/null 2>&1
wait_for is_scored 1
ok $? "a published file raises the case again"
echo >>"$work/more.jsonl"
out=$(shouwang event retract "$work/more.jsonl" --by 李主任 --reason 报错了 2>&1)
is $? 1 "a file that was edited since is not found"
like "$out" "shouwang upload list" "and the error says where its id is"
shouwang event retract "$(items upload list | jq -rs '.[0].import')" --by 李主任 --reason 报错了 >/dev/null
wait_for is_scored 0
ok $? "it is retracted by its id"

# `event publish` hashes a file in blocks of 1 MiB, and `event retract` hashes it whole.
for size in 1048576 2500000; do
    { event "b$size" medical.bill household/H100421 '{"person":"P1","kind":"outpatient","self_paid":9}'; yes ''; } |
        head -c $size >"$work/long.jsonl"
    shouwang event publish "$work/long.jsonl" >/dev/null 2>&1
    sed 1s/P1/P2/ "$work/long.jsonl" >"$work/other.jsonl"
    shouwang event retract "$work/other.jsonl" --by 李主任 --reason 报错了 >/dev/null 2>&1
    is $? 1 "a file of $size bytes is not taken for one with another first block"
    shouwang event retract "$work/long.jsonl" --by 李主任 --reason 报错了 >/dev/null
    ok $? "and is retracted by its name"
done

done_testing
