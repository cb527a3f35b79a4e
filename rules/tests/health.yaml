# Tests of the rules in health.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。收入40000元、积蓄一万的人家，家底是两万元。
test_params: {worker_income: 18000, elder_income: 3000, savings_unit: 10000, means_floor: 4000,
  bill_line_poor: 5000, bill_line_other: 20000}

tests:
  - rule: hospital_bills
    name: 扣掉报销算净花销，占家底几成就是几十分；满一年移出
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3000}}
      - {on: 2024-04-01, medical.refund: {person: 张三, payer: relief, amount: 1000}}
    expect: {2024-02-29: off, 2024-03-01: 15,
      2024-04-01: {points: 10, message: 近12个月看病自家花了2000元（报销已扣除，确诊大病的算上误工）},
      2025-03-01: off}
  - rule: hospital_bills
    name: 去年那笔过了期，它的报销不抵今年的；今年的报销照扣
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 20000}}
      - {on: 2024-06-01, medical.refund: {person: 张三, payer: relief, amount: 15000}}
      - {on: 2025-03-10, medical.bill: {person: 李四, kind: inpatient, self_paid: 14000}}
      - {on: 2025-04-01, medical.refund: {person: 李四, payer: relief, amount: 2000}}
    expect: {2025-02-28: 25, 2025-03-01: off, 2025-03-10: 70, 2025-04-01: 60, 2025-06-02: 60}
  - rule: hospital_bills
    name: 只写到月的报销记在1日，抵得了这个月的账单，抵不了下个月的
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-01, medical.refund: {person: 张三, payer: relief, amount: 9000}}
      - {on: 2024-03-15, medical.bill: {person: 张三, kind: inpatient, self_paid: 4000}}
      - {on: 2024-04-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3000}}
    expect: {2024-03-15: off, 2024-04-01: 15}
  - rule: hospital_bills
    name: 报销先抵本人的账单，哪怕它过了期；多出来的才抵家里别人的
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-02, medical.bill: {person: 张三, kind: inpatient, self_paid: 9000}}
      - {on: 2024-05-02, medical.bill: {person: 李四, kind: inpatient, self_paid: 6000}}
      - {on: 2024-06-02, medical.refund: {person: 张三, payer: relief, amount: 10000}}
    expect: {2024-06-02: 25, 2025-03-02: 25, 2025-05-02: off}
  - rule: bills_over_line
    name: 年初报的是去年的账，不抵今年的
    household: {kind: out}
    events:
      - {on: 2024-12-20, medical.bill: {person: 张三, kind: inpatient, self_paid: 4500}}
      - {on: 2025-01-15, medical.refund: {person: 张三, payer: relief, amount: 4000}}
      - {on: 2025-02-10, medical.bill: {person: 张三, kind: inpatient, self_paid: 6000}}
    expect: {2025-02-09: off, 2025-02-10: on}
  - rule: hospital_bills
    name: 全报销了就没有花销；确诊大病加三成年收入
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3000}}
      - {on: 2024-04-01, medical.refund: {person: 张三, payer: relief, amount: 3000}}
      - {on: 2024-05-01, health.severe: {person: 张三, illness: cancer}}
    expect: {2024-04-01: off, 2024-05-01: 30}
  - rule: hospital_bills
    name: 没登记收入、没估过积蓄的，按家里的劳动力估算家底
    household: {kind: none}
    members: {张三: {birth: 1980-05-01}, 李四: {birth: 1950-05-01}}
    # 家底 21000×(0.25+0.6)=17850
    events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3570}}]
    expect: {2024-03-01: 20}

  - rule: bills_over_line
    name: 脱贫户到5000元，报销后低于线就过去；第二年从头算
    household: {kind: out, income_12m: 400000, cushion: 4}
    events:
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 4999.99}}
      - {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 0.01}}
      - {on: 2024-05-01, medical.refund: {person: 张三, payer: relief, amount: 1}}
      - {on: 2024-06-01, medical.bill: {person: 张三, kind: outpatient, self_paid: 100}}
    expect:
      {2024-03-01: off, 2024-03-02: {truth: true, level: yellow}, 2024-05-01: off, 2024-12-31: on, 2025-01-01: off}
  - rule: bills_over_line
    name: 一般农户到20000元
    household: {kind: none, income_12m: 400000, cushion: 4}
    events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 19999.99}},
             {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 0.01}}]
    expect: {2024-03-01: off, 2024-03-02: on}
  - rule: late_bills_over_line
    name: 去年两笔合计到线而没有预警过，今年的不算在内；最后一笔满180天就过去
    household: {kind: none, income_12m: 400000, cushion: 4}
    events:
      - {on: 2023-01-02, medical.bill: {person: 张三, kind: inpatient, self_paid: 3000}}
      - {on: 2023-12-20, medical.bill: {person: 张三, kind: inpatient, self_paid: 2000}}
      - {on: 2024-01-05, medical.bill: {person: 张三, kind: outpatient, self_paid: 700}}
      - {on: 2024-01-10, household: {kind: out}}
    expect:
      2024-01-09: off
      2024-01-10: {level: yellow, message: 加上迟报的账单，去年看病自付5000元，过了监测线}
      2024-06-16: on
      2024-06-17: off
