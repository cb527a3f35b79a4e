#!/bin/bash
# An input or a piece of timed work that crashes the daemon twice is set aside, and can be retried
# after a fix. poison.c supplies the bugs. HANG=1 adds an endless loop, which takes half a minute.
. "$(dirname "$0")/../e2e/lib.sh"
. "$top/tests/system/e2e/keys.sh"

export SW_POISON=$work/poison
daemon=$build/tests/system/crash/shouwangd
start_sink
(umask 077 && echo pw >"$work/password")
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
token() { echo "{token_sha256: \"$(printf %s "$1" | sha256sum | cut -c-64)\", until: 2099-12-31}"; }
pages=127.0.0.1:$(free_ports 1)
secure_config "      - $(token yibao)
    气象局: [$(token qixiang)]
  sub: [{connect: \"ipc://bus\", feed: 医保局}]
pages: {listen: \"$pages\", address: \"http://$pages\"}"
sed -i '/^  气象局: {/d; s,^feeds:.*,&\n  气象局: {source: qixiang},' "$work/rules/system/schema.yaml"
small_county
printf 'id,household,name,idno\nP1,H100421,张三,11010519491231002X\nQ0,H100422,李四,\n' >"$work/county/persons.csv"
households=1
clock_at "2026-11-23 10:00"
start_daemon && shouwang event import --quiet "$work/county" 2>"$work/import.log" || exit 1
for h in H100421 H100422; do
    event "$h" house.lost "household/$h" '{"cause":"flood","damage":"collapsed"}'
done | shouwang event publish --quiet - 2>>"$work/import.log"
mo=$(in_url mo) dlr=$(in_url dlr)
message=$(items message list --case 100 | jq -r 'select(.gateway == "sms").id' | head -1)

with_bug() { stop_daemon; echo "$*" >"$SW_POISON"; start_daemon; } # with_bug PLACE HOW TEXT
kept() { db "select count(*) from rejected where reason = 'fatal' and ended = 0"; }
listed() { db "select count(*) from review_item where kind = 'set_aside' and state = 'waiting'"; }
in_log() { db "select count(*) from event where body like '%$1%'"; }

# crashes COUNTER SENDER…: runs the sender, restarts the daemon as systemd would, and repeats that
# until the counter rises. Sets $deaths, which ends at 3.
crashes() {
    local before=$($1)
    has_risen() { [ "$($1)" -gt "$before" ]; }
    is_decided() { has_ended "$daemon_pid" || has_risen "$1"; }
    for ((deaths = 0; deaths < 3; deaths++)); do
        "${@:2}" >"$work/sender.log" 2>&1 &
        sender=$!
        pids="$pids $sender"
        wait_for is_decided "$1" || exit 1
        has_risen "$1" && return
        has_ended "$sender" || kill "$sender"
        wait "$sender" "$daemon_pid"
        start_daemon
    done 2>>"$work/shell.log"
}
survives() { crashes kept "${@:2}"; is "$deaths" 2 "$1: set aside after two crashes"; }
answers() { wait "$sender"; like "$(cat "$work/sender.log")" "$@"; }

# ---- inputs --------------------------------------------------------------------------------------
to_router() { run "$build/shouwang" event publish - < <(bills "$1" 1; bills behind 1); }
to_secure() { publisher yibao - < <(bills "$1" 1); }
to_sub() { exec "$build/tests/system/e2e/rogue" say "ipc://$work/bus" < <(bills "$1" 1); }
post() { curl -s -H "Authorization: Bearer $1" -H "Content-Type: application/$2" -d "$3" "http://127.0.0.1:$http_port/events"; }
alert() {
    post qixiang cap+xml "<alert xmlns='urn:oasis:names:tc:emergency:cap:1.2'><identifier>$1</identifier>
<sender>qx</sender><sent>2026-11-23T09:00:00+08:00</sent><status>Actual</status><msgType>Alert</msgType><scope>Public</scope>
<info><category>Met</category><event>暴雨</event><urgency>Immediate</urgency><severity>Minor</severity>
<certainty>Likely</certainty><area><areaDesc>石桥村</areaDesc></area></info></alert>"
}
table() { printf '姓名,证件号码,医疗类别,结算日期,个人负担,结算单号\n张三,11010519491231002X,普通住院,2026-11-01,314.15,%s\n' "$1"; }
once() { [ "$deaths" -gt 0 ] || "$@"; } # the daemon resumes an upload by itself

with_bug engine abort POISON
survives router to_router POISON-router
answers "1 stored, 0 known already, 1 refused" "the event behind it is stored"
survives secured to_secure POISON-secured
survives sub to_sub POISON-sub
survives HTTP post yibao json "$(bills POISON-http 1)"
answers '"reason":"fatal"' "the sender learns why"
survives CAP alert POISON-cap
survives reply curl -s -w '%{http_code}' "$mo?id=POISON-reply&from=13912345678&text=%E6%B1%82%E5%8A%A9"
answers 200 "the gateway need not repeat it"
survives command run "$build/shouwang" gateway pause sms --by 王干部 --reason POISON-command
with_bug engine abort 314.15
table 10 >"$work/医保局.csv"
survives upload once run "$build/shouwang" event import "$work/医保局.csv"
table 20 >"$work/bills.csv"
survives "a department's file" once run "$build/shouwang" event import --from 医保局 "$work/bills.csv"
with_bug engine segfault application.add
survives "page, segmentation fault" curl -s -d "village=610999101201&kind=ill&name=欧阳雪梅" "http://$pages/apply"
with_bug engine memory '"delivered"'
survives "delivery report, out of memory" curl -s "$dlr?id=$message&type=1"
[ -z "${HANG:-}" ] || { with_bug engine hang POISON && survives "endless loop" to_router POISON-hang; }
is "$(grep -rlaE 'POISON|欧阳雪梅|13912345678' "$work/data")" "" "none of it is on disk in clear"
like "$(shouwang review list --kind set_aside)" "event rejected --for fatal" "a person is asked to look"

with_bug engine kill innocent
crashes kept to_router innocent
recorded=$(wc -c <"$work/data/shouwang.crashes")
with_bug engine slow innocent
like "$(to_router innocent 2>&1)" "1 stored" "three times kill -9 costs no input"
is "$(wc -c <"$work/data/shouwang.crashes")" "$recorded" "nor is a slow one blamed"

with_bug parser abort POISON
n=$(kept)
like "$(shouwang event retry --for fatal)" "$n taken, 0 refused again, 0 that" "after a fix, all are retried"
is "$(kept) $(in_log POISON-router) $(in_log '"delivered"')" "0 1 1" "and logged"
like "$(shouwang application list --state unconfirmed)" 欧阳雪梅 "the application has its name"
is "$(items review list --kind help | wc -l)" 1 "and the call for help is heard"
survives "CAP parser" alert POISON-parser

curl -s -o /dev/null "$mo?id=later&from=13987654321&text=%E6%B1%82%E5%8A%A9"

# ---- ticks ---------------------------------------------------------------------------------------
is_chased() { db "select count(*) > 0 from step where number = $1 and kind in ('reminded', 'escalated')"; }
with_bug deadline abort H100421
crashes listed clock_at "2026-11-26 10:00"
is "$deaths" 2 "a case's timer is set aside after two crashes"
becomes 1 "time goes on for the neighbour" is_chased 101
item=$(db "select number from review_item where household = 'H100421' and kind = 'set_aside'")
shouwang review list --kind set_aside | grep -q "张三.*催办"
ok $? "the family is listed"
like "$(shouwang review show "$item")" 办结本项就会重试 "its item says what to do"

echo evaluation segfault H100422 >"$SW_POISON"
stop_daemon KILL # the next start evaluates every household
start_daemon
crashes listed true
is "$deaths $(is_chased 100)" "2 0" "so is the evaluation of a family"
shouwang review close "$item" --by 王干部 --reason 已修好 2>"$work/close.log"
stop_daemon && start_daemon
is "$(is_chased 100) $(listed)" "1 2" "closing an item takes up its work for good"
with_bug preparation abort H100421
crashes listed true
is "$deaths $(shouwang benefit list --totals >/dev/null; echo $?)" "2 0" "lists work although their preparation is set aside"
like "$(shouwang db verify)" "is intact" "the database is intact"

with_bug engine abort POISON
survives "a cadre's answer" curl -s "$mo?id=last&from=13800138001&text=101%201%20POISON-words"
to_erased() { post yibao json "$(bills POISON-words 1 | jq -c '.subject = "person/Q0"')"; }
survives "the family's bill" to_erased
for cadre in C1 C2; do shouwang case act 101 not_true --by $cadre; done >"$work/act.log" 2>&1 # red takes two
shouwang household erase H100422 --by 王干部 --reason 本人申请 --yes >"$work/erase.log" 2>&1
is "$? $(files_with POISON-words)" "0 " "an erasure reaches it, in a family whose work is set aside"
is "$(to_erased | jq .refused) $(files_with POISON-words)" "1 " "the bill is not kept when it is sent again"
done_testing
