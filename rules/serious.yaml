# Rules about housing, school, care and reported need, which alert whatever they cost.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 不管花多少钱都要预警的事：房子、上学、有没有人照顾，还有本人和邻居说的。
# hard 是等级。橙色、红色的不问，直接入户；黄色的，ask 写 2 就先问，写 1 是迹象重的（voting.yaml）。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {fire_big: 20000, dropout_days: 7, absent_days: 8}

lists:
  evacuate_kinds: [rain, flood, slide, typhoon] # 哪些灾种的橙色、红色预警要转移隐患点的户；灾种见 schema.yaml 的 danger

rules:
  # ---- 红色：不分昼夜通知入户
  - rule: house_lost
    label: 房屋因灾倒塌
    source: 住房安全有保障
    category: housing
    emergency: true # 再多也不扣住
    sms: 房屋因灾倒塌
    when: house.lost.where(damage == "collapsed").unless(house.repaired).count() >= 1
    level: red # 今晚住哪里，等不得
    each_time: true # 上次办结了，或者隔了七天以上，又报来一次，就再去看
    unknown: "false"
    message: "房屋因灾倒塌，还没有重建"
    tests:
      - name: 倒塌当天红色，重建后过去；一般损坏不算
        household: {kind: none, members_n: 3}
        events:
          - {on: 2024-05-01, house.lost: {cause: flood, damage: slight}}
          - {on: 2024-06-01, house.lost: {cause: flood, damage: collapsed}}
          - {on: 2024-10-01, house.repaired: {}}
        expect: {2024-05-31: {truth: "false", level: none}, 2024-06-01: {truth: true, level: red, alert: red},
          2024-09-30: on, 2024-10-01: off}

  - rule: house_fire
    label: 住房大火
    source: 住房安全有保障
    category: housing
    emergency: true
    sms: 住房遭遇火灾
    let:
      unrepaired_fires: accident.fire.unless(house.repaired).within(days(365))
    when: unrepaired_fires.where(loss.orValue(p.fire_big) >= p.fire_big).count() >= 1
    level: red
    each_time: true
    unknown: "false"
    message: "住房失火，损失满{{p.fire_big}}元或还没有查清，没有修好"
    tests:
      - name: 损失到线或没报金额的，红色；修好后过去
        household: {kind: none, members_n: 3}
        events:
          - {on: 2024-05-01, accident.fire: {loss: 19999.99}}
          - {on: 2024-06-01, accident.fire: {}}
          - {on: 2024-08-01, house.repaired: {}}
          - {on: 2024-09-01, accident.fire: {loss: 20000}}
        expect: {2024-05-01: off, 2024-06-01: {truth: true, level: red}, 2024-08-01: off, 2024-09-01: on}

  - rule: hazard_site
    label: 灾害预警期内的隐患点农户
    source: 自拟：隐患点的户要提前转移
    category: disaster
    emergency: true
    sms: 灾害隐患待转移
    when: >-
      hh.hazard_site && hazard.warning.open().where(kind in evacuate_kinds && level in ["orange", "red"]).count() >= 1
    level: red
    each_time: true # 每场雨都要转移，不因为几天前通知过就不发
    unknown: "false"
    message: "所在地发布了橙色以上灾害预警信号，这户在隐患点名单上，请转移"
    tests:
      - name: 有效期内触发，过了到期日解除；黄色信号不算
        household: {kind: none, members_n: 3, village: 石桥村, hazard_site: true}
        events:
          - {on: 2024-06-20, area: 石桥村, hazard.warning: {kind: rain, level: yellow, until: 2024-06-25}}
          - {on: 2024-07-01, area: 石桥村, hazard.warning: {kind: rain, level: orange, until: 2024-07-03}}
        expect: {2024-06-30: off, 2024-07-01: {truth: true, level: red, alert: red}, 2024-07-03: on, 2024-07-04: off}
      - name: 大雾、高温和不认识的灾种不转移，台风转移
        household: {kind: none, members_n: 3, village: 石桥村, hazard_site: true}
        events:
          - {on: 2024-07-01, area: 石桥村, hazard.warning: {kind: fog, level: red, until: 2024-07-03}}
          - {on: 2024-07-01, area: 石桥村, hazard.warning: {kind: heat, level: orange, until: 2024-07-03}}
          - {on: 2024-07-01, area: 石桥村, hazard.warning: {kind: other, level: red, until: 2024-07-03}}
          - {on: 2024-07-02, area: 石桥村, hazard.warning: {kind: typhoon, level: orange, until: 2024-07-03}}
        expect: {2024-07-01: off, 2024-07-02: on}
      - name: 不在名单上的不算
        household: {kind: none, members_n: 3, village: 石桥村, hazard_site: false}
        events: [{on: 2024-07-01, area: 石桥村, hazard.warning: {kind: rain, level: red, until: 2024-07-03}}]
        expect: {2024-07-01: off}

  # ---- 橙色：马上通知入户
  - rule: house_broken
    label: 房屋因灾严重损坏
    source: 住房安全有保障
    category: housing
    sms: 房屋因灾受损
    when: house.lost.where(damage == "severe").unless(house.repaired).count() >= 1
    level: orange
    each_time: true
    unknown: "false"
    message: "房屋因灾严重损坏，还没有修好"
    tests:
      - name: 严重损坏当天橙色，修好后过去
        household: {kind: none, members_n: 3}
        events: [{on: 2024-06-01, house.lost: {cause: flood, damage: severe}}, {on: 2024-10-01, house.repaired: {}}]
        expect:
          {2024-05-31: off, 2024-06-01: {truth: true, level: orange, alert: orange}, 2024-09-30: on, 2024-10-01: off}

  - rule: house_bad
    label: 住房鉴定为危房
    source: 住房安全有保障；C级、D级列入改造（兴国县、新建区）
    category: housing
    sms: 住房安全隐患
    when: bad_house.count() >= 1
    level: orange
    unknown: "false"
    message: "住房鉴定为C级或D级，还没有改造"
    tests:
      - name: 鉴定为C级当天橙色，重新鉴定为安全就过去；改造完也过去
        household: {kind: none, members_n: 3, house_lived: true}
        events:
          - {on: 2024-02-01, house.inspect: {grade: B}}
          - {on: 2024-03-01, house.inspect: {grade: C}}
          - {on: 2024-04-01, house.inspect: {grade: B}}
          - {on: 2024-05-01, house.inspect: {grade: D}}
          - {on: 2024-06-01, house.repaired: {}}
        expect:
          {2024-02-01: off, 2024-03-01: {truth: true, level: orange}, 2024-04-01: off, 2024-05-01: on, 2024-06-01: off}
      - name: 登记说没人住的也问：登记会过时，邻居知道
        household: {kind: none, members_n: 3, house_lived: false}
        events: [{on: 2024-03-01, house.inspect: {grade: D}}]
        expect: {2024-03-01: on}

  - rule: dropout
    label: 疑似辍学
    source: 义务教育有保障；控辍保学台账（教育部办公厅2024年4月）
    category: school
    sms: 孩子没去上学
    # 复学、办了缓学或送教上门、在别处入了学，都不算辍学
    let:
      left_school: edu.dropout.within(days(730))
      still_out: left_school.unless(edu.back, person).unless(edu.exempt, person).unless(edu.enrolled, person)
    when: still_out.older_than(days(p.dropout_days)).count() >= 1
    level: orange
    unknown: "false"
    message: "有孩子疑似辍学满{{p.dropout_days}}天，没有返校"
    tests:
      - name: 满7天没返校橙色，复学当天过去，别的孩子复学不算
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-03-01, edu.dropout: {person: 小红}}
          - {on: 2024-03-10, edu.back: {person: 小明}}
          - {on: 2024-03-20, edu.back: {person: 小红}}
        expect:
          {2024-03-07: off, 2024-03-08: {truth: true, level: orange, alert: orange}, 2024-03-10: on, 2024-03-20: off}
      - name: 办了缓学，或者在别处入了学，不算
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-03-01, edu.dropout: {person: 小红}}
          - {on: 2024-03-05, edu.exempt: {person: 小红}}
          - {on: 2024-03-01, edu.dropout: {person: 小明}}
          - {on: 2024-03-06, edu.enrolled: {person: 小明, stage: primary}}
        expect: {2024-03-08: off}
      - name: 孩子迁走了就不再找；迁出撤销了接着找
        household: {kind: none, members_n: 4}
        members: {张三: {labor: true}, 小红: {birth: 2012-01-01}}
        events:
          - {on: 2024-03-01, edu.dropout: {person: 小红}}
          - {on: 2024-03-04, id: moved, person.left: {person: 小红, why: moved}}
          - {on: 2024-03-20, reverses: moved}
        expect: {2024-03-08: off, 2024-03-20: {truth: true, level: orange}}

  - rule: care_lost
    label: 有人不能自理，还没落实照护
    source: 自拟：缺人照顾，从花销上看不出来
    category: disabled
    sms: 家里缺人照顾
    when: care.lost.unless(care.arranged, person).count() >= 1
    level: orange
    each_time: true
    unknown: "false"
    message: "有人失去自理能力，还没有落实照护"
    tests:
      - name: 当天橙色，落实照护后过去，落实的是别人不算
        household: {kind: none, members_n: 3}
        events:
          - {on: 2024-03-01, care.lost: {person: 张三}}
          - {on: 2024-03-10, care.arranged: {person: 李四}}
          - {on: 2024-04-01, care.arranged: {person: 张三}}
        expect:
          {2024-02-29: off, 2024-03-01: {truth: true, level: orange, alert: orange}, 2024-03-31: on, 2024-04-01: off}

  - rule: named
    label: 走访发现或村里指出
    source: 干部排查是发现困难的渠道之一；哪户应付不了，只有身边的人知道
    category: visit
    sms: 走访发现困难
    # 停水、受灾时问全村（village.yaml），邻居已经说了这户应付不了，不再问第二遍。干部短信上报的户也记在这里
    when: family.named.within(days(30)).count() >= 1
    each_time: true # 查实无风险的不再算数；又有人反映，就再去看
    level: orange
    unknown: "false"
    message: "干部走访发现，或问村里时有人指出这户应付不了"
    tests:
      - name: 指出当天橙色，不再问，直接入户；满30天移出
        household: {kind: none, members_n: 3}
        events: [{on: 2024-03-01, family.named: {}}]
        expect:
          {2024-02-29: off, 2024-03-01: {truth: true, level: orange, alert: orange}, 2024-03-30: on, 2024-03-31: off}

  # ---- 黄色：去不去照表决办法
  - rule: self_report
    label: 农户申报困难
    source: 农户自主申报是发现困难的渠道之一，应当受理
    category: report
    sms: 自己申报困难
    when: self.report.within(days(60)).count() >= 1
    level: yellow
    ask: 1
    unknown: "false"
    message: "农户近60天申报过困难"
    tests:
      - name: 申报当天黄色，撤回申报就过去；满60天移出
        household: {kind: none, members_n: 3}
        events:
          - {on: 2024-03-01, id: s1, self.report: {kind: ill}}
          - {on: 2024-03-04, reverses: s1}
          - {on: 2024-04-01, self.report: {kind: ill}}
        expect: {2024-03-01: {truth: true, level: yellow, alert: yellow}, 2024-03-04: off, 2024-04-01: on,
          2024-05-30: on, 2024-05-31: off}

  - rule: absence
    label: 孩子缺课多
    source: 义务教育有保障；控辍保学台账（教育部办公厅2024年4月）
    category: school
    sms: 孩子缺课多
    when: edu.absence.within(days(30)).sum(days_absent) >= p.absent_days
    level: yellow
    ask: 1
    unknown: "false"
    message: "30天里缺课满{{p.absent_days}}天"
    tests:
      - name: 两次合计满8天黄色，第一次满30天移出
        household: {kind: none, members_n: 4}
        events:
          - {on: 2024-03-01, edu.absence: {person: 小红, days_absent: 3}}
          - {on: 2024-03-10, edu.absence: {person: 小红, days_absent: 4}}
          - {on: 2024-03-11, edu.absence: {person: 小红, days_absent: 1}}
        expect: {2024-03-10: off, 2024-03-11: {truth: true, level: yellow}, 2024-03-30: on, 2024-03-31: off}

  - rule: benefit_stopped
    label: 待遇停发
    source: 自拟：渐退期满不等于已经过得去
    category: policy
    sms: 待遇停发
    let:
      stops: aid.stopped.within(days(60))
      # 写明了是谁的，他本人又批了待遇、又上了这一项的名单才算过去；没写的，要批了同一项
      own_stops: >-
        stops.where(known(person)).unless(aid.granted.where(known(person)), person)
        .unless(aid.granted.where(!known(person)), kind)
      family_stops: stops.where(!known(person)).unless(aid.granted, kind)
      # 名单上写着停发的，或者完整的名单上没有了的。低保转成特困供养的、另有一行包括全家的不算
      dibao_endings: dibao.listed.ended().within(days(60))
      own_dibao_stopped: >-
        (own_stops.where(kind == "dibao").unless(dibao.listed, person).exists() && own_stops.where(kind == "dibao")
        .unless(tekun.listed, person).exists())
        || dibao_endings.where(known(person)).unless(tekun.listed, person).exists()
      family_dibao_stopped: >-
        (family_stops.where(kind == "dibao").unless(dibao.listed).exists() || dibao_endings.exists(!known(person)))
        && !is_all_tekun
      other_stopped: >-
        own_stops.exists(!(kind in ["dibao", "tekun", "pension", "living", "care"]))
        || family_stops.exists(kind != "dibao")
        || own_stops.where(kind == "tekun").unless(tekun.listed, person).exists()
        || own_stops.where(kind == "pension").unless(pension.listed, person).exists()
        || own_stops.where(kind == "living").unless(living.listed, person).exists()
        || own_stops.where(kind == "care").unless(nursing.listed, person).exists()
        || tekun.listed.ended().within(days(60)).exists() || pension.listed.ended().within(days(60)).exists()
        || living.listed.ended().within(days(60)).unless(tekun.listed, person).exists()
        || nursing.listed.ended().within(days(60)).unless(tekun.listed, person).exists()
    when: (own_dibao_stopped && !dibao_covers_all) || family_dibao_stopped || other_stopped
    level: yellow
    ask: 2
    unknown: "false"
    message: "近60天有低保、补贴等待遇停发或渐退期满"
    tests:
      - name: 停发当天黄色，重新批准就过去；没有重批的满60天移出
        household: {kind: out, members_n: 3, income_12m: 400000}
        events:
          - {on: 2024-03-01, aid.stopped: {kind: dibao}}
          - {on: 2024-04-01, aid.granted: {kind: dibao}}
          - {on: 2024-06-01, aid.stopped: {kind: dibao}}
        expect:
          {2024-02-29: off, 2024-03-01: {truth: true, level: yellow}, 2024-04-01: off, 2024-07-30: on, 2024-07-31: off}
      - name: 停发以后本人又上了这一项的名单就过去，别人上了不算
        household: {kind: out, members_n: 3, income_12m: 400000}
        events:
          - {on: 2024-03-01, aid.stopped: {kind: dibao, person: 张三}}
          - {on: 2024-03-10, dibao.listed: {person: 张三, covered: 1}}
          - {on: 2024-04-01, aid.stopped: {kind: living, person: 张三}}
          - {on: 2024-04-05, living.listed: {person: 李四}}
          - {on: 2024-04-10, living.listed: {person: 张三}}
        expect: {2024-03-09: on, 2024-03-10: off, 2024-04-09: on, 2024-04-10: off}
      - name: 低保转成特困供养，名单到了就过去
        household: {kind: out, members_n: 1, income_12m: 400000}
        events: [{on: 2024-03-01, aid.stopped: {kind: dibao}}, {on: 2024-03-10, tekun.listed: {person: 张三}}]
        expect: {2024-03-09: on, 2024-03-10: off}
      - name: 别人的特困供养、别人新批的补贴不顶用；本人去世就不再问
        household: {kind: out, members_n: 3, income_12m: 400000}
        members: {张三: {labor: true}, 李四: {labor: false}, 老张: {birth: 1945-01-01}}
        events:
          - {on: 2024-03-01, aid.stopped: {kind: dibao, person: 李四}}
          - {on: 2024-03-02, tekun.listed: {person: 老张}}
          - {on: 2024-03-03, aid.granted: {kind: dibao, person: 张三}}
          - {on: 2024-03-04, person.death: {person: 李四}}
        expect: {2024-03-03: on, 2024-03-04: off}

  - rule: disabled
    label: 新评重度残疾
    source: 新增重度残疾按月推送（烟台市）
    category: disabled
    sms: 新增照料负担
    let: # 名单每月重报，所以看证上的日期，不看名单的日期
      severe_cards: disability.listed.where(grade <= 2 && known(since)).unless(disability.expired, person)
    when: >-
      new_disabled.within(days(60)).count() >= 1 || (severe_cards.exists()
      && today - severe_cards.max(since) < days(60))
    level: yellow
    ask: 2
    unknown: "false"
    message: "近60天有人新评为一级或二级残疾"
    tests:
      - name: 二级算，三级不算；残疾证注销就过去；满60天移出
        household: {kind: none, members_n: 3, income_12m: 40000, cushion: 4}
        events:
          - {on: 2024-02-01, disability.granted: {person: 张三, grade: 3}}
          - {on: 2024-03-01, disability.granted: {person: 李四, grade: 2}}
          - {on: 2024-03-10, disability.expired: {person: 李四}}
          - {on: 2024-04-01, disability.granted: {person: 王五, grade: 1}}
        expect:
          {2024-02-01: off, 2024-03-01: {truth: true, level: yellow}, 2024-03-10: off, 2024-05-30: on, 2024-05-31: off}
      - name: 残联名单上新发的证也算，重报不延长；老证、三级、没写日期的不算
        household: {kind: none, members_n: 4, income_12m: 40000, cushion: 4}
        events:
          - {on: 2024-03-01, disability.listed: {person: 张三, grade: 1, since: 2015-06-01}}
          - {on: 2024-03-01, disability.listed: {person: 李四, grade: 3, since: 2024-02-20}}
          - {on: 2024-03-01, disability.listed: {person: 王五, grade: 2}}
          - {on: 2024-04-10, disability.listed: {person: 李四, grade: 2, since: 2024-04-01}}
          - {on: 2024-05-10, disability.listed: {person: 李四, grade: 2, since: 2024-04-01}}
        expect: {2024-03-01: off, 2024-04-10: {truth: true, level: yellow}, 2024-05-30: on, 2024-05-31: off}

  - rule: left_alone
    label: 亲人去世后只剩老人孩子
    source: 自拟：缺人照顾，从花销上看不出来
    category: support
    sms: 家里只剩老小
    let:
      bereaved: person.death.within(days(60)).count() >= 1
      only_old_or_young: members.all(m, years_since(m.birth) < 16 || years_since(m.birth) >= 60)
    when: bereaved && only_old_or_young
    level: yellow
    ask: 2
    unknown: "false"
    message: "近60天有亲人去世，家里只剩老人或孩子"
    tests:
      - name: 儿子去世，只剩老人和孩子，家底再厚也问；满60天移出
        household: {kind: none, members_n: 3, income_12m: 400000}
        members: {张三: {birth: 1980-05-01}, 老张: {birth: 1950-05-01}, 小张: {birth: 2012-05-01}}
        events: [{on: 2024-03-01, person.death: {person: 张三}}]
        expect: {2024-02-29: off, 2024-03-01: {truth: true, level: yellow}, 2024-04-29: on, 2024-04-30: off}
      - name: 还有大人在，不算
        household: {kind: none, members_n: 3}
        members: {张三: {birth: 1980-05-01}, 李四: {birth: 1982-05-01}, 老张: {birth: 1950-05-01}}
        events: [{on: 2024-03-01, person.death: {person: 张三}}]
        expect: {2024-03-01: off}

  - rule: support
    label: 赡养或生活有困难
    source: 自拟：缺人照顾，从花销上看不出来
    category: support
    sms: 反映生活困难
    when: complaint.within(days(90)).where(kind in ["support", "living"]).unless(support.resolved).count() >= 1
    level: yellow
    ask: 2
    unknown: "false"
    message: "近90天信访反映赡养纠纷或生活困难"
    tests:
      - name: 反映当天黄色，赡养落实就过去；别的信访不算；满90天移出
        household: {kind: none, members_n: 2}
        events:
          - {on: 2024-02-01, complaint: {kind: policy}}
          - {on: 2024-03-01, complaint: {kind: support}}
          - {on: 2024-03-20, support.resolved: {}}
          - {on: 2024-04-01, complaint: {kind: living}}
        expect:
          {2024-02-29: off, 2024-03-01: {truth: true, level: yellow}, 2024-03-20: off, 2024-06-29: on, 2024-06-30: off}
