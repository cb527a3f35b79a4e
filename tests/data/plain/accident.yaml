# 意外、案件、家庭变故。住房火灾见 housing.yaml。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {accident_days: 180, death_days: 180}

rules:
  # 意外事故致残或死亡
  - rule: accident
    label: 家庭成员意外致残或死亡
    category: accident
    tags: [red, fact]
    sms: 家庭遭遇意外
    when: accident.report.within(days(p.accident_days)).where(outcome in ["disabled", "death"]).count() >= 1
    score: 40
    level: red
    message: "{{p.accident_days}}天内有成员因意外致残或死亡"
    tests:
      - name: 受伤不触发，致残触发并直接红色
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-03-01, accident.report: {person: 张三, outcome: injury}}
          - {on: 2024-04-01, accident.report: {person: 张三, outcome: disabled}}
        expect: {2024-03-01: off, 2024-04-01: {points: 40, level: red, alert: red}, 2024-09-27: on, 2024-09-28: off}
      - name: 误报死亡撤销后解除
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-03-01, id: a1, accident.report: {person: 张三, outcome: death}}
          - {on: 2024-03-03, reverses: a1}
        expect: {2024-03-02: on, 2024-03-03: off}

  # 刑事案件致残或死亡
  - rule: crime
    label: 家庭成员因案件致残或死亡
    category: accident
    tags: [red, fact]
    sms: 家庭遭遇变故
    when: crime.victim.within(days(p.accident_days)).where(outcome in ["disabled", "death"]).count() >= 1
    score: 40
    level: red
    message: "{{p.accident_days}}天内有成员因刑事案件致残或死亡"
    tests:
      - name: 致残直接红色，满180天移出
        household: {kind: none, members_n: 4}
        events: [{on: 2024-04-01, crime.victim: {person: 张三, outcome: disabled}}]
        expect: {2024-03-31: off, 2024-04-01: {points: 40, level: red, alert: red}, 2024-09-27: on, 2024-09-28: off}
      - name: 受伤不到红色
        household: {kind: none, members_n: 4}
        events: [{on: 2024-04-01, crime.victim: {person: 张三, outcome: injury}}]
        expect: {2024-04-01: off}

  # 主要劳动力受伤。是不是主要劳动力由报送部门写明，没写按不是
  - rule: earner_injured
    label: 主要劳动力受伤
    category: accident
    tags: [orange, fact]
    sms: 主要劳力受伤
    let:
      n: accident.report.within(days(p.accident_days)).where(outcome == "injury" && main_earner.orValue(false)).count()
      m: crime.victim.within(days(p.accident_days)).where(outcome == "injury" && main_earner.orValue(false)).count()
    when: n + m >= 1
    score: 30
    level: orange
    message: "{{p.accident_days}}天内主要劳动力因意外或案件受伤"
    tests:
      - name: 写明是主要劳动力，橙色
        household: {kind: none, members_n: 4}
        events: [{on: 2024-03-01, accident.report: {person: 张三, outcome: injury, main_earner: true}}]
        expect: {2024-03-01: {points: 30, level: orange, alert: orange}, 2024-08-27: on, 2024-08-28: off}
      - name: 没写明或不是，不报
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-03-01, accident.report: {person: 张三, outcome: injury}}
          - {on: 2024-03-02, crime.victim: {person: 李四, outcome: injury, main_earner: false}}
        expect: {2024-03-02: off}
      - name: 案件中受伤也算
        household: {kind: none, members_n: 4}
        events: [{on: 2024-03-02, crime.victim: {person: 李四, outcome: injury, main_earner: true}}]
        expect: {2024-03-02: on}

  # 主要劳动力去世，不论原因
  - rule: earner_death
    label: 主要劳动力去世
    category: accident
    tags: [orange, fact]
    sms: 失去主要劳力
    when: person.death.within(days(p.death_days)).where(main_earner.orValue(false)).count() >= 1
    score: 30
    level: orange
    message: "{{p.death_days}}天内主要劳动力去世"
    tests:
      - name: 当天橙色，满180天移出
        household: {kind: none, members_n: 4}
        events: [{on: 2024-03-01, person.death: {person: 张三, cause: ill, main_earner: true}}]
        expect: {2024-02-29: off, 2024-03-01: {points: 30, level: orange, alert: orange}, 2024-08-27: on, 2024-08-28: off}
      - name: 误登记撤销解除；不是主要劳动力不报
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-03-01, id: d1, person.death: {person: 张三, main_earner: true}}
          - {on: 2024-03-05, reverses: d1}
          - {on: 2024-03-06, person.death: {person: 李四}}
        expect: {2024-03-04: on, 2024-03-05: off, 2024-03-06: off}
