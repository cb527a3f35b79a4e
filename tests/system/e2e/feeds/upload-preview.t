#!/bin/bash
# The preview of an upload names the families that will change, and the import then does the same.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
echo 610999101202,柳林村,610999101000 >>"$work/county/areas.csv"
printf 'id,household,name,idno\nP1,H100421,张三,11010519491231002X\nP2,H100422,李四,610999197001010013\n' >"$work/county/persons.csv"
clock_at "2026-11-23 09:00"
start_daemon && shouwang event import --quiet "$work/county" 2>"$work/setup.log"
ok $? "a county"

try() { # try NAME [OPTION…]: previews stdin, and sets $printed and $id
    cat >"$work/$1"
    printed=$(shouwang event import --dry-run "$work/$1" "${@:2}" 2>&1)
    id=$(shouwang upload list --format json | jq '.items[0].upload')
}
show() { control "http://localhost/api/v1/upload/show?upload=$id&wait=1" | jq -cr "$1"; }
list() { shouwang upload preview "$id" "${@:2}" --format json | jq -cr "$1"; }
families='[.items[] | "\(.household.name) \(.consequences | map(.name) | join("+"))"] | join(", ")'
counts='[.stored_count, .repeated_count, .refused_count, .pending_count]'
confirm() { shouwang upload confirm "$id" >/dev/null 2>&1; }

try 医保局.csv <<END
证件号码,医疗类别,结算日期,个人负担,结算单号
11010519491231002X,普通住院,2026-11-01,50000,A1
11010519491231002X,普通住院,2036-11-02,20,A2
610999195001010014,普通住院,2026-11-01,70000,A3
610999195001010014,普通住院,2026-11-01,-70000,A4
END
like "$printed" "张三 大溪镇石桥村  rises  none → orange" "a bill's preview names the family, its place and its level"
is "$(list '[.items[].line]' --kind refused) $(show ".preview | $counts")" "[3] [3,0,1,2]" "and the row that the engine refuses"
is "$(shouwang case list --format json | jq .total) $(db "select count(*) from event where body like '%medical.bill%'")" "0 0" "nothing has happened"
confirm
becomes 'done [3,0,1,2]' "the import counts the same" show "\"\(.state.name) \($counts)\""
is "$(shouwang case list --format json | jq -r '.items[].level.name')" orange "and gives that level"
is "$(shouwang event pending --format json | jq '[.items[] | select(.is_withdrawn)] | length')" 1 "a stranger's refunded bill is withdrawn"

try 农村低保.csv --as-of 2026-11-01 <<<$'身份证号,低保人数\n610999197001010013,1'
is "$(list "$families")" "李四 listed" "a department's list names the families whose entries begin"
confirm
becomes done "it is imported" show .state.name
try 又一份农村低保.csv <<<$'身份证号,低保人数,备注\n610999197001010013,1,重报'
is "$(list .total)" 0 "an entry that is stated again is no change"
try 城市低保.csv <<<$'身份证号,低保人数,备注\n610999197001010013,1,进城'
like "$printed" "changed  李四“低保名单” 农村低保 保障人口1 → 城镇低保 保障人口1" "but one with another value is"
try 新农村低保.csv --whole 大溪镇 <<<$'身份证号,低保人数\n11010519491231002X,1'
is "$(list "$families")" "李四 rises+unlisted, 张三 listed" "a whole list names those whose entries end"
like "$printed" "李四 大溪镇石桥村  rises  unlisted  none → yellow  李四移出“低保名单”" "and the list"

try households.csv <<END
id,area,name,income_12m
H100400,610999101202,欧阳新,50000
H100422,610999101202,李四,60000
H100421,610999101201,张三,900000
END
is "$(list "$families")" "张三 falls, 李四 moved, 欧阳新 added" "a register's preview has the worst first"
like "$(shouwang upload preview "$id" --kind moved)" "大溪镇石桥村 → 大溪镇柳林村" "with what changes"
is "$(list "$families" --cursor "$(list .next_cursor --limit 2)")" "欧阳新 added" "in pages"
is "$(grep -rl 欧阳新 "$work/data")" "" "no name is on disk in clear"

token=$(shouwang token create platform --area 610999000000 --days 1 --by 王芳 --allow 'upload preview' --allow 'upload confirm' --format json | jq -r .token)
call() { curl -s -H "Authorization: Bearer $token" "http://127.0.0.1:$http_port/api/v1/upload/$1" "${@:2}"; }
is "$(call "preview?upload=$id" | jq .status)" 403 "a token cannot read it"
event moved registry.household household/H100422 '{"area":"610999101202"}' | shouwang event publish - 2>/dev/null
is "$(call confirm -d "{\"upload\": $id}" | jq .preview.consequence_counts)" null "nor its counts"
becomes "ready false" "a confirmation lapses if other families would lose by now" show '"\(.state.name) \(.is_confirmed)"'
is "$(list "$families")" "张三 falls, 欧阳新 added" "here because one has moved meanwhile"
confirm
becomes done "the new preview can be confirmed" show .state.name

try persons.csv <<END
id,household,name
P7,H100422,李小满
END
is "$(list '.items[].detail')" 增加成员李小满 "members are named"
shouwang household erase H100422 --by 王芳 --reason 本人要求 --yes >/dev/null 2>&1
becomes "" "an erasure deletes all previews" find "$work/data/uploads" -name '*.preview'
is "$(show .state.name)" failed "the file that waited stays listed"
like "$(show .)" "an erasure of personal data" "with the reason"
becomes "" "but without its contents" find "$work/data/uploads" -name "$id.*" ! -name '*.record'
asked() { shouwang review list --format json | grep -o "$id号表格没有导完" | sort -u; }
becomes "$id号表格没有导完" "the county is asked to send it again" asked

try persons.csv <<END
id,household,name
P8,H100421,张小雨
END
clock_at "2026-12-09 09:00"
becomes "$id号表格没有导完" "as it is for a file that nobody confirms" asked

stop_daemon
is "$daemon_status" 0 "the daemon stops cleanly"
done_testing
