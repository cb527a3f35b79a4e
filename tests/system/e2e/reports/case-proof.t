#!/bin/bash
# Tests the record of a case: the printed proof, the hash chain in the database, and
# the `why` page.
. "$(dirname "$0")/../lib.sh"
use_overlay # messages must go out at once, at any hour

start_sink
echo pw >"$work/password"
echo "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw" >"$work/secret"
chmod 600 "$work/password" "$work/secret"
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}
  team: {profile: standard-webhooks, params: {url: \"http://127.0.0.1:$sink_port/as/team\"}, secrets: {secret_file: secret}}"
write_config
small_county
start_daemon
shouwang event import --as-of "$(date -u -d '-40 days' +%F)" "$work/county"
{
    event b1 medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":6000,"away":false}'
    event b2 medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":"many"}'
    event b3 medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":100}'
} | shouwang event publish -
accepted() { [ "$(db "select count(*) from message where status = 'accepted'")" -eq 3 ]; }
wait_for accepted
ok $? "an alert to a cadre, a leader and a group"
first=$(db "select (id >> 20) || '-' || (id & 1048575) from message where receiver like 'tel~%~8001'")
call_in dlr "id=$first&type=1"
call_in dlr "id=$first&type=1"
wait_for sh -c "$build/shouwang case show 100 | grep -q delivered"
call_in mo "from=13800138001&text=1&id=m1"
answered() { [ "$(db "select count(*) from step where kind = 'needs_help'")" -eq 1 ]; }
settled() { [ "$(db "select count(*) from message where state <> 2")" = 0 ]; }
wait_for answered && wait_for settled # the confirmation adds a step when the gateway accepts it
ok $? "a receipt and an answer"

# ---- the record ----------------------------------------------------------------------------------
is "$(db "select group_concat(kind, ' ') from (select kind from step where kind <> 'receipt' order by id limit 5)")" \
    "raised message message message needs_help" "every decision and message is a step"
is "$(db "select count(*) from step where kind = 'receipt' and json_extract(data, '$.state') = 'delivered'")" 1 \
    "a receipt that comes twice is one step"
out=$(shouwang db verify)
is $? 0 "the record is as it was written"
head=$(echo "$out" | sed -n 's/^its end: //p')
like "$head" "$(db 'select count(*) from step'):" "its end has the number of steps"
out=$(LANGUAGE=zh_CN shouwang db verify --log 2>&1)
is $? 0 "the log brings about the same steps, in whichever language"

# ---- the proof -----------------------------------------------------------------------------------
shouwang case proof 100 >"$work/proof.txt"
ok $? "a proof"
text=$(cat "$work/proof.txt")
like "$text" "防返贫预警个案台账  第100号" "in Chinese"
like "$text" "参数：" "with the parameters in force"
like "$text" "住院，自付费用6000元" "the facts"
like "$text" "- rule: year_of_bills" "the text of the rule"
like "$text" "短信→王干部（138****8001）" "who was written to"
like "$text" "已送达" "what became of it"
like "$text" "需帮扶" "and the answer"
case $text in *13800138001*) ok 1 "without a phone number" ;; *) ok 0 "without a phone number" ;; esac
shouwang case proof 100 --format json >"$work/proof.json"
printed_head=$(sed -n '$s/.*shouwang db verify --head //p' "$work/proof.txt")
is "$printed_head" "$head" "its last line has the command that checks the record"
shouwang case proof 999 >/dev/null 2>&1
is $? 1 "there is no proof of a case that is not there"
out=$(shouwang db verify "$work/proof.txt" 2>&1)
is $? 1 "a proof is no database"
like "$out" "db verify --head" "and the error says how to check it"

# Independent verification.
# by_hand content|words: computes the proof's hashes as record.h describes, using only sha256sum.
# `words` selects the format from before there were salts.
field() { printf '%s:%s\n' "$(printf %s "$1" | wc -c)" "$1"; }
sha() { sha256sum | cut -c 1-64; }
by_hand() { # prints the hash and the link of each step
    local before link step words salt
    before=$(printf %064d 0)
    link=$before
    salt=$(jq -r .salt "$work/proof.json")
    jq -c '.steps[]' "$work/proof.json" | while read -r step; do
        get() { jq -r ".$1" <<<"$step"; }
        words=$(field "$(get actor)" && field "$(get text)" && field "$(get data)")
        before=$({
            echo "shouwang step 2"
            printf '%s\n' "$before" "$(get case)" "$(get at_us)" "$(get seq)"
            field "$(get kind)"
            printf 'shouwang content 1\n%s\n%s\n' "$salt" "$words" | sha
        } | sha)
        link=$(printf 'shouwang link 1\n%s\n%s\n%s\n' "$link" "$(get position)" "$before" | sha)
        echo "$before $link"
    done
}
is "$(by_hand)" "$(jq -r '.steps[] | .hash + " " + .link' "$work/proof.json")" \
    "sha256sum alone gives the same hashes"

# ---- why -----------------------------------------------------------------------------------------
out=$(shouwang why H100421)
ok $? "why, of a household"
like "$out" "== 个案 100" "its case"
like "$out" "medical.bill household/H100421（来源 e2e，编号 b1）" "what brought it about"
like "$out" "== 没有受理的输入" "what was refused"
like "$out" "短信答复" "the answer"
like "$out" "有在办个案" "where it stands now"
like "$(shouwang why "$first")" "消息 $first" "why, of a message"
like "$(shouwang why 100)" "== 个案 100" "why, of a case"
out=$(shouwang why H100422)
like "$out" "没有个案" "why nothing was sent"
like "$out" "没有在办个案" "and where it stands"
is "$(shouwang why H100421 --format json | jq -r '.case_histories[0].recorded_steps[0].name + " " + .present.household.id + " \(.rejected_mentions | length)"')" \
    "raised H100421 1" "for programs"
shouwang why H999 >/dev/null
ok $? "a household nobody knows has no case"

# ---- points that move ----------------------------------------------------------------------------
refund() { event "$1" medical.refund household/H100422 "{\"person\":\"P2\",\"payer\":\"relief\",\"amount\":$2}" | shouwang event publish -; }
decisions() { db "select count(*) from step where kind not in ('message', 'receipt')"; }
event b4 medical.bill household/H100422 '{"person":"P2","kind":"outpatient","self_paid":20000}' | shouwang event publish -
wait_for settled
steps=$(decisions)
recorded=$(shouwang case show 101 --format json | jq .score)
refund r1 300
is "$(decisions)" "$steps" "a refund that only moves the points adds no step"
is "$(items case list | jq -s "[.. | .score? // empty][0] | . > 0 and . < $recorded")" true "the list has today's points"
like "$(shouwang case show 101)" "近12个月自付医疗费19800元" "and the case has today's amount"
shouwang case proof 101 --format json >"$work/later.json"
is "$(jq .case.score "$work/later.json")" "$recorded" "a proof has the points of the last step"
is "$(db "select count(*) from step where data like '%\"unit\"%'")" 0 "no step repeats the words of its values"

# ---- tampering with the database -----------------------------------------------------------------
stop_daemon
like "$(shouwang why H100422)" "服务没有运行" "without the daemon it says so"
cp "$work/data/shouwang.db" "$work/copy.db"
shouwang db verify "$work/copy.db" >/dev/null
is $? 0 "a copy is as good"
spoil() { # spoil SQL NAME: checks that the change is detected and the step is named
    cp "$work/data/shouwang.db" "$work/copy.db"
    sql write "$work/copy.db" "$1"
    out=$(shouwang db verify "$work/copy.db" 2>&1)
    is $? 1 "$2"
}
spoil "update step set actor = '', text = '', data = ''; update cases set salt = x''" "what steps said is deleted"
is "$(grep -c "what it said was deleted" <<<"$out")" "$(db 'select count(*) from step')" "each is reported as such, and still proved"
mkdir -p "$work/blank/data" && cp "$work/copy.db" "$work/blank/data/shouwang.db" && cp "$SHOUWANG_CONFIG" "$work/blank/config.yaml"
cp "$work/data/shouwang.key" "$work/blank/data"
SHOUWANG_CONFIG=$work/blank/config.yaml shouwang case proof 100 >"$work/blank.txt"
like "$(cat "$work/blank.txt")" "预警（内容已删除）" "a proof says so as well"
spoil "update step set data = replace(data, '6000', '6001') where id = 1" "one digit of a step"
like "$out" ", case 100: it is not as it was written" "with step and case"
spoil "delete from step where id = 2" "a step taken out"
spoil "delete from step where id = (select max(id) from step)" "the last step taken off"
spoil "update message set body = replace(body, '预警', '通知')" "the text of a message"
spoil "update cases set level = 'none'" "the level of a case"
spoil "update bundle set body = replace(body, '5000', '9000')" "the rules that decided"
like "$out" "are gone, or other than they were" "and says so"
spoil "update bundle set body = replace(body, '自付费用', '报销费用') where body like '{%'" "the labels of a step's values"
like "$out" "the labels " "and says so"
spoil "update cases set score = score + 1" "the score that the last step left"
spoil "delete from bundle" "rules taken out"
cp "$work/data/shouwang.db" "$work/copy.db"
is "$(shouwang db verify --format json "$work/copy.db" | jq -c '[.discrepancies, .is_good]')" '[[],true]' "for programs"
shouwang db verify --head "$printed_head" "$work/copy.db" >/dev/null
is $? 0 "the end that the proof printed is still there"
shouwang db verify --head "${head%:*}:$(printf %064d 7)" "$work/copy.db" >/dev/null
is $? 1 "a record that was rewritten as a whole is another than the one noted"
done_testing
