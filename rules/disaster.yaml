# Disasters: a family's losses, families to evacuate, and villages that were struck.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 因灾。房子倒了、坏了在 housing.yaml。
categories:
  disaster: {label: 因灾, risk: disaster}

rules:
  - rule: disaster_loss
    label: 受灾损失
    help: 近12个月的灾损、火灾和七成的产业损失，减去赔付，占家底百分之几就加几分。
    category: disaster
    let:
      lost: disaster.loss.within(days(365)).sum(loss) + accident.fire.within(days(365)).where(known(loss)).sum(loss)
      farm_lost: farm.loss.within(days(365)).sum(amount)
      repaid: >-
        insurance.paid.within(days(365)).up_to(disaster.loss, loss).up_to(accident.fire, loss).up_to(farm.loss, amount)
        .sum(amount)
      cost: lost + farm_lost * 0.7 - repaid # 庄稼、牲口还能收一些，算七成
    when: cost > 0
    score: 100 * (cost / means)
    sms: 受灾损失大
    message: "近12个月受灾损失{{about(cost)}}（产业损失算七成，有赔付的已扣除）"
    source: 监测范围里的收入大幅缩减；折算成多少钱是自拟的

  # 本县文件定了线的，把下面两个参数的 unset 换成数字才起作用
  - rule: loss_over_line
    label: 因灾损失过监测线
    help: 近12个月因灾损失减去赔付，到了本县定的线；不看家底，填了线才用。
    category: disaster
    let:
      repaid: >-
        insurance.paid.within(days(365)).up_to(disaster.loss, loss).up_to(accident.fire, loss).up_to(farm.loss, amount)
        .sum(amount)
      lost: >-
        disaster.loss.within(days(365)).sum(loss) + farm.loss.within(days(365)).sum(amount)
        + accident.fire.within(days(365)).where(known(loss)).sum(loss) - repaid
    when: "lost > 0 && lost >= (hh.kind in poor_kinds ? p.loss_line_poor : p.loss_line_other)"
    level: yellow
    ask: 1
    sms: 受灾损失过线
    message: "近12个月因灾损失{{lost}}元（赔付已扣除），过了监测线"
    source: 各地自定；请换成本县的文件

  - rule: hazard_site
    label: 灾害预警期内的隐患点农户
    help: 暴雨、山洪、地质灾害、台风的橙色或红色预警期内，住在隐患点上的户。
    category: disaster
    when: hh.hazard_site && hazard.warning.open().exists(kind in evacuate_kinds && level in ["orange", "red"])
    level: red
    emergency: true # 再多也不扣住。读灾害预警的紧急规则就是转移：短信说“马上去”，不写 deadline 就限1小时
    each_time: true # 每场雨都要转移，不因为几天前通知过就不发
    sms: 灾害隐患待转移
    message: "所在地发布了橙色以上灾害预警信号，这户在隐患点名单上，请转移"
    source: 自拟：隐患点的户要提前转移

  # 部门不知道哪几户应付不了，就问村里的人；回答里的名字各自成为一件（reported.yaml 的 named）
  - rule: village_struck
    label: 村里遭灾
    help: 村里近期报了灾情或下了大冰雹，问哪些户扛不住。
    category: disaster
    subject: village
    when: >-
      disaster.area.within(days(p.recent_days)).exists()
      || disaster.hail.within(days(p.recent_days)).exists(severity >= p.hail_severity)
    level: orange
    ask: 2
    question: 哪些户收成没了、家里又扛不住？
    sms: 遭了灾
    message: "{{area.name}}近期遭了灾"
    source: 自拟：逐户的灾损名单来得晚

  - rule: village_struck_again
    label: 村里再次遭灾
    help: 村里近期不止一次遭灾，再问哪些户又受了损失。
    category: disaster
    subject: village
    let:
      reports: disaster.area.within(days(p.recent_days))
      hail: disaster.hail.within(days(p.recent_days)).where(severity >= p.hail_severity)
      # 冰雹和它的灾情报告是一场灾；比它早一个月的报告或冰雹是另一场
      earlier: >-
        reports.older_than(days(35)).exists()
        || (hail.older_than(days(30)).days_since() - hail.days_since()).orValue(0) >= 30
    when: >-
      reports.count() >= 2 || (hail.exists() && reports.exists(!known(kind) || kind != "hail"))
      || (hail.within(days(30)).exists() && earlier)
    level: orange
    each_time: true # 第三场灾
    ask: 2
    question: 哪些户又受了损失？
    sms: 又遭了灾
    message: "{{area.name}}近{{p.recent_days}}天不止一次遭灾"
    source: 自拟：上一条成立期间，第二场灾要另外通知

lists:
  evacuate_kinds: [rain, flood, slide, typhoon] # 哪些灾种要转移；灾种见 system/schema.yaml 的 danger

names: {repaid: 赔付, lost: 灾损, farm_lost: 产业损失, cost: 赔付后的损失, earlier: 此前还遭过灾}

params:
  hail_severity: {label: 冰雹几级就问村里, unit: 级, value: 3, min: 1, max: 5, group: 村级风险,
    source: 示例：请照本县气象局的分级}
  loss_line_poor: {label: 脱贫户因灾损失线, unit: 元, value: unset, min: 500, max: 200000, group: 部门筛查标准,
    help: 脱贫户、监测对象近12个月受灾、失火和种养的损失（赔付后）到这个数就预警, source: 照本县的文件填}
  loss_line_other: {label: 一般农户因灾损失线, unit: 元, value: unset, min: 1000, max: 500000, group: 部门筛查标准,
    help: 其他农户近12个月受灾、失火和种养的损失（赔付后）到这个数就预警, source: 照本县的文件填}
rising_params: [loss_line_poor, loss_line_other] # 填反了会提醒
