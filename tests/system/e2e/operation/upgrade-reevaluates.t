#!/bin/bash
# Upgrades a county to a program that evaluates differently. Case numbers, people, deadlines and
# notifications must be preserved. Differences appear as new steps dated today, and are held if
# there are unusually many. The older program is refused from then on. The Makefile builds the newer
# program by changing two lines of this one.
. "$(dirname "$0")/../lib.sh"
use_overlay # messages must go out at once, at any hour

start_sink
echo pw >"$work/password"
chmod 600 "$work/password"
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}
  team: {profile: standard-webhooks, params: {url: \"http://127.0.0.1:$sink_port/ok\"}, secrets: {secret: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw}}"
write_config
echo 'storm: {factor: 2, least: 3, days: 28, local: 0.8}' >>"$work/rules/system/messages.yaml"
# The newer program doubles the points, so the levels must depend on them.
cat >"$work/rules/points.yaml" <<END
rules:
  - {rule: points_yellow, label: 满8分, category: income, level: yellow, when: score() >= 8}
  - {rule: points_orange, label: 满24分, category: income, level: orange, when: score() >= 24}
  - {rule: points_red, label: 满72分, category: income, level: red, when: score() >= 72}
END
# The county's own tests would fail with the newer program.
perl -ni -e '$test = /^ *tests:/ if /^ {0,4}\S/; print unless $test' "$work/rules"/*.yaml

program() { daemon=$build/$1; } # program FILE: selects the daemon to start next
later() { # later DAYS: sets the clock that many days after the last day of the county
    clock $((off + 86400 * $1)) # also affects a running daemon
    today=$(county_date +%F -d "$((off + 86400 * $1)) seconds")
}
keep() { rm -rf "$work/$1" && cp -r "$work/data" "$work/$1"; } # keep NAME: saves the data
back() { rm -rf "$work/data" && cp -r "$work/$1" "$work/data"; }
ask() { sql read "$work/$1/shouwang.db" "$2"; } # ask NAME SQL: queries saved data
evaluated() { [ "$(db "select version like '% 9.%' and upgrade_day is null and not rules_changed from county")" = 1 ]; }
passed() { # checks that the engine has caught up with today
    [ "$(status_of .county.is_evaluating) $(db "select today = julianday('$today') - 2440587.5 and not outage from county")" = "false 1" ]
}
same="number, household, area, state, outcome, owner, opened"
statuses="select id, state, status from message order by id"

# ---- a county with a history, a live day and some replies ----------------------------------------

off=$(($(date -d "2026-11-21 10:00 +0800" +%s) - $(date +%s)))
later 0
program shouwangd
"$build/tests/data/county/county" --seed 11 --households 300 --days 300 --start "$today" "$work/county" >/dev/null
phone_of() { awk -F, -v cadre="$1" '$1 == cadre {print $3}' "$work/county/cadres.csv"; }
start_daemon
{
    shouwang event import --backfill --as-of "$(date -d "$today -301 days" +%F)" "$work/county"
    shouwang event publish --backfill "$work/county/history.jsonl"
    shouwang event end-backfill --yes
    shouwang storm release 1 --by 县里 --reason 上线
    shouwang event publish "$work/county/live.jsonl"
} >"$work/publish.log" 2>&1
db "select number, owner from cases where state = 'open' order by number desc limit 4" |
    while IFS='|' read -r number owner; do
        call_in mo "id=r$number&from=$(phone_of "$owner")&text=$number%20$((number % 4 + 1))%20%E5%B7%B2%E7%9C%8B"
    done
becomes 0 "all messages of the first program are sent" db "select count(*) from message where state <> 2"
stop_daemon
new="select number, kind, text from step where id > $(db "select max(id) from step") and kind <> 'receipt' order by 1, 2, 3"
keep ordinary
last=$(ask ordinary "select max(number) from cases")
pos=$(ask ordinary "select pos from service")
days="select distinct date(at / 1000000, 'unixepoch', '+8 hours'), text like '%程序升级后重新研判%' from step
    where seq > $pos and kind in ('raised', 'risen')"

# ---- the effects of the upgrade ------------------------------------------------------------------

program tests/system/e2e/other/shouwangd
start_daemon
wait_for evaluated
ok $? "another program re-evaluates every household"
is "$(db "select $same from cases where number <= $last")" "$(ask ordinary "select $same from cases")" \
    "each case keeps its number, household, state, outcome and owner"
is "$(db "attach '$work/ordinary/shouwang.db' as was;
    select count(*) from cases c join was.cases w using (number) where (c.due, c.level) is not (w.due, w.level)
    and number not in (select number from step where seq > $pos and kind = 'risen')")" 0 \
    "no deadline and no level moves without a step"
[ "$(db "select count(*) from cases where number > $last")" -gt 10 ]
ok $? "new ones come behind them"
is "$(db "$days")" "$today|1" "what is new is of today and says why"
is "$(db "select distinct level from message join cases using (number)
    where message.id > $(ask ordinary "select max(id) from message")")" red "more than usual is held: only red alerts are sent"
becomes 0 "and they leave at once" db "select count(*) from message where state <> 2"
held=$(db "select count(distinct number) from notice where waits = 'storm'")
db "$new" >"$work/new"
stop_daemon
keep evaluated

# ---- the same result without a snapshot and after power cuts -------------------------------------

back ordinary
rm "$work/data/shouwang.snapshot"
start_daemon
wait_for evaluated
is "$(db "$new" | diff - "$work/new")" "" "the same without the snapshot that the one before it left"
stop_daemon

is_cut_or_evaluated() { has_ended "$daemon_pid" || evaluated; }
for changes in 150 100 200 250 300; do # disk operations before the power fails
    back ordinary
    SW_FAULT=cut:$changes start_daemon
    wait_for is_cut_or_evaluated
    has_ended "$daemon_pid" || stop_daemon KILL
    half=$(db "select count(*) from step, county where seq > $pos and rules_changed")
    [ "$half" -gt 0 ] && break
done
[ "$half" -gt 0 ]
ok $? "cut off when some are evaluated and some are not"
start_daemon
wait_for evaluated
is "$(db "$new" | diff - "$work/new")" "" "it goes on, to the same end"
stop_daemon

back ordinary
later 3
sed -i 's/^storm: {factor: 2/storm: {factor: 3/' "$work/rules/system/messages.yaml"
start_daemon
wait_for evaluated
is "$(db "$days")" "$today|1" "after three days without power, and with other rules: what is new is of today"
[ "$(db "select count(distinct number) from notice where waits = 'storm'")" -gt 50 ]
ok $? "and held"
is "$(db "select max(n) from (select count(*) n from message where kind = 'remind' and id not in
    ($(ask ordinary "select group_concat(quote(id)) from message")) group by number, receiver)")" 1 \
    "of what they were to be reminded of in those days people hear once"
sent_since=$(db "$statuses")
stop_daemon KILL
rm -f "$work/data/shouwang.snapshot"
start_daemon
is "$(db "$statuses" | wc -l)" "$(echo "$sent_since" | wc -l)" "killed and begun again: nobody hears twice"
stop_daemon
later 0
sed -i 's/^storm: {factor: 3/storm: {factor: 2/' "$work/rules/system/messages.yaml"

# ---- casework continues --------------------------------------------------------------------------

back evaluated
start_daemon
set -- $(db "select number, owner from cases where state = 'open' and number <= $last limit 1" | tr '|' ' ')
call_in mo "id=after&from=$(phone_of "$2")&text=$1%202%20%E5%B7%B2%E7%9C%8B"
is "$(db "attach '$work/evaluated/shouwang.db' as was;
    select number, c.state from cases c join was.cases w using (number) where c.state <> w.state")" "$1|visited" \
    "an answer by number moves that case and no other"
later 1
wait_for passed
is "$(db "attach '$work/evaluated/shouwang.db' as was;
    select number from was.notice where waits = 'storm' and number not in (select number from notice where waits = 'storm')
    except select number from step where (kind = 'cause' or text like '%轮到这一户') and seq > (select pos from was.service)")" "" \
    "a day later all is held still that has had neither news nor its turn"
for storm in $(db "select number from storm where state = 'held'"); do
    shouwang storm release "$storm" --by 县里 --reason 核对过 >/dev/null
done
sent_since="from message where id not in ($(ask evaluated "select group_concat(quote(id)) from message"))"
is "$(db "attach '$work/evaluated/shouwang.db' as was; select count(distinct number) $sent_since
    and number in (select number from was.notice where waits = 'storm') and kind in ('alert', 'rise')")" "$held" \
    "held alerts are sent on release"
is "$(db "select number, kind, receiver $sent_since group by 1, 2, 3 having count(*) > 1")" "" "to each once"
stop_daemon
keep released

# ---- alternating between the two programs --------------------------------------------------------

program shouwangd
: >"$work/daemon.log"
timeout "$patience" "$daemon" --config "$SHOUWANG_CONFIG" 2>>"$work/daemon.log"
is $? 1 "the program before it is refused"
like "$(cat "$work/daemon.log")" "go on with that or a later one" "and says what to do"
is "$(sql dump "$work/data/shouwang.db" | diff - <(sql dump "$work/released/shouwang.db"))" "" "nothing in the database changes"
program tests/system/e2e/other/shouwangd
start_daemon
is "$(status_of .store.restored_at)" null "the later one goes on, and takes that for no restore"
is "$(db "select count(*) from cases")" "$(ask released "select count(*) from cases")" "with the same cases"
stop_daemon
done_testing
