#!/bin/bash
# Plays every scenario on PostgreSQL, against the same golden records as on SQLite.
. "$(dirname "$0")/../e2e/lib.sh"

start_postgres
cd "$top" || exit
export TEST_POSTGRES=$pg RESTART_EVERY=${RESTART_EVERY:-0}
for test in tests/scenario/*/*.scn; do run_test "$test"; done
done_testing
