# A storm on a Tuesday night. One house collapses, which is red and wakes people at any hour.
03-03 23:30  event house.lost household/H2 cause=flood damage=collapsed
03-03 23:30  to 王干部,赵队长: 红色预警：石桥村一组的李四，房屋因灾倒塌，请马上、最迟24小时内入户。
             需帮回“100 1”，已帮2，无风险3，未遇4
03-03 23:30  to 工作群: 预警（红色）：大溪镇石桥村房屋因灾倒塌，涉及1户，请马上办理。编号100

# Another is badly damaged. That is orange, and waits for the end of the quiet hours. Its five
# working days count from the day of the report.
03-03 23:40  event house.lost household/H3 cause=flood damage=severe
03-04 07:00  to 王干部,赵队长: 橙色预警：石桥村二组的王五，房屋因灾受损，请3月10日前入户。
             需帮回“101 1”，已帮2，无风险3，未遇4
03-04 07:00  to 工作群: 预警（橙色）：大溪镇石桥村房屋因灾受损，涉及1户，请3月10日前办理。编号101

# The cadre opens the case's page, so nobody else is woken, and goes at once.
03-03 23:35  event case.act case/100 act=opened by=C1

# The answer counts at once, and its sender is awake to read the receipt.
03-04 00:30  from 王干部: 100 1
03-04 00:30  to 王干部: 已记下：编号100 一组李四需帮扶，请3月6日前落实，落实了回“100 5”加措施。
             可以办住房改造：唯一住房是危房的，找村委会申请，带户口本
03-04 18:00  end

case 100: red, visited, 王干部, due 03-06 23:59
03-03 23:30  raised 红色 0分：房屋因灾倒塌。依据：防止返贫监测预警规则 2027.1
03-03 23:30  message 王干部,赵队长,工作群
03-03 23:35  heard by 王干部: 打开了这一件的网页
03-04 00:30  needs_help by 王干部: 100 1
03-04 00:30  message 王干部

case 101: orange, open, 王干部, due 03-10 23:59
03-03 23:40  raised 橙色 0分：房屋因灾严重损坏。依据：防止返贫监测预警规则 2027.1
03-03 23:40  deferred 免打扰时段，给王干部的消息推迟到2026-03-04 07:00
03-03 23:40  deferred 免打扰时段，给赵队长的消息推迟到2026-03-04 07:00
03-03 23:40  deferred 免打扰时段，给石桥村工作队的消息推迟到2026-03-04 07:00
03-04 07:00  message 王干部
03-04 07:00  sent 推迟的消息已发给王干部
03-04 07:00  message 赵队长
03-04 07:00  sent 推迟的消息已发给赵队长
03-04 07:00  message 工作群
03-04 07:00  sent 推迟的消息已发给石桥村工作队

log reply case=100 gateway=sms result=needs_help
