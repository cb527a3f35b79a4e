# Tests of the conditions of single benefits.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 40户人家该享受什么。照《社会救助法》第十六至二十七条的条件写成，写的时候没有看规则。
# 第一次对照，35户一致；第8、9、17、24、26户改了预期，理由写在各户前面。
# 同一户的情况逐日改一项，看线的两边；一户看几项政策的，编号相同。
# 下面的数字只为测试，不是哪个县的标准；县里改参数不影响测试。改了政策的条件，这里的预期也要跟着改。
test_params: {dibao_line: 6000, margin_ratio: 1.5, average_income: 20000, rigid_share: 0.6, medical_aid_line: 3000,
  pension_age: 60, living_ratio: 1.0, dibao_deduction: 1.0, single_grade: 3, tests_own_income: 1, basic_pension: 1200,
  income_line: 8700, beyond_aid: 4.5}

tests:
  # ---- 特困：老年人、未成年人、残疾人，无劳动能力，无生活来源，无人供养
  - name: 第1户 孤寡老人，后来上了名单
    rule: tekun
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 1800, labor_n: 0, assets_ok: true,
      able_supporter: false}
    members: {张三: {birth: 1950-03-01, labor: false, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: tekun.listed}}
      - {on: 2026-08-02, tekun.listed: {person: 张三}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: receives}}
  - name: 第2户 不知道有没有人赡养；问明儿子养得起
    rule: tekun
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 1800, labor_n: 0, assets_ok: true}
    members: {张三: {birth: 1950-03-01, labor: false, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: tekun.listed}}
      - {on: 2026-08-02, household: {able_supporter: true}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: none}}
  - name: 第3户 无人抚养的十岁孩子
    rule: tekun
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 0, labor_n: 0, assets_ok: true,
      able_supporter: false}
    members: {张三: {birth: 2016-03-01, labor: false, certified: false}}
    events: [{on: 2026-08-01, list.whole: {list: tekun.listed}}]
    expect: {2026-08-01: {claim: gap}}
  - name: 第4户 独居的重度残疾人，收入差一分到低保标准；正好到标准
    rule: tekun
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 5999.99, labor_n: 0,
      assets_ok: true, able_supporter: false}
    members: {张三: {birth: 1985-03-01, labor: false, certified: true, disabled: 1}}
    events:
      - {on: 2026-08-01, list.whole: {list: tekun.listed}}
      - {on: 2026-08-02, household: {income_12m: 6000}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}
  - name: 第5户 没有劳动能力，也没有残疾，第二天满60岁
    rule: tekun
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 1000, labor_n: 0, assets_ok: true,
      able_supporter: false}
    members: {张三: {birth: 1966-08-02, labor: false, health: chronic, certified: false}}
    events: [{on: 2026-08-01, list.whole: {list: tekun.listed}}]
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}}
  - name: 第6户 没有收入的壮劳力
    rule: tekun
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 0, labor_n: 1, assets_ok: true,
      able_supporter: false}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events: [{on: 2026-08-01, list.whole: {list: tekun.listed}}]
    expect: {2026-08-01: {claim: none}}

  # ---- 低保：人均收入低于标准，财产符合规定
  - name: 第7户 两口人，人均差一分到标准；正好到标准
    rule: dibao
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 11999.98, labor_n: 1, assets_ok: true}
    members:
      张三: {birth: 1985-03-01, labor: true, health: well, certified: false}
      李四: {birth: 1950-03-01, labor: false, certified: false}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-02, household: {income_12m: 12000}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}
  # 原先预期 unknown。一般农户大多没有登记收入，都问就成了全县普查，所以有困难的迹象才问。
  # 代价：没有任何迹象、收入又没登记的困难户，这里找不到
  - name: 第8户 收入不详；自己申报了困难；问明没有收入
    rule: dibao
    household: {kind: none, monitored: false, dibao: false, members_n: 1, labor_n: 1, assets_ok: true}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-02, self.report: {kind: other}}
      - {on: 2026-08-03, household: {income_12m: 0}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: unknown}, 2026-08-03: {claim: gap}}
  # 原先预期 unknown。财产是申请以后由民政核对的，不该挡住申请：照样提示，注明还没有核对；有车、有房等才先问
  - name: 第9户 收入低，财产不详；查到有车；核对后超出规定
    rule: dibao
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 3000, labor_n: 1}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-02, household: {car: true}}
      - {on: 2026-08-03, household: {assets_ok: false}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: unknown}, 2026-08-03: {claim: none}}
  - name: 第10户 民政没有报名单；报全了没有他；后来有了
    rule: dibao
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 3000, labor_n: 1, assets_ok: true}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events:
      - {on: 2026-08-02, list.whole: {list: dibao.listed}}
      - {on: 2026-08-03, dibao.listed: {person: 张三}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: receives}}
  - name: 第11户 经营亏损，收入是负数
    rule: dibao
    household:
      {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: -5000, labor_n: 1, assets_ok: true}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events: [{on: 2026-08-01, list.whole: {list: dibao.listed}}]
    expect: {2026-08-01: {claim: gap}}
  # 后来改了：不能劳动的重度残疾人只看本人的收入（黑民规〔2023〕1号），所以这里让他有一份工作
  - name: 第12户 边缘家庭的重度残疾人可单独纳入；收入到边缘线就不行
    rule: dibao
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 16000, labor_n: 1, assets_ok: true}
    members:
      张三: {birth: 1985-03-01, job: local, certified: true, disabled: 2}
      李四: {birth: 1985-03-01, labor: true, health: well, certified: false}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-02, household: {income_12m: 18000}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}
  - name: 第13户 边缘家庭，有人确诊大病以后可单独纳入
    rule: dibao
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 16000, labor_n: 1, assets_ok: true}
    members:
      张三: {birth: 1985-03-01, labor: true, health: well, certified: false}
      李四: {birth: 1950-03-01, labor: false, certified: false}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-02, health.severe: {person: 李四, illness: cancer}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}}
  - name: 第14户 已经特困供养的，不再提低保
    rule: dibao
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 1800, labor_n: 0, assets_ok: true,
      able_supporter: false}
    members: {张三: {birth: 1950-03-01, labor: false, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-01, tekun.listed: {person: 张三}}
    expect: {2026-08-01: {claim: none}}

  # ---- 低保边缘家庭：够不上低保，人均收入低于标准的1.5倍，财产符合规定
  - name: 第15户 正好到低保标准；少一分就该办低保
    rule: dibao_margin
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 6000, labor_n: 1, assets_ok: true}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: margin.listed}}
      - {on: 2026-08-02, household: {income_12m: 5999.99}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}
  - name: 第16户 人均差一分到边缘线；正好到线
    rule: dibao_margin
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 17999.98, labor_n: 1, assets_ok: true}
    members:
      张三: {birth: 1985-03-01, labor: true, health: well, certified: false}
      李四: {birth: 1950-03-01, labor: false, certified: false}
    events:
      - {on: 2026-08-01, list.whole: {list: margin.listed}}
      - {on: 2026-08-02, household: {income_12m: 18000}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}
  # 原先预期 unknown。理由同第9户
  - name: 第17户 财产不详；查到城里有房；核对后超出规定
    rule: dibao_margin
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 7000, labor_n: 1}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: margin.listed}}
      - {on: 2026-08-02, household: {town_house: true}}
      - {on: 2026-08-03, household: {assets_ok: false}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: unknown}, 2026-08-03: {claim: none}}
  - name: 第18户 已经是低保户
    rule: dibao_margin
    household: {kind: none, monitored: false, dibao: true, members_n: 1, income_12m: 7000, labor_n: 1, assets_ok: true}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: margin.listed}}
      - {on: 2026-08-01, dibao.listed: {person: 张三}}
    expect: {2026-08-01: {claim: none}}

  # ---- 刚性支出困难家庭：人均收入低于上年平均，刚性支出超过收入的六成，财产符合规定
  # 后来改了：生活支出按低保标准计入（民发〔2024〕57号），第19、21、22户的金额跟着改到新的线上
  - name: 第19户 医药费连生活支出正好六成；再多一元
    rule: rigid_expense
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 30000, labor_n: 1, assets_ok: true}
    members:
      张三: {birth: 1985-03-01, labor: true, health: well, certified: false}
      李四: {birth: 1950-03-01, labor: false, certified: false}
    events:
      - {on: 2026-08-01, list.whole: {list: expense.listed}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 6000}}
      - {on: 2026-08-02, medical.bill: {person: 张三, kind: inpatient, self_paid: 1}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}}
  - name: 第20户 收入差一分到平均；正好到平均
    rule: rigid_expense
    household:
      {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 19999.99, labor_n: 1, assets_ok: true}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: expense.listed}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 15000}}
      - {on: 2026-08-02, household: {income_12m: 20000}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}
  - name: 第21户 事后报销的要扣掉
    rule: rigid_expense
    household:
      {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 15000, labor_n: 1, assets_ok: true}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: expense.listed}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 12000}}
      - {on: 2026-08-02, medical.refund: {person: 张三, payer: serious, amount: 9000}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}
  - name: 第22户 医药费、学费、记账的支出加起来才够；资助要扣掉
    rule: rigid_expense
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 30000, labor_n: 1, assets_ok: true}
    members:
      张三: {birth: 1985-03-01, labor: true, health: well, certified: false}
      李四: {birth: 2006-03-01, student: college}
    events:
      - {on: 2026-08-01, list.whole: {list: expense.listed}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 2000}}
      - {on: 2026-08-01, edu.fee: {person: 李四, self_paid: 3000}}
      - {on: 2026-08-01, spend.record: {kind: rigid, amount: 2000}}
      - {on: 2026-08-02, edu.aid: {person: 李四, amount: 2000}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}
  - name: 第23户 灾损和少挣的工钱不是刚性支出
    rule: rigid_expense
    household:
      {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 15000, labor_n: 1, assets_ok: true}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: expense.listed}}
      - {on: 2026-08-01, disaster.loss: {kind: flood, loss: 30000}}
      - {on: 2026-08-01, work.lost: {person: 张三, reason: cut}}
    expect: {2026-08-01: {claim: none}}
  # 问明收入那天，原先预期 unknown。理由同第9户
  - name: 第24户 花费很大；问明收入；查到有生意；财产符合规定
    rule: rigid_expense
    household: {kind: none, monitored: false, dibao: false, members_n: 1, labor_n: 1}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: expense.listed}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 30000}}
      - {on: 2026-08-02, household: {income_12m: 15000}}
      - {on: 2026-08-03, household: {business: true}}
      - {on: 2026-08-04, household: {assets_ok: true}}
    expect:
      {2026-08-01: {claim: unknown}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: unknown}, 2026-08-04: {claim: gap}}
  - name: 第25户 医药费满一年就不再算
    rule: rigid_expense
    household:
      {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 15000, labor_n: 1, assets_ok: true}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events:
      - {on: 2025-08-02, medical.bill: {person: 张三, kind: inpatient, self_paid: 12000}}
      - {on: 2026-08-01, list.whole: {list: expense.listed}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}

  # ---- 认定以后的专项救助：住房、医疗、参保、教育
  # 原先预期 unknown。住房安不安全由 standing_house 去问（见下一条），知道是危房才提改造，免得问两遍
  - name: 第26户 低保户的住房没有鉴定过；B级；C级；列入改造
    rule: house_rebuild
    household: {kind: none, monitored: false, dibao: true, members_n: 1, income_12m: 4000, house_lived: true}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: rebuild.listed}}
      - {on: 2026-08-01, dibao.listed: {person: 张三}}
      - {on: 2026-08-02, house.inspect: {grade: B}}
      - {on: 2026-08-03, house.inspect: {grade: C}}
      - {on: 2026-08-04, rebuild.listed: {person: 张三}}
    expect:
      {2026-08-01: {claim: none}, 2026-08-02: {claim: none}, 2026-08-03: {claim: gap}, 2026-08-04: {claim: receives}}
  - name: 第26户 没有鉴定过的住房，要有人去问
    rule: standing_house
    household: {kind: none, monitored: false, dibao: true, members_n: 1, income_12m: 4000, house_lived: true}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    expect: {2026-08-01: {claim: unknown}}
  - name: 第27户 刚性支出困难家庭住D级危房
    rule: house_rebuild
    household:
      {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 15000, house_lived: true, house_grade: D}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: rebuild.listed}}
      - {on: 2026-08-01, expense.listed: {person: 张三}}
    expect: {2026-08-01: {claim: gap}}
  - name: 第28户 边缘家庭自付差一分到起付线；超过一分；得到救助
    rule: medical_aid
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 8000, assets_ok: true}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false, insured: paid}}
    events:
      - {on: 2026-08-01, margin.listed: {person: 张三}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 2999.99, relief: 0}}
      - {on: 2026-08-02, medical.bill: {person: 张三, kind: inpatient, self_paid: 0.02, relief: 0}}
      - {on: 2026-08-03, medical.refund: {person: 张三, payer: relief, amount: 1000}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: receives}}
  - name: 第29户 低保户出院结算时已经救助
    rule: medical_aid
    household: {kind: none, monitored: false, dibao: true, members_n: 1, income_12m: 4000, assets_ok: true}
    members: {张三: {birth: 1985-03-01, labor: true, health: well, certified: false, insured: paid}}
    events:
      - {on: 2026-08-01, dibao.listed: {person: 张三}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 5000, relief: 6000}}
    expect: {2026-08-01: {claim: receives}}
  - name: 第30户 特困人员没有得到参保资助；后来有了
    rule: premium_aid
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 1800, labor_n: 0, assets_ok: true,
      able_supporter: false}
    members: {张三: {birth: 1950-03-01, labor: false, certified: false, insured: paid, other_insurance: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: premium.listed}}
      - {on: 2026-08-01, tekun.listed: {person: 张三}}
      - {on: 2026-08-02, premium.listed: {person: 张三}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: receives}}
  - name: 第31户 边缘家庭不资助参保；纳入低保以后才资助
    rule: premium_aid
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 8000, assets_ok: true}
    members:
      {张三: {birth: 1985-03-01, labor: true, health: well, certified: false, insured: paid, other_insurance: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: premium.listed}}
      - {on: 2026-08-01, list.whole: {list: tekun.listed}}
      - {on: 2026-08-01, margin.listed: {person: 张三}}
      - {on: 2026-08-02, aid.granted: {kind: dibao}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}}
  - name: 第32户 低保户两个学生，只资助了一个；后来都有了
    rule: student_aid
    household: {kind: none, monitored: false, dibao: true, members_n: 3, income_12m: 12000, assets_ok: true}
    members:
      张三: {birth: 1985-03-01, labor: true, health: well, certified: false, student: none}
      李四: {birth: 2009-03-01, student: senior}
      小红: {birth: 2016-03-01, student: primary}
    events:
      - {on: 2026-08-01, list.whole: {list: grant.listed}}
      - {on: 2026-08-01, dibao.listed: {person: 张三}}
      - {on: 2026-08-01, grant.listed: {person: 李四}}
      - {on: 2026-08-02, grant.listed: {person: 小红}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: receives}}
  - name: 第33户 边缘家庭的孩子，不知道在不在学；在读高中；不读了
    rule: student_aid
    household: {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 16000, assets_ok: true}
    members:
      张三: {birth: 1985-03-01, labor: true, health: well, certified: false, student: none}
      李四: {birth: 2009-03-01}
    events:
      - {on: 2026-08-01, list.whole: {list: grant.listed}}
      - {on: 2026-08-01, margin.listed: {person: 张三}}
      - {on: 2026-08-02, members: {李四: {student: senior}}}
      - {on: 2026-08-03, members: {李四: {student: none}}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none}}

  # ---- 残疾人两项补贴、养老金
  - name: 第34户 低保户的四级残疾人；后来上了名单
    rule: living_subsidy
    household: {kind: none, monitored: false, dibao: true, members_n: 1, income_12m: 4000, assets_ok: true}
    members: {张三: {birth: 1985-03-01, labor: false, certified: true, disabled: 4}}
    events:
      - {on: 2026-08-01, list.whole: {list: living.listed}}
      - {on: 2026-08-01, dibao.listed: {person: 张三}}
      - {on: 2026-08-02, living.listed: {person: 张三}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: receives}}
  - name: 第35户 低保户有人残疾，不知道有没有证；问明没有
    rule: living_subsidy
    household: {kind: none, monitored: false, dibao: true, members_n: 1, income_12m: 4000, assets_ok: true}
    members: {张三: {birth: 1985-03-01, health: disabled}}
    events:
      - {on: 2026-08-01, list.whole: {list: living.listed}}
      - {on: 2026-08-01, dibao.listed: {person: 张三}}
      - {on: 2026-08-02, members: {张三: {certified: false}}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: none}}
  - name: 第36户 有残疾证，等级不详；三级；二级
    rule: nursing_subsidy
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 15000, assets_ok: true}
    members: {张三: {birth: 1985-03-01, certified: true}}
    events:
      - {on: 2026-08-01, list.whole: {list: nursing.listed}}
      - {on: 2026-08-02, members: {张三: {disabled: 3}}}
      - {on: 2026-08-03, members: {张三: {disabled: 2}}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: none}, 2026-08-03: {claim: gap}}
  - name: 第37户 第二天满60岁；后来领上了
    rule: pension
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 15000, assets_ok: true}
    members: {张三: {birth: 1966-08-02, pension: false}}
    events:
      - {on: 2026-08-01, list.whole: {list: pension.listed}}
      - {on: 2026-08-03, pension.listed: {person: 张三}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: receives}}
  - name: 第38户 老两口一个在领，另一个出生日期不详；问明76岁
    rule: pension
    household: {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 15000, assets_ok: true}
    members:
      张三: {birth: 1950-03-01, labor: false, certified: false}
      李四: {labor: false}
    events:
      - {on: 2026-08-01, list.whole: {list: pension.listed}}
      - {on: 2026-08-01, pension.listed: {person: 张三}}
      - {on: 2026-08-02, members: {李四: {birth: 1950-05-01}}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: gap}}

  # ---- 宽裕的人家：看收入的政策一项也不提，连“待核实”也不提；不看收入的照样有
  - name: 第39户 人均十万，有病残、学生和危房，各部门都没有报名单：不提特困
    rule: tekun
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 200000, house_lived: true, house_grade: C}
    members:
      张三: {birth: 1950-03-01, labor: false, disabled: 1}
      李四: {birth: 2009-03-01, student: senior}
    events: [{on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 30000}}]
    expect: {2026-08-01: {claim: none}}
  - name: 第39户 人均十万，有病残、学生和危房，各部门都没有报名单：不提低保
    rule: dibao
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 200000, house_lived: true, house_grade: C}
    members:
      张三: {birth: 1950-03-01, labor: false, disabled: 1}
      李四: {birth: 2009-03-01, student: senior}
    events: [{on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 30000}}]
    expect: {2026-08-01: {claim: none}}
  - name: 第39户 人均十万，有病残、学生和危房，各部门都没有报名单：不提低保边缘
    rule: dibao_margin
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 200000, house_lived: true, house_grade: C}
    members:
      张三: {birth: 1950-03-01, labor: false, disabled: 1}
      李四: {birth: 2009-03-01, student: senior}
    events: [{on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 30000}}]
    expect: {2026-08-01: {claim: none}}
  - name: 第39户 人均十万，有病残、学生和危房，各部门都没有报名单：不提刚性支出困难
    rule: rigid_expense
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 200000, house_lived: true, house_grade: C}
    members:
      张三: {birth: 1950-03-01, labor: false, disabled: 1}
      李四: {birth: 2009-03-01, student: senior}
    events: [{on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 30000}}]
    expect: {2026-08-01: {claim: none}}
  - name: 第39户 人均十万，有病残、学生和危房，各部门都没有报名单：不提危房改造
    rule: house_rebuild
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 200000, house_lived: true, house_grade: C}
    members:
      张三: {birth: 1950-03-01, labor: false, disabled: 1}
      李四: {birth: 2009-03-01, student: senior}
    events: [{on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 30000}}]
    expect: {2026-08-01: {claim: none}}
  - name: 第39户 人均十万，有病残、学生和危房，各部门都没有报名单：不提医疗救助
    rule: medical_aid
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 200000, house_lived: true, house_grade: C}
    members:
      张三: {birth: 1950-03-01, labor: false, disabled: 1}
      李四: {birth: 2009-03-01, student: senior}
    events: [{on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 30000}}]
    expect: {2026-08-01: {claim: none}}
  - name: 第39户 人均十万，有病残、学生和危房，各部门都没有报名单：不提生活补贴
    rule: living_subsidy
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 200000, house_lived: true, house_grade: C}
    members:
      张三: {birth: 1950-03-01, labor: false, disabled: 1}
      李四: {birth: 2009-03-01, student: senior}
    events: [{on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 30000}}]
    expect: {2026-08-01: {claim: none}}
  - name: 第39户 人均十万，有病残、学生和危房，各部门都没有报名单：不提资助参保
    rule: premium_aid
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 200000, house_lived: true, house_grade: C}
    members:
      张三: {birth: 1950-03-01, labor: false, disabled: 1}
      李四: {birth: 2009-03-01, student: senior}
    events: [{on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 30000}}]
    expect: {2026-08-01: {claim: none}}
  - name: 第39户 人均十万，有病残、学生和危房，各部门都没有报名单：不提学生资助
    rule: student_aid
    household:
      {kind: none, monitored: false, dibao: false, members_n: 2, income_12m: 200000, house_lived: true, house_grade: C}
    members:
      张三: {birth: 1950-03-01, labor: false, disabled: 1}
      李四: {birth: 2009-03-01, student: senior}
    events: [{on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 30000}}]
    expect: {2026-08-01: {claim: none}}
  - name: 人均十万，遇到大病、灾损和失业：不提临时救助
    rule: temporary_relief
    household: {kind: out, members_n: 2, income_12m: 200000}
    members: {张三: {birth: 1980-03-01, labor: true}, 李四: {birth: 1982-03-01, labor: true}}
    events:
      - {on: 2026-08-01, health.severe: {person: 张三, illness: cancer}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 130000}}
      - {on: 2026-08-01, disaster.loss: {kind: hail, loss: 20000}}
      - {on: 2026-08-01, work.lost: {person: 李四, reason: cut}}
    expect: {2026-08-01: {claim: none}}
  - name: 人均十万，遇到大病、灾损和失业：不提受灾人员救助
    rule: disaster_relief
    household: {kind: out, members_n: 2, income_12m: 200000}
    members: {张三: {birth: 1980-03-01, labor: true}, 李四: {birth: 1982-03-01, labor: true}}
    events:
      - {on: 2026-08-01, health.severe: {person: 张三, illness: cancer}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 130000}}
      - {on: 2026-08-01, disaster.loss: {kind: hail, loss: 20000}}
      - {on: 2026-08-01, work.lost: {person: 李四, reason: cut}}
    expect: {2026-08-01: {claim: none}}
  - name: 人均十万，遇到大病、灾损和失业：不提就业救助
    rule: job_aid
    household: {kind: out, members_n: 2, income_12m: 200000}
    members: {张三: {birth: 1980-03-01, labor: true}, 李四: {birth: 1982-03-01, labor: true}}
    events:
      - {on: 2026-08-01, health.severe: {person: 张三, illness: cancer}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 130000}}
      - {on: 2026-08-01, disaster.loss: {kind: hail, loss: 20000}}
      - {on: 2026-08-01, work.lost: {person: 李四, reason: cut}}
    expect: {2026-08-01: {claim: none}}
  - name: 第40户 有车有房的重度残疾老人，照样该领护理补贴
    rule: nursing_subsidy
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 100000, car: true,
      town_house: true, assets_ok: false}
    members: {张三: {birth: 1950-03-01, disabled: 1, pension: false}}
    events: [{on: 2026-08-01, list.whole: {list: nursing.listed}}]
    expect: {2026-08-01: {claim: gap}}
  - name: 第40户 有车有房的重度残疾老人，照样该领养老金
    rule: pension
    household: {kind: none, monitored: false, dibao: false, members_n: 1, income_12m: 100000, car: true,
      town_house: true, assets_ok: false}
    members: {张三: {birth: 1950-03-01, disabled: 1, pension: false}}
    events: [{on: 2026-08-01, list.whole: {list: pension.listed}}]
    expect: {2026-08-01: {claim: gap}}
