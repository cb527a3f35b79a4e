# The insurer sends a bill with one zero too many.
03-03 09:00  event medical.bill person/H1 kind=inpatient self_paid=30000 id=bill-1
03-03 09:00  to 王干部,赵队长: 橙色预警：大溪镇石桥村三组的张三，看病花销大，请5个工作日内入户。
             编号100，回编号加数字：1需帮 2已帮 3无风险 4未遇
03-03 09:00  to 工作群: 预警（橙色）：大溪镇石桥村看病花销大，涉及1户，请3月10日前办理。编号100

# It corrects the bill before anybody has gone. The case ends, and everybody who was alerted hears
# so once. Planned for 4.0: an orange case stays until a person ends it.
03-03 14:00  event medical.bill person/H1 kind=inpatient self_paid=3000 reverses=bill-1
03-03 14:00  to 王干部,赵队长: 防返贫通知，更正：大溪镇石桥村三组的张三（看病花销大），预警原因已不成立，
             不必再为此入户。编号100，无需回复
03-03 14:00  to 工作群: 大溪镇石桥村编号100的预警已解除，不用再管。
03-06 18:00  end

# A withdrawn case is listed at the lowest level, whatever it had.
case 100: yellow, closed, 王干部
03-03 09:00  raised 橙色 88.24分：看病花销、花销较大、花销很大、收入减花销低于监测线。
             依据：防止返贫监测预警规则 2027.1，参数第3版
03-03 09:00  message 王干部,赵队长,工作群
03-03 14:00  withdrawn 触发的记录已被撤销
03-03 14:00  eased 无 8.82分：看病花销
03-03 14:00  message 王干部,赵队长,工作群
