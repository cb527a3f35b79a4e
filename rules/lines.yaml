# Fixed lines for bills, losses and time without work, which apply once the county sets them.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 部门筛查标准：文件规定花了多少元、没工作几个月就必须核实的，不管家底厚薄。
# 没有设定的线不起作用；在工作台“预警标准”里填上数字，或者写在 local.yaml 里，就开始预警。
# 写测试时的数字；县里改参数不影响测试
test_params:
  {bill_line_poor: 5000, bill_line_other: 20000, loss_line_poor: 5000, loss_line_other: 20000, jobless_line: 90}

params:
  bill_line_poor:
    {label: 脱贫户自付医疗费线, unit: 元, value: unset, min: 500, max: 100000, group: 部门筛查标准,
     help: 脱贫户、监测对象全家今年看病自付（报销后）到这个数就预警, source: 照本县的文件填，有的县是5000元}
  bill_line_other:
    {label: 一般农户自付医疗费线, unit: 元, value: unset, min: 1000, max: 200000, group: 部门筛查标准,
     help: 其他农户全家今年看病自付（报销后）到这个数就预警, source: 照本县的文件填，有的县是20000元}
  loss_line_poor:
    {label: 脱贫户因灾损失线, unit: 元, value: unset, min: 500, max: 200000, group: 部门筛查标准,
     help: 脱贫户、监测对象近12个月受灾、失火和种养的损失（赔付后）到这个数就预警, source: 照本县的文件填}
  loss_line_other:
    {label: 一般农户因灾损失线, unit: 元, value: unset, min: 1000, max: 500000, group: 部门筛查标准,
     help: 其他农户近12个月受灾、失火和种养的损失（赔付后）到这个数就预警, source: 照本县的文件填}
  jobless_line:
    {label: 失业时长线, unit: 天, value: unset, min: 30, max: 365, group: 部门筛查标准,
     help: 家里有人登记失业这么久还没有再就业就预警；3个月填90，半年填180, source: 照本县的文件填}

# 都是黄色；ask: 1 是迹象重，照 voting.yaml 不问就入户。
# 条件的前一半让没有这类记录的户不必逐户去算
rules:
  - rule: line_medical
    label: 年自付医疗费过监测线
    source: 一些县医保部门按月推送的线；请换成本县的文件
    category: health
    sms: 看病自付过线
    let: {paid: medical.bill.this_year().sum(self_paid) - medical.refund.this_year().sum(amount)}
    when: "paid > 0 && paid >= (hh.kind in poor_kinds ? p.bill_line_poor : p.bill_line_other)"
    level: yellow
    ask: 1
    unknown: "false"
    message: "今年看病自付{{paid}}元，过了监测线"
    tests:
      - name: 脱贫户到5000元，报销后低于线就过去；第二年从头算
        household: {kind: out, income_12m: 400000, cushion: 4}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 4999.99}}
          - {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 0.01}}
          - {on: 2024-05-01, medical.refund: {person: 张三, payer: relief, amount: 1}}
          - {on: 2024-06-01, medical.bill: {person: 张三, kind: outpatient, self_paid: 100}}
        expect:
          {2024-03-01: off, 2024-03-02: {truth: true, level: yellow}, 2024-05-01: off, 2024-12-31: on, 2025-01-01: off}
      - name: 一般农户到20000元
        household: {kind: none, income_12m: 400000, cushion: 4}
        events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 19999.99}},
                 {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 0.01}}]
        expect: {2024-03-01: off, 2024-03-02: on}

  # 年底的账单第二年才报来，上一条已经从头算了。去年预警过、办结过的户，
  # 预警或办结以前的账单本来就够线的，不再预警；这里看的是账单上的日期，不是报来的日期
  - rule: line_medical_late
    label: 去年自付医疗费过监测线
    source: 同“年自付医疗费过监测线”
    category: health
    sms: 看病自付过线
    let:
      line: "hh.kind in poor_kinds ? p.bill_line_poor : p.bill_line_other"
      bills: medical.bill.last_year()
      paid: bills.sum(self_paid) - medical.refund.last_year().sum(amount)
      unseen: >-
        alert.raised.last_year().exists() || case.cleared.last_year().exists()
        ? bills.unless(alert.raised).unless(case.cleared).sum(self_paid) : bills.sum(self_paid)
      is_over: bills.within(days(180)).exists() && paid >= line
    when: is_over && paid - unseen < line
    clear: "!is_over"
    level: yellow
    ask: 1
    unknown: "false"
    message: "加上迟报的账单，去年看病自付{{paid}}元，过了监测线"
    tests:
      - name: 去年两笔合计到线而没有预警过，今年的不算在内；最后一笔满180天就过去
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

  - rule: line_loss
    label: 因灾损失过监测线
    source: 各地自定；请换成本县的文件
    category: disaster
    sms: 受灾损失过线
    let:
      lost: >-
        disaster.loss.within(days(365)).sum(loss) + farm.loss.within(days(365)).sum(amount)
        + accident.fire.within(days(365)).where(known(loss)).sum(loss) - insurance.paid.within(days(365)).sum(amount)
    when: "lost > 0 && lost >= (hh.kind in poor_kinds ? p.loss_line_poor : p.loss_line_other)"
    level: yellow
    ask: 1
    unknown: "false"
    message: "近12个月因灾损失{{lost}}元（赔付已扣除），过了监测线"
    tests:
      - name: 脱贫户几笔损失合计到5000元；赔付到账、满一年就过去
        household: {kind: out}
        events:
          - {on: 2024-06-01, disaster.loss: {kind: hail, loss: 3000}}
          - {on: 2024-06-02, farm.loss: {amount: 1999}}
          - {on: 2024-06-03, accident.fire: {loss: 1}}
          - {on: 2024-07-01, insurance.paid: {amount: 1}}
          - {on: 2024-08-01, farm.loss: {amount: 1}}
        expect:
          {2024-06-02: off, 2024-06-03: {truth: true, level: yellow}, 2024-07-01: off, 2025-05-31: on, 2025-06-01: off}
      - name: 一般农户到20000元
        household: {kind: none}
        events: [{on: 2024-06-01, disaster.loss: {kind: hail, loss: 19999}},
                 {on: 2024-06-02, disaster.loss: {kind: hail, loss: 1}}]
        expect: {2024-06-01: off, 2024-06-02: on}

  - rule: line_jobless
    label: 失业时间过监测线
    source: 各地自定；请换成本县的文件
    category: work
    sms: 长期没有工作
    let:
      waiting: >-
        work.lost.unless(work.hired, person).unless(work.post, person).unless(work.renewed, person).within(days(540))
    when: waiting.exists() && waiting.older_than(days(p.jobless_line)).exists()
    level: yellow
    ask: 1
    unknown: "false"
    message: "有人失业满{{p.jobless_line}}天，还没有再就业"
    tests:
      - name: 满3个月预警，家里别人后来失业不碍事；本人再就业就过去
        household: {kind: none}
        events:
          - {on: 2024-01-01, work.lost: {person: 张三, reason: cut}}
          - {on: 2024-03-20, work.lost: {person: 李四, reason: cut}}
          - {on: 2024-05-01, work.hired: {person: 张三}}
        expect: {2024-03-30: off, 2024-03-31: {truth: true, level: yellow}, 2024-05-01: off, 2024-06-18: on}
