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
