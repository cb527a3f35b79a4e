# Tests of the rules in work.yaml.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 下面的数字只为测试，县里改参数不影响测试。收入40000元、积蓄一万的人家，家底是两万元。
test_params: {worker_income: 18000, elder_income: 3000, savings_unit: 10000, means_floor: 4000, jobless_line: 90}

tests:
  - rule: job_loss
    name: 越久没找到算得越多，找到工作当天清零，别人上岗不算
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-01-01, work.lost: {person: 张三, reason: cut}}
      - {on: 2024-03-10, work.hired: {person: 李四}}
      - {on: 2024-05-10, work.hired: {person: 张三}}
    expect: {2024-01-01: 25, 2024-03-30: 25, 2024-03-31: 50, 2024-05-10: off}
  - rule: job_loss
    name: 报了月工资的，一期算三个月的工资；没报的、写0的照估的算
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-01-01, work.lost: {person: 张三, reason: cut, monthly_wage: 3000}}
      - {on: 2024-02-01, work.lost: {person: 李四, reason: cut, monthly_wage: 0}}
      - {on: 2024-02-10, work.hired: {person: 李四}}
    expect: {2024-01-01: 45, 2024-02-01: 70, 2024-02-10: 45, 2024-03-31: 90, 2024-06-29: 135}
  - rule: job_loss
    name: 安排了公益岗，或者原来的岗位续聘了，就不算没工作
    household: {kind: none, income_12m: 40000, cushion: 1}
    events:
      - {on: 2024-01-01, work.lost: {person: 张三, reason: cut}}
      - {on: 2024-01-10, work.post: {person: 张三, kind: welfare, until: 2025-01-10}}
      - {on: 2024-02-01, work.lost: {person: 李四, reason: cut}}
      - {on: 2024-02-05, work.renewed: {person: 李四}}
    expect: {2024-01-09: on, 2024-01-10: off, 2024-02-01: on, 2024-02-05: off}

  - rule: jobless_over_line
    name: 满3个月预警，家里别人后来失业不碍事；本人再就业就过去
    household: {kind: none}
    events:
      - {on: 2024-01-01, work.lost: {person: 张三, reason: cut}}
      - {on: 2024-03-20, work.lost: {person: 李四, reason: cut}}
      - {on: 2024-05-01, work.hired: {person: 张三}}
    expect: {2024-03-30: off, 2024-03-31: {truth: true, level: yellow}, 2024-05-01: off, 2024-06-18: on}
