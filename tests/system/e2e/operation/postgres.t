#!/bin/bash
# Plays ten scenarios on PostgreSQL, against the same golden records as on SQLite.
# ../../postgres/scenarios.t plays all of them.
. "$(dirname "$0")/../lib.sh"

start_postgres
cd "$top" || exit
for name in alerts/bill_to_alert_and_reply casework/case_from_start_to_end \
    delivery/delivery_status privacy/erasure_on_request privacy/erased_in_replies \
    privacy/expired_events_purged feeds/refused_inputs casework/task_done rules/rule_rollback \
    alerts/whole_characters; do
    TEST_POSTGRES=$pg RESTART_EVERY=0 run_test "tests/scenario/$name.scn"
done
becomes t "they ran on the server" postgres sql -c \
    "SELECT tup_inserted > 0 AND xact_commit > 500 FROM pg_stat_database WHERE datname = 'shouwang'"
done_testing
