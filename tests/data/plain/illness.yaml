# 因病之二：大病、参保、因病欠债。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {severe_days: 90, monitor_line: 8000, low_factor: 1.5, uninsured_days: 90, debt_orange: 20000, debt_red: 50000,
  med_line_poor: 5000, med_line_other: 20000, med_full: 60000, pcdi: 23000, med_pcdi_poor: 0.5, med_pcdi_other: 1.0,
  stay_line_poor: 6000, stay_line_other: 10000, med_floor: 3000, med_ratio: 0.5, drug_line: 500, drug_months: 3, rigid_min: 10000, rigid_ratio: 0.75}

rules:
  # 新确诊大病，收入又偏低
  - rule: severe_ill
    label: 收入偏低家庭有人确诊大病
    category: health
    tags: [yellow, fact]
    sms: 大病待关注
    when: health.severe.within(days(p.severe_days)).count() >= 1 && hh.income_12m / hh.members_n < p.monitor_line * p.low_factor
    score: 20
    unknown: task # 收入不详：确诊大病的户要去问清楚
    message: "{{p.severe_days}}天内有人确诊大病，人均年收入{{hh.income_12m / hh.members_n}}元，低于监测线的{{p.low_factor}}倍"
    tests:
      - name: 人均不到监测线1.5倍，差一分也算；满90天移出
        household: {kind: none, members_n: 4, labor_n: 2, income_12m: 47999.96}
        events: [{on: 2024-03-01, health.severe: {person: 张三, illness: cancer}}]
        expect: {2024-02-29: off, 2024-03-01: {points: 20, level: yellow}, 2024-05-29: on, 2024-05-30: off}
      - name: 收入正好到1.5倍不算
        household: {kind: none, members_n: 4, labor_n: 2, income_12m: 48000}
        events: [{on: 2024-03-01, health.severe: {person: 张三, illness: cancer}}]
        expect: {2024-03-01: off}
      - name: 收入不详，派核实任务
        household: {kind: none, members_n: 4}
        events: [{on: 2024-03-01, health.severe: {person: 张三, illness: cancer}}]
        expect: {2024-03-01: {truth: unknown, points: 0, task: true}}

  # 只有一个劳动力的家庭，直接橙色
  - rule: severe_ill_earner
    label: 单劳力家庭有人确诊大病
    category: health
    tags: [orange, fact]
    sms: 大病待关注
    when: fired("severe_ill") && hh.labor_n <= 1
    score: 25
    level: orange
    unknown: "false"
    message: "有人确诊大病，全家只有{{hh.labor_n}}个劳动力"
    tests:
      - name: 一个劳动力，橙色
        household: {kind: none, members_n: 4, labor_n: 1, income_12m: 30000}
        events: [{on: 2024-03-01, health.severe: {person: 张三, illness: kidney}}]
        expect: {2024-03-01: {points: 25, level: orange, alert: orange}, 2024-05-30: off}
      - name: 两个劳动力，只到黄色
        household: {kind: none, members_n: 4, labor_n: 2, income_12m: 40000}
        events: [{on: 2024-03-01, health.severe: {person: 张三, illness: kidney}}]
        expect: {2024-03-01: {points: 0, level: yellow}}

  # 今年没参保
  - rule: uninsured
    label: 有人今年未参加医保
    category: health
    tags: [yellow]
    sms: 未参加医保
    let: {n: "insured.status.this_year().where(status != \"paid\").unless(insured.status.where(status == \"paid\"), person).distinct(person)"}
    when: n >= 1
    score: 20
    message: "今年有{{n}}人未参保或暂停参保"
    tests:
      - name: 名单到的当天报，补缴当天解除，别人参保不算
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-03-01, insured.status: {person: 张三, status: unpaid}}
          - {on: 2024-03-05, insured.status: {person: 李四, status: paid}}
          - {on: 2024-04-02, insured.status: {person: 张三, status: paid}}
        expect: {2024-02-29: off, 2024-03-05: {points: 20, level: yellow}, 2024-04-01: on, 2024-04-02: off}
      - name: 去年的名单元旦作废；已参保不报
        household: {kind: out, members_n: 3}
        events:
          - {on: 2023-12-01, insured.status: {person: 张三, status: suspended}}
          - {on: 2024-01-01, insured.status: {person: 李四, status: paid}}
        expect: {2023-12-31: on, 2024-01-01: off}

  # 名册里登记着未参保
  - rule: uninsured_registry
    label: 名册登记有人未参保
    category: health
    tags: [yellow]
    sms: 未参加医保
    let: {n: "members.filter(m, m.insured == \"unpaid\").size()"}
    when: n >= 1
    score: 20
    unknown: "false" # 参保情况没登记的，等医保局的名单
    message: "名册登记有{{n}}人未参保"
    tests:
      - name: 登记未参保当天报，改为已参保解除
        household: {kind: out, members_n: 2}
        members: {张三: {insured: paid}, 李四: {insured: paid}}
        events:
          - {on: 2024-03-01, members: {李四: {insured: unpaid}}}
          - {on: 2024-04-01, members: {李四: {insured: paid}}}
        expect: {2024-02-29: off, 2024-03-01: {points: 20, level: yellow}, 2024-03-31: on, 2024-04-01: off}
      - name: 没登记的不猜
        household: {kind: out, members_n: 2}
        members: {张三: {insured: paid}, 李四: {}}
        events: []
        expect: {2024-03-01: off}

  # 没参保就住了院，全额自费，红色
  - rule: uninsured_bill
    label: 未参保住院
    category: health
    tags: [red, fact]
    sms: 住院未参保
    let: {n: "medical.bill.within(days(p.uninsured_days)).where(kind == \"inpatient\" && !insured.orValue(true)).count()"}
    when: n >= 1
    score: 35
    level: red
    message: "{{p.uninsured_days}}天内有{{n}}次住院没有医保结算"
    tests:
      - name: 自费住院，直接红色
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 900, insured: false}}]
        expect: {2024-03-01: {points: 35, level: red, alert: red}, 2024-05-29: on, 2024-05-30: off}
      - name: 没写参保情况按已参保，门诊不算
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 900}}
          - {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 100, insured: false}}
        expect: {2024-03-02: off}

  # 因病欠债，三档。debt.medical 报的是现在还欠多少，看最近一次
  - rule: debt_small
    label: 因病欠债
    category: health
    tags: [yellow, fact]
    sms: 因病负债
    let: {debt: debt.medical.latest(amount).orValue(0)}
    when: debt > 0 && debt < p.debt_orange
    score: 20
    message: "因病尚欠{{debt}}元"
    tests:
      - name: 欠一分也列入，还清报零就解除
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-03-01, debt.medical: {amount: 0.01}}
          - {on: 2024-06-01, debt.medical: {amount: 0}}
        expect: {2024-02-29: off, 2024-03-01: {points: 20, level: yellow}, 2024-06-01: off}
      - name: 正好到2万归橙色那一档
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, debt.medical: {amount: 20000}}]
        expect: {2024-03-01: off}

  - rule: debt_mid
    label: 因病欠债较多
    category: health
    tags: [orange, fact]
    sms: 因病负债
    let: {debt: debt.medical.latest(amount).orValue(0)}
    when: debt >= p.debt_orange && debt <= p.debt_red
    score: 28
    level: orange
    message: "因病尚欠{{debt}}元，达到{{p.debt_orange}}元"
    tests:
      - name: 2万到5万是橙色，还到2万以下退出这一档
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-03-01, debt.medical: {amount: 50000}}
          - {on: 2024-06-01, debt.medical: {amount: 19999.99}}
        expect: {2024-03-01: {points: 28, level: orange, alert: orange}, 2024-05-31: on, 2024-06-01: off}
      - name: 不到2万不算
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, debt.medical: {amount: 19999.99}}]
        expect: {2024-03-01: off}

  - rule: debt_big
    label: 因病欠债沉重
    category: health
    tags: [red, fact]
    sms: 因病负债沉重
    let: {debt: debt.medical.latest(amount).orValue(0)}
    when: debt > p.debt_red
    score: 35
    level: red
    message: "因病尚欠{{debt}}元，超过{{p.debt_red}}元"
    tests:
      - name: 超过5万直接红色
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, debt.medical: {amount: 50000.01}}]
        expect: {2024-03-01: {points: 35, level: red, alert: red}}
      - name: 正好5万不到红色
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, debt.medical: {amount: 50000}}]
        expect: {2024-03-01: {points: 0, level: orange}}
