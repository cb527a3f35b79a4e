# 各规则共用的部分：原因分哪几类、预警分几级、家底和花销怎么算。
#
# 部门报来的花销，和这一户的家底、收入监测线比，定出等级；等级决定什么时候告诉责任人和工作队。
ruleset: 防止返贫监测预警规则
version: 2027.1
effective: {from: 2023-01-01}

categories: # 一户为什么难。risk：纳入监测时记哪种致贫返贫风险，取分数最高的原因；都没有写的，照农户申报的，再没有记“其他”
  health: {label: 因病, risk: ill}
  school: {label: 因学, risk: school}
  disaster: {label: 因灾, risk: disaster}
  work: {label: 务工, risk: jobless}
  accident: {label: 意外, risk: accident}
  policy: {label: 待遇}
  disabled: {label: 因残, risk: disabled}
  housing: {label: 住房饮水, risk: housing}
  support: {label: 赡养}
  report: {label: 申报}
  income: {label: 收支}

levels: # 等级由规则的 hard 定，各是什么意思；cooldown 这么多天内同一级不重复通知
  yellow: {label: 黄色, cooldown: 30d} # 第二天早上告诉责任人和工作队；去不去，问两个熟悉他家的人（voting.yaml）
  orange: {label: 橙色, cooldown: 30d} # 马上通知责任人和工作队入户，夜里的等到早上；不表决
  red: {label: 红色, cooldown: 15d} # 不分昼夜，马上通知责任人和工作队入户；不表决

lists:
  poor_kinds: [out, unstable, edge, sudden] # 已脱贫户和三类监测对象；其余是一般农户

# 念规则（rules show）、说原因（explain）时，下面的算式叫什么
names:
  {burden: 花销占家底, costs: 全部花销, means: 家底, income: 一年收入, headroom: 收入宽裕的倍数, savings: 积蓄, wage: 一个劳动力的收入,
   jobless_steps: 失业的期数, maimed: 事故死残人数, new_fees: 升学的花费, health_cost: 看病花销, school_cost: 上学花销, harm_cost: 受灾损失, work_cost: 务工减收, accident_cost: 意外减收, benefit_cost: 待遇减少}

macros:
  # ---- 家底：遇上坏年景，这一户拿得出多少钱。只用来和花销比，家底薄本身不是预警的理由。
  # 家底 = 一年收入的四分之一 + 积蓄和能借到的钱，最少算 means_floor
  adults: members.filter(m, known(m.birth) && years_since(m.birth) >= 18 && years_since(m.birth) < 60).size()
  elders: members.filter(m, known(m.birth) && years_since(m.birth) >= 60).size()
  # 一年收入：名册、走访、年度核定里最新的那个数；都没有，按家里几个劳动力、几个老人估
  income: hh.income_12m.orValue((p.worker_income * adults + p.elder_income * elders).orValue(0))
  # 积蓄和能借到的：村级信息员每年估一次，五档，约是一万元的 0.4、1、2、5、12 倍；没估过的，当作一年收入的六成，最多五万。
  # 一个人估高了，这一户就再也没有人问，所以两万以上的最多按一年收入算
  savings: "!known(hh.cushion) ? math.least(income * 0.6, p.savings_unit * 5) : math.least(math.greatest(income, p.savings_unit * 2), p.savings_unit * (hh.cushion == 0 ? 0.4 : hh.cushion == 1 ? 1.0 : hh.cushion == 2 ? 2.0 : hh.cushion == 3 ? 5.0 : 12.0))"
  means: math.greatest(p.means_floor, income * 0.25 + savings)

  # 说原因时，估出来的数写明是估的
  income_is: 'known(hh.income_12m) ? "" : "估算"'
  savings_is: 'known(hh.cushion) ? "" : "估算"'
  floor_is: 'means > p.means_floor ? "" : "，太少，按最低数算"'

  # ---- 花销：近12个月自家出的、损失的、少挣的，减去报销、救助、赔付。一件事只算一次，哪一类也不算成负的。
  # 少挣多少按这一户算：一个劳动力当作挣全家收入的一半，不少于全县的数
  wage: math.greatest(p.worker_income, income * 0.5)
  # 确诊大病的，另算少挣三成的年收入：病人和陪护的人都干不了活
  health_cost: math.greatest(0, medical.bill.within(days(365)).sum(self_paid) - medical.refund.within(days(365)).sum(amount)) + wage * 0.3 * health.severe.within(days(365)).count()
  # 学费只算比平常年份多出来的。考到外地的，学费常常没有人报：考上大学至少算一年的花费，高中、中职算它的四成
  new_fees: p.college_year * (edu.enrolled.within(days(365)).where(stage == "college").count() + 0.4 * edu.enrolled.within(days(365)).where(stage == "senior").count())
  school_cost: math.greatest(0, math.greatest(new_fees, edu.fee.within(days(365)).sum(self_paid)) - edu.aid.within(days(365)).sum(amount) - p.school_usual)
  # 庄稼、牲口的损失算七成：多少还能收一些、补种一些
  harm_cost: math.greatest(0, disaster.loss.within(days(365)).sum(loss) + farm.loss.within(days(365)).sum(amount) * 0.7 + accident.fire.within(days(365)).where(known(loss)).sum(loss) - insurance.paid.within(days(365)).sum(amount))
  # 没了工作：当时算一期，满 90、180 天还没找到各再加一期，一期是他一年收入的四分之一
  jobless: work.lost.unless(work.hired, person).unless(work.post, person).unless(work.renewed, person).within(days(365))
  jobless_steps: jobless.count() + jobless.older_than(days(90)).count() + jobless.older_than(days(180)).count()
  work_cost: wage * 0.25 * jobless_steps
  new_disabled: disability.granted.where(grade <= 2).unless(disability.expired, person)
  # 受伤耽误四分之一年；死亡、致残少了大半个劳动力；新评一、二级残疾算四成。事故和随后的死亡登记、残疾评定是一件事，算多的那个。不论谁去世，另加办丧事的钱
  maimed: accident.report.within(days(365)).where(outcome != "injury").count() + crime.victim.within(days(365)).where(outcome != "injury").count()
  accident_cost: wage * (0.25 * accident.report.within(days(365)).where(outcome == "injury").count() + math.greatest(0.8 * maimed, 0.8 * person.death.within(days(365)).where(main_earner.orValue(false)).count() + 0.4 * new_disabled.within(days(365)).count())) + p.funeral * person.death.within(days(365)).count()
  # 停发的、批了没发到的待遇和分红，算一年少拿多少
  benefit_cost: p.benefit_year * aid.stopped.within(days(365)).count() + aid.unpaid.within(days(365)).where(known(amount)).max(amount).orValue(0) * 12 + asset.stopped.within(days(365)).where(known(amount)).sum(amount)
  costs: health_cost + school_cost + harm_cost + work_cost + accident_cost + benefit_cost
  burden: 100 * (costs / means) # 花销占家底的百分之几
  # 人均收入超过监测线一倍半的，橙色线、红色线按比例抬高，最多四倍：宽裕的人家先问再去。收入或人口不详的不抬
  headroom: math.least(4.0, math.greatest(1.0, (hh.income_12m / (p.income_line * 1.5 * hh.members_n)).orValue(1.0)))

  # 鉴定为危房、之后没有改造、也没有重新鉴定为安全的
  bad_house: house.inspect.where(grade in ["C", "D"]).unless(house.repaired).unless(house.inspect.where(grade in ["A", "B"]))
