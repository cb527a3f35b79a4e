# Income per head, the ranking by it, and the rules about low or unknown incomes.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 收入排队：主要按人均收入排先后，减去刚性支出和监测线比，找没有大花销、悄悄沉下去的户。
# 只列入每周短信，不立案。收入监测线和要立案的脱贫户在 ../income.yaml。
# 看一个村：shouwang income list --area 村的编码。页面按名字找这里的参数、算式和规则，名字不要改。

params:
  income_near: {label: 不到监测线的几倍算接近, unit: 倍, value: 1.2, min: 1.0, max: 3.0, group: 收入排队,
    source: 自拟：登记的收入有出入，略高于线的也去看看}
  income_week: {label: 每村每周按收入排队最多走访几户, unit: 户, value: 3, min: 0, max: 20, group: 收入排队,
    source: 自拟：工作队顺路看得过来；写0就不列入“本周顺路去看看”}
  income_visit_days: {label: 走访过的多少天内不再按收入列入, unit: 天, value: 365, min: 30, max: 1095, group: 收入排队,
    source: 自拟：没有变化的一年看一次，不重复入户}
  income_loss_weight: {label: 排先后时支出和损失按几倍扣, unit: 倍, value: 0.25, min: 0.0, max: 1.0, group: 收入排队,
    source: 自拟，参考了国外的住户调查：花得起钱的不一定最困难，全扣会把收入低的户挤到后面}
  income_fall: {label: 人均收入减刚性支出少了多少算明显下降, unit: "%", value: 20, min: 5, max: 100, group: 收入排队,
    source: 模拟测算：小的起落不值得跑一趟}
  beyond_aid: {label: 人均收入超过监测线几倍就不提示救助, unit: 倍, value: 4.5, min: 1.0, max: 100.0, group: 救助标准,
    source: 自拟：收入这么高的，申请了也难获批准；已认定的救助对象照样提示}

macros:
  # 收入只认登记的、核定的，哪个新用哪个。都没有就是不详，不估
  income_known: hh.income_12m

  # 报销、赔付只抵同期在它以前的花销：去年那笔过了期，它的报销不能抵今年的
  year_refunds: medical.refund.within(days(365)).up_to(medical.bill, self_paid, person).sum(amount)
  year_payouts: >-
    insurance.paid.within(days(365)).up_to(disaster.loss, loss).up_to(accident.fire, loss).up_to(farm.loss, amount)
      .sum(amount)

  # 刚性支出只算近12个月有记录的：看病、上学自付的，走访记下的别的必要支出。
  # 页面、表格、低不低于监测线和消除风险用这个数。
  # 吃住不减：监测线就是留给吃住的。认定刚性支出困难家庭要另加生活支出，见 benefits.yaml
  rigid_medical: math.greatest(0, medical.bill.within(days(365)).sum(self_paid) - year_refunds)
  rigid_school: >-
    math.greatest(0, edu.fee.within(days(365)).sum(self_paid) - edu.aid.within(days(365)).sum(amount))
  rigid_recorded: spend.record.within(days(365)).where(kind == "rigid").sum(amount).orValue(0)
  rigid: rigid_medical + rigid_school + rigid_recorded
  net_income: (income_known - rigid) / heads
  lacks_income: net_income < p.income_line

  # 排队用估算的数：../means.yaml 的全部花销（含损失和少挣的），加上走访时记下的、部门没有报的刚性支出
  losses: costs + rigid_recorded
  # 只用来排先后，不显示，也不和监测线比
  left: (income_known - losses * p.income_loss_weight) / heads

  # 不算低保金、养老金、补贴还剩多少：帮扶一停谁会掉下去。没登记转移性收入的，只扣得了民政发放的救助；那也没有，就是不详
  year_aid_paid: aid.paid.within(days(365))
  transfers: "year_aid_paid.count() == 0 ? hh.transfers_12m : hh.transfers_12m.orValue(year_aid_paid.sum(amount))"
  transfers_is: 'known(hh.transfers_12m) ? "" : "只扣了民政发放的救助"'

  # 脱贫户分类：不算转移性收入就低于监测线的，建议继续帮扶。入户以后定了的（continued_help），照定的
  is_former: hh.kind == "out" || hh.lifted.orValue(false)
  # 没登记转移性收入的，扣掉已知的救助就低于线才说得准，否则是不详
  own_income_most: (income_known - transfers.orValue(0)) / heads
  own_income_known: (income_known - hh.transfers_12m) / heads
  still_needs_help: >-
    known(hh.continued_help) ? hh.continued_help
    : own_income_most < p.income_line || own_income_known < p.income_line

  # 已经有人管的排在后面，免得把没有人知道的户挤下去。只是名单上有、半年没有人去过的，不算有人管
  is_on_aid_list: hh.monitored.orValue(false) || hh.dibao.orValue(false)
  supported: is_on_aid_list && visit.done.within(days(180)).count() > 0
  # 收入没有明显下降的户，符合这一条才列入“本周顺路去看看”。只在接近监测线的和 income_unknown 列出的户里挑
  # 收入不详的户很多，都去要多跑不少（模拟测算），所以只去看病花了钱的
  worth_visit_share: 0.1
  worth_visit: >-
    lacks_income.orValue(rigid_medical >= p.income_line * worth_visit_share
      || health.severe.including_former().within(days(365)).exists()) && !supported
      && has_members
  # 名册里的人都已去世的户，不用再去
  has_members: hh.members_n.orValue(1) > 0

  # 政策找人不提示这样的户
  is_beyond_aid: (income_known > p.income_line * p.beyond_aid * (hh.members_n + left_since_income)).orValue(false)

names:
  income_known: 登记或核定的收入
  year_refunds: 近12个月的报销
  year_payouts: 近12个月的赔付
  rigid_medical: 看病自付的
  rigid_school: 上学自付的
  rigid_recorded: 走访记下的必要支出
  rigid: 刚性支出
  net_income: 人均收入减刚性支出
  lacks_income: 收入低于监测线
  losses: 估算的支出和损失
  left: 排先后用的数
  transfers: 转移性收入
  is_former: 原建档立卡脱贫户
  own_income_most: 扣掉已知救助的人均收入
  own_income_known: 扣掉转移性收入的人均收入
  still_needs_help: 还需要继续帮扶
  is_on_aid_list: 是监测对象或低保户
  supported: 已有帮扶
  worth_visit_share: 看病花销值得走访的比例
  worth_visit: 没有变化也值得走访
  has_members: 家里还有人
  is_beyond_aid: 人均收入远在救助范围以上
  no_labor: 没有劳动力
  severe: 有重度残疾人
  only_old: 只有老人
  due: 该问的日子
  is_due: 到了该问的时候
  answered: 已经问到收入
  asked_after: 隔多久问

rules:
  # 收入不详的比不了。没有劳动力、重度残疾、只有老人的，列给工作队去问清楚
  - rule: income_unknown
    kind: task
    label: 收入不详，请问清楚
    help: 没有劳动力、有重度残疾人或只有老人的户，收入不详，请去问清楚。
    source: 自拟：最容易悄悄沉下去的户，不能因为没登记收入就没有人看
    let:
      no_labor: "known(hh.labor_n) ? hh.labor_n == 0 : members.size() >= family_size && members.all(m, !m.labor)"
      severe: members.exists(m, m.disabled <= 2)
      only_old: members.size() >= family_size && members.all(m, years_since(m.birth) >= p.elder_age)
    when: "!known(income_known) && (no_labor || severe || only_old)"
    storm: false # 头一天可能有几千户
    cooldown: 180d
    message: "家里没有劳动力、有重度残疾人或只有老人，收入不详。请问清全家近12个月的收入，记在走访里"

  - rule: size_unknown
    kind: task
    label: 家庭人口不详，请问清楚
    help: 名册里没有家庭人口，算不出人均收入或全家收入，请问清楚。
    sms: 人口不详
    source: 自拟：人口不详的户只能估着预警，也排不了队
    # 收入也不详、又没有花销的，问了人口也用不上，不多跑一趟
    when: "known(hh.income_per_head) || (!known(family_size) && (known(income_known) || rigid > 0))"
    storm: false # 一份名册可能都没有这一列
    cooldown: 180d
    message: "家庭人口不详。请问清家里有几口人，记在走访里，或者请县里补进名册"

  # 户的页面上“收入变化”的后两行：只认那一天前后60天内填的收入
  - rule: income_after_exit
    kind: task
    label: 消除风险后该问收入了
    help: 消除风险满半年、满一年，各问一次收入。
    sms: 该问收入了
    source: 自拟：帮扶停了以后半年、一年各问一次，才知道收入稳不稳
    let:
      asked_after: "today - hh.risk_cleared >= days(365) ? days(365) : days(183)"
      due: hh.risk_cleared + asked_after
      is_due: today >= due && today - due <= days(60)
      income_visits: visit.done.within(days(61)).where(known(income_12m))
      answered: income_visits.exists() && days(income_visits.days_since()) <= today - due
    when: known(hh.risk_cleared) && !hh.monitored.orValue(false) && is_due && !answered
    storm: false
    cooldown: 30d
    message: "{{hh.risk_cleared}}消除风险。请问清全家近12个月的收入和其中的转移性收入，没有变也记在走访里"
