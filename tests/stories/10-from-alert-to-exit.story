# One family's whole way: an alert, entry into monitoring, help, and the exit half a year later.
03-03 09:00  event house.lost household/H2 cause=wind damage=severe
03-03 09:00  to 王干部,赵队长: 橙色预警：石桥村一组的李四，房屋因灾受损，请5个工作日内入户。
             需帮回“100 1”，已帮2，无风险3，未遇4
03-03 09:00  to 工作群: 预警（橙色）：大溪镇石桥村房屋因灾受损，涉及1户，请3月10日前办理。编号100
03-03 15:00  from 王干部: 100 1
03-03 15:00  to 王干部: 已记下：编号100 一组李四需帮扶，请3月17日前落实，落实了回“100 5”加措施。
             可以办住房改造：唯一住房是危房的，找村委会申请，带户口本

# ---- Entry. The cadre proposes it, and each step is put to the person who has to take it.
03-04 09:00  shouwang case act 100 applied --by C1 --reason 唯一住房不能住了
03-04 09:00  to 王干部: 待办：石桥村一组的李四，房屋因灾受损，现为承诺授权，请3月6日前办理。
             回复先写编号100，已签字回7，不愿回8加原因
03-04 10:00  from 王干部: 100 7
03-04 10:00  to 王干部: 已记下：编号100 一组李四，待信息比对。接下来由刘专干办理。答错可重答
03-04 10:00  to 刘专干: 待办：大溪镇石桥村一组的李四，房屋因灾受损，现为信息比对，请3月6日前办理。
             回复先写编号100，符合回7，不符合回8加原因
03-04 14:00  from 刘专干: 100 7
03-04 14:00  to 刘专干: 已记下：编号100 一组李四，待村级评议。接下来由赵队长办理。答错可重答
03-04 14:00  to 赵队长: 待办：石桥村一组的李四，房屋因灾受损，现为村级评议，请3月6日前办理。
             回复先写编号100，同意回7，不同意回8加原因

# The village agrees, and a public notice hangs for five whole days.
03-05 09:00  from 赵队长: 100 7
03-05 09:00  to 赵队长: 已记下：石桥村一组的李四，房屋因灾受损，现为村级公示，请3月10日前办理。
             回复先写编号100，今天张贴，有异议回8加内容
03-11 07:00  to 刘专干: 待办：大溪镇石桥村一组的李四，房屋因灾受损，现为乡镇审核，请3月12日前办理。
             回复先写编号100，同意回7，不同意回8加原因
03-11 09:00  from 刘专干: 100 7
03-11 09:00  to 刘专干: 已记下：编号100 一组李四，待县级审定。接下来由李主任办理。答错可重答
03-11 09:00  to 李主任: 待办：大溪镇石桥村一组的李四，可选类别：边缘易致贫户或突发严重困难户，现为县级审定，
             请3月13日前办理。回复先写编号100，否回8加原因，同意回7加类别
03-11 14:00  from 李主任: 100 7 突发严重困难户
03-11 14:00  to 李主任: 已记下：编号100 一组李四，已纳入待帮扶。接下来由王干部办理。答错可重答
03-11 14:30  to 王干部: 由您负责（橙色）：石桥村一组的李四，房屋因灾受损，现为已纳入待帮扶，
             请3月25日前办理。回复先写编号100，已落实回5加措施

# ---- Help. The cadre records it, and visits once a quarter. At last the house is rebuilt.
03-13 10:00  from 王干部: 100 5 住房改造
03-13 10:00  to 王干部: 已记下：编号100 一组李四，监测帮扶中。有事会再通知您。答错可重答
06-01..08-24/84 10:00  event visit.done household/H2
09-09 10:00  event house.repaired household/H2
09-11 18:00  to 王干部: 橙色催办：石桥村一组的李四，房屋因灾受损，现为监测帮扶中，
             请10月8日前办理。回复先写编号100，再帮回5，解除回6加原因

# ---- Exit. It needs half a year of monitoring, and a visit that finds every condition met.
09-14 14:00  event registry.household household/H2 labor_n=2 safe_water=true income_stable=true
09-14 14:00  event registry.household household/H2 others_dropout=false others_uninsured=false
09-14 14:00  event registry.person person/H2 household=H2 insured=paid birth=1975-04-02
09-14 15:00  from 王干部: 100 6 房子修好了，收入稳定
09-14 15:00  to 王干部: 已记下：编号100 一组李四，待消除评议。接下来由赵队长办理。答错可重答
09-14 15:00  to 赵队长: 待办：石桥村一组的李四，拟消除风险，现为消除评议，请9月28日前办理。
             回复先写编号100，同意回7，不同意回8加原因
09-15 09:00  from 赵队长: 100 7
09-15 09:00  to 赵队长: 已记下：石桥村一组的李四，拟消除风险，现为消除公示，请9月20日前办理。
             回复先写编号100，今天张贴，有异议回8加内容
09-21 07:00  to 刘专干: 待办：大溪镇石桥村一组的李四，拟消除风险，现为消除审核，请9月28日前办理。
             回复先写编号100，同意回7，不同意回8加原因
09-21 14:00  from 刘专干: 100 7
09-21 14:00  to 刘专干: 已记下：编号100 一组李四，待消除审定。接下来由李主任办理。答错可重答
09-21 14:00  to 李主任: 待办：大溪镇石桥村一组的李四，拟消除风险，现为消除审定，请9月29日前办理。
             回复先写编号100，同意回7，不同意回8加原因
09-22 09:00  from 李主任: 100 7
09-22 09:00  to 李主任: 已记下：编号100 一组李四，已解除。接下来由王干部办理。答错可重答
09-22 18:00  end

# All the while, the departments report regularly, and the county gets its weekly sign of life. The
# neighbour who was once poor has had his yearly visit, so no weekly text asks for it.
03-10 10:00  event visit.done household/H1
03-10..09-22/14 12:00  heartbeats
03-09..09-21/7 10:00  to 李主任: 防返贫预警每周报平安：系统在运行，在办1件。哪一周收不到，请联系管理员。无需回复

# The case stays open for three checks, of which the first is due in 30 days.
case 100: orange, cleared, 王干部, due 10-22 09:00
03-03 09:00  raised 橙色 0分：房屋因灾严重损坏。依据：防止返贫监测预警规则 2027.1
03-03 09:00  message 王干部,赵队长,工作群
03-03 15:00  needs_help by 王干部: 100 1
03-03 15:00  message 王干部
03-04 09:00  applied by 王干部: 唯一住房不能住了
03-04 09:00  message 王干部
03-04 10:00  agreed by 王干部: 100 7
03-04 10:00  handed_over 由王干部转给刘专干（乡镇专干）
03-04 10:00  message 刘专干,王干部
03-04 14:00  agreed by 刘专干: 100 7
03-04 14:00  handed_over 由刘专干转给赵队长（驻村工作队）
03-04 14:00  message 赵队长,刘专干
03-05 09:00  agreed by 赵队长: 100 7
03-05 09:00  message 赵队长
03-10 23:59  due “村级公示”时间到
03-10 23:59  handed_over 由赵队长转给刘专干（乡镇专干）
03-10 23:59  deferred 免打扰时段，给刘专干的消息推迟到2026-03-11 07:00
03-11 07:00  message 刘专干
03-11 07:00  sent 推迟的消息已发给刘专干
03-11 09:00  agreed by 刘专干: 100 7
03-11 09:00  handed_over 由刘专干转给李主任（县专干）
03-11 09:00  message 李主任,刘专干
03-11 14:00  agreed by 李主任: 100 7 突发严重困难户
03-11 14:00  handed_over 由李主任转给王干部（帮扶责任人）
03-11 14:00  monitored 登记为防止返贫致贫对象：突发严重困难户
03-11 14:00  message 李主任
03-11 14:10  message 王干部
03-13 10:00  measure by 王干部: 住房改造，住建部门提供，2026-03-13到户
03-13 10:00  message 王干部
09-09 10:00  eased 无 0分
09-11 17:30  reminded 时限已过50%，提醒责任人
09-11 18:00  message 王干部
09-11 18:00  sent 推迟的消息已发给王干部
09-14 15:00  proposed by 王干部: 100 6 房子修好了，收入稳定
09-14 15:00  handed_over 由王干部转给赵队长（驻村工作队）
09-14 15:00  message 赵队长,王干部
09-15 09:00  agreed by 赵队长: 100 7
09-15 09:00  message 赵队长
09-20 23:59  due “消除公示”时间到
09-20 23:59  handed_over 由赵队长转给刘专干（乡镇专干）
09-20 23:59  deferred 免打扰时段，给刘专干的消息推迟到2026-09-21 07:00
09-21 07:00  message 刘专干
09-21 07:00  sent 推迟的消息已发给刘专干
09-21 14:00  agreed by 刘专干: 100 7
09-21 14:00  handed_over 由刘专干转给李主任（县专干）
09-21 14:00  message 李主任,刘专干
09-22 09:00  agreed by 李主任: 100 7
09-22 09:00  monitored 不再是防止返贫致贫对象
09-22 09:00  handed_over 由李主任转给王干部（帮扶责任人）
09-22 09:00  message 李主任

log reply case=100 gateway=sms result=needs_help
log reply case=100 gateway=sms result=agreed
log reply case=100 gateway=sms result=agreed
log reply case=100 gateway=sms result=agreed
log reply case=100 gateway=sms result=agreed
log reply case=100 gateway=sms result=agreed
log reply case=100 gateway=sms result=measure
log reply case=100 gateway=sms result=proposed
log reply case=100 gateway=sms result=agreed
log reply case=100 gateway=sms result=agreed
log reply case=100 gateway=sms result=agreed
