# Tests of the rules in family.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。收入40000元、积蓄一万的人家，家底是两万元。
test_params: {worker_income: 18000, elder_income: 3000, savings_unit: 10000, means_floor: 4000,
  funeral: 6000, recent_days: 90}

tests:
  - rule: accident
    name: 受伤算四分之一年，致残算八成，满一年移出
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-01, accident.report: {person: 张三, outcome: injury}}
      - {on: 2024-04-01, crime.victim: {person: 李四, outcome: disabled}}
    expect: {2024-03-01: 25, 2024-04-01: 105, 2025-03-01: 80, 2025-04-01: off}
  - rule: accident
    name: 因意外去世的要办丧事，主要劳动力去世才算减收；残疾证注销就不算
    household: {kind: none, income_12m: 40000, cushion: 1}
    members: {张三: {birth: 1980-05-01}, 李四: {birth: 1940-05-01}, 王五: {birth: 1985-05-01}}
    events:
      - {on: 2024-03-01, person.death: {person: 李四, cause: accident}}
      - {on: 2024-04-01, disability.granted: {person: 王五, grade: 2}}
      - {on: 2024-05-01, disability.expired: {person: 王五}}
      - {on: 2024-06-01, person.death: {person: 张三, cause: accident, main_earner: true}}
    expect: {2024-02-29: off, 2024-03-01: 30, 2024-04-01: 70, 2024-05-01: 30, 2024-06-01: 140}
  - rule: accident
    name: 事故和死亡登记说的是一个人，少挣的只算一次
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-01, accident.report: {person: 张三, outcome: death}}
      - {on: 2024-03-09, person.death: {person: 张三, main_earner: true}}
    expect: {2024-03-01: 80, 2024-03-09: 110}
  - rule: accident
    name: 病故和没写原因的不算意外
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-03-01, person.death: {person: 张三, cause: ill}}
      - {on: 2024-03-02, person.death: {person: 李四}}
    expect: {2024-03-02: off}

  - rule: death
    name: 谁去世都要办丧事，主要劳动力去世才算减收；后来报了事故，就改算意外
    household: {kind: none, income_12m: 40000, cushion: 1}
    members: {张三: {birth: 1980-05-01}, 李四: {birth: 1940-05-01}, 王五: {birth: 1985-05-01}}
    events:
      - {on: 2024-03-01, person.death: {person: 李四, cause: ill}}
      - {on: 2024-06-01, person.death: {person: 张三, main_earner: true}}
      - {on: 2024-06-05, accident.report: {person: 张三, outcome: death}}
    expect: {2024-02-29: off, 2024-03-01: 30, 2024-06-01: 140, 2024-06-05: off}

  - rule: care_lost
    name: 当天橙色，落实照护后过去，落实的是别人不算
    household: {kind: none, members_n: 3}
    events:
      - {on: 2024-03-01, care.lost: {person: 张三}}
      - {on: 2024-03-10, care.arranged: {person: 李四}}
      - {on: 2024-04-01, care.arranged: {person: 张三}}
    expect:
      {2024-02-29: off, 2024-03-01: {truth: true, level: orange, alert: orange}, 2024-03-31: on, 2024-04-01: off}
  - rule: care_lost
    name: 没写是谁的算一年，写了的一直算到落实照护
    household: {kind: none, members_n: 3}
    events:
      - {on: 2024-03-01, care.lost: {}}
      - {on: 2024-03-10, care.arranged: {person: 李四}}
      - {on: 2025-04-01, care.lost: {person: 张三}}
    expect: {2024-03-01: {truth: true, alert: orange}, 2025-02-28: on, 2025-03-01: off, 2026-06-01: on}

  - rule: newly_disabled
    name: 二级算，三级不算；残疾证注销就过去；满90天移出
    household: {kind: none, members_n: 3, income_12m: 40000, cushion: 4}
    events:
      - {on: 2024-02-01, disability.granted: {person: 张三, grade: 3}}
      - {on: 2024-03-01, disability.granted: {person: 李四, grade: 2}}
      - {on: 2024-03-10, disability.expired: {person: 李四}}
      - {on: 2024-04-01, disability.granted: {person: 王五, grade: 1}}
    expect:
      {2024-02-01: off, 2024-03-01: {truth: true, level: yellow}, 2024-03-10: off, 2024-06-29: on, 2024-06-30: off}
  - rule: newly_disabled
    name: 残联名单上新发的证也算，重报不延长；老证、三级、没写日期的不算
    household: {kind: none, members_n: 4, income_12m: 40000, cushion: 4}
    events:
      - {on: 2024-03-01, disability.listed: {person: 张三, grade: 1, since: 2015-06-01}}
      - {on: 2024-03-01, disability.listed: {person: 李四, grade: 3, since: 2024-02-20}}
      - {on: 2024-03-01, disability.listed: {person: 王五, grade: 2}}
      - {on: 2024-04-10, disability.listed: {person: 李四, grade: 2, since: 2024-04-01}}
      - {on: 2024-05-10, disability.listed: {person: 李四, grade: 2, since: 2024-04-01}}
    expect: {2024-03-01: off, 2024-04-10: {truth: true, level: yellow}, 2024-06-29: on, 2024-06-30: off}

  - rule: left_alone
    name: 儿子去世，只剩老人和孩子，家底再厚也问；满90天移出
    household: {kind: none, members_n: 3, income_12m: 400000}
    members: {张三: {birth: 1980-05-01}, 老张: {birth: 1950-05-01}, 小张: {birth: 2012-05-01}}
    events: [{on: 2024-03-01, person.death: {person: 张三}}]
    expect:
      2024-02-29: off
      2024-03-01: {truth: true, level: yellow, message: 近90天有亲人去世，家里只剩老人或孩子}
      2024-05-29: on
      2024-05-30: off
  - rule: left_alone
    name: 名册只列了去世的人，照样问，但不说只剩老小
    household: {kind: none, members_n: 5, income_12m: 400000}
    members: {张三: {}}
    events: [{on: 2024-03-01, person.death: {person: 张三}}]
    expect: {2024-03-01: {level: yellow, message: 近90天有亲人去世，名册没有列全成员，不知道家里还有没有劳动力}}
  - rule: left_alone
    name: 五口人只列了两个，也不说只剩老小
    household: {kind: none, members_n: 5, income_12m: 400000}
    members: {张三: {birth: 1980-05-01}, 老张: {birth: 1950-05-01}}
    events: [{on: 2024-03-01, person.death: {person: 张三}}]
    expect: {2024-03-01: {level: yellow, message: 近90天有亲人去世，名册没有列全成员，不知道家里还有没有劳动力}}
  - rule: left_alone
    name: 还有大人在，不算
    household: {kind: none, members_n: 3}
    members: {张三: {birth: 1980-05-01}, 李四: {birth: 1982-05-01}, 老张: {birth: 1950-05-01}}
    events: [{on: 2024-03-01, person.death: {person: 张三}}]
    expect: {2024-03-01: off}

  - rule: unsupported
    name: 反映当天黄色，赡养落实就过去；别的信访不算；满90天移出
    household: {kind: none, members_n: 2}
    events:
      - {on: 2024-02-01, complaint: {kind: policy}}
      - {on: 2024-03-01, complaint: {kind: support}}
      - {on: 2024-03-20, support.resolved: {}}
      - {on: 2024-04-01, complaint: {kind: living}}
    expect:
      {2024-02-29: off, 2024-03-01: {truth: true, level: yellow}, 2024-03-20: off, 2024-06-29: on, 2024-06-30: off}
