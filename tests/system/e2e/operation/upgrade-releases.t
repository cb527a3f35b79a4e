#!/bin/bash
# Upgrades the stored county of each release (../../releases/README.md) to this build. Its configuration
# and rules must be accepted unchanged, its decisions must survive, and its work must go on.
. "$(dirname "$0")/../lib.sh"
if [ $# -eq 0 ]; then
    for archive in "$top"/tests/system/releases/*.tar.zst; do
        "$0" "$archive" | sed -n '/^not ok\|^Bail out\|^#/s/^/# /p'
        ok "${PIPESTATUS[0]}" "$(basename "$archive")"
    done
    done_testing
    exit
fi
. "$top/tests/system/releases/county.sh"
archive=$1
is_release() { [[ $(basename "$archive") = "$1".* ]]; }

# To keep the archive small, its only copy of the database is in the backup.
unpack_county() {
    store=$work/data/shouwang.db
    tar -xm -I zstd --no-same-owner -C "$work" -f "$archive" && unpack "$work"/backups/*.age "$work/backup" &&
        cp "$work/backup/shouwang.db" "$store" || exit 1
    configure
}
unpack_county

works() { does "${@:2}"; ok $? "$1"; } # works NAME COMMAND…
declare -A decided=(
    [case]='.case, .household.id, .state.name, .level.name, .outcome.name, .owner.id, .opened_at, .due'
    [household]='.household.id, .head_name, .kind.name, .is_monitored, .facts.income_12m.amount'
    [message]='.id, .case, .phone, .text, .state.name, .status.name, .attempt_count'
    [review]='.review, .kind.name, .state.name, .by'
    [application]='.application, .state.name, .name, .phone'
    [silence]='.silence, .state.name, .household.id, .until, .reason'
    [staff]='.id, .name, .phone, .household_count'
    [token]='.name, .state.name, .until, .patterns'
    [audit]='.seq, .at, .by, .subject'
)
decisions() { jq -c "[${decided[$1]}]" | sort; } # decisions NOUN
lost() { comm -23 <(decisions "$1" <"$stored/$1.jsonl") <(rows_of "$1" | decisions "$1"); } # lost NOUN

# ---- the API -------------------------------------------------------------------------------------

losses() { "$top/tests/system/contract/losses" "$stored/openapi.json" /dev/stdin 2>&1; }
is "$(shouwang schema openapi | losses | grep -vEf <(grep '^[^#]' "$top/tests/system/releases/dropped"))" "" \
    "the API has lost only what ../../releases/dropped lists"
is "$(jq 'del(.paths["/api/v1/case/list"])
    | .paths["/api/v1/silence/add"].post |= (.["x-token"] = "never"
        | .requestBody.content[].schema.required += ["rule"]
        | .responses["200"].content[].schema |= (.required = [] | .properties.notes.items.type = "number"))
    | .components |= del(.schemas.Problem.properties.detail, .schemas.ProblemCode.enum[0])' "$stored/openapi.json" |
    losses | grep -c ^/)" 7 "that check notices seven planted losses"

# ---- the upgrade ---------------------------------------------------------------------------------

clock_at "2026-11-24 11:23"
works "the configuration is accepted" config check
start_daemon || exit 1
wait_for prints false status_of .county.is_evaluating
is "$(grep -c 'no longer accepted' "$work/daemon.log")" 0 "the whole log is accepted"
for noun in "${!decided[@]}"; do
    is "$(lost "$noun")" "" "$noun list is unchanged"
done
is "$(rows_of message | wc -l)" "$(wc -l <"$stored/message.jsonl")" "the upgrade notifies no one"
works "the rule folder passes its tests and is activated" rules reload
if is_release 1.0; then
    ignored() { shouwang rules check 2>&1 | grep -oP "\w+(?= is ignored and can be deleted: $1)" | sort -u | xargs; } # ignored REASON
    is "$(ignored '(?!.shouwang rules export texts)')" \
        "area_ask ask bundle busy close label last month moving_together names_in_sms policy questions scope weekly words" "each of its removed keys gets a warning"
    like "$(ignored '.shouwang rules export texts')" "alert application_closed" "and so does each old text"
    like "$(<"$work/daemon.log")" "/messages.yaml:15: alert is ignored" "which a start logs with its place"
fi
works "the head of a printed proof is still in the record" \
    db verify --head "$(sed -n 's/.*shouwang db verify --head //p' "$stored/proof.txt")"
is "$(curl -s -H "Authorization: Bearer $(jq -r .token "$stored/token.json")" \
    "http://127.0.0.1:$http_port/api/v1/case/list?level=red" | jq -c '[.items[].case] | sort')" \
    "[100,101,104]" "a token still works"

# ---- work goes on --------------------------------------------------------------------------------

alerts() { texts_to 1 | grep -oP '"text":.*?预警.*?编号\K\d+' | xargs; }
does gateway resume sms --by 吴专干 --reason 升级完了
wait_for is_idle
is "$(alerts)" 104 "the waiting alert is sent, and no earlier one"
call_in mo "id=r1&from=13800138001&text=100%201"
becomes needs_help "a reply moves an old case" case_of H100421 .outcome.name
bill b3 P5 6000
is "$(case_of H5 .case)" "" "an old bill is recognised as a repeat"
bill b5 P5 6000
is "$(case_of H5 .case)" 105 "a new one adds to it, and opens the next case"
publish p10 registry.person person/P10 '{"household":"H7","name":"陈小"}'
becomes 106 "a pending bill finds its person" case_of H7 .case
does review approve 1 --by C7
like "$(rows_of staff)" 13800138009 "a waiting proposal is approved"
wait_for is_idle
like "$(texts_to 5)" 平川县老落款 "new messages follow the county's setting"
escalations() { db "select count(*) from step where number = 104 and kind = 'overdue'"; }
clock_at "2026-11-26 10:00"
becomes 1 "an old deadline runs out" escalations
is "$(lost case | jq '.[0]')" 100 "only the answered case has another state, owner or deadline"
stop_daemon
is "$daemon_status" 0 "the daemon stops cleanly"
works "the record continues the old one" db verify --head "$(cat "$stored/head")"

# Neither the upgrade nor the work since has changed these two empty tables.
page_of() { sqlite3 -readonly "$store" "select rootpage - 1 from sqlite_schema where name = '$1'"; }
cp "$store" "$work/intact.db"
dd if="$work/intact.db" of="$store" bs=8192 skip="$(page_of crash)" seek="$(page_of purge)" count=1 conv=notrunc status=none
like "$(shouwang db verify 2>&1)" damaged "even a page of the old release is noticed in the wrong place"
cp "$work/intact.db" "$store"

# ---- the backup ----------------------------------------------------------------------------------

restore_to() { # restore_to DATABASE
    clock_at "2026-11-24 11:23"
    works "the backup is restored to $1" db restore --yes --kit "$work/data-backup/recovery-kit.txt" "$work/backups"
    start_daemon || exit 1
    is "$(lost case)$(lost household)" "" "with its cases, owners, deadlines and households"
    does message release
    clock_at "2026-11-26 10:00"
    becomes 1 "its timers fire" escalations
    echo "# $1" >>"$work/rules/calendar.yaml"
    works "and a change of rules computes every deadline again" rules reload
    is "$(lost case)" "" "which changes no case, owner or deadline"
    stop_daemon
}
mv "$work/data" "$work/upgraded" && mkdir "$work/data"
restore_to SQLite
rm -r "$work"/data/*
start_postgres
use_postgres county
restore_to PostgreSQL

# ---- the tables ----------------------------------------------------------------------------------

tables() { # tables FOLDER: prints the definitions, without comments and indentation
    sqlite3 -readonly "$work/$1/shouwang.db" 'pragma user_version; select sql from sqlite_schema order by name' |
        sed 's/ *--.*//; s/  */ /g; /^$/d'
}
rm -r "$work"/data/*
configure
start_daemon && stop_daemon
like "$(tables data)" "CREATE TABLE cases" "a new county gets its tables"
is "$(diff <(tables upgraded) <(tables data))" "" "they equal the upgraded ones, so no released migration was edited"

# ---- states that the stored county of 1.0 lacks ---------------------------------------------------

if is_release 1.0; then
    rm -r "$work"/{data,data-backup,backups}
    unpack_county
    # The stored county has no such alert, so that of case 104 is put back into the backlog.
    change_db "DELETE FROM message WHERE state <> 2;
        INSERT INTO storm (number, at, ended, rule, usual, bound, held, red, discarded, state)
            SELECT 1, opened, 0, '*backlog', 0, 0, 1, 1, 0, 'held' FROM cases WHERE number = 104;
        UPDATE notice SET waits = 'storm', holder = 0, until = NULL, sent = 0, knows = 0, waited = 1
            WHERE number = 104;
        UPDATE cases SET visit_wanted = opened, clock_paused = opened, clock_until = NULL, wakes = NULL
            WHERE number = 104" || exit 1
    # Cases 100 and 101 have a new alert, one during its public notice and one during an objection.
    change_db "UPDATE cases SET state = iif(number = 100, 'notice', 'objection'), new_alert = 1,
            verdict = 'true', notice_ends = unixepoch('2026-11-29') / 86400, posted_at = opened,
            posted_until = unixepoch('2026-11-29 23:59:59+08:00') * 1000000
        WHERE number IN (100, 101)" || exit 1
    clock_at "2026-11-24 11:23"
    start_daemon || exit 1
    becomes "cadre/C1 cadre/C2 team/T1" "an alert in the backlog goes to cadre and team after the upgrade" \
        db "select group_concat(r, ' ') from (select receiver r from notice where number = 104 and sent > 0 order by 1)"
    is "$(case_of H8 '"\(.is_held) \(.due[:13])"')" "false 2026-11-25T11" "and its deadline runs"
    is "$(items storm list | jq 'select(.state.name == "held")')" "" "no storm is left for a supervisor to decide"
    due_of() { rows_of case | jq -r "select(.case == $1) | .due[:10]"; } # due_of NUMBER
    is "$(due_of 100) $(due_of 101)" "2026-11-17 2026-11-17" "new alerts keep their deadlines"
    does case act 100 needs_help --by C1
    does case act 101 needs_help --by C5
    is "$(due_of 100)" 2026-11-29 "after the visit, a public notice ends on its day"
    is "$(due_of 101)" 2026-11-26 "and an objection has its own two days"
fi

# ---- states that 2.0 had -------------------------------------------------------------------------

if is_release 2.0; then
    rm -r "$work"/{data,data-backup,backups}
    unpack_county
    # Case 103 has one "copes" and one silent person, so a third was asked yesterday.
    asked="unixepoch('2026-11-23 08:00:00+08:00') * 1000000"
    due="unixepoch('2026-11-26 23:59:59+08:00') * 1000000"
    change_db "UPDATE cases SET state = 'asking', outcome = '', verdict = '', verdict_by = NULL,
            closed = (SELECT closed FROM cases WHERE number = 104), due = $due, deadline = $due, wakes = $due + 1000000,
            asked1 = 'C2', vote1 = 'copes', asked2 = 'C5', vote2 = 'late', asked3 = 'C1', vote3 = ''
            WHERE number = 103;
        DELETE FROM duty WHERE number = 103;
        INSERT INTO duty VALUES (103, 'step', 'yellow', $asked, $asked, 'days', 3, 0, 0, 0)" || exit 1
    change_db "UPDATE cases SET state = 'helped', outcome = 'helped', verdict = 'true' WHERE number = 100;
        UPDATE duty SET kind = 'step', pace = 'days', allowed = 20 WHERE number = 100" || exit 1
    change_db "UPDATE review_item SET kind = 'unclear' WHERE number = 1" || exit 1
    clock_at "2026-11-24 11:23"
    start_daemon || exit 1
    is "$(items review list --kind unread | jq .review)" 1 "an unclear reply is among the unread ones"
    cp "$top/rules/cases.yaml" "$work/rules"
    works "the new workflow is accepted although a case is in the state helped" rules reload
    becomes "visited C1 2026-12-14" "which now waits for a measure, with its owner and a deadline" \
        case_of H100421 '"\(.state.name) \(.owner.id) \(.due[:10])"'
    wait_for prints false status_of .county.is_evaluating
    standing() { case_of H4 '"\(.state.name) \(.owner.id) \(.due[:10])"'; }
    is "$(standing)" "asking C1 2026-11-26" "a case in a later round keeps its owner and its deadline"
    clock_at "2026-11-27 10:00"
    becomes "open C1 2026-12-10" "and then becomes a visit" standing
fi
done_testing
