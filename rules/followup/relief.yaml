# The formulas for income and spending with which benefits are assessed.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 政策找人（benefits.yaml）的算式：救助是一个人的还是全家的，收入和支出怎么核算。
# 核算的办法，《社会救助法》第二十三条交给各地定，所以下面的数都是示例。
params:
  living_ratio: {label: 生活支出按低保标准的几倍算, unit: 倍, value: 1.0, min: 0.0, max: 3.0, group: 救助标准,
    source: 示例：甘肃省刚性支出困难家庭认定办法（2025年征求意见稿）以低保标准为限，请照本省的规定}
  dibao_deduction: {label: 低保核算收入时扣减多少医疗费, unit: 比例, value: 1.0, min: 0.0, max: 1.0, group: 救助标准,
    source: 示例：福建、银川、张家口扣减重病的费用，这里按全扣；本省不扣的填0}
  single_grade: {label: 智力、精神残疾几级以内可以单人保, unit: 级, value: 3, min: 2, max: 4, group: 救助标准,
    source: 示例：青岛、太原含三级；本省只含重度残疾的填2}
  tests_own_income: {label: 成年无业重度残疾人只看本人收入（1是，0否）, value: 1, min: 0, max: 1, group: 救助标准,
    source: 示例：黑民规〔2023〕1号，请照本省的规定}
  basic_pension: {label: 一人一年的基础养老金, unit: 元, value: 1716, min: 0, max: 30000, group: 救助标准,
    source: 示例：2025年全国最低标准每月143元，请换成本县的}

names:
  {dibao_limit: 全家的低保线, margin_limit: 全家的低保边缘线, illness_bills: 住院和慢特病的结算,
   illness_costs: 住院和慢特病自付, income_assessed: 扣减医疗费以后的收入,
   living_costs: 生活支出, has_large_costs: 刚性支出大, is_overburdened: 必需支出超过规定的比例,
   is_below_dibao: 符合低保的收入条件, is_below_margin: 收入在低保边缘以内,
   is_all_tekun: 全家都是特困人员, has_lost_dibao: 低保已停或享受的人已不在, dibao_covers_all: 低保名单包括全家,
   is_family_dibao: 全家都享受低保,
   has_benefit_stopped: 近期有待遇停发, own_dibao_stopped: 个人的低保停了, family_dibao_stopped: 全家的低保停了,
   other_stopped: 别的待遇停了,
   severe_members: 重病、重残的成员, dependent_adults: 成年无业的重度残疾人}

macros:
  # ---- 一个人的，还是全家的
  is_all_tekun: tekun.listed.exists() && (tekun.listed.count() >= family_size).orValue(false)
  # 名册上的“享受低保”不会自己过期。名单说停了，或者名单上的人不在了，就不照名册算
  has_lost_dibao: >-
    dibao.listed.ended().within(days(400)).exists() || dibao.listed.including_former().within(days(400)).exists()
  # 没写是谁、也没写“保障人口”的一行，算全家
  dibao_covers_all: >-
    dibao.listed.exists(!known(person) && !known(covered))
    || (dibao.listed.sum(covered.orValue(1)) >= family_size).orValue(false)
  is_family_dibao: "dibao.listed.exists() ? dibao_covers_all : hh.dibao.orValue(false) && !has_lost_dibao"

  dibao_limit: p.dibao_line * heads
  margin_limit: dibao_limit * p.margin_ratio

  # ---- 低保、低保边缘的收入：扣减住院和慢特病的自付。去世的人花掉的照样扣
  illness_bills: medical.bill.within(days(365)).where((kind != "outpatient").orValue(true))
  illness_costs: math.greatest(0, illness_bills.sum(self_paid) - year_refunds)
  income_assessed: income_known - illness_costs * p.dibao_deduction
  is_below_dibao: income_assessed < dibao_limit
  is_below_margin: margin.listed.exists() || income_assessed < margin_limit

  # ---- 可以单独申请低保的人
  severe_members: >-
    members.filter(m, m.disabled.orValue(4) <= 2 || (m.health == "severe").orValue(false)
    || (m.disability in ["mind", "mental"] && m.disabled <= p.single_grade).orValue(false))
  dependent_adults: >-
    members.filter(m, p.tests_own_income == 1 && m.disabled.orValue(4) <= 2
    && (years_since(m.birth) >= 18).orValue(false)
    && (known(m.job) ? m.job == "none" : !m.labor.orValue(true)))

  # ---- 刚性支出困难家庭的支出（民发〔2024〕57号）：生活支出照标准算，所以记账的吃住不再加
  living_costs: dibao_limit * p.living_ratio
  # 收入很低的户，光生活支出就超过比例。他们该办的是低保、低保边缘，另有一笔大的支出才提别的（自拟：够一个人过一年）
  has_large_costs: rigid >= p.dibao_line || (rigid > 0 && (rigid > income_known * p.rigid_share).orValue(false))
  is_overburdened: >-
    rigid > 0 && (has_large_costs || income_known >= margin_limit)
    && income_known < p.average_income * heads && rigid + living_costs > income_known * p.rigid_share

  # ---- 待遇停发（../income.yaml 的 benefit_stopped）
  recent_stops: aid.stopped.within(days(p.recent_days))
  # 写明了是谁的，他本人又批了待遇、又上了这一项的名单才算过去；没写的，要批了同一项
  own_stops: >-
    recent_stops.where(known(person)).unless(aid.granted.where(known(person)), person)
    .unless(aid.granted.where(!known(person)), kind)
  family_stops: recent_stops.where(!known(person)).unless(aid.granted, kind)
  # 名单上写着停发的，或者完整的名单上没有了的。低保转成特困供养的、另有一行包括全家的不算
  dibao_endings: dibao.listed.ended().within(days(p.recent_days))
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
    || tekun.listed.ended().within(days(p.recent_days)).exists()
    || pension.listed.ended().within(days(p.recent_days)).exists()
    || living.listed.ended().within(days(p.recent_days)).unless(tekun.listed, person).exists()
    || nursing.listed.ended().within(days(p.recent_days)).unless(tekun.listed, person).exists()
  has_benefit_stopped: (own_dibao_stopped && !dibao_covers_all) || family_dibao_stopped || other_stopped

  # ---- 提示里的话
  deduction_text: >-
    illness_costs * p.dibao_deduction > 0 ? "，可以扣减医疗费" + string(illness_costs * p.dibao_deduction) + "元" : ""
