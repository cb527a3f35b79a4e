#!/bin/bash
# The rule form offers the records and fields that the county has received, also after a restart and
# after a new schema has renumbered them.
# shellcheck source=tests/system/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"

write_config
small_county
start_daemon || exit 1
shouwang event import "$work/county" >/dev/null 2>&1
publish() { event "$@" | shouwang event publish - 2>/dev/null; }
offered() {
    shouwang tuning choices --format json |
        jq -r '.form_choices[] | [.record_name // empty, .name] | join(":")' |
        grep -xE 'hh.members_n|edu.fee|power.cutoff|power.cutoff:sum\.[a-z]+' | sort | xargs
}
declare_type() {
    echo "events: {power.cutoff: {label: 停电, bad_news: true, fields: {$1}}}" >"$work/rules/local.yaml"
    shouwang rules reload >/dev/null
}

is "$(offered)" hh.members_n "at first only the register's facts"
declare_type 'owed: {type: money, optional: true}'
publish fee edu.fee household/H100421 '{"person":"P1","self_paid":100}'
publish cut power.cutoff household/H100421 '{"owed":150}'
all="edu.fee hh.members_n power.cutoff power.cutoff:sum.owed"
is "$(offered)" "$all" "a record is offered as soon as one arrives"
declare_type 'fine: {type: money, optional: true}, owed: {type: money, optional: true}'
is "$(offered)" "$all" "a new field is not, although it takes an old one's place"
stop_daemon
start_daemon || exit 1
is "$(offered)" "$all" "a restart changes nothing"
done_testing
