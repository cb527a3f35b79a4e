# Tests of the rules in levels.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。收入40000元、积蓄一万的人家，家底是两万元。
test_params: {yellow_line: 12, orange_line: 50, red_line: 200, again_line: 7, red_again_line: 150, income_line: 8000,
  worker_income: 18000, elder_income: 3000, savings_unit: 10000, means_floor: 4000}

tests:
  - rule: yellow
    name: 花到家底的一成二才问，差一分不问；报销到账、降到线的八成以下就过去了
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 2399.99}}
      - {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 0.01}}
      - {on: 2024-04-01, medical.refund: {person: 张三, payer: relief, amount: 479.99}}
      - {on: 2024-04-02, medical.refund: {person: 张三, payer: relief, amount: 0.02}}
    expect:
      2024-03-01: {truth: "false", level: none}
      2024-03-02: {truth: true, level: yellow,
        message: "共12分，到了黄色预警线12分。1分是家底的1%，家底约2万元＝年收入40000元÷4＋积蓄约1万元"}
      2024-04-01: on
      2024-04-02: off
  - rule: yellow
    name: 估算的写明是估算；没登记生日的人不算，也不碍着预警；别处多赔的钱不抵医药费
    household: {kind: none}
    members: {张三: {birth: 1950-05-01}, 李四: {}}
    events: [{on: 2024-02-01, insurance.paid: {amount: 9000}},
             {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 1000}}]
    expect:
      2024-03-01: {message: "共25分，到了黄色预警线12分。1分是家底的1%，\
        家底约4000元＝年收入估算3000元÷4＋积蓄估算约1800元，太少，按最低数算"}
  - rule: yellow
    name: 同样的花销，家底厚的不问
    household: {kind: none, income_12m: 40000, cushion: 3}
    events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 5000}}]
    expect: {2024-03-01: off}
  - rule: yellow
    name: 村里估的积蓄和收入对不上，最多按一年收入算
    household: {kind: none, income_12m: 24000, cushion: 4}
    events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3600}}] # 家底 6000+24000
    expect: {2024-03-01: on}

  - rule: orange
    name: 几类花销合起来到家底的一半，橙色；差一分还是黄色
    with: [levels.yaml]
    household: {kind: none, income_12m: 40000, cushion: 1}
    members: {张三: {}, 李四: {}, 王五: {}}
    events:
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 6000}}
      - {on: 2024-03-10, disaster.loss: {kind: hail, loss: 3999.99}}
      - {on: 2024-03-11, disaster.loss: {kind: hail, loss: 0.01}}
      - {on: 2024-04-01, insurance.paid: {amount: 3000}}
    expect: {2024-03-10: {truth: "false", level: yellow}, 2024-03-11: {truth: true, level: orange, alert: orange},
      2024-04-01: off}
  - rule: orange
    name: 人均收入是监测线的三倍，橙色预警线抬高一倍
    household: {kind: none, members_n: 2, income_12m: 48000, cushion: 1} # 家底 22000
    events:
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 21999}}
      - {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 1}}
    expect: {2024-03-01: off, 2024-03-02: on}

  - rule: red
    name: 花到家底的两倍，不问，直接入户；大病保险报销后过去
    with: [levels.yaml]
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 39999.99}}
      - {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 0.01}}
      - {on: 2024-04-01, medical.refund: {person: 张三, payer: serious, amount: 9000}}
    expect: {2024-03-01: {truth: "false", level: orange}, 2024-03-02: {truth: true, level: red, alert: red},
      2024-04-01: off}

  - rule: orange_if_monitored
    name: 监测对象过了黄色预警线就是橙色，小账单不预警；不再监测就不算
    household: {kind: unstable, monitored: true, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 2399}}
      - {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 1}}
      - {on: 2024-10-01, household: {monitored: false}}
    expect: {2024-03-01: off, 2024-03-02: {truth: true, level: orange, alert: orange}, 2024-10-01: off}
  - rule: orange_if_monitored
    name: 报销到账，降到黄色预警线的八成以下才过去
    household: {kind: unstable, monitored: true, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 2400}}
      - {on: 2024-04-01, medical.refund: {person: 张三, payer: relief, amount: 479}}
      - {on: 2024-04-02, medical.refund: {person: 张三, payer: relief, amount: 2}}
    expect: {2024-03-01: on, 2024-04-01: on, 2024-04-02: off}

  - rule: orange_if_poor
    name: 剩下的正好到线还是黄色，再少就是橙色；报销到账就过去
    household: {kind: out, members_n: 4, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 8000}}
      - {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 4}}
      - {on: 2024-04-01, medical.refund: {person: 张三, payer: relief, amount: 3000}}
    expect: {2024-03-01: off, 2024-03-02: {truth: true, level: orange, alert: orange}, 2024-04-01: off}
  - rule: orange_if_poor
    name: 花销比收入还多
    household: {kind: out, members_n: 4, income_12m: 40000, cushion: 1}
    events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 50000}}]
    expect: {2024-03-01: {message: 登记的收入减去花销，人均不到0元，低于监测线8000元}}
  - rule: orange_if_poor
    name: 有人去世的，说明减掉了估算的损失，免得和人均收入混起来
    household: {kind: out, members_n: 4, income_12m: 40000, cushion: 1}
    events: [{on: 2024-03-01, person.death: {person: 张三, main_earner: true}}]
    expect: {2024-03-01: {message: 登记的收入减去花销（含估算的伤亡损失），人均约4500元，低于监测线8000元}}
  - rule: orange_if_poor
    name: 本来就低于线的，小账单不预警，没了工作就预警
    household: {kind: out, members_n: 4, income_12m: 24000, cushion: 1}
    events:
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: outpatient, self_paid: 300}}
      - {on: 2024-04-01, work.lost: {person: 张三, reason: cut}}
    expect: {2024-03-01: off, 2024-04-01: on}
  - rule: orange_if_poor
    name: 没了这份工资，剩下的收入低于线，当天就是橙色；剩下的还够的不是
    household: {kind: none, members_n: 3, income_12m: 60000, cushion: 3}
    events:
      - {on: 2024-03-01, work.lost: {person: 张三, reason: cut, monthly_wage: 3000}}
      - {on: 2024-03-10, work.hired: {person: 张三}}
      - {on: 2024-04-01, work.lost: {person: 李四, reason: closed, monthly_wage: 3500}}
    expect:
      2024-03-01: off
      2024-04-01: {level: orange, message: 登记的收入减去花销和没了的全年工资，人均约6000元，低于监测线8000元}
  - rule: orange_if_poor
    name: 没登记收入的不算
    household: {kind: none, members_n: 4}
    events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 1000}}]
    expect: {2024-03-01: off}
  - rule: orange_if_poor
    name: 人口不详的按人多估；问清只有两口人就不再是橙色
    household: {kind: none, income_12m: 42000, cushion: 1}
    events:
      - {on: 2024-03-02, disaster.loss: {kind: hail, loss: 5000}}
      - {on: 2024-03-05, household: {members_n: 2}}
    expect: {2024-03-02: {truth: true, level: orange}, 2024-03-05: {truth: "false"}}
