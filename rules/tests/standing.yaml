# Tests of the rules in followup/standing.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。
test_params: {dibao_line: 6000, margin_ratio: 1.5, income_line: 8000, beyond_aid: 4}

tests:
  - rule: standing_house
    name: 住建局鉴定的危房，走访改不掉，要重新鉴定
    household: {kind: none}
    events:
      - {on: 2026-08-01, house.inspect: {grade: D}}
      - {on: 2026-08-02, household: {house_grade: B, unsafe_house: false}}
      - {on: 2026-08-03, house.inspect: {grade: B}}
    expect: {2026-08-02: {claim: gap}, 2026-08-03: {claim: none}}
  - rule: standing_house
    name: 没登记的只问困难户；名册写了危房就列入，改造完成划掉
    household: {kind: none}
    events:
      - {on: 2026-08-02, household: {kind: out}}
      - {on: 2026-08-03, household: {unsafe_house: true}}
      - {on: 2026-08-04, house.repaired: {}}
    expect:
      {2026-08-01: {claim: none}, 2026-08-02: {claim: unknown}, 2026-08-03: {claim: gap}, 2026-08-04: {claim: none}}
  - rule: standing_house
    name: 名册只写了等级的、危房名单上的、房子倒了的都列入
    household: {kind: none, house_grade: D}
    events:
      - {on: 2026-08-02, household: {house_grade: B}}
      - {on: 2026-08-03, house.listed: {grade: C}}
      - {on: 2026-08-04, house.inspect: {grade: B}}
      - {on: 2026-08-05, house.lost: {cause: flood, damage: collapsed}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}, 2026-08-03: {claim: gap},
      2026-08-04: {claim: none}, 2026-08-05: {claim: gap}}

  - rule: standing_water
    name: 名册写了没解决的、村里水质不达标的列入
    household: {kind: out, village: 石桥村}
    events:
      - {on: 2026-08-02, household: {safe_water: false}}
      - {on: 2026-08-03, household: {safe_water: true}}
      - {on: 2026-08-04, area: 石桥村, water.quality: {safe: false}}
      - {on: 2026-08-05, area: 石桥村, water.quality: {safe: true}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none},
      2026-08-04: {claim: gap}, 2026-08-05: {claim: none}}

  - rule: standing_school
    name: 两个孩子先后复学，都回去了才算解决
    household: {kind: out, members_n: 2}
    members: {大宝: {birth: 2013-01-01, student: none}, 二宝: {birth: 2016-01-01, student: none}}
    events: [{on: 2026-03-02, edu.back: {person: 二宝}}, {on: 2026-03-09, edu.back: {person: 大宝}}]
    expect: {2026-03-02: {claim: gap}, 2026-03-09: {claim: none}}
  - rule: standing_school
    name: 满七岁不在学列入；姐姐升学不顶用，本人办了缓学才划掉
    household: {kind: none}
    members: {小明: {birth: 2019-08-02, student: none}, 小红: {birth: 2011-01-01, student: primary}}
    events:
      - {on: 2026-08-03, edu.enrolled: {person: 小红, stage: senior}}
      - {on: 2026-08-04, edu.exempt: {person: 小明}}
    expect:
      {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: gap}, 2026-08-04: {claim: none}}
  - rule: standing_school
    name: 四口人只登记了一人，问清才算
    household: {kind: out, members_n: 4}
    members: {张三: {labor: true}}
    events:
      - {on: 2026-08-02, household: {others_dropout: true}}
      - {on: 2026-08-03, household: {others_dropout: false}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none}}
  - rule: standing_school
    name: 没登记的都是劳动力，就不用问
    household: {kind: out, members_n: 4, labor_n: 2}
    members: {张三: {birth: 1950-01-01, labor: false}}
    events:
      - {on: 2026-08-02, household: {labor_n: 3}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: none}}
  - rule: standing_school
    name: 辍学的孩子去世了，不再列
    household: {kind: none, members_n: 2}
    members: {张三: {labor: true}, 小明: {birth: 2014-01-01, student: primary}}
    events: [{on: 2026-08-01, edu.dropout: {person: 小明}}, {on: 2026-08-02, person.death: {person: 小明}}]
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}
  - rule: standing_school
    name: 满十六岁不再列
    household: {kind: none}
    members: {小明: {birth: 2010-08-02, student: none}}
    events: []
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: none}}
  - rule: standing_school
    name: 名册写着在学，教育局报了辍学也列入
    household: {kind: out, members_n: 1}
    members: {小明: {birth: 2014-01-01}}
    events:
      - {on: 2026-08-02, members: {小明: {student: primary}}}
      - {on: 2026-08-03, edu.dropout: {person: 小明}}
      - {on: 2026-08-04, edu.back: {person: 小明}}
    expect:
      {2026-08-01: {claim: unknown}, 2026-08-02: {claim: none}, 2026-08-03: {claim: gap}, 2026-08-04: {claim: none}}

  - rule: standing_insurance
    name: 问清没有别的医保才列入；医保局新报的状态算数
    household: {kind: out, members_n: 1}
    members: {张三: {insured: unpaid}}
    events:
      - {on: 2026-08-02, members: {张三: {other_insurance: false}}}
      - {on: 2026-08-03, insured.status: {person: 张三, status: paid}}
      - {on: 2026-08-04, insured.status: {person: 张三, status: suspended}}
      - {on: 2026-08-05, members: {张三: {other_insurance: true}}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none},
      2026-08-04: {claim: gap}, 2026-08-05: {claim: none}}
  - rule: standing_insurance
    name: 四口人只登记了一人，问清才算
    household: {kind: out, members_n: 4}
    members: {张三: {insured: paid}}
    events:
      - {on: 2026-08-02, household: {others_uninsured: true}}
      - {on: 2026-08-03, household: {others_uninsured: false}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none}}
  - rule: standing_insurance
    name: 一般农户不列
    household: {kind: none}
    members: {张三: {insured: unpaid, other_insurance: false}}
    events: []
    expect: {2026-08-01: {claim: none}}

  - rule: standing_job
    name: 两个打工的先后失业，都失了业才算
    household: {kind: out, members_n: 3, labor_n: 3}
    members:
      何父: {birth: 1978-01-01, labor: true, job: none}
      何母: {birth: 1980-01-01, labor: true, job: away}
      何女: {birth: 2002-01-01, labor: true, job: away}
    events:
      - {on: 2026-05-06, work.lost: {person: 何女, reason: cut}}
      - {on: 2026-06-02, work.lost: {person: 何母, reason: cut}}
    expect: {2026-05-07: {claim: none}, 2026-06-02: {claim: gap}}
  - rule: standing_job
    name: 一人务农就不算；他失业了列入，再就业划掉
    household: {kind: out, labor_n: 2}
    members: {张三: {labor: true}, 李四: {labor: true, job: none}}
    events:
      - {on: 2026-08-02, members: {张三: {job: none}}}
      - {on: 2026-08-03, members: {张三: {job: farm}}}
      - {on: 2026-08-04, work.lost: {person: 张三, reason: other}}
      - {on: 2026-08-05, work.hired: {person: 张三}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: gap}, 2026-08-03: {claim: none},
      2026-08-04: {claim: gap}, 2026-08-05: {claim: none}}
  - rule: standing_job
    name: 四口人只登记了老人，问清才算；没有劳动力的不用问
    household: {kind: out, members_n: 4}
    members: {张三: {birth: 1950-01-01, labor: false}}
    events:
      - {on: 2026-08-02, household: {labor_n: 0}}
      - {on: 2026-08-03, household: {labor_n: 2}}
      - {on: 2026-08-04, household: {all_jobless: true}}
      - {on: 2026-08-05, household: {all_jobless: false}}
    expect: {2026-08-01: {claim: unknown}, 2026-08-02: {claim: none}, 2026-08-03: {claim: unknown},
      2026-08-04: {claim: gap}, 2026-08-05: {claim: none}}
  - rule: standing_job
    name: 还有劳动力没登记，不说无人就业；登记的人在务农就不用问
    household: {kind: out, members_n: 4, labor_n: 1}
    members: {张三: {labor: true, job: none}}
    events:
      - {on: 2026-08-02, household: {labor_n: 2}}
      - {on: 2026-08-03, members: {张三: {job: farm}}}
    expect: {2026-08-01: {claim: gap}, 2026-08-02: {claim: unknown}, 2026-08-03: {claim: none}}
  - rule: standing_job
    name: 唯一务工的人去世，他的就业登记不再算
    household: {kind: out, members_n: 2}
    members: {张三: {labor: true}, 李四: {labor: true, job: none}}
    events: [{on: 2026-08-01, work.hired: {person: 张三}}, {on: 2026-08-02, person.death: {person: 张三}}]
    expect: {2026-08-01: {claim: none}, 2026-08-02: {claim: gap}}
  - rule: standing_job
    name: 只有老人和学生的不列
    household: {kind: out}
    members: {张三: {birth: 1950-01-01, labor: true, job: none}, 小明: {labor: true, student: college, job: none}}
    events: []
    expect: {2026-08-01: {claim: none}}
  - rule: standing_job
    name: 名册写了务工时间的不列
    household: {kind: out}
    members: {张三: {labor: true, work_months: 6}}
    events: []
    expect: {2026-08-01: {claim: none}}
