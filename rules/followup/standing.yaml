# Rules that list the families without safe housing, safe water, schooling, insurance or work.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 三保障、饮水和就业：哪些户还没有解决（四个清零）。名册里的、部门报的、走访填的都算。不发短信，不立案。
# 消除风险的条件（system/cases.yaml）和政策找人（benefits.yaml）也用这里的算式，改了它们跟着变。

names:
  {lacks_house: 住房不安全, lacks_water: 饮水不安全, lacks_school: 有孩子失学辍学, lacks_insurance: 有人没有医保,
   lacks_job: 有劳动力却无人就业,
   has_lost_labor: 有人去世、迁出以后没有劳动力, lacks_labor: 整户没有劳动力,
   is_house_condemned: 住房被鉴定为危房或因灾损毁, is_water_foul: 当地水质检测不达标, dropouts: 疑似辍学未返校的人数,
   pupils: 应当在上学的孩子, workers: 可以就业的人, is_tekun: 家里有特困人员, is_dibao: 家里有人享受低保,
   is_recognised: 全家是救助对象或监测对象,
   dibao_lists_persons: 低保名单是一人一行的,
   is_priority: 是救助对象、监测对象或脱贫户, has_severe_member: 家里有重病或重度残疾的人,
   is_all_registered: 家里的人都已登记, is_low_income: 收入低于低保边缘的线,
   has_other_children: 可能有没登记的孩子, has_other_workers: 可能有没登记的劳动力,
   is_single_dibao: 低保是按人纳入的, shows_need: 有困难的迹象, may_be_poor: 收入不高或收入不详而有困难的迹象,
   passes_assets: 没有发现财产超标}

macros:
  # 成员没有登记全的，不能只看登记了的人；家庭人口和劳动力人数也说明不了的，走访时问
  is_all_registered: known(members) && members.size() >= family_size
  has_other_children: >-
    !is_all_registered && hh.labor_n.orValue(0) + members.filter(m, !m.labor.orValue(true)).size() < family_size
  has_other_workers: >-
    !is_all_registered && (!known(hh.labor_n) || members.filter(m, m.labor.orValue(false)).size() < hh.labor_n)

  # lacks_ 开头的：成立就是没有解决，没有登记就是不详
  is_house_condemned: >-
    (known(hh.house_grade) && hh.house_grade in ["C", "D"])
    || (house.inspect.unless(house.repaired).exists() && house.inspect.latest(grade) in ["C", "D"])
    || house.listed.where(grade in ["C", "D"]).unless(house.repaired).unless(house.inspect.where(grade in ["A", "B"]))
    .exists()
    || house.lost.where(damage != "slight").unless(house.repaired).unless(house.inspect.where(grade in ["A", "B"]))
    .exists()
  lacks_house: "is_house_condemned || (known(hh.house_grade) ? hh.unsafe_house.orValue(false) : hh.unsafe_house)"

  is_water_foul: water.quality.within(days(365)).where(!safe).unless(water.quality.where(safe)).exists()
  lacks_water: is_water_foul || !hh.safe_water

  dropouts: >-
    edu.dropout.within(days(730)).unless(edu.back, person).unless(edu.exempt, person).unless(edu.enrolled, person)
    .distinct(person) + roll_dropouts.count()
  # 七到十五周岁：六岁的可能还没到入学的时候。一年内报了缓学、复学、入学的孩子，不照名册算
  pupils: >-
    members.filter(m, (known(m.birth) ? years_since(m.birth) >= 7 && years_since(m.birth) < 16
    : !m.labor.orValue(false))
    && !edu.exempt.within(days(365)).exists(person == m.person)
    && !edu.back.within(days(365)).exists(person == m.person)
    && !edu.enrolled.within(days(365)).exists(person == m.person))
  lacks_school: >-
    dropouts > 0 || pupils.exists(m, m.student == "none" && years_since(m.birth) < 16)
    || (has_other_children && hh.others_dropout)

  # 没交居民医保的，可能参加了职工医保或在外地参保，问清了才算没有
  lacks_insurance: >-
    members.exists(m, !m.other_insurance.orValue(false) && m.insured != "paid" && !m.other_insurance)
    || (!is_all_registered && hh.others_uninsured)

  # 名册上的劳动力人数不会因为有人去世、迁出而减少，所以这样的户看剩下的人
  has_lost_labor: >-
    (person.death.exists() || person.left.exists())
    && (is_all_registered && members.all(m, !m.labor.orValue(true))).orValue(false)
  lacks_labor: >-
    has_lost_labor ? true
    : !known(hh.labor_n) && known(members) && members.exists(m, m.labor.orValue(false)) ? false
    : !known(hh.labor_n) && known(members) && members.size() >= family_size && members.all(m, known(m.labor)) ? true
    : hh.labor_n == 0

  workers: >-
    members.filter(m, m.labor.orValue(true) && (!known(m.student) || m.student == "none") && (!known(m.birth)
    || years_since(m.birth) >= 16))
  # 务农也算就业。一年内有就业登记的不算；登记了失业的，不照名册算
  lacks_job: >-
    hh.labor_n.orValue(1) > 0
    && !work.hired.within(days(365)).unless(work.lost, person).exists() && !work.post.within(days(1095)).open()
    .unless(work.lost, person).exists()
    && !work.listed.within(days(365)).where(kind != "none").unless(work.lost, person).exists()
    && (has_other_workers ? hh.all_jobless : workers.exists(m, (!known(m.birth) || years_since(m.birth) < 60)
    && m.labor))
    && (jobless.distinct(person) >= workers.size() || workers.all(m, jobless.exists(person == m.person)
    || ((known(m.job) || m.work_months.orValue(0) == 0) && m.job == "none")))

  # ---- 政策找人用的
  is_tekun: tekun.listed.exists()
  is_dibao: dibao.listed.exists() || (hh.dibao.orValue(false) && !has_lost_dibao)
  # 确知低保是按人纳入的。名单只有户主一行、又没有“保障人口”的，说不准
  dibao_lists_persons: >-
    dibao.listed.count() > 1
    || members.exists(m, m.relation != "户主" && dibao.listed.exists(person == m.person)).orValue(false)
  is_single_dibao: >-
    is_dibao && !is_family_dibao && !dibao.listed.exists(covered.orValue(1) > 1)
    && (margin.listed.exists() || dibao.listed.exists(known(covered)) || dibao_lists_persons)
  # 全家都算的身份。一个人的特困供养、单人保不在内
  is_recognised: >-
    is_all_tekun || (is_dibao && !is_single_dibao) || margin.listed.exists() || expense.listed.exists()
    || hh.monitored.orValue(false)
  is_priority: is_recognised || is_tekun || is_dibao || (known(hh.kind) && hh.kind in poor_kinds)
  has_severe_member: >-
    disability.listed.where(grade <= 2).unless(disability.expired, person).exists()
    || (known(members) && members.exists(m, m.disabled.orValue(4) <= 2 || (known(m.health) && m.health == "severe")))
  # 低于低保边缘的线；收入或标准不详的不算
  is_low_income: >-
    known(income_known) && known(heads) && known(p.dibao_line) && known(p.margin_ratio)
    && income_known < p.dibao_line * p.margin_ratio * heads
  # 缺了哪一项，只向这样的户问；不然全县每户都是“还要问清”
  shows_need: >-
    is_priority || is_low_income || (!(known(income_known) && is_beyond_aid) && (has_severe_member
    || hh.labor_n.orValue(1) == 0 || self.report.within(days(365)).exists()
    || (is_all_registered && members.all(m, !m.labor.orValue(true) || (known(m.birth) && years_since(m.birth) >= 60)))))
  may_be_poor: "known(income_known) ? !is_beyond_aid : shows_need"
  # 财产标准各地不同：有车、有房、有生意、有财政工资的，不当作超标，请人问清。
  # 这几样都没有而说超标的，照样提示，由民政部门核对
  passes_assets: >-
    hh.car.orValue(false) || hh.town_house.orValue(false) || hh.business.orValue(false)
    || hh.public_salary.orValue(false)
    ? hh.assets_ok : true
  income_text: >-
    ("全家" + string(family_size) + "人，近12个月收入" + string(income_known) + "元，" + (left_since_income > 0
    ? "按当时的" + string(heads) + "人算" : "") + "人均" + string(income_known / heads)
    + "元").orValue("收入或人口不详")
  assets_text: >-
    !known(hh.assets_ok) ? "家庭财产还没有核对" : hh.assets_ok ? "家庭财产已问过" : "家庭财产请民政部门核对"
  group_text: >-
    is_tekun ? "家里有特困人员" : is_single_dibao ? "家里有人享受低保" : is_dibao ? "低保户"
    : margin.listed.exists() ? "低保边缘家庭" : expense.listed.exists() ? "刚性支出困难家庭"
    : hh.monitored.orValue(false) ? "监测对象" : is_priority ? "脱贫户或曾纳入监测" : "还没有认定困难身份的记录"
  need_text: >-
    is_recognised ? group_text : group_text + "；" + income_text + (is_low_income ? "，低于低保边缘的线" : "")

rules:
  - rule: standing_house
    kind: standing
    label: 住房安全
    help: 住房是危房或因灾损毁，还没有改造。
    source: 住房安全有保障；四个清零之“零危房”
    when: "shows_need ? lacks_house : lacks_house.orValue(false)"
    office: 县住建局
    message: >-
      {{is_house_condemned ? "住房被鉴定为危房或因灾损毁，还没有改造完成的记录" : known(lacks_house) ? "登记为危房户"
      : "住房是否安全还没有登记"}}

  - rule: standing_water
    kind: standing
    label: 饮水安全
    help: 登记为没有安全饮用水，或者当地水质不达标。
    source: 饮水安全有保障
    when: "shows_need ? lacks_water : lacks_water.orValue(false)"
    office: 县水利局
    message: >-
      {{is_water_foul ? "当地水质检测不达标，还没有复检合格" : known(lacks_water) ? "登记为没有解决安全饮用水"
      : "饮水是否安全还没有登记"}}

  - rule: standing_school
    kind: standing
    label: 义务教育
    help: 有适龄孩子不在学或疑似辍学。
    source: 义务教育有保障；四个清零之“零辍学”
    when: "shows_need ? lacks_school : lacks_school.orValue(false)"
    office: 乡镇中心校、县教育局
    message: >-
      {{dropouts > 0 ? "教育局报了疑似辍学，还没有复学" : known(lacks_school) ? "有适龄孩子登记为不在学"
      : "有没有适龄孩子不在学，还不清楚"}}

  - rule: standing_insurance
    kind: standing
    label: 基本医保
    help: 困难户里有人没有任何医保。
    source: 基本医疗有保障；只查困难户是否人人参保
    when: (is_priority || is_low_income) && lacks_insurance
    office: 乡镇医保窗口
    message: >-
      {{known(lacks_insurance) ? "有人没交居民医保，也没有别的医保" : members.exists(m, m.insured != "paid"
      && !m.other_insurance.orValue(false)).orValue(false) ? "有人没交居民医保，有没有别的医保还不清楚"
      : "是否人人参保还不清楚"}}

  - rule: standing_job
    kind: standing
    label: 零就业家庭
    help: 家里有劳动力，却没有一人务工或务农。
    source: 四个清零之无“零就业”家庭
    when: "shows_need ? lacks_job : lacks_job.orValue(false)"
    office: 乡镇人社所
    message: '{{known(lacks_job) ? "家里有劳动力，没有一人务工或务农" : "劳动力有没有就业还不清楚"}}'
