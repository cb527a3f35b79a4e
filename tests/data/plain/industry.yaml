# 产业、贷款。疫情、价格、滞销见 area.yaml。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {loan_due_days: 90, jobless_days: 90, loan_days: 30, loan_red_days: 90, farm_line: 5000, farm_share: 0.3}

rules:
  # 贷款90天内到期，又收入低或失业
  - rule: loan_due
    label: 贷款将到期且还款困难
    category: industry
    tags: [yellow]
    sms: 贷款将到期
    let:
      due: loan.issued.ends_within(days(p.loan_due_days)).unless(loan.repaid).unless(loan.extended).count()
      again: loan.extended.ends_within(days(p.loan_due_days)).unless(loan.repaid).count() # 展期之后的到期日
    when: due + again >= 1 && (fired("income_low") || fired("job_loss"))
    score: 20
    message: "小额信贷{{p.loan_due_days}}天内到期，家里收入低于监测线或有人失业"
    tests:
      - name: 到期前90天，收入低，提醒；展期解除
        household: {kind: out, members_n: 4, income_12m: 20000}
        events:
          - {on: 2023-06-01, loan.issued: {amount: 50000, due: 2024-06-01}}
          - {on: 2024-05-01, loan.extended: {due: 2025-06-01}}
        expect: {2024-03-02: off, 2024-03-03: {points: 20}, 2024-04-30: on, 2024-05-01: off, 2025-03-02: off, 2025-03-03: on}
      - name: 收入不低、没人失业，不提醒
        household: {kind: out, members_n: 4, income_12m: 90000}
        events: [{on: 2023-06-01, loan.issued: {amount: 50000, due: 2024-06-01}}]
        expect: {2024-05-01: off}

  # 逾期第一天
  - rule: loan_late
    label: 小额信贷刚逾期
    category: industry
    tags: [yellow]
    sms: 贷款逾期
    when: loan.overdue.unless(loan.repaid).unless(loan.extended).older_than(days(1)).count() >= 1
    score: 20
    message: "小额信贷已逾期，还没有还清或展期"
    tests:
      - name: 逾期满一天黄色，展期解除
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-03-01, loan.overdue: {amount: 30000}}
          - {on: 2024-03-20, loan.extended: {due: 2025-03-01}}
        expect: {2024-03-01: off, 2024-03-02: {points: 20, level: yellow}, 2024-03-19: on, 2024-03-20: off}
      - name: 当天还清不报
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, loan.overdue: {amount: 30000}}, {on: 2024-03-01, loan.repaid: {}}]
        expect: {2024-03-02: off}

  # 逾期30天
  - rule: loan_overdue
    label: 小额信贷逾期未还
    category: industry
    tags: [orange]
    sms: 贷款逾期
    when: loan.overdue.unless(loan.repaid).older_than(days(p.loan_days)).count() >= 1
    score: 20
    level: orange
    message: "小额信贷逾期超过{{p.loan_days}}天"
    tests:
      - name: 逾期满30天触发，还清解除
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-03-01, loan.overdue: {amount: 30000}}
          - {on: 2024-05-10, loan.repaid: {}}
        expect: {2024-03-30: off, 2024-03-31: {points: 20, level: orange}, 2024-05-09: 20, 2024-05-10: off}
      - name: 期限内还清不触发
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-03-01, loan.overdue: {amount: 30000}}
          - {on: 2024-03-20, loan.repaid: {}}
        expect: {2024-04-10: off}

  # 逾期90天
  - rule: loan_overdue_long
    label: 小额信贷长期逾期
    category: industry
    tags: [red]
    sms: 贷款长期逾期
    when: loan.overdue.unless(loan.repaid).unless(loan.extended).older_than(days(p.loan_red_days)).count() >= 1
    score: 20
    level: red
    message: "小额信贷逾期超过{{p.loan_red_days}}天"
    tests:
      - name: 第90天红色，还清解除
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, loan.overdue: {amount: 30000}}, {on: 2024-07-01, loan.repaid: {}}]
        expect: {2024-05-29: off, 2024-05-30: {points: 20, level: red, alert: red}, 2024-06-30: on, 2024-07-01: off}
      - name: 第89天还清不转红
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, loan.overdue: {amount: 30000}}, {on: 2024-05-29, loan.repaid: {}}]
        expect: {2024-05-30: off}

  # 没投保的损失累计到线
  - rule: farm_loss
    label: 半年内产业损失较大
    category: industry
    tags: [orange, fact]
    sms: 产业受损
    let: {lost: "farm.loss.within(days(180)).where(!insured.orValue(false)).sum(amount)"}
    when: lost >= p.farm_line
    score: 12
    level: orange
    message: "半年内未投保的产业损失{{lost}}元"
    tests:
      - name: 两次损失累计过线
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-03-01, farm.loss: {amount: 4999.99}}
          - {on: 2024-03-05, farm.loss: {amount: 0.01}}
        expect: {2024-03-04: off, 2024-03-05: {points: 12, level: orange, alert: orange}, 2024-08-27: on, 2024-08-28: off}
      - name: 投了保的由保险赔，不算
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, farm.loss: {amount: 9000, kind: animal, share: 0.1, insured: true}}]
        expect: {2024-03-01: off}

  # 一次损失占存栏或面积三成
  - rule: farm_share
    label: 产业损失占比高
    category: industry
    tags: [orange, fact]
    sms: 产业受损
    when: farm.loss.within(days(180)).exists(share.orValue(0.0) >= p.farm_share)
    score: 12
    level: orange
    message: "半年内有一次损失达到存栏或面积的{{p.farm_share}}"
    tests:
      - name: 正好三成算
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, farm.loss: {amount: 900, kind: animal, share: 0.3}}]
        expect: {2024-03-01: {points: 12, level: orange}, 2024-08-27: on, 2024-08-28: off}
      - name: 不到三成，或没写比例，不算
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-03-01, farm.loss: {amount: 900, share: 0.29}}
          - {on: 2024-03-02, farm.loss: {amount: 900}}
        expect: {2024-03-02: off}
