#!/bin/bash
# The manual's rule for a round of visits puts its families on the task lists and in the weekly text.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

start_sink
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
(umask 077 && echo pw >"$work/password")
pages_config
{
    echo rules:
    sed -n '/^  - rule: local_round$/,/^    message:/p' "$top/daemon/doc/manual/rules/examples.md"
} >"$work/rules/local.yaml"
clock_at "2027-04-30 10:00"
start_daemon || exit 1
two_townships
publish() { event "$@" | shouwang event publish - 2>>"$work/publish.log"; }
for id in N1 N2 N3; do
    publish "new-$id" registry.household "household/$id" \
        '{"area":"610999101201","name":"周九","kind":"none","members_n":1,"income_12m":50000}'
done
# An earlier visit does not count. It shows that visits are being reported, for which the rule waits.
publish earlier visit.done household/N1 '{}'
go_to() { clock_at "$1" && wait_for shouwang clock confirm --yes; }
listed() { items task list --rule 集中排查 | jq -r .household.id | grep -v '^H1' | xargs; }
on_phone() { page_values C2 /my '(.tasks[], .folded_tasks[]) | select(.rule.name == "local_round") | .household.id | select(startswith("N"))'; }
is "$(listed)" "" "nobody is listed before the first day"

go_to "2027-05-01 10:00"
becomes "N1 N2 N3" "then the families of the township are, and no others" listed
go_to "2027-05-06 10:00"
is_named() { texts_to 2 | grep -q '本周走访：[^"]*李四（集中排查）[^"]*周九'; }
wait_for in_time is_named
ok $? "the weekly text names them"
log_in C2 13800138002
is "$(on_phone)" "N1 N2 N3" "the team has them on its phone"

page C2 /h/N1 needy=false >/dev/null
page C2 /h/N2 needy=true >/dev/null
like "$(page C2 /h/N3 needy=unreached)" status=200 "the visitor can say that nobody was at home"
like "$(page C2 /h/N3 'needy=unreached&measure=临时救助')" status=422 "and then nobody was helped"
is "$(listed)/$(on_phone)" N3/N3 "a visit closes the task, but a call at an empty house does not"
is "$(shouwang household show N2 --format json | jq -r '.recent_cases[].state.name')" visited "need opens a case"

go_to "2027-06-01 10:00"
becomes "" "the remaining task ends with the round" listed
done_testing
