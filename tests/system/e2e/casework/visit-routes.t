#!/bin/bash
# A visit gets its route from the server, need leads to a case, and each find is counted once.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
clock_at "2026-03-02 10:00"
start_daemon || exit 1
two_townships
log_in C2 13800138002
register() { # register HOUSEHOLD INCOME
    event "new-$1" registry.household "household/$1" '{"area":"610999101201","name":"周九","kind":"none","members_n":1,"income_12m":'"$2}" |
        shouwang event publish - 2>>"$work/publish.log"
}
visit() { page C2 "/h/$1" "needy=$2"; }
confirm() { shouwang case act "$1" needs_help --by C2 >>"$work/act.log"; }
cases_of() { shouwang household show "$1" --format json | jq -r '.recent_cases[].case'; }
due() { items income list --due | jq -r .household.id; }
# Prints visits/found/unrated for the routes alert, list and other.
routes() { items report visits "$@" | jq -r '"\(.visit_count)/\(.found_count)/\(.unrated_count)"' | xargs; }
register L1 3000
for id in N1 N2 N3; do register $id 50000; done

is "$(due)" L1 "the list suggests the poorest household"
is "$(page_values C2 /h/L1 .purpose_text)" "$(items income list --due | jq -er .purpose_text || echo none)" "its page has the same purpose"
like "$(visit L1 maybe)" status=422 "an answer other than yes or no is refused"
like "$(visit L1 true)" status=200 "the visitor finds need"
is "$(cases_of L1)/$(due)" 102/ "a case opens, and the household leaves the list"
visit N1 false >/dev/null
page C2 /h/N2 note=去过了 >/dev/null
# A record without a visitor leaves the case that it opens unanswered.
event found visit.done household/N3 '{"needy":true}' | shouwang event publish - 2>>"$work/publish.log"
is "$(cases_of N1)$(cases_of N2)" "" "other answers open no case"
visit H100421 true >/dev/null
confirm 100
is "$(routes)" "1/1/0 1/1/0 3/1/1" "the form and the answer to an alert are one visit"
is "$(items report visits | jq .visits_per_find | xargs)" "1 1 2" "an unrated visit is not a fruitless one"

stop_daemon
clock_at "2026-03-03 10:00"
start_daemon || exit 1
confirm 102
is "$(routes)" "1/1/0 1/1/0 3/1/1" "answering a day after the form is no second visit"
shouwang case act 103 needs_help --by C3 >>"$work/act.log"
is "$(routes)" "2/1/0 1/1/0 3/1/1" "another person's is, but the family is not the alert's find"
is "$(routes --from 2026-03-03)" "1/0/0 0/0/0 0/0/0" "--from leaves out earlier visits"
is "$(routes --until 2026-03-02 --area 大溪镇)" "1/1/0 1/1/0 3/1/1" "--until leaves out later ones"
is "$(routes --area 远山镇)" "0/0/0 0/0/0 0/0/0" "the other township has made none"
like "$(shouwang report visits --from 2026-03-03 --until 2026-03-02 2>&1)" "must not be after" "a reversed period is refused"

deny() { shouwang case act 101 not_true --reason 已有保障 --by "$1" >>"$work/act.log"; }
deny C5
clock_at "2026-03-10 09:00" # the daemon would distrust a jump of over a week
deny C4
is "$(routes --area 远山镇)" "1/0/0 0/0/0 0/0/0" "confirming a denial is no visit"
confirm 100
is "$(routes --from 2026-03-10 --area 大溪镇)" "0/0/0 0/0/0 1/0/1" "a later answer is a routine visit"

event sent visit.done household/N1 '{"needy":true}' | shouwang event publish - 2>>"$work/publish.log"
is "$(cases_of N1)" 104 "need opens a case also if the visit comes from a feed"

clock_at "2026-03-11 10:00"
for id in N1 N2; do
    event "enter-$id" registry.household "household/$id" '{"monitored":true}'
done | shouwang event publish - 2>>"$work/publish.log"
event known visit.done household/N2 '{"needy":true}' | shouwang event publish - 2>>"$work/publish.log"
is "$(routes --from 2026-03-11)" "0/0/0 0/0/0 1/0/0" "a family that is monitored already is no find"
is "$(routes --from 2026-03-10 --area 大溪镇)" "0/0/0 0/0/0 3/1/1" "one that enters after the visit stays one"
done_testing
