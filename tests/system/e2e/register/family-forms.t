#!/bin/bash
# A change of head leaves no stale relation, and a form that changes nothing does not claim to.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
start_daemon || exit 1
two_townships
family() { # family HOUSEHOLD NAME:RELATION…: the first is the head, and a person's id is the household's plus a number
    local n=0 member
    {
        event "$1" registry.household "household/$1" '{"area":"610999101201","name":"'"${2%:*}"'","members_n":'$(($# - 1))',"income_12m":60000}'
        for member in "${@:2}"; do
            n=$((n + 1))
            event "$1-$n" registry.person "person/$1$n" '{"household":"'"$1"'","name":"'"${member%:*}"'","relation":"'"${member#*:}"'"}'
        done
    } | shouwang event publish - 2>>"$work/publish.log"
}
roll() { shouwang household export --format json | jq -r '.items[] | select(.["户编号"].id == "'"$1"'") | .["姓名"] + .["与户主关系"]' | sort | xargs; }
sorted() { printf '%s\n' "$@" | sort | xargs; }
member() { shouwang household set-member "$@" 2>&1; }

family HA 冯大:户主 冯妻:配偶 冯儿:之子
member HA --member HA3 --relation 户主 --relations HA1=之父,HA2=之母 >/dev/null
is "$(roll HA)" "$(sorted 冯大之父 冯妻之母 冯儿户主)" "the others get the stated relations"
like "$(member HA --member HA1 --relation 户主 --relations HA2=户主)" "exactly one head" "two heads are refused"
like "$(member HA --member HA1 --relation 户主 --relations HA2=邻居)" "exactly one head" "and so is an unknown relation"
like "$(member HA --member HA1 --relation 户主)" "related to the new head: 冯妻、冯儿" "unstated relations are asked for"
is "$(roll HA)" "$(sorted 冯大户主 冯妻其他 冯儿其他)" "and none of them stays stale"

family HB 褚大:户主 褚妻:配偶 褚女:之女 褚母:之母
member HB --member HB1 --left died >/dev/null
is "$(roll HB)" "$(sorted 褚妻户主 褚女之女 褚母其他)" "the roll shows who stands in for a head who has died"

family HC 卫大:户主 卫妻:配偶 卫儿:之子
member HC --member HC1 --left died --relations HC3=户主,HC2=之母 >/dev/null
is "$(roll HC) $(shouwang household show HC --format json | jq -r .household.name)" "$(sorted 卫妻之母 卫儿户主) 卫儿" \
    "a death can name the next head"

like "$(shouwang household set HA --members 2 2>&1)" "lists 3 members" "a size below the listed members is refused"
like "$(shouwang household set HA 2>&1)" "form is empty" "so is an empty form"
like "$(member HA --member HA2)" "form is empty" "also for a member"
like "$(shouwang staff hand-over C1 --to C1 2>&1)" "must be somebody else" "nobody hands over to himself"
like "$(shouwang household assign C5 --household H200421 2>&1)" "Nothing has changed: 孙干部" "assigning the present cadre says so"
done_testing
