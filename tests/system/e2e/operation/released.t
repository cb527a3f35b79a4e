#!/bin/bash
# Holds the two promises to the users of each release in tests/data/releases/: what they stored opens
# whole and goes on working, and what their programs and files rely on is still there.
# shellcheck source=/dev/null disable=SC2154,SC2034 # It shares its variables with lib.sh.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/released.sh"
. "$top/tests/system/e2e/released_checks.sh"

# Listing the interface takes seconds, so the list that is made in the first county serves for all.
check_interface() {
    [ -e interface.txt ] || { list_interface && cat new-columns.txt; } >interface.txt
    lacks_nothing "$("$top/tests/system/contract/interface.py" compare "$release/interface.txt" <interface.txt 2>&1)" \
        "every command, option, key, metric, column and field of the API is still there" \
        "These are gone or changed. To break one on purpose, delete its line from" \
        "${release#"$top/"}/interface.txt, and give the upgrade step in daemon/doc/manual/NEWS.md."
}

# An old database retains a column that only the code has lost, so the columns are read from a new one.
TEST_POSTGRES='' write_config
start_or_bail_out "a new county starts"
list_columns | sed 's/^/column /' >new-columns.txt
stop_daemon

start_sink
for folder in "$releases"/*/; do check_county "${folder%/}" sqlite check_interface; done
done_testing
