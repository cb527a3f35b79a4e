#!/bin/bash
# An erasure is prepared beside the running county. Whatever arrives meanwhile, alerts leave and the
# family goes completely. A kill at any point leaves it whole or erased. ../postgres/erasure.t runs
# the same on a server.
. "$(dirname "$0")/../e2e/lib.sh"
use_overlay # messages must go out at once, at any hour

start_sink
echo pw >"$work/password"
chmod 600 "$work/password"
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
write_config
small_county
rm "$work/county/teams.csv"
sed -i /T1/d "$work/county/assignments.csv"
[ -z "${on_server:-}" ] || { start_postgres && use_postgres county; }
preload_in_daemon pause.so
export PAUSE_WHILE=$work/pause
start_daemon
shouwang event import "$work/county" >/dev/null

publish() { shouwang event publish - 2>&1; }
family() { # family N: registers household H8880N with a member, a bill and a neighbour's note
    {
        event "h$1" registry.household "household/H8880$1" "{\"area\":\"610999101201\",\"name\":\"欧阳$1梅\",\"kind\":\"none\",\"members_n\":3}"
        event "p$1" registry.person "person/P8880$1" "{\"household\":\"H8880$1\",\"name\":\"欧阳$1梅\"}"
        event "b$1" medical.bill "person/P8880$1" '{"kind":"outpatient","self_paid":7}'
        event "n$1" visit.done household/H100422 "{\"note\":\"问过欧阳$1梅\"}"
    } | publish >/dev/null
}
erase() { shouwang household erase --yes "H8880$1" --by 孙主任 --reason 本人书面申请 >"$work/erase$1" 2>&1; }
traces() { sql dump "$store" | grep -caE "8880$1|欧阳$1梅${2:+|$2}"; } # traces N [REGEX]: counts its values
stopped_child() { child=$(pgrep -P "$daemon_pid" -r T -f -- --prepare); }
begin() { # begin N: starts to erase family N, and stops the child once it has read the database
    touch "$PAUSE_WHILE"
    erase "$1" &
    order=$!
    wait_for stopped_child
    rm "$PAUSE_WHILE"
}
go_on() { kill -CONT "$child" && wait "$order"; }
collapse() { event "c$1" house.lost "household/$1" '{"cause":"flood","damage":"collapsed"}' | publish >/dev/null; }
was_sent() { grep -q 13800138001 "$work/sink.jsonl"; }
for n in 1 2 3 4 5 6 7; do family $n; done

# ---- inputs during the preparation ----

begin 1
collapse H100421
wait_for was_sent
ok $? "an alert leaves while an erasure is prepared"
{
    event b1-late medical.bill person/P88801 '{"kind":"outpatient","self_paid":31.41}'
    event n1-late visit.done household/H100422 '{"note":"又见到欧阳1梅"}'
    event r1-late medical.bill person/P88801 '{"kind":"outpatient","self_paid":"多"}'
} | publish >/dev/null
erase 2 &
second=$!
go_on && wait $second
is "$? $(traces 1 '31\.41') $(traces 2)" "0 0 0" "new records of the family go too, and a second order waits for its turn"
is "$(db "select count(*) from identity where value = '又见到某某'")" 1 "a new note loses only the name"

event n3-early visit.done household/H100422 '{"note":"借给司徒小小"}' | publish >/dev/null
begin 3
event p3-new registry.person person/P77703 '{"household":"H88803","name":"司徒小小"}' | publish >/dev/null
echo '# changed' >>"$work/rules/levels.yaml"
shouwang rules reload --by 孙主任 --reason 测试 >"$work/reload" 2>&1
ok $? "the rules can be changed meanwhile"
go_on
is "$? $(traces 3 '司徒小小|P77703')" "0 0" "a member who joins meanwhile also leaves the older records"

begin 4
whole=$(traces 4)
collapse H88804
go_on
like "$? $(cat "$work/erase4")" "is open" "a case that opens meanwhile refuses the erasure"
is "$(($(traces 4) >= whole))" 1 "and the family is whole"

begin 5
shouwang db backup "$work/backup.db" >/dev/null 2>&1
kill -KILL "$child"
wait "$order"
is "$? $(traces 5)" "0 0" "a backup and the death of the child only delay it"

if [ -z "${on_server:-}" ]; then
    coproc reader { sqlite3 -readonly "$store"; }
    echo "begin; select count(*) from event;" >&"${reader[1]}" && read -r <&"${reader[0]}"
    erase 6 &
    order=$!
    becomes 0 "an erasure is committed beside a long reader" traces 6
    like "$(event b6-other medical.bill person/P2 '{"kind":"outpatient","self_paid":1}' | publish)" "1 stored" "inputs go on"
    ! has_ended "$order"
    ok $? "but the answer waits, because the reader keeps the old pages"
    echo .quit >&"${reader[1]}"
    wait "$order"
    is "$? $(grep -rla H88806 "$work/data")" "0 " "when it comes, no file has them"
fi

# ---- kills ----

whole=$(traces 7)
begin 7
stop_daemon
wait "$order"
like "$(cat "$work/erase7")" "stopping" "a shutdown answers the order"
outcomes=
note_outcome() { # after a kill: starts the daemon, and notes what is left of family 7
    wait "$order"
    start_daemon
    case "$(traces 7) $(shouwang household show H88807 2>/dev/null | grep -c 欧阳7梅 | sed 's/[1-9].*/shown/')" in
    "$whole shown") outcomes="$outcomes whole" ;;
    "0 0") outcomes="$outcomes erased" && return 1 ;;
    *) outcomes="$outcomes TORN" ;;
    esac
}
start_daemon
if [ -n "${on_server:-}" ]; then
    for ms in 0 10 20 40 70 100 150 220 330 500 1000 3000 30000; do
        begin 7
        kill -CONT "$child"
        sleep "${ms}e-3" # varies the moment of the kill
        stop_daemon KILL
        note_outcome || break
    done
else
    # The power fails before the Nth write or sync, until one of them follows the commit.
    preloading=$daemon
    for ((n = 1 + ${SEED:-0} % 11; ; n += 11)); do
        stop_daemon
        daemon=$build/tests/system/crash/shouwangd SW_FAULT=cut:$n:$n start_daemon
        erase 7 &
        order=$!
        wait "$order"
        stop_daemon KILL 2>/dev/null
        daemon=$preloading note_outcome || break
    done
fi
echo "#$outcomes"
like "$(sed -E 's/^( whole)+ erased$/good/' <<<"$outcomes")" good "every kill leaves the family whole or erased"
is "$(grep -rla H88807 "$work/data")" "" "and the next start removes it from the files"
shouwang db verify >"$work/verify" 2>&1
ok $? "the record is whole"
done_testing
