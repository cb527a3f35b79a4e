#!/bin/bash
# An evacuation on the phone's page, in a county that has kept the rule folder of release 4.0.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"

pages_config
rm -r "$work/rules" && tar -xf "$top/tests/data/releases/4.0/rules.tar.xz" -C "$work"
clock_at "2026-12-19 23:00"
start_daemon || exit 1
small_county
shouwang event import "$work/county" >/dev/null 2>&1
{
    event site registry.household household/H100421 '{"hazard_site":true}'
    event slide hazard.warning area/610999101000 '{"kind":"slide","level":"red","until":"2026-12-20","hour":6}'
} | shouwang event publish - >/dev/null 2>&1
log_in C1 13800138001
shown() { shouwang case show 100 --format json | jq -r "$1"; }
html() { curl -s -b "$work/C1.cookies" "$pages/c/100"; }

is "$(shown '.due[:16]')" 2026-12-20T00:00 "it is due in an hour"
like "$(html)" "请马上去转移这户，灾害预警到12月20日6:00" "the page says to go now, and until when"
is "$(page_values C1 /c/100 '.acts[] | select(.is_primary) | .label, .act')" "已转移 helped" "its main button is 'moved'"
page C1 /c/100 act=unreached >/dev/null
html >/dev/null
is "$(shown .is_unacknowledged)" true "the ladder goes on when nobody was met, although the page is open"
page C1 /c/100 act=helped >/dev/null
is "$(shown .is_unacknowledged)" false "'moved' stops it"
like "$(html)" "已转移，预警结束以前不要回家" "and the page asks for nothing more"

stop_daemon KILL
clock_at "2026-12-20 06:01"
start_daemon
becomes closed "the case ends with its warning" shown .state.name
done_testing
