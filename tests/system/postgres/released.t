#!/bin/bash
# What each release in tests/data/releases/ stored on PostgreSQL opens whole, and goes on working.
# shellcheck source=/dev/null disable=SC2154 # It shares its variables with lib.sh.
. "$(dirname "$0")/../e2e/lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/released.sh"
. "$top/tests/system/e2e/released_checks.sh"

start_postgres
start_sink
for folder in "$releases"/*/; do check_county "${folder%/}" postgres; done
done_testing
