# 孙队员 joins the village's work team. Any member answers for the team.
03-03 08:00  table teams.csv 1 id,name,leader,role T7,石桥村工作队员,C7,member
03-03 08:00  table assignments.csv 1 id,area,team B7,610999101201,T7

# The member has seen the first alert in the group, and visits. The family can cope, and that one
# answer ends an orange case. The cadre, who would otherwise go, hears of it.
03-03 09:00  event medical.bill person/H1 kind=inpatient self_paid=30000
03-03 09:00  to 王干部,赵队长: 橙色预警：石桥村三组的张三，看病花销大，请5个工作日内入户。
             需帮回“100 1”，已帮2，无风险3，未遇4
03-03 09:00  to 工作群: 预警（橙色）：大溪镇石桥村看病花销大，涉及1户，请3月10日前办理。编号100
03-03 11:00  from 孙队员: 100 3
03-03 11:00  to 孙队员: 已记下：编号100 三组张三，无风险。已办结。如果预警信息有误，请再回复31。答错可重答
03-03 11:00  to 王干部: 防返贫通知，预警了结：石桥村三组的张三（无风险），不必再入户，有异议请找乡镇。编号100
03-04 08:00  to 赵队长: 防返贫通知，预警了结：石桥村三组的张三（无风险），不必再入户，有异议请找乡镇。编号100

# The member finds the second family in need, and gets the advice. The cadre must now arrange help,
# and is told at once.
03-04 09:00  event medical.bill person/H2 kind=inpatient self_paid=30000
03-04 09:00  to 王干部,赵队长: 橙色预警：石桥村一组的李四，看病花销大，请5个工作日内入户。
             需帮回“101 1”，已帮2，无风险3，未遇4
03-04 09:00  to 工作群: 预警（橙色）：大溪镇石桥村看病花销大，涉及1户，请3月11日前办理。编号101
03-04 15:00  from 孙队员: 101 1
03-04 15:00  to 孙队员: 已记下：编号101 一组李四需帮扶，请3月18日前落实，落实了回“101 5”加措施。
             可以办医疗救助：看病负担不起的，带结算单找乡镇医保窗口
03-04 15:00  to 王干部: 孙队员已核实：石桥村一组的李四，看病花销大，现为属实待帮扶，请3月18日前办理。
             回复先写编号101，已落实回5加措施

# The third bill belongs to a namesake. "31" has an outcome of its own, and everybody reads it.
03-05 09:00  event medical.bill person/H3 kind=inpatient self_paid=40000
03-05 09:00  to 王干部,赵队长: 橙色预警：石桥村二组的王五，看病花销大，请5个工作日内入户。
             需帮回“102 1”，已帮2，无风险3，未遇4
03-05 09:00  to 工作群: 预警（橙色）：大溪镇石桥村看病花销大，涉及1户，请3月12日前办理。编号102
03-05 14:00  from 孙队员: 102 31
03-05 14:00  to 孙队员: 已记下：编号102 二组王五，信息有误。已办结。答错可重答
03-05 14:00  to 王干部: 防返贫通知，预警了结：石桥村二组的王五（信息有误），不必再入户，有异议请找乡镇。编号102
03-06 08:00  to 赵队长: 防返贫通知，预警了结：石桥村二组的王五（信息有误），不必再入户，有异议请找乡镇。编号102
03-06 18:00  end

cases 100..100: orange, closed, 王干部

case 101: orange, visited, 王干部, due 03-18 23:59
03-04 09:00  raised 橙色 98.04分：看病花销、花销较大、花销很大、收入减花销低于监测线。
             依据：防止返贫监测预警规则 2027.1
03-04 09:00  message 王干部,赵队长,工作群
03-04 15:00  needs_help by 孙队员: 101 1
03-04 15:00  message 王干部,孙队员

cases 102..102: orange, closed, 王干部

log reply case=100 gateway=sms result=not_true
log reply case=101 gateway=sms result=needs_help
log reply case=102 gateway=sms result=not_true
