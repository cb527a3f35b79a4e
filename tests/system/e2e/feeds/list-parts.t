#!/bin/bash
# A register or a department's list that comes in several files.
. "$(dirname "$0")/../lib.sh"

write_config
start_daemon
cd "$work" || exit 1
load() { shouwang event import "$@" 2>&1; }
newest() { shouwang upload list --format json | jq -r ".items[0].${1:-upload}"; }
is_done() { [ "$(newest state.name)" = "done" ]; }
confirm() { shouwang upload confirm "$(newest)" >/dev/null 2>&1 && wait_for is_done; }
roll() { items household list | jq -r "${1:-.household.id}" | sort | xargs; }
size() { roll 'select(.household.id == "H1") | "\(.facts.members_n.integer)/\(.facts.income_12m.amount)"'; }
unlisted() { items feed compare 民政局 | jq -r .household.id | xargs; }
idno=(- 610999197001010013 610999197001010021 61099919700101003X 610999197001010048 610999197001010056 610999197001010064)
row=(- 南坪乡,柳树村,H1,户主,脱贫户 南坪乡,柳树村,H2,户主,脱贫户 南坪乡,柳树村,H3,户主,一般农户
    北岭镇,杏花村,H4,户主,脱贫户 南坪乡,柳树村,H1,配偶,脱贫户 南坪乡,柳树村,H1,之子,脱贫户)
residents() { # residents FILE PERSON…
    echo 县,乡,村,户编号,与户主关系,户类型,证件号码,姓名,人均纯收入 >"$1"
    for n in "${@:2}"; do echo "平川县,${row[n]},${idno[n]},何$n,20000"; done >>"$1"
}
dibao() { { echo 身份证号,低保人数; for n in "${@:2}"; do echo "${idno[n]},1"; done; } >"$1"; }

printf '%s\n' code,name 610999000000,平川县 >areas.csv
residents 甲.csv 1 3 4 6
residents 乙.csv 2 5
load areas.csv 甲.csv 乙.csv >/dev/null
is "$? $(roll)" "0 H1 H2 H3 H4" "two files of one village add up"
is "$(size)" 3/60000 "and so do the members of a family that is in both"
like "$(load 乙.csv)" "0 stored" "a part again changes nothing"

for n in 1 2 3 4; do event "d$n" registry.household "household/H$n" '{"dibao":true}'; done | shouwang event publish - 2>/dev/null
dibao 南坪农村低保.csv 1 2
dibao 南坪城市低保.csv 3
dibao 北岭农村低保.csv 4
load 南坪农村低保.csv --as-of "$(county_date -d '9 days ago' +%F)" >/dev/null
is "$(unlisted)" H3 "one township's list says nothing about another"
load 南坪城市低保.csv 北岭农村低保.csv --as-of "$(county_date -d '8 days ago' +%F)" >/dev/null
is "$(unlisted)" "" "a department's files of different days add up"
dibao 新农村低保.csv 1
load 新农村低保.csv >/dev/null
part=$(newest)
like "$(load --whole 柳树村委会 --with "$part" --dry-run)" "1 entries stay" "any spelling names the area, and other kinds are counted"
like "$(load --whole 南坪乡 --with "$part")" "1 entries would end" "a file is declared whole afterwards"
confirm
is "$(unlisted)" H2 "which ends entries only of its kind and area"
stop_daemon
start_daemon
shouwang event retract "$(newest imported.import)" --by 王芳 --reason 还有一份 >/dev/null 2>&1
is "$(unlisted)" "" "the declaration can be retracted"
for time in first second; do
    load 南坪农村低保.csv >/dev/null
    is "$(unlisted)" "" "a part of the same date lists the family, the $time time"
    load 新农村低保.csv --whole villages >/dev/null
    confirm
    is "$(unlisted)" H2 "and a whole list of that date ends it"
done

residents 丙.csv 5
residents 丁.csv 1
echo 看不懂 >坏.csv
like "$(load 坏.csv 丙.csv --whole 南坪乡)" "nothing ends yet" "a list with an unreadable part is not whole"
like "$(load 丁.csv --whole 南坪乡 --with 999)" "upload 999 is not imported" "nor is one with an unknown part"
like "$(load 丙.csv 丁.csv --whole 南坪乡)" "1 households would end" "files given together are one list"
confirm
is "$(roll) $(size)" "H1 H3 H4 2/40000" "which ends what none of them has, within its kind and area"

stop_daemon
done_testing
