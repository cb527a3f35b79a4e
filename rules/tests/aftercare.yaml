# Tests of the rules in followup/aftercare.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。
test_params: {dibao_line: 6000, margin_ratio: 1.5, income_line: 8000, beyond_aid: 4, debt_line: 20000, taper_days: 30,
  cover_line: 10000, cover_income: 1.0}

tests:
  - rule: dibao_taper
    name: 期满前30天列入，入户以后划掉
    household: {kind: out, members_n: 3}
    events: [{on: 2026-03-01, dibao.tapering: {person: 张三, until: 2026-08-31}}, {on: 2026-08-10, visit.done: {}}]
    expect: {2026-07-31: {truth: "false", task: false}, 2026-08-02: {truth: true, task: true},
      2026-08-10: {truth: "false"}}
  - rule: dibao_taper
    name: 整户渐退的，户主去世照样列入
    household: {kind: out, members_n: 3}
    members: {张三: {birth: 1950-01-01}, 李四: {birth: 1952-01-01}}
    events: [{on: 2026-03-01, dibao.tapering: {person: 张三, until: 2026-08-31, covered: 3}},
             {on: 2026-04-01, person.death: {person: 张三}}]
    expect: {2026-08-02: {truth: true, task: true}}
  - rule: dibao_taper
    name: 渐退期延长了，照新的日子
    household: {kind: out, members_n: 3}
    events:
      - {on: 2026-03-01, dibao.tapering: {person: 张三, until: 2026-08-31}}
      - {on: 2026-08-10, dibao.tapering: {person: 张三, until: 2027-02-28}}
    expect: {2026-08-09: {truth: true}, 2026-08-10: {truth: "false"}, 2027-02-01: {truth: true}}

  - rule: standing_relocation
    name: 只问搬迁户；住不稳、没有就业、收入不够都列入
    household: {kind: out, members_n: 1, labor_n: 1}
    members: {张三: {labor: true, job: local}}
    events:
      - {on: 2026-08-02, household: {relocated: true}}
      - {on: 2026-08-03, household: {moved_in: false}}
      - {on: 2026-08-04, household: {moved_in: true, income_12m: 8000}}
      - {on: 2026-08-05, household: {income_12m: 7999}}
      - {on: 2026-08-06, household: {income_12m: 20000}}
      - {on: 2026-08-07, members: {张三: {job: none}}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: unknown}, 2026-08-03: {claim: gap},
      2026-08-04: {claim: none}, 2026-08-05: {claim: gap}, 2026-08-06: {claim: none}, 2026-08-07: {claim: gap}}

  - rule: standing_debt
    name: 自付多的去问；欠满两万列入，还到线下划掉
    household: {kind: none, members_n: 4, income_12m: 60000}
    events:
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 19999.99}}
      - {on: 2026-08-02, medical.bill: {person: 李四, kind: inpatient, self_paid: 0.01}}
      - {on: 2026-08-03, household: {medical_debt: 20000}}
      - {on: 2026-08-04, debt.medical: {amount: 19999.99}}
    expect:
      {2026-08-01: {claim: none}, 2026-08-02: {claim: unknown}, 2026-08-03: {claim: gap}, 2026-08-04: {claim: none}}
  - rule: standing_debt
    name: 宽裕的人家不问
    household: {kind: none, members_n: 2, income_12m: 200000}
    events: [{on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 50000}}]
    expect: {2026-08-01: {claim: none}}

  - rule: standing_satisfaction
    name: 消除风险一年内没问过的去问；不满意的列入，直到改口
    household: {kind: out}
    events:
      - {on: 2026-08-02, household: {risk_cleared: 2026-08-02}}
      - {on: 2027-09-01, household: {satisfaction: dissatisfied}}
      - {on: 2027-09-02, household: {satisfaction: mostly}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: unknown}, 2027-08-02: {claim: none},
      2027-09-01: {claim: gap}, 2027-09-02: {claim: none}}

  - rule: support_mediation
    name: 走访问到的、信访反映的都提示；转介以后赡养落实了算办成
    household: {members_n: 1}
    members: {张三: {birth: 1950-01-01}}
    events:
      - {on: 2026-08-02, household: {unsupported: true}}
      - {on: 2026-08-03, household: {unsupported: false}}
      - {on: 2026-08-04, complaint: {kind: support}}
      - {on: 2026-08-05, benefit.referral: {benefit: support_mediation, outcome: referred}}
      - {on: 2026-08-06, support.resolved: {}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none},
      2026-08-05: {claim: gap}, 2026-08-06: {claim: receives}}
  - rule: support_mediation
    name: 老人去世就不再提示
    household: {members_n: 2, unsupported: true}
    members: {张三: {birth: 1950-01-01}, 小明: {birth: 2010-01-01}}
    events: [{on: 2026-08-02, person.death: {person: 张三}}]
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}

  - rule: microcredit
    name: 想贷款的脱贫户才提示；贷到了算已享受，逾期的不再提示
    household: {kind: out, labor_n: 1}
    events:
      - {on: 2026-08-02, household: {wants_loan: true}}
      - {on: 2026-08-03, loan.issued: {amount: 30000, due: 2027-08-03}}
      - {on: 2027-08-05, loan.overdue: {amount: 30000}}
      - {on: 2027-08-06, loan.repaid: {}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: receives},
      2027-08-05: {claim: none}, 2027-08-06: {claim: gap}}
  - rule: microcredit
    name: 一般农户、没有劳动力的不提示
    household: {kind: none, labor_n: 1, wants_loan: true}
    events: [{on: 2026-08-02, household: {kind: edge}}, {on: 2026-08-03, household: {labor_n: 0}}]
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none}}

  - rule: poverty_insurance
    name: 过了起付线、收入不高才算；上了理赔名单算已享受
    household: {members_n: 2, income_12m: 16000}
    events:
      - {on: 2026-08-01, list.whole: {list: cover.listed}}
      - {on: 2026-08-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 10000}}
      - {on: 2026-08-02, medical.bill: {person: 张三, kind: inpatient, self_paid: 0.01}}
      - {on: 2026-08-03, household: {income_12m: 16000.01}}
      - {on: 2026-08-04, cover.listed: {person: 张三}}
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none},
      2026-08-04: {claim: receives}}
  - rule: poverty_insurance
    name: 监测对象不看收入；农业保险赔过的要扣掉
    household: {members_n: 2, income_12m: 30000, monitored: true}
    events:
      - {on: 2026-08-01, list.whole: {list: cover.listed}}
      - {on: 2026-08-01, disaster.loss: {kind: hail, loss: 15000}}
      - {on: 2026-08-02, insurance.paid: {amount: 5000}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}
