# School: its costs, and children who stay away.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 因学。
categories:
  school: {label: 因学, risk: school}

rules:
  - rule: school_fees
    label: 上学花销
    help: 近12个月学费减去资助，比平常年份多出的部分占家底百分之几就加几分。
    category: school
    let:
      # 升学的学费常常没有人报，所以至少按估的算；高中、中职算大学的四成
      entered: edu.enrolled.within(days(365))
      estimated: >-
        p.college_year * (entered.where(stage == "college").count() + 0.4 * entered.where(stage == "senior").count())
      fees: math.greatest(estimated, edu.fee.within(days(365)).sum(self_paid))
      cost: fees - edu.aid.within(days(365)).sum(amount) - p.school_usual
    when: cost > 0
    score: 100 * (cost / means)
    sms: 上学花销大
    message: >-
      近12个月学费比平常年份多出{{estimated > 0 ? about(cost) : string(cost)
      + "元"}}（资助已扣除，升学没报学费的是估算）
    source: 民发〔2024〕57号的刚性支出口径；和家底比是自拟的

  - rule: dropout
    label: 疑似辍学
    help: 有孩子疑似辍学满了规定的天数，或者学籍上写着辍学，没有复学，也没有办缓学或转学。
    category: school
    let: # 复学、办了缓学或送教上门、在别处入了学，都不算辍学
      left_school: edu.dropout.within(days(730))
      still_out: left_school.unless(edu.back, person).unless(edu.exempt, person).unless(edu.enrolled, person)
    when: still_out.older_than(days(p.dropout_days)).exists() || roll_dropouts.exists()
    level: orange
    sms: 孩子没去上学
    message: >-
      有孩子{{roll_dropouts.exists() ? "在学籍名单上写着辍学" : "疑似辍学满" + string(p.dropout_days) + "天"}}，没有返校
    source: 义务教育有保障；控辍保学台账（教育部办公厅2024年4月）

  - rule: absence
    label: 孩子缺课多
    help: 近期有30天里，孩子缺课满了规定的天数。
    category: school
    let: # 缺课常常晚一两个月才报来，所以前面的几段30天也看
      most: >-
        math.greatest(edu.absence.within(days(30)).sum(days_absent),
          edu.absence.between(days(15), days(45)).sum(days_absent),
          edu.absence.between(days(30), days(60)).sum(days_absent),
          edu.absence.between(days(45), days(75)).sum(days_absent),
          edu.absence.between(days(60), days(90)).sum(days_absent))
    when: most >= p.absent_days
    clear: edu.absence.within(days(90)).sum(days_absent) < p.absent_days
    level: yellow
    ask: 1
    each_time: true # 办结以后又缺课，就再去看
    sms: 孩子缺课多
    message: "30天里缺课满{{p.absent_days}}天"
    source: 义务教育有保障；控辍保学台账（教育部办公厅2024年4月）

macros:
  # 最新的学籍名单上写着辍学的。学校已经认定，所以不再等几天
  roll_dropouts: >-
    edu.listed.where(dropped_out.orValue(false)).within(days(730))
    .unless(edu.back, person).unless(edu.exempt, person).unless(edu.enrolled, person)
names: {roll_dropouts: 学籍名单上辍学的孩子, estimated: 估算的学费, fees: 学费, cost: 比平常多花的钱,
  most: 一个月里最多缺课的天数}

params:
  school_usual: {label: 平常一年的学费, unit: 元, value: 1500, min: 0, max: 20000, group: 花销估算,
    source: 义务教育、普通高中一年的花费，各家早有准备}
  college_year: {label: 上大学一年的花费, unit: 元, value: 12000, min: 0, max: 100000, group: 花销估算,
    source: 公办学校的学费、住宿和路费，估的；请换成本县的数}
  dropout_days: {label: 疑似辍学多少天未返校, unit: 天, value: 7, min: 1, max: 60, group: 重点风险,
    source: 示例：请照本县教育局的控辍保学台账}
  absent_days: {label: 30天里缺课多少天, unit: 天, value: 8, min: 3, max: 30, group: 重点风险,
    source: 模拟测算；请对照本县教育局的控辍保学台账}
