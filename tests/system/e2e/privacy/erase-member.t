#!/bin/bash
# Erasing one member takes each id that is printed, and the identity number. It finds every record
# that named the person, whenever it came, and leaves the rest of the family and the counts alone.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
start_daemon
shouwang event import "$work/county" >/dev/null
publish() { shouwang event publish - >>"$work/publish.out" 2>&1; }
bill() { # bill ID HOUSEHOLD PERSON NAME YUAN
    event "$1" medical.bill "household/$2" "{${3:+\"person\":\"$3\",}\"kind\":\"inpatient\",\"self_paid\":$5}" "${4:+,\"personname\":\"$4\"}"
}
register() { event "new-$1" registry.person "person/$1" "{\"household\":\"H100422\",\"name\":\"$2\"${3:+,\"idno\":\"$3\"}}"; }
erase() { shouwang household erase-member "$@" --by 孙主任 --reason 本人书面申请 2>&1; }
traces() { { files_with "$1"; grep -la -E "$1" "$work/daemon.log"; } | sort -u | tr '\n' ' '; }
counts() { shouwang status --format json | jq -c '.county | [.household_count]'; curl -fs "http://127.0.0.1:$http_port/metrics" | grep '^shouwang_households'; }
number=610999196604120022 other=11010519491231002X
before=$(counts)

{
    bill early H100422 $number 皇甫兰香 101.01
    bill coded-early H100422 YB7 '' 102.02
    register P71 皇甫兰花 $number
    event renamed registry.person person/P71 '{"household":"H100422","name":"皇甫兰香","idno":"'$number'"}'
    bill late H100422 $number '' 103.03
    bill named H100422 '' 皇甫兰香 104.04
    bill coded H100422 YB7 皇甫兰香 105.05
    bill name-as-id H100422 皇甫兰香 '' 106.06
    bill refused H100422 $number 皇甫兰香 '"107.07元整?"'
    event note visit.done household/H100421 '{"note":"邻居皇甫兰花（'$number'）来过"}'
    bill brother H100422 P2 李四 201.01
    bill same-code H100421 YB7 '' 202.02
} | publish
like "$(traces "皇甫兰|$number")" shouwang.db "a member is in the database"
like "$(erase --dry-run "$number")" 皇甫 "the identity number finds her"
like "$(erase --dry-run "person-idno/$number")" 皇甫 "also with its prefix"
key=$(shouwang household show H100422 --format json | jq -r '.. | objects | select(.name == "皇甫兰香") | .id' | head -1)
like "$(erase --dry-run "$key")" 皇甫 "and so does the id that household show prints"
like "$(erase --yes "person-idno/$number")" 删除本人 "she is erased"
shouwang audit list >/dev/null
bill after H100422 P2 '' 1 | publish
is "$(traces "皇甫兰|$number|~0022|[^0-9]10[1-7]\.0[1-7]")" "" "no name, number or bill of hers is left, in the audit trail or log either"
is "$(db "select count(*) from event where body like '%201.01%' or body like '%202.02%'")" 2 "other people's bills stay"
like "$(bill late H100422 $number '' 103.03 | shouwang event publish - 2>&1)" erased "a bill that is sent again is not taken"
printf '%s\n' 结算单号,姓名,身份证号,医疗类别,结算日期,个人自付 "J1,皇甫兰香,$number,住院,$(date +%F),108.08" >"$work/医保结算.csv"
like "$(shouwang event import "$work/医保结算.csv" 2>&1)" erased "nor is a table's row"
is "$(db "select count(*) from rejected where row_key <> 0")" 0 "which is not kept, and so awaits no correction"

bill stranger H100422 $other 上官小云 301.01 | publish
like "$(erase --yes "${other,,}")" 删除本人 "a member whom only a bill names is erased by her number"
is "$(traces "上官小云|$other|[^0-9]301\.01")" "" "with her name"
like "$(shouwang household show H100422)" 李四 "the head stays"

# The register has no number for him, and only a bill from before his registration gives it.
unlisted=610999197003030018
{ bill before H100422 $unlisted 东方不亮 401.01; register P72 东方不亮; } | publish
key=$(shouwang household show H100422 --format json | jq -r '.. | objects | select(.name == "东方不亮") | .id' | head -1)
like "$(erase --yes "$key")" 删除本人 "the printed id erases too"
is "$(traces "东方不亮|$unlisted|[^0-9]401\.01")" "" "with the bill and its number"
like "$(bill before H100422 $unlisted 东方不亮 401.01 | shouwang event publish - 2>&1)" erased "and that bill cannot come back either"

{ register P73 慕容一 610999196604120049; register P74 慕容二 610999196604120049; } | publish
like "$(erase --yes 610999196604120049)" "several persons" "a number that two persons have erases neither"
is "$(counts)" "$before" "erasures add no household to the status or the metrics"
shouwang db verify >/dev/null
ok $? "the record is whole"
done_testing
