# 因病之一：医疗费。大病、参保、欠债见 illness.yaml。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {med_line_poor: 5000, med_line_other: 20000, med_full: 60000, med_floor: 3000, med_ratio: 0.5, drug_line: 500,
  pcdi: 23000, med_pcdi_poor: 0.5, med_pcdi_other: 1.0, stay_line_poor: 6000, stay_line_other: 10000, med_line_low: 7000, drug_months: 3}

rules:
  # 脱贫户和监测户，按人、按日历年，扣除各方报销后的自付。定额线和人均可支配收入的比例，先到哪条算哪条
  - rule: med_ytd_poor
    label: 脱贫户或监测户有人本年度自付医疗费过线
    category: health
    tags: [orange, fact]
    sms: 医疗支出超线
    let: {line: "math.least(p.med_line_poor, p.pcdi * p.med_pcdi_poor)"}
    when: hh.kind in poor_kinds && medical.bill.this_year().by(person).exists(sum(self_paid) >= line) && med_net_ytd >= line
    clear: med_net_ytd < line * 0.8 # 报销到账后退到线的八成以下才算消除
    score: ramp(med_net_ytd, line * 0.8, p.med_full, 28, 35)
    level: orange
    message: "本年度有人自付医疗费达到{{line}}元，全家净自付{{med_net_ytd}}元"
    tests:
      - name: 一人满5000才算，差一分不算；元旦清零
        household: {kind: unstable, members_n: 4}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3000}}
          - {on: 2024-06-01, medical.bill: {person: 张三, kind: chronic, self_paid: 1999.99}}
          - {on: 2024-11-20, medical.bill: {person: 张三, kind: outpatient, self_paid: 0.01}}
        expect: {2024-06-01: off, 2024-11-20: {points: 28.13, level: orange, alert: orange}, 2024-12-31: on, 2025-01-01: off}
      - name: 两个人各花3000不算
        household: {kind: edge, members_n: 4}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3000}}
          - {on: 2024-03-02, medical.bill: {person: 李四, kind: inpatient, self_paid: 3000}}
        expect: {2024-03-02: off}
      - name: 报销到账但没退到八成以下，不消除；再到一笔就消除
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-02-10, medical.bill: {person: 李四, kind: inpatient, self_paid: 6000}}
          - {on: 2024-04-10, medical.refund: {person: 李四, payer: serious, amount: 2000}}
          - {on: 2024-05-10, medical.refund: {person: 李四, payer: relief, amount: 0.01}}
        expect: {2024-04-09: on, 2024-04-10: on, 2024-05-10: off}
      - name: 一般农户不用这条线
        household: {kind: none, members_n: 3}
        events: [{on: 2024-02-10, medical.bill: {person: 李四, kind: inpatient, self_paid: 19000}}]
        expect: {2024-02-10: off}

  # 一般农户，同一算法，线高
  - rule: med_ytd_other
    label: 一般农户有人本年度自付医疗费过线
    category: health
    tags: [orange, fact]
    sms: 医疗支出超线
    let: {line: "math.least(p.med_line_other, p.pcdi * p.med_pcdi_other)"}
    when: hh.kind == "none" && medical.bill.this_year().by(person).exists(sum(self_paid) >= line) && med_net_ytd >= line
    clear: med_net_ytd < line * 0.8
    score: ramp(med_net_ytd, line * 0.8, p.med_full, 28, 35)
    level: orange
    message: "本年度有人自付医疗费达到{{line}}元，全家净自付{{med_net_ytd}}元"
    tests:
      - name: 满2万元当天触发，差一分不触发
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 19999.99}}
          - {on: 2024-03-09, medical.bill: {person: 张三, kind: outpatient, self_paid: 0.01}}
        expect: {2024-03-08: off, 2024-03-09: {level: orange, alert: orange}}
      - name: 监测户不走这条
        household: {kind: sudden, members_n: 4}
        events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 30000}}]
        expect: {2024-03-01: off}

  # 医疗费的全家口径：连续12个月，跨年不清零
  - rule: med_oop_12m
    label: 近12个月自付医疗费过高
    category: health
    tags: [yellow, fact]
    sms: 医疗支出超线
    let: {line: "hh.kind in poor_kinds ? p.med_line_poor : p.med_line_other"}
    when: med_net_12m >= line
    score: ramp(med_net_12m, line, p.med_full, 20, 32)
    message: "近12个月自付医疗费{{med_net_12m}}元（扣除事后报销），达到预警线{{line}}元"
    tests:
      - name: 一般农户两次住院累计过线，满365天后第一笔移出
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-02-10, medical.bill: {person: 张三, kind: inpatient, self_paid: 12000}}
          - {on: 2024-05-20, medical.bill: {person: 张三, kind: inpatient, self_paid: 11000}}
        expect: {2024-05-19: off, 2024-05-20: 20.9, 2025-02-08: 20.9, 2025-02-09: off}
      - name: 脱贫户线低
        household: {kind: unstable, members_n: 4}
        events: [{on: 2024-02-10, medical.bill: {person: 李四, kind: inpatient, self_paid: 6000}}]
        expect: {2024-02-10: 20.22}
      - name: 三个月后二次报销到账，净支出退到线下
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-02-10, medical.bill: {person: 李四, kind: inpatient, self_paid: 9000}}
          - {on: 2024-05-10, medical.refund: {person: 李四, payer: relief, amount: 5500}}
        expect: {2024-05-09: on, 2024-05-10: off}
      - name: 结算被冲销后撤回，冲销先到也一样
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-02-10, id: b1, medical.bill: {person: 李四, kind: inpatient, self_paid: 6000}}
          - {on: 2024-02-15, reverses: b1}
        expect: {2024-02-14: on, 2024-02-15: off}
      - name: 迟到的结算单按发生日计入
        household: {kind: out, members_n: 3}
        events: [{on: 2024-02-10, recorded: 2024-04-01, medical.bill: {person: 李四, kind: inpatient, self_paid: 6000}}]
        expect: {2024-03-31: off, 2024-04-01: on, 2025-02-08: on, 2025-02-09: off}

  # 一次住院留下大额账单，看一站式结算和后续报销到没到位
  - rule: med_stay
    label: 单次住院自付过高
    category: health
    tags: [yellow, fact]
    sms: 住院自付偏高
    let:
      line: "hh.kind in poor_kinds ? p.stay_line_poor : p.stay_line_other"
      left: medical.bill.within(days(60)).where(kind == "inpatient").max(self_paid).orValue(0) - medical.refund.within(days(60)).sum(amount)
    when: left > line
    score: 20
    message: "60天内单次住院自付扣除到账报销后还有{{left}}元，超过{{line}}元"
    tests:
      - name: 监测户超过6000元才算，正好6000不算
        household: {kind: edge, members_n: 4}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 6000}}
          - {on: 2024-03-10, medical.bill: {person: 张三, kind: inpatient, self_paid: 6000.01}}
        expect: {2024-03-01: off, 2024-03-10: 20, 2024-05-08: 20, 2024-05-09: off}
      - name: 一般农户，报销到账退到线下；门诊不算
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-03-01, medical.bill: {person: 李四, kind: outpatient, self_paid: 12000}}
          - {on: 2024-03-02, medical.bill: {person: 张三, kind: inpatient, self_paid: 12000}}
          - {on: 2024-03-20, medical.refund: {person: 张三, payer: manual, amount: 2000}}
        expect: {2024-03-01: off, 2024-03-02: {points: 20, level: yellow}, 2024-03-20: off}

  # 本来收入就低的人，线再低一些
  - rule: med_low_income
    label: 低保户有人本年度自付医疗费过线
    category: health
    tags: [yellow, fact]
    sms: 医疗支出偏高
    when: hh.dibao && medical.bill.this_year().by(person).exists(sum(self_paid) > p.med_line_low) && med_net_ytd > p.med_line_low
    score: 20
    unknown: "false" # 是否低保由名册说了算，没登记就按不是
    message: "低保户本年度净自付医疗费{{med_net_ytd}}元，超过{{p.med_line_low}}元"
    tests:
      - name: 低保户超过7000元，元旦清零
        household: {kind: none, members_n: 2, dibao: true}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 7000}}
          - {on: 2024-12-30, medical.bill: {person: 张三, kind: outpatient, self_paid: 0.01}}
        expect: {2024-03-01: off, 2024-12-30: {points: 20, level: yellow}, 2025-01-01: off}
      - name: 不是低保户不算
        household: {kind: none, members_n: 2, dibao: false}
        events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 9000}}]
        expect: {2024-03-01: off}

  # 长期吃药，近4个整月有3个月超线
  - rule: drug_3of4
    label: 长期用药负担
    category: health
    tags: [yellow, fact]
    sms: 长期用药负担
    let: {months: "medical.bill.where(kind in [\"outpatient\", \"chronic\"]).by_month(4).count_if(sum(self_paid) >= p.drug_line)"}
    when: months >= p.drug_months
    score: 20
    message: "近4个月有{{months}}个月门诊慢特病自付达到{{p.drug_line}}元"
    tests:
      - name: 第三个月过完，次月一日触发；两个月回落后解除
        household: {kind: out, members_n: 2}
        events:
          - {on: 2024-01-08, medical.bill: {person: 张三, kind: chronic, self_paid: 520}}
          - {on: 2024-02-08, medical.bill: {person: 张三, kind: chronic, self_paid: 300}}
          - {on: 2024-02-20, medical.bill: {person: 张三, kind: outpatient, self_paid: 200}}
          - {on: 2024-04-08, medical.bill: {person: 张三, kind: chronic, self_paid: 600}}
        expect: {2024-04-30: off, 2024-05-01: {points: 20, level: yellow}, 2024-05-31: on, 2024-06-01: off}
      - name: 只有两个月超线，第三个月差一分
        household: {kind: out, members_n: 2}
        events:
          - {on: 2024-01-08, medical.bill: {person: 张三, kind: chronic, self_paid: 520}}
          - {on: 2024-02-08, medical.bill: {person: 张三, kind: chronic, self_paid: 499.99}}
          - {on: 2024-04-08, medical.bill: {person: 张三, kind: chronic, self_paid: 600}}
        expect: {2024-05-01: off}

  # 长期吃药的提前信号：只看近30天，只加分，不单独预警
  - rule: drug_burden
    label: 门诊慢特病月自付偏高
    category: health
    sms: 长期用药负担
    when: medical.bill.within(days(30)).where(kind in ["outpatient", "chronic"]).sum(self_paid) >= p.drug_line
    score: 6
    message: "近30天门诊慢特病自付达到{{p.drug_line}}元"
    tests:
      - name: 只算门诊，不算住院
        household: {kind: out, members_n: 2}
        events:
          - {on: 2024-03-01, medical.bill: {person: 赵六, kind: inpatient, self_paid: 3000}}
          - {on: 2024-03-05, medical.bill: {person: 赵六, kind: chronic, self_paid: 300}}
          - {on: 2024-03-20, medical.bill: {person: 赵六, kind: outpatient, self_paid: 250}}
        expect: {2024-03-05: off, 2024-03-20: 6, 2024-04-04: off}
      - name: 差一分不算
        household: {kind: out, members_n: 2}
        events: [{on: 2024-03-05, medical.bill: {person: 赵六, kind: chronic, self_paid: 499.99}}]
        expect: {2024-03-05: off}

  # 刚性支出的医疗部分：只加分，收入不详时派核实任务
  - rule: med_burden
    label: 自付医疗费占家庭收入比例过高
    category: health
    sms: 医疗负担过重
    when: med_net_12m >= p.med_floor && med_net_12m > hh.income_12m * p.med_ratio
    score: 10
    unknown: task # 收入不详：不加分、不预警，列入待核实
    message: "自付医疗费{{med_net_12m}}元，超过家庭年收入{{hh.income_12m}}元的{{p.med_ratio}}倍"
    tests:
      - name: 收入已知且超过五成
        household: {kind: none, members_n: 3, income_12m: 16000}
        events: [{on: 2024-03-01, medical.bill: {person: 王五, kind: inpatient, self_paid: 9000}}]
        expect: {2024-03-01: 10}
      - name: 收入不详，列入待核实而不是当作不超
        household: {kind: none, members_n: 3}
        events: [{on: 2024-03-01, medical.bill: {person: 王五, kind: inpatient, self_paid: 9000}}]
        expect: {2024-03-01: {truth: unknown, points: 0, task: true}}
      - name: 金额太小时收入不详也不必核实
        household: {kind: none, members_n: 3}
        events: [{on: 2024-03-01, medical.bill: {person: 王五, kind: outpatient, self_paid: 900}}]
        expect: {2024-03-01: off}
