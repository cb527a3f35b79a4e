# 住房、饮水。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {house_days: 90, house_years: 30, water_days: 3}

rules:
  # C级（D级另见 house_d）
  - rule: house_danger
    label: 唯一住房为C级或D级危房
    category: housing
    tags: [orange, fact]
    sms: 住房安全隐患
    let: {bad: "bad_house.count()"}
    when: hh.house_lived && bad >= 1
    score: 25
    level: orange
    unknown: "false"
    message: "唯一住房鉴定为危房，尚未改造"
    tests:
      - name: 改造完成后解除
        household: {kind: none, members_n: 2, house_lived: true}
        events: [{on: 2024-03-01, house.inspect: {grade: C}}, {on: 2024-08-15, house.repaired: {}}]
        expect: {2024-03-01: 25, 2024-05-29: {level: orange}, 2024-08-14: 25, 2024-08-15: off}
      - name: 重新鉴定为安全也解除；B级不算
        household: {kind: none, members_n: 2, house_lived: true}
        events:
          - {on: 2024-02-01, house.inspect: {grade: B}}
          - {on: 2024-03-01, house.inspect: {grade: C}}
          - {on: 2024-04-01, house.inspect: {grade: B}}
        expect: {2024-02-01: off, 2024-03-01: on, 2024-04-01: off}
      - name: 不住的房子不算
        household: {kind: none, members_n: 2, house_lived: false}
        events: [{on: 2024-03-01, house.inspect: {grade: C}}]
        expect: {2024-03-01: off}

  # D级，直接红色
  - rule: house_d
    label: D级危房且在住
    category: housing
    tags: [red, fact]
    sms: D级危房在住
    when: hh.house_lived && bad_house.where(grade == "D").count() >= 1
    score: 5
    level: red
    unknown: "false"
    message: "D级危房仍有人居住，立即转移"
    tests:
      - name: 直接红色
        household: {kind: none, members_n: 2, house_lived: true}
        events: [{on: 2024-03-01, house.inspect: {grade: D}}]
        expect: {2024-03-01: {points: 5, level: red, alert: red}}
      - name: C级不到红色
        household: {kind: none, members_n: 2, house_lived: true}
        events: [{on: 2024-03-01, house.inspect: {grade: C}}]
        expect: {2024-03-01: {points: 0, level: orange}}

  # 90天没有解决，升级
  - rule: house_overdue
    label: 危房长期未解决
    category: housing
    tags: [red]
    sms: 危房久未解决
    when: hh.house_lived && bad_house.older_than(days(p.house_days)).count() >= 1
    score: 5
    level: red
    unknown: "false"
    message: "危房鉴定已满{{p.house_days}}天，仍未改造"
    tests:
      - name: 第90天升级，改造完成解除
        household: {kind: none, members_n: 2, house_lived: true}
        events: [{on: 2024-03-01, house.inspect: {grade: C}}, {on: 2024-08-15, house.repaired: {}}]
        expect: {2024-05-29: off, 2024-05-30: {points: 5, level: red, alert: red}, 2024-08-14: on, 2024-08-15: off}
      - name: 第89天改造完成不升级
        household: {kind: none, members_n: 2, house_lived: true}
        events: [{on: 2024-03-01, house.inspect: {grade: C}}, {on: 2024-05-29, house.repaired: {}}]
        expect: {2024-05-29: off, 2024-05-30: off}

  # B级又住了30年以上的老房，列入巡查（任务）
  - rule: house_watch
    kind: task
    label: 老旧住房巡查
    when: hh.house_lived && house.inspect.where(grade == "B").unless(house.repaired).unless(house.inspect.where(grade != "B")).count() >= 1 && years_since(hh.house_built) >= p.house_years
    unknown: "false"
    cooldown: 180d
    message: "住房B级、建成满{{p.house_years}}年，请列入巡查"
    tests:
      - name: 满30年那天派任务
        household: {kind: none, members_n: 2, house_lived: true, house_built: 1994-05-01}
        events: [{on: 2024-03-01, house.inspect: {grade: B}}]
        expect: {2024-04-30: {truth: "false", task: false}, 2024-05-01: {truth: true, task: true}}
      - name: 重新鉴定为A级的不再派；建成日期没登记的不猜
        household: {kind: none, members_n: 2, house_lived: true, house_built: 1980-05-01}
        events:
          - {on: 2024-03-01, house.inspect: {grade: B}}
          - {on: 2024-03-02, house.inspect: {grade: A}}
        expect: {2024-03-01: {truth: true}, 2024-06-01: {truth: "false"}}

  # 住房着火
  - rule: house_fire
    emergency: true
    label: 住房火灾
    category: accident
    tags: [red, fact]
    sms: 住房遭遇火灾
    when: accident.fire.unless(house.repaired).within(days(365)).count() >= 1 || house.lost.where(cause == "fire").unless(house.repaired).count() >= 1
    score: 40
    level: red
    message: "住房发生火灾，还没有修复安置"
    tests:
      - name: 当天红色，修复后解除
        household: {kind: none, members_n: 3}
        events: [{on: 2024-03-01, accident.fire: {loss: 3000}}, {on: 2024-06-01, house.repaired: {}}]
        expect: {2024-02-29: off, 2024-03-01: {points: 40, level: red, alert: red}, 2024-05-31: on, 2024-06-01: off}
      - name: 误报撤销解除；洪水损房不归这条
        household: {kind: none, members_n: 3}
        events:
          - {on: 2024-03-01, id: f1, accident.fire: {}}
          - {on: 2024-03-02, reverses: f1}
          - {on: 2024-03-03, house.lost: {cause: flood, damage: severe}}
        expect: {2024-03-01: on, 2024-03-02: off, 2024-03-03: off}

  # 因灾倒房、严重损坏
  - rule: house_lost
    emergency: true
    label: 因灾倒房或严重损坏
    category: disaster
    tags: [red, fact]
    sms: 因灾损毁住房
    when: house.lost.where(cause != "fire" && damage in ["collapsed", "severe"]).unless(house.repaired).count() >= 1
    score: 30
    level: red
    message: "住房因灾倒塌或严重损坏，还没有修复安置"
    tests:
      - name: 严重损坏，红色；修复解除
        household: {kind: none, members_n: 3}
        events: [{on: 2024-07-01, house.lost: {cause: flood, damage: severe}}, {on: 2024-11-01, house.repaired: {}}]
        expect: {2024-06-30: off, 2024-07-01: {points: 30, level: red, alert: red}, 2024-10-31: on, 2024-11-01: off}
      - name: 一般损坏不算
        household: {kind: none, members_n: 3}
        events: [{on: 2024-07-01, house.lost: {cause: wind, damage: slight}}]
        expect: {2024-07-01: off}

  # 断水超过72小时
  - rule: water
    label: 断水超过期限
    category: housing
    tags: [orange]
    sms: 断水未恢复
    when: water.outage.unless(water.restored).older_than(days(p.water_days)).count() >= 1 && hh.kind in poor_kinds
    score: 20
    level: orange
    message: "断水超过{{p.water_days}}天"
    tests:
      - name: 第三天触发，恢复即解除
        household: {kind: out, members_n: 2, village: 石桥村}
        events:
          - {on: 2024-07-01, area: 石桥村, water.outage: {}}
          - {on: 2024-07-12, area: 石桥村, water.restored: {}}
        expect: {2024-07-03: off, 2024-07-04: {points: 20, level: orange}, 2024-07-11: 20, 2024-07-12: off}
      - name: 期限内恢复不触发；一般农户由村里统一处理，不逐户预警
        household: {kind: none, members_n: 2, village: 石桥村}
        events: [{on: 2024-07-01, area: 石桥村, water.outage: {}}]
        expect: {2024-07-04: off, 2024-07-30: off}

  # 水质不达标
  - rule: water_unsafe
    label: 饮水水质不达标
    category: housing
    tags: [orange]
    sms: 饮水水质异常
    when: water.quality.where(!safe).unless(water.quality.where(safe)).count() >= 1 && hh.kind in poor_kinds
    score: 20
    level: orange
    message: "供水水质检测不达标，还没有复检合格"
    tests:
      - name: 不达标当天触发，复检合格解除
        household: {kind: edge, members_n: 2, village: 石桥村}
        events:
          - {on: 2024-07-01, area: 石桥村, water.quality: {safe: false}}
          - {on: 2024-07-09, area: 石桥村, water.quality: {safe: true}}
        expect: {2024-06-30: off, 2024-07-01: {points: 20, level: orange, alert: orange}, 2024-07-08: on, 2024-07-09: off}
      - name: 检测合格不报，别的村不合格也不报
        household: {kind: edge, members_n: 2, village: 石桥村}
        events:
          - {on: 2024-07-01, area: 石桥村, water.quality: {safe: true}}
          - {on: 2024-07-02, area: 东沟村, water.quality: {safe: false}}
        expect: {2024-07-02: off}
