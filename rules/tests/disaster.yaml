# Tests of the rules in disaster.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。收入40000元、积蓄一万的人家，家底是两万元。
test_params: {worker_income: 18000, elder_income: 3000, savings_unit: 10000, means_floor: 4000,
  loss_line_poor: 5000, loss_line_other: 20000, hail_severity: 3, recent_days: 90}

tests:
  - rule: disaster_loss
    name: 灾损全算，产业损失算七成，赔付抵掉损失
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-06-01, disaster.loss: {kind: hail, loss: 1000}}
      - {on: 2024-06-05, farm.loss: {amount: 2000}}
      - {on: 2024-07-01, insurance.paid: {amount: 2400}}
    expect: {2024-05-31: off, 2024-06-01: 5, 2024-06-05: 12, 2024-07-01: off}
  - rule: disaster_loss
    name: 火灾没报损失金额的，先不算钱
    household: {kind: none, income_12m: 40000, cushion: 1}
    events: [{on: 2024-06-01, accident.fire: {}}, {on: 2024-06-03, accident.fire: {loss: 1000}}]
    expect: {2024-06-01: off, 2024-06-03: 5}

  - rule: loss_over_line
    name: 脱贫户几笔损失合计到5000元；赔付到账、满一年就过去
    household: {kind: out}
    events:
      - {on: 2024-06-01, disaster.loss: {kind: hail, loss: 3000}}
      - {on: 2024-06-02, farm.loss: {amount: 1999}}
      - {on: 2024-06-03, accident.fire: {loss: 1}}
      - {on: 2024-07-01, insurance.paid: {amount: 1}}
      - {on: 2024-08-01, farm.loss: {amount: 1}}
    expect:
      {2024-06-02: off, 2024-06-03: {truth: true, level: yellow}, 2024-07-01: off, 2025-05-31: on, 2025-06-01: off}
  - rule: loss_over_line
    name: 一般农户到20000元
    household: {kind: none}
    events: [{on: 2024-06-01, disaster.loss: {kind: hail, loss: 19999}},
             {on: 2024-06-02, disaster.loss: {kind: hail, loss: 1}}]
    expect: {2024-06-01: off, 2024-06-02: on}

  - rule: hazard_site
    name: 有效期内触发，过了到期日解除；黄色信号不算
    household: {kind: none, members_n: 3, village: 石桥村, hazard_site: true}
    events:
      - {on: 2024-06-20, area: 石桥村, hazard.warning: {kind: rain, level: yellow, until: 2024-06-25}}
      - {on: 2024-07-01, area: 石桥村, hazard.warning: {kind: rain, level: orange, until: 2024-07-03}}
    expect: {2024-06-30: off, 2024-07-01: {truth: true, level: red, alert: red}, 2024-07-03: on, 2024-07-04: off}
  - rule: hazard_site
    name: 大雾、高温和不认识的灾种不转移，台风转移
    household: {kind: none, members_n: 3, village: 石桥村, hazard_site: true}
    events:
      - {on: 2024-07-01, area: 石桥村, hazard.warning: {kind: fog, level: red, until: 2024-07-03}}
      - {on: 2024-07-01, area: 石桥村, hazard.warning: {kind: heat, level: orange, until: 2024-07-03}}
      - {on: 2024-07-01, area: 石桥村, hazard.warning: {kind: other, level: red, until: 2024-07-03}}
      - {on: 2024-07-02, area: 石桥村, hazard.warning: {kind: typhoon, level: orange, until: 2024-07-03}}
    expect: {2024-07-01: off, 2024-07-02: on}
  - rule: hazard_site
    name: 不在名单上的不算
    household: {kind: none, members_n: 3, village: 石桥村, hazard_site: false}
    events: [{on: 2024-07-01, area: 石桥村, hazard.warning: {kind: rain, level: red, until: 2024-07-03}}]
    expect: {2024-07-01: off}

  - rule: village_struck
    name: 灾情报告当天问，核报不另问，撤销就过去
    household: {kind: none, village: 石桥村}
    events:
      - {on: 2024-06-03, id: d1, area: 石桥村, disaster.area: {kind: flood}}
      - {on: 2024-06-05, reverses: d1}
    expect: {2024-06-02: off, 2024-06-03: {truth: true, level: orange, alert: orange}, 2024-06-05: off}
  - rule: village_struck
    name: 三级冰雹也问，二级不问；满90天过去
    household: {kind: none, village: 石桥村}
    events:
      - {on: 2024-06-01, area: 石桥村, disaster.hail: {severity: 2}}
      - {on: 2024-06-03, area: 石桥村, disaster.hail: {severity: 3}}
    expect: {2024-06-01: off, 2024-06-03: on, 2024-08-31: on, 2024-09-01: off}

  - rule: village_struck_again
    name: 冰雹和它的灾情报告是一场灾，随后的洪灾是另一场
    household: {kind: none, village: 石桥村}
    events:
      - {on: 2024-06-03, area: 石桥村, disaster.hail: {severity: 3}}
      - {on: 2024-06-04, area: 石桥村, disaster.area: {kind: hail}}
      - {on: 2024-06-12, area: 石桥村, disaster.area: {kind: flood}}
    expect: {2024-06-11: off, 2024-06-12: on, 2024-09-01: on, 2024-09-02: off}
  - rule: village_struck_again
    name: 隔了一个多月的冰雹是另一场
    household: {kind: none, village: 石桥村}
    events:
      - {on: 2024-05-04, area: 石桥村, disaster.area: {kind: hail}}
      - {on: 2024-06-20, area: 石桥村, disaster.hail: {severity: 4}}
    expect: {2024-06-19: off, 2024-06-20: on}
  - rule: village_struck_again
    name: 接连两天的冰雹是一场，一个多月以后的是另一场
    household: {kind: none, village: 石桥村}
    events:
      - {on: 2024-05-01, area: 石桥村, disaster.hail: {severity: 3}}
      - {on: 2024-05-02, area: 石桥村, disaster.hail: {severity: 3}}
      - {on: 2024-06-10, area: 石桥村, disaster.hail: {severity: 4}}
    expect: {2024-05-02: off, 2024-05-31: off, 2024-06-09: off, 2024-06-10: on}
  - rule: village_struck_again
    name: 没写灾种的，不当作同一场冰雹
    household: {kind: none, village: 石桥村}
    events:
      - {on: 2024-06-03, area: 石桥村, disaster.hail: {severity: 3}}
      - {on: 2024-06-12, area: 石桥村, disaster.area: {affected: 40}}
    expect: {2024-06-11: off, 2024-06-12: on}
  - rule: disaster_loss
    name: 去年的赔付不抵今年的灾损
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-07-01, disaster.loss: {loss: 12000}}
      - {on: 2024-10-15, insurance.paid: {amount: 10000}}
      - {on: 2025-08-01, disaster.loss: {loss: 9000}}
    expect: {2024-10-15: 10, 2025-07-01: off, 2025-08-01: 45, 2025-10-16: 45}
