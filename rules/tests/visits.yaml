# Tests of the rules in followup/visits.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。
test_params: {visit_monitored_days: 90, visit_former_days: 365}

tests:
  - rule: visit_monitored
    name: 走访满90天列入，再走访就划掉；不发预警
    household: {kind: unstable, members_n: 3, monitored: true}
    events: [{on: 2024-01-01, visit.done: {}}, {on: 2024-04-10, visit.done: {}}]
    expect:
      2024-03-30: {truth: "false"}
      2024-03-31: {truth: true, task: true, alert: none, level: none}
      2024-04-10: {truth: "false"}
  - rule: visit_monitored
    name: 刚纳入的，满90天还没走访才列入
    household: {kind: edge, members_n: 3, monitored: true, monitored_since: 2024-01-01}
    events: []
    expect: {2024-03-30: {truth: "false", task: false}, 2024-03-31: {truth: true, task: true}}
  - rule: visit_monitored
    name: 不是监测对象的不列
    household: {kind: none, members_n: 3, monitored: false}
    events: []
    expect: {2024-06-01: {truth: "false", task: false}}

  - rule: visit_former
    name: 走访满365天列入；不发预警
    household: {kind: out, members_n: 3}
    events: [{on: 2023-03-01, visit.done: {}}]
    expect: {2024-02-28: {truth: "false"}, 2024-02-29: {truth: true, task: true, alert: none, level: none}}
  - rule: visit_former
    name: 定为不再继续帮扶就划掉
    household: {kind: out, members_n: 3}
    events: [{on: 2023-03-01, visit.done: {}}, {on: 2024-04-01, household: {continued_help: false}}]
    expect: {2024-03-31: {truth: true}, 2024-04-01: {truth: "false"}}
  - rule: visit_former
    name: 一般农户不列
    household: {kind: none, members_n: 3}
    events: []
    expect: {2024-06-01: {truth: "false", task: false}}
