# The benefits that a family may be entitled to, and who is missing from their lists.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 政策找人：哪一户可能该享受什么（《社会救助法》第三十九条）。只是提示，以主管部门认定为准；不发短信，不立案。
# 公用的算式在 relief.yaml、standing.yaml。收入和看病、上学的支出只用有记录的，不估。
# 去哪里办、带什么是常见的做法，请照本县的改。
# message 写出起作用的数，不写年龄这类自己会变的：这句话变了，没获批准的就会重新提示。

# 金额都是每人每年。source 以“示例”开头的不是本县的数，页面上会注明；unset 是还没有设定。
# 标准调整了就加一行，旧的不要删
params:
  dibao_line:
    label: 低保标准
    unit: 元
    min: 2000
    max: 30000
    group: 常用
    help: 每人每年，按月的乘12。用来提示哪些户可能符合低保、特困等救助
    values:
      - {from: 2025-01-01, value: 7128, source: 示例：2025年2月全国农村平均每月594元（网上转述的数），请换成本县的}
  margin_ratio:
    label: 低保边缘的倍数
    unit: 倍
    min: 1.0
    max: 3.0
    group: 救助标准
    values:
      - {from: 2023-10-19, value: 1.5, source: 示例：全国一般是1.5倍，请照本省的规定}
  average_income:
    label: 上年居民人均可支配收入
    unit: 元
    min: 5000
    max: 150000
    group: 救助标准
    values:
      - {from: 2025-01-01, value: 23119, source: 示例：2024年全国农村居民的数（国家统计局），请换成本县民政局用的}
  rigid_share:
    label: 刚性支出占收入的比例
    unit: 比例
    min: 0.1
    max: 1.0
    group: 救助标准
    values:
      - {from: 2024-10-24, value: 0.8, source: 示例：辽宁省刚性支出困难家庭认定办法的八成，请换成本县的}
  medical_aid_line: {label: 医疗救助起付线, unit: 元, value: unset, min: 0, max: 50000, group: 救助标准,
    source: 各地自定，请问县医保局；分几档的填低保边缘家庭那一档}
  pension_age: {label: 领居民养老金的年龄, unit: 岁, value: 60, min: 50, max: 70, group: 救助标准,
    source: 国发〔2014〕8号}

rules:
  - rule: tekun
    kind: benefit
    label: 特困供养
    help: 全家都是老人、孩子或没有劳动能力的残疾人，收入低于低保标准，又无人供养。
    source: 《社会救助法》；民政部《特困人员认定办法》
    from: 2014-05-01
    each: member
    let:
      # 一户里人人没有劳动能力才提示，同有劳动能力的人合住的看不出来
      all_unable: |-
        members.all(m,
          // 重度残疾的；三级智力、精神残疾的；别的残疾，登记了没有劳动能力的
          (!m.labor.orValue(false) && (m.disabled.orValue(4) <= 2
            || (m.disability in ["mind", "mental"] && m.disabled == 3).orValue(false)
            || ((known(m.disabled) || (m.health == "disabled").orValue(false)) && !m.labor)))
          // 满六十岁的、不满十六岁的，办法都算作没有劳动能力
          || ((known(m.birth) || (!m.labor.orValue(false) && hh.labor_n.orValue(0) == 0))
            && (years_since(m.birth) >= 60 || years_since(m.birth) < (m.labor.orValue(true) ? 16 : 18))))
      # 基础养老金不计入收入（2021年的办法第七条）
      pensioners: math.greatest(pension.listed.count(), members.filter(m, m.pension.orValue(false)).size().orValue(0))
      pensions: "pensioners == 0 ? 0 : p.basic_pension * pensioners"
      lacks_means: is_dibao || income_known - pensions < dibao_limit
    when: >-
      may_be_poor && (is_all_registered || lacks_labor) && all_unable && lacks_means && !hh.able_supporter
      && passes_assets
    paid_in: tekun.listed
    office: 乡镇民政办
    bring: 户口本、身份证、收入和财产情况，有残疾证的带上
    measure: dibao
    message: >-
      {{income_text}}{{pensioners > 0 ? "，基础养老金不计入"
      : ""}}，低保标准{{p.dibao_line}}元；{{assets_text}}。没有劳动能力、没有生活来源又无人供养的，可以申请

  - rule: dibao
    kind: benefit
    label: 低保
    help: 扣减医疗费以后人均收入低于低保标准，或者有可以单独申请的重病、重残的人。
    source: 《社会救助法》；低保边缘家庭里重病、重残的人可以单独申请
    from: 2014-05-01
    let:
      has_severe: has_severe_member || severe_members.size().orValue(0) > 0
      qualifies_by_family: passes_assets && (is_below_dibao || (has_severe && is_below_margin))
      # 无业又不领养老金的，没有登记本人收入就当作没有
      qualifies_by_own_income: >-
        known(members) && dependent_adults.exists(m, (m.pension.orValue(false) ? m.own_income : m.own_income.orValue(0))
        < p.dibao_line)
      own_income_text: >-
        dependent_adults.size().orValue(0) > 0 ? "。成年无业的重度残疾人可以单独申请，只看本人的收入和财产" : ""
      # 名册说全家都是特困人员，民政的名单也没有说停了
      is_registered_tekun: >-
        (members.filter(m, m.tekun.orValue(false)).size() >= family_size).orValue(false) && !tekun.listed.ended()
        .within(days(400)).exists()
    when: may_be_poor && !is_all_tekun && !is_registered_tekun && (qualifies_by_family || qualifies_by_own_income)
    paid_in: dibao.listed
    receives: hh.dibao && !has_lost_dibao
    office: 乡镇民政办
    bring: 户口本、身份证、收入和财产情况
    measure: dibao
    message: >-
      {{income_text}}{{deduction_text}}，低保标准{{p.dibao_line}}元；{{assets_text}}{{has_severe
      ? "。收入在低保边缘的，重病、重残的人可以单独申请" : ""}}{{own_income_text}}

  # 家里有人在保，上一条就是“已享受”。这一条看其余的人
  - rule: dibao_member
    kind: benefit
    label: 低保增加保障对象
    help: 低保按人纳入的户里，同样符合条件、还没有纳入的人。
    source: 《社会救助法》；条件和低保一样
    from: 2014-05-01
    each: member
    let:
      is_listed: dibao.listed.exists(person == member.id)
      is_covered: is_listed || tekun.listed.exists(person == member.id)
      # 单人保的名单可能只写户主，享受的其实是家里唯一重病、重残的人
      may_be_covered: >-
        dibao.listed.count() == 1 && severe_members.size() == 1
        && members.exists(m, m.relation == "户主" && dibao.listed.exists(person == m.person)).orValue(false)
      is_severe: severe_members.exists(m, m.person == member.id) && !may_be_covered
      is_dependent: dependent_adults.exists(m, m.person == member.id) && !may_be_covered
      own_income: "member.pension.orValue(false) ? member.own_income : member.own_income.orValue(0)"
      qualifies_by_family: passes_assets && (is_below_dibao || (is_severe && is_below_margin))
    when: >-
      is_single_dibao && known(members) && !is_covered && may_be_poor && (qualifies_by_family
      || (is_dependent && own_income < p.dibao_line))
    receives: is_single_dibao && known(members) && is_listed && dibao.listed.count() > 1
    office: 乡镇民政办
    bring: 户口本、身份证、收入和财产情况，残疾证或诊断证明
    measure: dibao
    message: "家里的低保是按人纳入的。{{income_text}}{{deduction_text}}，低保标准{{p.dibao_line}}元；{{assets_text}}"

  - rule: dibao_margin
    kind: benefit
    label: 低保边缘家庭
    help: 人均收入到了低保标准，但不到低保边缘的线。
    source: 《社会救助法》；《关于加强低收入人口动态监测做好分层分类社会救助工作的意见》
    from: 2023-10-19
    let:
      # 医疗费扣不扣得下来要看民政的核算，所以扣之前、扣之后，有一个在线内就提示
      is_marginal: >-
        (income_known >= dibao_limit && income_known < margin_limit) || (income_assessed >= dibao_limit
        && income_assessed < margin_limit)
    when: may_be_poor && !is_family_dibao && !is_all_tekun && is_marginal && passes_assets
    paid_in: margin.listed
    office: 乡镇民政办
    bring: 户口本、身份证、收入和财产情况
    message: "{{income_text}}{{deduction_text}}，低保标准的{{p.margin_ratio}}倍是{{p.dibao_line * p.margin_ratio}}元；\
      {{assets_text}}"

  - rule: rigid_expense
    kind: benefit
    label: 刚性支出困难家庭
    help: 人均收入低于上年平均数，刚性支出加生活支出超过收入的规定比例。
    source: 《社会救助法》；《刚性支出困难家庭认定办法》（民发〔2024〕57号）
    from: 2024-10-24
    let:
      # 本县的平均收入可能比 beyond_aid 定的线还高。收入不详的，支出够一个人过一年就问
      worth_asking: >-
        known(income_known) ? known(p.average_income) || !is_beyond_aid : shows_need || rigid >= p.income_line
      has_other_status: is_family_dibao || is_all_tekun || margin.listed.exists()
    when: worth_asking && !has_other_status && is_overburdened && passes_assets
    paid_in: expense.listed
    office: 乡镇民政办
    bring: 户口本、身份证、收入和财产情况，看病、上学的票据
    message: "{{income_text}}，上年人均可支配收入{{p.average_income}}元；有记录的刚性支出{{rigid}}元，\
      另加生活支出{{living_costs}}元，标准是合计超过收入的{{p.rigid_share * 100}}%；{{assets_text}}"

  - rule: living_subsidy
    kind: benefit
    label: 困难残疾人生活补贴
    help: 低保户里的残疾人，特困人员除外。
    source: 国发〔2015〕52号：低保家庭的残疾人，特困人员除外。本省扩大了范围的，请改条件
    from: 2016-01-01
    each: member
    let:
      listed: disability.listed.where(person == member.id).unless(disability.expired, person)
      has_card: >-
        listed.exists() || disability.granted.where(person == member.id).unless(disability.expired, person).exists()
      may_have_card: >-
        member.certified.orValue(known(member.disabled)
        || (known(member.health) ? member.health in ['disabled', 'severe'] : shows_need))
      is_disabled: has_card || (may_have_card && (known(member.disabled) || member.certified))
      # 单人保的名单可能只写户主，所以重病、重残的人都提示
      is_left_out: >-
        is_single_dibao && !dibao.listed.exists(person == member.id) && member.disabled.orValue(4) > 2
        && !(known(member.health) && member.health == "severe")
    when: >-
      is_disabled && (!is_left_out || listed.exists(grade <= 2)) && !tekun.listed.exists(person == member.id)
      && (is_dibao || (may_be_poor && (has_card || known(member.disabled)) && hh.dibao && !has_lost_dibao))
    paid_in: living.listed
    office: 乡镇民政办
    bring: 身份证、残疾人证、低保证明
    message: >-
      {{group_text}}；{{has_card || known(member.disabled) || member.certified.orValue(false) ? "本人持有残疾人证"
      : "本人有没有残疾人证还不清楚"}}

  - rule: nursing_subsidy
    kind: benefit
    label: 重度残疾人护理补贴
    help: 一级、二级残疾人，特困人员除外。
    source: 国发〔2015〕52号：一级、二级残疾，需要长期照护的，特困人员除外；不看收入
    from: 2016-01-01
    each: member
    let:
      listed: disability.listed.where(person == member.id).unless(disability.expired, person)
      has_card: >-
        listed.exists() || disability.granted.where(person == member.id).unless(disability.expired, person).exists()
      may_have_card: >-
        member.certified.orValue(known(member.disabled)
        || (known(member.health) && member.health in ['disabled', 'severe']))
      is_disabled: has_card || (may_have_card && (known(member.disabled) || member.certified))
      # 名册和残联的名单不一样的，照重的提示
      card_grade: >-
        listed.exists() ? math.least(listed.latest(grade).orValue(4), member.disabled.orValue(4)) : member.disabled
    when: is_disabled && card_grade <= 2 && !tekun.listed.exists(person == member.id)
    paid_in: nursing.listed
    office: 乡镇民政办
    bring: 身份证、残疾人证
    message: "残疾等级：{{card_grade}}。一级、二级需要长期照护的可以申请，不看收入"

  - rule: pension
    kind: benefit
    label: 城乡居民养老金
    help: 到了领养老金的年龄、还没有领的人。
    source: 国发〔2014〕8号；不看收入
    from: 2014-02-21
    each: member
    let:
      # 名册上的“领养老金”不会自己过期
      was_stopped: >-
        pension.listed.ended().within(days(400)).exists(person == member.id).orValue(false)
        || aid.stopped.within(days(400)).exists(kind == "pension" && person == member.id).orValue(false)
    when: >-
      (known(member.birth) || shows_need) && years_since(member.birth) >= p.pension_age
      && (!member.pension.orValue(false) || was_stopped)
    paid_in: pension.listed
    without_list: shows_need || !member.pension.orValue(true) # 确知没有领的，不必等名单
    receives: member.pension && !was_stopped
    office: 乡镇人社所
    bring: 身份证、户口本、社保卡
    message: "出生日期：{{member.birth}}。满{{p.pension_age}}周岁、没有领职工养老金的可以申领，缴费年限请人社部门查"

  - rule: premium_aid
    kind: benefit
    label: 医保参保资助
    help: 特困人员、低保户和监测对象家里，没有别的医保的人。
    source: 《社会救助法》；国办发〔2021〕42号。监测对象是否资助、资助多少，照本省的规定
    from: 2021-10-28
    each: member
    let:
      is_left_out: >-
        is_single_dibao && !dibao.listed.exists(person == member.id) && member.disabled.orValue(4) > 2
        && !(known(member.health) && member.health == "severe")
    when: >-
      (tekun.listed.exists(person == member.id) || (is_dibao && !is_left_out) || hh.monitored.orValue(false))
      && !member.other_insurance.orValue(false)
    paid_in: premium.listed
    office: 乡镇医保窗口
    bring: 身份证、户口本
    measure: medical
    message: "{{group_text}}，居民医保个人缴费可以申请资助"

  - rule: medical_aid
    kind: benefit
    label: 医疗救助
    help: 住院、慢特病有自付的低保户和特困户，以及自付过了起付线的其他困难户。
    source: 《社会救助法》；国办发〔2021〕42号：低保对象、特困人员原则上不设起付线
    from: 2021-10-28
    let:
      unaided: >-
        illness_bills.where(self_paid > 0 && relief.orValue(0) == 0).unless(medical.refund.where(payer == "relief"),
        person)
      was_aided: medical.refund.within(days(365)).exists(payer == "relief") || illness_bills.exists(relief > 0)
      # 只有一个人是特困人员、单人保的，他的在下一条
      has_no_deductible: is_family_dibao || is_all_tekun
      deductible: "has_no_deductible ? 0 : p.medical_aid_line.orValue(0)"
      is_needy: (is_low_income || (known(income_known) && !is_beyond_aid && is_overburdened)) && passes_assets
    when: >-
      illness_costs > 0 && (has_no_deductible || ((is_recognised || is_needy) && illness_costs > p.medical_aid_line))
    # 没有名单，看结算单；结算单没有“医疗救助支付”这一列，就是不详
    receives: was_aided && (unaided.sum(self_paid) <= deductible || !unaided.exists(relief == 0))
    office: 乡镇医保窗口
    bring: 身份证、社保卡、结算单
    measure: medical
    message: >-
      {{need_text}}；近12个月住院和慢特病自付{{illness_costs}}元，{{has_no_deductible ? "原则上不设起付线"
      : known(p.medical_aid_line) ? "起付线" + string(p.medical_aid_line) + "元" : "起付线还没有设定"}}

  - rule: medical_aid_member
    kind: benefit
    label: 医疗救助（特困、单人保）
    help: 只有本人是特困人员或低保对象的，本人住院、慢特病有自付。
    source: 《社会救助法》；国办发〔2021〕42号：低保对象、特困人员原则上不设起付线
    from: 2021-10-28
    each: member
    let:
      is_entitled: >-
        known(members) && !is_family_dibao && !is_all_tekun
        && (tekun.listed.exists(person == member.id) || dibao.listed.exists(person == member.id))
      bills: illness_bills.where(person == member.id)
      refunds: medical.refund.within(days(365)).where(person == member.id)
      refunded: refunds.up_to(medical.bill.where(person == member.id), self_paid, person).sum(amount)
      paid: math.greatest(0, bills.sum(self_paid) - refunded)
      unaided: >-
        bills.where(self_paid > 0 && relief.orValue(0) == 0).unless(medical.refund.where(payer == "relief"), person)
    when: is_entitled && paid > 0
    receives: >-
      is_entitled && (refunds.exists(payer == "relief") || bills.exists(relief > 0)) && !unaided.exists(relief == 0)
    office: 乡镇医保窗口
    bring: 身份证、社保卡、结算单
    measure: medical
    message: "本人是特困人员或低保对象，近12个月住院和慢特病自付{{paid}}元，原则上不设起付线"

  - rule: student_aid
    kind: benefit
    label: 学生资助
    help: 救助对象、监测对象、脱贫户和低收入户里的在校学生。
    source: 《社会救助法》；《关于做好家庭经济困难学生认定工作的指导意见》（教财〔2018〕16号）
    from: 2018-10-30
    each: member
    let:
      is_enrolled: >-
        edu.listed.within(days(365)).exists(person == member.id && stage != "none")
        || edu.enrolled.within(days(365)).exists(person == member.id && stage != "none")
      # 名册上的“在学”不会自己过期，所以只看六到二十五岁的
      is_of_age: >-
        known(member.birth) ? years_since(member.birth) >= 6 && years_since(member.birth) <= 25 : known(member.student)
        || !member.labor.orValue(false)
    when: >-
      (is_recognised || (may_be_poor && (is_priority || (is_low_income && passes_assets)))) && (is_enrolled
      || (is_of_age && member.student != "none"))
    paid_in: grant.listed
    office: 就读的学校
    bring: 户口本、家庭经济困难学生认定申请表
    measure: school
    message: "{{need_text}}。在校学生可以申请。在县外上学的，县里的名单上可能没有，请问本人"

  - rule: house_rebuild
    kind: benefit
    label: 危房改造
    help: 救助对象、监测对象、脱贫户和低收入户，唯一的住房是危房。
    source: "住建部等四部门《关于做好农村低收入群体等重点对象住房安全保障工作的实施意见》（2021年，为“十四五”所定；\
      现行范围请问县住建局）"
    from: 2021-04-20
    when: >-
      lacks_house.orValue(false) && hh.house_lived.orValue(true)
      && (is_recognised || (!is_beyond_aid && (is_priority || (income_known < margin_limit && passes_assets))))
    paid_in: rebuild.listed
    office: 村委会、乡镇村镇建设办
    bring: 户口本、身份证、房屋照片
    measure: housing
    message: "{{need_text}}；住房鉴定等级：{{hh.house_grade}}。唯一住房是危房的可以申请"

  # ---- 就业救助和急难救助（《社会救助法》第二十七至二十九条）。没有名单，看发放和安排岗位的记录
  - rule: job_aid
    kind: benefit
    label: 就业救助
    help: 救助对象和低收入户里，有劳动能力却没有工作的人。
    source: 《社会救助法》；《社会救助暂行办法》第四十二条：救助对象家里有劳动能力、没有工作的人
    from: 2014-05-01
    each: member
    let:
      is_assisted: >-
        (is_dibao && !is_single_dibao) || dibao.listed.exists(person == member.id) || margin.listed.exists()
        || expense.listed.exists()
      may_be_assisted: known(income_known) && !is_beyond_aid && (is_low_income || is_overburdened) && passes_assets
      can_work: >-
        member.labor.orValue(true) && (member.student == "none").orValue(true)
        && (years_since(member.birth) >= 16 && years_since(member.birth) < 60).orValue(true)
      has_post: work.post.within(days(1095)).open().unless(work.lost, person).exists(person == member.id)
      was_hired: work.hired.within(days(365)).unless(work.lost, person).exists(person == member.id)
      is_jobless: >-
        jobless.exists(person == member.id) || ((member.job == "none" && member.labor).orValue(false) && !was_hired)
    when: known(members) && can_work && is_jobless && (is_assisted || may_be_assisted)
    receives: known(members) && has_post && is_assisted
    office: 乡镇人社所
    bring: 身份证、就业创业证、救助对象的认定材料
    measure: job
    message: "{{need_text}}。本人有劳动能力，没有工作，可以申请介绍工作、培训补贴或公益性岗位"

  - rule: disaster_relief
    kind: benefit
    label: 受灾人员救助
    help: 住房因灾倒塌、严重损坏的户，以及受了别的灾损的困难户。
    source: 《社会救助法》；《社会救助暂行办法》第二十条：基本生活受到自然灾害严重影响的人
    from: 2014-05-01
    let:
      # 失火不是自然灾害，办临时救助
      ruins: house.lost.within(days(365)).where((cause != "fire").orValue(true)).unless(house.repaired)
      reported_losses: disaster.loss.within(days(365)).where((kind != "fire").orValue(true))
      is_homeless: ruins.exists(damage != "slight") && hh.house_lived.orValue(true)
      # 别的损失，看这一户本来就困难，还是损失以后落到了低保边缘以内
      is_hard_hit: >-
        (ruins.exists() || reported_losses.exists()) && !is_beyond_aid
        && (is_priority || income_known - reported_losses.sum(loss) < margin_limit)
    when: is_homeless || is_hard_hit
    receives: >-
      disaster.aid.within(days(365)).exists() && !ruins.unless(disaster.aid).exists()
      && !reported_losses.unless(disaster.aid).exists()
    office: 村委会、乡镇应急办
    bring: 户口本、身份证、受灾的照片
    message: >-
      {{is_homeless ? "住房因灾倒塌或严重损坏，可以申请过渡期生活救助和重建补助" : need_text
      + "；近12个月受过灾，生活有困难的可以申请冬春救助"}}

  - rule: temporary_relief
    kind: benefit
    label: 临时救助
    help: 近12个月遇到火灾、意外、大病，或者必需的支出超过了承受能力。
    source: 《社会救助法》；民发〔2018〕23号：急难型和支出型
    from: 2014-05-01
    let:
      # 最近一次急难、最近一次救助，各过了多少天；没有的算满一年
      days_since_emergency: >-
        math.least(accident.fire.within(days(365)).days_since().orValue(365),
        house.lost.within(days(365)).where((cause == "fire").orValue(false)).days_since().orValue(365),
        accident.report.within(days(365)).days_since().orValue(365),
        crime.victim.within(days(365)).days_since().orValue(365),
        health.severe.including_former().within(days(365)).days_since().orValue(365),
        person.death.within(days(365)).where(main_earner.orValue(false)).days_since().orValue(365))
      days_since_relief: >-
        math.least(aid.paid.within(days(365)).days_since().orValue(365),
        measure.logged.within(days(365)).where(kind == "relief").days_since().orValue(365))
      had_emergency: days_since_emergency < 365
      cannot_bear_costs: has_large_costs && is_overburdened && passes_assets
      # 急难不先查家产。只有已经查明家产超标、扣掉花销和损失还不低于平均收入的，才谈不上基本生活有困难
      harm: >-
        disaster.loss.within(days(365)).sum(loss) + farm.loss.within(days(365)).sum(amount)
        + accident.fire.within(days(365)).where(known(loss)).sum(loss) - year_payouts
      left_over: income_known - rigid - math.greatest(0, harm)
      can_cope: (!passes_assets && left_over >= p.average_income * heads).orValue(false)
    when: "!is_beyond_aid && ((had_emergency && !can_cope) || cannot_bear_costs)"
    receives: days_since_relief < 365 && days_since_relief <= days_since_emergency
    office: 乡镇民政办
    bring: 户口本、身份证，诊断证明、事故证明或票据
    measure: relief
    message: >-
      {{had_emergency ? "近12个月遇到火灾、意外或大病"
      : "必需的支出超过了承受能力"}}；{{income_text}}，有记录的刚性支出{{rigid}}元。基本生活暂时有严重困难的可以申请

names: {refunded: 本人的报销, all_unable: 全家都没有劳动能力, pensioners: 领养老金的人数, pensions: 基础养老金合计,
  lacks_means: 没有生活来源, has_severe: 有重病或重残的人, qualifies_by_family: 按全家收入符合,
  qualifies_by_own_income: 按本人收入符合, is_registered_tekun: 名册上全家是特困人员, is_listed: 在低保名单上,
  is_covered: 已有低保或特困供养, may_be_covered: 可能已由户主代领, is_severe: 本人重病或重残,
  is_dependent: 是成年无业的重度残疾人, own_income: 本人的收入, is_marginal: 收入在低保线和边缘线之间,
  worth_asking: 值得问清, has_other_status: 已有别的救助身份, has_card: 残联有办证记录, may_have_card: 可能有残疾证,
  is_disabled: 是持证残疾人, is_left_out: 不在家里的单人保之内, card_grade: 证上的残疾等级,
  was_stopped: 养老金停发过, was_aided: 得到过医疗救助, has_no_deductible: 不设起付线, deductible: 起付线,
  is_needy: 家庭困难, is_entitled: 本人是救助对象, paid: 本人看病自付, is_enrolled: 在校, is_of_age: 在上学的年龄,
  is_assisted: 是救助对象, may_be_assisted: 可能是救助对象, can_work: 有劳动能力, has_post: 已安排岗位,
  was_hired: 一年内已就业, is_jobless: 没有工作, is_homeless: 住房因灾不能住, is_hard_hit: 受灾后生活困难,
  days_since_emergency: 遇到急难以来的天数, days_since_relief: 上次救助以来的天数, had_emergency: 一年内遇到过急难,
  cannot_bear_costs: 支出承受不了, harm: 赔付后的损失, left_over: 减去支出和损失后的收入, can_cope: 自己扛得住}
