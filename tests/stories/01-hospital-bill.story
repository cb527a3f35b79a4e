# The departments have reported, and none of them knows of a visit to 张三. His yearly one is
# therefore on the task list. The answer below ends that task, which is no step of the case.
03-02 18:00  heartbeats

# The README's first example. A hospital bill is most of what a family can raise in a year.
# Orange asks the family's cadre and the village work team for a visit within five working days.
03-03 09:00  event medical.bill person/H1 kind=inpatient self_paid=30000
03-03 09:00  to 王干部,赵队长: 橙色预警：石桥村三组的张三，看病花销大，请5个工作日内入户。
             需帮回“100 1”，已帮2，无风险3，未遇4
# A group chat gets no names.
03-03 09:00  to 工作群: 预警（橙色）：大溪镇石桥村看病花销大，涉及1户，请3月10日前办理。编号100

# The cadre has been there, and answers "needs help". The receipt names the help that fits best.
03-03 15:00  from 王干部: 100 1
03-03 15:00  to 王干部: 已记下：编号100 三组张三需帮扶，请3月17日前落实，落实了回“100 5”加措施。
             可以办医疗救助：看病负担不起的，带结算单找乡镇医保窗口

# Two days later the family has medical aid: "5" records a measure.
03-05 10:00  from 王干部: 100 5 医疗救助
03-05 10:00  to 王干部: 已记下：编号100 三组张三，帮扶中。有事会再通知您。答错可重答
03-06 18:00  end

case 100: orange, helping, 王干部, due 08-26 23:59
03-03 09:00  raised 橙色 88.24分：看病花销、花销较大、花销很大、收入减花销低于监测线。
             依据：防止返贫监测预警规则 2027.1
03-03 09:00  message 王干部,赵队长,工作群
03-03 15:00  needs_help by 王干部: 100 1
03-03 15:00  message 王干部
03-05 10:00  measure by 王干部: 医疗救助，医保部门提供，2026-03-05到户
03-05 10:00  message 王干部

log reply case=100 gateway=sms result=needs_help
log reply case=100 gateway=sms result=measure
