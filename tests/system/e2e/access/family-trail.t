#!/bin/bash
# Tests what an inspector can learn of one family from the pages and papers: who changed what, from
# which value to which, and who read its file.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

unset SUDO_USER
login_county || exit 1
add_auditor
add_team_leader 7 冯专干 county
sign_in auditor 6
sign_in chief 4
sign_in second 7
sign_in cadre 5
me=$(id -un)

read_as() { visit "$1" "/api/v1/$2" >/dev/null && jq -r "$3" "$work/body"; } # read_as BROWSER PATH FILTER
trail() { read_as auditor "audit/list?subject=household/$1" ".items | reverse | .[] | $2"; } # trail HOUSEHOLD FILTER
worded='.label + " " + (.formerly.text // "-") + ">" + (.stated.text // "-")'
# shellcheck disable=SC2016 # $by is a variable of jq
incomes() { trail H200421 '(.name // .by) as $by | .fact_changes[] | select(.name == "income_12m") | "\($by) \(.formerly.text)>\(.stated.text)"'; }
has_state() { [ "$(read_as chief "upload/show?upload=$upload" .state.name)" = "$1" ]; }
income_table() { printf 'id,income_12m,time\nH200421,%s,%s\n' "$1" "$(county_date -d "@$(now)" +%FT%T%:z)"; }

# ---- one income, changed by every route ----------------------------------------------------------
pass 60
submit cadre /h/H200421 income=61000 >/dev/null
pass 60
command_of chief household/set '{"household":"H200421","wages":62000,"business":0,"property":0,"transfers":0}' >/dev/null
pass 60
SUDO_USER=wang shouwang household set H200421 --wages 63000 --business 0 --property 0 --transfers 0 >/dev/null 2>&1
pass 60
command_of chief upload/send "$(income_table 64000 | jq -Rsc '{key: "a", name: "households.csv", size: utf8bytelength, data: @base64}')" >/dev/null
upload=$(jq .upload "$work/body")
wait_for has_state ready && command_of second upload/confirm "{\"upload\":$upload}" >/dev/null && wait_for has_state 'done'
pass 60
income_table 65000 >"$work/households.csv"
SUDO_USER=li shouwang event import "$work/households.csv" >/dev/null 2>&1
pass 60
SUDO_USER=zhao shouwang event retract "$(trail H200421 '.attributes.import | values' | tail -1)" --by 13800138004 --reason 传错了 >/dev/null 2>&1
pass 60
event feed registry.household household/H200421 '{"income_12m":66000}' | SUDO_USER=sun shouwang event publish - 2>/dev/null
is "$(incomes)" "孙干部 60000元>61000元
吴专干 61000元>62000元
local account wang as $me 62000元>63000元
冯专干 63000元>64000元
local account li as $me 64000元>65000元
local account zhao as $me 65000元>64000元
local account sun as $me 64000元>66000元" "the auditor reads who changed the income, from what to what"
is "$(trail H200421 'select(.fact_changes != []).remark | values')" 吴专干 "--by is a remark beside the account"
file=$(read_as chief 'form/fill?case=101&name=file' '.form_lines[].form_cells[].text')
like "$file" "孙干部 更改户情 近12个月家庭总收入：60000元 → 61000元" "the printed file has the change"
like "$file" "孙干部 填报数据：入户走访" "and the visit"
visit chief '/api/v1/why?case=101&format=table' >/dev/null
like "$(cat "$work/body")" "60000元 → 61000元" "so has the complete record"

# ---- names, remarks, and changes that change nothing ---------------------------------------------
changes_in_file() { read_as chief 'form/fill?case=101&name=file' '.form_lines[].form_cells[].text' | grep '更改户情\|填报数据'; }
before=$(changes_in_file)
shouwang staff set C5 --name 孙新名 >/dev/null 2>&1
is "$(changes_in_file)" "$before" "a reprint keeps the name that the author had"
is "$(read_as chief 'case/show?case=101' '.timeline[] | .by + .text' | grep -c 孙干部)" 0 "the page has only today's"
shouwang staff set C5 --name 孙干部 >/dev/null 2>&1
SUDO_USER=qian shouwang household set H200421 --phone 13900139061 --by 冯专干 >/dev/null 2>&1
is "$(trail H200421 'select(.by | test("qian")) | .kind.name + " " + .remark' | xargs)" "changed 冯专干 command 冯专干" \
    "a command that needs no --by takes it as a remark"
like "$(read_as chief 'form/fill?case=101&name=file' '.form_lines[].form_cells[].text')" "冯专干（管理员代录） 更新名册" \
    "and the printed file names that person"
SUDO_USER=qian shouwang db backup "$work/copy.db" --by C7 >/dev/null 2>&1
becomes 冯专干 "so does a command of the tool itself" read_as auditor audit/list '.items[] | select(.local_command == "db backup").remark'
printf 'id,income_12m\nH200421,%s\n' "$(read_as auditor 'audit/list?subject=household/H200421' '[.items[].fact_changes[] | select(.name == "income_12m").stated.text][0]' | tr -d 元)" >"$work/households.csv"
before=$(trail H200421 'select(.kind.name == "changed").seq')
command_of chief upload/send "$(jq -Rsc '{key: "b", name: "households.csv", size: utf8bytelength, data: @base64}' "$work/households.csv")" >/dev/null
upload=$(jq .upload "$work/body")
wait_for has_state ready && command_of second upload/confirm "{\"upload\":$upload}" >/dev/null && wait_for has_state 'done'
is "$? $(trail H200421 'select(.kind.name == "changed").seq')" "0 $before" "a row that changes nothing leaves no record of a change"

event claimed registry.household household/H100421 '{"income_12m":43210}' ',"unixaccount":"unix/nobody"' |
    SUDO_USER=sun shouwang event publish - 2>/dev/null
is "$(trail H100421 'select(.fact_changes[]?.stated.text == "43210元").by')" "unix/sun as $me" "an event cannot name its own account"

# ---- the report to another officer ---------------------------------------------------------------
event wages medical.bill person/P3 '{"kind":"inpatient","self_paid":60000}' | shouwang event publish - 2>/dev/null
pass 60
submit cadre /h/H200421 income=900000 >/dev/null
report() { read_as second "review/show?review=$review" ".items[].fact_changes[] | $worded"; }
review=$(read_as second 'review/list?kind=change&sort=new' '.items[0].review')
is "$(report)" "近12个月家庭总收入 66000元>900000元" "the officer who checks a change is shown it"

# ---- what the auditor's permission covers --------------------------------------------------------
pass 60
command_of chief household/set-member '{"household":"H200421","member":"P3","name":"钱五福","phone":"13900139055"}' >/dev/null
event ill registry.person person/P3 '{"household":"H200421","health":"severe"}' | shouwang event publish - 2>/dev/null
visit auditor '/api/v1/audit/list?subject=household/H200421' >/dev/null
is "$(grep -c '钱五\|13900139055\|大病\|健康\|入户走访' "$work/body")" 0 "without details, no name, phone, illness or kind of record"
like "$(trail H200421 ".fact_changes[] | $worded")" "成员钱*的姓名 钱*>钱*" "but that a name has changed"
like "$(shouwang audit list --subject household/H200421)" "成员钱五福的健康状况：患有大病" "the operator reads all"

# ---- reads ---------------------------------------------------------------------------------------
is "$(trail H200421 'select(.kind.name == "printed").action_text' | xargs)" 个案档案 \
    "a form that is fetched again at once is one print, and its record names it"
visit cadre /households >/dev/null
visit cadre /c/101 >/dev/null
visit cadre /form/101/card >/dev/null
visit second /api/v1/case/list >/dev/null
visit second '/api/v1/case/list?area=610999101000&format=csv' >/dev/null
visit chief '/api/v1/household/export?format=csv' >/dev/null
SUDO_USER=wang shouwang form print file --cases 100,101 >/dev/null
SUDO_USER=wang shouwang household export --area 610999101000 >/dev/null
SUDO_USER=li shouwang household export >/dev/null
reads() {
    trail "$1" 'select(.kind.name | test("viewed|printed|listed")) | select(.object_text | test("手机页|待办") | not) |
        .by + " " + .kind.name + " " + .object_text' | sort
}
becomes "C4 listed 导出：名册
C4 printed 预警 101
C4 viewed 预警 101
C5 printed 预警 101
C5 viewed 预警 101
C7 listed 名单：预警
unix/li as $me listed 导出：名册
unix/wang as $me printed 预警 101" "the trail has the reads, prints and exports that showed the family, and no others" reads H200421
shouwang household set H200421 --area 610999101201 >/dev/null 2>&1
like "$(reads H200421)" "C7 listed 名单：预警" "also after it has moved to another village"
paged() { # prints the numbers of the trail's records, read three at a time
    local cursor=
    while read_as auditor "audit/list?subject=household/H200421&limit=3&cursor=$cursor" '.items[].seq'; do
        cursor=$(jq -r '.next_cursor // empty | @uri' "$work/body")
        [ -n "$cursor" ] || break
    done
}
is "$(paged | sort -n)" "$(trail H200421 .seq)" "pages neither skip nor repeat"
visit auditor '/api/v1/audit/list?subject=household/H200421&from=2026-01-01&format=csv' -H 'Accept-Language: zh-CN' >/dev/null
like "$(grep ,C5,孙干部, "$work/body")" ",H200421,钱*,一户的档案,更改户情,,近12个月家庭总收入：60000元 → 61000元" \
    "the export has the names and values of the page"

is "$(grep -c 'hash/\|area/\|operation\|what ' "$work/body")" 0 "and no codes"
is "$(trail H200421 'select(.attributes.operation == "page") | .action_text + (.local_command // "")' | sort -u)" 打开网页 \
    "a phone page is not taken for a local command"
visit chief /api/v1/household/set -H "X-CSRF-Token: $(cat "$work/chief.token")" -H 'Idempotency-Key: "k1"' \
    -d '{"household":"H200421","phone":"13900139062"}' >/dev/null
is "$(db "select count(*) > 0 from audit_record where kind = 'request_key'") $(shouwang audit list --format json | grep -c request_key)" "1 0" \
    "the keys of requests are not listed"

like "$(shouwang why H200421)" "income_12m：60000元 → 61000元" "why has the values too"

# ---- erasure -------------------------------------------------------------------------------------
{
    event a registry.household household/H7 '{"area":"610999101201","name":"孔七","members_n":2,"income_12m":71234}'
    event b registry.person person/P71 '{"household":"H7","name":"孔七"}'
    event c registry.person person/P72 '{"household":"H7","name":"孔小七"}'
    event d registry.person person/P72 '{"household":"H7","work_months":11}'
    event e registry.household household/H7 '{"income_12m":75678}'
} | shouwang event publish - 2>/dev/null
command_of chief household/set-member '{"household":"H7","member":"P72","to":"H100421"}' >/dev/null
stored() { db "select (select count(*) from audit_record where data like '%$1%') +
                      (select count(*) from reported_change where changed_values like '%$1%')"; }
both() { echo "$(stored "$1") $(stored "$2")"; }
is "$(both P72 75678)" "3 1" "the records have a member's and a household's values"
command_of chief household/set-member '{"household":"H100421","member":"P72","to":"H7"}' >/dev/null
shouwang household erase-member P72 --by C4 --reason 本人申请 --yes >/dev/null 2>&1
becomes "0 1" "an erased member's values go, in every household" both P72 75678
shouwang household erase H7 --by C4 --reason 本人申请 --yes >/dev/null 2>&1
becomes "0 3" "an erased household's values go, and no others" both 75678 61000元
like "$(trail H7 .action_text)" 更新名册 "who has changed it stays"
{
    event f registry.household household/H8 '{"area":"610999101201","name":"孟八","members_n":2,"income_12m":20000}'
    event g house.lost household/H8 '{"cause":"flood","damage":"collapsed"}'
} | shouwang event publish - 2>/dev/null
number=$(read_as second case/list '.items[] | select(.household.id == "H8").case')
visit chief "/form/$number/file" >/dev/null
shouwang case act "$number" not_true --by C4 --reason 房屋完好 >/dev/null 2>&1
shouwang case act "$number" not_true --by C7 --reason 房屋完好 >/dev/null 2>&1
case_reads() { reads H8 | grep -v listed; }
before=$(case_reads)
like "$before" "C4 printed 预警 $number" "a family's case has been printed"
like "$(shouwang household erase H8 --by C4 --reason 本人申请 --yes 2>&1)" 经办人：吴专干 "the letter of erasure has the officer's name"
becomes "$before" "who has read and printed its case stays too" case_reads
stop_daemon
is $daemon_status 0 "the daemon ends cleanly"
done_testing
