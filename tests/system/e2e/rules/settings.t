#!/bin/bash
# Tests texts and holidays that are changed without editing the rule folder: what is refused, the
# history, and how the changes live together with the folder and with tuning.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

echo pw >"$work/secret" && chmod 600 "$work/secret"
gateways='  sms:
    profile: aliyun
    params: {base: "http://127.0.0.1:1", access_key_id: id, sign_name: 平川县农业农村局}
    secrets: {access_key_secret_file: secret}
    templates: {forwarded: SMS_1}'
pages_config
sed -i 's/ask: \[village, team, cadre\]/ask: []/' "$work/rules/system/people.yaml" # so that a bill gets a deadline
sed -i '/^2027:/,$d' "$work/rules/system/calendar.yaml" # the clerk enters that year
clock_at "2026-12-29 10:00"
start_daemon || exit 1
like "$(shouwang setting set text.signature 清岭县防返贫 2>&1)" "still empty" "nothing is accepted that could not be stored"
two_townships
add_team_leader 7 冯专干 county

get() { control -G "http://localhost/api/v1/$1" | jq -r "$2"; }            # get PATH FILTER
post() { control -d "$2" "http://localhost/api/v1/$1" | jq -r '.detail // (select(.is_done) | "done")'; } # post PATH JSON
wording() { get "setting/show?name=text.$1" "${2:-.value}"; }
change() { post setting/set "$(jq -n '{name: $ARGS.positional[0], value: $ARGS.positional[1], version: $ARGS.positional[2]}' --args "$@")"; }
word() { change "text.$1" "${@:2}"; }
holidays() { get 'setting/show?name=holidays.2027' "$1"; }
activations() { db "select count(*) from activation"; }

# ---- texts ---------------------------------------------------------------------------------------

alert=$(wording visit1) question=$(wording question1) before=$(activations)
while IFS='|' read -r name text problem why; do
    like "$(word "$name" "$text")" "$problem" "refused: $why"
done <<END
visit1|$alert，{{nmae}}|needs these fields|a misspelt placeholder
visit1|$alert，{{family1}}|needs these fields|a placeholder of another text
visit1|$alert{case}|two half-width braces|single braces
visit1|${alert/\{\{name\}\}/}|needs these fields|an alert that does not say which family is meant
visit1|{{case}}号${alert/\{\{case\}\}/}|in this order|fields in another order
visit1|${alert/的/}|fixed words between|two fields that touch
visit1|$alert https://example.com|link|a link
visit1|$alert补助5000元|amount|an amount
visit1|${alert}11010519491231002X|identity number|an identity number
visit1|$alert$(printf '请务必抓紧%.0s' {1..20})|shorten it|a text of more than three segments
question1|${question}是不是生病了|illness|illness in a question to an informant
question1|${question/无风险3，不清楚0/无风险0，不清楚3}|keep "无风险3"|swapped reply digits
receipt|$(wording receipt)，{{cause}}|needs these fields|the cause in another text that informants get
again|$(wording again)。残疾回5|illness|illness in another text that informants get
team|$(wording team){{name}}|only these fields|a name in a group message
signature|大病救助办|illness|illness in the signature, which heads every question
signature|{{name}}|no fields|a name in the signature
signature|【清岭县】|black brackets|a signature with its brackets
login|请登录|needs these fields|a login message without the code
account|天气转凉，注意保暖。|needs these fields|a notice that hides the replacement of a phone
forwarded|$(wording forwarded)，谢谢|have it approve|a text of which the provider sends its own copy
link|https://example.com|there is no setting|a key that is no text
END
like "$(change deadline '{"red":{"hours":"12"}}')" "give one for orange too" "deadlines that leave out a level are refused"
is "$(activations)" "$before" "none of them has changed the rules"
is "$(get 'setting/list?kind=text' '[.items[].title | select(length == 0)] | length')" 0 "every text has a title"
is "$(control -H 'Accept-Language: zh-CN' 'http://localhost/api/v1/setting/list?kind=text' | jq -c '[.items[] | .title, .sample_sms.text | select(test("[a-z{]"))]')" \
    "[]" "no title or sample shows an identifier"

version=$(wording signature .version)
is "$(word signature 清岭县防返贫 "$version") $(word signature 清岭县防返贫 "$version")" "done done" "a repeated change succeeds"
like "$(word signature 别的县 "$version")" "changed this meanwhile" "another change from the same version is refused"
is "$(($(activations) - before)) $(wording signature '[.edits[] | .by, .value] | join(" ")')" \
    "1 local account $(id -un) 清岭县防返贫" "there is one activation and one audit record, with the real account"
like "$(wording visit1 .sample_sms.text)" "【清岭县防返贫】橙色预警：" "previews have the new signature"

# ---- holidays ------------------------------------------------------------------------------------

is "$(holidays '[.is_built_in, (.value | fromjson.holidays[] | .name + .from[5:] + "/" + (.to // "")[5:])] | join(" ")')" \
    "true 元旦01-01/01-03 春节02-05/02-10 清明节04-03/04-05 劳动节05-01/05-04 端午节06-09/ 中秋节09-15/ 国庆节10-01/10-05" \
    "next year is offered with its statutory holidays"
while IFS='|' read -r args problem why; do
    like "$(change holidays.2027 "{holidays: $args}")" "$problem" "refused: $why"
done <<END
[{name: 春节, from: 2027-02-12, to: 2027-02-05}]|ends before it begins|dates in the wrong order
[{name: 春节, from: 2027-02-05, to: 2027-03-12}]|compare it with the notice|a wrong month
[{name: 春节, from: 2028-02-05}]|no day of 2027|a wrong year
[{name: 春节, from: 2月5日}]|expected a date|a malformed date
[{name: 春节, from: 2027-02-05, to: 2027-02-12}], workdays: [2027-02-06]|entered twice|a working day within a holiday
[$(printf '{name: 假, from: 2027-0%d-01, to: 2027-0%d-12},' 3 3 4 4 5 5 6 6)]|at most 45 days|too many days off
[]|at least one holiday|a year without holidays
END
event bill medical.bill person/P2 '{"kind":"inpatient","self_paid":20000}' | shouwang event publish - >/dev/null 2>&1
due() { db "select date(due / 1000000 + 8 * 3600, 'unixepoch') from cases where household = 'H100422'"; }
was=$(due)
shouwang setting set holidays.2027 '{holidays: [{name: 元旦, from: 2027-01-01, to: 2027-01-05}], workdays: [2027-01-09]}' >/dev/null
is "$(status_of 'if .missing_year then true else null end') $(holidays .is_built_in)" "null false" "the year is entered"
is "$(shouwang rules check | grep -o '2027$\|provisional')" 2027 "rules check knows it too"
[[ $(due) > $was ]]
ok $? "the deadline of an open case has moved from $was to $(due)"

# ---- with tuning ---------------------------------------------------------------------------------

for name in water_days params.water_days rules.absence; do
    like "$(change $name 9)" "there is no setting" "one person cannot set $name"
done
sign_in first 4
sign_in second 7
changes='{"params":{"water_days":"9"}}'
visit first /api/v1/rules/preview -G --data-urlencode "changes=$changes" >/dev/null
command_of first tuning/propose "$(jq -c --arg changes "$changes" '{$changes, seal, reason: "试"}' "$work/body")" >/dev/null
word visit1 "$alert,谢谢" >/dev/null
is "$(command_of second review/approve "{\"review\":$(get 'review/list?kind=tuning' '.items[0].review')}")" 200 "a proposal outlasts the change of a text"
word question1 "请问,$question" >/dev/null
water() { get tuning/show '.tunable_parameters[] | select(.name == "water_days") | .value'; }
is "$(water) $(wording visit1)" "9 $alert,谢谢" "parameters and texts keep each other"
preview_back() { visit first "/api/v1/rules/preview?rules=$1" >/dev/null; }
preview_back 1
is "$(jq .status "$work/body")" 409 "the workbench cannot go back further than the newest change"
back=$(get tuning/show .rollback_activation)
preview_back "$back"
command_of first tuning/propose "$(jq -c --arg rollback "$back" '{$rollback, seal, reason: "试"}' "$work/body")" >/dev/null
values='.fact_changes[] | .name + " " + .formerly.text + ">" + .stated.text'
like "$(get 'review/list?kind=tuning' '.items[0].summary')" "：9天 → " "a proposed rollback names its values"
is "$(command_of second review/approve "{\"review\":$(get 'review/list?kind=tuning' '.items[0].review')}") $(wording question1)" \
    "200 请问,$question" "the tuning is reverted after a later change of a text, which stays"
[ "$(water)" != 9 ]
ok $? "and the parameter is back"
is "$(get tuning/show ".activations[:2][] | $values" | xargs)" "water_days 9天>$(water)天 water_days $(water)天>9天" "so does the history"
is "$(items audit list rules --limit 1 | jq -r ".name + \" \" + ($values)")" "冯专干 water_days 9天>$(water)天" "and the audit trail"

# ---- reports of changed texts and layouts --------------------------------------------------------

value_of() { jq -nc --arg name "$1" --arg value "$2" '{$name, $value}'; }
newest_report() { get 'review/list?kind=change&sort=new' ".items[0] | $1"; } # newest_report FILTER
close_report() { command_of "$1" review/close "$(newest_report '{review, reason: "看过"} | tojson')"; }
is "$(get 'review/list?kind=change' .total)" 0 "the operator's changes are not reported"
reworded="$alert,问13912345678"
is "$(command_of first setting/set "$(value_of text.visit1 "$reworded")") $(wording visit1)" "200 $reworded" \
    "an officer's text counts at once, and keeps its hotline"
is "$(get "review/show?review=$(newest_report .review)" '.items[].fact_changes[] | .formerly.text + ">" + .stated.text')" \
    "$alert,谢谢>$reworded" "its report has the old and the new text"
like "$(newest_report .summary)" "吴专干：修改设置：" "it is reported"
like "$(shouwang audit list --subject "review/$(newest_report .review)" --format json)" 修改设置 "the audit trail has the report"
is "$(close_report first) $(close_report second)" "409 200" "which only another officer closes"
word visit1 "$alert,谢谢" >/dev/null

layouts() { get upload/targets '.saved_layouts | join(" ")'; }
matching='{"event":"house.repaired","columns":{"subject.idno":"身份证号","time":"鉴定日期"}}'
command_of first upload/save-layout "$(jq -nc --arg matching "$matching" '{name: "住建局的表", $matching}')" >/dev/null
like "$(newest_report .summary) [$(layouts)]" "住建局的表，每一行读作“危房改造完成” [住建局的表]" "so it is with a layout"
command_of first upload/forget-layout '{"name":"住建局的表"}' >/dev/null
like "$(newest_report .summary) [$(layouts)]" "删除表格格式：住建局的表 []" "and with its deletion"

save_losses() { # save_losses NAME [MORE COLUMNS] [MORE ARGUMENTS]
    command_of first upload/save-layout "$(jq -nc --arg name "$1" '{$name, matching: ({event: "disaster.loss",
        columns: {"subject.household": "户", time: "哪天", "fields.loss": "折款"'"${2-}"'}} | tojson)'"${3-}}")"
}
reader_of() { # reader_of BROWSER KEY [LAYOUT]: uploads a table of losses, and prints the layout that reads it
    command_of "$1" upload/send "$(jq -nc --arg key "$2" --arg feed "${3-}" '"户,哪天,折款\nH100422,2026-12-20,9\n" |
        {$key, $feed, name: "a.csv", size: utf8bytelength, offset: 0, data: @base64}')" >/dev/null
    shouwang upload show "$(jq .upload "$work/body")" --wait --format json | jq -r '.layout // "none"'
}
save_losses 冻害 >/dev/null
is "$(reader_of first a)" 冻害 "a layout that only adds bad news reads its author's file at once"
is "$(reader_of second b) $(reader_of second c 冻害)" "none 冻害" "but another sender's only if it is chosen"
is "$(get 'review/list?kind=change' .total)" 2 "and is not reported"
save_losses 冻害 "" ", shared: true" >/dev/null
is "$(reader_of second d)" 冻害 "a shared one recognises every sender's files"
save_losses 漏行 ', skip: [{header: "户", is: "H*"}]' >/dev/null
save_losses 冲销 ', key: "号", reverses: "原号"' >/dev/null
is "$(get 'review/list?kind=change' .total)" 5 "it is reported, like one that drops or reverses rows"
save_losses 冒名 ', owner: "inbox/应急局"' >/dev/null
save_losses 住建局 >/dev/null
is "$(layouts | grep -c '冒名\|住建局')" 0 "no layout names another owner, or takes a department's name for its author's files"

# ---- reports of new permissions ------------------------------------------------------------------

assign() { command_of first household/assign '{"household":"H100422","cadre":"'"$1"'"}' >/dev/null; }
owner() { get 'household/show?household=H100422' .owner.name; }
command_of first staff/set '{"name":"假人","phone":"13800138009"}' >/dev/null
assign 13800138009
like "$(owner) $(newest_report .summary)" "假人 吴专干：这户由假人" "a household, and so a login, for a phone without duties is reported"

# ---- with the rule folder ------------------------------------------------------------------------

# A reload refuses a gateway that lacks template ids, so use one that needs none from here on.
sed -i '/^    \(profile\|params\|secrets\|templates\):/d
        s/^  sms:$/& {profile: kannel, params: {base: "http:\/\/127.0.0.1:1"}, secrets: {password_file: secret}}/' "$SHOUWANG_CONFIG"
echo 'signature: 文件里的县' >>"$work/rules/system/messages.yaml"
like "$(shouwang rules reload 2>&1)" "signature was changed here" "a later edit of the folder is reported"
is "$(wording signature) $(wording visit1)" "文件里的县 $alert,谢谢" "it takes precedence, for that text only"
shouwang setting reset text.visit1 >/dev/null
is "$(wording visit1) $(wording visit1 .is_edited)" "$alert false" "a text is reset"

word team_over "$(wording team_over)谢谢" >/dev/null
sed -i '/^team_over:/s/不用再管/不必再管/; s/^release: "[^"]*"/release: later/' "$work"/rules/system/{messages,schema}.yaml
shouwang rules reload >/dev/null 2>&1
like "$(wording team_over)" "不用再管。谢谢" "the files of a later release do not displace a changed text"
sed -i '/^team_over:/d' "$work/rules/system/messages.yaml"
like "$(shouwang rules reload 2>&1)" "team_over is no longer in the files" "a text that the files have lost is named"

sed -i 's/^bad_number_after: 3/bad_number_after: 4/' "$work/rules/system/people.yaml"
shouwang rules reload >/dev/null 2>&1
receipt="$(wording receipt),谢谢"
word receipt "$receipt" >/dev/null
shouwang rules rollback --by 王芳 --reason 改错了 >/dev/null 2>&1
is "$(grep ^bad_number_after "$work/rules/system/people.yaml") $(wording receipt)" "bad_number_after: 3 $receipt" \
    "a rollback undoes the last change of rules, and not a later change of a text"

sed -i '/^visit1:/,+1s/{{name}}/{{nmae}}/; /^question2:/s/家里/有病人，家里/; /^team:/s/{{place}}/{{tail}}/' "$work/rules/system/messages.yaml"
output=$(shouwang rules check 2>&1)
is "$? $(grep -c 'messages.yaml:[0-9:]* error' <<<"$output")" "1 3" "rules check finds the same faults in the folder"
stop_daemon KILL
start_daemon
is "$(wording visit1) $(wording question1) $(holidays .is_built_in)" "$alert 请问,$question false" \
    "after a crash the daemon starts with the texts and holidays that were active"
stop_daemon
done_testing
