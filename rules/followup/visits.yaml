# Rules that list the families whose routine visit is due.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 走访清单：很久没有人去过、也没有打过电话的户，列给村里的工作队。不发短信，不立案，不算预警，再多也不扣住。
# 上门或电话问过都报 visit.done；在个案里答过“需帮”“已帮”“无风险”的，自动算走访过。
# 一个村的清单：shouwang task list --area 石桥村 --format csv；各村有几户：shouwang task list --per-village

rules:
  - rule: visit_monitored
    kind: task
    label: 监测对象该走访了
    help: 监测对象过了规定的天数没有走访记录。
    sms: 该走访了
    source: 监测对象按季度、已脱贫户按年走访；请换成本县的规定
    # 纳入监测时核实过，从那天算起；没登记哪天纳入的，当作早就纳入了
    let: {long_ago: "!known(hh.monitored_since) || today - hh.monitored_since >= days(p.visit_monitored_days)"}
    when: hh.monitored && long_ago && visit.done.within(days(p.visit_monitored_days)).count() == 0
    storm: false # 头一天可能有几千户
    cooldown: 30d
    message: "监测对象，系统里没有近{{p.visit_monitored_days}}天的走访记录"

  - rule: visit_former
    kind: task
    label: 已脱贫户该走访了
    help: 还要继续帮扶的脱贫户，过了规定的天数没有走访记录。
    sms: 该走访了
    source: 监测对象按季度、已脱贫户按年走访；请换成本县的规定
    when: >-
      hh.kind == "out" && hh.continued_help.orValue(true) && visit.done.within(days(p.visit_former_days)).count() == 0
    storm: false
    cooldown: 30d
    message: "已脱贫户，系统里没有近{{p.visit_former_days}}天的走访记录"

names: {long_ago: 纳入监测已久}

params:
  visit_monitored_days: {label: 监测对象多少天没有走访就列入清单, unit: 天, value: 90, min: 15, max: 365,
    group: 走访和任务, source: 监测对象每季度走访}
  visit_former_days: {label: 已脱贫户多少天没有走访就列入清单, unit: 天, value: 365, min: 90, max: 730,
    group: 走访和任务, source: 已脱贫户每年走访}
rising_params: [visit_monitored_days, visit_former_days] # 填反了会提醒
