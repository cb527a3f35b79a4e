#!/bin/bash
# A small version of `make worth`: the daemon runs through a year of a simulated county, with
# informants like those of the field studies. With fewer than twenty families in need, each is worth
# five percentage points, so only a collapse of the figures is noticed here.
. "$(dirname "$0")/../lib.sh"

export HOUSEHOLDS=3000 SEEDS=11 JOBS=1
PARTS=nothing "$top/tests/measure/worth/years" "$build" ablation >"$work/year.log" 2>&1
ok $? "a backtest of the year reproduces the recorded rises of levels"
sed 's/^/# /' "$work/year.log"
awk '$1 == "reported" { getline; good = $1 >= 10 && $2 >= 70 && $4 <= 28 && $6 <= 32 && $7 >= 90 } END { exit !good }' "$work/year.log"
ok $? "families in need are reached in time or head their village's list, and visits and texts do not run away"
awk '{ visits[$1] = $2; reached[$1] = $3 }
     function is_beaten(method) { return (visits[method] / visits[us] - 1) ^ 2 < 0.02 ^ 2 && reached[method] < reached[us] }
     END { us = "alerts+list"; exit !(visits[us] > visits["alerts"] && is_beaten("random") && is_beaten("lowest-income")) }' "$work/year.log"
ok $? "the list is worked, and the same number of visits by lot or by income reaches fewer families"
done_testing
