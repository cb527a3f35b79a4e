# A lost job takes a seventh of this family's means, which is yellow. Before anybody is sent there, the
# people who know the family are asked, on the next morning.
03-03 14:00  event work.lost person/H3 reason=cut
03-04 08:00  to 王干部,赵队长: 请问石桥村二组的王五近来没了工作，家里扛得住吗？
             需帮回“100 1”，无风险3，不清楚0
# The village's informant is not given the cause.
03-04 08:00  to 周信息员: 请问石桥村二组的王五近来遇到难处，家里扛得住吗？
             需帮回“100 1”，无风险3，不清楚0

# One "can cope" is not enough to leave the family alone. A vote gets no receipt.
03-04 09:00  from 赵队长: 100 3

# One "cannot cope" is enough for a visit.
03-04 11:00  from 周信息员: 100 1
03-04 11:00  to 王干部,赵队长: 黄色预警：石桥村二组的王五，没了工作，请10个工作日内入户。
             需帮回“100 1”，已帮2，无风险3，未遇4

# The cadre has skipped the question. He has been ordered to visit, so his "3" answers that order:
# the family manages. That ends the case, and the team leader hears so on the next morning.
03-05 15:00  from 王干部: 100 3
03-05 15:00  to 王干部: 已记下：编号100 二组王五，无风险。已办结。如果预警信息有误，请再回复31。答错可重答
03-06 08:00  to 赵队长: 防返贫通知，预警了结：石桥村二组的王五（无风险），不必再入户，有异议请找乡镇。编号100
03-06 18:00  end

case 100: yellow, closed, 王干部
03-03 14:00  raised 黄色 14.71分：务工减收、花销较大。依据：防止返贫监测预警规则 2027.1
03-03 14:00  question 准备问周信息员
03-03 14:00  question 准备问赵队长
03-03 14:00  question 准备问王干部
03-04 08:00  message 周信息员,赵队长,王干部
# The three days for the votes begin now. A step without a word of its own only repeats the score.
03-04 08:00  changed 现为14.71分
03-04 09:00  voted_copes by 赵队长: 100 3
03-04 11:00  voted_needy by 周信息员: 100 1
03-04 11:00  question 1人说扛不住，请入户
03-04 11:00  message 赵队长,王干部
03-05 15:00  not_true by 王干部: 100 3
03-05 15:00  message 王干部
03-06 07:59  message 赵队长

log reply case=100 gateway=sms result=voted_copes
log reply case=100 gateway=sms result=voted_needy
log reply case=100 gateway=sms result=not_true
