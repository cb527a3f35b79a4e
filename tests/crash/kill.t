#!/bin/sh
# 20 kills during 4000 events (`make soak`: 200, 20 000): no acknowledged event is lost, and cases and
# messages are those of an undisturbed run.
build=${SHOUWANG_BUILD:-build}
exec "$build/tests/crash/kill" "$build" "${KILLS:-20}" "${EVENTS:-4000}"
