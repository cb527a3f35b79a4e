#!/bin/bash
# A small version of `make worth`: the daemon runs through a year of a simulated county. With only
# three dozen families in need, each is worth three percentage points, so the goals are lowered by
# that noise.
. "$(dirname "$0")/lib.sh"

export HOUSEHOLDS=4000 SEEDS=11 COUNTIES=ledger NEED=life JOBS=1
GOALS="88 6.5 9" "$top/tests/worth/years" "$build" check >"$work/year.log" 2>&1
ok $? "families in need are reached in time, with few visits and texts"
sed 's/^/# /' "$work/year.log"
HOUSEHOLDS=2000 "$top/tests/worth/years" "$build" upgrade >"$work/upgrade.log" 2>&1
ok $? "a county that takes these rules for its old ones gets no flood, and its cases go on"
sed 's/^/# /' "$work/upgrade.log"
done_testing
