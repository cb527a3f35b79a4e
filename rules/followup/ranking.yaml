# Income per head, the ranking by it, and the rules about low or unknown incomes.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 收入排队：主要按人均收入排先后，减去刚性支出和监测线比，找没有大花销、悄悄沉下去的户。
# 除了脱贫户（former_below_line），只列入每周短信，不立案。
# 看一个村：shouwang income list --area 村的编码。页面按名字找这里的参数、算式和规则，名字不要改。
# 写测试时的数字；县里改参数不影响测试
test_params: {elder_age: 65, income_line: 8300, income_visit_days: 365}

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
  income_near: {label: 不到监测线的几倍算接近, unit: 倍, value: 1.2, min: 1.0, max: 3.0, group: 收入排队,
    source: 自拟：登记的收入有出入，略高于线的也去看看}
  income_week: {label: 每村每周按收入排队最多走访几户, unit: 户, value: 3, min: 0, max: 20, group: 收入排队,
    source: 自拟：工作队顺路看得过来；写0就不列入“本周顺路去看看”}
  income_visit_days: {label: 走访过的多少天内不再按收入列入, unit: 天, value: 365, min: 30, max: 1095, group: 收入排队,
    source: 自拟：没有变化的一年看一次，不重复入户}
  income_loss_weight: {label: 排先后时支出和损失按几倍扣, unit: 倍, value: 0.25, min: 0.0, max: 1.0, group: 收入排队,
    source: 自拟，参考了国外的住户调查：花得起钱的不一定最困难，全扣会把收入低的户挤到后面}
  income_fall: {label: 人均收入减刚性支出少了多少算明显下降, unit: "%", value: 20, min: 5, max: 100, group: 收入排队,
    source: 模拟测算：小的起落不值得跑一趟}
  beyond_aid: {label: 人均收入超过监测线几倍就不提示救助, unit: 倍, value: 4.5, min: 1.0, max: 100.0, group: 救助标准,
    source: 自拟：收入这么高的，申请了也难获批准；已认定的救助对象照样提示}

macros:
  # 一个收入是几个人的，就除以几个人：此后有人去世、迁出，人均不跟着涨，等报来新的收入再按剩下的人算
  heads: math.greatest(1, hh.members_n.orValue(members.size()) + left_since_income)
  # 收入只认登记的、核定的，哪个新用哪个。都没有就是不详，不估
  income_known: hh.income_12m

  # 刚性支出只算近12个月有记录的：看病、上学自付的，走访记下的别的必要支出。
  # 页面、表格、低不低于监测线和消除风险用这个数。
  # 吃住不减：监测线就是留给吃住的。认定刚性支出困难家庭要另加生活支出，见 benefits.yaml
  rigid_medical: >-
    math.greatest(0, medical.bill.within(days(365)).sum(self_paid) - medical.refund.within(days(365)).sum(amount))
  rigid_school: >-
    math.greatest(0, edu.fee.within(days(365)).sum(self_paid) - edu.aid.within(days(365)).sum(amount))
  rigid_recorded: spend.record.within(days(365)).where(kind == "rigid").sum(amount).orValue(0)
  rigid: rigid_medical + rigid_school + rigid_recorded
  net_income: (income_known - rigid) / heads
  lacks_income: net_income < p.income_line

  # 排队用估算的数：base.yaml 的全部花销（含损失和少挣的），加上走访时记下的、部门没有报的刚性支出
  losses: costs + rigid_recorded
  # 只用来排先后，不显示，也不和监测线比
  left: (income_known - losses * p.income_loss_weight) / heads

  # 不算低保金、养老金、补贴还剩多少：帮扶一停谁会掉下去。没登记转移性收入的，只扣得了民政发放的救助；那也没有，就是不详
  year_aid_paid: aid.paid.within(days(365))
  transfers: "year_aid_paid.count() == 0 ? hh.transfers_12m : hh.transfers_12m.orValue(year_aid_paid.sum(amount))"
  transfers_is: 'known(hh.transfers_12m) ? "" : "只扣了民政发放的救助"'

  # 脱贫户分类：不算转移性收入就低于监测线的，建议继续帮扶。入户以后定了的（continued_help），照定的
  is_former: hh.kind == "out" || hh.lifted.orValue(false)
  # 没登记转移性收入的，扣掉已知的救助就低于线才说得准，否则是不详
  own_income_most: (income_known - transfers.orValue(0)) / heads
  own_income_known: (income_known - hh.transfers_12m) / heads
  still_needs_help: >-
    known(hh.continued_help) ? hh.continued_help
    : own_income_most < p.income_line || own_income_known < p.income_line

  # 已经有人管的排在后面，免得把没有人知道的户挤下去。只是名单上有、半年没有人去过的，不算有人管
  is_on_aid_list: hh.monitored.orValue(false) || hh.dibao.orValue(false)
  supported: is_on_aid_list && visit.done.within(days(180)).count() > 0
  # 收入没有明显下降的户，符合这一条才列入“本周顺路去看看”。只在接近监测线的和 income_unknown 列出的户里挑
  # 收入不详的户很多，都去要多跑不少（模拟测算），所以只去看病花了钱的
  worth_visit_share: 0.1
  worth_visit: lacks_income.orValue(health_cost >= p.income_line * worth_visit_share) && !supported

  # 政策找人不提示这样的户
  is_beyond_aid: (income_known > p.income_line * p.beyond_aid * (hh.members_n + left_since_income)).orValue(false)

names:
  heads: 算人均收入的人数
  income_known: 登记或核定的收入
  rigid_medical: 看病自付的
  rigid_school: 上学自付的
  rigid_recorded: 走访记下的必要支出
  rigid: 刚性支出
  net_income: 人均收入减刚性支出
  losses: 估算的支出和损失
  left: 排先后用的数
  transfers: 转移性收入
  is_former: 原建档立卡脱贫户
  own_income_most: 扣掉已知救助的人均收入
  own_income_known: 扣掉转移性收入的人均收入
  still_needs_help: 还需要继续帮扶
  is_on_aid_list: 是监测对象或低保户
  supported: 已有帮扶
  worth_visit_share: 看病花销值得走访的比例
  worth_visit: 没有变化也值得走访
  is_beyond_aid: 人均收入远在救助范围以上

rules:
  # 收入不详的比不了。没有劳动力、重度残疾、只有老人的，列给工作队去问清楚
  - rule: income_unknown
    kind: task
    label: 收入不详，请问清楚
    source: 自拟：最容易悄悄沉下去的户，不能因为没登记收入就没有人看
    let:
      no_labor: "known(hh.labor_n) ? hh.labor_n == 0 : members.size() >= family_size && members.all(m, !m.labor)"
      severe: members.exists(m, m.disabled <= 2)
      only_old: members.size() >= family_size && members.all(m, years_since(m.birth) >= p.elder_age)
    when: "!known(income_known) && (no_labor || severe || only_old)"
    unknown: "false"
    storm: false # 头一天可能有几千户
    cooldown: 180d
    message: "家里没有劳动力、有重度残疾人或只有老人，收入不详。请问清全家近12个月的收入，记在走访里"
    tests:
      - name: 没有劳动力又没登记收入的列入，不发预警；填了收入就划掉
        household: {kind: none, members_n: 2, labor_n: 0}
        events: [{on: 2024-04-01, household: {income_12m: 9000}}]
        expect: {2024-03-01: {truth: true, task: true, alert: none, level: none}, 2024-04-01: {truth: "false"}}
      - name: 独居老人满65岁列入；核定了收入就划掉
        household: {kind: none, members_n: 1, labor_n: 1}
        members: {张三: {birth: 1959-03-01}}
        events: [{on: 2024-12-31, income.year: {amount: 5000}}]
        expect: {2024-02-29: off, 2024-03-01: on, 2024-12-31: {truth: "false"}}
      - name: 有二级残疾人的列入
        household: {kind: none, members_n: 3, labor_n: 2}
        members: {张三: {disabled: 2}}
        events: []
        expect: {2024-03-01: {truth: true, task: true}}
      - name: 三级残疾的不列；名册里只写了老人、家里还有别人的不列
        household: {kind: none, members_n: 3}
        members: {张三: {birth: 1950-03-01, labor: false, disabled: 3}}
        events: []
        expect: {2024-03-01: {truth: "false", task: false}}
      - name: 新评二级残疾的列入，残疾证注销就划掉
        household: {kind: none, members_n: 3, labor_n: 2}
        members: {张三: {disabled: 4}}
        events: [{on: 2024-04-01, disability.granted: {person: 张三, grade: 2}},
                 {on: 2024-06-01, disability.expired: {person: 张三}}]
        expect: {2024-03-31: off, 2024-04-01: on, 2024-06-01: off}

  # 没登记是否监测的，户类型是三类监测对象就当作还在监测
  - rule: former_below_line
    label: 脱贫户收入低于监测线
    source: 收入低于监测线的脱贫户应当核实；已有低保、特困供养或正在监测的，已经有人管
    category: income
    sms: 收入低
    let:
      is_helped: hh.monitored.orValue(hh.kind in ["unstable", "edge", "sudden"]) || is_dibao || is_all_tekun
    # 不写成 !is_helped：那样民政局没有消息时，这一条会一直等着
    when: 'is_helped ? false : (is_former || hh.kind == "unstable") && income_known / heads < p.income_line'
    level: yellow
    ask: 2
    again: {after: 365d}
    unknown: "false"
    message: "脱贫户，没有低保，也不在监测中；人均收入{{income_known / heads}}元，低于监测线{{p.income_line}}元"
    tests:
      - name: 正好到线不算，再少就是黄色；批了低保就过去
        household: {kind: out, members_n: 3, income_12m: 24900}
        events: [{on: 2024-04-01, household: {income_12m: 24897}}, {on: 2024-06-01, aid.granted: {kind: dibao}}]
        expect: {2024-03-31: off, 2024-04-01: {truth: true, level: yellow, alert: yellow}, 2024-06-01: off}
      - name: 脱贫不稳定户在监测中不算，消除风险以后算
        household: {kind: unstable, members_n: 2, income_12m: 15000}
        events: [{on: 2024-04-01, household: {monitored: true}}, {on: 2024-06-01, household: {monitored: false}}]
        expect: {2024-03-31: off, 2024-04-01: off, 2024-06-01: on}
      - name: 收入不详的不算；一般农户不算
        household: {kind: out, members_n: 2}
        events: [{on: 2024-04-01, household: {kind: none, income_12m: 5000}}]
        expect: {2024-03-31: off, 2024-04-01: off}

  # 别的农户也先问熟人再入户。会多出不少询问，所以默认不开
  - rule: income_ask
    enabled: false
    label: 收入低，先问熟人
    source: 自拟：问一句比跑一趟省事
    category: income
    sms: 收入低
    when: lacks_income && !supported && visit.done.within(days(p.income_visit_days)).count() == 0
    level: yellow
    ask: 2
    again: {after: 365d}
    unknown: "false"
    message: "人均收入减刚性支出：{{about(net_income, p.income_line)}}，低于监测线{{p.income_line}}元"
    tests:
      - name: 低于监测线的问；有人去过就不问
        household: {kind: none, members_n: 2, income_12m: 16600}
        events: [{on: 2024-04-01, household: {income_12m: 16000}}, {on: 2024-05-01, visit.done: {}}]
        expect: {2024-03-31: off, 2024-04-01: {truth: true, level: yellow}, 2024-05-01: {truth: "false"}}

  # 户的页面上“收入变化”的后两行：只认那一天前后60天内填的收入
  - rule: income_after_exit
    kind: task
    label: 消除风险后该问收入了
    sms: 该问收入了
    source: 自拟：帮扶停了以后半年、一年各问一次，才知道收入稳不稳
    let:
      asked_after: "today - hh.risk_cleared >= days(365) ? days(365) : days(183)"
      due: hh.risk_cleared + asked_after
      is_due: today >= due && today - due <= days(60)
      income_visits: visit.done.within(days(61)).where(known(income_12m))
      answered: income_visits.exists() && days(income_visits.days_since()) <= today - due
    when: known(hh.risk_cleared) && !hh.monitored.orValue(false) && is_due && !answered
    unknown: "false"
    storm: false
    cooldown: 30d
    message: "{{hh.risk_cleared}}消除风险。请问清全家近12个月的收入和其中的转移性收入，没有变也记在走访里"
    tests:
      - name: 满半年、满一年各列一次；走访时填了收入或过了60天就划掉
        household: {kind: edge, members_n: 3, monitored: false, risk_cleared: 2025-01-01}
        events: [{on: 2025-06-30, visit.done: {income_12m: 30000}}, {on: 2025-07-05, visit.done: {}},
                 {on: 2025-07-10, visit.done: {income_12m: 0}}]
        expect: {2025-07-02: off, 2025-07-03: {truth: true, task: true, alert: none}, 2025-07-09: on, 2025-07-10: off,
          2025-12-31: off, 2026-01-01: on, 2026-03-02: on, 2026-03-03: off}
      - name: 又纳入监测的不列
        household: {kind: edge, members_n: 3, monitored: true, risk_cleared: 2025-01-01}
        events: []
        expect: {2025-07-03: off}
