#!/bin/bash
# Each count of `report overview` is the length of its list, for the county and for a township. The
# daemon's outlines give the same reports as reading the database anew, whatever has happened.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
clock_at "2026-03-04 10:00"
start_daemon || exit 1
overview() { shouwang report overview --format json "${@:2}" | jq -c "$1"; }
is "$(overview '[.open_count, .place_overviews, .sending.name, (.weeks | map(.alert_count) | .[10:])]')" \
    '[0,[],"no_gateway",[null,0]]' "an empty county has no cases, and knows nothing of earlier weeks"

act() { shouwang case act "$1" "$3" --by "$2" "${@:4}" >>"$work/acts.log" 2>&1 || ok 1 "$*"; }
go_to() { clock_at "$1 10:00" && wait_for shouwang clock confirm --yes >>"$work/acts.log" 2>&1; }
fills() { grep -c 'the reports have read the stored steps' "$work/daemon.log"; }
two_townships
act 100 C1 acknowledged
becomes 1 "the daemon reads the steps by itself" fills

# The cache now lacks what follows, which each report has to add.
go_to 2026-03-17
{
    event a registry.household household/H3 '{"area":"610999101201","kind":"edge","members_n":2,"income_12m":30000}'
    event b registry.household household/H4 '{"area":"610999101201","kind":"edge","members_n":2,"income_12m":30000}'
    event c medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":25000}'
} | shouwang event publish - >>"$work/acts.log" 2>&1
house_lost H3
house_lost H4
act 100 C1 needs_help
act 104 C2 not_true --reason 重复
act 104 C3 not_true --reason 重复
log_in C3 13800138003
log_in C4 13800138004

# Prints the filters of each list that the page links to, and the count that the page shows.
counts() {
    page "$1" /api/v1/report/overview | sed 's/ status=200$//' | jq -r '
        def backlog(at): "\(at) \(.open_count)", "\(at)level=red \(.highest_count)",
            "\(at)only=unacknowledged \(.unacknowledged_count)", "\(at)only=late \(.late_count)",
            "\(at)only=late&level=red \(.late_highest_count)";
        backlog("?"), "?only=held \(.held_count)", (.open_by_level[] | "?level=\(.level.name) \(.count)"),
        (.place_overviews[] | backlog("?area=\(.code)&")),
        (.weeks[] | select(.alert_count) | "?week=\(.since) \(.alert_count)",
            "?week=\(.since)&figure=true \(.true_count)", "?week=\(.since)&figure=denied \(.denied_count)")'
}
listed() {
    counts "$1" | while read -r filters _; do
        echo "$filters $(page_values "$1" "/api/v1/case/list$filters" '.items | length')"
    done
}
is "$(listed C4)" "$(counts C4)" "the county's officer finds as many rows as each count says"
is "$(listed C3)" "$(counts C3)" "and so does a township's"
is "$(overview '.weeks[8:] | map([.since, .alert_count, .true_count, .denied_count])')" \
    '[["2026-02-23",null,null,null],["2026-03-02",2,0,0],["2026-03-09",0,0,0],["2026-03-16",3,1,1]]' \
    "alerts and findings count in their weeks"
is "$(overview '[.unacknowledged_count, .late_highest_count]')" "[2,1]" "an answer ends the wait for an acknowledgement"
places='.place_overviews | map([.name, .unacknowledged_count, .late_count, .cadre.name, .phone])'
is "$(overview "$places")" '[["远山镇",1,1,null,null],["大溪镇",1,0,"周专干","13800138003"]]' \
    "the township that needs a call comes first"
is "$(page_values C3 /api/v1/report/overview '.unacknowledged_count, .place_overviews[].cadre.name, .dead_letter_count')" \
    "1 赵队长 null" "a township's officer sees the township and its villages"
like "$(page C3 '/api/v1/report/overview?area=610999102000')" "status=40" "and no other township"
is "$(overview '.feed_summaries | map(select(.heard_on) | [.feed, .heard_on, .state.name] | join(" ")) | .[0]')" \
    '"医保局 2026-03-17 reports"' "a department's last report is shown"
feed_states() { overview '[.feed_summaries[] | select(.heard_on | not) | [.feed, .state.name == "overdue"]]'; }
is "$(feed_states)" "$(items feed list | jq -sc 'map(select((.heard_on | not) and .period_days > 0) | [.feed, .is_stale])')" \
    "one that has never reported is overdue when the list of feeds says so"
trail() { shouwang audit list --format json --limit 100 "$@" | jq -c '[.items[].seq]'; }
of_day() { db "select seq from audit_record where at / 1000000 - $(date -d "$1 00:00 +0800" +%s) between 0 and 86399
    and kind = 'changed' order by seq desc" | jq -sc .; }
for day in 2026-03-03 2026-03-04 2026-03-05 2026-03-17; do
    is "$(trail changed --from $day --to $day)" "$(of_day $day)" "the audit of $day has that day's records"
done
is "$(trail changed --from 1970-01-01 --to 2199-12-31)" "$(trail changed)" "and the widest period has all"
becomes 4 "the audit has one record for each caller and hour" \
    db "select count(*) from audit_record where kind = 'viewed' and subject = 'list/overview'"
like "$(shouwang case list --figure true 2>&1)" "--week" "a finding is listed only by week"

reports() {
    for by in month rule level role village; do shouwang report stats --group-by $by --format json; done
    shouwang report month 2026-03 --format csv
    overview 'del(.at, .sending, .feed_summaries)'
}
same_as_anew() {
    local cached
    cached=$(reports)
    stop_daemon
    is "$cached" "$(reports)" "$1"
    start_daemon
}
same_as_anew "the cache and the steps after it give the reports of the whole database"
becomes 2 "a restart reads the steps again" fills
shouwang household erase H200421 --by 吴专干 --reason 本人申请 --yes >>"$work/acts.log" 2>&1
same_as_anew "an erasure, which closes a case without a step, changes them at once"

# The county went live on 4 March, and this department reports every 35 days.
state_of() { overview ".feed_summaries[] | select(.feed == \"$1\") | .state.name"; }
go_to 2026-04-08
is "$(state_of 民政局)" '"awaited"' "a department's first report is awaited for one period"
go_to 2026-04-09
is "$(state_of 民政局)" '"overdue"' "and is then overdue"
done_testing
