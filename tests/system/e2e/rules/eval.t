#!/bin/bash
# `rules eval` takes the language of the rule files, and needs no daemon.
# shellcheck source=tests/system/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
write_config

value() { shouwang rules eval -- "$1" 2>&1; }
is "$(value '20000 / 4 < 8700')" true "the manual's example"
is "$(value '0.5 * 3')" 1.5 "whole numbers and fractions mix"
is "$(value '0.5 / 100')" 0.005 "and are not rounded"
is "$(value 'days(3)')" 3 "days"
is "$(value 'date("2024-09-01") + days(90)')" 2024-11-30 "dates"
is "$(value 'math.greatest(0.5, 2)')" 2 "functions"
is "$(value 'date(timestamp("2024-01-01T20:00:00Z"))')" 2024-01-02 "in the county's time zone"
is "$(value today)" 2026-12-15 "today"
is "$(value 'years_since(date("1966-12-15"))')" 60 "and an age"
like "$(value 'hh.members_n > 1')" "shouwang rules test" "a household needs a test"
done_testing
