# Income: benefits that stop, an income below the line, and prices that fall.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 收入：待遇停了、低于监测线、农产品卖不上价。按收入排队走访在 followup/ranking.yaml。
categories:
  policy: {label: 待遇}
  income: {label: 收支}

rules:
  # 停发的、批了没发到的待遇和分红，算一年少拿多少
  - rule: benefit_loss
    label: 待遇减少
    help: 待遇或分红停了、没发到，一年少拿的钱占家底百分之几就加几分。
    category: policy
    let:
      cost: >-
        p.benefit_year * aid.stopped.within(days(365)).count()
        + 12 * aid.unpaid.within(days(365)).where(known(amount)).max(amount).orValue(0)
        + asset.stopped.within(days(365)).where(known(amount)).sum(amount)
    when: cost > 0
    score: 100 * (cost / means)
    sms: 待遇减少
    message: "待遇或分红停了、没发到，一年少拿{{about(cost)}}"
    source: 监测范围里的收入大幅缩减；折算成多少钱是自拟的

  - rule: benefit_stopped
    label: 待遇停发
    help: 近期有低保、补贴等待遇停发，又没有转成别的待遇。
    category: policy
    when: has_benefit_stopped # 转成别的待遇的不算，见 followup/relief.yaml
    level: yellow
    ask: 2
    sms: 待遇停发
    message: "近{{p.recent_days}}天有低保、补贴等待遇停发或渐退期满"
    source: 自拟：渐退期满不等于已经过得去

  - rule: below_income_line
    label: 脱贫户收入低于监测线
    help: 脱贫户没有低保、不在监测中，登记的人均收入低于监测线。
    category: income
    let: # 没登记是否监测的，户类型是三类监测对象就当作还在监测
      is_helped: hh.monitored.orValue(hh.kind in ["unstable", "edge", "sudden"]) || is_dibao || is_all_tekun
      per_head: (hh.income_12m / heads).orValue(hh.income_per_head)
    # 不写成 !is_helped：那样民政局没有消息时，这一条会一直等着
    when: 'is_helped ? false : (is_former || hh.kind == "unstable") && per_head.orValue(hh.income_12m) < p.income_line'
    level: yellow
    ask: 2
    again: {after: 365d}
    sms: 收入低
    message: >-
      脱贫户，没有低保，也不在监测中；{{known(per_head) ? "人均"
      : "人口不详，全家"}}收入{{per_head.orValue(hh.income_12m)}}元，低于监测线{{p.income_line}}元
    source: 收入低于监测线的脱贫户应当核实；已有低保、特困供养或正在监测的，已经有人管

  - rule: price_fall
    label: 农产品大跌价或滞销
    help: 村里的农产品近期大跌价或滞销，问哪些户靠它吃饭又扛不住。
    category: income
    subject: village
    when: >-
      market.price.within(days(p.recent_days)).exists(change <= p.price_drop * -1)
      || market.unsold.within(days(p.recent_days)).unless(market.sold, product).exists()
    level: yellow
    ask: 2
    question: 哪些户靠它吃饭、又扛不住？
    sms: 农产品卖不上价
    message: "{{area.name}}近{{p.recent_days}}天有农产品大跌价或滞销"
    source: 农产品价格持续大跌、失业明显增多列入监测（海西州2021年）

names: {cost: 少领的钱, is_helped: 已有人帮扶, per_head: 人均收入}

params:
  income_line:
    label: 收入监测线
    unit: 元 # 每人每年
    min: 2000
    max: 50000
    group: 常用
    help: 省里每年公布，每人每年。过了黄色预警线、收入减花销又低于它的户是橙色；收入排队和消除风险也用它
    values:
      - {from: 2021-01-01, value: 6000, source: 2021年全国的底线，脱贫标准的1.5倍}
      - {from: 2022-01-01, value: 6900, source: 示例：湖北十堰2022年的线，请换成本省的数}
      - {from: 2024-01-01, value: 8300, source: 示例：内蒙古2024年的线，请换成本省的数}
      - {from: 2025-01-01, value: 8700, source: 示例：云南2025年的线（云农办通〔2025〕1号），请换成本省的数}
  benefit_year: {label: 一项待遇一年多少, unit: 元, value: 3600, min: 500, max: 20000, group: 花销估算,
    source: 按低保、补贴每月约300元估，请换成本县的数}
  price_drop: {label: 农产品比三年均价跌多少算大跌, unit: '%', value: 30, min: 5, max: 90, group: 村级风险,
    source: 自拟：请按本县情况调整}
