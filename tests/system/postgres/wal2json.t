#!/bin/bash
# A county follows a table through wal2json and pg_recvlogical, set up by the code blocks of the
# guide. Only paths, the server's address and the pauses differ, and a function
# stands in for systemctl. Then the table changes while the daemon and the pipe are killed in turn.
. "$(dirname "$0")/../e2e/lib.sh"
. "$top/tests/system/postgres/department.sh"
page=$top/daemon/doc/guide/change-data-capture.md dbms=postgresql families=12 kills=${KILLS:-6}
cd "$work" || exit 1

block() { # block LANGUAGE [N]: prints the page's Nth code block of that language
    awk -v fence="\`\`\`$1" -v n="${2:-1}" '/^```$/ { on = 0 } on; $0 == fence { on = ++seen == n }' "$page" |
        sed -E -e "s,/(etc|var/lib)/shouwang,$work&,g; s/-o shouwang/-o $(id -un)/; s/sleep 1/sleep 0.1/" \
            -e "s/10.0.0.8 PGPORT=5432 PGDATABASE=yb/127.0.0.1 PGPORT=$(<"$pg/port") PGDATABASE=shouwang/"
}
unit() { block ini | sed -n "s/^$1=//p"; }

# Runs the service in a process group of its own, and starts it again whenever it ends.
systemctl() {
    mkdir -p "$(unit WorkingDirectory)"
    # shellcheck disable=SC2046 # Each word is a variable.
    (cd "$(unit WorkingDirectory)" && exec setsid env PATH="$build:$PATH" $(unit Environment) \
        sh -c "trap 'kill -KILL 0' TERM; while :; do $(unit ExecStart) & wait; sleep 0.1; done") 2>>pipe.log &
    pipe_pid=$!
    pids="$pids $!"
}
kill_pipe() {
    kill -KILL -- "-$pipe_pid"
    wait "$pipe_pid" 2>/dev/null
}

bill() { # bill ID PERSON YUAN
    department "INSERT INTO setl_d (setl_id, certno, psn_pay, setl_time) VALUES ('$1', '${idno[$2]}', $3, '2026-12-10 06:00')"
}
level() { shouwang household show "H$1" --format json | jq -r '.level.name // "none"'; }
refusals() { items event rejected | jq -r '.kind.name | select(. != "not_json")' | sort | xargs; }
table_costs() {
    for n in $(seq $families); do
        echo "SELECT coalesce(sum(psn_pay), 0)::float FROM setl_d WHERE certno = '${idno[n]}';"
    done | department | xargs
}

random_changes() { # random_changes ROUND: inserts, updates and deletes, some of them in one transaction
    local i id
    for i in $(seq 30); do
        id=$((RANDOM % 25))
        [ $((i % 10)) -ne 1 ] || echo "BEGIN;"
        case $((RANDOM % 6)) in
        0) echo "DELETE FROM setl_d WHERE setl_id LIKE 'R$id-%';" ;;
        1) echo "UPDATE setl_d SET certno = '${idno[2 + RANDOM % (families - 1)]}' WHERE setl_id LIKE 'R$id-%';" ;;
        2) echo "UPDATE setl_d SET setl_id = 'R$id-' || md5(setl_id)::char(9) WHERE setl_id LIKE 'R$id-%';" ;;
        3) echo "UPDATE setl_d SET psn_pay = 500 + $((RANDOM % 3)) WHERE setl_id LIKE 'R$id-%';" ;;
        *) echo "INSERT INTO setl_d (setl_id, certno, psn_pay, setl_time)
                 VALUES ('R$id-$1-$i', '${idno[2 + RANDOM % (families - 1)]}', 500, '2026-12-10 06:00');" ;;
        esac
        [ $((i % 10)) -ne 5 ] || echo "COMMIT;"
    done | department
}

create_department
department 'ALTER SYSTEM SET wal_level = logical'
postgres stop && postgres start
start_county $families
mkdir -p etc/shouwang/secrets
block sql | department >/dev/null
block yaml >rules/feeds/settlements.yaml
block sh 1 >etc/shouwang/wal2json.sh
eval "$(block sh 2)" >>setup.log 2>&1

bill first 1 27000.35
becomes orange "an INSERT raises the family's level" level 1
like "$(shouwang explain H1 --format json)" '"day":"2026-12-10"' "a bill at 06:00 keeps its day on a server in UTC"
wait_for grep -q '"to":"13800138001".*橙色预警.*H1' sink.jsonl
ok $? "the cadre gets a text"
department "UPDATE setl_d SET psn_pay = 90000 WHERE setl_id = 'first'"
becomes red "an UPDATE raises it further" level 1
department "DELETE FROM setl_d WHERE setl_id = 'first'"
becomes 0 "a DELETE, which has only the key, takes the bill away" costs 1
is "$(items case list | wc -l)" 1 "but the visit stays"

RANDOM=${SEED:-1}
for round in $(seq "$kills"); do
    random_changes "$round" &
    sleep "0.$((RANDOM % 4))$((RANDOM % 10))"
    if [ $((round % 2)) = 1 ]; then
        stop_daemon KILL 2>/dev/null
        wait $!
        start_daemon >/dev/null
    else
        kill_pipe
        wait $!
        systemctl start
    fi
    bill "mark$round" 1 1000
    becomes "$((round * 1000))" "round $round: the pipe goes on" costs 1
    is "$(costs $(seq $families))" "$(table_costs)" "and the county has the table's bills, each once"
done

before=$(costs $(seq 2 $families))
department 'TRUNCATE setl_d; ALTER TABLE setl_d ADD remark text; CREATE TABLE other AS SELECT 1 AS id'
bill last 1 7
becomes "$((kills * 1000 + 7))" "changes go on after a change of the schema" costs 1
is "$(costs $(seq 2 $families))" "$before" "a truncation removes nothing"
is "$(refusals)" "" "only lines that a kill has cut short are refused"

department "INSERT INTO setl_d (setl_id, certno, psn_pay) VALUES ('undated', '${idno[1]}', 1);
    UPDATE setl_d SET remark = repeat('x', 70000) WHERE setl_id = 'last'"
for mark in 1 2; do
    bill "after$mark" 1 10
    wait_for prints "$((kills * 1000 + 7 + mark * 10))" costs 1
done
is "$(refusals)" "bad_field too_large" "an unreadable and an oversized change are listed once, and the pipe goes on"
kill_pipe
done_testing
