# 因灾。倒损住房见 housing.yaml，整村的灾情见 area.yaml。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {hail_severity: 3, hail_land: 2, disaster_line: 10000, disaster_ratio: 0.2, disaster_full: 40000}

rules:
  # 冰雹落在村上，重点户里种地的逐户核
  - rule: hail_village
    label: 所在村遭遇冰雹且有种植面积
    category: disaster
    tags: [yellow]
    sms: 冰雹受灾
    notify: owner # 工作队收到的是整村一条（area.yaml 的 disaster_village）
    when: disaster.hail.within(days(30)).max(severity).orValue(0) >= p.hail_severity && hh.land_mu >= p.hail_land && hh.kind in poor_kinds
    score: 20
    keep: 30d # 条件消失后再保留30天，等灾损核定
    unknown: "false" # 面积不详的户由灾损核定补上
    message: "所在村近30天冰雹强度{{disaster.hail.within(days(30)).max(severity)}}级，种植{{hh.land_mu}}亩"
    tests:
      - name: 按村下发的预警落到重点户
        household: {kind: unstable, members_n: 4, village: 石桥村, land_mu: 6}
        events: [{on: 2024-06-03, area: 石桥村, disaster.hail: {severity: 4}}]
        expect: {2024-06-02: off, 2024-06-03: 20, 2024-07-03: 20, 2024-08-01: 20, 2024-08-02: off}
      - name: 别的村不算
        household: {kind: unstable, members_n: 4, village: 东沟村, land_mu: 6}
        events: [{on: 2024-06-03, area: 石桥村, disaster.hail: {severity: 4}}]
        expect: {2024-06-03: off}
      - name: 一般农户等灾损上报，不逐户预警
        household: {kind: none, members_n: 4, village: 石桥村, land_mu: 6}
        events: [{on: 2024-06-03, area: 石桥村, disaster.hail: {severity: 4}}]
        expect: {2024-06-03: off}

  # 90天里各种灾损加在一起，到定额线
  - rule: disaster_loss
    label: 近90天因灾损失较大
    category: disaster
    tags: [orange, fact]
    sms: 因灾受损
    let: {lost: "disaster.loss.within(days(90)).where(kind in farm_hazards || kind == \"fire\").sum(loss)"}
    when: lost >= p.disaster_line
    score: ramp(lost, p.disaster_line, p.disaster_full, 20, 30)
    level: orange
    message: "近90天因灾损失{{lost}}元"
    tests:
      - name: 冰雹加洪涝累计
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-06-03, disaster.loss: {kind: hail, loss: 5000}}
          - {on: 2024-07-01, disaster.loss: {kind: flood, loss: 8000}}
        expect: {2024-06-03: off, 2024-07-01: {points: 21, level: orange}, 2024-08-31: on, 2024-09-01: off}
      - name: 差一分不算
        household: {kind: none, members_n: 4}
        events: [{on: 2024-06-03, disaster.loss: {kind: hail, loss: 9999.99}}]
        expect: {2024-06-03: off}

  # 不到定额线，但到了家庭年收入的两成
  - rule: disaster_share
    label: 因灾损失占收入比例高
    category: disaster
    tags: [orange, fact]
    sms: 因灾受损
    let: {lost: "disaster.loss.within(days(90)).sum(loss)"}
    when: lost > 0 && lost >= hh.income_12m * p.disaster_ratio
    score: 20
    level: orange
    unknown: task # 有损失而收入不详：去问清楚
    message: "近90天因灾损失{{lost}}元，家庭年收入{{hh.income_12m}}元"
    tests:
      - name: 到年收入两成，差一分不算
        household: {kind: none, members_n: 4, income_12m: 40000}
        events:
          - {on: 2024-06-03, disaster.loss: {kind: hail, loss: 7999.99}}
          - {on: 2024-06-04, disaster.loss: {kind: hail, loss: 0.01}}
        expect: {2024-06-03: off, 2024-06-04: {points: 20, level: orange}}
      - name: 没有损失不问收入，有损失而收入不详才派核实任务
        household: {kind: none, members_n: 4}
        events: [{on: 2024-06-03, disaster.loss: {kind: hail, loss: 800}}]
        expect: {2024-06-02: {truth: "false"}, 2024-06-03: {truth: unknown, points: 0, task: true}}

  # 橙色以上预警信号有效期内，隐患点名单上的户
  - rule: hazard_site
    emergency: true
    label: 灾害预警期内的隐患点农户
    category: disaster
    tags: [orange]
    sms: 灾害隐患待转移
    when: hh.hazard_site && hazard.warning.open().where(level in ["orange", "red"]).count() >= 1
    score: 25
    level: orange
    unknown: "false"
    message: "所在地发布了橙色以上灾害预警信号，这户在隐患点名单上，请转移"
    tests:
      - name: 有效期内触发，过了到期日解除
        household: {kind: none, members_n: 3, village: 石桥村, hazard_site: true}
        events: [{on: 2024-07-01, area: 石桥村, hazard.warning: {kind: rain, level: orange, until: 2024-07-03}}]
        expect: {2024-06-30: off, 2024-07-01: {points: 25, level: orange, alert: orange}, 2024-07-03: on, 2024-07-04: off}
      - name: 黄色信号不算
        household: {kind: none, members_n: 3, village: 石桥村, hazard_site: true}
        events: [{on: 2024-07-01, area: 石桥村, hazard.warning: {kind: rain, level: yellow, until: 2024-07-03}}]
        expect: {2024-07-01: off}
      - name: 不在名单上的户不算
        household: {kind: none, members_n: 3, village: 石桥村, hazard_site: false}
        events: [{on: 2024-07-01, area: 石桥村, hazard.warning: {kind: slide, level: red, until: 2024-07-03}}]
        expect: {2024-07-01: off}
