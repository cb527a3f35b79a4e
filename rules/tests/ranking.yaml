# Tests of the rules in followup/ranking.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。
test_params: {elder_age: 65, income_line: 8300, income_visit_days: 365}

tests:
  - rule: income_unknown
    name: 没有劳动力又没登记收入的列入，不发预警；填了收入就划掉
    household: {kind: none, members_n: 2, labor_n: 0}
    events: [{on: 2024-04-01, household: {income_12m: 9000}}]
    expect: {2024-03-01: {truth: true, task: true, alert: none, level: none}, 2024-04-01: {truth: "false"}}
  - rule: income_unknown
    name: 独居老人满65岁列入；核定了收入就划掉
    household: {kind: none, members_n: 1, labor_n: 1}
    members: {张三: {birth: 1959-03-01}}
    events: [{on: 2024-12-31, income.year: {amount: 5000}}]
    expect: {2024-02-29: off, 2024-03-01: on, 2024-12-31: {truth: "false"}}
  - rule: income_unknown
    name: 有二级残疾人的列入
    household: {kind: none, members_n: 3, labor_n: 2}
    members: {张三: {disabled: 2}}
    events: []
    expect: {2024-03-01: {truth: true, task: true}}
  - rule: income_unknown
    name: 三级残疾的不列；名册里只写了老人、家里还有别人的不列
    household: {kind: none, members_n: 3}
    members: {张三: {birth: 1950-03-01, labor: false, disabled: 3}}
    events: []
    expect: {2024-03-01: {truth: "false", task: false}}
  - rule: income_unknown
    name: 新评二级残疾的列入，残疾证注销就划掉
    household: {kind: none, members_n: 3, labor_n: 2}
    members: {张三: {disabled: 4}}
    events: [{on: 2024-04-01, disability.granted: {person: 张三, grade: 2}},
             {on: 2024-06-01, disability.expired: {person: 张三}}]
    expect: {2024-03-31: off, 2024-04-01: on, 2024-06-01: off}

  - rule: income_after_exit
    name: 满半年、满一年各列一次；走访时填了收入或过了60天就划掉
    household: {kind: edge, members_n: 3, monitored: false, risk_cleared: 2025-01-01}
    events: [{on: 2025-06-30, visit.done: {income_12m: 30000}}, {on: 2025-07-05, visit.done: {}},
             {on: 2025-07-10, visit.done: {income_12m: 0}}]
    expect: {2025-07-02: off, 2025-07-03: {truth: true, task: true, alert: none}, 2025-07-09: on, 2025-07-10: off,
      2025-12-31: off, 2026-01-01: on, 2026-03-02: on, 2026-03-03: off}
  - rule: income_after_exit
    name: 又纳入监测的不列
    household: {kind: edge, members_n: 3, monitored: true, risk_cleared: 2025-01-01}
    events: []
    expect: {2025-07-03: off}
  - rule: size_unknown
    name: 只登记了户主的户列入，不发预警；填了人口就划掉
    household: {kind: none, income_12m: 30000}
    members: {张三: {birth: 1970-03-01}}
    events: [{on: 2024-04-01, household: {members_n: 4}}]
    expect: {2024-03-01: {truth: true, task: true, alert: none, level: none}, 2024-04-01: {truth: "false"}}
