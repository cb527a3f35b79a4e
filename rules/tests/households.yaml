# Tests that follow one household through the rules of several files.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 几个文件的规则一起跑：一户人家从头到尾，看等级和预警。
# 写测试时的数字；县里改参数不影响测试
test_params: {yellow_line: 12, orange_line: 50, red_line: 200, again_line: 7, worker_income: 18000, elder_income: 3000,
  savings_unit: 10000, means_floor: 4000, school_usual: 1500, benefit_year: 3600,
  dropout_days: 7, income_line: 8300, red_again_line: 150, bill_line_poor: unset, bill_line_other: unset}

tests:
  - name: 家底两万的一户：先是小病，再住院、丢工作，一步步升到橙色；报销、上岗以后回到没有预警
    with: [levels.yaml, school.yaml, housing.yaml]
    household: {kind: none, members_n: 4, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-01-10, medical.bill: {person: 张三, kind: outpatient, self_paid: 800}}
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 5200}}
      - {on: 2024-04-01, work.lost: {person: 张三, reason: ill}}
      - {on: 2024-07-01, work.hired: {person: 张三}}
      - {on: 2024-08-01, medical.refund: {person: 张三, payer: serious, amount: 4500}}
    expect:
      2024-01-10: {level: none, alert: none}
      2024-03-01: {level: yellow}
      2024-04-01: {level: orange, alert: orange}
      2024-07-01: {level: yellow}
      2024-08-01: {level: none}
  - name: 同一场病，家底厚的人家一次也不打扰
    with: [levels.yaml, school.yaml, housing.yaml]
    household: {kind: none, members_n: 4, income_12m: 120000, cushion: 4, car: true}
    events:
      - {on: 2024-03-01, medical.bill: {person: 张三, kind: inpatient, self_paid: 9000}}
    expect: {2024-03-01: {level: none, alert: none}, 2024-06-30: {level: none, alert: none}}
  - name: 花钱不多也要问：孩子没去上学，返校就过去；接着房子倒了，直接入户
    with: [levels.yaml, school.yaml, housing.yaml]
    household: {kind: unstable, members_n: 4, income_12m: 60000, cushion: 2}
    events:
      - {on: 2024-03-01, edu.dropout: {person: 小红}}
      - {on: 2024-03-20, edu.back: {person: 小红}}
      - {on: 2024-07-01, house.lost: {cause: flood, damage: collapsed}}
      - {on: 2024-11-01, house.repaired: {}}
    expect:
      2024-03-07: {level: none}
      2024-03-08: {level: orange, alert: orange}
      2024-03-20: {level: none}
      2024-07-01: {level: red, alert: red}
      2024-11-01: {level: none}
