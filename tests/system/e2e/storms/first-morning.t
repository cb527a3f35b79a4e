#!/bin/bash
# Tests the first morning after a year's backfill. The open cases are one storm, and
# each township gets its share of them before anybody is reminded.
. "$(dirname "$0")/../lib.sh"

big_county 6000
start_daemon
first=$(jq -r .history.first_day "$work/county/expected.json")
shouwang event import --backfill --as-of "$first" "$work/county"
shouwang event publish --backfill --quiet "$work/county/history.jsonl"
shouwang event end-backfill --yes >/dev/null 2>&1
ok $? "the backfill was loaded"
open=$(status_of .county.open_case_count)
echo "# ""$open cases are open"
test "$open" -gt 20
ok $? "and left cases open"
has_begun() { [ "$(db "select count(*) from step where text like '%轮到这一户%'")" -gt 0 ]; }
wait_for has_begun
is "$(items storm list | wc -l) $(status_of .county.storm_count)" "1 1" "they are one storm"
like "$(shouwang status)" "wait for their turn" "which the status shows"
is "$(db "select max(n) from (select count(*) as n from step join cases using (number)
          where text like '%轮到这一户%' group by substr(area, 1, 9))")" 10 "of which a township gets ten a day"
shouwang event publish --quiet "$work/county/live.jsonl"
all_sent() { [ "$(db "select count(*) from message where state <> 2")" = 0 ]; }
wait_for all_sent
ok $? "the day's texts are out"
texts="select receiver, kind, body from message where gateway = 'sms'"
is "$(db "select count(*) from ($texts) where kind in ('remind', 'escalate')")" 0 "nobody is reminded on the first day"
is "$(db "select count(*) > 20 from ($texts) where kind = 'alert'")" 1 "people are alerted to what is theirs"
most=$(db "select max(n) from (select count(*) as n from ($texts) where body not like '%红色%' group by receiver)")
echo "# ""$most texts to one phone at most"
test "$most" -le 8
ok $? "no phone gets more than eight beside what is red"
done_testing
