#!/bin/bash
# pasted-ids.t - any id that a list, page or message prints must be accepted wherever an id is
# expected, even with its label, with surrounding punctuation, or in full-width characters.
. "$(dirname "$0")/../lib.sh"
use_overlay # a bill over a fixed line must open a case at once

write_config
small_county
start_daemon
ok $? "the daemon runs"
# One household id looks like a message id, and others look like case numbers.
printf 'id,area,name,kind,members_n\n610999110207-0002,610999101201,王五,none,3\n101,610999101201,赵六,none,2\n3,610999101201,钱七,none,2\n' \
    >"$work/county/households-2.csv"
shouwang event import "$work/county"
{
    event 1 medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":30000}'
    event 2 house.lost household/H100422 '{"damage":"collapsed"}'
    event 3 medical.bill person/P9 '{"kind":"inpatient","self_paid":30000}'
} | shouwang event publish -
message=$(items message list --case 100 | jq -r .id | tail -1)
pending=$(items event pending | jq -r .id)

# The way an id is pasted must not change a command's output.
same() { # same COMMAND ID PASTED…: the word ID in the command is replaced by each form
    command=$1
    id=$2
    shift 2
    want=$(eval "shouwang ${command/ID/\"\$id\"}" 2>&1)
    bad=
    for pasted in "$@"; do
        [ "$(eval "shouwang ${command/ID/\"\$pasted\"}" 2>&1)" = "$want" ] || bad="$bad $pasted"
    done
    is "$bad" "" "$command: $id"
}
same "case show ID" 100 "case/100" "case 100" "个案 100" "个案100" "编号100" "个案１００" "（100）" "[100]" "“100”" \
    "'100'" " 100，" "(100" "100。" "#100" "case／１００"
same "why ID" H100421 "household/H100421" "(household/H100421)" "《H100421》" "【H100421】" "H100421)" "Ｈ１００４２１"

# Names are accepted as lists and messages print them. An ambiguous name lists the candidates.
for verb in "case list" "report stats --group-by village"; do
    same "$verb --area ID" 610999101201 石桥村 大溪镇石桥村 平川县大溪镇石桥村 "（石桥村）"
done
same "case list --owner ID" C1 王干部 13800138001 "责任人 王干部"
same "case act 100 nonsense --by ID" C1 王干部
same "explain ID" 610999101201 大溪镇石桥村
same "case list --state ID" open 待核实
same "case act 100 ID --by C9" not_true 无风险 "no risk"
is "$(LANGUAGE=zh_CN LC_ALL=C.UTF-8 items case list --level 橙色 | jq -r .case | xargs)" \
    "$(items case list --level orange | jq -r .case | xargs)" "a level by its label"
like "$(shouwang case act 100 帮扶 --by C1 2>&1)" "帮扶 may be any of 需帮扶、已帮扶" "half a word is not guessed"
printf 'id,name,phone\nC8,王干部,13800138008\n' >"$work/cadres-8.csv"
shouwang event import "$work/cadres-8.csv"
like "$(shouwang case list --owner 王干部 2>&1)" "王干部 may be any of C1, C8; name one by its id" "nor is one of two"
echo '{"specversion":"1.0","id":"c8","source":"e2e","type":"registry.cadre","subject":"cadre/C8","data":{"name":"王八"}}' |
    shouwang event publish -

# Each line below holds a label, an id, and the command that takes it.
while IFS='|' read -r word id command; do
    wide=$(printf %s "$id" | sed 'y/0123456789HCP-/０１２３４５６７８９ＨＣＰ－/')
    same "$command" "$id" "$word/$id" "（$wide）" "$word $id，"
done <<END
case|100|case show ID
case|100|why ID --format json
case|100|why --case ID --format json
case|100|message list --case ID
case|100|explain case/100
case|100|case act ID nonsense --by C1
cadre|C1|case act 100 nonsense --by ID
cadre|C1|case list --owner ID
household|H100421|why ID
household|H100421|explain ID
household|610999110207-0002|explain ID
person|P1|why ID
person|P1|explain ID
person|P1|match accept aaaaaaaaaaaa --person ID
area|610999101201|explain ID
area|610999101201|why ID
area|610999101201|case list --area ID
area|610999101201|report stats --area ID --group-by all
message|$message|why ID
storm|7|storm release ID --by C1 --reason x
rule|year_of_bills|rules show ID
rule|year_of_bills|explain H100421 --rule ID
match|aaaaaaaaaaaa|match decline ID --reason x
gateway|sms|message list --gateway ID
cadre|C1|message list --to ID
END

# ---- identifying a cadre by phone, id or name ----------------------------------------------------
want=$(items message list --to 13800138001 | jq -r .phone | sort | uniq -c | xargs)
is "$want" "2 13800138001" "messages to a phone"
same "message list --to ID" 13800138001 C1 王干部 "138****8001" "王干部（138****8001）" "+86 138-0013-8001" "１３８００１３８００１"
like "$(shouwang message list --case 999 2>&1 >/dev/null)" "no such message about case 999" "an empty list names its case"
out=$(shouwang message list --to 张三 2>&1 >/dev/null)
is "$out" "no such message to 张三" "a name that nothing was sent to"

shouwang event drop-pending --yes aaaaaaaaaaaa --reason x >"$work/page" 2>&1
is "$?$(items event pending | wc -l)" 11 "an id that nothing has drops nothing"

# ---- naming a rule by its label ------------------------------------------------------------------
label=$(grep -h -A1 'rule: year_of_bills' "$work"/rules/*.yaml | sed -n 's/^ *label: //p')
is "$(shouwang rules show "$label")" "$(shouwang rules show year_of_bills)" "a rule by its label"
is "$(shouwang explain H100421 --rule "$label")" "$(shouwang explain H100421 --rule year_of_bills)" "also on a page"

# ---- ids that look alike -------------------------------------------------------------------------
like "$(shouwang why 610999110207-0002)" "== now" "a household called like a message"
out=$(shouwang why 101 2>&1 >"$work/page")
like "$(cat "$work/page")" "case 101" "a number is a case first"
is "$out" "101 is taken as a case; for the household: shouwang why household/101" "and it is said that a household has it, too"
like "$(shouwang why household/101 2>&1)" "No case" "which the word in front asks for"
out=$(shouwang why 999999-3 2>&1)
is "$?$out" "1shouwang: there is no message 999999-3" "a message that is not there"

# ---- ids that `why` cannot explain ---------------------------------------------------------------
while IFS='|' read -r id verb; do
    out=$(shouwang why "$id" 2>&1)
    is "$?$out" "1shouwang: ${id#*/} is no case, message, household or area; see shouwang $verb" "why $id"
done <<END
C1|message list --to C1
cadre/C2|message list --to C2
year_of_bills|rules show year_of_bills
$pending|event pending
13800138001|message list --to 13800138001
storm/3|storm list
END
out=$(shouwang case show storm/3 2>&1)
is $? 2 "a storm's number is no case's"

stop_daemon
done_testing
