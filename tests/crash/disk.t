#!/bin/sh
# Like kill.t, but on a disk that sometimes fills up or fails to sync or write.
build=${SHOUWANG_BUILD:-build}
exec "$build/tests/crash/kill" "$build" "${KILLS:-8}" "${EVENTS:-1600}" faults
