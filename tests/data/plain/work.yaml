# 务工。厂点关停见 area.yaml。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {post_days: 30, jobless_days: 90, jobless_long_days: 180, wage_drop: 0.3}

rules:
  # 失业90天没有再就业，到那天由时间触发，期间没有任何新事件
  - rule: job_loss
    label: 失业后长期未再就业
    category: work
    tags: [orange, fact]
    sms: 失业未再就业
    let: {n: "work.lost.unless(work.hired, person).older_than(days(p.jobless_days)).within(days(365)).count()"}
    when: n >= 1
    score: math.least(n * 10, 20)
    level: orange
    message: "{{n}}名劳动力失业满{{p.jobless_days}}天仍未就业"
    tests:
      - name: 到第90天由定时器触发，期间没有任何新事件
        household: {kind: none, members_n: 4}
        events: [{on: 2024-01-10, work.lost: {person: 张三, reason: cut}}]
        expect: {2024-04-08: off, 2024-04-09: {points: 10, level: orange, alert: orange}}
      - name: 第89天找到工作不触发，第91天找到则先触发后解除
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-01-10, work.lost: {person: 张三, reason: cut}}
          - {on: 2024-01-12, work.lost: {person: 李四, reason: cut}}
          - {on: 2024-04-08, work.hired: {person: 张三}}
          - {on: 2024-04-12, work.hired: {person: 李四}}
        expect: {2024-04-10: off, 2024-04-11: 10, 2024-04-12: off}
      - name: 本人再就业才算，别人就业不算
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-01-10, work.lost: {person: 张三, reason: cut}}
          - {on: 2024-02-01, work.hired: {person: 李四}}
        expect: {2024-04-09: 10}
      - name: 人社局超过35天没有消息，先不报
        household: {kind: none, members_n: 4}
        stale: {人社局: 2024-03-01}
        events: [{on: 2024-01-10, work.lost: {person: 张三, reason: cut}}]
        expect: {2024-04-09: {points: 0, truth: true}}
      - name: 迟报的就业登记会撤回
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-01-10, work.lost: {person: 张三, reason: cut}}
          - {on: 2024-03-01, recorded: 2024-04-20, work.hired: {person: 张三}}
        expect: {2024-04-19: on, 2024-04-20: off}

  # 家里唯一的劳动力失业，当天就提醒
  - rule: job_loss_earner
    label: 唯一劳动力失业
    category: work
    tags: [yellow]
    sms: 唯一劳力失业
    when: hh.labor_n == 1 && work.lost.within(days(p.jobless_days)).unless(work.hired, person).count() >= 1
    score: 20
    unknown: "false"
    message: "家里唯一的劳动力失业，还没有再就业"
    tests:
      - name: 当天黄色，再就业解除
        household: {kind: none, members_n: 3, labor_n: 1}
        events: [{on: 2024-01-10, work.lost: {person: 张三, reason: cut}}, {on: 2024-02-01, work.hired: {person: 张三}}]
        expect: {2024-01-09: off, 2024-01-10: {points: 20, level: yellow}, 2024-01-31: on, 2024-02-01: off}
      - name: 两个劳动力，或人数不详，当天不报
        household: {kind: none, members_n: 3, labor_n: 2}
        events: [{on: 2024-01-10, work.lost: {person: 张三, reason: cut}}]
        expect: {2024-01-10: off}

  # 180天还没有再就业，请乡镇出面（工作任务，不计分）
  - rule: job_loss_long
    kind: task
    label: 长期失业请乡镇出面
    let: {n: "work.lost.unless(work.hired, person).older_than(days(p.jobless_long_days)).within(days(365)).count()"}
    when: n >= 1
    cooldown: 90d
    message: "{{n}}名劳动力失业满{{p.jobless_long_days}}天，请乡镇送岗或安排公益岗"
    tests:
      - name: 满180天派一次任务
        household: {kind: none, members_n: 4}
        events: [{on: 2024-01-10, work.lost: {person: 张三, reason: cut}}]
        expect: {2024-07-07: {truth: "false", task: false}, 2024-07-08: {truth: true, task: true}}
      - name: 期间再就业不派
        household: {kind: none, members_n: 4}
        events: [{on: 2024-01-10, work.lost: {person: 张三, reason: cut}}, {on: 2024-07-07, work.hired: {person: 张三}}]
        expect: {2024-07-08: {truth: "false", task: false}}

  # 有劳动能力的人一个也没有工作，持续30天
  - rule: zero_job
    label: 零就业家庭
    category: work
    tags: [orange, fact]
    sms: 零就业家庭
    let: {workers: "members.filter(m, m.labor)"}
    when: workers.size() >= 1 && workers.all(m, m.job == "none")
    for: 30d
    score: 20
    level: orange
    unknown: "false"
    message: "家里{{workers.size()}}名劳动力都没有工作，已满30天"
    tests:
      - name: 最后一个人失去工作满30天
        household: {kind: out, members_n: 3}
        members: {张三: {labor: true, job: away}, 李四: {labor: true, job: none}, 王五: {labor: false, job: none}}
        events:
          - {on: 2024-03-01, members: {张三: {job: none}}}
          - {on: 2024-05-01, members: {李四: {job: welfare}}}
        expect: {2024-03-30: off, 2024-03-31: {points: 20, level: orange, alert: orange}, 2024-04-30: on, 2024-05-01: off}
      - name: 唯一有工作的人参军走了，满30天；又回来，解除
        household: {kind: out, members_n: 3}
        members: {张三: {labor: true, job: away}, 李四: {labor: true, job: none}}
        events:
          - {on: 2024-03-01, id: z1, person.left: {person: 张三, why: enlisted}}
          - {on: 2024-05-01, reverses: z1}
        expect: {2024-03-30: off, 2024-03-31: {points: 20, level: orange, alert: orange}, 2024-04-30: on, 2024-05-01: off}
      - name: 第29天有人上岗；没有劳动力的家庭不算
        household: {kind: out, members_n: 2}
        members: {张三: {labor: true, job: none}, 李四: {labor: false, job: none}}
        events:
          - {on: 2024-03-01, members: {张三: {job: none}}}
        expect: {2024-03-01: off}

  # 公益岗30天内到期，没有续聘
  - rule: post_ending
    label: 公益岗即将到期
    category: work
    tags: [yellow]
    sms: 公益岗将到期
    when: work.post.where(kind == "welfare").ends_within(days(p.post_days)).unless(work.renewed, person).count() >= 1
    score: 20
    message: "公益岗{{p.post_days}}天内到期，还没有续聘或换岗"
    tests:
      - name: 到期前30天提醒，续聘解除
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-01-01, work.post: {person: 张三, kind: welfare, until: 2024-12-31}}
          - {on: 2024-12-20, work.renewed: {person: 张三}}
        expect: {2024-11-30: off, 2024-12-01: {points: 20, level: yellow}, 2024-12-19: on, 2024-12-20: off}
      - name: 别的岗位不算；到期之后不再提醒
        household: {kind: out, members_n: 3}
        events:
          - {on: 2024-01-01, work.post: {person: 张三, kind: other, until: 2024-06-30}}
          - {on: 2024-01-01, work.post: {person: 李四, kind: welfare, until: 2024-03-31}}
        expect: {2024-02-29: off, 2024-03-01: on, 2024-03-31: on, 2024-04-01: off, 2024-06-20: off}

  # 近90天工资不到上年季均的三成。上年没有记账则不判断
  - rule: wage_collapse
    label: 工资收入骤降
    category: work
    tags: [orange, fact]
    sms: 工资收入骤降
    let:
      now90: income.record.within(days(90)).where(kind == "wage").sum(amount)
      quarter: income.record.between(days(90), days(455)).where(kind == "wage").sum(amount) / 4
    when: now90 < quarter * p.wage_drop
    score: 18
    level: orange
    unknown: "false"
    message: "近90天工资{{now90}}元，上年平均每季{{quarter}}元"
    tests:
      - name: 上年4万、今年一季度1986元，触发；工资恢复解除
        household: {kind: out, members_n: 4}
        events:
          - {on: 2023-06-10, income.record: {kind: wage, amount: 20000}}
          - {on: 2023-11-10, income.record: {kind: wage, amount: 20600}}
          - {on: 2024-03-10, income.record: {kind: wage, amount: 1986}}
          - {on: 2024-04-10, income.record: {kind: wage, amount: 9000}}
        expect: {2024-03-09: off, 2024-03-10: {points: 18, level: orange}, 2024-04-09: on, 2024-04-10: off}
      - name: 正好三成不算；近90天一笔没记不当作零
        household: {kind: out, members_n: 4}
        events:
          - {on: 2023-06-10, income.record: {kind: wage, amount: 40000}}
          - {on: 2024-03-10, income.record: {kind: wage, amount: 3000}}
        expect: {2024-03-09: off, 2024-03-10: off, 2024-06-08: off}
