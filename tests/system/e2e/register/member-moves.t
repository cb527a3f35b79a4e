#!/bin/bash
# A table without a column for the size moves a member, and both families' sizes follow.
# shellcheck source=/dev/null
. "$(dirname "$0")/../lib.sh"

write_config
start_daemon
cd "${work:?}" || exit 1
small_county
shouwang event import county >/dev/null 2>&1
newest() { shouwang upload list --format json | jq -r ".items[0].$1"; }
load() { # load FILE [OPTION…]: imports a register, and agrees to what its preview asks
    shouwang event import "$@" >/dev/null 2>&1 ||
        { shouwang upload confirm "$(newest upload)" >/dev/null 2>&1 && wait_for prints "done" newest state.name; }
}
residents() { # residents FILE HOUSEHOLD:PERSON…; the head's number ends in 1
    echo 县,乡,村,户编号,人编号,与户主关系,姓名,人均纯收入 >"$1"
    for one in "${@:2}"; do
        [[ $one == *1 ]] && relation=户主 || relation=其他
        echo "平川县,大溪镇,石桥村,${one/:/,},$relation,何${one#*:},10000"
    done >>"$1"
}
sizes() { items household list | jq -r 'select(.household.id | test("^M")) | "\(.household.id):\(.member_count)/\(.facts.income_12m.amount)"' | sort | xargs; }

residents 一月.csv MA:A1 MA:A2 MA:A3 MB:B1 MB:B2 MC:C1 MC:C2 MC:C3
load 一月.csv --as-of "$(county_date -d '9 days ago' +%F)"
shouwang household set MC --members 5 >/dev/null 2>&1
is "$(sizes)" "MA:3/30000 MB:2/20000 MC:5/30000" "sizes are counted, or typed"

residents 二月.csv MB:A3 MA:A1 MA:A2 MB:B1 MB:B2
load 二月.csv
is "$(sizes)" "MA:2/20000 MB:3/30000 MC:5/30000" "a member who moves counts in one family only"
load 二月.csv
is "$(sizes)" "MA:2/20000 MB:3/30000 MC:5/30000" "the same table again changes nothing"
shouwang event retract 二月.csv --by 王芳 --reason 导错了 >/dev/null 2>&1
becomes "MA:3/30000 MB:2/20000 MC:5/30000" "its retraction restores both sizes" sizes

residents 分户.csv MD:D1 MD:C3
load 分户.csv
is "$(sizes)" "MA:3/30000 MB:2/20000 MC:4/24000 MD:2/20000" "a family without a row loses the one who left, and keeps those who are not listed"

residents 旧表.csv MA:A1 MA:C3
load 旧表.csv --as-of "$(county_date -d '20 days ago' +%F)"
like "$(sizes)" "MC:4/24000 MD:2/20000" "an older table moves nobody"
done_testing
