# 因残、失能、赡养。
# 写测试时的数字；县里改 params.yaml 不影响测试
test_params: {elder_age: 65, elder_days: 90, disabled_days: 180, support_days: 90}

rules:
  # 新评一、二级，两项补贴没落实之前
  - rule: disabled_severe
    label: 新评重度残疾
    category: disabled
    tags: [orange, fact]
    sms: 新增重度残疾
    when: disability.granted.within(days(p.disabled_days)).where(grade <= 2).unless(aid.granted.where(kind in disabled_aid)).count() >= 1
    score: 25
    level: orange
    message: "{{p.disabled_days}}天内有人评为一、二级残疾，两项补贴还没有批下来"
    tests:
      - name: 二级当天橙色，补贴批下来解除
        household: {kind: none, members_n: 3}
        events:
          - {on: 2024-03-01, disability.granted: {person: 张三, kind: body, grade: 2}}
          - {on: 2024-04-10, aid.granted: {kind: care}}
        expect: {2024-03-01: {points: 25, level: orange, alert: orange}, 2024-04-09: on, 2024-04-10: off}
      - name: 三级不算这条，批了低保也不算落实补贴
        household: {kind: none, members_n: 3}
        events:
          - {on: 2024-03-01, disability.granted: {person: 张三, grade: 3}}
          - {on: 2024-03-02, disability.granted: {person: 李四, grade: 1}}
          - {on: 2024-03-03, aid.granted: {kind: dibao}}
        expect: {2024-03-01: off, 2024-03-02: on, 2024-03-03: on, 2024-08-28: on, 2024-08-29: off}

  # 三、四级
  - rule: disabled_light
    label: 新评三、四级残疾
    category: disabled
    tags: [yellow, fact]
    sms: 新增残疾成员
    when: disability.granted.within(days(p.disabled_days)).where(grade >= 3).unless(aid.granted.where(kind in disabled_aid)).count() >= 1
    score: 20
    message: "{{p.disabled_days}}天内有人评为三、四级残疾"
    tests:
      - name: 三级黄色，满180天移出
        household: {kind: none, members_n: 3}
        events: [{on: 2024-03-01, disability.granted: {person: 张三, grade: 3}}]
        expect: {2024-03-01: {points: 20, level: yellow}, 2024-08-27: on, 2024-08-28: off}
      - name: 二级归上一条
        household: {kind: none, members_n: 3}
        events: [{on: 2024-03-01, disability.granted: {person: 张三, grade: 2}}]
        expect: {2024-03-01: off}

  # 一户多残，不论等级，注销的不算
  - rule: disabled_second
    label: 一户多残
    category: disabled
    tags: [orange, fact]
    sms: 一户多残
    let: {n: "disability.granted.unless(disability.expired, person).distinct(person)"}
    when: n >= 2
    score: 28
    level: orange
    message: "家里有{{n}}人持残疾证"
    tests:
      - name: 第二个人评残当天，注销一个就解除
        household: {kind: none, members_n: 4}
        events:
          - {on: 2023-05-01, disability.granted: {person: 张三, grade: 4}}
          - {on: 2024-03-01, disability.granted: {person: 李四, grade: 4}}
          - {on: 2024-09-01, disability.expired: {person: 张三}}
        expect: {2024-02-29: off, 2024-03-01: {points: 28, level: orange}, 2024-08-31: on, 2024-09-01: off}
      - name: 同一个人换发残疾证不算两个
        household: {kind: none, members_n: 4}
        events:
          - {on: 2023-05-01, disability.granted: {person: 张三, grade: 4}}
          - {on: 2024-03-01, disability.granted: {person: 张三, grade: 3}}
        expect: {2024-03-01: off}

  # 生活不能自理，照护没落实之前
  - rule: care_lost
    label: 有人失去自理能力
    category: disabled
    tags: [orange, fact]
    sms: 失能无人照护
    let: {n: "care.lost.unless(care.arranged, person).distinct(person)"}
    when: n >= 1
    score: 28
    level: orange
    message: "{{n}}人失去生活自理能力，照护还没有落实"
    tests:
      - name: 当天橙色，落实照护解除
        household: {kind: none, members_n: 2}
        events:
          - {on: 2024-03-01, care.lost: {person: 张三}}
          - {on: 2024-03-20, care.arranged: {person: 张三}}
        expect: {2024-03-01: {points: 28, level: orange, alert: orange}, 2024-03-19: on, 2024-03-20: off}
      - name: 给别人落实照护不算；误报撤销就解除
        household: {kind: none, members_n: 2}
        events:
          - {on: 2024-03-01, id: c1, care.lost: {person: 张三}}
          - {on: 2024-03-02, care.arranged: {person: 李四}}
          - {on: 2024-03-05, reverses: c1}
        expect: {2024-03-04: on, 2024-03-05: off}

  # 赡养纠纷的投诉；独居老人的部分见下一条
  - rule: support_dispute
    label: 老人赡养未落实
    category: support
    tags: [yellow]
    sms: 老人赡养问题
    when: complaint.within(days(p.support_days)).where(kind == "support").unless(support.resolved).count() >= 1
    score: 20
    message: "{{p.support_days}}天内有赡养方面的投诉，还没有调解落实"
    tests:
      - name: 投诉当天黄色，调解落实解除
        household: {kind: none, members_n: 1}
        events:
          - {on: 2024-03-01, complaint: {kind: support}}
          - {on: 2024-03-21, support.resolved: {}}
        expect: {2024-03-01: {points: 20, level: yellow}, 2024-03-20: on, 2024-03-21: off}
      - name: 别的投诉不算，满90天移出
        household: {kind: none, members_n: 1}
        events:
          - {on: 2024-02-01, complaint: {kind: policy}}
          - {on: 2024-03-01, complaint: {kind: support}}
        expect: {2024-02-29: off, 2024-05-29: on, 2024-05-30: off}

  # 独居老人，没有低保特困，近90天也没有任何待遇和接济
  - rule: elder_alone
    label: 独居老人无人接济
    category: support
    tags: [yellow]
    sms: 独居老人待核
    when: hh.members_n == 1 && members.exists(m, years_since(m.birth) >= p.elder_age && m.pension == false) && !hh.dibao && aid.paid.within(days(p.elder_days)).count() == 0
    score: 20
    unknown: "false"
    message: "独居老人没有养老金和低保，近{{p.elder_days}}天没有救助发放"
    tests:
      - name: 满65岁当天，90天内没有任何发放
        household: {kind: none, members_n: 1, dibao: false}
        members: {张三: {birth: 1959-03-01, pension: false}}
        events: [{on: 2024-04-01, aid.paid: {amount: 300}}]
        expect: {2024-02-29: off, 2024-03-01: {points: 20, level: yellow}, 2024-04-01: off, 2024-06-29: off, 2024-06-30: on}
      - name: 有养老金、是低保户、不是一个人住，都不算
        household: {kind: none, members_n: 1, dibao: false}
        members: {张三: {birth: 1950-03-01, pension: true}}
        events: []
        expect: {2024-03-01: off}
