# Illness: hospital bills and severe diagnoses.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 因病。类别的 risk，是因此纳入监测时记的致贫返贫风险。
categories:
  health: {label: 因病, risk: ill}

rules:
  - rule: hospital_bills
    label: 看病花销
    help: 近12个月看病自付减去报销，确诊大病的加上误工，占家底百分之几就加几分。
    category: health
    let:
      # up_to：报销只抵在它以前的账单，先抵本人的。去年那笔过了期，它的报销不能抵今年的
      refunded: medical.refund.within(days(365)).up_to(medical.bill, self_paid, person).sum(amount)
      paid: medical.bill.within(days(365)).sum(self_paid) - refunded
      diagnoses: health.severe.including_former().within(days(365)).count() # 人去世、迁出了也算
      cost: math.greatest(0, paid) + wage * 0.3 * diagnoses # 一场大病，另算三成的年工资作误工
    when: cost > 0
    score: 100 * (cost / means)
    sms: 看病花销大
    message: >-
      近12个月看病自家花了{{diagnoses > 0 ? about(cost) : string(cost) + "元"}}（报销已扣除，确诊大病的算上误工）
    source: 民发〔2024〕57号的刚性支出口径；和家底比是自拟的

  # 本县文件定了线的，不管家底厚薄。把文件末尾两个参数的 unset 换成数字（如 value: 5000）才起作用
  - rule: bills_over_line
    label: 年自付医疗费过监测线
    help: 今年看病自付减去报销，到了本县定的线；不看家底，填了线才用。
    category: health
    let:
      paid: >-
        medical.bill.this_year().sum(self_paid)
        - medical.refund.this_year().up_to(medical.bill, self_paid, person).sum(amount)
    when: "paid > 0 && paid >= (hh.kind in poor_kinds ? p.bill_line_poor : p.bill_line_other)"
    level: yellow
    ask: 1 # 只用于黄色：1 是迹象重，不问就入户；2 是先问
    sms: 看病自付过线
    message: "今年看病自付{{paid}}元，过了监测线"
    source: 一些县医保部门按月推送的线；请换成本县的文件

  # 年底的账单第二年才报来，上一条已经从头算了。两条不合成一条，免得去年过了线，挡住今年过线的预警
  - rule: late_bills_over_line
    label: 去年自付医疗费过监测线
    help: 去年的账单今年才报来，加上它，去年看病自付才到了本县定的线。
    category: health
    let:
      line: "hh.kind in poor_kinds ? p.bill_line_poor : p.bill_line_other"
      bills: medical.bill.last_year()
      paid: bills.sum(self_paid) - medical.refund.last_year().up_to(medical.bill, self_paid, person).sum(amount)
      # 去年预警、办结以前的账单本来就够线的，已经看过，不再预警
      unseen: >-
        alert.raised.last_year().exists() || case.cleared.last_year().exists()
        ? bills.unless(alert.raised).unless(case.cleared).sum(self_paid) : bills.sum(self_paid)
      is_over: bills.within(days(180)).exists() && paid >= line
    when: is_over && paid - unseen < line
    clear: "!is_over"
    level: yellow
    ask: 1
    sms: 看病自付过线
    message: "加上迟报的账单，去年看病自付{{paid}}元，过了监测线"
    source: 同“年自付医疗费过监测线”

names: {paid: 看病自付, diagnoses: 确诊大病的次数, cost: 自付加误工, line: 这户的线, unseen: 还没有看过的自付,
  is_over: 去年过了线, refunded: 报销}

params:
  bill_line_poor: {label: 脱贫户自付医疗费线, unit: 元, value: unset, min: 500, max: 100000, group: 部门筛查标准,
    help: 脱贫户、监测对象全家今年看病自付（报销后）到这个数就预警, source: 照本县的文件填，有的县是5000元}
  bill_line_other: {label: 一般农户自付医疗费线, unit: 元, value: unset, min: 1000, max: 200000, group: 部门筛查标准,
    help: 其他农户全家今年看病自付（报销后）到这个数就预警, source: 照本县的文件填，有的县是20000元}
rising_params: [bill_line_poor, bill_line_other] # 填反了会提醒
