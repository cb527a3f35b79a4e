# Tests of the rules in reported.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。
test_params: {recent_days: 90, survey_months: 2}

tests:
  - rule: self_report
    name: 申报当天黄色，撤回申报就过去；满90天移出
    household: {kind: none, members_n: 3}
    events:
      - {on: 2024-03-01, id: s1, self.report: {kind: ill}}
      - {on: 2024-03-04, reverses: s1}
      - {on: 2024-04-01, self.report: {kind: ill}}
    expect: {2024-03-01: {truth: true, level: yellow, alert: yellow}, 2024-03-04: off, 2024-04-01: on,
      2024-06-29: on, 2024-06-30: off}

  - rule: named
    name: 指出当天橙色，不再问，直接入户；满30天移出
    household: {kind: none, members_n: 3}
    events: [{on: 2024-03-01, family.named: {}}]
    expect:
      {2024-02-29: off, 2024-03-01: {truth: true, level: orange, alert: orange}, 2024-03-30: on, 2024-03-31: off}

  - rule: village_survey
    name: 两个月问一次：单月的11日问，两周后过去；双月不问
    household: {kind: none, village: 石桥村}
    expect: {2024-03-01: off, 2024-03-10: off, 2024-03-11: {truth: true, level: yellow, alert: yellow},
      2024-03-25: on, 2024-03-26: off, 2024-04-11: off, 2024-05-11: on}
