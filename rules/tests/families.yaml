# Tests of which benefits are suggested to typical families.
# yaml-language-server: $schema=/usr/share/shouwang/schema/tests.json
# 二十户人家：不看规则，照文件写出每户该得到什么提示，用来核对政策找人。
# 依据：社会救助法第十六至二十九条，刚性支出困难家庭认定办法（民发〔2024〕57号），特困人员认定办法（2021年），
# 以及各参数注明的地方规定。一个测试只核对一条规则，所以同一户会出现几次。
# 数字故意与随附的不同：低保标准7200元，低保边缘10800元，上年人均24000元。
test_params: {dibao_line: 7200, margin_ratio: 1.5, average_income: 24000, rigid_share: 0.8, living_ratio: 1.0,
  dibao_deduction: 1.0,
              single_grade: 3, tests_own_income: 1, basic_pension: 1800, pension_age: 60, medical_aid_line: 3000,
              income_line: 9000,
              beyond_aid: 4.5, cover_line: 10000, cover_income: 1.0, debt_line: 20000, dropout_days: 7, taper_days: 30}
tests:
  # ---- 1. 四口人年收入6万元，两人看病自付4万元，病人后来去世
  - name: 第1户，扣掉医疗费低于低保标准，去世以后费用照扣
    rule: dibao
    household: {kind: none, members_n: 4, income_12m: 60000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary},
              奶奶: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-03, health.severe: {person: 奶奶, illness: kidney}}
      - {on: 2026-08-10, medical.bill: {person: 奶奶, kind: inpatient, self_paid: 31000}}
      - {on: 2026-08-20, medical.bill: {person: 母, kind: chronic, self_paid: 9000}}
      - {on: 2026-10-01, id: d1, person.death: {person: 奶奶}}
    expect: {2026-08-01: {truth: false}, 2026-08-20: {truth: true}, 2026-10-02: {truth: true}}
  - name: 第1户，医疗费加生活支出超过八成
    rule: rigid_expense
    household: {kind: none, members_n: 4, income_12m: 60000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary},
              奶奶: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-03, health.severe: {person: 奶奶, illness: kidney}}
      - {on: 2026-08-10, medical.bill: {person: 奶奶, kind: inpatient, self_paid: 31000}}
      - {on: 2026-08-20, medical.bill: {person: 母, kind: chronic, self_paid: 9000}}
      - {on: 2026-10-01, id: d1, person.death: {person: 奶奶}}
    expect: {2026-08-01: {truth: false}, 2026-08-20: {truth: true}, 2026-10-02: {truth: true}}
  - name: 第1户，可以申请医疗救助
    rule: medical_aid
    household: {kind: none, members_n: 4, income_12m: 60000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary},
              奶奶: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-03, health.severe: {person: 奶奶, illness: kidney}}
      - {on: 2026-08-10, medical.bill: {person: 奶奶, kind: inpatient, self_paid: 31000}}
      - {on: 2026-08-20, medical.bill: {person: 母, kind: chronic, self_paid: 9000}}
      - {on: 2026-10-01, id: d1, person.death: {person: 奶奶}}
    expect: {2026-08-01: {truth: false}, 2026-08-20: {truth: true}, 2026-10-02: {truth: true}}
  - name: 第1户，可以申请临时救助
    rule: temporary_relief
    household: {kind: none, members_n: 4, income_12m: 60000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary},
              奶奶: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-03, health.severe: {person: 奶奶, illness: kidney}}
      - {on: 2026-08-10, medical.bill: {person: 奶奶, kind: inpatient, self_paid: 31000}}
      - {on: 2026-08-20, medical.bill: {person: 母, kind: chronic, self_paid: 9000}}
      - {on: 2026-10-01, id: d1, person.death: {person: 奶奶}}
    expect: {2026-08-01: {truth: false}, 2026-08-20: {truth: true}, 2026-10-02: {truth: true}}
  # ---- 2. 刚性支出正好八成：35200加28800，是80000的八成
  - name: 第2户，正好八成不算，多一分才算，过一年不再算
    rule: rigid_expense
    household: {kind: none, members_n: 4, income_12m: 80000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary},
              女: {birth: 2018-06-20, labor: false, student: primary}}
    events:
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 35200}}
      - {on: 2026-08-11, medical.bill: {person: 父, kind: inpatient, self_paid: 0.01}}
    expect: {2026-08-10: {truth: false}, 2026-08-11: {truth: true}, 2027-08-20: {truth: false}}
  - name: 第2户，记了账的食品不再算一遍
    rule: rigid_expense
    household: {kind: none, members_n: 4, income_12m: 80000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary},
              女: {birth: 2018-06-20, labor: false, student: primary}}
    events:
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 35200}}
      - {on: 2026-08-12, spend.record: {kind: food, amount: 20000}}
    expect: {2026-08-12: {truth: false}}
  - name: 第2户，扣掉医疗费人均11200元，不是低保边缘
    rule: dibao_margin
    household: {kind: none, members_n: 4, income_12m: 80000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary},
              女: {birth: 2018-06-20, labor: false, student: primary}}
    events:
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 35200}}
    expect: {2026-08-10: {truth: false}}
  # ---- 3. 人均收入正好是上年平均数，看病加学费
  - name: 第3户，收入少一分才符合
    rule: rigid_expense
    household: {kind: none, members_n: 3, income_12m: 72000, dibao: false, assets_ok: true}
    members: {父: {birth: 1975-04-12, labor: true, job: local}, 母: {birth: 1977-04-12, labor: true, job: local},
              女: {birth: 2006-06-20, labor: false, student: college}}
    events:
      - {on: 2026-08-10, medical.bill: {person: 母, kind: inpatient, self_paid: 20000}}
      - {on: 2026-09-01, edu.fee: {person: 女, self_paid: 18000}}
      - {on: 2026-09-10, household: {income_12m: 71999.99}}
    expect: {2026-09-01: {truth: false}, 2026-09-10: {truth: true}}
  - name: 第3户，认定以后有教育救助
    rule: student_aid
    household: {kind: none, members_n: 3, income_12m: 72000, dibao: false, assets_ok: true}
    members: {父: {birth: 1975-04-12, labor: true, job: local}, 母: {birth: 1977-04-12, labor: true, job: local},
              女: {birth: 2006-06-20, labor: false, student: college}}
    events:
      - {on: 2026-08-10, medical.bill: {person: 母, kind: inpatient, self_paid: 20000}}
      - {on: 2026-09-01, edu.fee: {person: 女, self_paid: 18000}}
      - {on: 2026-09-10, household: {income_12m: 71999.99}}
      - {on: 2026-09-20, expense.listed: {person: 父}}
    expect: {2026-09-01: {truth: false}, 2026-09-20: {truth: true}}
  # ---- 4. 五口人，收入在低保和低保边缘的两条线上
  - name: 第4户，低于标准一分才是低保
    rule: dibao
    household: {kind: none, members_n: 5, income_12m: 54000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary},
              女: {birth: 2018-06-20, labor: false, student: primary},
              爷爷: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-02, household: {income_12m: 53999.99}}
      - {on: 2026-08-03, household: {income_12m: 36000}}
      - {on: 2026-08-04, household: {income_12m: 35999.99}}
    expect: {2026-08-01: {truth: false}, 2026-08-03: {truth: false}, 2026-08-04: {truth: true}}
  - name: 第4户，低保边缘在两条线之间
    rule: dibao_margin
    household: {kind: none, members_n: 5, income_12m: 54000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary},
              女: {birth: 2018-06-20, labor: false, student: primary},
              爷爷: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-02, household: {income_12m: 53999.99}}
      - {on: 2026-08-03, household: {income_12m: 36000}}
      - {on: 2026-08-04, household: {income_12m: 35999.99}}
    expect:
      {2026-08-01: {truth: false}, 2026-08-02: {truth: true}, 2026-08-03: {truth: true}, 2026-08-04: {truth: false}}
  - name: 第4户，有劳动力的家庭不是特困
    rule: tekun
    household: {kind: none, members_n: 5, income_12m: 54000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary},
              女: {birth: 2018-06-20, labor: false, student: primary},
              爷爷: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-02, household: {income_12m: 53999.99}}
      - {on: 2026-08-03, household: {income_12m: 36000}}
      - {on: 2026-08-04, household: {income_12m: 35999.99}}
    expect: {2026-08-04: {truth: false}}
  # ---- 5. 老人去世，她的收入也没有了，人均不涨；重新登记的收入才按剩下的人算
  - name: 第5户，新的收入才按现有的人口算
    rule: dibao
    household: {kind: none, members_n: 3, income_12m: 21000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 子: {birth: 2016-06-20, labor: false, student: primary},
              奶奶: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-10, person.death: {person: 奶奶}}
      - {on: 2026-08-20, household: {income_12m: 19000}}
    expect: {2026-08-01: {truth: true}, 2026-08-10: {truth: true}, 2026-08-20: {truth: false}}
  - name: 第5户，少一口人是低保边缘
    rule: dibao_margin
    household: {kind: none, members_n: 3, income_12m: 21000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 子: {birth: 2016-06-20, labor: false, student: primary},
              奶奶: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-10, person.death: {person: 奶奶}}
      - {on: 2026-08-20, household: {income_12m: 19000}}
    expect: {2026-08-01: {truth: false}, 2026-08-10: {truth: false}, 2026-08-20: {truth: true}}
  # ---- 6. 两位老人无人赡养：14400元加两份基础养老金是18000元
  - name: 第6户，不算基础养老金低一分才符合，有人赡养就不符合
    rule: tekun
    household:
      {kind: none, members_n: 2, income_12m: 18000, dibao: false, assets_ok: true, labor_n: 0, able_supporter: false}
    members:
      {老汉: {birth: 1948-02-08, labor: false, pension: true}, 老伴: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-02, household: {income_12m: 17999.99}}
      - {on: 2026-08-03, household: {able_supporter: true}}
    expect: {2026-08-01: {truth: false}, 2026-08-02: {truth: true}, 2026-08-03: {truth: false}}
  - name: 第6户，一人已供养，不挡住另一人，他去世以后也是
    rule: tekun
    household:
      {kind: none, members_n: 2, income_12m: 18000, dibao: false, assets_ok: true, labor_n: 0, able_supporter: false}
    members:
      {老汉: {birth: 1948-02-08, labor: false, pension: true}, 老伴: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-01, list.whole: {list: tekun.listed}}
      - {on: 2026-08-01, tekun.listed: {person: 老汉}}
      - {on: 2026-08-02, household: {income_12m: 17999.99}}
      - {on: 2026-09-01, id: d1, person.death: {person: 老汉}}
      - {on: 2026-09-02, household: {income_12m: 5000}}
    expect: {2026-08-05: {claim: gap}, 2026-09-02: {claim: gap}}
  # ---- 7. 低保边缘家庭里有三级残疾的孩子
  - name: 第7户，三级智力残疾可以单人保，三级肢体、四级智力不行
    rule: dibao
    household: {kind: none, members_n: 3, income_12m: 30000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2014-06-20, labor: false, student: primary, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-02, disability.granted: {person: 子, kind: mind, grade: 3}}
      - {on: 2026-08-03, disability.granted: {person: 子, kind: mind, grade: 4}}
    expect: {2026-08-01: {truth: false}, 2026-08-02: {truth: true}, 2026-08-03: {truth: false}}
  - name: 第7户，收入到了低保边缘的线就不行
    rule: dibao
    household: {kind: none, members_n: 3, income_12m: 30000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2014-06-20, labor: false, student: primary, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-02, disability.granted: {person: 子, kind: mind, grade: 3}}
      - {on: 2026-08-03, household: {income_12m: 32399.99}}
      - {on: 2026-08-04, household: {income_12m: 32400}}
    expect: {2026-08-03: {truth: true}, 2026-08-04: {truth: false}}
  - name: 第7户，三级残疾没有护理补贴
    rule: nursing_subsidy
    household: {kind: none, members_n: 3, income_12m: 30000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2014-06-20, labor: false, student: primary, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-02, disability.granted: {person: 子, kind: mind, grade: 3}}
    expect: {2026-08-02: {truth: false}}
  # ---- 8. 成年无业的重度残疾人靠哥嫂生活
  - name: 第8户，只看本人收入，迁出以后不再提示
    rule: dibao
    household: {kind: none, members_n: 3, income_12m: 54000, dibao: false, assets_ok: true}
    members: {哥: {birth: 1980-04-12, labor: true, job: local}, 嫂: {birth: 1982-04-12, labor: true, job: local},
              弟: {birth: 1985-03-03, labor: false, job: none, disabled: 2, disability: body, own_income: 7200}}
    events:
      - {on: 2026-08-02, members: {弟: {own_income: 7199.99}}}
      - {on: 2026-09-01, person.left: {person: 弟, why: moved}}
    expect: {2026-08-01: {truth: false}, 2026-08-02: {truth: true}, 2026-09-01: {truth: false}}
  - name: 第8户，护理补贴不看收入，随人迁出
    rule: nursing_subsidy
    household: {kind: none, members_n: 3, income_12m: 54000, dibao: false, assets_ok: true}
    members: {哥: {birth: 1980-04-12, labor: true, job: local}, 嫂: {birth: 1982-04-12, labor: true, job: local},
              弟: {birth: 1985-03-03, labor: false, job: none, disabled: 2, disability: body, own_income: 7200}}
    events:
      - {on: 2026-08-01, list.whole: {list: nursing.listed}}
      - {on: 2026-08-02, members: {弟: {own_income: 7199.99}}}
      - {on: 2026-09-01, person.left: {person: 弟, why: moved}}
    expect: {2026-08-01: {claim: gap}, 2026-09-01: {claim: none}}
  # ---- 9. 两个重度残疾人，只有一人单人保，他后来去世
  - name: 第9户，另一人也该纳入
    rule: dibao_member
    household: {kind: none, members_n: 4, income_12m: 32000, dibao: false, assets_ok: true}
    members: {父: {birth: 1968-04-12, labor: true, job: local}, 母: {birth: 1970-04-12, labor: true, job: local},
              长子: {birth: 1992-03-03, labor: false, job: none, disabled: 1, disability: body, own_income: 0},
              次子: {birth: 1995-03-03, labor: false, job: none, disabled: 2, disability: mental, own_income: 0}}
    events:
      - {on: 2026-08-01, dibao.listed: {person: 长子, covered: 1}}
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-09-01, id: d1, person.death: {person: 长子}}
    expect: {2026-08-02: {claim: gap}}
  - name: 第9户，去世以后这一户没有人享受低保
    rule: dibao
    household: {kind: none, members_n: 4, income_12m: 32000, dibao: false, assets_ok: true}
    members: {父: {birth: 1968-04-12, labor: true, job: local}, 母: {birth: 1970-04-12, labor: true, job: local},
              长子: {birth: 1992-03-03, labor: false, job: none, disabled: 1, disability: body, own_income: 0},
              次子: {birth: 1995-03-03, labor: false, job: none, disabled: 2, disability: mental, own_income: 0}}
    events:
      - {on: 2026-08-01, dibao.listed: {person: 长子, covered: 1}}
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-09-01, id: d1, person.death: {person: 长子}}
    expect: {2026-08-02: {claim: receives}, 2026-09-02: {claim: gap}}
  - name: 第9户，生活补贴只给低保对象
    rule: living_subsidy
    household: {kind: none, members_n: 4, income_12m: 32000, dibao: false, assets_ok: true}
    members: {父: {birth: 1968-04-12, labor: true, job: local}, 母: {birth: 1970-04-12, labor: true, job: local},
              长子: {birth: 1992-03-03, labor: false, job: none, disabled: 1, disability: body, own_income: 0},
              次子: {birth: 1995-03-03, labor: false, job: none, disabled: 2, disability: mental, own_income: 0}}
    events:
      - {on: 2026-08-01, dibao.listed: {person: 长子, covered: 1}}
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-08-01, list.whole: {list: living.listed}}
      - {on: 2026-09-01, id: d1, person.death: {person: 长子}}
    expect: {2026-08-02: {claim: gap}, 2026-09-02: {claim: none}}
  # ---- 10. 护理补贴停发又恢复
  - name: 第10户，停发以后旧名单不算数
    rule: nursing_subsidy
    household: {kind: none, members_n: 3, income_12m: 45000, dibao: false, assets_ok: true}
    members: {子: {birth: 1980-04-12, labor: true, job: local}, 媳: {birth: 1982-04-12, labor: true, job: local},
              母: {birth: 1955-03-03, labor: false, job: none, disabled: 1, disability: sight}}
    events:
      - {on: 2026-08-01, list.whole: {list: nursing.listed}}
      - {on: 2026-08-01, nursing.listed: {person: 母}}
      - {on: 2026-09-01, aid.stopped: {kind: care, person: 母}}
      - {on: 2026-10-01, aid.granted: {kind: care, person: 母}}
    expect: {2026-08-31: {claim: receives}, 2026-09-01: {claim: gap}, 2026-10-01: {claim: receives}}
  - name: 第10户，停发要问，恢复就不问
    rule: benefit_stopped
    household: {kind: none, members_n: 3, income_12m: 45000, dibao: false, assets_ok: true}
    members: {子: {birth: 1980-04-12, labor: true, job: local}, 媳: {birth: 1982-04-12, labor: true, job: local},
              母: {birth: 1955-03-03, labor: false, job: none, disabled: 1, disability: sight}}
    events:
      - {on: 2026-08-01, list.whole: {list: nursing.listed}}
      - {on: 2026-08-01, nursing.listed: {person: 母}}
      - {on: 2026-09-01, aid.stopped: {kind: care, person: 母}}
      - {on: 2026-10-01, aid.granted: {kind: care, person: 母}}
    expect: {2026-08-31: off, 2026-09-02: on, 2026-10-02: off}
  # ---- 11. 两个孩子疑似辍学，一个去世，一个返校
  - name: 第11户，不再追问去世的孩子，也不漏掉另一个
    rule: dropout
    household: {kind: none, members_n: 4, income_12m: 50000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2013-06-20, labor: false, student: primary},
              女: {birth: 2015-06-20, labor: false, student: primary}}
    events:
      - {on: 2026-09-01, edu.dropout: {person: 女}}
      - {on: 2026-09-01, edu.dropout: {person: 子}}
      - {on: 2026-09-15, id: d1, person.death: {person: 子}}
      - {on: 2026-09-20, edu.back: {person: 女}}
    expect: {2026-09-10: on, 2026-09-16: on, 2026-09-21: off}
  - name: 第11户，义务教育的问题随之了结
    rule: standing_school
    household: {kind: none, members_n: 4, income_12m: 50000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2013-06-20, labor: false, student: primary},
              女: {birth: 2015-06-20, labor: false, student: primary}}
    events:
      - {on: 2026-09-01, edu.dropout: {person: 女}}
      - {on: 2026-09-01, edu.dropout: {person: 子}}
      - {on: 2026-09-15, id: d1, person.death: {person: 子}}
      - {on: 2026-09-20, edu.back: {person: 女}}
    expect: {2026-09-10: {claim: gap}, 2026-09-16: {claim: gap}, 2026-09-21: {claim: none}}
  # ---- 12. 低保户里失业的女儿出嫁，上高中的儿子参军
  - name: 第12户，就业救助随人结束
    rule: job_aid
    household: {kind: none, members_n: 4, income_12m: 24000, dibao: true, assets_ok: true}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: local},
              女: {birth: 2000-01-15, labor: true, job: none, student: none},
              子: {birth: 2008-06-20, labor: false, student: senior}}
    events:
      - {on: 2026-08-01, dibao.listed: {person: 父, covered: 4}}
      - {on: 2026-09-01, person.left: {person: 女, why: married}}
      - {on: 2026-09-15, person.left: {person: 子, why: enlisted}}
    expect: {2026-08-31: {truth: true}, 2026-09-01: {truth: false}}
  - name: 第12户，学生资助随人结束
    rule: student_aid
    household: {kind: none, members_n: 4, income_12m: 24000, dibao: true, assets_ok: true}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: local},
              女: {birth: 2000-01-15, labor: true, job: none, student: none},
              子: {birth: 2008-06-20, labor: false, student: senior}}
    events:
      - {on: 2026-08-01, dibao.listed: {person: 父, covered: 4}}
      - {on: 2026-09-01, person.left: {person: 女, why: married}}
      - {on: 2026-09-15, person.left: {person: 子, why: enlisted}}
    expect: {2026-09-14: {truth: true}, 2026-09-15: {truth: false}}
  # ---- 13. 全家的低保登在户主名下，户主去世，后来低保停发
  - name: 第13户，其余的人照样享受，到停发为止
    rule: dibao
    household: {kind: none, members_n: 3, income_12m: 14000, dibao: true, assets_ok: true}
    members: {父: {birth: 1952-02-08, labor: false, pension: true}, 母: {birth: 1970-05-05, labor: true, job: farm},
              子: {birth: 1996-03-03, labor: false, job: none, disabled: 4, disability: hearing}}
    events:
      - {on: 2026-08-01, dibao.listed: {person: 父, covered: 3}}
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-09-01, id: d1, person.death: {person: 父}}
      - {on: 2026-10-20, household: {income_12m: 40000}}
      - {on: 2026-11-01, aid.stopped: {kind: dibao}}
    expect: {2026-09-02: {claim: receives}, 2026-11-02: {claim: none}}
  - name: 第13户，生活补贴跟着低保
    rule: living_subsidy
    household: {kind: none, members_n: 3, income_12m: 14000, dibao: true, assets_ok: true}
    members: {父: {birth: 1952-02-08, labor: false, pension: true}, 母: {birth: 1970-05-05, labor: true, job: farm},
              子: {birth: 1996-03-03, labor: false, job: none, disabled: 4, disability: hearing}}
    events:
      - {on: 2026-08-01, dibao.listed: {person: 父, covered: 3}}
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-09-01, id: d1, person.death: {person: 父}}
      - {on: 2026-10-20, household: {income_12m: 40000}}
      - {on: 2026-11-01, aid.stopped: {kind: dibao}}
    expect: {2026-09-02: {truth: true}, 2026-11-02: {truth: false}}
  - name: 第13户，低保对象没有起付线
    rule: medical_aid
    household: {kind: none, members_n: 3, income_12m: 14000, dibao: true, assets_ok: true}
    members: {父: {birth: 1952-02-08, labor: false, pension: true}, 母: {birth: 1970-05-05, labor: true, job: farm},
              子: {birth: 1996-03-03, labor: false, job: none, disabled: 4, disability: hearing}}
    events:
      - {on: 2026-08-01, dibao.listed: {person: 父, covered: 3}}
      - {on: 2026-08-01, list.whole: {list: dibao.listed}}
      - {on: 2026-09-01, id: d1, person.death: {person: 父}}
      - {on: 2026-09-10, medical.bill: {person: 母, kind: inpatient, self_paid: 500}}
      - {on: 2026-10-20, household: {income_12m: 40000}}
      - {on: 2026-11-01, aid.stopped: {kind: dibao}}
    expect: {2026-09-10: {truth: true}}
  # ---- 14. 母亲满60岁，父亲领着养老金去世
  - name: 第14户，生日当天起提示，父亲的养老金不算她的
    rule: pension
    household: {kind: none, members_n: 3, income_12m: 20000, dibao: false, assets_ok: true}
    members: {父: {birth: 1958-02-08, labor: false, pension: true}, 母: {birth: 1966-09-10, labor: true, job: farm,
      pension: false},
              子: {birth: 1992-04-12, labor: true, job: local}}
    events:
      - {on: 2026-08-01, list.whole: {list: pension.listed}}
      - {on: 2026-08-01, pension.listed: {person: 父}}
      - {on: 2026-10-01, id: d1, person.death: {person: 父}}
    expect: {2026-09-09: {claim: receives}, 2026-09-10: {claim: gap}, 2026-10-02: {claim: gap}}
  - name: 第14户，死者的养老金停发不用去问
    rule: benefit_stopped
    household: {kind: none, members_n: 3, income_12m: 20000, dibao: false, assets_ok: true}
    members: {父: {birth: 1958-02-08, labor: false, pension: true}, 母: {birth: 1966-09-10, labor: true, job: farm,
      pension: false},
              子: {birth: 1992-04-12, labor: true, job: local}}
    events:
      - {on: 2026-08-01, list.whole: {list: pension.listed}}
      - {on: 2026-08-01, pension.listed: {person: 父}}
      - {on: 2026-10-01, id: d1, person.death: {person: 父}}
      - {on: 2026-11-01, aid.stopped: {kind: pension, person: 父}}
    expect: {2026-11-02: off}
  # ---- 15. 脱贫户的房子被洪水冲毁
  - name: 第15户，受灾人员救助，发了才算享受
    rule: disaster_relief
    household: {kind: out, members_n: 3, income_12m: 36000, dibao: false, assets_ok: true, house_lived: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary}}
    events:
      - {on: 2026-08-10, house.lost: {cause: flood, damage: collapsed}}
      - {on: 2026-08-20, disaster.aid: {amount: 20000}}
    expect: {2026-08-09: {claim: none}, 2026-08-10: {truth: true}, 2026-08-20: {claim: receives}}
  - name: 第15户，前一次灾领过的不算这一次的
    rule: disaster_relief
    household: {kind: out, members_n: 3, income_12m: 36000, dibao: false, assets_ok: true, house_lived: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary}}
    events:
      - {on: 2026-08-10, house.lost: {cause: flood, damage: collapsed}}
      - {on: 2026-08-20, disaster.aid: {amount: 20000}}
      - {on: 2027-06-01, house.lost: {cause: slide, damage: severe}}
    expect: {2026-08-10: {truth: true}, 2027-06-01: {truth: true}, 2027-06-02: {claim: gap}}
  - name: 第15户，住房安全到改造完成才解决
    rule: standing_house
    household: {kind: out, members_n: 3, income_12m: 36000, dibao: false, assets_ok: true, house_lived: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary}}
    events:
      - {on: 2026-08-10, house.lost: {cause: flood, damage: collapsed}}
      - {on: 2026-11-01, house.repaired: {}}
    expect: {2026-08-10: {claim: gap}, 2026-11-01: {claim: none}}
  # ---- 16. 已认定的低保边缘家庭，看病的钱在起付线上下
  - name: 第16户，过了起付线才提示
    rule: medical_aid
    household: {kind: none, members_n: 3, income_12m: 30000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary}}
    events:
      - {on: 2026-08-01, margin.listed: {person: 父}}
      - {on: 2026-08-10, medical.bill: {person: 母, kind: inpatient, self_paid: 2999.99}}
      - {on: 2026-08-11, medical.bill: {person: 母, kind: inpatient, self_paid: 0.02}}
    expect: {2026-08-10: {truth: false}, 2026-08-11: {truth: true}}
  - name: 第16户，欠债到两万元列入，还清了结
    rule: standing_debt
    household: {kind: none, members_n: 3, income_12m: 30000, dibao: false, assets_ok: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 母: {birth: 1982-04-12, labor: true, job: local},
              子: {birth: 2016-06-20, labor: false, student: primary}}
    events:
      - {on: 2026-08-01, margin.listed: {person: 父}}
      - {on: 2026-08-10, debt.medical: {amount: 19999.99}}
      - {on: 2026-08-11, debt.medical: {amount: 20000}}
      - {on: 2026-09-01, debt.medical: {amount: 0}}
    expect: {2026-08-10: {claim: none}, 2026-08-11: {claim: gap}, 2026-09-01: {claim: none}}
  # ---- 17. 监测对象想贷款，唯一的劳动力住院后去世
  - name: 第17户，防贫保险过了起付线才提示，去世以后照样能赔
    rule: poverty_insurance
    household: {kind: edge, members_n: 3, income_12m: 26000, dibao: false, assets_ok: true, monitored: true, labor_n: 1,
      wants_loan: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 子: {birth: 2016-06-20, labor: false, student: primary},
              奶奶: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 9999.99}}
      - {on: 2026-08-11, medical.bill: {person: 父, kind: inpatient, self_paid: 0.02}}
      - {on: 2026-10-01, id: d1, person.death: {person: 父}}
    expect: {2026-08-10: {truth: false}, 2026-08-11: {truth: true}, 2026-10-02: {truth: true}}
  - name: 第17户，名册上还写着一个劳动力，也不再提示贷款
    rule: microcredit
    household: {kind: edge, members_n: 3, income_12m: 26000, dibao: false, assets_ok: true, monitored: true, labor_n: 1,
      wants_loan: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 子: {birth: 2016-06-20, labor: false, student: primary},
              奶奶: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 9999.99}}
      - {on: 2026-08-11, medical.bill: {person: 父, kind: inpatient, self_paid: 0.02}}
      - {on: 2026-10-01, id: d1, person.death: {person: 父}}
    expect: {2026-08-01: {truth: true}, 2026-10-02: {truth: false}}
  - name: 第17户，监测对象有参保资助
    rule: premium_aid
    household: {kind: edge, members_n: 3, income_12m: 26000, dibao: false, assets_ok: true, monitored: true, labor_n: 1,
      wants_loan: true}
    members: {父: {birth: 1980-04-12, labor: true, job: local}, 子: {birth: 2016-06-20, labor: false, student: primary},
              奶奶: {birth: 1950-02-08, labor: false, pension: true}}
    events:
      - {on: 2026-08-01, members: {奶奶: {other_insurance: false}}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 9999.99}}
      - {on: 2026-08-11, medical.bill: {person: 父, kind: inpatient, self_paid: 0.02}}
      - {on: 2026-10-01, id: d1, person.death: {person: 父}}
    expect: {2026-08-01: {truth: true}}
  # ---- 18. 独居的重度残疾人，特困供养批了又停
  - name: 第18户，批准以后不等名单就算享受
    rule: tekun
    household:
      {kind: none, members_n: 1, income_12m: 3000, dibao: false, assets_ok: true, labor_n: 0, able_supporter: false}
    members: {本人: {birth: 1978-03-03, labor: false, job: none, disabled: 2, disability: body}}
    events:
      - {on: 2026-08-01, list.whole: {list: nursing.listed}}
      - {on: 2026-08-01, list.whole: {list: tekun.listed}}
      - {on: 2026-08-10, aid.granted: {kind: tekun, person: 本人}}
      - {on: 2026-10-01, aid.stopped: {kind: tekun, person: 本人}}
    expect: {2026-08-02: {claim: gap}, 2026-08-10: {claim: receives}, 2026-10-01: {claim: gap}}
  - name: 第18户，供养期间没有护理补贴
    rule: nursing_subsidy
    household:
      {kind: none, members_n: 1, income_12m: 3000, dibao: false, assets_ok: true, labor_n: 0, able_supporter: false}
    members: {本人: {birth: 1978-03-03, labor: false, job: none, disabled: 2, disability: body}}
    events:
      - {on: 2026-08-01, list.whole: {list: nursing.listed}}
      - {on: 2026-08-01, list.whole: {list: tekun.listed}}
      - {on: 2026-08-10, aid.granted: {kind: tekun, person: 本人}}
      - {on: 2026-10-01, aid.stopped: {kind: tekun, person: 本人}}
    expect: {2026-08-02: {claim: gap}, 2026-08-10: {claim: none}, 2026-10-01: {claim: gap}}
  - name: 第18户，特困人员的医疗救助没有起付线
    rule: medical_aid
    household:
      {kind: none, members_n: 1, income_12m: 3000, dibao: false, assets_ok: true, labor_n: 0, able_supporter: false}
    members: {本人: {birth: 1978-03-03, labor: false, job: none, disabled: 2, disability: body}}
    events:
      - {on: 2026-08-01, list.whole: {list: nursing.listed}}
      - {on: 2026-08-01, list.whole: {list: tekun.listed}}
      - {on: 2026-08-10, aid.granted: {kind: tekun, person: 本人}}
      - {on: 2026-08-20, medical.bill: {person: 本人, kind: inpatient, self_paid: 300}}
      - {on: 2026-10-01, aid.stopped: {kind: tekun, person: 本人}}
    expect: {2026-08-20: {truth: true}}
  # ---- 19. 宽裕户：年收入20万元，有车有房，看病自付4万元
  - name: 第19户，不提示特困供养
    rule: tekun
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示低保
    rule: dibao
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示增加低保对象
    rule: dibao_member
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示低保边缘
    rule: dibao_margin
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示刚性支出困难家庭
    rule: rigid_expense
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示生活补贴
    rule: living_subsidy
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示参保资助
    rule: premium_aid
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示医疗救助
    rule: medical_aid
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示本人的医疗救助
    rule: medical_aid_member
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示学生资助
    rule: student_aid
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示危房改造
    rule: house_rebuild
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示就业救助
    rule: job_aid
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示受灾人员救助
    rule: disaster_relief
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示临时救助
    rule: temporary_relief
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示防贫保险
    rule: poverty_insurance
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  - name: 第19户，不提示小额信贷
    rule: microcredit
    household: {kind: none, members_n: 4, income_12m: 200000, dibao: false, monitored: false, car: true,
      town_house: true, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              子: {birth: 2006-06-20, labor: false, student: college},
              爷爷: {birth: 1948-03-03, labor: false, job: none, disabled: 3, disability: body}}
    events:
      - {on: 2026-08-03, health.severe: {person: 父, illness: cancer}}
      - {on: 2026-08-10, medical.bill: {person: 父, kind: inpatient, self_paid: 40000}}
      - {on: 2026-08-12, house.inspect: {grade: C}}
    expect: {2026-08-20: {claim: none}}
  # ---- 20. 宽裕户：人均4万元，有财政工资，家产不符合救助规定
  - name: 第20户，不提示低保
    rule: dibao
    household: {kind: none, members_n: 3, income_12m: 120000, dibao: false, monitored: false, public_salary: true,
      assets_ok: false, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              女: {birth: 2009-06-20, labor: false, student: senior}}
    events:
      - {on: 2026-08-03, health.severe: {person: 母, illness: heart}}
      - {on: 2026-08-10, medical.bill: {person: 母, kind: inpatient, self_paid: 12000}}
      - {on: 2026-08-12, disaster.loss: {kind: hail, loss: 3000}}
    expect: {2026-08-20: {claim: none}}
  - name: 第20户，不提示低保边缘
    rule: dibao_margin
    household: {kind: none, members_n: 3, income_12m: 120000, dibao: false, monitored: false, public_salary: true,
      assets_ok: false, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              女: {birth: 2009-06-20, labor: false, student: senior}}
    events:
      - {on: 2026-08-03, health.severe: {person: 母, illness: heart}}
      - {on: 2026-08-10, medical.bill: {person: 母, kind: inpatient, self_paid: 12000}}
      - {on: 2026-08-12, disaster.loss: {kind: hail, loss: 3000}}
    expect: {2026-08-20: {claim: none}}
  - name: 第20户，不提示刚性支出困难家庭
    rule: rigid_expense
    household: {kind: none, members_n: 3, income_12m: 120000, dibao: false, monitored: false, public_salary: true,
      assets_ok: false, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              女: {birth: 2009-06-20, labor: false, student: senior}}
    events:
      - {on: 2026-08-03, health.severe: {person: 母, illness: heart}}
      - {on: 2026-08-10, medical.bill: {person: 母, kind: inpatient, self_paid: 12000}}
      - {on: 2026-08-12, disaster.loss: {kind: hail, loss: 3000}}
    expect: {2026-08-20: {claim: none}}
  - name: 第20户，不提示医疗救助
    rule: medical_aid
    household: {kind: none, members_n: 3, income_12m: 120000, dibao: false, monitored: false, public_salary: true,
      assets_ok: false, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              女: {birth: 2009-06-20, labor: false, student: senior}}
    events:
      - {on: 2026-08-03, health.severe: {person: 母, illness: heart}}
      - {on: 2026-08-10, medical.bill: {person: 母, kind: inpatient, self_paid: 12000}}
      - {on: 2026-08-12, disaster.loss: {kind: hail, loss: 3000}}
    expect: {2026-08-20: {claim: none}}
  - name: 第20户，不提示学生资助
    rule: student_aid
    household: {kind: none, members_n: 3, income_12m: 120000, dibao: false, monitored: false, public_salary: true,
      assets_ok: false, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              女: {birth: 2009-06-20, labor: false, student: senior}}
    events:
      - {on: 2026-08-03, health.severe: {person: 母, illness: heart}}
      - {on: 2026-08-10, medical.bill: {person: 母, kind: inpatient, self_paid: 12000}}
      - {on: 2026-08-12, disaster.loss: {kind: hail, loss: 3000}}
    expect: {2026-08-20: {claim: none}}
  - name: 第20户，不提示就业救助
    rule: job_aid
    household: {kind: none, members_n: 3, income_12m: 120000, dibao: false, monitored: false, public_salary: true,
      assets_ok: false, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              女: {birth: 2009-06-20, labor: false, student: senior}}
    events:
      - {on: 2026-08-03, health.severe: {person: 母, illness: heart}}
      - {on: 2026-08-10, medical.bill: {person: 母, kind: inpatient, self_paid: 12000}}
      - {on: 2026-08-12, disaster.loss: {kind: hail, loss: 3000}}
    expect: {2026-08-20: {claim: none}}
  - name: 第20户，不提示受灾人员救助
    rule: disaster_relief
    household: {kind: none, members_n: 3, income_12m: 120000, dibao: false, monitored: false, public_salary: true,
      assets_ok: false, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              女: {birth: 2009-06-20, labor: false, student: senior}}
    events:
      - {on: 2026-08-03, health.severe: {person: 母, illness: heart}}
      - {on: 2026-08-10, medical.bill: {person: 母, kind: inpatient, self_paid: 12000}}
      - {on: 2026-08-12, disaster.loss: {kind: hail, loss: 3000}}
    expect: {2026-08-20: {claim: none}}
  - name: 第20户，不提示防贫保险
    rule: poverty_insurance
    household: {kind: none, members_n: 3, income_12m: 120000, dibao: false, monitored: false, public_salary: true,
      assets_ok: false, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              女: {birth: 2009-06-20, labor: false, student: senior}}
    events:
      - {on: 2026-08-03, health.severe: {person: 母, illness: heart}}
      - {on: 2026-08-10, medical.bill: {person: 母, kind: inpatient, self_paid: 12000}}
      - {on: 2026-08-12, disaster.loss: {kind: hail, loss: 3000}}
    expect: {2026-08-20: {claim: none}}
  - name: 第20户，看病花得起不提示临时救助，大火烧掉家当才提示
    rule: temporary_relief
    household: {kind: none, members_n: 3, income_12m: 120000, dibao: false, monitored: false, public_salary: true,
      assets_ok: false, cushion: 4}
    members: {父: {birth: 1972-04-12, labor: true, job: local}, 母: {birth: 1974-04-12, labor: true, job: none},
              女: {birth: 2009-06-20, labor: false, student: senior}}
    events:
      - {on: 2026-08-03, health.severe: {person: 母, illness: heart}}
      - {on: 2026-08-10, medical.bill: {person: 母, kind: inpatient, self_paid: 12000}}
      - {on: 2026-08-12, disaster.loss: {kind: hail, loss: 3000}}
      - {on: 2026-09-01, accident.fire: {loss: 90000}}
    expect: {2026-08-20: {claim: none}, 2026-09-01: {claim: gap}}
