# Need that the family itself, a cadre or a neighbour reports.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 农户自己申报的，干部、邻居指出的。
categories:
  report: {label: 申报}
  visit: {label: 走访发现}

rules:
  - rule: self_report
    label: 农户申报困难
    help: 农户近期自己申报了困难。
    category: report
    when: self.report.within(days(p.recent_days)).exists()
    level: yellow
    ask: 1
    each_time: true # 办结以后又申报，就再去看
    sms: 自己申报困难
    message: "农户近{{p.recent_days}}天申报过困难"
    source: 农户自主申报是发现困难的渠道之一，应当受理

  # 干部短信上报的户；停水、受灾时问全村，邻居说应付不了的户。不再问第二遍
  - rule: named
    label: 走访发现或村里指出
    help: 干部走访发现，或者问村里时有人指出这户应付不了。
    category: visit
    when: family.named.within(days(30)).exists() # 系统当场记下，不会迟到
    level: orange
    each_time: true # 查实无风险的不再算数；又有人反映，就再去看
    sms: 走访发现困难
    message: "干部走访发现，或问村里时有人指出这户应付不了"
    source: 干部排查是发现困难的渠道之一；哪户应付不了，只有身边的人知道

  # 慢慢撑不住的户，哪个部门都没有记录，只能问村里。这一条一定多跑路；邻居看得出来才多找到人，还没有哪个县证实过
  - rule: village_survey
    label: 干部定期排查
    help: 到了排查的日子，问村里哪些户撑不住了。
    category: visit
    subject: village
    when: today.getDate() in [10, 11] && today.getMonth() % int(p.survey_months) == 0
    for: 1d # 11日问；10日还没有启用、没有登记的村，等下一次
    keep: 14d # 留出答复的时间
    level: yellow
    ask: 2
    again: {after: 30d, visit_after: 180d} # 入户看过没事的，180天内不因为这一问再去；别的原因、别的反映照常去
    question: 哪些户日子撑不住了？
    sms: 该排查了
    message: "{{area.name}}到了定期排查的日子"
    source: 干部排查是发现困难的渠道之一；周期和180天是自拟的

params:
  survey_months: {label: 几个月问一次村里, unit: 个月, value: 3, min: 1, max: 12, group: 村级风险,
    help: 从1月起每隔这么多个月，在11日问各村哪些户撑不住了；不填就不问, source: 自拟：请照本县排查的安排}
