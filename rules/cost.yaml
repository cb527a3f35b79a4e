# Rules that compare a family's costs and losses with its means.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 花销：部门报来的每一笔，和这一户的家底比（怎么算见 base.yaml）。
# 前六条各算一类，只说清钱花在哪里；后面五条把六类合起来，定等级。
# 分数就是占家底的百分之几：60分，就是花掉了家底的六成。
# 写测试时的数字；县里改 params.yaml 不影响测试。测试里的人家，家底是 40000 元的四分之一加积蓄一万，共两万元
test_params: {ask_line: 12, one_line: 50, go_line: 200, ask_more: 7, worker_income: 18000, elder_income: 3000,
  savings_unit: 10000, means_floor: 4000, school_usual: 1500, college_year: 12000, funeral: 6000, benefit_year: 3600,
  income_line: 8000, go_more: 150}

params:
  go_more: {label: 红色户再入户的线, unit: '%', value: 150, min: 1, max: 500, group: 重点风险,
    help: 入户看过的红色户，新的花销又占到家底的这个百分比才再去,
    source: 模拟测算：红色的不问就去，不能每来一张账单就跑一趟}
  more_share: {label: 在办的户花销再涨多少才通知, unit: '%', value: 25, min: 0, max: 100, group: 重点风险,
    help: 个案还在办的橙色、红色户，一笔新花销到了再次预警线，还要占到此前同类花销的这个百分比才再通知,
    source: 自拟：常年看病的户，不能每来一张账单就通知一次}
rising_params: [ask_line, one_line, go_line] # 黄色、橙色、红色的线，填反了会提醒

macros:
  # 等级照分数定：花销占家底的百分之几，再加上本县的规则加的分
  # 带 cost 标签的规则已经算在 burden 里，分数不再加；本县加分的规则不要写这个标签
  added_score: score_without("cost")
  total_score: burden + added_score
  has_score: count_fired("cost") >= 1 || added_score > 0
  added_is: 'added_score > 0 ? "，别的规则另加" + string(int(added_score)) + "分" : ""'
  clear_share: 0.8 # 降到线的八成才算过去，免得在线上来回跳
names:
  added_score: 别的规则加的分
  total_score: 分数
  clear_share: 算过去的比例

rules:
  - rule: health_cost
    label: 看病花销
    source: 民发〔2024〕57号的刚性支出口径；和家底比是自拟的
    category: health
    tags: [cost]
    sms: 看病花销大
    when: health_cost > 0
    score: 100 * (health_cost / means)
    unknown: "false"
    message: >-
      近12个月看病自家花了{{health.severe.including_former().within(days(365)).count() > 0 ? about(health_cost)
      : string(health_cost) + "元"}}（报销已扣除，确诊大病的算上误工）
    tests:
      - name: 扣掉报销算净花销，占家底几成就是几十分；满一年移出
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3000}}
          - {on: 2024-04-01, medical.refund: {person: 张三, payer: relief, amount: 1000}}
        expect: {2024-02-29: off, 2024-03-01: 15,
          2024-04-01: {points: 10, message: 近12个月看病自家花了2000元（报销已扣除，确诊大病的算上误工）},
          2025-03-01: off}
      - name: 全报销了就没有花销；确诊大病加三成年收入
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3000}}
          - {on: 2024-04-01, medical.refund: {person: 张三, payer: relief, amount: 3000}}
          - {on: 2024-05-01, health.severe: {person: 张三, illness: cancer}}
        expect: {2024-04-01: off, 2024-05-01: 30}
      - name: 没登记收入、没估过积蓄的，按家里的劳动力估算家底
        household: {kind: none}
        members: {张三: {birth: 1980-05-01}, 李四: {birth: 1950-05-01}}
        # 家底 21000×(0.25+0.6)=17850
        events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3570}}]
        expect: {2024-03-01: 20}

  - rule: school_cost
    label: 上学花销
    source: 民发〔2024〕57号的刚性支出口径；和家底比是自拟的
    category: school
    tags: [cost]
    sms: 上学花销大
    when: school_cost > 0
    score: 100 * (school_cost / means)
    unknown: "false"
    message: >-
      近12个月学费比平常年份多出{{new_fees > 0 ? about(school_cost) : string(school_cost)
      + "元"}}（资助已扣除，升学没报学费的是估算）
    tests:
      - name: 只算超出平常一年的部分，资助到账就减掉
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-02-20, edu.fee: {person: 小红, self_paid: 1500}}
          - {on: 2024-09-01, edu.fee: {person: 小红, self_paid: 4000}}
          - {on: 2024-10-01, edu.aid: {person: 小红, amount: 4000}}
        expect: {2024-02-20: off, 2024-09-01: 20, 2024-10-01: off}
      - name: 升了学没报学费的，先按估的算；报来的学费不另加，比估的多才按报的算
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-08-20, edu.enrolled: {person: 小明, stage: primary}}
          - {on: 2024-09-01, edu.enrolled: {person: 小红, stage: college}}
          - {on: 2024-09-10, edu.fee: {person: 小红, self_paid: 6000}}
          - {on: 2025-03-01, edu.fee: {person: 小红, self_paid: 7500}}
        expect: {2024-08-20: off, 2024-09-01: 52.5, 2024-09-10: 52.5, 2025-03-01: 60}

  - rule: harm_cost
    label: 受灾损失
    source: 监测范围里的收入大幅缩减；折算成多少钱是自拟的
    category: disaster
    tags: [cost]
    sms: 受灾损失大
    when: harm_cost > 0
    score: 100 * (harm_cost / means)
    unknown: "false"
    message: "近12个月受灾损失{{about(harm_cost)}}（产业损失算七成，有赔付的已扣除）"
    tests:
      - name: 灾损全算，产业损失算七成，赔付抵掉损失
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-06-01, disaster.loss: {kind: hail, loss: 1000}}
          - {on: 2024-06-05, farm.loss: {amount: 2000}}
          - {on: 2024-07-01, insurance.paid: {amount: 2400}}
        expect: {2024-05-31: off, 2024-06-01: 5, 2024-06-05: 12, 2024-07-01: off}
      - name: 火灾没报损失金额的，先不算钱
        household: {kind: none, income_12m: 40000, cushion: 1}
        events: [{on: 2024-06-01, accident.fire: {}}, {on: 2024-06-03, accident.fire: {loss: 1000}}]
        expect: {2024-06-01: off, 2024-06-03: 5}

  - rule: work_cost
    label: 务工减收
    source: 监测范围里的收入大幅缩减；折算成多少钱是自拟的
    category: work
    tags: [cost]
    sms: 没了工作
    when: work_cost > 0
    score: 100 * (work_cost / means)
    unknown: "false"
    message: "有人没了工作，少挣{{about(work_cost)}}"
    tests:
      - name: 越久没找到算得越多，找到工作当天清零，别人上岗不算
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-01-01, work.lost: {person: 张三, reason: cut}}
          - {on: 2024-03-10, work.hired: {person: 李四}}
          - {on: 2024-05-10, work.hired: {person: 张三}}
        expect: {2024-01-01: 25, 2024-03-30: 25, 2024-03-31: 50, 2024-05-10: off}
      - name: 报了月工资的，一期算三个月的工资；没报的、写0的照估的算
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-01-01, work.lost: {person: 张三, reason: cut, monthly_wage: 3000}}
          - {on: 2024-02-01, work.lost: {person: 李四, reason: cut, monthly_wage: 0}}
          - {on: 2024-02-10, work.hired: {person: 李四}}
        expect: {2024-01-01: 45, 2024-02-01: 70, 2024-02-10: 45, 2024-03-31: 90, 2024-06-29: 135}
      - name: 安排了公益岗，或者原来的岗位续聘了，就不算没工作
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-01-01, work.lost: {person: 张三, reason: cut}}
          - {on: 2024-01-10, work.post: {person: 张三, kind: welfare, until: 2025-01-10}}
          - {on: 2024-02-01, work.lost: {person: 李四, reason: cut}}
          - {on: 2024-02-05, work.renewed: {person: 李四}}
        expect: {2024-01-09: on, 2024-01-10: off, 2024-02-01: on, 2024-02-05: off}

  - rule: accident_cost
    label: 意外减收
    source: 监测范围里的收入大幅缩减；折算成多少钱是自拟的
    category: accident
    tags: [cost]
    sms: 家里出了意外
    when: accident_cost > 0
    score: 100 * (accident_cost / means)
    unknown: "false"
    message: "家里有人伤残或去世，少挣、多花{{about(accident_cost)}}"
    tests:
      - name: 受伤算四分之一年，致残算八成，满一年移出
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-03-01, accident.report: {person: 张三, outcome: injury}}
          - {on: 2024-04-01, crime.victim: {person: 李四, outcome: disabled}}
        expect: {2024-03-01: 25, 2024-04-01: 105, 2025-03-01: 80, 2025-04-01: off}
      - name: 谁去世都要办丧事，主要劳动力去世才算减收；残疾证注销就不算
        household: {kind: none, income_12m: 40000, cushion: 1}
        members: {张三: {birth: 1980-05-01}, 李四: {birth: 1940-05-01}, 王五: {birth: 1985-05-01}}
        events:
          - {on: 2024-03-01, person.death: {person: 李四}}
          - {on: 2024-04-01, disability.granted: {person: 王五, grade: 2}}
          - {on: 2024-05-01, disability.expired: {person: 王五}}
          - {on: 2024-06-01, person.death: {person: 张三, main_earner: true}}
        expect: {2024-02-29: off, 2024-03-01: 30, 2024-04-01: 70, 2024-05-01: 30, 2024-06-01: 140}
      - name: 事故和死亡登记说的是一个人，少挣的只算一次
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-03-01, accident.report: {person: 张三, outcome: death}}
          - {on: 2024-03-09, person.death: {person: 张三, main_earner: true}}
        expect: {2024-03-01: 80, 2024-03-09: 110}

  - rule: benefit_cost
    label: 待遇减少
    source: 监测范围里的收入大幅缩减；折算成多少钱是自拟的
    category: policy
    tags: [cost]
    sms: 待遇减少
    when: benefit_cost > 0
    score: 100 * (benefit_cost / means)
    unknown: "false"
    message: "待遇或分红停了、没发到，一年少拿{{about(benefit_cost)}}"
    tests:
      - name: 停发、没发到、分红停了，都按一年少拿多少算
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-03-01, aid.stopped: {kind: dibao}}
          - {on: 2024-04-01, aid.unpaid: {kind: care, amount: 100}}
          - {on: 2024-05-01, asset.stopped: {amount: 1000, kind: solar}}
        expect: {2024-02-29: off, 2024-03-01: 18, 2024-04-01: 24, 2024-05-01: 29, 2025-05-01: off}

  # ---- 六类合起来：花了家底的多少
  # again：有人说过扛得住的，又花了家底的百分之七，或者过了这么久，才再预警；过了几条线的，照最高的那条
  # 橙色、红色的个案还没有办结，一笔就花了这么多的，也再告诉责任人和工作队
  - rule: burden_ask
    label: 花销较大
    source: 模拟测算；头一个月核对以后按本县结果调
    category: income
    sms: 花销大
    when: has_score && total_score >= p.ask_line
    clear: total_score < p.ask_line * clear_share
    level: yellow
    ask: 2
    again: {more: p.ask_more, after: 365d}
    unknown: "false"
    message: "近12个月花销共{{about(costs)}}，是家底（{{about(means)}}）的{{int(burden)}}%{{added_is}}。\
      家底＝年收入{{income_is}}{{income}}元÷4＋积蓄{{savings_is}}{{about(savings)}}{{floor_is}}。说过扛得住的，\
      至少再花{{about(means * (p.ask_more / 100.0))}}才会再问"
    tests:
      - name: 花到家底的一成二才问，差一分不问；报销到账、降到线的八成以下就过去了
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 2399.99}}
          - {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 0.01}}
          - {on: 2024-04-01, medical.refund: {person: 张三, payer: relief, amount: 479.99}}
          - {on: 2024-04-02, medical.refund: {person: 张三, payer: relief, amount: 0.02}}
        expect:
          2024-03-01: {truth: "false", level: none}
          2024-03-02: {truth: true, level: yellow,
            message: "近12个月花销共约2400元，是家底（约2万元）的12%。家底＝年收入40000元÷4＋积蓄约1万元。\
              说过扛得住的，至少再花约1400元才会再问"}
          2024-04-01: on
          2024-04-02: off
      - name: 估算的写明是估算；没登记生日的人不算，也不碍着预警；别处多赔的钱不抵医药费
        household: {kind: none}
        members: {张三: {birth: 1950-05-01}, 李四: {}}
        events: [{on: 2024-02-01, insurance.paid: {amount: 9000}},
                 {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 1000}}]
        expect:
          2024-03-01: {message: "近12个月花销共约1000元，是家底（约4000元）的25%。\
            家底＝年收入估算3000元÷4＋积蓄估算约1800元，太少，按最低数算。说过扛得住的，至少再花约280元才会再问"}
      - name: 同样的花销，家底厚的不问
        household: {kind: none, income_12m: 40000, cushion: 3}
        events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 5000}}]
        expect: {2024-03-01: off}
      - name: 村里估的积蓄和收入对不上，最多按一年收入算
        household: {kind: none, income_12m: 24000, cushion: 4}
        events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3600}}] # 家底 6000+24000
        expect: {2024-03-01: on}

  - rule: burden_one
    label: 花销很大
    source: 模拟测算；头一个月核对以后按本县结果调
    category: income
    sms: 花销大
    when: has_score && total_score >= p.one_line * headroom
    clear: total_score < p.one_line * headroom * clear_share
    level: orange
    again: {more: p.ask_more, after: 365d}
    unknown: "false"
    message: "近12个月花销共{{about(costs)}}，是家底（{{income_is}}{{about(means)}}）的{{int(burden)}}%{{added_is}}"
    tests:
      - name: 几类花销合起来到家底的一半，橙色；差一分还是黄色
        with: [cost.yaml]
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 6000}}
          - {on: 2024-03-10, disaster.loss: {kind: hail, loss: 3999.99}}
          - {on: 2024-03-11, disaster.loss: {kind: hail, loss: 0.01}}
          - {on: 2024-04-01, insurance.paid: {amount: 3000}}
        expect: {2024-03-10: {truth: "false", level: yellow}, 2024-03-11: {truth: true, level: orange, alert: orange},
          2024-04-01: off}
      - name: 人均收入是监测线的三倍，橙色预警线抬高一倍
        household: {kind: none, members_n: 2, income_12m: 48000, cushion: 1} # 家底 22000
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 21999}}
          - {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 1}}
        expect: {2024-03-01: off, 2024-03-02: on}

  - rule: burden_monitored
    label: 监测对象花销较大
    source: 自拟：监测对象本来就有返贫风险，过了黄色预警线就入户
    category: income
    sms: 花销大
    when: has_score && total_score >= p.ask_line && hh.monitored
    clear: total_score < p.ask_line * clear_share || !hh.monitored.orValue(false)
    level: orange
    blocks_exit: false # 消除风险以后这一条就不成立，所以不拦着消除
    again: {more: p.ask_more, after: 365d}
    unknown: "false"
    message: "是监测对象，近12个月花销共{{about(costs)}}"
    tests:
      - name: 监测对象过了黄色预警线就是橙色，小账单不预警；不再监测就不算
        household: {kind: unstable, monitored: true, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 2399}}
          - {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 1}}
          - {on: 2024-10-01, household: {monitored: false}}
        expect: {2024-03-01: off, 2024-03-02: {truth: true, level: orange, alert: orange}, 2024-10-01: off}
      - name: 报销到账，降到黄色预警线的八成以下才过去
        household: {kind: unstable, monitored: true, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 2400}}
          - {on: 2024-04-01, medical.refund: {person: 张三, payer: relief, amount: 479}}
          - {on: 2024-04-02, medical.refund: {person: 张三, payer: relief, amount: 2}}
        expect: {2024-03-01: on, 2024-04-01: on, 2024-04-02: off}

  - rule: burden_below_line
    label: 收入减花销低于监测线
    source: 模拟测算：只用登记的收入；连估算的也用，要多跑不少，找到的并不多
    category: income
    sms: 花销大
    let: {remaining: (income_known - costs - wages_ahead) / heads}
    when: has_score && total_score >= p.ask_line && remaining < p.income_line
    clear: total_score < p.ask_line * clear_share || !known(remaining) || remaining >= p.income_line
    level: orange
    again: {more: p.ask_more, after: 365d}
    unknown: "false"
    message: >-
      登记的收入减去花销{{wages_ahead > 0 ? "和没了的全年工资" : ""}}，人均{{remaining < 0 ? "不到0元"
      : about(remaining, p.income_line)}}，低于监测线{{p.income_line}}元
    tests:
      - name: 剩下的正好到线还是黄色，再少就是橙色；报销到账就过去
        household: {kind: out, members_n: 4, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 8000}}
          - {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 4}}
          - {on: 2024-04-01, medical.refund: {person: 张三, payer: relief, amount: 3000}}
        expect: {2024-03-01: off, 2024-03-02: {truth: true, level: orange, alert: orange}, 2024-04-01: off}
      - name: 花销比收入还多
        household: {kind: out, members_n: 4, income_12m: 40000, cushion: 1}
        events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 50000}}]
        expect: {2024-03-01: {message: 登记的收入减去花销，人均不到0元，低于监测线8000元}}
      - name: 本来就低于线的，小账单不预警，没了工作就预警
        household: {kind: out, members_n: 4, income_12m: 24000, cushion: 1}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: outpatient, self_paid: 300}}
          - {on: 2024-04-01, work.lost: {person: 张三, reason: cut}}
        expect: {2024-03-01: off, 2024-04-01: on}
      - name: 没了这份工资，剩下的收入低于线，当天就是橙色；剩下的还够的不是
        household: {kind: none, members_n: 3, income_12m: 60000, cushion: 3}
        events:
          - {on: 2024-03-01, work.lost: {person: 张三, reason: cut, monthly_wage: 3000}}
          - {on: 2024-03-10, work.hired: {person: 张三}}
          - {on: 2024-04-01, work.lost: {person: 李四, reason: closed, monthly_wage: 3500}}
        expect:
          2024-03-01: off
          2024-04-01: {level: orange, message: 登记的收入减去花销和没了的全年工资，人均约6000元，低于监测线8000元}
      - name: 没登记收入的不算
        household: {kind: none, members_n: 4}
        events: [{on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 1000}}]
        expect: {2024-03-01: off}

  - rule: burden_go
    label: 花销远超家底，直接入户
    source: 模拟测算；头一个月核对以后按本县结果调
    category: income
    sms: 花销大
    when: has_score && total_score >= p.go_line * headroom
    clear: total_score < p.go_line * headroom * clear_share
    level: red
    again: {more: p.go_more, after: 365d}
    unknown: "false"
    message: "近12个月花销共{{about(costs)}}，是家底（{{income_is}}{{about(means)}}）的{{int(burden)}}%{{added_is}}"
    tests:
      - name: 花到家底的两倍，不问，直接入户；大病保险报销后过去
        with: [cost.yaml]
        household: {kind: none, income_12m: 40000, cushion: 1}
        events:
          - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 39999.99}}
          - {on: 2024-03-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 0.01}}
          - {on: 2024-04-01, medical.refund: {person: 张三, payer: serious, amount: 9000}}
        expect: {2024-03-01: {truth: "false", level: orange}, 2024-03-02: {truth: true, level: red, alert: red},
          2024-04-01: off}
