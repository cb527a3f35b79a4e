# Hail is reported for the whole village, and no office knows yet whom it has hurt. So the village is
# asked for names.
03-03 15:00  event disaster.hail area/610999101201 severity=4
03-03 15:00  to 赵队长: 橙色预警：石桥村近来遭了灾，请5个工作日内了解：哪些户收成没了、家里又扛不住？
             请回户主姓名，没有回3。编号100
03-03 15:00  to 周信息员: 请您帮忙：石桥村近来遭了灾，请尽快了解：哪些户收成没了、家里又扛不住？
             请回户主姓名，没有回3。编号100
03-03 15:00  to 工作群: 预警（橙色）：大溪镇石桥村遭了灾，涉及3户，请3月10日前办理。编号100

# The informant names one family, which gets a case and a visit of its own.
03-04 09:00  from 周信息员: 100 李四
03-04 09:00  to 周信息员: 已记下：编号100 石桥村，您说的户会有人去看。谢谢您。答错可重答
03-04 09:00  to 王干部,赵队长: 橙色预警：石桥村一组的李四，走访发现困难，请5个工作日内入户。
             需帮回“101 1”，已帮2，无风险3，未遇4
03-04 09:00  to 工作群: 预警（橙色）：大溪镇石桥村走访发现困难，涉及1户，请3月11日前办理。编号101

# The team leader knows of no other family. The village's case ends, and the family's goes on.
03-04 14:00  from 赵队长: 100 3
03-04 14:00  to 赵队长: 已记下：编号100 石桥村，无风险。已办结。如果预警信息有误，请再回复31。答错可重答
03-05 18:00  end

case 100: orange, closed, 赵队长
03-03 15:00  raised 橙色 0分：村里遭灾。依据：防止返贫监测预警规则 2027.1
03-03 15:00  question 准备问周信息员
03-03 15:00  question 准备问赵队长
03-03 15:00  message 赵队长,工作群,周信息员
03-04 09:00  voted_needy by 周信息员: 指出1户，逐户入户
03-04 09:00  message 周信息员
03-04 14:00  not_true by 赵队长: 100 3
03-04 14:00  message 赵队长

case 101: orange, open, 王干部, due 03-11 23:59
03-04 09:00  raised 橙色 0分：走访发现或村里指出。依据：防止返贫监测预警规则 2027.1
03-04 09:00  message 王干部,赵队长,工作群

log reply case=100 gateway=sms result=voted_needy
log reply case=100 gateway=sms result=not_true
