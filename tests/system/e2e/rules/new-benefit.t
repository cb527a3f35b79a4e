#!/bin/bash
# Tests that a benefit is one entry in one rule file, and gets checks, read-back, preview,
# explanation and approval like any rule.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

pages_config
start_daemon || exit 1
two_townships
add_team_leader 7 冯专干 county
{
    event h1 registry.household household/H100421 '{"car":false}'
    event h2 registry.household household/H200421 '{"car":true}'
    event p1 registry.person person/P1 '{"household":"H100421","disabled":4}'
    event p4 registry.person person/P4 '{"household":"H100421","name":"张小","disabled":2}'
    event whole list.whole area/610999101000 '{"list":"nursing.listed"}'
} | shouwang event publish - >/dev/null

write_rule() { sed "${1:-}" "$top/tests/data/benefit.yaml" >"$work/rules/local.yaml"; } # write_rule [SED-SCRIPT]
effects() {
    jq -r '.claim_effects[] | [.rule.name, .gap_before_count, .gap_after_count, .unknown_before_count,
        .unknown_after_count, .dropped_referral_count // empty] | join(" ")' "$@"
}
claims() { # claims HOUSEHOLD [RULE]
    shouwang explain --format json --rule "${2:-heating}" "$1" |
        jq -r '[.explained_claims[] | [.person_name // empty, .status.name, .missing_labels[]] | join(" ")] | join(", ")'
}

# ---- mistakes ------------------------------------------------------------------------------------

while IFS='|' read -r edit problem; do
    write_rule "$edit"
    like "$(shouwang rules check 2>&1 | grep 'local.yaml:[0-9]*:[0-9]*: error')" "$problem" "refused: $problem"
done <<'END'
s/bring:.*/score: 5/|score: is not for a rule of kind: benefit
s/bring:.*/subject: village/|subject: is not for a rule of kind: benefit
s/kind: benefit/kind: standing/|paid_in: is not for a rule of kind: standing
s/kind: benefit/kind: task/|each: is not for a rule of kind: task
/each:/d|needs each: member
/source:/d|needs source:
/paid_in:/d; /receives: /d|needs paid_in: or receives:
s/paid_in:.*/paid_in: medical.bill/|medical.bill is no list
s/paid_in:.*/paid_in: house.listed/|names no person
s/measure:.*/measure: releif/|has no measure releif
s/!hh.car/fired("house_lost")/|cannot read fired()
s/{claim: none}/off/|a claim is never on
$a\  - {rule: other, kind: task, label: 试, when: fired("heating"), message: 试}|never fires
$a\macros: {mine: member.pension}|member
END
write_rule 's/<= 2/<= 1/'
like "$(shouwang rules reload 2>&1)" "the claim should be gap, not none" "a benefit whose test fails is not activated"

# ---- read-back, preview and explanation ----------------------------------------------------------

write_rule
text=$(shouwang rules show heating)
for words in 按人判断 残疾等级 重度残疾人护理补贴名单 领养老金 乡镇民政办 残疾人证 临时救助 平政发; do
    like "$text" "$words" "the read-back has $words"
done
is "$(shouwang rules preview --format json | effects)" "heating 0 1 0 1" "the preview finds one gap and one unknown claim"
like "$(shouwang rules preview | tr -s " ")" "heating 0 1 0 1" "and prints them"
alerts() { db 'SELECT count(*) FROM cases; SELECT count(*) FROM message'; }
before=$(alerts)
shouwang rules reload >/dev/null 2>&1
is "$(claims H100421)" "张三 none, 张小 gap" "once active, it is explained member by member"
is "$(claims H100422)" "李四 unknown 李四：残疾等级 有小汽车" "with the facts that are missing"
like "$(shouwang explain H100421 --all)" "残疾等级2级，自付0元" "the household's explanation gives the reason"
is "$(alerts)" "$before" "it opens no case and sends no message"

# ---- two people ----------------------------------------------------------------------------------

sign_in first 4
sign_in second 7
is "$(command_of first benefit/refer '{"household":"H100421","benefit":"heating","member":"P4"}')" 200 "an officer refers the member"
changes='{"rules":{"heating":false}}'
visit first /api/v1/rules/preview -G --data-urlencode "changes=$changes" >/dev/null
is "$(effects "$work/body")" "heating 1 0 1 0 1" "switching it off would drop both claims and the open referral"
command_of first tuning/propose "$(jq -c --arg changes "$changes" '{$changes, seal, seen, reason: "试"}' "$work/body")" >/dev/null
review=$(items review list --kind tuning | jq -c '{review}')
is "$(command_of first review/approve "$review") $(claims H100421)" "409 张三 none, 张小 gap" "the proposer cannot approve that"
is "$(command_of second review/approve "$review") $(claims H100421)" "200 张三 none, 张小 none" "a second person can"

# ---- a task that becomes a standing test ---------------------------------------------------------

cat >"$work/rules/more.yaml" <<'END'
rules:
  - {rule: no_pension, kind: task, label: 重残无养老金, source: 试, message: 试,
     when: 'members.filter(m, m.disabled.orValue(4) <= 2).exists(m, !m.pension.orValue(false))'}
END
has_tasks() { [ "$(items task list --rule no_pension | wc -l)" = "$1" ]; }
shouwang rules reload >/dev/null 2>&1
wait_for has_tasks 1
ok $? "a task rule opens a task"
sed -i 's/kind: task/kind: standing/; s/pension.orValue(false)/pension/' "$work/rules/more.yaml"
shouwang rules reload >/dev/null 2>&1
wait_for has_tasks 0
ok $? "which ends when the rule gives claims instead"
is "$(claims H100421 no_pension)" "unknown 张小：领养老金" "a fact is asked only of the member for whom it matters"

stop_daemon
done_testing
