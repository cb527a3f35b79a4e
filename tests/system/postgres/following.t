#!/bin/bash
# A standby follows the log through a new key, an erasure, a restart of the server and lost commits.
# The simulation checks that its engine equals that of a cold start.
. "$(dirname "$0")/../e2e/lib.sh"
. "$top/tests/system/postgres/pair.sh"

metric() { curl -fs "http://127.0.0.1:${port[$1]}/metrics" | sed -n "s/^shouwang_$2 //p"; } # metric MACHINE NAME
code_of() { curl -s -o /dev/null -w '%{http_code}' "http://127.0.0.1:${port[$1]}$2"; }
is_level() { [ "$(metric "$1" standby_position)" = "$(query "SELECT pos FROM service")" ]; }
# replayed MACHINE: prints how many inputs it has replayed in order to become warm or to take over.
replayed() { sed -n 's/.* \(replayed\|inputs\)=//p' "$work/$1.log" | awk '{ n += $1 } END { print n + 0 }'; }
register() { # register ID NAME [AREA]
    event "new-$1" registry.household "household/$1" "{\"area\":\"${3:-610999101201}\",\"name\":\"$2\",\"kind\":\"none\",\"members_n\":2}" |
        shouwang event publish - 2>>"$work/register.log"
}
remembers() { # remembers MACHINE TEXT: searches the daemon's writable memory
    perl -e '($pid, $text) = @ARGV; open MAPS, "/proc/$pid/maps" and open MEM, "/proc/$pid/mem" or exit 2;
        for (<MAPS>) { ($from, $to) = map hex, /^(\w+)-(\w+) rw/ or next; $to - $from < 1e8 or next;
            sysseek MEM, $from, 0; sysread MEM, $bytes, $to - $from; exit 0 if index($bytes, $text) >= 0 } exit 1' "${pid_of[$1]}" "$2"
}
# Replaces the server by a copy from before the command, as a fail-over to a lagging replica does.
lose_commits_of() { # lose_commits_of ACTIVE STANDBY COMMAND…
    local old=$pg copy=$(postgres replica)
    servers="$servers $copy"
    pg=$copy postgres sql -c "SELECT pg_promote()" >/dev/null && pg=$copy postgres stop
    "${@:3}"
    wait_for is_level "$2"
    postgres stop immediate && fails "$1"
    pg=$copy
    cp "$old/port" "$pg/" && postgres start && is_active "$2"
}

start_postgres
set_up_pair
ln -s ../data/shouwang.key "$work/data-b/" # as if it were copied at every rotation
declare -A port=([a]=$http_port [b]=$(free_ports 1))
sed -i "s/:$http_port\"/:${port[b]}\"/" "$work/b.yaml"

stand_by b
is "$(metric a standby) $(metric b standby)" "0 1" "the metrics say which daemon is the standby"
is "$(code_of b /-/ready) $(code_of b /-/healthy) $(code_of b /events)" "503 503 503" "no proxy would choose it"

register H31 欧阳守拙
wait_for is_level b
remembers b 欧阳守拙
before=$?
shouwang household erase --yes H31 --by 孙主任 --reason 本人书面申请 >"$work/erase.log" 2>&1
wait_for is_level b
if [ $before = 2 ]; then
    ok 0 "memory # SKIP not allowed to read it"
else
    [ $before = 0 ] && ! remembers b 欧阳守拙
    ok $? "an erased name leaves the standby's memory"
fi

before=$(replayed b)
shouwang key rotate --yes >/dev/null
register H32 司马存厚
collapse H20001 >/dev/null
wait_for is_alerted H20001 && wait_for is_level b
postgres stop immediate && fails a && postgres start
is_active b
ok $(($(replayed b) - before > 5)) "neither a new key nor a restart of the server makes it read the log again"
like "$(shouwang household show H32)" 司马存厚 "it has the names that arrived while it waited"
like "$(collapse H20001)" "1 known" "and the events"

wait_for test -e "$work/data-b/shouwang.snapshot"
postgres stop immediate && fails b && postgres start
launch b && is_active b
ok $(($(replayed b) > 20)) "a daemon without a standby comes back from its snapshot"

stand_by a
alert() { collapse "$1" >/dev/null && wait_for is_alerted "$1" && lost=$(case_of "$1"); }
texts_with() { jq -r .query "$work/sink.jsonl" | perl -pe 's/%(..)/chr hex $1/ge' | grep -c "$1"; }
# is_noticed NEW-HOUSEHOLD: checks that the active daemon has treated the fail-over as a restore.
is_noticed() {
    collapse "$1" >/dev/null && wait_for is_alerted "$1"
    ok $(($(case_of "$1") < lost + 1000)) "the next case has a new number, and its alert leaves at once"
    like "$(shouwang status)" "shouwang feed list" "status reports the loss"
    like "$(shouwang review list)" 还没有重报 "the senders are asked to resend"
}
lose_commits_of b a alert H20002
is_noticed H20003
becomes 1 "the cadre is told to repeat answers" texts_with 数据退回到
call_in mo "from=13800138001&text=$lost+1"
is "$(query "SELECT state FROM cases WHERE household = 'H20003'")" open "a reply to the lost case changes no other"
like "$(collapse H20002)" "1 stored" "a standby forgets the inputs that a fail-over has lost"

# A rejected input stores a name without moving the log.
wait_for is_alerted H20002
reject_name() { register H33 上官怀瑾 'x","ended":"y'; stand_by b; }
lose_commits_of a b reject_name
register H33 上官怀瑾
halt b KILL
launch a && is_active a
like "$(shouwang household show H33)" 上官怀瑾 "and the names, so that they are stored again"
ok $(($(grep -c "counts as a restore" "$work/a.log") != 0)) "a later take-over is no further restore"

# Machine b is off while the commits are lost, so only the promoted server can reveal the loss.
old=$pg pg=$(postgres replica)
servers="$servers $pg"
postgres sql -c "SELECT pg_promote()" >/dev/null && postgres stop
pg=$old alert H20004
halt a KILL
pg=$old postgres stop immediate
cp "$old/port" "$pg/" && postgres start && launch b && is_active b
is_noticed H20005

# The name in a dropped input is deleted at midnight, and is not the newest value.
register H34 诸葛望山 'x","ended":"y'
register H35 东方既白
stand_by a
wait_for is_level a
shouwang event drop "$(query "SELECT max(id) FROM rejected")" --yes --by 孙主任 --reason 测试 >/dev/null 2>&1
before=$(query "SELECT swept FROM service")
advance 86400
becomes t "a dropped input's values are deleted" query "SELECT swept > $before AND unlisted = 0 FROM service"
halt b && is_active a
register H34 诸葛望山
halt a KILL
launch b && is_active b
like "$(shouwang household show H34)" 诸葛望山 "and a standby stores them again when they return"
done_testing
