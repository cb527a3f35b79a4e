# Rules that put work on a list without raising an alert.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 工作清单：该由哪个部门、哪个村办的事。不发短信，不立案，也不派人入户；办好了自己划掉。
# 看清单：shouwang task list --rule 规则名；很久没有走访的户在 visits.yaml。

rules:
  # ---- 我们自己该办没办的
  - rule: report_overdue
    kind: task
    label: 自主申报超期未受理
    help: 农户自主申报以后，乡镇没有按时受理。
    sms: 申报未受理
    source: 农户自主申报是发现困难的渠道之一，应当受理
    let:
      waiting: self.report.within(days(30)).unless(report.accepted).unless(visit.done).older_than(days(p.report_days))
    # 来电是经办人登记的，没有“受理”这一步：发出了预警就算受理
    when: >-
      waiting.unless(alert.raised).count() >= 1 || waiting.where(!known(channel) || channel != "hotline").count() >= 1
    message: "自主申报超过{{p.report_days}}天没有受理"

  - rule: measure_no_effect
    kind: task
    label: 帮扶后未见成效
    help: 帮扶措施落实了很久，等级还没有回落，请调整措施。
    sms: 帮扶未见效
    source: 自拟：帮扶措施半年一评
    let:
      in_vain: measure.logged.unless(measure.ended).unless(alert.eased).unless(case.cleared)
      helped: in_vain.older_than(days(p.measure_days)).within(days(730)).count()
      troubled: alert.raised.unless(alert.eased.where(level == "none")).count()
    when: helped >= 1 && troubled >= 1
    cooldown: 90d
    message: "帮扶措施落实满{{p.measure_days}}天，等级没有回落，请调整措施"

  - rule: referral_overdue
    kind: task
    label: 转介以后没有落实
    help: 转介的政策过了期限还没有结果，请问主管部门。
    sms: 转介未落实
    source: 自拟：转介要跟到有结果
    when: benefit.referral.within(days(365)).count() > 0 && overdue_referrals > 0
    storm: false # 一份名单可能同时少了许多户
    cooldown: 7d
    message: "转介的政策还没有落实的记录，请问主管部门办到哪一步"

  # ---- 找一个部门就能办的
  - rule: uninsured
    kind: task
    label: 家里有病人，又有人没参保
    help: 家里有大病或慢病病人，今年又有人没参保。
    sms: 有人没参保
    source: 未参保名单逐人动员（莫旗2023年）
    let: {sick: health.chronic.count() + health.severe.count()}
    when: sick >= 1 && insured.status.this_year().where(status != "paid").count() >= 1
    storm: false # 参保名单一到，头一天可能有几百户
    cooldown: 90d
    message: "家里有大病或慢病病人，今年有人没参保，请医保部门动员参保"

  - rule: elder_alone
    kind: task
    label: 独居老人没有任何待遇
    help: 独居老人没有养老金、低保和救助，请民政部门核查是否漏保。
    sms: 独居无待遇
    source: 自拟：查漏保
    let:
      old_without_pension: members.exists(m, years_since(m.birth) >= p.elder_age && m.pension == false)
      no_recent_aid: aid.paid.within(days(p.elder_days)).count() == 0
    when: hh.members_n == 1 && old_without_pension && known(hh.dibao) && !is_dibao && !is_tekun && no_recent_aid
    storm: false
    cooldown: 90d
    message: "独居老人没有养老金和低保，近{{p.elder_days}}天没有救助发放，请民政部门核查是否漏保"

  - rule: loan
    kind: task
    label: 小额信贷快到期或已逾期
    help: 小额信贷快到期或已经逾期，请提醒还款或办理展期。
    sms: 贷款要还了
    source: 小额信贷到期前三个月提醒（双江镇）
    let:
      due: loan.issued.ends_within(days(p.loan_due_days)).unless(loan.repaid).unless(loan.extended).count()
      due_again: loan.extended.ends_within(days(p.loan_due_days)).unless(loan.repaid).count() # 展期之后的到期日
      late: loan.overdue.unless(loan.repaid).unless(loan.extended).count()
      outstanding: loan.issued.unless(loan.repaid).unless(loan.extended) # 过了到期日还在台账上的，也算逾期
    when: due + due_again + late >= 1 || outstanding.count() > outstanding.open().count()
    storm: false
    cooldown: 90d
    message: "小额信贷{{p.loan_due_days}}天内到期或已经逾期，请提醒还款或办理展期"

  - rule: no_market
    kind: task
    label: 靠它吃饭的路断了
    help: 这户靠着的农产品滞销、大跌价或有疫情，或者务工的厂点关停了。
    sms: 生计受影响
    source: 农产品价格持续大跌、失业明显增多列入监测（海西州2021年）
    # 部门报的是一个村、一个乡镇的事，这里只列真靠它吃饭的户；家里扛不扛得住，另有花销和申报来说
    let:
      lives_off_it: hh.product_share >= p.product_share
      unsold: >-
        market.unsold.within(days(180)).where(product == hh.product).unless(market.sold, product)
        .older_than(days(p.unsold_days)).count()
      price_falls: market.price.within(days(90)).where(product == hh.product && change <= p.price_drop * -1)
      cheap: price_falls.unless(market.price.where(change > p.price_drop * -1), product).count()
      epidemics: farm.epidemic.within(days(180)).unless(farm.controlled).count()
      closed: work.closed.within(days(60)).count()
    when: (lives_off_it && unsold + cheap + epidemics >= 1) || (closed >= 1 && jobless.count() >= 1)
    storm: false
    cooldown: 90d
    message: "当地农产品滞销、大跌价、有疫情，或厂点关停后没找到工作，请帮着找销路、找岗位"

  - rule: books
    kind: task
    label: 入不敷出
    help: 近12个月记账的支出比收入多。
    source: 自拟：记账的收支比较
    # 记账的户不多，也记不全，所以只列出来请人帮着算账，不预警
    let:
      spent: spend.record.within(days(365)).sum(amount)
      earned: income.record.within(days(365)).sum(amount)
    when: spent > earned
    storm: false
    cooldown: 180d
    message: "近12个月记账支出比收入多，请帮着算一算账"

names: {helped: 早已落实的措施, troubled: 还没解除的预警, sick: 大病和慢病的记录,
  old_without_pension: 有老人没领养老金, no_recent_aid: 近来没领过救助, due: 快到期的贷款,
  due_again: 展期后快到期的贷款, late: 逾期的贷款, lives_off_it: 靠这项产品吃饭, unsold: 滞销的记录,
  cheap: 大跌价的记录, epidemics: 没控制住的疫情, closed: 关停的厂点, spent: 记账的支出, earned: 记账的收入}

params:
  report_days: {label: 自主申报几天内受理, unit: 天, value: 2, min: 1, max: 15, group: 走访和任务,
    source: 示例：自主申报2日内受理}
  measure_days: {label: 帮扶措施多少天看成效, unit: 天, value: 180, min: 30, max: 365, group: 走访和任务,
    source: 自拟：半年一评}
  loan_due_days: {label: 贷款到期前多少天提醒, unit: 天, value: 90, min: 7, max: 180, group: 走访和任务,
    source: 示例：小额信贷到期前3个月提醒}
  unsold_days: {label: 滞销多少天列入清单, unit: 天, value: 30, min: 7, max: 120, group: 村级风险,
    source: 自拟：请按本县情况调整}
  product_share: {label: 收入占比多少算靠它吃饭, unit: 比例, value: 0.3, min: 0.1, max: 1.0, group: 村级风险,
    help: 一种农产品占全家收入的比例，0.3 就是三成, source: 自拟：请按本县情况调整}
  elder_age: {label: 独居老人的年龄, unit: 岁, value: 65, min: 55, max: 90, group: 走访和任务,
    source: 示例：请照本县巡访独居老人的口径}
  elder_days: {label: 独居老人多少天没有任何发放, unit: 天, value: 90, min: 30, max: 365, group: 走访和任务,
    source: 自拟：请按本县情况调整}
