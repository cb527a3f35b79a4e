#!/bin/bash
# A new county's reports use the register's dates, and know nothing of the work before go-live.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
clock_at "2026-11-10 10:00"
start_daemon
state() { # state DAY HOUSEHOLD FACTS
    event "$1-$2" registry.household "household/$2" "{\"area\":\"610999101201\",\"members_n\":2,$3}" \
        ",\"time\":\"$1T09:00:00+08:00\""
}
left='"monitored":false,"risk_cleared":"2026-04-20"'
shouwang event import --backfill --as-of 2025-05-01 "$work/county"
{
    for n in 1 2 3 4 5 6 7; do
        state 2025-06-01 "E$n" '"monitored":true,"monitored_since":"2025-06-01","transfers_12m":2000,"income_12m":'$((n * 2000))
    done
    for n in 1 2 3 4 5 6; do state 2026-04-20 "E$n" "$left,\"transfers_12m\":4000,\"income_12m\":$((n * n * 2000))"; done
    state 2026-04-20 E7 "$left"
    state 2026-10-20 E1 '"income_12m":30000'
    event lost house.lost household/H100421 '{"cause":"flood","damage":"collapsed"}' ',"time":"2026-10-21T09:00:00+08:00"'
} | shouwang event publish --backfill -
shouwang event end-backfill --yes
{
    state 2026-11-10 H1 '"kind":"edge","monitored":true,"monitored_since":"2026-08-05"'
    state 2026-11-10 H2 '"monitored":false,"monitored_since":"2024-01-01","risk_cleared":"2026-09-15"'
    state 2026-11-10 H3 '"monitored":true'
} | shouwang event publish -

rows() { shouwang report month "${3:-2026-11}" --format json | jq -c "[.tables.$1.report_rows[] | $2]"; } # rows TABLE FILTER [MONTH]
is "$(rows months .by_figure.monitored)" "[8,8,8,8,1,1,1,1,2,1,1,2]" "the dates count, also before the import"
is "$(rows months .by_figure.entered)" "[0,0,0,0,0,0,0,0,1,0,0,0]" "for entries"
is "$(rows months .by_figure.cleared)" "[0,0,0,0,7,0,0,0,0,1,0,0]" "and for exits"
is "$(rows categories .name 2026-09)" '["边缘易致贫户","合计"]' "with the kind that was imported"
like "$(rows summary .text)" "日期不全的1户" "a household without a date is mentioned"
is "$(rows periods '.by_figure | [.alerts, .cleared]')" "[[0,0],[null,0],[0,8]]" "work counts from go-live"
like "$(rows periods .name)" "自11月启用起" "as the year's row says"
is "$(rows funnel .by_figure 2026-10)" "[{}]" "an earlier month has no funnel"
like "$(rows summary .text 2026-10)" "还没有启用" "and says why"
is "$(control http://localhost/api/v1/screen/show | jq -c '.area_progress[0].trends | map(length)')" "[1,1,1]" "the wall's charts begin with go-live"
is "$(rows income_follow_up '[.by_figure[]]')" "[[12500,10500,3500,2500,6,2,6],[1,6,0],[0,0,0]]" \
    "incomes are compared for the same households, if there are enough"
stop_daemon
clock_at "2026-11-11 10:00"
is "$(rows periods .by_figure.alerts)" "[0,null,0]" "the day of go-live is known without the daemon"

start_daemon || exit 1
clock_at "2026-12-08 10:00"
shouwang clock confirm --yes >>"$work/clock.log" 2>&1
{
    for n in 4 5 6; do state 2026-12-07 "H$n" '"monitored":true,"monitored_since":"2026-12-03"'; done
    state 2026-12-07 H1 '"monitored":false,"risk_cleared":"2026-12-04"'
    state 2026-12-07 H3 '"monitored":false'
} | shouwang event publish -
like "$(rows summary .text 2026-12)" "新纳入监测3户，风险消除1户，销户、补登等名册变动减少1户，比上月净增1户" "the changes add up"
done_testing
