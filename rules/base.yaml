# What all rules share: the categories, the levels, and how means and costs are computed.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 各规则共用的部分：原因分哪几类、预警分几级、家底和花销怎么算。
#
# 部门报来的花销，和这一户的家底、收入监测线比，定出等级；等级决定什么时候告诉责任人和工作队。
ruleset: 防止返贫监测预警规则
version: 2027.1
effective: {from: 2023-01-01}

# 一户为什么难。risk：纳入监测时记哪种致贫返贫风险，取分数最高的原因；都没有写的，照农户申报的，再没有记“其他”
categories:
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
  visit: {label: 走访发现}
  income: {label: 收支}

levels: # 等级由规则的 level 定，各是什么意思；cooldown 这么多天内同一级不重复通知
  yellow: {label: 黄色, cooldown: 30d} # 第二天早上告诉责任人和工作队；去不去，问熟悉他家的人（voting.yaml）
  orange: {label: 橙色, cooldown: 30d} # 马上通知责任人和工作队入户，夜里的等到早上；不表决
  red: {label: 红色, cooldown: 15d} # 不分昼夜，马上通知责任人和工作队入户；不表决

lists:
  poor_kinds: [out, unstable, edge, sudden] # 已脱贫户和三类监测对象；其余是一般农户

# 一步起一个名字，后面的算式和规则按名字引用。念出来叫什么，写在文件末尾的 names 里。
# 县里要调的数字是参数（p.名字）。这里直接写的数是折算办法的一部分，一般不用动。
macros:
  # ---- 家底：遇上坏年景，这一户拿得出多少钱。只用来和花销比，家底薄本身不是预警的理由

  family_size: math.greatest(1, hh.members_n.orValue(members.size()))

  # 一年收入：名册、走访、年度核定里最新的那个数；都没有，按家里几个劳动力、几个老人估
  working_age_from: 18
  working_age_until: 60
  adults: >-
    members.filter(m, known(m.birth)
      && years_since(m.birth) >= working_age_from && years_since(m.birth) < working_age_until).size()
  elders: members.filter(m, known(m.birth) && years_since(m.birth) >= working_age_until).size()
  # 连大人的年龄都不知道的，不能当作没有收入：往低里估，每人按一个老人算
  income_guessed: >-
    adults + elders > 0 ? p.worker_income * adults + p.elder_income * elders : p.elder_income * family_size
  income: hh.income_12m.orValue(income_guessed.orValue(0))

  # 积蓄和能借到的：村级信息员每年估一次，分五档
  cushion_times: >-
    hh.cushion == 0 ? 0.4 : hh.cushion == 1 ? 1.0 : hh.cushion == 2 ? 2.0 : hh.cushion == 3 ? 5.0 : 12.0
  # 一个人估高了，这一户就再也没有人问，所以两万以上的最多按一年收入算
  savings_trusted_times: 2
  savings_rated: >-
    math.least(math.greatest(income, p.savings_unit * savings_trusted_times), p.savings_unit * cushion_times)
  # 没估过的，当作一年收入的六成，最多五万
  savings_guessed_share: 0.6
  savings_guessed_times: 5
  savings_guessed: math.least(income * savings_guessed_share, p.savings_unit * savings_guessed_times)
  savings: "known(hh.cushion) ? savings_rated : savings_guessed"

  spare_share: 0.25 # 改这个数，cost.yaml 里写给干部看的“÷4”也要改
  means: math.greatest(p.means_floor, income * spare_share + savings)

  # 说原因时，估出来的数写明是估的
  income_is: 'known(hh.income_12m) ? "" : "估算"'
  savings_is: 'known(hh.cushion) ? "" : "估算"'
  floor_is: 'means > p.means_floor ? "" : "，太少，按最低数算"'

  # ---- 花销：近12个月自家出的、损失的、少挣的，减去报销、救助、赔付。一件事只算一次，哪一类也不算成负的
  # 人去世、迁出了，已经花掉的、少挣的照样算（including_former）

  # 少挣多少按这一户算：一个劳动力当作挣全家收入的一半，不少于全县的数
  wage_share: 0.5
  wage: math.greatest(p.worker_income, income * wage_share)

  # 看病。确诊大病的另算误工：病人和陪护的人都干不了活
  year_bills: medical.bill.within(days(365)).sum(self_paid)
  year_refunds: medical.refund.within(days(365)).sum(amount)
  year_diagnoses: health.severe.including_former().within(days(365)).count()
  illness_share: 0.3
  health_cost: math.greatest(0, year_bills - year_refunds) + wage * illness_share * year_diagnoses

  # 上学，只算比平常年份多出来的。考到外地的，学费常常没有人报，所以升了学就至少按估的算
  new_in_college: edu.enrolled.within(days(365)).where(stage == "college").count()
  new_in_senior: edu.enrolled.within(days(365)).where(stage == "senior").count()
  senior_share: 0.4
  new_fees: p.college_year * (new_in_college + senior_share * new_in_senior)
  year_fees: edu.fee.within(days(365)).sum(self_paid)
  year_school_aid: edu.aid.within(days(365)).sum(amount)
  school_cost: math.greatest(0, math.greatest(new_fees, year_fees) - year_school_aid - p.school_usual)

  # 受灾。庄稼、牲口的损失不全算：多少还能收一些、补种一些
  year_disaster_loss: disaster.loss.within(days(365)).sum(loss)
  year_farm_loss: farm.loss.within(days(365)).sum(amount)
  farm_share: 0.7
  year_fire_loss: accident.fire.within(days(365)).where(known(loss)).sum(loss)
  year_insurance: insurance.paid.within(days(365)).sum(amount)
  harm_cost: math.greatest(0, year_disaster_loss + year_farm_loss * farm_share + year_fire_loss - year_insurance)

  # 没了工作：当时算一期，满 90、180 天还没找到各再加一期
  jobless: >-
    work.lost.unless(work.hired, person).unless(work.post, person).unless(work.renewed, person)
      .within(days(365))
  lost_jobs: jobless.including_former()
  # 报了月工资的，一期是三个月的工资；没报的，按一个劳动力的收入估
  paid_jobs: lost_jobs.where(monthly_wage.orValue(0) > 0)
  other_jobs: lost_jobs.where(monthly_wage.orValue(0) == 0)
  wage_steps: >-
    paid_jobs.sum(monthly_wage) + paid_jobs.older_than(days(90)).sum(monthly_wage)
    + paid_jobs.older_than(days(180)).sum(monthly_wage)
  jobless_steps: other_jobs.count() + other_jobs.older_than(days(90)).count() + other_jobs.older_than(days(180)).count()
  jobless_share: 0.25
  months_a_year: 12
  wages_lost: wage_steps * months_a_year * jobless_share
  work_cost: wages_lost + wage * jobless_share * jobless_steps
  wages_ahead: paid_jobs.sum(monthly_wage) * months_a_year - wages_lost # 找不到工作的话，这一年还要少挣的

  # 意外：折成少了几个劳动力的收入。不论谁去世，另加办丧事的钱
  year_injured: accident.report.within(days(365)).where(outcome == "injury").count()
  maimed: >-
    accident.report.within(days(365)).where(outcome != "injury").count()
    + crime.victim.within(days(365)).where(outcome != "injury").count()
  year_deaths: person.death.within(days(365)).count()
  year_earner_deaths: person.death.within(days(365)).where(main_earner.orValue(false)).count()
  new_disabled: disability.granted.where(grade <= 2).unless(disability.expired, person)
  year_disabled: new_disabled.including_former().within(days(365)).count()
  injury_share: 0.25
  death_share: 0.8
  disability_share: 0.4
  # 事故和随后的死亡登记、残疾评定是一件事，算多的那个
  workers_lost: >-
    math.greatest(death_share * maimed, death_share * year_earner_deaths + disability_share * year_disabled)
  accident_cost: wage * (injury_share * year_injured + workers_lost) + p.funeral * year_deaths

  # 停发的、批了没发到的待遇和分红，算一年少拿多少
  year_aid_stops: aid.stopped.within(days(365)).count()
  monthly_unpaid: aid.unpaid.within(days(365)).where(known(amount)).max(amount).orValue(0)
  year_dividends_lost: asset.stopped.within(days(365)).where(known(amount)).sum(amount)
  benefit_cost: p.benefit_year * year_aid_stops + monthly_unpaid * months_a_year + year_dividends_lost

  costs: health_cost + school_cost + harm_cost + work_cost + accident_cost + benefit_cost
  burden: 100 * (costs / means) # 花销占家底的百分之几

  # ---- 宽裕的人家先问再去：人均收入高的，橙色、红色预警线按比例抬高。收入或人口不详的不抬
  ease_from_times: 1.5
  ease_ratio: hh.income_12m / (p.income_line * ease_from_times * (hh.members_n + left_since_income))
  headroom_most: 4.0
  headroom: math.least(headroom_most, math.greatest(1.0, ease_ratio.orValue(1.0)))

  # ---- 鉴定为危房、之后没有改造、也没有重新鉴定为安全的
  bad_house: >-
    house.inspect.where(grade in ["C", "D"])
      .unless(house.repaired).unless(house.inspect.where(grade in ["A", "B"]))

# 念规则（rules show）、说原因（explain）时，上面的算式叫什么
names:
  # 家底
  family_size: 家里的人数
  working_age_from: 算劳动力的年龄
  working_age_until: 算老人的年龄
  adults: 劳动年龄的人数
  elders: 老人的人数
  income_guessed: 按人口估的收入
  income: 一年收入
  cushion_times: 积蓄那一档的倍数
  savings_trusted_times: 不看收入也认的倍数
  savings_rated: 村里估的积蓄
  savings_guessed_share: 积蓄占收入的比例
  savings_guessed_times: 按收入估的最高倍数
  savings_guessed: 按收入估的积蓄
  savings: 积蓄
  spare_share: 收入里拿得出的比例
  means: 家底
  # 看病
  wage_share: 一个劳动力占全家收入的比例
  wage: 一个劳动力的收入
  year_bills: 自付的医疗费
  year_refunds: 事后的报销
  year_diagnoses: 确诊大病的次数
  illness_share: 大病误工的比例
  health_cost: 看病花销
  # 上学
  new_in_college: 考上大学的人数
  new_in_senior: 升高中、中职的人数
  senior_share: 高中、中职折成大学的比例
  new_fees: 升学的花费
  year_fees: 自付的学费
  year_school_aid: 领到的资助
  school_cost: 上学花销
  # 受灾
  year_disaster_loss: 因灾损失
  year_farm_loss: 产业损失
  farm_share: 产业损失计入的比例
  year_fire_loss: 火灾损失
  year_insurance: 保险赔付
  harm_cost: 受灾损失
  # 务工
  wage_steps: 每期月工资的合计
  wages_lost: 按月工资算少挣的
  wages_ahead: 这一年还要少挣的工资
  jobless_steps: 失业的期数
  jobless_share: 失业一期少挣的比例
  work_cost: 务工减收
  # 意外
  year_injured: 事故受伤人数
  maimed: 事故死残人数
  year_deaths: 去世的人数
  year_earner_deaths: 去世的主要劳动力人数
  year_disabled: 新评一、二级残疾的人数
  injury_share: 受伤少挣的比例
  death_share: 死亡、致残少挣的比例
  disability_share: 新评残疾少挣的比例
  workers_lost: 因死残少了的劳动力
  accident_cost: 意外减收
  # 待遇
  year_aid_stops: 停发的待遇项数
  monthly_unpaid: 每月没发到的待遇
  months_a_year: 一年的月数
  year_dividends_lost: 停了的分红
  benefit_cost: 待遇减少
  # 合起来
  costs: 全部花销
  burden: 花销占家底
  ease_from_times: 算宽裕的监测线倍数
  ease_ratio: 收入和宽裕线之比
  headroom_most: 最多抬高的倍数
  headroom: 收入宽裕的倍数
