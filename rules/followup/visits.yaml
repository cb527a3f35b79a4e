# Rules that list the families whose routine visit is due.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 走访清单：很久没有人去过、也没有打过电话的户，列给村里的工作队。不发短信，不立案，不算预警，再多也不扣住。
# 上门或电话问过都报 visit.done；在个案里答过“需帮”“已帮”“无风险”的，自动算走访过。
# 一个村的清单：shouwang task list --area 石桥村 --format csv；各村有几户：shouwang task list --per-village
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {visit_monitored_days: 90, visit_former_days: 365}

rules:
  - rule: visit_monitored
    kind: task
    label: 监测对象该走访了
    sms: 该走访了
    source: 监测对象按季度、已脱贫户按年走访；请换成本县的规定
    # 纳入监测时核实过，从那天算起；没登记哪天纳入的，当作早就纳入了
    let: {long_ago: "!known(hh.monitored_since) || today - hh.monitored_since >= days(p.visit_monitored_days)"}
    when: hh.monitored && long_ago && visit.done.within(days(p.visit_monitored_days)).count() == 0
    unknown: "false" # 没登记是不是监测对象的，不列
    storm: false # 头一天可能有几千户
    cooldown: 30d
    message: "监测对象，系统里没有近{{p.visit_monitored_days}}天的走访记录"
    tests:
      - name: 走访满90天列入，再走访就划掉；不发预警
        household: {kind: unstable, members_n: 3, monitored: true}
        events: [{on: 2024-01-01, visit.done: {}}, {on: 2024-04-10, visit.done: {}}]
        expect:
          2024-03-30: {truth: "false"}
          2024-03-31: {truth: true, task: true, alert: none, level: none}
          2024-04-10: {truth: "false"}
      - name: 刚纳入的，满90天还没走访才列入
        household: {kind: edge, members_n: 3, monitored: true, monitored_since: 2024-01-01}
        events: []
        expect: {2024-03-30: {truth: "false", task: false}, 2024-03-31: {truth: true, task: true}}
      - name: 不是监测对象的不列
        household: {kind: none, members_n: 3, monitored: false}
        events: []
        expect: {2024-06-01: {truth: "false", task: false}}

  - rule: visit_former
    kind: task
    label: 已脱贫户该走访了
    sms: 该走访了
    source: 监测对象按季度、已脱贫户按年走访；请换成本县的规定
    when: >-
      hh.kind == "out" && hh.continued_help.orValue(true) && visit.done.within(days(p.visit_former_days)).count() == 0
    unknown: "false"
    storm: false
    cooldown: 30d
    message: "已脱贫户，系统里没有近{{p.visit_former_days}}天的走访记录"
    tests:
      - name: 走访满365天列入；不发预警
        household: {kind: out, members_n: 3}
        events: [{on: 2023-03-01, visit.done: {}}]
        expect: {2024-02-28: {truth: "false"}, 2024-02-29: {truth: true, task: true, alert: none, level: none}}
      - name: 定为不再继续帮扶就划掉
        household: {kind: out, members_n: 3}
        events: [{on: 2023-03-01, visit.done: {}}, {on: 2024-04-01, household: {continued_help: false}}]
        expect: {2024-03-31: {truth: true}, 2024-04-01: {truth: "false"}}
      - name: 一般农户不列
        household: {kind: none, members_n: 3}
        events: []
        expect: {2024-06-01: {truth: "false", task: false}}
