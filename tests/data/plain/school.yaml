# 因学：控辍保学、教育支出。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {monitor_line: 8000, low_factor: 1.5, absent_days: 10, dropout_days: 7, dropout_red_days: 30, edu_line: 10000, school_line: 10000}

rules:
  # 报告当天先提醒
  - rule: dropout_seen
    label: 有学生疑似辍学
    category: school
    tags: [yellow, fact]
    sms: 疑似辍学
    when: edu.dropout.unless(edu.back, person).unless(edu.exempt, person).count() >= 1
    score: 20
    message: "有学生疑似辍学，还没有返校"
    tests:
      - name: 当天黄色，返校解除
        household: {kind: none, members_n: 5}
        events: [{on: 2024-09-05, edu.dropout: {person: 小红}}, {on: 2024-09-10, edu.back: {person: 小红}}]
        expect: {2024-09-04: off, 2024-09-05: {points: 20, level: yellow}, 2024-09-09: on, 2024-09-10: off}
      - name: 返校先报到、辍学后报到，也不报
        household: {kind: none, members_n: 5}
        events:
          - {on: 2024-09-08, edu.back: {person: 小红}}
          - {on: 2024-09-05, recorded: 2024-09-09, edu.dropout: {person: 小红}}
        expect: {2024-09-09: off}
      - name: 因病缓学或送教上门的不报
        household: {kind: none, members_n: 5}
        events: [{on: 2024-09-05, edu.dropout: {person: 小红}}, {on: 2024-09-06, edu.exempt: {person: 小红}}]
        expect: {2024-09-05: on, 2024-09-06: off}

  # 一周没返校
  - rule: dropout
    label: 义务教育阶段疑似辍学未返校
    category: school
    tags: [orange, fact]
    sms: 疑似辍学
    when: edu.dropout.unless(edu.back, person).unless(edu.exempt, person).older_than(days(p.dropout_days)).count() >= 1
    score: 25
    level: orange
    message: "有学生疑似辍学{{p.dropout_days}}天仍未返校"
    tests:
      - name: 七天内复学不报
        household: {kind: none, members_n: 5}
        events: [{on: 2024-09-05, edu.dropout: {person: 小红}}, {on: 2024-09-10, edu.back: {person: 小红}}]
        expect: {2024-09-12: off, 2024-09-20: off}
      - name: 第七天仍未复学，橙色
        household: {kind: none, members_n: 5}
        events: [{on: 2024-09-05, edu.dropout: {person: 小红}}]
        expect: {2024-09-11: off, 2024-09-12: {points: 25, level: orange}}

  # 30天没返校，到那天由时间触发
  - rule: dropout_long
    label: 疑似辍学长期未返校
    category: school
    tags: [red, fact]
    sms: 长期未返校
    when: edu.dropout.unless(edu.back, person).unless(edu.exempt, person).older_than(days(p.dropout_red_days)).count() >= 1
    score: 25
    level: red
    message: "有学生疑似辍学满{{p.dropout_red_days}}天仍未返校"
    tests:
      - name: 第30天转红，返校解除
        household: {kind: none, members_n: 5}
        events: [{on: 2024-09-05, edu.dropout: {person: 小红}}, {on: 2024-11-01, edu.back: {person: 小红}}]
        expect: {2024-10-04: off, 2024-10-05: {points: 25, level: red, alert: red}, 2024-10-31: on, 2024-11-01: off}
      - name: 第29天返校不转红，别人返校不算
        household: {kind: none, members_n: 5}
        events:
          - {on: 2024-09-05, edu.dropout: {person: 小红}}
          - {on: 2024-09-06, edu.dropout: {person: 小明}}
          - {on: 2024-10-04, edu.back: {person: 小红}}
        expect: {2024-10-05: off, 2024-10-06: on}

  # 辍学的提前信号
  - rule: absence
    label: 30天内缺课较多
    category: school
    tags: [yellow]
    sms: 学生缺课较多
    when: edu.absence.within(days(30)).sum(days_absent) >= p.absent_days
    score: 20
    message: "有学生30天内缺课达到{{p.absent_days}}天"
    tests:
      - name: 缺课累计
        household: {kind: none, members_n: 5}
        events:
          - {on: 2024-09-05, edu.absence: {person: 小红, days_absent: 6}}
          - {on: 2024-09-20, edu.absence: {person: 小红, days_absent: 5}}
        expect: {2024-09-05: off, 2024-09-20: 20, 2024-10-05: off}
      - name: 差一天不算
        household: {kind: none, members_n: 5}
        events: [{on: 2024-09-05, edu.absence: {person: 小红, days_absent: 9}}]
        expect: {2024-09-05: off}

  # 按学年（9月1日起）算，扣除资助
  - rule: school_cost
    label: 学年教育支出过高
    category: school
    tags: [yellow, fact]
    sms: 教育支出偏高
    let: {net: "edu.fee.this(\"school_year\").sum(self_paid) - edu.aid.this(\"school_year\").sum(amount)"}
    when: net > p.school_line
    score: 20
    message: "本学年教育净支出{{net}}元，超过{{p.school_line}}元"
    tests:
      - name: 超一分才算，资助到账退到线下，9月1日换学年
        household: {kind: out, members_n: 4}
        events:
          - {on: 2024-09-01, edu.fee: {person: 小明, self_paid: 10000}}
          - {on: 2024-09-02, edu.fee: {person: 小明, self_paid: 0.01}}
          - {on: 2024-12-01, edu.aid: {person: 小明, amount: 3000}}
          - {on: 2025-02-25, edu.fee: {person: 小明, self_paid: 6000}}
        expect: {2024-09-01: off, 2024-09-02: {points: 20, level: yellow}, 2024-12-01: off, 2025-02-25: on, 2025-08-31: on, 2025-09-01: off}
      - name: 两个学年各一半不算
        household: {kind: out, members_n: 4}
        events:
          - {on: 2024-08-31, edu.fee: {person: 小明, self_paid: 8000}}
          - {on: 2024-09-01, edu.fee: {person: 小明, self_paid: 8000}}
        expect: {2024-08-31: off, 2024-09-01: off}

  # 收入偏低，又供两个以上非义务教育阶段的学生
  - rule: students_two
    label: 收入偏低供多名学生
    category: school
    tags: [orange, fact]
    sms: 供学负担较重
    let: {n: "members.filter(m, m.student in [\"senior\", \"college\"]).size()"}
    when: n >= 2 && hh.income_12m / hh.members_n < p.monitor_line * p.low_factor
    score: 25
    level: orange
    unknown: "false"
    message: "供{{n}}名高中以上学生，人均年收入{{hh.income_12m / hh.members_n}}元"
    tests:
      - name: 两名学生、人均不到监测线1.5倍，橙色；一人毕业解除
        household: {kind: none, members_n: 4, income_12m: 47999.96}
        members: {张三: {student: none}, 李四: {student: none}, 小明: {student: college}, 小红: {student: senior}}
        events: [{on: 2024-07-01, members: {小明: {student: none}}}]
        expect: {2024-06-30: {points: 25, level: orange}, 2024-07-01: off}
      - name: 义务教育阶段的不算；收入正好到线不算
        household: {kind: none, members_n: 4, income_12m: 48000}
        members: {张三: {student: none}, 小明: {student: primary}, 小红: {student: senior}, 小刚: {student: senior}}
        events: [{on: 2024-05-01, members: {小刚: {student: primary}}}, {on: 2024-05-01, household: {income_12m: 10000}}]
        expect: {2024-04-30: off, 2024-05-01: off}

  # 教育支出的连续12个月口径：只加分
  - rule: edu_cost
    label: 年教育自付费用过高
    category: school
    sms: 教育支出偏高
    when: edu_paid_12m > p.edu_line
    score: 8
    message: "近12个月教育自付{{edu_paid_12m}}元"
    tests:
      - name: 刚好等于不算
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-09-01, edu.fee: {person: 小明, self_paid: 10000}}
          - {on: 2024-09-02, edu.fee: {person: 小明, self_paid: 0.01}}
        expect: {2024-09-01: off, 2024-09-02: 8}
      - name: 满365天移出
        household: {kind: none, members_n: 4}
        events: [{on: 2024-03-01, edu.fee: {person: 小明, self_paid: 12000}}]
        expect: {2024-03-01: on, 2025-02-28: on, 2025-03-01: off}
