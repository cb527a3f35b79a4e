# 叠加、问效、回头看：看别的规则，和系统自己的决定（升级预警、等级回落、个案办结）。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {measure_days: 180, relapse_days: 365, disabled_days: 180, support_days: 90, absent_days: 10, dropout_days: 7, dropout_red_days: 30,
  jobless_days: 90, farm_line: 5000, farm_share: 0.3, loan_days: 30, loan_red_days: 90, benefit_days: 60}

rules:
  # 两类不同原因的黄色。标签 yellow 打在单独黄色的规则上，一类只数一次
  - rule: many_yellow
    label: 多项风险叠加
    category: combined
    sms: 多项风险叠加
    let: {n: "count_fired(\"yellow\")"}
    when: n >= 2
    score: 5 # 分给得少：短信里先说新出现的那件事
    level: orange
    message: "同时有{{n}}类黄色风险"
    tests:
      - name: 赡养和缺课两类，橙色；一类消了就解除
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-03-01, complaint: {kind: support}}
          - {on: 2024-03-10, edu.absence: {person: 小红, days_absent: 12}}
          - {on: 2024-03-20, support.resolved: {}}
        expect: {2024-03-09: {points: 0, level: yellow}, 2024-03-10: {points: 5, level: orange, alert: orange}, 2024-03-19: on, 2024-03-20: off}
      - name: 同一类的两条黄色只算一类
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-03-01, edu.dropout: {person: 小红}}
          - {on: 2024-03-02, edu.absence: {person: 小明, days_absent: 12}}
        expect: {2024-03-02: off}

  # 两类不同原因的橙色
  - rule: many_orange
    label: 多项严重风险叠加
    category: combined
    sms: 多项风险叠加
    let: {n: "count_fired(\"orange\")"}
    when: n >= 2
    score: 5
    level: red
    message: "同时有{{n}}类橙色风险"
    tests:
      - name: 失能加产业受损，红色
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-03-01, care.lost: {person: 张三}}
          - {on: 2024-03-10, farm.loss: {amount: 9000}}
          - {on: 2024-03-20, care.arranged: {person: 张三}}
        expect: {2024-03-09: {points: 0, level: orange}, 2024-03-10: {points: 5, level: red, alert: red}, 2024-03-19: on, 2024-03-20: off}
      - name: 一类橙色加一类黄色不算
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-03-01, care.lost: {person: 张三}}
          - {on: 2024-03-10, complaint: {kind: support}}
        expect: {2024-03-10: off}

  # 措施落实满180天，风险没有回落过，现在还有风险事实
  - rule: measure_no_effect
    label: 帮扶措施未见成效
    category: follow
    sms: 帮扶未见成效
    let: {n: "measure.logged.unless(measure.ended).unless(alert.eased).unless(case.cleared).older_than(days(p.measure_days)).within(days(730)).count()"}
    when: n >= 1 && count_fired("fact") >= 1
    score: 20
    message: "有帮扶措施落实满{{p.measure_days}}天，等级没有回落，请调整措施"
    tests:
      - name: 满180天仍是橙色，提醒；措施结束解除
        household: {kind: out, members_n: 2}
        events:
          - {on: 2024-01-01, care.lost: {person: 张三}}
          - {on: 2024-01-10, measure.logged: {kind: relief}}
          - {on: 2024-09-01, measure.ended: {kind: relief}}
        expect: {2024-07-07: off, 2024-07-08: 20, 2024-08-31: on, 2024-09-01: off}
      - name: 期间等级回落过，不算没有成效
        household: {kind: out, members_n: 2}
        events:
          - {on: 2024-01-01, care.lost: {person: 张三}}
          - {on: 2024-01-10, measure.logged: {kind: relief}}
          - {on: 2024-02-01, care.arranged: {person: 张三}}
          - {on: 2024-06-01, care.lost: {person: 李四}}
        expect: {2024-07-08: off}

  # 一年内回落到没有风险，又出现橙色以上
  - rule: relapse
    label: 风险消除后又反复
    category: follow
    sms: 解除后又困难
    let:
      n: alert.eased.where(level == "none").within(days(p.relapse_days)).count()
      was_serious: alert.raised.where(level != "yellow").older_than(days(1)).exists() # 只到过黄色的，不算风险消除
    when: n >= 1 && was_serious && count_fired("orange") + count_fired("red") >= 1
    score: 20
    level: orange
    message: "{{p.relapse_days}}天内风险曾经消除，现在又出现橙色以上风险"
    tests:
      - name: 消除之后一年内又失能，触发
        household: {kind: out, members_n: 2}
        events:
          - {on: 2024-01-01, care.lost: {person: 张三}}
          - {on: 2024-02-01, care.arranged: {person: 张三}}
          - {on: 2024-10-01, care.lost: {person: 李四}}
        expect: {2024-02-01: off, 2024-09-30: off, 2024-10-01: {points: 20, level: orange}}
      - name: 消除满一年以后的不算反复
        household: {kind: out, members_n: 2}
        events:
          - {on: 2024-01-01, care.lost: {person: 张三}}
          - {on: 2024-02-01, care.arranged: {person: 张三}}
          - {on: 2025-03-03, care.lost: {person: 李四}}
        expect: {2025-03-03: off}

  # 消除后30、90、180天各看一次（任务）
  - rule: recheck
    kind: task
    label: 风险消除后回头看
    let:
      at30: alert.eased.where(level == "none").between(days(30), days(60)).count()
      at90: alert.eased.where(level == "none").between(days(90), days(120)).count()
      at180: alert.eased.where(level == "none").between(days(180), days(210)).count()
      was_serious: alert.raised.where(level != "yellow").exists()
    when: was_serious && at30 + at90 + at180 >= 1 && visit.done.within(days(30)).count() == 0
    cooldown: 30d
    message: "风险消除后的定期回访，请入户看一次"
    tests:
      - name: 消除满30天派任务，90天再派
        household: {kind: out, members_n: 2}
        events:
          - {on: 2024-01-01, care.lost: {person: 张三}}
          - {on: 2024-02-01, care.arranged: {person: 张三}}
        expect: {2024-03-31: {truth: "false", task: false}, 2024-04-01: {truth: true, task: true}, 2024-05-01: {truth: "false"}, 2024-05-31: {truth: true}, 2024-06-30: {truth: "false"}, 2024-08-29: {truth: true}}
      - name: 只到过黄色的不回访
        household: {kind: out, members_n: 2}
        events: [{on: 2024-01-01, aid.stopped: {kind: dibao}}]
        expect: {2024-05-01: {truth: "false", task: false}, 2024-06-15: {truth: "false", task: false}}
      - name: 近30天走访过不派
        household: {kind: out, members_n: 2}
        events:
          - {on: 2024-01-01, care.lost: {person: 张三}}
          - {on: 2024-02-01, care.arranged: {person: 张三}}
          - {on: 2024-03-20, visit.done: {}}
        expect: {2024-04-01: {truth: "false", task: false}, 2024-04-19: {truth: true}}
