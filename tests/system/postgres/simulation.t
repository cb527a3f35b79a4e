#!/bin/bash
# Runs the simulation on PostgreSQL, and the end-to-end tests that do not touch the database's file.
. "$(dirname "$0")/../e2e/lib.sh"

start_postgres
cd "$top" || exit
export TEST_POSTGRES=$pg
for name in rules/settings feeds/refused-rows reports/office-reports delivery/message-queue access/tokens; do
    run_test "tests/system/e2e/$name.t"
done
run_test "$build/tests/simulation/simulate"
done_testing
