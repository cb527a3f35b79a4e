#!/bin/bash
# Tests lib.sh itself: a job that is killed before it has begun must not clean up after the test.
. "$(dirname "$0")/../lib.sh"

for _ in {1..200}; do
    true &
    kill $!
    wait $!
done 2>/dev/null
test -d "$work"
ok $? "the test's folder outlives jobs that are killed at once"
done_testing
