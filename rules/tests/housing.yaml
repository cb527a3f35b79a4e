# Tests of the rules in housing.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。
test_params: {fire_big: 20000, water_days: 3, fault_days: 7, recent_days: 90}

tests:
  - rule: house_lost
    name: 倒塌当天红色，重建后过去；一般损坏不算
    household: {kind: none, members_n: 3}
    events:
      - {on: 2024-05-01, house.lost: {cause: flood, damage: slight}}
      - {on: 2024-06-01, house.lost: {cause: flood, damage: collapsed}}
      - {on: 2024-10-01, house.repaired: {}}
    expect: {2024-05-31: {truth: "false", level: none}, 2024-06-01: {truth: true, level: red, alert: red},
      2024-09-30: on, 2024-10-01: off}

  - rule: house_fire
    name: 损失到线或没报金额的，红色；修好后过去
    household: {kind: none, members_n: 3}
    events:
      - {on: 2024-05-01, accident.fire: {loss: 19999.99}}
      - {on: 2024-06-01, accident.fire: {}}
      - {on: 2024-08-01, house.repaired: {}}
      - {on: 2024-09-01, accident.fire: {loss: 20000}}
    expect: {2024-05-01: off, 2024-06-01: {truth: true, level: red}, 2024-08-01: off, 2024-09-01: on}

  - rule: house_broken
    name: 严重损坏当天橙色，修好后过去
    household: {kind: none, members_n: 3}
    events: [{on: 2024-06-01, house.lost: {cause: flood, damage: severe}}, {on: 2024-10-01, house.repaired: {}}]
    expect:
      {2024-05-31: off, 2024-06-01: {truth: true, level: orange, alert: orange}, 2024-09-30: on, 2024-10-01: off}

  - rule: house_unsafe
    name: 鉴定为C级当天橙色，重新鉴定为安全就过去；改造完也过去
    household: {kind: none, members_n: 3, house_lived: true}
    events:
      - {on: 2024-02-01, house.inspect: {grade: B}}
      - {on: 2024-03-01, house.inspect: {grade: C}}
      - {on: 2024-04-01, house.inspect: {grade: B}}
      - {on: 2024-05-01, house.inspect: {grade: D}}
      - {on: 2024-06-01, house.repaired: {}}
    expect:
      {2024-02-01: off, 2024-03-01: {truth: true, level: orange}, 2024-04-01: off, 2024-05-01: on, 2024-06-01: off}
  - rule: house_unsafe
    name: 登记说没人住的也问：登记会过时，邻居知道
    household: {kind: none, members_n: 3, house_lived: false}
    events: [{on: 2024-03-01, house.inspect: {grade: D}}]
    expect: {2024-03-01: on}
  - rule: house_listed
    name: 上了住建局的危房名单也问，改造完就过去；名单上是B级的不问
    household: {kind: none, members_n: 3}
    events:
      - {on: 2024-02-01, house.listed: {grade: B}}
      - {on: 2024-03-01, house.listed: {grade: C}}
      - {on: 2024-06-01, house.repaired: {}}
    expect: {2024-02-01: off, 2024-03-01: {truth: true, level: orange}, 2024-05-31: on, 2024-06-01: off}
  - rule: house_listed
    name: 名册上写着是危房户的也问，鉴定为安全就过去
    household: {kind: none, members_n: 3, unsafe_house: true}
    events: [{on: 2024-04-01, house.inspect: {grade: B}}]
    expect: {2024-03-31: {truth: true, level: orange}, 2024-04-01: off}

  - rule: water_outage
    name: 满3天没恢复就问，恢复当天过去
    household: {kind: none, village: 石桥村}
    events:
      - {on: 2024-07-01, area: 石桥村, water.outage: {}}
      - {on: 2024-07-10, area: 石桥村, water.restored: {}}
    expect: {2024-07-03: off, 2024-07-04: {truth: true, level: orange, alert: orange,
      message: 石桥村停水满3天，还没有恢复}, 2024-07-09: on, 2024-07-10: off}
  - rule: water_outage
    name: 第2天修好不问；别的村停水不算
    household: {kind: none, village: 石桥村}
    events:
      - {on: 2024-07-01, area: 石桥村, water.outage: {}}
      - {on: 2024-07-03, area: 石桥村, water.restored: {}}
      - {on: 2024-07-05, area: 东沟村, water.outage: {}}
    expect: {2024-07-04: off, 2024-07-10: off}

  - rule: facility
    name: 满7天没修好告诉管护员，修好别的不算，修好才过去
    household: {kind: none, township: 大溪镇, village: 石桥村}
    households: {乙户: {kind: none, township: 大溪镇, village: 东沟村}}
    events:
      - {on: 2024-07-01, area: 石桥村, infra.fault: {kind: road}}
      - {on: 2024-07-05, area: 石桥村, infra.restored: {kind: power}}
      - {on: 2024-07-06, area: 东沟村, infra.restored: {kind: road}}
      - {on: 2024-07-20, area: 石桥村, infra.restored: {kind: road}}
    expect:
      {2024-07-07: off, 2024-07-08: {truth: true, level: yellow, alert: yellow}, 2024-07-19: on, 2024-07-20: off}
  - rule: facility
    name: 水质不达标当天告诉，满90天或复检合格就过去；达标的不算
    household: {kind: none, township: 大溪镇, village: 石桥村}
    events:
      - {on: 2024-06-20, area: 石桥村, water.quality: {safe: true}}
      - {on: 2024-07-01, area: 石桥村, water.quality: {safe: false}}
      - {on: 2024-10-01, area: 石桥村, water.quality: {safe: false}}
      - {on: 2024-10-09, area: 石桥村, water.quality: {safe: true}}
    expect: {2024-06-20: off, 2024-07-01: on, 2024-09-28: on, 2024-09-29: off, 2024-10-08: on, 2024-10-09: off}
