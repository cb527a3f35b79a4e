#!/bin/bash
# The main job on the shipped rules, through a real Kannel and a webhook: a Monday's bills, lost jobs
# and hail reach the cadre, the team leader and the team's chat group, and replies move the cases.
. "$(dirname "$0")/../lib.sh"
[ -x /usr/lib/kannel/test/fakesmsc ] || skip_all "Kannel is not installed"

cadre=13800138001 leader=13800138002 informant=13900000001
reply() { "$top/tests/system/e2e/kannel.sh" reply "$work/kannel" "$@"; }
state_of() { shouwang case show "$1" --format json | jq -r .state.name; }
publish() { event "$@" | shouwang event publish - >/dev/null; }
bill() { publish "b$1" medical.bill "household/H$1" "{\"person\":\"P$1\",\"kind\":\"inpatient\",\"self_paid\":$2}"; }
job_lost() { publish "j$1" work.lost "household/H$1" "{\"person\":\"P$1\",\"reason\":\"cut\"}"; }
group_has() { grep -q "编号$1" "$work/sink.jsonl"; }
# all_get CASE TEXT: waits until cadre and leader have the text, and the group has heard of the case.
all_get() { wait_for has_text $cadre "$2" && wait_for has_text $leader "$2" && wait_for group_has "$1"; }

start_sink
gateways="  team: {profile: standard-webhooks, params: {url: \"http://127.0.0.1:$sink_port/ok\"}, secrets: {secret: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw}}"
write_config
small_county
cat >"$work/county/households.csv" <<END
id,area,name,kind,monitored,members_n,income_12m,cushion
H1,610999101201,张三,none,false,4,40000,1
H2,610999101201,李四,out,false,4,48000,
H3,610999101201,王五,unstable,true,4,38200,
H4,610999101201,孙六,out,false,3,45000,
H5,610999101201,周七,edge,true,3,36000,
H6,610999101201,吴八,none,false,3,45000,
H7,610999101201,郑九,none,false,4,50000,
H8,610999101201,钱十,none,false,3,150000,
END
awk -F, 'NR == 1 {print "id,household,name"; next} {print "P" NR - 1 "," $1 "," $3}' \
    "$work/county/households.csv" >"$work/county/persons.csv"
echo "I1,刘会计,$informant" >>"$work/county/cadres.csv"
printf 'id,name,leader,gateway,role\nT1,石桥村工作队,C2,team,\nV1,石桥村信息员,I1,,village\n' >"$work/county/teams.csv"
{
    echo id,household,area,cadre,team
    for n in $(seq 8); do echo "A$n,H$n,,C1,"; done
    for team in T1 V1; do echo "A$team,,610999101201,,$team"; done
} >"$work/county/assignments.csv"
clock_at "2026-12-21 09:30"
start_with_kannel "$gateways" && shouwang event import "$work/county"
ok $? "Kannel and the daemon run with a small county"
# The two monitored families have the routine cases 100 and 101.
wait_for shouwang case show 101 >/dev/null

bill 1 50000
all_get 102 红色预警：石桥村的张三，看病花销大
ok $? "a bill far above the family's means is red, and reaches cadre, leader and group at once"
job_lost 5
all_get 103 橙色预警：石桥村的周七，没了工作
ok $? "so does a monitored family's lost job, which is orange"
publish h7 disaster.loss household/H7 '{"kind":"hail","loss":30000}'
all_get 104 橙色预警：石桥村的郑九，受灾损失大
ok $? "and a heavy loss to hail"
publish hail disaster.hail area/610999101201 '{"severity":4}'
wait_for has_text $leader 石桥村近来遭了灾，请5个工作日内了解 && wait_for group_has 105 && wait_for has_text $informant 哪些户
ok $? "hail on the village alerts its team, and asks the informant for names"

bill 2 20000
bill 3 15000
bill 4 5200
job_lost 6
bill 8 3000
clock_at "2026-12-21 10:10"
all_get 106 "橙色预警：石桥村有2户请5个工作日内入户：编号106 李四（看病花销大）；编号107 王五（看病花销大）"
ok $? "bills that leave two more families below the line share one text within the hour"

clock_at "2026-12-22 08:01"
yellow="编号108 孙六（看病花销大）；编号109 吴八（没了工作）"
wait_for has_text $cadre "$yellow" && wait_for has_text $leader "$yellow"
ok $? "the next morning, cadre and leader get the names and causes of the yellow families"
wait_for has_text $informant "编号108 孙六；编号109 吴八，"
is "$? $(inbox $informant | grep -c 病)" "0 0" "the informant is asked about them without a cause"
becomes 1 "and learns once who is writing" eval 'inbox $informant | grep -c 这是县里的防返贫监测短信'
is "$(inbox 1 | grep -c 钱十)" 0 "a well-off family's small bill alerts nobody"

reply $informant "108 3"
reply $leader "108 3"
becomes closed "two answers that a family can cope spare the visit" state_of 108
reply $cadre "107 1"
becomes visited "the cadre's reply moves a case" state_of 107

for day in 23 24 25 26; do
    clock_at "2026-12-$day 09:00"
    state_of 109 >/dev/null
done
becomes open "a question that nobody answers becomes a visit" state_of 109
wait_for has_text $cadre 吴八，没了工作，请10个工作日内入户
ok $? "to which the cadre is sent"

reply $leader "105 钱十"
becomes open "a family that the village names gets a case" state_of 110
rises_of_named() { shouwang rules backtest --rises --format json "$@" | jq -c '[.rises[] | select(.household.id == "H8") | .level.name]'; }
is "$(rises_of_named) $(rises_of_named --changes '{"rules":{"village_struck":false,"village_struck_again":false}}')" '["orange"] []' \
    "in a backtest, it has a level only under rules that ask the village"

becomes 0 "every text has its delivery report" db "select count(*) from message where gateway = 'sms' and status is not 'delivered'"
shouwang db verify >/dev/null
ok $? "the audit record is intact"
stop_daemon
is "$daemon_status" 0 "the daemon stops cleanly"
done_testing
