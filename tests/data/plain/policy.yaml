# 待遇停发、自主申报。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {benefit_days: 60, report_days: 2, report_visit_days: 7}

rules:
  # 低保、特困、补贴停发或渐退期满
  - rule: benefit_stopped
    label: 待遇停发
    category: policy
    tags: [yellow]
    sms: 待遇停发
    when: aid.stopped.within(days(p.benefit_days)).unless(aid.granted).count() >= 1
    score: 20
    message: "{{p.benefit_days}}天内有待遇停发或渐退期满，请重新评估"
    tests:
      - name: 停发当天黄色，重新批准解除
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, aid.stopped: {kind: dibao}}, {on: 2024-04-01, aid.granted: {kind: dibao}}]
        expect: {2024-02-29: off, 2024-03-01: {points: 20, level: yellow}, 2024-03-31: on, 2024-04-01: off}
      - name: 满60天移出；先批后停的照样算
        household: {kind: out, members_n: 3}
        events: [{on: 2024-02-01, aid.granted: {kind: living}}, {on: 2024-03-01, aid.stopped: {kind: dibao}}]
        expect: {2024-02-01: off, 2024-04-29: on, 2024-04-30: off}

  # 停发满60天，派一次复核任务
  - rule: benefit_recheck
    kind: task
    label: 停发待遇复核
    when: aid.stopped.older_than(days(p.benefit_days)).within(days(365)).unless(aid.granted).unless(visit.done).count() >= 1
    cooldown: 60d
    message: "待遇停发已满{{p.benefit_days}}天，请入户复核收入"
    tests:
      - name: 第60天派任务
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, aid.stopped: {kind: dibao}}]
        expect: {2024-04-29: {truth: "false", task: false}, 2024-04-30: {truth: true, task: true}}
      - name: 期间走访过不派
        household: {kind: out, members_n: 3}
        events: [{on: 2024-03-01, aid.stopped: {kind: dibao}}, {on: 2024-04-15, visit.done: {}}]
        expect: {2024-04-30: {truth: "false", task: false}}

  # 收到申报
  - rule: self_report
    label: 农户自主申报
    category: report
    tags: [yellow]
    sms: 自主申报
    deadline: {days: 2} # 2日内受理，比黄色的10个工作日早
    when: self.report.within(days(30)).count() >= 1
    score: 20
    message: "农户自主申报困难，请核实"
    tests:
      - name: 申报当天预警，撤回申报则解除
        household: {kind: none, members_n: 3}
        events:
          - {on: 2024-03-01, id: s1, self.report: {kind: ill}}
          - {on: 2024-03-04, reverses: s1}
        expect: {2024-03-01: {points: 20, level: yellow, alert: yellow}, 2024-03-04: off}
      - name: 满30天移出
        household: {kind: none, members_n: 3}
        events: [{on: 2024-03-01, self.report: {kind: ill}}]
        expect: {2024-03-30: on, 2024-03-31: off}

  # 两天没受理，或一周没入户，升橙色
  - rule: report_overdue
    label: 自主申报超期未办
    category: report
    tags: [orange]
    sms: 申报超期未办
    let:
      unaccepted: self.report.within(days(30)).unless(report.accepted).unless(visit.done).older_than(days(p.report_days)).count()
      unvisited: self.report.within(days(30)).unless(visit.done).older_than(days(p.report_visit_days)).count()
    when: unaccepted + unvisited >= 1
    score: 20
    level: orange
    message: "自主申报超过{{p.report_days}}天未受理，或超过{{p.report_visit_days}}天未入户"
    tests:
      - name: 第2天没受理，橙色；受理后解除；第7天还没入户，又是橙色
        household: {kind: none, members_n: 3}
        events:
          - {on: 2024-03-01, self.report: {kind: ill}}
          - {on: 2024-03-04, report.accepted: {}}
          - {on: 2024-03-12, visit.done: {}}
        expect: {2024-03-02: off, 2024-03-03: {points: 20, level: orange, alert: orange}, 2024-03-04: off, 2024-03-07: off, 2024-03-08: on, 2024-03-12: off}
      - name: 当天受理、第6天入户，不超期
        household: {kind: none, members_n: 3}
        events:
          - {on: 2024-03-01, self.report: {kind: ill}}
          - {on: 2024-03-01, report.accepted: {}}
          - {on: 2024-03-07, visit.done: {}}
        expect: {2024-03-03: off, 2024-03-08: off}
