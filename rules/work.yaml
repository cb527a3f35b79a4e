# Lost work: the wages that a family goes without.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 失业。
categories:
  work: {label: 务工, risk: jobless}

rules:
  # 当时算三个月的工资，满90天、180天还没找到各再加三个月。没报月工资的，按一个劳动力的收入估
  - rule: job_loss
    label: 务工减收
    help: 有人失业还没有再就业，少挣的钱占家底百分之几就加几分；越久算得越多。
    category: work
    let:
      unstated: jobless.including_former().where(monthly_wage.orValue(0) == 0)
      cost: >-
        3 * (stated_jobs.sum(monthly_wage) + stated_jobs.older_than(days(90)).sum(monthly_wage)
          + stated_jobs.older_than(days(180)).sum(monthly_wage))
        + wage * 0.25 * (unstated.count() + unstated.older_than(days(90)).count()
          + unstated.older_than(days(180)).count())
    when: cost > 0
    score: 100 * (cost / means)
    sms: 没了工作
    message: >-
      有人没了工作，少挣{{about(cost)}}{{unstated.exists() ? "（月工资不详，是估的，请问清）" : ""}}
    source: 监测范围里的收入大幅缩减；折算成多少钱是自拟的

  # 本县文件定了线的，把下面参数的 unset 换成数字才起作用
  - rule: jobless_over_line
    label: 失业时间过监测线
    help: 有人失业满了本县定的天数，还没有再就业；填了天数才用。
    category: work
    let:
      waiting: >-
        work.lost.unless(work.hired, person).unless(work.post, person).unless(work.renewed, person).within(days(540))
    when: waiting.exists() && waiting.older_than(days(p.jobless_line)).exists()
    level: yellow
    ask: 1
    sms: 长期没有工作
    message: "有人失业满{{p.jobless_line}}天，还没有再就业"
    source: 各地自定；请换成本县的文件

macros:
  # 一年内失业，以后没有再就业、上岗、续聘的
  jobless: >-
    work.lost.unless(work.hired, person).unless(work.post, person).unless(work.renewed, person).within(days(365))
  stated_jobs: jobless.including_former().where(monthly_wage.orValue(0) > 0) # 其中报了月工资的
  # 找不到工作的话，一年的工资里 job_loss 还没有算进去的
  wages_ahead: >-
    3 * (stated_jobs.sum(monthly_wage) + stated_jobs.within(days(90)).sum(monthly_wage)
      + stated_jobs.within(days(180)).sum(monthly_wage))
names: {wages_ahead: 这一年还要少挣的工资, cost: 少挣的工资}

params:
  jobless_line: {label: 失业时长线, unit: 天, value: unset, min: 30, max: 365, group: 部门筛查标准,
    help: 家里有人登记失业这么久还没有再就业就预警；3个月填90，半年填180, source: 照本县的文件填}
