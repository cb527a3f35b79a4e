#!/bin/bash
# The main path on the shipped rules, through a real Kannel: a hospital bill arrives at night, the
# village informant is asked in the morning, the answer alerts the cadre, and the cadre's reply moves
# the case. A collapsed house or a heavy loss alerts the cadre without a question.
. "$(dirname "$0")/lib.sh"
[ -x /usr/lib/kannel/test/fakesmsc ] || skip_all "Kannel is not installed"

cadre=13800138001 informant=13800138002
reply() { "$top/tests/e2e/kannel.sh" reply "$work/kannel" "$@"; }
state_of() { shouwang case show "$1" --format json | jq -r .state.name; }

write_config
small_county
cat >"$work/county/households.csv" <<END
id,area,name,kind,members_n,income_12m,cushion
H100421,610999101201,张三,none,4,40000,1
H100422,610999101201,李四,none,3,60000,1
H100423,610999101201,王五,none,4,40000,1
END
echo A4,H100423,,C1,,2026-01-01, >>"$work/county/assignments.csv"
printf 'id,name,leader,role\nT1,石桥村信息员,C2,village\n' >"$work/county/teams.csv"
clock_at "2026-11-23 05:00"
start_with_kannel && shouwang event import "$work/county"
ok $? "Kannel and the daemon run with a small county"

event b1 medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":8000}' | shouwang event publish -
is "$(state_of 100) $(db 'select count(*) from message')" "asking 0" "a large bill opens a case, and wakes nobody"

clock_at "2026-11-23 08:01"
wait_for has_text $informant 扛
like "$(inbox $informant)" "石桥村张三近来遇到难处" "in the morning the informant is asked about the family, without the cause"
becomes 1 "and learns once who is writing" eval 'inbox $informant | grep -c 这是县里的防返贫监测短信'
is "$(db "select count(*) from message where kind = 'alert'")" 0 "the cadre is not sent there yet"

reply $informant 扛不住
wait_for has_text $cadre 预警:
like "$(inbox $cadre | grep 预警:)" "石桥村张三看病花销大" "the answer that they cannot cope alerts the cadre"
reply $cadre 1
becomes visited "the cadre's reply moves the case" state_of 100

event a1 house.lost household/H100422 '{"cause":"flood","damage":"collapsed"}' | shouwang event publish -
wait_for has_text $cadre 编号101
like "$(inbox $cadre | grep 编号101)" "石桥村李四" "a collapsed house alerts the cadre without a question"

event b2 disaster.loss household/H100423 '{"kind":"flood","loss":48000}' | shouwang event publish -
wait_for has_text $cadre 编号102
like "$(inbox $cadre | grep 编号102)" "红色预警:大溪镇石桥村王五" "so does a loss far above a family's means"

becomes 0 "every message has its delivery report" db "select count(*) from message where status is not 'delivered'"
shouwang db verify >/dev/null
ok $? "the audit record is intact"
stop_daemon
is "$daemon_status" 0 "the daemon stops cleanly"
done_testing
