#!/bin/bash
# Referrals through the API: whole lists from files, confirmation, refusal and measures.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"
zhang=610999195804120110 li=610999194906150172

login_county
cd "$work" || exit 1
publish() { event "$@" | shouwang event publish - >/dev/null 2>&1; }
income() { publish "income-$1-$2" registry.household "household/$1" "{\"income_12m\":$2,\"dibao\":false,\"kind\":\"unstable\"}"; }
publish p1 registry.person person/P1 "{\"household\":\"H100421\",\"idno\":\"$zhang\"}"
publish p2 registry.person person/$li "{\"household\":\"H100422\",\"idno\":\"$li\",\"birth\":\"1949-06-15\"}"
income H100421 4000
income H100422 4000
sign_in team 2
sign_in township 3

refer() { command_of "$1" benefit/refer "{\"household\":\"$2\",\"benefit\":\"$3\"${4:+,$4}}"; }
claims() { items benefit list --all --household "$1" --benefit "$2"; }
state() { claims "$1" dibao | jq -r '.referral.state.name // "none"'; }
lacks_list() { claims "$1" dibao | jq 'any(.missing[]; .kind.name == "list")'; }
recorded() { shouwang household show "$1" --format json | grep -o '"benefit.referral"' | wc -l; }
measures() { shouwang household show H100421 --format json | jq -r '.. | .measures? // empty | .[] | "\(.kind.name) \(.day)"'; }
list() { printf '身份证号,低保人数,备注\n%s,1,%s\n' "$2" "$1" >"$1" && shouwang event import "$1" "${@:3}" >>import.log 2>&1; }
newest() { shouwang upload list --format json | jq -r ".items[0].$1"; }
retract() { shouwang event retract "$1" --by 王芳 --reason 报错了 >>import.log 2>&1; }

list 城市低保.csv $li --whole 大溪镇
is "$(lacks_list H100421)" true "a list of urban 低保 is not whole"
retract 城市低保.csv
list 农村低保.csv $li
is "$(lacks_list H100421)" true "nor is a file by itself"
shouwang event import --whole villages --with "$(newest upload)" >>import.log 2>&1
is "$(lacks_list H100421)" false "a declaration makes it whole, although it omits nobody"
retract "$(newest imported.import)"
is "$(lacks_list H100421)" true "until it is retracted"

is "$(refer team H200421 dibao)" 404 "nobody refers another township's family"
is "$(refer team H100421 house_lost)" 422 "a rule about risk is no benefit"
is "$(refer team H100422 dibao)" 409 "a family that receives the benefit is not referred"
is "$(refer team H100421 dibao '"refused":"收入超标"')" 409 "a refusal needs a referral"
is "$(refer team H100421 dibao) $(refer township H100421 dibao) $(recorded H100421) $(state H100421)" \
    "200 200 1 open" "two taps are one referral"
publish entry registry.household household/H100421 '{"monitored":true}' # its plan lists its measures
is "$(measures)" "" "which is not yet a measure"
member=$(claims H100422 pension | jq -rs 'map(select(.is_likely))[0].member.id')
is "$(refer team H100422 pension "\"member\":\"$member\"") $(claims H100422 pension | jq -r 'select(.referral).member.id')" \
    "200 $member" "a member whose id is an identity number is referred"

refuse() { refer "$1" H100421 dibao '"refused":"名下有商铺"' >/dev/null && state H100421; }
is "$(refuse team) $(refuse team)" "refusal_reported refusal_reported" "one person only reports a refusal"
is "$(refuse township)" refused "a second one confirms it"
is "$(sql dump "$store" | grep -a 'benefit.referral.*"refused"' | grep -acv 名下有商铺)" 3 "the log has only a pseudonym of the reason"
pass 10
income H100421 3000
is "$(state H100421)" none "it is forgotten when the facts change"
is "$(refer team H100421 dibao) $(state H100421)" "200 open" "and the family can be referred again"

pass 86400
list 次日农村低保.csv $li --whole 大溪镇
is "$(state H100421)" overdue "the next whole list omits the family"
list 补报农村低保.csv $zhang
granted="dibao $(county_date -d tomorrow +%F)"
is "$(state H100421) $(measures)" "confirmed $granted" "a row confirms the referral, which is then one measure"
pass 86400
list 再报农村低保.csv $zhang
is "$(measures)" "$granted" "later lists do not move its date"

stop_daemon
done_testing
