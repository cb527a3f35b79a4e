# Housing, water and village facilities, which alert whatever they cost.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 住房、饮水和设施：不管花多少钱都预警。
categories:
  housing: {label: 住房饮水, risk: housing}

rules:
  - rule: house_lost
    label: 房屋因灾倒塌
    help: 房屋因灾倒塌，还没有重建。
    category: housing
    when: house.lost.where(damage == "collapsed").unless(house.repaired).exists()
    level: red # 今晚住哪里，等不得
    emergency: true # 再多也不扣住
    each_time: true # 上次办结了，或者隔了七天以上，又报来一次，就再去看
    sms: 房屋因灾倒塌
    message: "房屋因灾倒塌，还没有重建"
    source: 住房安全有保障

  - rule: house_fire
    label: 住房大火
    help: 一年内住房失火，损失大或还没有查清，又没有修好。
    category: housing
    when: accident.fire.unless(house.repaired).within(days(365)).exists(loss.orValue(p.fire_big) >= p.fire_big)
    level: red
    emergency: true
    each_time: true
    sms: 住房遭遇火灾
    message: "住房失火，损失满{{p.fire_big}}元或还没有查清，没有修好"
    source: 住房安全有保障

  - rule: house_broken
    label: 房屋因灾严重损坏
    help: 房屋因灾严重损坏，还没有修好。
    category: housing
    when: house.lost.where(damage == "severe").unless(house.repaired).exists()
    level: orange
    each_time: true
    sms: 房屋因灾受损
    message: "房屋因灾严重损坏，还没有修好"
    source: 住房安全有保障

  - rule: house_unsafe
    label: 住房鉴定为危房
    help: 住房鉴定为C级或D级，还没有改造，也没有复鉴为安全。
    category: housing
    when: >-
      house.inspect.where(grade in ["C", "D"])
      .unless(house.repaired).unless(house.inspect.where(grade in ["A", "B"])).exists()
    level: orange
    sms: 住房安全隐患
    message: "住房鉴定为C级或D级，还没有改造"
    source: 住房安全有保障；C级、D级列入改造（兴国县、新建区）

  - rule: house_listed
    label: 住房列为危房
    help: 住建局的危房名单或者名册上写着是危房，还没有改造，也没有鉴定为安全。
    category: housing
    let: # 已经有鉴定结果的，由上一条预警
      rated: >-
        house.inspect.where(grade in ["C", "D"]).unless(house.repaired).unless(house.inspect.where(grade in ["A", "B"]))
      listed: >-
        house.listed.where(grade in ["C", "D"]).unless(house.repaired).unless(house.inspect.where(grade in ["A", "B"]))
    when: (listed.exists() || hh.unsafe_house.orValue(false)) && !rated.exists()
    level: orange
    sms: 住房安全隐患
    message: "名单或名册上写着是危房，还没有改造"
    source: 住房安全有保障

  - rule: water_outage
    label: 村里停水未恢复
    help: 村里停水满了规定的天数还没有恢复，问哪些户自己解决不了。
    category: housing
    subject: village
    when: water.outage.within(days(p.recent_days)).unless(water.restored).older_than(days(p.water_days)).exists()
    level: orange
    ask: 2
    again: {after: 10d} # 一直没有恢复的，隔十天再问
    question: 哪些户自己挑不了水、又没人送？
    sms: 停水未恢复
    message: "{{area.name}}停水满{{p.water_days}}天，还没有恢复"
    source: 饮水安全有保障；天数是自拟的

  # 告诉管护员（system/people.yaml 的“设施”一条），到期没有回话就报乡镇
  - rule: facility
    label: 公共设施或水质有问题
    help: 村里的路、电、灌溉、通信坏了很久没有修好，或者水质不达标。
    category: housing
    subject: village
    let:
      broken: infra.fault.within(days(365)).unless(infra.restored, kind).older_than(days(p.fault_days)).count()
      unsafe: water.quality.within(days(p.recent_days)).where(!safe).unless(water.quality.where(safe)).count()
    when: broken + unsafe >= 1
    level: yellow
    deadline: {days: 5}
    sms: 设施或水质有问题
    message: >-
      {{area.name}}有{{broken}}处道路、供电、灌溉或通信故障满{{p.fault_days}}天没有修好，近期{{unsafe}}次水质不达标
    source: 自拟：设施有人管护，修不好有人过问

names: {broken: 没修好的故障, unsafe: 水质不达标的次数}

params:
  fire_big: {label: 房子烧掉多少算大火, unit: 元, value: 20000, min: 1000, max: 500000, group: 重点风险,
    source: 自拟：请按本县情况调整}
  water_days: {label: 断水多少天就问村里, unit: 天, value: 3, min: 1, max: 30, group: 村级风险,
    source: 示例：请照本县水利局的抢修时限}
  fault_days: {label: 设施故障多少天未修好就催管护员, unit: 天, value: 7, min: 1, max: 60, group: 村级风险,
    source: 自拟：请按本县情况调整}
