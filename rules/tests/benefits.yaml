# Tests of the rules in followup/benefits.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。
test_params: {dibao_line: 6000, margin_ratio: 1.5, average_income: 20000, rigid_share: 0.6, medical_aid_line: 3000,
  pension_age: 60, living_ratio: 1.0, dibao_deduction: 1.0, single_grade: 3, tests_own_income: 1, basic_pension: 1200,
  income_line: 8000, beyond_aid: 4}

tests:
  - rule: tekun
    name: 满六十岁，问清无人供养才算；收入到了标准不算
    household: {members_n: 1, income_12m: 5999.99}
    members: {张三: {birth: 1966-08-02, labor: true}}
    events:
      - {on: 2026-08-01, list.whole: {list: tekun.listed}}
      - {on: 2026-08-03, household: {able_supporter: true}}
      - {on: 2026-08-04, household: {able_supporter: false}}
      - {on: 2026-08-05, household: {income_12m: 6000}}
      - {on: 2026-08-06, tekun.listed: {person: 张三}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: unknown}, 2026-08-03: {claim: none},
      2026-08-04: {claim: gap}, 2026-08-05: {claim: none}, 2026-08-06: {claim: receives}}
  - rule: tekun
    name: 重度残疾人带着孩子的算；家里还有劳动力的不算
    household: {members_n: 2, income_12m: 2000, able_supporter: false}
    members: {张三: {birth: 1985-01-01, disabled: 1}, 小明: {birth: 2018-01-01}}
    events:
      - {on: 2026-08-01, list.whole: {list: tekun.listed}}
      - {on: 2026-08-02, household: {members_n: 3, labor_n: 1}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}
  - rule: tekun
    name: 基础养老金不计入收入；老伴上了名单，不顶另一个人的
    household: {members_n: 2, income_12m: 14399.99, able_supporter: false}
    members: {张三: {birth: 1950-01-01, pension: true}, 李四: {birth: 1952-01-01}}
    events:
      - {on: 2026-08-01, list.whole: {list: tekun.listed}}
      - {on: 2026-08-02, members: {李四: {pension: true}}}
      - {on: 2026-08-03, tekun.listed: {person: 张三}}
      - {on: 2026-08-04, aid.granted: {kind: tekun, person: 李四}}
    expect:
      {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: gap}, 2026-08-04: {claim: receives}}

  - rule: dibao
    name: 没有全量名单不说没享受；差一分到标准的算，到了不算
    household: {members_n: 3, income_12m: 17999.99}
    events:
      - {on: 2026-08-02, list.whole: {list: dibao.listed}}
      - {on: 2026-08-03, household: {income_12m: 18000}}
      - {on: 2026-08-04, dibao.listed: {}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none},
      2026-08-04: {claim: receives}}
  - rule: dibao
    name: 名册上的特困人员不提示低保；家里还有别人的照样提示
    household: {members_n: 1, income_12m: 2000}
    members: {老汉: {birth: 1948-05-01, tekun: true}}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-02, household: {members_n: 2}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}}
  - rule: dibao
    name: 有车的先问清财产
    household: {members_n: 3, income_12m: 9000, car: true}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-02, household: {assets_ok: true}}
      - {on: 2026-08-03, household: {assets_ok: false}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none}}
  - rule: dibao
    name: 只说财产超标、说不出是哪一样的，照样提示
    household: {members_n: 3, income_12m: 9000, assets_ok: false}
    events: [{on: 2026-08-01, list.whole: {list: dibao.listed}}]
    expect: {2026-08-01: {claim: gap}}
  - rule: dibao
    name: 收入不详的，有困难的迹象才问
    household: {kind: none, members_n: 3}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-02, household: {labor_n: 0}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: unknown}}
  - rule: dibao
    name: 边缘家庭里的重度残疾人可以单独申请
    household: {members_n: 2, income_12m: 17999}
    members: {张三: {disabled: 3}}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-02, members: {张三: {disabled: 2}}}
      - {on: 2026-08-03, household: {income_12m: 18000}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none}}
  - rule: dibao
    name: 扣减住院费以后低于标准的算，普通门诊不扣；病人去世了照样扣
    household: {members_n: 4, income_12m: 60000}
    members: {张三: {labor: true}, 李四: {labor: true}}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 36000}}
      - {on: 2026-08-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 500}}
      - {on: 2026-08-03, medical.bill: {person: 张三, kind: chronic, self_paid: 6001}}
      - {on: 2026-08-04, person.death: {person: 张三}}
    expect: {2026-08-02: {claim: none}, 2026-08-03: {claim: gap}, 2026-08-04: {claim: gap}}
  - rule: dibao
    name: 三级残疾，智力、精神的才可以单独申请；类别照残联的名单
    household: {members_n: 2, income_12m: 17999}
    members: {张三: {disabled: 3, disability: body}}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-02, disability.listed: {person: 张三, grade: 3, category: mental}}
      - {on: 2026-08-03, members: {张三: {disabled: 4}}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none}}
  - rule: dibao
    name: 无业的重度残疾人满十八岁，只看本人的收入；很宽裕的人家不提示
    household: {members_n: 3, income_12m: 75000, car: true}
    members: {小明: {birth: 2008-08-02, disabled: 1, job: none}}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-03, members: {小明: {own_income: 6000}}}
      - {on: 2026-08-04, members: {小明: {own_income: 5999}}}
      - {on: 2026-08-05, household: {income_12m: 96001}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none},
      2026-08-04: {claim: gap}, 2026-08-05: {claim: none}}
  - rule: dibao
    name: 名单、停发、批准，哪个新用哪个
    household: {members_n: 2, income_12m: 8000, dibao: true}
    events:
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-01, dibao.listed: {person: 张三, covered: 2}}
      - {on: 2026-08-02, aid.stopped: {kind: pension}}
      - {on: 2026-08-03, aid.stopped: {kind: dibao}}
      - {on: 2026-08-04, aid.granted: {kind: dibao}}
      - {on: 2026-08-05, aid.stopped: {kind: dibao, person: 张三}}
      - {on: 2026-09-01, dibao.listed: {person: 张三, covered: 2}}
    expect: {2026-08-02: {claim: receives}, 2026-08-03: {claim: gap}, 2026-08-04: {claim: receives},
      2026-08-05: {claim: gap}, 2026-09-01: {claim: receives}}
  - rule: dibao
    name: 单人保随本人去世而结束，名册上的不再算；全家的低保不随户主结束
    household: {members_n: 3, income_12m: 8000, dibao: true}
    members: {张三: {labor: true}, 李四: {labor: true}, 老张: {labor: false}}
    events:
      - {on: 2026-08-01, dibao.listed: {person: 老张, covered: 1}}
      - {on: 2026-08-02, person.death: {person: 老张}}
      - {on: 2026-08-03, dibao.listed: {person: 张三, covered: 2}}
      - {on: 2026-08-04, person.death: {person: 张三}}
    expect: {2026-08-01: {claim: receives}, 2026-08-02: {claim: unknown}, 2026-08-04: {claim: receives}}

  - rule: dibao_member
    name: 一个人的单人保，不顶另一个重病的人；全家低于标准，人人都算
    household: {members_n: 3, income_12m: 26000}
    members: {张三: {health: well}, 李四: {health: well}, 老张: {disabled: 1}}
    events:
      - {on: 2026-08-01, dibao.listed: {person: 老张, covered: 1}}
      - {on: 2026-08-02, health.severe: {person: 李四, illness: cancer}}
      - {on: 2026-08-03, dibao.listed: {person: 李四, covered: 1}}
      - {on: 2026-08-04, household: {income_12m: 17999}}
    expect:
      {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: receives}, 2026-08-04: {claim: gap}}

  - rule: dibao_margin
    name: 从低保标准起，到一倍半以下
    household: {members_n: 2, income_12m: 11999.99}
    events:
      - {on: 2026-08-01, list.whole: {list: margin.listed}}
      - {on: 2026-08-02, household: {income_12m: 12000}}
      - {on: 2026-08-03, household: {income_12m: 17999.99}}
      - {on: 2026-08-04, household: {income_12m: 18000}}
      - {on: 2026-08-05, margin.listed: {person: 张三}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: gap},
      2026-08-04: {claim: none}, 2026-08-05: {claim: receives}}
  - rule: dibao_margin
    name: 低保户不再提示
    household: {members_n: 2, income_12m: 13000, dibao: true}
    events: []
    expect: {2026-08-01: {claim: none}}
  - rule: dibao_margin
    name: 一个人的特困供养、单人保，不挡全家的；全家都在保才不提示
    household: {members_n: 3, income_12m: 20000}
    events:
      - {on: 2026-08-01, list.whole: {list: margin.listed}}
      - {on: 2026-08-01, tekun.listed: {person: 老张}}
      - {on: 2026-08-02, dibao.listed: {person: 李四}}
      - {on: 2026-08-03, dibao.listed: {person: 李四, covered: 3}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none}}

  - rule: rigid_expense
    name: 连生活支出超过收入的六成才算，报销的要扣掉；记账的食品不再加
    household: {members_n: 2, income_12m: 30000}
    events:
      - {on: 2026-08-01, list.whole: {list: expense.listed}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 6000}}
      - {on: 2026-08-01, spend.record: {kind: food, amount: 9000}}
      - {on: 2026-08-02, edu.fee: {person: 张三, self_paid: 1}}
      - {on: 2026-08-03, medical.refund: {person: 张三, payer: serious, amount: 1}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none}}
  - rule: rigid_expense
    name: 收入不详的去问；到了平均收入的不算
    household: {members_n: 2}
    events:
      - {on: 2026-08-01, list.whole: {list: expense.listed}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 50000}}
      - {on: 2026-08-02, household: {income_12m: 39999.99}}
      - {on: 2026-08-03, household: {income_12m: 40000}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none}}
  - rule: rigid_expense
    name: 估算的损失不算
    household: {members_n: 2, income_12m: 30000}
    events: [{on: 2026-08-01, disaster.loss: {kind: hail, loss: 50000}}]
    expect: {2026-08-01: {claim: none}}

  - rule: living_subsidy
    name: 纳入低保才算，几级都算
    household: {dibao: false}
    members: {张三: {disabled: 4}, 李四: {health: well}}
    events:
      - {on: 2026-08-01, list.whole: {list: living.listed}}
      - {on: 2026-08-02, household: {dibao: true}}
      - {on: 2026-08-03, living.listed: {person: 张三}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: receives}}
  - rule: living_subsidy
    name: 别人的单人保不算；名单只写户主的，重残的人照样提示
    household: {dibao: true, members_n: 2}
    members: {张三: {health: well}, 李四: {disabled: 4}}
    events:
      - {on: 2026-08-01, list.whole: {list: living.listed}}
      - {on: 2026-08-01, dibao.listed: {person: 张三, covered: 2}}
      - {on: 2026-08-02, dibao.listed: {person: 张三, covered: 1}}
      - {on: 2026-08-03, members: {李四: {disabled: 2}}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}, 2026-08-03: {claim: gap}}
  - rule: living_subsidy
    name: 特困人员不重复享受
    household: {dibao: true}
    members: {张三: {disabled: 2}}
    events: [{on: 2026-08-01, tekun.listed: {person: 张三}}]
    expect: {2026-08-01: {claim: none}}

  - rule: nursing_subsidy
    name: 二级算，三级不算；家里别人领了不顶用
    household: {members_n: 2, income_12m: 200000}
    members: {张三: {disabled: 3}, 李四: {health: well}}
    events:
      - {on: 2026-08-01, list.whole: {list: nursing.listed}}
      - {on: 2026-08-02, members: {张三: {disabled: 2}}}
      - {on: 2026-08-02, nursing.listed: {person: 李四}}
      - {on: 2026-08-03, nursing.listed: {person: 张三}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: receives}}
  - rule: nursing_subsidy
    name: 没有病残迹象的不问，困难户也一样
    household: {kind: out, dibao: true}
    members: {张三: {birth: 1970-01-01}}
    events:
      - {on: 2026-08-02, members: {张三: {health: severe}}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: unknown}}
  - rule: nursing_subsidy
    name: 写着残疾的去问；没有证就不再问，残联报来了再提示
    household: {kind: none}
    members: {张三: {labor: true}}
    events:
      - {on: 2026-08-01, list.whole: {list: nursing.listed}}
      - {on: 2026-08-02, members: {张三: {health: disabled}}}
      - {on: 2026-08-03, members: {张三: {certified: false}}}
      - {on: 2026-08-04, disability.listed: {person: 张三, grade: 1}}
    expect:
      {2026-08-01: {claim: none}, 2026-08-02: {claim: unknown}, 2026-08-03: {claim: none}, 2026-08-04: {claim: gap}}

  - rule: pension
    name: 满六十岁当天提示
    household: {kind: none}
    members: {张三: {birth: 1966-08-02}}
    events:
      - {on: 2026-08-01, list.whole: {list: pension.listed}}
      - {on: 2026-08-03, pension.listed: {person: 张三}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: receives}}
  - rule: pension
    name: 没有名单时，确知没有领的照样提示，不详的不问
    household: {kind: none, members_n: 4, income_12m: 70000}
    members: {张三: {birth: 1958-03-09}}
    events: [{on: 2026-08-02, members: {张三: {pension: false}}}]
    expect: {2026-08-01: {claim: none}, 2026-08-02: {truth: true, claim: unknown}}
  - rule: pension
    name: 领职工养老金的不在居民的名单上，不算漏了
    household: {kind: none}
    members: {张三: {birth: 1950-01-01, pension: true}}
    events: [{on: 2026-08-01, list.whole: {list: pension.listed}}]
    expect: {2026-08-01: {claim: none}}
  - rule: pension
    name: 停发的是谁就提示谁，名册上写着在领也一样
    household: {kind: none}
    members: {张三: {birth: 1950-01-01, pension: true}}
    events:
      - {on: 2026-08-01, list.whole: {list: pension.listed}}
      - {on: 2026-08-01, pension.listed: {person: 张三}}
      - {on: 2026-08-02, aid.stopped: {kind: pension, person: 李四}}
      - {on: 2026-08-03, aid.stopped: {kind: pension, person: 张三}}
    expect: {2026-08-02: {claim: receives}, 2026-08-03: {claim: gap}}
  - rule: pension
    name: 没有名单时只提示困难户，登记了在领的算已享受
    household: {kind: none, members_n: 3, income_12m: 60000}
    members: {张三: {birth: 1950-01-01}}
    events: [{on: 2026-08-02, household: {kind: out}}, {on: 2026-08-03, members: {张三: {pension: true}}}]
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: unknown}, 2026-08-03: {claim: receives}}

  - rule: premium_aid
    name: 单人保只算本人
    household: {dibao: true, members_n: 2}
    members: {张三: {insured: paid}, 李四: {insured: paid}}
    events:
      - {on: 2026-08-01, list.whole: {list: premium.listed}}
      - {on: 2026-08-01, dibao.listed: {person: 张三, covered: 1}}
      - {on: 2026-08-02, premium.listed: {person: 张三}}
      - {on: 2026-08-03, dibao.listed: {person: 张三, covered: 2}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: receives}, 2026-08-03: {claim: gap}}
  - rule: premium_aid
    name: 低保户的人算，有职工医保的不算
    household: {kind: out}
    members: {张三: {insured: paid}}
    events:
      - {on: 2026-08-01, list.whole: {list: premium.listed}}
      - {on: 2026-08-02, household: {dibao: true}}
      - {on: 2026-08-03, members: {张三: {other_insurance: true}}}
      - {on: 2026-08-04, premium.listed: {person: 张三}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none},
      2026-08-04: {claim: receives}}

  - rule: medical_aid
    name: 监测对象过了起付线才算；事后救助了算已享受
    household: {monitored: true}
    events:
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3000, relief: 0}}
      - {on: 2026-08-02, medical.bill: {person: 张三, kind: inpatient, self_paid: 0.01, relief: 0}}
      - {on: 2026-08-03, medical.refund: {person: 张三, payer: relief, amount: 500}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: receives}}
  - rule: medical_aid
    name: 低保户不看起付线；结算单没写救助，不说没享受
    household: {dibao: true}
    events: [{on: 2026-08-02, medical.bill: {person: 张三, kind: inpatient, self_paid: 500}}]
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: unknown}}
  - rule: medical_aid
    name: 救助过一次，不顶别人的和以后的费用
    household: {dibao: true}
    events:
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 500, relief: 900}}
      - {on: 2026-08-02, medical.bill: {person: 李四, kind: inpatient, self_paid: 20000, relief: 0}}
      - {on: 2026-08-03, medical.refund: {person: 张三, payer: relief, amount: 100}}
      - {on: 2026-08-04, medical.refund: {person: 李四, payer: relief, amount: 9000}}
      - {on: 2026-08-05, medical.bill: {person: 李四, kind: inpatient, self_paid: 8000}}
    expect: {2026-08-01: {claim: receives}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: gap},
      2026-08-04: {claim: receives}, 2026-08-05: {claim: unknown}}
  - rule: medical_aid
    name: 起付线以内没有救助的，不算漏了
    household: {monitored: true}
    events:
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3000, relief: 0}}
      - {on: 2026-08-02, medical.bill: {person: 张三, kind: inpatient, self_paid: 2000, relief: 4000}}
    expect: {2026-08-02: {claim: receives}}
  - rule: medical_aid
    name: 宽裕的人家不提示
    household: {members_n: 2, income_12m: 100000}
    events: [{on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 90000, relief: 0}}]
    expect: {2026-08-01: {claim: none}}
  - rule: medical_aid
    name: 叔叔是特困人员，别人的费用照样有起付线
    household: {members_n: 3, income_12m: 24000}
    events:
      - {on: 2026-08-01, tekun.listed: {person: 老张}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 3000, relief: 0}}
      - {on: 2026-08-02, medical.bill: {person: 张三, kind: inpatient, self_paid: 1, relief: 0}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}}

  - rule: medical_aid_member
    name: 只算本人的费用，不看家里的收入
    household: {members_n: 2, income_12m: 90000}
    members: {张三: {labor: true}, 老张: {labor: false}}
    events:
      - {on: 2026-08-01, tekun.listed: {person: 老张}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 800, relief: 0}}
      - {on: 2026-08-02, medical.bill: {person: 老张, kind: inpatient, self_paid: 500, relief: 0}}
      - {on: 2026-08-03, medical.refund: {person: 老张, payer: relief, amount: 400}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: receives}}

  - rule: student_aid
    name: 低保户的孩子，学籍名单上有就算
    household: {kind: none}
    members: {张三: {birth: 2012-01-01}}
    events:
      - {on: 2026-08-01, list.whole: {list: grant.listed}}
      - {on: 2026-08-02, household: {dibao: true}}
      - {on: 2026-08-03, edu.listed: {person: 张三, stage: primary}}
      - {on: 2026-08-04, grant.listed: {person: 张三}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: unknown}, 2026-08-03: {claim: gap},
      2026-08-04: {claim: receives}}
  - rule: student_aid
    name: 四百天以前的名单，不说明现在还在享受
    household: {kind: out}
    members: {张三: {birth: 2015-01-01, student: primary}}
    events: [{on: 2026-08-01, grant.listed: {person: 张三}}]
    expect: {2027-09-05: {claim: receives}, 2027-09-06: {claim: unknown}}
  - rule: student_aid
    name: 满二十六岁不再照名册算
    household: {kind: out}
    members: {张三: {birth: 2000-08-02, student: college}}
    events: [{on: 2026-08-01, list.whole: {list: grant.listed}}]
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}

  - rule: house_rebuild
    name: 脱贫户住危房的算，另有住房的不算
    household: {kind: out, house_grade: B}
    events:
      - {on: 2026-08-01, list.whole: {list: rebuild.listed}}
      - {on: 2026-08-02, house.inspect: {grade: C}}
      - {on: 2026-08-03, household: {house_lived: false}}
      - {on: 2026-08-04, rebuild.listed: {person: 张三}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none},
      2026-08-04: {claim: receives}}
  - rule: house_rebuild
    name: 脱贫户人均收入超过监测线四倍的不算
    household: {kind: out, members_n: 1, income_12m: 32000, house_grade: C}
    events: [{on: 2026-08-01, list.whole: {list: rebuild.listed}}, {on: 2026-08-02, household: {income_12m: 32001}}]
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}
  - rule: house_rebuild
    name: 一般农户看收入
    household: {kind: none, members_n: 2, unsafe_house: true}
    events:
      - {on: 2026-08-01, list.whole: {list: rebuild.listed}}
      - {on: 2026-08-02, household: {income_12m: 17999}}
      - {on: 2026-08-03, household: {income_12m: 18000}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none}}

  - rule: job_aid
    name: 低保户里失业的人算，别人找到工作不顶用；安排了岗位算已享受
    household: {members_n: 2, dibao: true}
    members: {张三: {birth: 1980-01-01, labor: true}, 李四: {birth: 1982-01-01, labor: true}}
    events:
      - {on: 2026-08-02, work.lost: {person: 张三, reason: cut}}
      - {on: 2026-08-03, work.hired: {person: 李四}}
      - {on: 2026-08-04, work.post: {person: 张三, kind: welfare, until: 2027-08-01}}
    expect:
      {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: gap}, 2026-08-04: {claim: receives}}
  - rule: job_aid
    name: 收入在低保边缘以内的才算；满六十岁不算
    household: {members_n: 1, income_12m: 9000}
    members: {张三: {birth: 1966-08-03, labor: true, job: none}}
    events: [{on: 2026-08-02, household: {income_12m: 8999}}]
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none}}

  - rule: disaster_relief
    name: 房子倒了不看收入，失火的不算；救助过的，再受灾再提示
    household: {members_n: 2, income_12m: 200000}
    events:
      - {on: 2026-08-01, house.lost: {cause: fire, damage: collapsed}}
      - {on: 2026-08-02, house.lost: {cause: flood, damage: severe}}
      - {on: 2026-08-03, disaster.aid: {amount: 3000}}
      - {on: 2026-08-04, house.lost: {damage: collapsed}}
      - {on: 2026-08-05, house.repaired: {}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: receives},
      2026-08-04: {claim: gap}, 2026-08-05: {claim: receives}}
  - rule: disaster_relief
    name: 损失以后落到低保边缘以内的才算
    household: {kind: none, members_n: 2, income_12m: 30000}
    events:
      - {on: 2026-08-01, disaster.loss: {kind: hail, loss: 12000}}
      - {on: 2026-08-02, disaster.loss: {kind: hail, loss: 1}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}}

  - rule: temporary_relief
    name: 急难型：救助过的，又出了事再提示；宽裕的人家不提示
    household: {members_n: 2, income_12m: 64000}
    events:
      - {on: 2026-08-02, accident.fire: {loss: 30000}}
      - {on: 2026-08-03, aid.paid: {amount: 3000}}
      - {on: 2026-08-04, health.severe: {person: 张三, illness: cancer}}
      - {on: 2026-08-05, household: {income_12m: 64001}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: receives},
      2026-08-04: {claim: gap}, 2026-08-05: {claim: none}}
  - rule: temporary_relief
    name: 支出型：连生活支出超过收入的六成才算
    household: {members_n: 4, income_12m: 60000}
    events:
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 12000}}
      - {on: 2026-08-02, edu.fee: {person: 小明, self_paid: 1}}
      - {on: 2026-08-03, measure.logged: {kind: relief}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: receives}}
  - rule: temporary_relief
    name: 低保户的小额花销不算
    household: {members_n: 2, income_12m: 10000, dibao: true}
    events: [{on: 2026-08-01, medical.bill: {person: 张三, kind: outpatient, self_paid: 300}}]
    expect: {2026-08-01: {claim: none}}
