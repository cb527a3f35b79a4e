# A cadre answers for two families as people do: with remarks, without a space, and twice.
03-03 09:00  event medical.bill person/H1 kind=inpatient self_paid=30000
03-03 09:00  to 王干部,赵队长: 橙色预警：*张三，看病花销大，请5个工作日内入户。*
03-03 09:00  to 工作群: 预警（橙色）：*编号100
03-03 11:00  event medical.bill person/H2 kind=inpatient self_paid=30000
03-03 11:00  to 王干部,赵队长: 橙色预警：*李四，看病花销大，请5个工作日内入户。*
03-03 11:00  to 工作群: 预警（橙色）：*编号101

# "I will go on the 4th" has no answer in it. Each such text gets a response, however many there are.
03-03 12:00  from 王干部: 100 4号去
03-03 12:00  to 王干部: 您对编号100 三组张三的答复还没有生效：没有看懂，请回编号加数字。1需帮 2已帮 3无风险 4未遇
03-03 12:30  from 王干部: 101 家里挺好的
03-03 12:30  to 王干部: 您对编号101 *李四的答复还没有生效：没有看懂，请回编号加数字。1需帮 2已帮 3无风险 4未遇
# Only a text that he has already sent today gets none.
03-03 13:00  from 王干部: 100 4号去

# Good news is not taken beside unknown words, which could mean the opposite.
03-03 14:00  from 王干部: 101 3 儿子在外打工
03-03 14:00  to 王干部: 您对编号101 *李四的答复还没有生效：数字以外的话没有看懂。确实无风险，请只回101 3

# "Nobody at home", in everyday words. The gateway delivers it twice, and it counts once.
03-04 09:00  from 王干部: 100家里没人
03-04 09:00  to 王干部: 已记下*编号100 三组张三*未遇到人。请3月10日前入户再答复。答错可重答
03-04 09:30  from 王干部: 100家里没人

# A number and a digit decide. "May need the minimum allowance" is a note.
03-04 15:00  from 王干部: 100 1 可能要办低保
03-04 15:00  to 王干部: 已记下：编号100 三组张三需帮扶，请3月18日前落实，*

# "Helped: brought rice and oil" names no measure. The receipt says so, and how to name one.
03-04 16:00  from 王干部: 100 2 送了米和油
03-04 16:00  to 王干部: 已记下*编号100 三组张三*措施还没有记上，请3月18日前落实。已落实的请回“100 5”加措施名称。答错可重答
03-04 16:30  from 王干部: 100 2 已办医疗救助
03-04 16:30  to 王干部: 已记下*编号100 三组张三*帮扶中。有事会再通知您。答错可重答

# Number and digit without a space can only mean the case that still waits.
03-04 17:00  from 王干部: 1013
03-04 17:00  to 王干部: 已记下*编号101 *李四*无风险。已办结。如果预警信息有误，请再回复31。答错可重答
03-04 18:00  end

case 100: orange, helping, 王干部, due 08-25 23:59
03-03 09:00  raised 橙色 88.24分：看病花销、花销较大、花销很大、收入减花销低于监测线。
             依据：防止返贫监测预警规则 2027.1
03-03 09:00  message 王干部,赵队长,工作群
03-03 12:00  unclear by 王干部: 100 4号去
03-03 12:00  message 王干部
03-04 09:00  unreached by 王干部: 100家里没人
03-04 09:00  message 王干部
03-04 15:00  needs_help by 王干部: 100 1 可能要办低保
03-04 15:00  message 王干部
03-04 16:00  needs_help by 王干部: 100 2 送了米和油
03-04 16:00  message 王干部
03-04 16:30  measure by 王干部: 医疗救助，医保部门提供，2026-03-04到户
03-04 16:30  message 王干部

cases 101..101: orange, closed, 王干部

log reply case=100 gateway=sms result=unclear,listed
log reply case=101 gateway=sms result=unclear,listed
log reply case=- gateway=sms result=taken
log reply case=101 gateway=sms result=unclear,listed
log reply case=100 gateway=sms result=unreached
log reply case=- gateway=sms result=taken
log reply case=100 gateway=sms result=needs_help
log reply case=100 gateway=sms result=needs_help
log reply case=100 gateway=sms result=measure
log reply case=101 gateway=sms result=not_true
