# Accidents, deaths, disability and people who are left without care.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 意外、去世、残疾和没有人照顾。
categories:
  accident: {label: 意外, risk: accident}
  death: {label: 家人去世, risk: other}
  disabled: {label: 因残, risk: disabled}
  support: {label: 赡养}

rules:
  - rule: accident
    label: 伤残或去世
    help: 近12个月有人受伤、致残或因意外去世，少挣的钱和丧葬费占家底百分之几就加几分。
    category: accident
    let:
      injured: accident.report.within(days(365)).where(outcome == "injury").count()
      maimed: >-
        accident.report.within(days(365)).where(outcome != "injury").count()
        + crime.victim.within(days(365)).where(outcome != "injury").count()
      # 报过致残、致死的事故，这一年的死亡登记都算在这里
      deaths: person.death.within(days(365))
      sudden: deaths.where(cause.orValue("other") == "accident")
      dead: "maimed > 0 ? deaths.count() : sudden.count()"
      dead_earners: >-
        maimed > 0 ? deaths.where(main_earner.orValue(false)).count() : sudden.where(main_earner.orValue(false)).count()
      new_cards: >-
        disability.granted.where(grade <= 2).unless(disability.expired, person).including_former()
        .within(days(365)).count()
      # 折成少了几个劳动力；事故和随后的死亡登记、残疾评定是一件事，算多的那个
      workers_lost: >-
        0.25 * injured + math.greatest(0.8 * maimed, 0.8 * dead_earners + 0.4 * new_cards)
      cost: wage * workers_lost + p.funeral * dead
    when: cost > 0
    score: 100 * (cost / means)
    sms: 有人去世或伤残
    message: "家里有人伤残或去世，少挣、多花{{about(cost)}}"
    source: 监测范围里的收入大幅缩减；折算成多少钱是自拟的

  - rule: death
    label: 家人去世
    help: 近12个月有人去世，没有说是意外；少挣的钱和丧葬费占家底百分之几就加几分。
    category: death
    let: # 报过致残、致死的事故，就算在 accident 里
      maimed: >-
        accident.report.within(days(365)).where(outcome != "injury").count()
        + crime.victim.within(days(365)).where(outcome != "injury").count()
      deaths: person.death.within(days(365)).where(cause.orValue("other") != "accident")
      cost: wage * (0.8 * deaths.where(main_earner.orValue(false)).count()) + p.funeral * deaths.count()
    when: cost > 0 && maimed == 0
    score: 100 * (cost / means)
    sms: 家里有人去世
    message: "家里有人去世，少挣、多花{{about(cost)}}"
    source: 监测范围里的收入大幅缩减；折算成多少钱是自拟的

  - rule: care_lost
    label: 有人不能自理，还没落实照护
    help: 有人失去自理能力，还没有落实照护。不知道是谁的，对不上落实照护的记录，算一年。
    category: disabled
    when: >-
      care.lost.where(known(person)).unless(care.arranged, person).exists()
      || care.lost.within(days(365)).where(!known(person)).exists()
    level: orange
    each_time: true
    sms: 家里缺人照顾
    message: "有人失去自理能力，还没有落实照护"
    source: 自拟：缺人照顾，从花销上看不出来

  - rule: newly_disabled
    label: 新评重度残疾
    help: 近期有人新评为一级或二级残疾。
    category: disabled
    let: # 名单每月重报，所以看证上的日期，不看名单的日期
      cards: disability.listed.where(grade <= 2 && known(since)).unless(disability.expired, person)
    when: >-
      disability.granted.where(grade <= 2).unless(disability.expired, person).within(days(p.recent_days)).exists()
      || (cards.exists() && today - cards.max(since) < days(p.recent_days))
    level: yellow
    ask: 2
    sms: 新增照料负担
    message: "近{{p.recent_days}}天有人新评为一级或二级残疾"
    source: 新增重度残疾按月推送（烟台市）

  - rule: left_alone
    label: 亲人去世后可能没人照顾
    help: 近期有亲人去世，名册上这一户再没有16到59岁的人；名册没有列出成员的也算。
    category: support
    when: >-
      person.death.within(days(p.recent_days)).exists()
      && members.all(m, years_since(m.birth) < 16 || years_since(m.birth) >= 60)
    level: yellow
    ask: 2
    sms: 家里有人去世
    message: >-
      近{{p.recent_days}}天有亲人去世，{{members.size() >= family_size ? "家里只剩老人或孩子"
      : "名册没有列全成员，不知道家里还有没有劳动力"}}
    source: 自拟：缺人照顾，从花销上看不出来

  - rule: unsupported
    label: 赡养或生活有困难
    help: 近期信访反映赡养纠纷或生活困难，还没有解决。
    category: support
    when: complaint.within(days(p.recent_days)).unless(support.resolved).exists(kind in ["support", "living"])
    level: yellow
    ask: 2
    sms: 反映生活困难
    message: "近{{p.recent_days}}天信访反映赡养纠纷或生活困难"
    source: 自拟：缺人照顾，从花销上看不出来

names: {maimed: 致残或致死的事故和案件数, injured: 受伤的次数, new_cards: 新评重度残疾的次数,
  dead: 因此去世的人数, dead_earners: 其中的主要劳动力, workers_lost: 少了的劳动力, cost: 少挣多花的钱}

params:
  funeral: {label: 办一场丧事的花费, unit: 元, value: 6000, min: 0, max: 100000, group: 花销估算,
    source: 没有部门报这笔钱，估的；请换成本县的数}
