# Tests of the rules in school.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。收入40000元、积蓄一万的人家，家底是两万元。
test_params: {worker_income: 18000, elder_income: 3000, savings_unit: 10000, means_floor: 4000,
  school_usual: 1500, college_year: 12000, dropout_days: 7, absent_days: 8}

tests:
  - rule: school_fees
    name: 只算超出平常一年的部分，资助到账就减掉
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-02-20, edu.fee: {person: 小红, self_paid: 1500}}
      - {on: 2024-09-01, edu.fee: {person: 小红, self_paid: 4000}}
      - {on: 2024-10-01, edu.aid: {person: 小红, amount: 4000}}
    expect: {2024-02-20: off, 2024-09-01: 20, 2024-10-01: off}
  - rule: school_fees
    name: 升了学没报学费的，先按估的算；报来的学费不另加，比估的多才按报的算
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-08-20, edu.enrolled: {person: 小明, stage: primary}}
      - {on: 2024-09-01, edu.enrolled: {person: 小红, stage: college}}
      - {on: 2024-09-10, edu.fee: {person: 小红, self_paid: 6000}}
      - {on: 2025-03-01, edu.fee: {person: 小红, self_paid: 7500}}
    expect: {2024-08-20: off, 2024-09-01: 52.5, 2024-09-10: 52.5, 2025-03-01: 60}

  - rule: dropout
    name: 满7天没返校橙色，复学当天过去，别的孩子复学不算
    household: {kind: none, members_n: 4}
    events:
      - {on: 2024-03-01, edu.dropout: {person: 小红}}
      - {on: 2024-03-10, edu.back: {person: 小明}}
      - {on: 2024-03-20, edu.back: {person: 小红}}
    expect:
      {2024-03-07: off, 2024-03-08: {truth: true, level: orange, alert: orange}, 2024-03-10: on, 2024-03-20: off}
  - rule: dropout
    name: 办了缓学，或者在别处入了学，不算
    household: {kind: none, members_n: 4}
    events:
      - {on: 2024-03-01, edu.dropout: {person: 小红}}
      - {on: 2024-03-05, edu.exempt: {person: 小红}}
      - {on: 2024-03-01, edu.dropout: {person: 小明}}
      - {on: 2024-03-06, edu.enrolled: {person: 小明, stage: primary}}
    expect: {2024-03-08: off}
  - rule: dropout
    name: 学籍上写着辍学的当天预警，下一份名单写在读就过去
    household: {kind: none, members_n: 4}
    events:
      - {on: 2024-02-01, edu.listed: {person: 小红, stage: primary}}
      - {on: 2024-03-01, edu.listed: {person: 小红, stage: primary, dropped_out: true}}
      - {on: 2024-04-01, edu.listed: {person: 小红, stage: primary, dropped_out: true}}
      - {on: 2024-05-01, edu.listed: {person: 小红, stage: primary, dropped_out: false}}
    expect: {2024-02-29: off, 2024-03-01: {truth: true, alert: orange}, 2024-04-01: on, 2024-05-01: off}
  - rule: dropout
    name: 孩子迁走了就不再找；迁出撤销了接着找
    household: {kind: none, members_n: 4}
    members: {张三: {labor: true}, 小红: {birth: 2012-01-01}}
    events:
      - {on: 2024-03-01, edu.dropout: {person: 小红}}
      - {on: 2024-03-04, id: moved, person.left: {person: 小红, why: moved}}
      - {on: 2024-03-20, reverses: moved}
    expect: {2024-03-08: off, 2024-03-20: {truth: true, level: orange}}

  - rule: absence
    name: 两次合计满8天黄色，第一次满90天移出
    household: {kind: none, members_n: 4}
    events:
      - {on: 2024-03-01, edu.absence: {person: 小红, days_absent: 3}}
      - {on: 2024-03-10, edu.absence: {person: 小红, days_absent: 4}}
      - {on: 2024-03-11, edu.absence: {person: 小红, days_absent: 1}}
    expect: {2024-03-10: off, 2024-03-11: {truth: true, level: yellow}, 2024-05-29: on, 2024-05-30: off}
  - rule: absence
    name: 隔了30天以上的两次不合计
    household: {kind: none, members_n: 4}
    events:
      - {on: 2024-03-01, edu.absence: {person: 小红, days_absent: 4}}
      - {on: 2024-03-31, edu.absence: {person: 小红, days_absent: 7}}
    expect: {2024-03-31: off, 2024-04-15: off, 2024-04-30: off, 2024-05-29: off}
