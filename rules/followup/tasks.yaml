# Rules that put work on a list without raising an alert.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 工作清单：该由哪个部门、哪个村办的事。不发短信，不立案，也不派人入户；办好了自己划掉。
# 看清单：shouwang task list --rule 规则名；很久没有走访的户在 visits.yaml。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {report_days: 2, measure_days: 180, loan_due_days: 90, elder_age: 65, elder_days: 90, unsold_days: 30,
  price_drop: 30, product_share: 0.3}

rules:
  # ---- 我们自己该办没办的
  - rule: report_overdue
    kind: task
    label: 自主申报超期未受理
    sms: 申报未受理
    source: 农户自主申报是发现困难的渠道之一，应当受理
    let:
      waiting: self.report.within(days(30)).unless(report.accepted).unless(visit.done).older_than(days(p.report_days))
    # 来电是经办人登记的，没有“受理”这一步：发出了预警就算受理
    when: >-
      waiting.unless(alert.raised).count() >= 1 || waiting.where(!known(channel) || channel != "hotline").count() >= 1
    unknown: "false"
    message: "自主申报超过{{p.report_days}}天没有受理"
    tests:
      - name: 第2天没受理列入，受理后划掉
        household: {kind: none, members_n: 3}
        events: [{on: 2024-03-01, self.report: {kind: ill}}, {on: 2024-03-04, report.accepted: {}}]
        expect: {2024-03-02: {truth: "false", task: false}, 2024-03-03: {truth: true, task: true},
          2024-03-04: {truth: "false"}}
      - name: 来电已经发出预警的不列；再次来电没有发预警，照样列入
        with: [serious.yaml]
        household: {kind: none, members_n: 3}
        events:
          - {on: 2024-03-01, self.report: {kind: ill, channel: hotline}}
          - {on: 2024-03-10, self.report: {kind: ill, channel: hotline}}
        expect: {2024-03-03: {truth: "false", task: false}, 2024-03-12: {truth: true, task: true}}
      - name: 已经上门看过的不列
        household: {kind: none, members_n: 3}
        events: [{on: 2024-03-01, self.report: {kind: ill}}, {on: 2024-03-02, visit.done: {}}]
        expect: {2024-03-03: {truth: "false", task: false}}

  - rule: measure_no_effect
    kind: task
    label: 帮扶后未见成效
    sms: 帮扶未见效
    source: 自拟：帮扶措施半年一评
    let:
      in_vain: measure.logged.unless(measure.ended).unless(alert.eased).unless(case.cleared)
      helped: in_vain.older_than(days(p.measure_days)).within(days(730)).count()
      troubled: alert.raised.unless(alert.eased.where(level == "none")).count()
    when: helped >= 1 && troubled >= 1
    unknown: "false"
    cooldown: 90d
    message: "帮扶措施落实满{{p.measure_days}}天，等级没有回落，请调整措施"
    tests:
      - name: 满180天等级还在，列入；措施结束就划掉
        with: [serious.yaml]
        household: {kind: out, members_n: 2}
        events:
          - {on: 2024-01-01, care.lost: {person: 张三}}
          - {on: 2024-01-10, measure.logged: {kind: relief}}
          - {on: 2024-09-01, measure.ended: {kind: relief}}
        expect: {2024-07-07: {truth: "false", task: false}, 2024-07-08: {truth: true, task: true},
          2024-09-01: {truth: "false"}}
      - name: 期间好转过，或者本来没有预警，不列
        with: [serious.yaml]
        household: {kind: out, members_n: 2}
        events:
          - {on: 2024-01-01, care.lost: {person: 张三}}
          - {on: 2024-01-10, measure.logged: {kind: relief}}
          - {on: 2024-02-01, care.arranged: {person: 张三}}
        expect: {2024-07-08: {truth: "false", task: false}}

  - rule: referral_overdue
    kind: task
    label: 转介以后没有落实
    sms: 转介未落实
    source: 自拟：转介要跟到有结果
    when: benefit.referral.within(days(365)).count() > 0 && overdue_referrals > 0
    unknown: "false"
    storm: false # 一份名单可能同时少了许多户
    cooldown: 7d
    message: "转介的政策还没有落实的记录，请问主管部门办到哪一步"
    tests:
      - name: 转介以后的全量名单上没有，列入；上了名单划掉
        household: {kind: unstable, monitored: true, members_n: 1, unsafe_house: true, village: 石桥村}
        events:
          - {on: 2026-08-01, benefit.referral: {benefit: house_rebuild, outcome: referred}}
          - {on: 2026-08-02, area: 石桥村, list.whole: {list: rebuild.listed}}
          - {on: 2026-08-10, rebuild.listed: {person: 张三}}
        expect: {2026-08-01: {truth: "false", task: false}, 2026-08-03: {truth: true, task: true},
          2026-08-10: {truth: "false"}}

  # ---- 找一个部门就能办的
  - rule: uninsured
    kind: task
    label: 家里有病人，又有人没参保
    sms: 有人没参保
    source: 未参保名单逐人动员（莫旗2023年）
    let: {sick: health.chronic.count() + health.severe.count()}
    when: sick >= 1 && insured.status.this_year().where(status != "paid").count() >= 1
    unknown: "false"
    storm: false # 参保名单一到，头一天可能有几百户
    cooldown: 90d
    message: "家里有大病或慢病病人，今年有人没参保，请医保部门动员参保"
    tests:
      - name: 名单到的当天列入，补缴后划掉
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-01-10, health.chronic: {person: 李四}}
          - {on: 2024-03-01, insured.status: {person: 张三, status: unpaid}}
          - {on: 2024-03-20, insured.status: {person: 张三, status: paid}}
        expect: {2024-02-29: {truth: "false", task: false}, 2024-03-01: {truth: true, task: true},
          2024-03-20: {truth: "false"}}
      - name: 家里没有病人的不列
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, insured.status: {person: 张三, status: unpaid}}]
        expect: {2024-03-01: {truth: "false", task: false}}

  - rule: elder_alone
    kind: task
    label: 独居老人没有任何待遇
    sms: 独居无待遇
    source: 自拟：查漏保
    let:
      old_without_pension: members.exists(m, years_since(m.birth) >= p.elder_age && m.pension == false)
      no_recent_aid: aid.paid.within(days(p.elder_days)).count() == 0
    when: hh.members_n == 1 && old_without_pension && known(hh.dibao) && !is_dibao && !is_tekun && no_recent_aid
    unknown: "false"
    storm: false
    cooldown: 90d
    message: "独居老人没有养老金和低保，近{{p.elder_days}}天没有救助发放，请民政部门核查是否漏保"
    tests:
      - name: 满65岁当天列入，发了救助划掉，90天没有再发又列入
        household: {kind: none, members_n: 1, dibao: false}
        members: {张三: {birth: 1959-03-01, pension: false}}
        events: [{on: 2024-04-01, aid.paid: {amount: 300}}]
        expect: {2024-02-29: {truth: "false"}, 2024-03-01: {truth: true, task: true}, 2024-04-01: {truth: "false"},
          2024-06-29: {truth: "false"}, 2024-06-30: {truth: true}}
      - name: 有养老金的不列
        household: {kind: none, members_n: 1, dibao: false}
        members: {张三: {birth: 1950-03-01, pension: true}}
        events: []
        expect: {2024-04-01: {truth: "false", task: false}}

  - rule: loan
    kind: task
    label: 小额信贷快到期或已逾期
    sms: 贷款要还了
    source: 小额信贷到期前三个月提醒（双江镇）
    let:
      due: loan.issued.ends_within(days(p.loan_due_days)).unless(loan.repaid).unless(loan.extended).count()
      due_again: loan.extended.ends_within(days(p.loan_due_days)).unless(loan.repaid).count() # 展期之后的到期日
      late: loan.overdue.unless(loan.repaid).unless(loan.extended).count()
      outstanding: loan.issued.unless(loan.repaid).unless(loan.extended) # 过了到期日还在台账上的，也算逾期
    when: due + due_again + late >= 1 || outstanding.count() > outstanding.open().count()
    unknown: "false"
    storm: false
    cooldown: 90d
    message: "小额信贷{{p.loan_due_days}}天内到期或已经逾期，请提醒还款或办理展期"
    tests:
      - name: 到期前90天列入，展期划掉，新的到期日前再列入，还清划掉
        household: {kind: out, members_n: 3}
        events:
          - {on: 2023-06-01, loan.issued: {amount: 30000, due: 2024-06-01}}
          - {on: 2024-05-01, loan.extended: {due: 2025-06-01}}
          - {on: 2025-04-01, loan.repaid: {}}
        expect: {2024-03-02: {truth: "false", task: false}, 2024-03-04: {truth: true, task: true},
          2024-05-01: {truth: "false"}, 2025-03-05: {truth: true}, 2025-04-01: {truth: "false"}}
      - name: 过了到期日没有还清的不划掉
        household: {kind: out, members_n: 3}
        events: [{on: 2023-06-01, loan.issued: {amount: 30000, due: 2024-06-01}}, {on: 2024-07-01, loan.repaid: {}}]
        expect: {2024-06-30: {truth: true}, 2024-07-01: {truth: "false"}}
      - name: 逾期当天列入，还清划掉
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, loan.overdue: {amount: 30000}}, {on: 2024-04-01, loan.repaid: {}}]
        expect: {2024-02-29: {truth: "false"}, 2024-03-01: {truth: true, task: true}, 2024-04-01: {truth: "false"}}

  - rule: no_market
    kind: task
    label: 靠它吃饭的路断了
    sms: 生计受影响
    source: 农产品价格持续大跌、失业明显增多列入监测（海西州2021年）
    # 部门报的是一个村、一个乡镇的事，这里只列真靠它吃饭的户；家里扛不扛得住，另有花销和申报来说
    let:
      lives_off_it: hh.product_share >= p.product_share
      unsold: >-
        market.unsold.within(days(180)).where(product == hh.product).unless(market.sold, product)
        .older_than(days(p.unsold_days)).count()
      price_falls: market.price.within(days(90)).where(product == hh.product && change <= p.price_drop * -1)
      cheap: price_falls.unless(market.price.where(change > p.price_drop * -1), product).count()
      sick: farm.epidemic.within(days(180)).unless(farm.controlled).count()
      closed: work.closed.within(days(60)).count()
    when: (lives_off_it && unsold + cheap + sick >= 1) || (closed >= 1 && jobless.count() >= 1)
    unknown: "false"
    storm: false
    cooldown: 90d
    message: "当地农产品滞销、大跌价、有疫情，或厂点关停后没找到工作，请帮着找销路、找岗位"
    tests:
      - name: 靠茶叶吃饭的户，茶叶滞销满30天列入，卖掉划掉，卖掉别的不算
        household: {kind: out, village: 石桥村, product: tea, product_share: 0.3}
        events:
          - {on: 2024-05-01, area: 石桥村, market.unsold: {product: tea}}
          - {on: 2024-06-10, area: 石桥村, market.sold: {product: fruit}}
          - {on: 2024-07-01, area: 石桥村, market.sold: {product: tea}}
        expect: {2024-05-30: {truth: "false", task: false}, 2024-05-31: {truth: true, task: true},
          2024-06-10: {truth: true}, 2024-07-01: {truth: "false"}}
      - name: 价格跌三成列入，回升划掉
        household: {kind: out, township: 大溪镇, product: fruit, product_share: 0.5}
        events:
          - {on: 2024-08-01, area: 大溪镇, market.price: {product: fruit, change: -29.9}}
          - {on: 2024-09-01, area: 大溪镇, market.price: {product: fruit, change: -30}}
          - {on: 2024-10-10, area: 大溪镇, market.price: {product: fruit, change: -10}}
        expect: {2024-08-31: {truth: "false"}, 2024-09-01: {truth: true}, 2024-10-10: {truth: "false"}}
      - name: 疫情解除划掉；少种的户不列
        household: {kind: out, village: 石桥村, product: pig, product_share: 0.5}
        households: {乙户: {kind: out, village: 石桥村, product: pig, product_share: 0.29}}
        events: [{on: 2024-03-01, area: 石桥村, farm.epidemic: {kind: animal}},
                 {on: 2024-04-01, area: 石桥村, farm.controlled: {}}]
        expect: {2024-03-01: [{truth: true}, {of: 乙户, truth: "false"}], 2024-04-01: {truth: "false"}}
      - name: 厂点关停又有人失业列入，上岗划掉
        household: {kind: out, village: 石桥村}
        events:
          - {on: 2024-03-01, area: 石桥村, work.closed: {workers: 30}}
          - {on: 2024-03-05, work.lost: {person: 张三, reason: closed}}
          - {on: 2024-03-20, work.hired: {person: 张三}}
        expect: {2024-03-04: {truth: "false"}, 2024-03-05: {truth: true, task: true}, 2024-03-20: {truth: "false"}}

  - rule: books
    kind: task
    label: 入不敷出
    source: 自拟：记账的收支比较
    # 记账的户不多，也记不全，所以只列出来请人帮着算账，不预警
    let:
      spent: spend.record.within(days(365)).sum(amount)
      earned: income.record.within(days(365)).sum(amount)
    when: spent > earned
    unknown: "false"
    storm: false
    cooldown: 180d
    message: "近12个月记账支出比收入多，请帮着算一算账"
    tests:
      - name: 支出超过收入列入，补记收入划掉；一样多不列
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-03-01, income.record: {kind: wage, amount: 5000}}
          - {on: 2024-03-02, spend.record: {kind: rigid, amount: 5000}}
          - {on: 2024-03-03, spend.record: {kind: food, amount: 0.01}}
          - {on: 2024-04-01, income.record: {kind: wage, amount: 3000}}
        expect: {2024-03-02: {truth: "false", task: false}, 2024-03-03: {truth: true, task: true},
          2024-04-01: {truth: "false"}}
