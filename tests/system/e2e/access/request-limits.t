#!/bin/bash
# One person or one file cannot occupy the service: requests are limited for each person, a repeated
# answer counts once, and many bills of one household are evaluated together.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"

pages_config "requests_per_minute: 60"
start_daemon
pages_county
log_in C1 13800138001
log_in C2 13800138002
steps() { db "select count(*) from step where number = 100 and actor = '$1'"; }

stale() { page C1 /c/100 "act=acknowledged&if_state=visited&seen=$1"; }
like "$(stale 300)" "未受理" "a refused answer says why"
like "$(stale 300)" "未受理" "also when it is sent again"
is "$(steps C1)" 1 "which leaves no further step"

# A POST counts as five requests, so a minute allows twelve.
for ((seen = 400; seen < 460; seen++)); do
    answer=$(stale "$seen")
    [[ $answer == *"status=429" ]] && break
done
like "$answer" "太频繁" "too many requests of one person are turned away, with a reason"
is "$(steps C1)" $((1 + seen - 400)) "a request that was turned away changes nothing"
like "$(page C2 /c/100 act=acknowledged)" "status=200" "others are not affected"
can_read() { [[ $(page C1 /my) == *"status=200" ]]; }
wait_for can_read
ok $? "the allowance comes back"

for i in $(seq 500); do
    event "b$i" medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":100}'
done >"$work/bills"
read -r before commits <<<"$(status_of '"\(.county.evaluation_count) \(.store.commit_count)"')"
shouwang event publish "$work/bills" >/dev/null 2>&1
evaluations=$(($(status_of .county.evaluation_count) - before))
commits=$(($(status_of .store.commit_count) - commits))
echo "# $evaluations evaluations in $commits commits"
# A short history is evaluated after each bill, and a long one at most three times in each commit.
# The number of commits depends on the machine's speed.
[ "$evaluations" -gt 0 ] && [ "$evaluations" -le $((30 + 3 * commits)) ]
ok $? "500 bills of one household are not evaluated one by one"
is "$(db "select count(*) from cases where household = 'H100422'")" 1 "their case is there when they are acknowledged"
shouwang db verify >/dev/null 2>"$work/said-by-verify"
is "$? $(cat "$work/said-by-verify")" "0 " "the database is intact"
done_testing
