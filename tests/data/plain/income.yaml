# 收入、支出。这几条是由别的事实算出来的，不打 yellow、orange 标签，不重复计入叠加。
# 写测试时的数字；县里改 params.yaml 不影响测试。监测线不固定：第一条规则测的正是它按日期换
test_params: {rigid_min: 10000, rigid_ratio: 0.75, pcdi: 23000, trend_drop: 0.1, jobless_days: 90, med_line_poor: 5000, med_line_other: 20000,
  med_pcdi_poor: 0.5, med_pcdi_other: 1.0, med_full: 60000, med_floor: 3000, med_ratio: 0.5, stay_line_poor: 6000, stay_line_other: 10000}

rules:
  # 收入线单独成立只加分，不单独预警
  - rule: income_low
    label: 人均年收入低于监测线
    category: income
    sms: 收入低于监测线
    when: hh.income_12m / hh.members_n < p.monitor_line
    clear: hh.income_12m / hh.members_n >= p.monitor_line * 1.05 # 高出百分之五才算消除
    score: 15
    unknown: "false" # 收入不详的户由入户核实安排，不逐户派任务
    message: "人均年收入{{hh.income_12m / hh.members_n}}元，低于监测线{{p.monitor_line}}元"
    tests:
      - name: 监测线2024年3月14日由7800调到8300，当天零点自动生效
        household: {kind: none, members_n: 4, income_12m: 32000}
        events: []
        expect: {2024-03-13: off, 2024-03-14: 15}
      - name: 收入改善但不到百分之五不消除
        household: {kind: none, members_n: 4, income_12m: 32000}
        events:
          - {on: 2024-06-01, household: {income_12m: 34000}}
          - {on: 2024-09-01, household: {income_12m: 35000}}
        expect: {2024-05-31: 15, 2024-06-01: 15, 2024-08-31: 15, 2024-09-01: off}

  # 收入低于监测线，又有一项风险事实，才预警
  - rule: income_low_risk
    label: 收入低于监测线且有风险
    category: income
    sms: 收入低有风险
    when: fired("income_low") && (fired("med_oop_12m") || fired("job_loss") || fired("disaster_loss"))
    score: 20
    level: orange
    message: "人均年收入{{hh.income_12m / hh.members_n}}元，低于监测线{{p.monitor_line}}元，并且有风险事实"
    tests:
      - name: 收入低，只加分；又有人失业满90天，才预警
        household: {kind: none, members_n: 4, income_12m: 30000}
        events: [{on: 2024-02-01, work.lost: {person: 张三, reason: cut}}]
        expect: {2024-04-30: {points: 0, level: none}, 2024-05-01: {points: 20, level: orange}}
      - name: 有风险但收入在线上，不报
        household: {kind: none, members_n: 4, income_12m: 90000}
        events: [{on: 2024-06-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 20000}}]
        expect: {2024-06-01: off}

  # 收入够线，扣掉刚性支出就不够
  - rule: balance
    label: 收支失衡（扣除刚性支出后人均低于监测线）
    category: income
    sms: 开支后收入低
    let:
      left: (income_all - rigid_12m) / hh.members_n
    when: rigid_12m >= p.rigid_min && left < p.monitor_line
    for: 7d # 持续7天才算，避免补录过程中的瞬时值
    score: 20
    level: orange
    message: "近12个月收入{{income_all}}元，刚性支出{{rigid_12m}}元，人均结余{{left}}元"
    tests:
      - name: 医疗加学费吃掉收入，7天后生效
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-01-05, income.record: {amount: 43000}}
          - {on: 2024-02-20, edu.fee: {person: 小明, self_paid: 8000}}
          - {on: 2024-05-06, medical.bill: {person: 张三, kind: inpatient, self_paid: 9500.50}}
        expect: {2024-05-06: off, 2024-05-12: off, 2024-05-13: {points: 20, level: orange}}
      - name: 收入8万、四口人、自付5万，扣除后低于线
        household: {kind: none, members_n: 4, income_12m: 80400}
        events: [{on: 2025-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 50000}}]
        expect: {2025-03-07: off, 2025-03-08: 20}
      - name: 收入一笔没有记，不当作零收入，列入待核实
        household: {kind: none, members_n: 4}
        events: [{on: 2024-05-06, medical.bill: {person: 张三, kind: inpatient, self_paid: 12000}}]
        expect: {2024-05-20: {truth: unknown, points: 0, task: true}}

  # 入不敷出，红色
  - rule: balance_red
    label: 入不敷出
    category: income
    sms: 支出超过收入
    when: rigid_12m >= p.rigid_min && income_all - rigid_12m < 0
    for: 7d
    score: 24
    level: red
    unknown: "false" # 收入不详时由“收支失衡”派核实任务
    message: "近12个月收入{{income_all}}元，刚性支出{{rigid_12m}}元，入不敷出"
    tests:
      - name: 支出比收入多一分，持续7天
        household: {kind: none, members_n: 4, income_12m: 30000}
        events:
          - {on: 2024-05-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 30000}}
          - {on: 2024-05-06, edu.fee: {person: 小明, self_paid: 0.01}}
        expect: {2024-05-06: off, 2024-05-12: off, 2024-05-13: {points: 24, level: red}}
      - name: 收支正好相抵不算；7天内报销到账不算
        household: {kind: none, members_n: 4, income_12m: 30000}
        events:
          - {on: 2024-05-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 30000}}
          - {on: 2024-06-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 5000}}
          - {on: 2024-06-07, medical.refund: {person: 张三, payer: serious, amount: 5000}}
        expect: {2024-05-20: off, 2024-06-08: off, 2024-06-20: off}

  # 刚性支出占收入的比例（各地60%至80%），人均收入又低于全县平均
  - rule: rigid_share
    label: 刚性支出占收入比例过高
    category: income
    sms: 刚性支出过重
    when: rigid_12m >= p.rigid_min && rigid_12m >= income_all * p.rigid_ratio && income_all / hh.members_n < p.pcdi
    clear: rigid_12m < income_all * (p.rigid_ratio - 0.1) # 低于线10个百分点才算消除
    score: 20
    level: orange
    unknown: "false"
    message: "近12个月刚性支出{{rigid_12m}}元，占收入{{income_all}}元的比例达到{{p.rigid_ratio}}"
    tests:
      - name: 正好到75%算，差一分不算；报销后退到65%以下才消除
        household: {kind: none, members_n: 4, income_12m: 40000}
        events:
          - {on: 2024-04-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 4000}}
          - {on: 2024-05-01, spend.record: {kind: rigid, amount: 25999.99}}
          - {on: 2024-05-02, spend.record: {kind: rigid, amount: 0.01}}
          - {on: 2024-05-03, spend.record: {kind: food, amount: 5000}}
          - {on: 2024-07-01, medical.refund: {person: 张三, payer: serious, amount: 4000}}
          - {on: 2024-08-01, medical.refund: {person: 张三, payer: relief, amount: 0.01}}
        expect: {2024-05-01: off, 2024-05-02: {points: 20, level: orange}, 2024-07-01: on, 2024-08-01: off}
      - name: 人均收入高于全县平均的不算
        household: {kind: none, members_n: 1, income_12m: 23000}
        events: [{on: 2024-05-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 18000}}]
        expect: {2024-05-01: off}

  # 年度收入核定（发生日写那一年的12月31日），连降两年每年一成以上，或连降三年
  - rule: income_trend
    label: 收入逐年下降
    category: income
    tags: [yellow]
    sms: 收入逐年下降
    let:
      y1: income.year.within(days(365)).sum(amount)
      y2: income.year.between(days(365), days(730)).sum(amount)
      y3: income.year.between(days(730), days(1095)).sum(amount)
      y4: income.year.between(days(1095), days(1460)).sum(amount)
    when: y1 <= y2 * (1 - p.trend_drop) && y2 <= y3 * (1 - p.trend_drop) || y1 < y2 && y2 < y3 && y3 < y4
    score: 20
    unknown: "false" # 年份不够就不判断
    message: "最近三年收入依次是{{y3}}元、{{y2}}元、{{y1}}元"
    tests:
      - name: 连降两年，每年正好一成
        household: {kind: out, members_n: 4}
        events:
          - {on: 2021-12-31, income.year: {amount: 50000}}
          - {on: 2022-12-31, income.year: {amount: 45000}}
          - {on: 2023-12-31, recorded: 2024-01-20, income.year: {amount: 40500}}
        expect: {2024-01-19: off, 2024-01-20: {points: 20, level: yellow}, 2024-12-29: on}
      - name: 连降三年，每年只降一点也算
        household: {kind: out, members_n: 4}
        events:
          - {on: 2020-12-31, income.year: {amount: 50000}}
          - {on: 2021-12-31, income.year: {amount: 49900}}
          - {on: 2022-12-31, income.year: {amount: 49800}}
          - {on: 2023-12-31, recorded: 2024-01-20, income.year: {amount: 49700}}
        expect: {2024-01-20: on}
      - name: 只降一年，或两年里有一年不到一成，不算
        household: {kind: out, members_n: 4}
        events:
          - {on: 2021-12-31, income.year: {amount: 50000}}
          - {on: 2022-12-31, income.year: {amount: 45000.01}}
          - {on: 2023-12-31, recorded: 2024-01-20, income.year: {amount: 30000}}
        expect: {2024-01-20: off}
