#!/bin/bash
# A survey round freezes what was known, takes its findings from visits, and gives the miss rate.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
clock_at "2026-03-02 10:00"
start_daemon || exit 1
two_townships
publish() { shouwang event publish - 2>&1; }
send() { event "e$((++sent))" "$@" >"$work/event" && publish <"$work/event" >>"$work/publish.log"; }
sent=0
register() { send registry.household "household/$1" '{"area":"610999101201","name":"王五","kind":"none"'"${2:-}}"; }
round=610999101000-2026-03-02
show() { shouwang survey show $round --format json | jq -r "$1" | paste -sd' '; }
rates() { show ".miss_rates[] | $1"; }
sample() { items survey sample $round | jq -r .household.id | paste -sd' '; }

# ---- every household -----------------------------------------------------------------------------

register H3 ',"members_n":2,"income_12m":9000'
register H4
register H5
send registry.person person/P4 '{"household":"H4","birth":"1950-01-01","disabled":4}'
send visit.done household/H5 '{"needy":false}'
clock_at "2026-03-02 11:00"
like "$(shouwang survey start 610999101000 --until 2026-07-01 2>&1)" "90 days" "a round cannot last for ever"
like "$(shouwang survey start 610999101000 --percent 0 2>&1)" percent "or draw nobody"
like "$(shouwang survey start 大溪镇 --until 2026-03-05)" $round "a township starts a round"
for area in 610999000000 610999101201; do
    like "$(shouwang survey start $area 2>&1)" "until 2026-03-05" "one in $area would overlap it"
done
becomes "H100421 H100422 H3 H4 H5" "all are drawn, and an earlier visit does not count" sample
is "$(show '.strata[].household_count')" "1 2 2" "they are warned, at risk or neither"
is "$(show '.is_incomplete, .miss_rates[0].percent')" "true null" "there is no rate without visits"
event forged survey.frozen household/H3 '{"round":"'$round'","stratum":"warned"}' | publish >/dev/null
is "$?" 1 "nobody else can say what was known"

log_in C1 13800138001
log_in C2 13800138002
own_sample() { page_values C1 /my '.survey.sample[]?.household.id'; }
is "$(own_sample)" H100422 "a cadre's phone has the cadre's own households"
is "$(page_values C1 /c/100 .visit_form.requires_finding)" true "one that is listed for its case asks for the finding there"
like "$(page C1 /h/H100422 note=在家)" 集中排查 "a visit that does not rate the need gets a reminder"
is "$(own_sample)" H100422 "and leaves the household on the list"
like "$(page C1 /h/H100422 needy=unreached)" status=200 "nobody is at home"
like "$(page C1 /h/H100422 'needy=unreached&measure=临时救助')" status=422 "and so nobody was helped"
progress() { show '.survey_progress[] | "\(.area.name):\(.due_count),\(.seen_count),\(.unreached_count),\(.untried_count),\(.needy_count)"'; }
is "$(progress)" "大溪镇:5,0,1,4,0 石桥村:5,0,1,4,0" "the progress has that by township and village"
is "$(own_sample)" H100422 "and the household is still due"
send house.lost household/H100422 '{"cause":"flood","damage":"collapsed"}' ',"time":"2026-02-20T09:00:00+08:00"'
clock_at "2026-03-02 11:10"
for one in H100421=true H100422=true H3=true H4=true H5=false; do
    [ $one = H5=false ] && is "$(show .is_incomplete)" true "four of five are too few if a stratum lacks half"
    like "$(page C2 "/h/${one%=*}" "needy=${one#*=}")" status=200 "the team records $one"
done
is "$(own_sample)$(sample)" "" "no household is left"
is "$(progress)" "大溪镇:5,5,0,0,4 石桥村:5,5,0,0,4" "a visit takes the place of the attempt"
is "$(items case list | jq -r .household.id | grep -cxE 'H100422|H3|H4')" 3 "the families that were found have cases"
is "$(items report visits | jq 'select(.route.name == "survey").visit_count')" 5 "the scorecard has them by route"
expected="3/4 0/0 3/4 2/3 1/1 1/1 1/1"
missed() { rates '"\(.missed_count)/\(.needy_count)"'; }
is "$(missed)" "$expected" "neither those nor a backdated event count as a warning"
is "$(show '.miss_rates[0] | .percent, .low_percent, .high_percent, .is_too_few, .missed_listed_count, .warned_unvisited_count')" \
    "75 30 96 true 1 1" "the rate has its interval, and says that four are too few"

clock_at "2026-03-03 10:00"
send visit.done household/H3 '{"needy":false}'
send visit.done household/H4 '{"needy":false}' ',"time":"2026-03-02T11:05:00+08:00"'
register H6
stop_daemon KILL
start_daemon
is "$(show .household_count) $(missed)" "5 $expected" "a second or backdated visit, a new household and a crash change nothing"
send registry.household household/H100421 '{"into":"H100422"}'
is "$(show '.strata[].household_count')" "0 2 2" "merged households count once"
is "$(show '.miss_rates[0].missed_count')" 3 "and a merge hides no miss"
shouwang household erase H5 --by 吴专干 --reason 本人要求 --yes >>"$work/erase.log" 2>&1
becomes "0 2 1" "an erased household leaves the round" show '.strata[].household_count'

# ---- a sample that takes several ticks to freeze -------------------------------------------------

clock_at "2026-03-06 10:00"
for n in $(seq 1000 2999); do
    event "h$n" registry.household "household/H$n" \
        '{"area":"610999102201","members_n":1,"income_12m":'$((n % 2 ? 5000 : 50000))'}'
done | publish >>"$work/publish.log"
round=610999000000-2026-03-06
shouwang survey start 610999000000 --percent 10 --until 2026-03-06 >/dev/null
stop_daemon KILL
clock_at "2026-03-07 10:00"
start_daemon
becomes 2005 "a round that a crash interrupts is frozen whole" show .household_count
is "$(show '.strata | (.[1].drawn_count - 300 | fabs < 80), (.[2].drawn_count - 100 | fabs < 55)')" "true true" \
    "about a tenth is drawn, and three tenths of those at risk"
send visit.done "household/$(sample | cut -d' ' -f9)" '{"needy":true}'
is "$(show .seen_count)" 0 "a visit after the last day does not count"
log_in C3 13800138003
is "$(page_values C3 "/api/v1/survey/show?round=$round" '.household_count, .is_partial')" "4 true" \
    "a township sees only its part of the county's round"
# The draw is random, and may leave out all four. The other township has hundreds in it.
is "$(page_values C3 "/api/v1/survey/show?round=$round" \
    '.survey_progress[0].due_count == .drawn_count, ([.survey_progress[].area.name] - ["平川县", "大溪镇", "石桥村"] | length)')" \
    "true 0" "also in the progress"
is "$(show '.survey_progress | group_by(.depth) | map(map(.due_count) | add) | unique | length')" 1 "townships and villages add up to the county"

send survey.round area/610999101201 '{"percent":100,"until":"2026-03-20"}'
like "$(event undo survey.round area/610999101201 null ',"reverses":"e'$sent'"' | publish)" "cannot be taken back" \
    "an unwelcome round cannot be reversed"

# ---- a round that was started by mistake ---------------------------------------------------------

round=610999101201-2026-03-07
like "$(shouwang survey start 大溪镇 --end 2>&1)" "no round" "only the round's own area ends it"
shouwang survey start 610999101201 --end --until 2026-03-15 >/dev/null 2>&1
is "$? $(show .until)" "2 2026-03-20" "asking for another last day does not end it today"
like "$(shouwang survey start 610999101201 --end 2>&1)" $round "a round can be ended early"
is "$(show .until) $(items survey list | jq -s length)" "2026-03-07 3" "it stays listed, with today as its last day"
stop_daemon KILL
clock_at "2026-03-08 10:00"
start_daemon
log_in C1 13800138001
is "$(own_sample)" "" "its households leave the cadres' lists"
like "$(event late survey.round area/610999101201 '{"percent":100,"until":"2026-03-08","ends":true}' | publish)" "no round" \
    "it cannot be ended again"
round=610999101201-2026-03-08
shouwang survey start 610999101201 --until 2026-03-25 >/dev/null
is "$(show .until)" 2026-03-25 "the next round runs its full time"

is_due() { page_values C1 /h/H100422 .visit_form.requires_finding; }
becomes true "its households are due" is_due
clock_at "2026-03-08 10:10"
send visit.done household/H3 '{"needy":true}'
like "$(shouwang survey start 610999101201 --cancel 2>&1)" $round "a round can be cancelled"
stop_daemon KILL
start_daemon
log_in C1 13800138001
is "$(is_due)" false "that ends the visits at once"
is "$(show '.is_cancelled, .until, .survey_progress[0].needy_count')" "true 2026-03-08 1" "but hides no finding"
like "$(shouwang survey start 610999101201 2>&1)" tomorrow "the same area cannot be drawn again today"
like "$(shouwang survey start 大溪镇 2>&1)" 610999101000-2026-03-08 "the area that was meant can"
becomes true "and its round is not cancelled" is_due
done_testing
