#!/bin/bash
# Tests that the records say who did what to a household, whatever name or source the author claims.
# ../interface/help.t checks the audit record of every command.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

login_county || exit 1
add_auditor
add_team_leader 7 冯专干 county
event quiet registry.household household/H9 '{"area":"610999101201","name":"赵六","members_n":2,"income_12m":50000}' \
    ',"author":"account/C3"' | shouwang event publish - 2>/dev/null
sign_in auditor 6
sign_in chief 4

read_as() { visit "$1" "/api/v1/$2" >/dev/null && jq -r "$3" "$work/body"; } # read_as BROWSER PATH FILTER
changes_of() { # changes_of HOUSEHOLD: prints what the auditor finds, oldest first
    read_as auditor "audit/list?subject=household/$1" '[.items | reverse | .[] | select(.kind.name != "viewed") |
        .by + ":" + (.attributes.what // .attributes.operation)] | join(" ")'
}
has_state() { [ "$(read_as chief "upload/show?upload=$upload" .state.name)" = "$1" ]; }
import_as_chief() { # import_as_chief NAME TEXT
    command_of chief upload/send "$(jq -Rsc --arg name "$1" '{key: $name, $name, size: utf8bytelength, data: @base64}' <<<"$2")"
    upload=$(jq .upload "$work/body")
    wait_for has_state ready && command_of chief upload/confirm "{\"upload\":$upload}" && wait_for has_state done
} >/dev/null

# ---- uploads -------------------------------------------------------------------------------------
is "$(db "select count(*) from event where body like '%account/C3%'")" 0 "an author that the sender claims is not stored"
pass 60
import_as_chief households.csv "id,income_12m,time
H9,51000,$(county_date -d "@$(now)" +%FT%T%:z)"
is "$(changes_of H9)" "C4:更新名册" "the auditor finds who uploaded a household's income"
import=$(jq -r '.items[0].attributes.import' "$work/body")
becomes "upload/$upload $import" "and the confirmation of that file" \
    records command 'select(.by == "C4" and .attributes.operation == "upload confirm") | .subject + " " + .attributes.import'
is "$(read_as chief household/show?household=H9 '.other_events[0] | .event_type.label + " " + .by')" "名册更新 吴专干" \
    "the household's page names the uploader"
visit chief /events/H9 >/dev/null
like "$(cat "$work/body")" "吴专干</p><b>名册更新" "on the phone too"
command_of chief event/retract "{\"import\":\"$import\",\"reason\":\"传错了\"}" >/dev/null
is "$(changes_of H9)" "C4:更新名册 C4:撤回导入" "a retraction is listed for each household of the file"

command_of chief household/visit '{"household":"H9","income":49000}' >/dev/null
is "$(read_as chief household/show?household=H9 '[.other_events[] | .by, (.reported_facts[].stated.text | strings)] | join(" ")')" \
    "吴专干 吴专干 吴专干" "the page names who made a correction and a visit"

event member registry.person person/P9 '{"household":"H9","idno":"11010519491231002X"}' | shouwang event publish - 2>/dev/null
import_as_chief 医保局.csv "结算单号,身份证号,结算日期,医疗类别,医疗费总额,个人负担
JS1,11010519491231002X,$(county_date +%F),普通住院,60000,45000"
like "$(shouwang why H9 | grep 'medical.bill.*医保局')" "submitted by 吴专干" "why names the uploader of a department's table"
command_of chief household/visit '{"household":"H9","income":9000000,"savings":4}' >/dev/null
is "$(read_as chief household/show?household=H9 '[.other_events[] | select(.fact_changes != []) | .by] | join(" ")')" \
    "吴专干 吴专干" "and who made a correction that lowers a level"

# ---- names ---------------------------------------------------------------------------------------
shouwang staff set C4 --name 周专干 >/dev/null 2>&1
curl -s -o /dev/null -d 'village=610999101201&name=张三&kind=ill&phone=13900139001' "$pages/apply"
command_of chief application/accept '{"application":1}' >/dev/null
authors() {
    read_as chief upload/list '.items[].imported.by | values'
    read_as chief case/show?case=100 '[.timeline[].by | values][-1]'
}
is "$(authors | xargs)" "周专干（13800138004） 周专干（13800138004）" "an officer who takes a colleague's name is told apart"
shouwang staff set C4 --name 吴专干 >/dev/null 2>&1
is "$(authors | xargs)" "吴专干 吴专干" "and the records follow the account when the name changes back"
like "$(changes_of H100421)" "C4:" "a step of a case is listed under its household"

shouwang case show 100 >/dev/null
viewers() { visit chief /story/100 >/dev/null && grep -o '本机账号\|unix/' "$work/body"; }
becomes 本机账号 "the phone words an account on the server" viewers
stop_daemon
is $daemon_status 0 "the daemon ends cleanly"
done_testing
