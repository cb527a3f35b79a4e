#!/bin/bash
# A member of staff stays one person through forms and staff lists, an old list undoes no change
# that was made by hand, and a person can be removed.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"

pages_config
start_daemon || exit 1
table() { # table NAME ROW…: imports a table, confirmed if need be
    printf '%s\n' "${@:2}" >"$work/$1.csv"
    shouwang event import "$work/$1.csv" 2>&1
    confirm_upload
}
list() { table 干部名单 姓名,手机号,角色,村,结对户编号,帮扶结束时间 "$@"; }
staff() { shouwang staff "$@" 2>&1; }
# Prints the phones' last digits, the households and the posts of the people with a name.
people() {
    items staff list "$1" | jq -r '"\(.phone[-2:]):\(.household_count):\(.posts | length)"' | sort | paste -sd' '
}
holders() { items staff posts 柳湾村 | jq -r 'select(.title == "村级信息员") | .cadre.name // "-"' | paste -sd' '; }
owner() { items case list | jq -r "select(.household.id == \"$1\") | .owner.name"; }

table areas code,name,parent 610999000000,清岭县, 610999101000,白水镇,610999000000 \
    610999101201,柳湾村,610999101000 610999101202,高坪村,610999101000 >/dev/null
table households id,area,name,members_n,income_12m H{1..7},610999101201,罗长贵,3,40000 >/dev/null
old=('韩梅,13900000011,,,H1,' '韩梅,13900000011,,,H2,' '苏平,13900000021,,,H3,' '冯远,13900000031,,,H4,'
    '马兰,13900000041,信息员,柳湾村,,' '郑义,13900000051,信息员,柳湾村,,' '田力,13900000061,第一书记,柳湾村,,'
    '高山,13900000071,县专干,,,')
like "$(list "${old[@]}")" "0 refused" "a staff list is imported"
house_lost H3
house_lost H4

# ---- last month's list ---------------------------------------------------------------------------
staff set 韩梅 --phone 13900000012 >/dev/null
staff hand-over 苏平 --to 韩梅 >/dev/null
staff set-posts 柳湾村 驻村工作队,田力,13900000062 村级信息员,何花,13900000081 村级信息员,郑义,13900000051 >/dev/null
is "$(people 田力)" 62:0:1 "a new number in the form of the posts is the same person's"
feng=$(items staff list 冯远 | jq -r .id)
log_in "$feng" 13900000031
like "$(page "$feng" /my)" status=200 "a cadre has logged in"
like "$(staff remove 冯远)" "say who takes them over" "households need a successor"
like "$(staff remove 高山)" "successor first" "so does the county's only officer"
like "$(staff remove 冯远 --to 韩梅)" "in effect" "a cadre is removed"
is "$(people 冯远)|$(owner H4)" "|韩梅" "the successor has the case"
like "$(page "$feng" /my)" "status=40" "the login has ended"
staff set --name 钱新 --phone 13900000031 >/dev/null
state() { for who in 韩梅 苏平 冯远 田力 马兰 钱新; do echo -n "$(people $who)|"; done; }
want="12:4:0|21:0:0||62:0:1|41:0:0|31:0:0|"
is "$(state)" "$want" "the forms have made their changes"
stop_daemon
start_daemon
like "$(list 沈青,13900000091,信息员,柳湾村,H5, "${old[@]}")" "0 refused" "the old list comes again, with one more person"
is "$(state)" "$want" "the changes stay, and nobody is there twice"
is "$(holders)" "何花 郑义 沈青" "the newcomer replaces nobody"
like "$(list 冯远,13900000031,,,H6,)" "has been removed" "a removed person gets no new household"

# ---- lists that change something -----------------------------------------------------------------
list 沈青,13900000092,,,H6, 沈青,13900000092,,,H5, >/dev/null
is "$(people 沈青)" 92:2:1 "a list corrects a phone, also if the first row has a new household"
list 沈青,13900000093,信息员,高坪村,, >/dev/null
is "$(people 沈青)" "92:2:1 93:0:1" "a namesake with other duties is another person"
list 郑义,13900000052,信息员,柳湾村,, 郑义,13900000051,信息员,柳湾村,, 沈青,13900000092,信息员,柳湾村,, \
    何花,13900000081,信息员,柳湾村,, >/dev/null
is "$(people 郑义)" "51:0:1 52:0:1" "so is one whom the same list names"
list 何花,13900000092,信息员,柳湾村,, 沈青,13900000081,信息员,柳湾村,, >/dev/null
is "$(people 何花) $(people 沈青)" "92:0:1 81:2:1 93:0:1" "two people swap their phones"
list 马兰,13900000041,,,H3, >/dev/null
is "$(owner H3)" 马兰 "a list can name a new cadre after a hand-over"

# ---- blank cells ---------------------------------------------------------------------------------
last_day() { items staff posts 高坪村 | jq -r .until; }
list 沈青,13900000093,信息员,高坪村,,2027-06-30 >/dev/null
list 沈青,13900000093,信息员,高坪村,, >/dev/null
is "$(last_day)" 2027-06-30 "a blank cell leaves the last day"
list 沈青,13900000093,信息员,高坪村,,长期 >/dev/null
is "$(last_day)" null "a word lifts it"

list 白露,13900000101,管护员,高坪村,, 秦川,13900000102,管护员,高坪村委会,, >/dev/null
is "$(people 白露) $(people 秦川)" "01:0:1 02:0:1" "two spellings of a village give two positions"

# ---- removal -------------------------------------------------------------------------------------
staff remove 何花 >/dev/null
is "$(holders)" "- 郑义 沈青 郑义" "the post of a removed person is vacant"
staff set --name 何花 --phone 13900000092 >/dev/null
is "$(people 何花)" 92:0:0 "a removed person can be added again"
stop_daemon
shouwang db verify >/dev/null 2>&1
ok $? "the database verifies"
done_testing
