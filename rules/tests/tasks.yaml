# Tests of the rules in followup/tasks.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。
test_params: {report_days: 2, measure_days: 180, loan_due_days: 90, elder_age: 65, elder_days: 90, unsold_days: 30,
  price_drop: 30, product_share: 0.3}

tests:
  - rule: report_overdue
    name: 第2天没受理列入，受理后划掉
    household: {kind: none, members_n: 3}
    events: [{on: 2024-03-01, self.report: {kind: ill}}, {on: 2024-03-04, report.accepted: {}}]
    expect: {2024-03-02: {truth: "false", task: false}, 2024-03-03: {truth: true, task: true},
      2024-03-04: {truth: "false"}}
  - rule: report_overdue
    name: 来电已经发出预警的不列；再次来电没有发预警，照样列入
    with: [reported.yaml, family.yaml]
    household: {kind: none, members_n: 3}
    events:
      - {on: 2024-03-01, self.report: {kind: ill, channel: hotline}}
      - {on: 2024-03-10, self.report: {kind: ill, channel: hotline}}
    expect: {2024-03-03: {truth: "false", task: false}, 2024-03-12: {truth: true, task: true}}
  - rule: report_overdue
    name: 已经上门看过的不列
    household: {kind: none, members_n: 3}
    events: [{on: 2024-03-01, self.report: {kind: ill}}, {on: 2024-03-02, visit.done: {}}]
    expect: {2024-03-03: {truth: "false", task: false}}

  - rule: measure_no_effect
    name: 满180天等级还在，列入；措施结束就划掉
    with: [reported.yaml, family.yaml]
    household: {kind: out, members_n: 2}
    events:
      - {on: 2024-01-01, care.lost: {person: 张三}}
      - {on: 2024-01-10, measure.logged: {kind: relief}}
      - {on: 2024-09-01, measure.ended: {kind: relief}}
    expect: {2024-07-07: {truth: "false", task: false}, 2024-07-08: {truth: true, task: true},
      2024-09-01: {truth: "false"}}
  - rule: measure_no_effect
    name: 期间好转过，或者本来没有预警，不列
    with: [reported.yaml, family.yaml]
    household: {kind: out, members_n: 2}
    events:
      - {on: 2024-01-01, care.lost: {person: 张三}}
      - {on: 2024-01-10, measure.logged: {kind: relief}}
      - {on: 2024-02-01, care.arranged: {person: 张三}}
    expect: {2024-07-08: {truth: "false", task: false}}

  - rule: referral_overdue
    name: 转介以后的全量名单上没有，列入；上了名单划掉
    household: {kind: unstable, monitored: true, members_n: 1, unsafe_house: true, village: 石桥村}
    events:
      - {on: 2026-08-01, benefit.referral: {benefit: house_rebuild, outcome: referred}}
      - {on: 2026-08-02, area: 石桥村, list.whole: {list: rebuild.listed}}
      - {on: 2026-08-10, rebuild.listed: {person: 张三}}
    expect: {2026-08-01: {truth: "false", task: false}, 2026-08-03: {truth: true, task: true},
      2026-08-10: {truth: "false"}}

  - rule: uninsured
    name: 名单到的当天列入，补缴后划掉
    household: {kind: out, members_n: 3}
    events:
      - {on: 2024-01-10, health.chronic: {person: 李四}}
      - {on: 2024-03-01, insured.status: {person: 张三, status: unpaid}}
      - {on: 2024-03-20, insured.status: {person: 张三, status: paid}}
    expect: {2024-02-29: {truth: "false", task: false}, 2024-03-01: {truth: true, task: true},
      2024-03-20: {truth: "false"}}
  - rule: uninsured
    name: 家里没有病人的不列
    household: {kind: out, members_n: 3}
    events: [{on: 2024-03-01, insured.status: {person: 张三, status: unpaid}}]
    expect: {2024-03-01: {truth: "false", task: false}}

  - rule: elder_alone
    name: 满65岁当天列入，发了救助划掉，90天没有再发又列入
    household: {kind: none, members_n: 1, dibao: false}
    members: {张三: {birth: 1959-03-01, pension: false}}
    events: [{on: 2024-04-01, aid.paid: {amount: 300}}]
    expect: {2024-02-29: {truth: "false"}, 2024-03-01: {truth: true, task: true}, 2024-04-01: {truth: "false"},
      2024-06-29: {truth: "false"}, 2024-06-30: {truth: true}}
  - rule: elder_alone
    name: 有养老金的不列
    household: {kind: none, members_n: 1, dibao: false}
    members: {张三: {birth: 1950-03-01, pension: true}}
    events: []
    expect: {2024-04-01: {truth: "false", task: false}}

  - rule: loan
    name: 到期前90天列入，展期划掉，新的到期日前再列入，还清划掉
    household: {kind: out, members_n: 3}
    events:
      - {on: 2023-06-01, loan.issued: {amount: 30000, due: 2024-06-01}}
      - {on: 2024-05-01, loan.extended: {due: 2025-06-01}}
      - {on: 2025-04-01, loan.repaid: {}}
    expect: {2024-03-02: {truth: "false", task: false}, 2024-03-04: {truth: true, task: true},
      2024-05-01: {truth: "false"}, 2025-03-05: {truth: true}, 2025-04-01: {truth: "false"}}
  - rule: loan
    name: 过了到期日没有还清的不划掉
    household: {kind: out, members_n: 3}
    events: [{on: 2023-06-01, loan.issued: {amount: 30000, due: 2024-06-01}}, {on: 2024-07-01, loan.repaid: {}}]
    expect: {2024-06-30: {truth: true}, 2024-07-01: {truth: "false"}}
  - rule: loan
    name: 逾期当天列入，还清划掉
    household: {kind: out, members_n: 3}
    events: [{on: 2024-03-01, loan.overdue: {amount: 30000}}, {on: 2024-04-01, loan.repaid: {}}]
    expect: {2024-02-29: {truth: "false"}, 2024-03-01: {truth: true, task: true}, 2024-04-01: {truth: "false"}}

  - rule: no_market
    name: 靠茶叶吃饭的户，茶叶滞销满30天列入，卖掉划掉，卖掉别的不算
    household: {kind: out, village: 石桥村, product: tea, product_share: 0.3}
    events:
      - {on: 2024-05-01, area: 石桥村, market.unsold: {product: tea}}
      - {on: 2024-06-10, area: 石桥村, market.sold: {product: fruit}}
      - {on: 2024-07-01, area: 石桥村, market.sold: {product: tea}}
    expect: {2024-05-30: {truth: "false", task: false}, 2024-05-31: {truth: true, task: true},
      2024-06-10: {truth: true}, 2024-07-01: {truth: "false"}}
  - rule: no_market
    name: 价格跌三成列入，回升划掉
    household: {kind: out, township: 大溪镇, product: fruit, product_share: 0.5}
    events:
      - {on: 2024-08-01, area: 大溪镇, market.price: {product: fruit, change: -29.9}}
      - {on: 2024-09-01, area: 大溪镇, market.price: {product: fruit, change: -30}}
      - {on: 2024-10-10, area: 大溪镇, market.price: {product: fruit, change: -10}}
    expect: {2024-08-31: {truth: "false"}, 2024-09-01: {truth: true}, 2024-10-10: {truth: "false"}}
  - rule: no_market
    name: 疫情解除划掉；少种的户不列
    household: {kind: out, village: 石桥村, product: pig, product_share: 0.5}
    households: {乙户: {kind: out, village: 石桥村, product: pig, product_share: 0.29}}
    events: [{on: 2024-03-01, area: 石桥村, farm.epidemic: {kind: animal}},
             {on: 2024-04-01, area: 石桥村, farm.controlled: {}}]
    expect: {2024-03-01: [{truth: true}, {of: 乙户, truth: "false"}], 2024-04-01: {truth: "false"}}
  - rule: no_market
    name: 厂点关停又有人失业列入，上岗划掉
    household: {kind: out, village: 石桥村}
    events:
      - {on: 2024-03-01, area: 石桥村, work.closed: {workers: 30}}
      - {on: 2024-03-05, work.lost: {person: 张三, reason: closed}}
      - {on: 2024-03-20, work.hired: {person: 张三}}
    expect: {2024-03-04: {truth: "false"}, 2024-03-05: {truth: true, task: true}, 2024-03-20: {truth: "false"}}

  - rule: books
    name: 支出超过收入列入，补记收入划掉；一样多不列
    household: {kind: out, members_n: 3}
    events:
      - {on: 2024-03-01, income.record: {kind: wage, amount: 5000}}
      - {on: 2024-03-02, spend.record: {kind: rigid, amount: 5000}}
      - {on: 2024-03-03, spend.record: {kind: food, amount: 0.01}}
      - {on: 2024-04-01, income.record: {kind: wage, amount: 3000}}
    expect: {2024-03-02: {truth: "false", task: false}, 2024-03-03: {truth: true, task: true},
      2024-04-01: {truth: "false"}}
