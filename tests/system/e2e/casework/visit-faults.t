#!/bin/bash
# A visit's faults are named by field. A form that a phone has stored counts without those fields,
# and can be completed later.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
clock_at "2026-03-05 10:00"
start_daemon || exit 1
two_townships
log_in C1 13800138001
log_in C4 13800138004
{
    event size registry.household household/H100422 '{"members_n":3,"income_12m":45000}'
    for n in 1 2 3; do event "p$n" registry.person "person/Q$n" '{"household":"H100422","name":"李'$n'"}'; done
} | shouwang event publish - 2>>"$work/publish.log"
outcome() { sed 's/ status=/ /' | jq -rs '[.[1], .[0].faults[]?.field] | join(" ")'; }
sent() { page C1 /h/H100422 "$1" | outcome; }
stored() { page C1 "/h/$1" "opened=2026-03-01&age=3600&$2" | outcome; }
by_api() {
    curl -s -w ' status=%{http_code}' -b "$work/C4.cookies" -H "X-CSRF-Token: $(cat "$work/C4.token")" \
        -d '{"household":"H100422"'"$1"'}' "$pages/api/v1/household/visit" | outcome
}
shown() { shouwang household show "$1" --format json | jq -c "$2"; }
visits='[.other_events[] | select(.event_type.name == "visit.done")] | length'

is "$(sent note=) $(by_api '')" "422 422" "an empty form is refused"
is "$(sent 'needy=unreached&income=90000')" "422 income" "nobody at home gives no income"
is "$(by_api ',"needy":"unreached","facts":"income_12m=90000"')" "422 income" "not as a fact either"
is "$(sent 'income=8000&fact.transfers_12m=9000')" "422 fact.transfers_12m income" "subsidies do not exceed the income"
is "$(by_api ',"facts":"transfers_12m=46000"')" "422 fact.transfers_12m income" "nor the one on record, which is asked for"
is "$(sent members=2) $(by_api ',"members":2')" "422 members 422 members" "a size below the listed members is refused"
is "$(sent 'needy=true&phone=1390013900&spent=1.5&amount=5')" "422 phone amount spent" "all faults are named at once"
is "$(shown H100422 "$visits")" 0 "none of these was a visit"

clock_at "2026-03-05 12:00"
log_in C1 13800138001
form='entry=a&needy=true&income=21000&spent=700&fact.land_mu=-3'
for attempt in first second; do
    is "$(stored H100422 "$form&phone=1390013900")" "200 phone fact.land_mu" "the $attempt attempt to send a stored form names its faults"
done
is "$(shown H100422 "[($visits), .means.yearly_income, .case > 0]")" "[1,21000,true]" "its visit, income and finding count once"
is "$(stored H100422 "${form/-3/3}&phone=13900139000&amends=1")" 200 "it is completed"
is "$(shown H100422 "[($visits), .visit_form.confirmed_phone, ([.other_events[] | select(.event_type.name == \"spend.record\")] | length), .forwarded_visits]")" \
    '[1,"13900139000",1,[]]' "without a second visit or spending"
stored H100422 "entry=b&needy=true&income=21000&spent=700" >/dev/null
is "$(shown H100422 "$visits")" 2 "another entry with the same content is another visit"

# 4.0 pages sent no `entry`.
measure=$(page_values C1 /h/H100421 '[.visit_form.measure_choices[] | select(.needs_reason)][0].label')
old="once=2026-03-05&seen=3&revision=0&case=100&verdict=needs_help&measure=$measure&amount=300&opened=2026-03-05&age=5"
is "$(page C1 /h/H100421 "$old&note=" | outcome)" "200 note" "a measure that needs a reason waits for it"
is "$(shouwang case show 100 --format json | jq -r .state.name)" visited "but its finding counts"
is "$(page C1 /h/H100421 "$old&note=孩子要转学&amends=1" | outcome)" 200 "the reason follows"
is "$(shouwang case show 100 --format json | jq -r .state.name) $(shown H100421 "$visits")" "helping 1" "and then the measure counts"
done_testing
