#!/bin/bash
# Plays every scenario on PostgreSQL, against the same golden records as on SQLite. With
# SCENARIO_EVERY=N it plays only every Nth, but all of the subjects that depend on the database.
. "$(dirname "$0")/../e2e/lib.sh"

start_postgres
cd "$top" || exit
export TEST_POSTGRES=$pg RESTART_EVERY=${RESTART_EVERY:-0}
n=0
for test in tests/scenario/*/*.scn; do
    if [[ $test =~ /(operation|privacy|reports)/ ]] || ((n++ % ${SCENARIO_EVERY:-1} == 0)); then
        run_test "$test"
    fi
done
done_testing
