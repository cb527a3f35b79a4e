# 按村、乡镇看的规则：一个地方一个个案，发给那里的工作队，附重点户名单（每户一个核实任务），不逐户发短信。
# subject: 看什么地方，事件是那里所有户的事件（多一个字段 household）加上那个地方的事件；list: 哪些户列入名单。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {cluster_n: 3, cluster_new_n: 2, cluster_days: 90, reports_n: 3, reports_days: 30, disaster_days: 30, hail_severity: 3, layoff_n: 2, price_drop: 30, price_days: 90,
  unsold_days: 30, product_share: 0.3, silent_days: 60, silent_usual: 3, jobless_days: 90, elder_age: 65}

rules:
  # 同一类大病累计人数多
  - rule: illness_cluster
    subject: village
    label: 村里同类大病较多
    category: health
    sms: 大病较为集中
    when: health.severe.by(illness).exists(distinct(person) >= p.cluster_n)
    score: 35
    level: orange
    list: health.severe.count() >= 1
    message: "{{area.name}}有一类大病达到{{p.cluster_n}}人，请卫健部门调查"
    tests:
      - name: 同一类第三个人才算，另一类不凑数，同一个人报两次只算一个
        household: {kind: out}
        households: {乙户: {kind: none}, 丙户: {kind: none}, 丁户: {kind: none}}
        events:
          - {on: 2024-01-10, health.severe: {person: 张三, illness: dust}}
          - {on: 2024-01-20, health.severe: {person: 张三, illness: dust}}
          - {on: 2024-02-01, of: 乙户, health.severe: {person: 李四, illness: dust}}
          - {on: 2024-02-05, of: 丙户, health.severe: {person: 王五, illness: cancer}}
          - {on: 2024-03-01, of: 丙户, health.severe: {person: 赵六, illness: dust}}
        expect: {2024-02-05: off, 2024-03-01: {points: 35, level: orange, listed: [T0001, 乙户, 丙户]}}
      - name: 别的村的不算
        household: {kind: out, village: 石桥村}
        households: {乙户: {kind: none, village: 东沟村}}
        events:
          - {on: 2024-01-10, health.severe: {person: 张三, illness: dust}}
          - {on: 2024-01-11, health.severe: {person: 李四, illness: dust}}
          - {on: 2024-02-01, of: 乙户, health.severe: {person: 王五, illness: dust}}
        expect: {2024-02-01: off}

  # 近期新发大病多，不分病种
  - rule: illness_new
    subject: village
    label: 村里新发大病较多
    category: health
    sms: 新发大病较多
    let:
      n: health.severe.within(days(p.cluster_days)).distinct(person)
      homes: health.severe.within(days(p.cluster_days)).distinct(household)
    when: n >= p.cluster_new_n && homes >= 2 # 一户几个人是那一户的事，几户才是扩散
    score: 30
    level: orange
    list: health.severe.within(days(p.cluster_days)).count() >= 1
    message: "{{area.name}}{{p.cluster_days}}天内{{homes}}户新发大病{{n}}人，请卫健部门调查"
    tests:
      - name: 第二户第二人触发，满90天前一人移出后解除
        household: {kind: out, village: 石桥村}
        households: {乙户: {kind: none}}
        events:
          - {on: 2024-01-10, health.severe: {person: 张三, illness: cancer}}
          - {on: 2024-02-01, of: 乙户, health.severe: {person: 李四, illness: heart}}
        expect: {2024-01-31: off, 2024-02-01: {points: 30, level: orange, listed: [T0001, 乙户], message: 石桥村90天内2户新发大病2人，请卫健部门调查}, 2024-04-08: on, 2024-04-09: off}
      - name: 都在一户，不是扩散
        household: {kind: out}
        events:
          - {on: 2024-01-10, health.severe: {person: 张三, illness: cancer}}
          - {on: 2024-02-01, health.severe: {person: 李四, illness: heart}}
        expect: {2024-02-01: off}
      - name: 隔得太久不算
        household: {kind: out}
        households: {乙户: {kind: none}}
        events:
          - {on: 2024-01-10, health.severe: {person: 张三, illness: cancer}}
          - {on: 2024-04-09, of: 乙户, health.severe: {person: 李四, illness: heart}}
        expect: {2024-04-09: off}

  # 同一类困难的申报扎堆，先看是不是同一件事
  - rule: reports_cluster
    subject: village
    label: 村里同类困难申报集中
    category: report
    sms: 同类申报集中
    let: {reports: self.report.within(days(p.reports_days))}
    when: reports.by(kind).exists(distinct(household) >= p.reports_n)
    score: 30
    level: orange
    list: self.report.within(days(p.reports_days)).count() >= 1
    message: "{{area.name}}{{p.reports_days}}天内有一类困难申报达到{{p.reports_n}}户，请核实是否同一原因"
    tests:
      - name: 同一类第三户才算，满30天移出
        household: {kind: out, village: 石桥村}
        households: {乙户: {kind: none}, 丙户: {kind: none}, 丁户: {kind: none}}
        events:
          - {on: 2024-01-10, self.report: {kind: jobless}}
          - {on: 2024-01-12, of: 乙户, self.report: {kind: jobless}}
          - {on: 2024-01-12, of: 乙户, self.report: {kind: jobless}}
          - {on: 2024-01-15, of: 丙户, self.report: {kind: ill}}
          - {on: 2024-01-20, of: 丁户, self.report: {kind: jobless}}
        expect:
          2024-01-15: off
          2024-01-20: {points: 30, level: orange, message: 石桥村30天内有一类困难申报达到3户，请核实是否同一原因}
          2024-02-08: on
          2024-02-09: off

  # 灾情报告或者冰雹覆盖一个村：一个村一条，名单上只列重点户
  - rule: disaster_village
    subject: village
    label: 村里发生灾情
    category: disaster
    sms: 灾情待核
    when: disaster.area.within(days(p.disaster_days)).count() >= 1 || disaster.hail.within(days(p.disaster_days)).max(severity).orValue(0) >= p.hail_severity
    score: 30
    level: orange
    list: hh.kind in poor_kinds || known(hh.dibao) && hh.dibao || bad_house.count() >= 1 || hh.members_n == 1 && members.exists(m, years_since(m.birth) >= p.elder_age)
    message: "{{area.name}}发生灾情，全村{{area.households}}户，请48小时内核实名单上的重点户"
    tests:
      - name: 一个村一条，名单列脱贫户、低保户、危房户、独居老人，一般农户不列
        household: {kind: unstable, village: 石桥村}
        households: {低保户: {kind: none, dibao: true}, 危房户: {kind: none, dibao: false}, 一般户: {kind: none, dibao: false, members_n: 3}, 老人户: {kind: none, members_n: 1}}
        events:
          - {on: 2024-05-01, of: 危房户, house.inspect: {grade: C}}
          - {on: 2024-05-01, of: 老人户, members: {老张: {birth: 1950-01-01}}}
          - {on: 2024-06-03, area: 石桥村, disaster.area: {kind: flood, affected: 120}}
        expect: {2024-06-02: off, 2024-06-03: {points: 30, level: orange, alert: orange, listed: [T0001, 低保户, 危房户, 老人户]}, 2024-07-02: on, 2024-07-03: off}
      - name: 气象局报来的冰雹也算，强度不够的不算
        household: {kind: unstable, village: 石桥村}
        households: {一般户: {kind: none, dibao: false, members_n: 3}}
        events:
          - {on: 2024-06-01, area: 石桥村, disaster.hail: {severity: 2}}
          - {on: 2024-06-03, area: 石桥村, disaster.hail: {severity: 3}}
        expect: {2024-06-02: off, 2024-06-03: {points: 30, alert: orange, listed: [T0001]}, 2024-07-03: off}
      - name: 灾情续报、核报是同一件事，撤销后解除；别的村的灾情不算
        household: {kind: unstable, village: 石桥村}
        events:
          - {on: 2024-06-01, area: 东沟村, disaster.area: {kind: flood}}
          - {on: 2024-06-03, id: d1, area: 石桥村, disaster.area: {kind: flood}}
          - {on: 2024-06-04, reverses: d1}
        expect: {2024-06-02: off, 2024-06-03: on, 2024-06-04: off}

  # 一个乡镇30天里被裁、关停而失业、还没有再就业的人多
  - rule: mass_layoff
    subject: township
    label: 乡镇集中失业
    category: work
    sms: 集中失业
    let:
      n: work.lost.within(days(30)).where(reason in ["cut", "closed"]).unless(work.hired, person).distinct(person)
      homes: work.lost.within(days(30)).where(reason in ["cut", "closed"]).unless(work.hired, person).distinct(household)
    when: n >= p.layoff_n
    score: 20
    level: orange
    list: work.lost.within(days(30)).where(reason in ["cut", "closed"]).unless(work.hired, person).count() >= 1
    message: "{{area.name}}30天内{{homes}}户{{n}}人被裁或因关停失业，请人社部门送岗"
    tests:
      - name: 第二人触发，有人再就业解除
        household: {kind: out}
        households: {乙户: {kind: none}}
        events:
          - {on: 2024-03-01, work.lost: {person: 张三, reason: closed}}
          - {on: 2024-03-10, of: 乙户, work.lost: {person: 李四, reason: cut}}
          - {on: 2024-03-20, of: 乙户, work.hired: {person: 李四}}
        expect: {2024-03-09: off, 2024-03-10: {points: 20, level: orange, alert: orange, listed: [T0001, 乙户]}, 2024-03-19: on, 2024-03-20: off}
      - name: 自己返乡的不算，隔了30天的不算
        household: {kind: out}
        households: {乙户: {kind: none}, 丙户: {kind: none}}
        events:
          - {on: 2024-03-01, work.lost: {person: 张三, reason: closed}}
          - {on: 2024-03-10, of: 乙户, work.lost: {person: 李四, reason: back}}
          - {on: 2024-03-31, of: 丙户, work.lost: {person: 王五, reason: cut}}
        expect: {2024-03-10: off, 2024-03-31: off}

  # 厂点关停
  - rule: site_closed
    subject: village
    label: 村里厂点关停
    category: work
    sms: 厂点关停
    when: work.closed.within(days(60)).count() >= 1
    score: 20
    level: orange
    list: work.lost.within(days(60)).unless(work.hired, person).count() >= 1
    message: "{{area.name}}有厂点关停，请人社部门送岗"
    tests:
      - name: 关停当天触发，名单列失业的户，满60天移出
        household: {kind: out, village: 石桥村}
        households: {乙户: {kind: none}}
        events:
          - {on: 2024-03-01, area: 石桥村, work.closed: {workers: 30}}
          - {on: 2024-03-01, of: 乙户, work.lost: {person: 李四, reason: closed}}
        expect: {2024-02-29: off, 2024-03-01: {points: 20, level: orange, listed: [乙户]}, 2024-04-29: on, 2024-04-30: off}
      - name: 别的村关停不算
        household: {kind: out, village: 石桥村}
        events: [{on: 2024-03-01, area: 东沟村, work.closed: {workers: 30}}]
        expect: {2024-03-01: off}

  # 动植物疫情，没有解除之前
  - rule: epidemic
    subject: village
    label: 村里动植物疫情
    category: industry
    sms: 动植物疫情
    when: farm.epidemic.within(days(180)).unless(farm.controlled).count() >= 1
    score: 20
    level: orange
    list: farm.loss.within(days(90)).count() >= 1
    message: "{{area.name}}发生动植物疫情，还没有解除，请农业农村部门指导"
    tests:
      - name: 疫情当天触发，名单列已经有损失的户，解除后消除
        household: {kind: out, village: 石桥村}
        households: {乙户: {kind: none}}
        events:
          - {on: 2024-03-01, area: 石桥村, farm.epidemic: {kind: animal}}
          - {on: 2024-03-02, of: 乙户, farm.loss: {amount: 800, kind: animal}}
          - {on: 2024-04-01, area: 石桥村, farm.controlled: {}}
        expect: {2024-02-29: off, 2024-03-02: {points: 20, level: orange, listed: [乙户]}, 2024-03-31: on, 2024-04-01: off}
      - name: 只有农户损失、没有疫情报告，不按村报
        household: {kind: out, village: 石桥村}
        events: [{on: 2024-03-02, farm.loss: {amount: 9000}}]
        expect: {2024-03-02: off}

  # 农产品价格比三年均价跌三成以上
  - rule: price_fall
    subject: township
    label: 主要农产品大跌价
    category: industry
    sms: 农产品大跌价
    when: market.price.within(days(p.price_days)).where(change <= p.price_drop * -1).unless(market.price.where(change > p.price_drop * -1), product).count() >= 1
    score: 20
    list: hh.product_share >= p.product_share && market.price.within(days(p.price_days)).where(product == hh.product && change <= p.price_drop * -1).count() >= 1
    message: "{{area.name}}有农产品价格比三年均价跌了{{p.price_drop}}%以上，请商务、农业部门组织收购"
    tests:
      - name: 跌三成触发，名单列靠它吃饭的户，回升后解除
        household: {kind: out, township: 大溪镇, product: fruit, product_share: 0.5}
        households: {种菜户: {kind: out, product: vegetable, product_share: 0.8}, 少种户: {kind: out, product: fruit, product_share: 0.29}}
        events:
          - {on: 2024-09-01, area: 大溪镇, market.price: {product: fruit, change: -30}}
          - {on: 2024-10-10, area: 大溪镇, market.price: {product: fruit, change: -10}}
        expect: {2024-08-31: off, 2024-09-01: {points: 20, level: yellow, listed: [T0001]}, 2024-10-09: on, 2024-10-10: off}
      - name: 跌不到三成不算
        household: {kind: out, township: 大溪镇, product: fruit, product_share: 0.5}
        events: [{on: 2024-09-01, area: 大溪镇, market.price: {product: fruit, change: -29.9}}]
        expect: {2024-09-01: off}

  # 滞销满30天
  - rule: unsold
    subject: village
    label: 农产品滞销
    category: industry
    sms: 农产品滞销
    when: market.unsold.within(days(180)).unless(market.sold, product).older_than(days(p.unsold_days)).count() >= 1
    score: 20
    list: hh.product_share >= p.product_share && market.unsold.within(days(180)).unless(market.sold, product).where(product == hh.product).count() >= 1
    message: "{{area.name}}有农产品滞销满{{p.unsold_days}}天，请商务、农业部门组织收购"
    tests:
      - name: 第30天触发，卖掉解除
        household: {kind: out, village: 石桥村, product: tea, product_share: 0.3}
        events:
          - {on: 2024-05-01, area: 石桥村, market.unsold: {product: tea}}
          - {on: 2024-07-01, area: 石桥村, market.sold: {product: tea}}
        expect: {2024-05-30: off, 2024-05-31: {points: 20, level: yellow, listed: [T0001]}, 2024-06-30: on, 2024-07-01: off}
      - name: 第29天卖掉不报，卖掉别的不算
        household: {kind: out, village: 石桥村, product: tea, product_share: 0.3}
        events:
          - {on: 2024-05-01, area: 石桥村, market.unsold: {product: tea}}
          - {on: 2024-05-02, area: 石桥村, market.unsold: {product: fruit}}
          - {on: 2024-05-30, area: 石桥村, market.sold: {product: tea}}
        expect: {2024-05-31: off, 2024-06-01: on}

  # O1：一个村两个月没有一张医疗账单，往年这么长的日子里总有十几张：多半是数据断了，不是没有人看病
  - rule: bills_silent
    subject: village
    label: 村里久无医疗账单
    category: report
    sms: 久无医疗账单
    daily: true # 账单天天来，一天看一次就够
    let: {usual: "int(medical.bill.between(days(p.silent_days), days(425)).count() * p.silent_days / double(425 - p.silent_days))"}
    when: medical.bill.within(days(p.silent_days)).count() == 0 && usual >= p.silent_usual
    score: 20
    message: "{{area.name}}已{{p.silent_days}}天没有医疗账单，往年同样长的日子约有{{usual}}张，请核对医保局的数据"
    tests:
      - name: 往年60天里约3张（一年19张），最后一张满60天起预警，来一张，第二天解除
        household: {kind: out, village: 石桥村}
        households: {乙户: {kind: none}}
        events:
          - {on: 2023-01-05, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-01-21, of: 乙户, medical.bill: {person: 李四, kind: outpatient, self_paid: 30}}
          - {on: 2023-02-06, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-02-22, of: 乙户, medical.bill: {person: 李四, kind: outpatient, self_paid: 30}}
          - {on: 2023-03-10, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-03-26, of: 乙户, medical.bill: {person: 李四, kind: outpatient, self_paid: 30}}
          - {on: 2023-04-11, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-04-27, of: 乙户, medical.bill: {person: 李四, kind: outpatient, self_paid: 30}}
          - {on: 2023-05-13, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-05-29, of: 乙户, medical.bill: {person: 李四, kind: outpatient, self_paid: 30}}
          - {on: 2023-06-14, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-06-30, of: 乙户, medical.bill: {person: 李四, kind: outpatient, self_paid: 30}}
          - {on: 2023-07-16, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-08-01, of: 乙户, medical.bill: {person: 李四, kind: outpatient, self_paid: 30}}
          - {on: 2023-08-17, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-09-02, of: 乙户, medical.bill: {person: 李四, kind: outpatient, self_paid: 30}}
          - {on: 2023-09-18, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-10-04, of: 乙户, medical.bill: {person: 李四, kind: outpatient, self_paid: 30}}
          - {on: 2023-10-20, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-12-29, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
        expect: {2023-12-18: off, 2023-12-19: {points: 20, level: yellow, alert: yellow, message: 石桥村已60天没有医疗账单，往年同样长的日子约有3张，请核对医保局的数据}, 2023-12-30: off}
      - name: 整个医保局都静默时不怪这个村：先压住，等医保局恢复
        household: {kind: out}
        stale: {医保局: 2023-10-20}
        events:
          - {on: 2023-01-05, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-02-06, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-03-10, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-04-11, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-05-13, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-06-14, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-07-16, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-08-17, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-09-18, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-10-20, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-01-21, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-02-22, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-03-26, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-04-27, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-05-29, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-06-30, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-08-01, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-09-02, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-10-04, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
        expect: {2023-12-19: off}
      - name: 往年就少的村不报
        household: {kind: out}
        events:
          - {on: 2023-01-05, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-02-06, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-03-10, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-04-11, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-05-13, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-06-14, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-07-16, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-08-17, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-09-18, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
          - {on: 2023-10-20, medical.bill: {person: 张三, kind: outpatient, self_paid: 30}}
        expect: {2023-12-19: off, 2024-01-18: off}
