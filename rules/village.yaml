# Rules about a whole village, such as a disaster, a water outage or a broken road.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 一个地方的事：停水、受灾，部门不知道哪几户应付不了，就问村里的人；回答里的名字各自成为一件（serious.yaml 的 named）。
# 橙色的当时就通知工作队，工作队指出了户或答了没有，才办结。
# 写了 ask 的，最多一起问四个人：各人知道的户不一样。
# 设施坏了找管护员（people.yaml）。一个地方一条，不逐户发。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {water_days: 3, hail_severity: 3, fault_days: 7, price_drop: 30}

rules:
  - rule: water
    subject: village
    label: 村里停水未恢复
    source: 饮水安全有保障；天数是自拟的
    category: housing
    sms: 停水未恢复
    when: water.outage.within(days(90)).unless(water.restored).older_than(days(p.water_days)).count() >= 1
    level: orange
    ask: 2
    again: {after: 10d}
    question: 哪些户自己挑不了水、又没人送？
    unknown: "false"
    message: "{{area.name}}停水满{{p.water_days}}天，还没有恢复"
    tests:
      - name: 满3天没恢复就问，恢复当天过去
        household: {kind: none, village: 石桥村}
        events:
          - {on: 2024-07-01, area: 石桥村, water.outage: {}}
          - {on: 2024-07-10, area: 石桥村, water.restored: {}}
        expect: {2024-07-03: off, 2024-07-04: {truth: true, level: orange, alert: orange,
          message: 石桥村停水满3天，还没有恢复}, 2024-07-09: on, 2024-07-10: off}
      - name: 第2天修好不问；别的村停水不算
        household: {kind: none, village: 石桥村}
        events:
          - {on: 2024-07-01, area: 石桥村, water.outage: {}}
          - {on: 2024-07-03, area: 石桥村, water.restored: {}}
          - {on: 2024-07-05, area: 东沟村, water.outage: {}}
        expect: {2024-07-04: off, 2024-07-10: off}

  - rule: struck
    subject: village
    label: 村里遭灾
    source: 自拟：逐户的灾损名单来得晚
    category: disaster
    sms: 遭了灾
    let:
      hailed: disaster.hail.within(days(30)).max(severity).orValue(0) >= p.hail_severity
    when: disaster.area.within(days(90)).count() >= 1 || hailed # 灾情报告常常一两个月以后才到
    level: orange
    ask: 2
    question: 哪些户收成没了、家里又扛不住？
    unknown: "false"
    message: "{{area.name}}近期遭了灾"
    tests:
      - name: 灾情报告当天问，核报不另问，撤销就过去
        household: {kind: none, village: 石桥村}
        events:
          - {on: 2024-06-03, id: d1, area: 石桥村, disaster.area: {kind: flood}}
          - {on: 2024-06-05, reverses: d1}
        expect: {2024-06-02: off, 2024-06-03: {truth: true, level: orange, alert: orange}, 2024-06-05: off}
      - name: 三级冰雹也问，二级不问；满30天过去
        household: {kind: none, village: 石桥村}
        events:
          - {on: 2024-06-01, area: 石桥村, disaster.hail: {severity: 2}}
          - {on: 2024-06-03, area: 石桥村, disaster.hail: {severity: 3}}
        expect: {2024-06-01: off, 2024-06-03: on, 2024-07-02: on, 2024-07-03: off}

  - rule: struck_again
    subject: village
    label: 村里再次遭灾
    source: 自拟：上一条90天内一直成立，第二场灾要另外通知
    category: disaster
    sms: 又遭了灾
    let:
      reports: disaster.area.within(days(90))
      # 近30天冰雹以外的灾：别的灾种，或者早得多的
      other: reports.exists(!known(kind) || kind != "hail") || reports.older_than(days(35)).exists()
      hailed: disaster.hail.within(days(30)).max(severity).orValue(0) >= p.hail_severity
    when: reports.count() >= 2 || (hailed && other)
    level: orange
    ask: 2
    each_time: true # 第三场灾
    question: 哪些户又受了损失？
    unknown: "false"
    message: "{{area.name}}近90天不止一次遭灾"
    tests:
      - name: 冰雹和它的灾情报告是一场灾，随后的洪灾是另一场
        household: {kind: none, village: 石桥村}
        events:
          - {on: 2024-06-03, area: 石桥村, disaster.hail: {severity: 3}}
          - {on: 2024-06-04, area: 石桥村, disaster.area: {kind: hail}}
          - {on: 2024-06-12, area: 石桥村, disaster.area: {kind: flood}}
        expect: {2024-06-11: off, 2024-06-12: on, 2024-09-01: on, 2024-09-02: off}
      - name: 隔了一个多月的冰雹是另一场
        household: {kind: none, village: 石桥村}
        events:
          - {on: 2024-05-04, area: 石桥村, disaster.area: {kind: hail}}
          - {on: 2024-06-20, area: 石桥村, disaster.hail: {severity: 4}}
        expect: {2024-06-19: off, 2024-06-20: on}
      - name: 没写灾种的，不当作同一场冰雹
        household: {kind: none, village: 石桥村}
        events:
          - {on: 2024-06-03, area: 石桥村, disaster.hail: {severity: 3}}
          - {on: 2024-06-12, area: 石桥村, disaster.area: {affected: 40}}
        expect: {2024-06-11: off, 2024-06-12: on}

  - rule: slump
    subject: village
    label: 农产品大跌价或滞销
    source: 农产品价格持续大跌、失业明显增多列入监测（海西州2021年）
    category: income
    sms: 农产品卖不上价
    let:
      price_falls: market.price.within(days(30)).where(change <= p.price_drop * -1).count()
      unsold: market.unsold.within(days(30)).unless(market.sold, product).count()
    when: price_falls + unsold >= 1
    level: yellow
    ask: 2
    question: 哪些户靠它吃饭、又扛不住？
    unknown: "false"
    message: "{{area.name}}近30天有农产品大跌价或滞销"
    tests:
      - name: 乡镇的价格跌三成就问各村，差一点不问；满30天过去
        household: {kind: none, township: 大溪镇, village: 石桥村}
        events:
          - {on: 2024-08-01, area: 大溪镇, market.price: {product: fruit, change: -29.9}}
          - {on: 2024-09-01, area: 大溪镇, market.price: {product: fruit, change: -30}}
        expect: {2024-08-01: off, 2024-09-01: on, 2024-09-30: on, 2024-10-01: off}
      - name: 滞销当天问，卖掉就过去
        household: {kind: none, village: 石桥村}
        events: [{on: 2024-05-01, area: 石桥村, market.unsold: {product: tea}},
                 {on: 2024-05-09, area: 石桥村, market.sold: {product: tea}}]
        expect: {2024-05-01: on, 2024-05-09: off}

  # 告诉管护员（people.yaml 的“设施”一条），五个工作日没有回话就报乡镇。
  - rule: facility
    subject: village
    label: 公共设施或水质有问题
    source: 自拟：设施有人管护，修不好有人过问
    category: housing
    sms: 设施或水质有问题
    let:
      broken: infra.fault.within(days(365)).unless(infra.restored, kind).older_than(days(p.fault_days)).count()
      unsafe: water.quality.within(days(30)).where(!safe).count()
    when: broken + unsafe >= 1
    level: yellow
    deadline: {days: 5}
    unknown: "false"
    message: >-
      {{area.name}}有{{broken}}处道路、供电、灌溉或通信故障满{{p.fault_days}}天没有修好，近30天{{unsafe}}次水质不达标
    tests:
      - name: 满7天没修好告诉管护员，修好别的不算，修好才过去
        household: {kind: none, township: 大溪镇, village: 石桥村}
        households: {乙户: {kind: none, township: 大溪镇, village: 东沟村}}
        events:
          - {on: 2024-07-01, area: 石桥村, infra.fault: {kind: road}}
          - {on: 2024-07-05, area: 石桥村, infra.restored: {kind: power}}
          - {on: 2024-07-06, area: 东沟村, infra.restored: {kind: road}}
          - {on: 2024-07-20, area: 石桥村, infra.restored: {kind: road}}
        expect:
          {2024-07-07: off, 2024-07-08: {truth: true, level: yellow, alert: yellow}, 2024-07-19: on, 2024-07-20: off}
      - name: 水质不达标当天告诉，满30天过去；达标的不算
        household: {kind: none, township: 大溪镇, village: 石桥村}
        events:
          - {on: 2024-06-20, area: 石桥村, water.quality: {safe: true}}
          - {on: 2024-07-01, area: 石桥村, water.quality: {safe: false}}
        expect: {2024-06-20: off, 2024-07-01: on, 2024-07-30: on, 2024-07-31: off}
