# Rules that list the families who need further help, or another look after it.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 后续帮扶：低保渐退、易地搬迁、就医负债、群众满意度，赡养、小额信贷、防贫保险。不发短信，不立案。
# 要用的情况怎么来：走访表会问；部门的表见 ../feeds/。本县没有的政策，在“预警标准”里停用。

params:
  debt_line: {label: 因病欠债多少列入清单, unit: 元, value: 20000, min: 1000, max: 200000, group: 走访和任务,
    source: 示例：请照本县入户调查的欠债分档}
  taper_days: {label: 低保渐退期满前多少天入户, unit: 天, value: 30, min: 7, max: 180, group: 走访和任务,
    source: 自拟：赶在停发以前核实收入；渐退期多长以民政的名单为准}
  cover_line: {label: 防贫保险起付线, unit: 元, value: 10000, min: 0, max: 100000, group: 救助标准,
    source: 示例：平利县2022年对自付超过1万元的救助，请换成本县保险合同的数}
  cover_income: {label: 防贫保险的收入上限是监测线的几倍, unit: 倍, value: 1.0, min: 0.5, max: 5.0, group: 救助标准,
    source: 示例：魏县是扶贫标准的1.5倍，同监测线的定法；请照本县的保险合同}

rules:
  - rule: dibao_taper
    kind: task
    label: 低保渐退快到期
    help: 低保渐退期快结束，近来又没有人去过，请入户核实收入。
    sms: 低保快到期
    source: 《社会救助法》的动态管理；渐退期各地自定
    when: >-
      dibao.tapering.ends_within(days(p.taper_days)).count() >= 1 && visit.done.within(days(p.taper_days)).count() == 0
    storm: false # 一批人常常同一天到期
    cooldown: 7d
    message: "低保渐退期{{p.taper_days}}天内结束，请入户核实收入；还过不去的，帮着重新申请"

  - rule: standing_relocation
    kind: standing
    label: 易地搬迁后续扶持
    help: 易地搬迁户还没有稳定入住、无人就业，或者收入低于监测线。
    source: 发改振兴〔2021〕524号：稳得住、有就业、逐步能致富
    let: {is_jobless: lacks_job.orValue(false), is_short: lacks_income.orValue(false)}
    when: hh.relocated.orValue(false) && (is_jobless || is_short || !hh.moved_in)
    office: 乡镇政府、县发改局
    message: >-
      易地搬迁户{{is_jobless ? "；有劳动力却无人就业" : ""}}{{is_short ? "；收入减刚性支出低于监测线"
      : ""}}{{!known(hh.moved_in) ? "；是否稳定入住还不清楚" : hh.moved_in ? "" : "；还没有稳定入住"}}

  - rule: standing_debt
    kind: standing
    label: 就医负债
    help: 因病欠的债到了规定的数；一年自付到了这个数的，走访时问一问。
    source: 入户调查的欠债分档；欠得多的分期分批救助
    let:
      paid: medical.bill.within(days(365)).sum(self_paid) - year_refunds
    # 只问一年里自付到了这个数的户
    when: (known(hh.medical_debt) || (paid >= p.debt_line && !is_beyond_aid)) && hh.medical_debt >= p.debt_line
    office: 乡镇民政办、乡镇医保窗口
    message: >-
      {{known(hh.medical_debt) ? "因病还欠" + string(hh.medical_debt) + "元，可以申请医疗救助、临时救助"
      : "近12个月看病自付" + string(paid) + "元，有没有欠债还不清楚"}}

  - rule: standing_satisfaction
    kind: standing
    label: 群众不满意
    help: 对帮扶不满意的户；消除风险一年内还没有问过的，走访时问一问。
    source: 回头看、回头帮；群众满意度
    let:
      was_cleared: >-
        case.cleared.within(days(365)).exists(outcome == "cleared")
        || (known(hh.risk_cleared) && today - hh.risk_cleared < days(365))
    when: (known(hh.satisfaction) || was_cleared) && hh.satisfaction == "dissatisfied"
    office: 驻村工作队、乡镇政府
    message: >-
      {{known(hh.satisfaction) ? "这家对帮扶不满意，请问清原因，办好以后再问一次"
      : "一年内消除了风险，还没有问过满意不满意"}}

  - rule: support_mediation
    kind: benefit
    label: 赡养调解和法律援助
    help: 走访或信访反映子女不赡养老人，可以请司法所调解。
    source: 《老年人权益保障法》：赡养纠纷可以申请调解；《法律援助法》：经济困难的，请求给付赡养费可以申请法律援助
    let:
      may_have_elder: "!is_all_registered || members.exists(m, !known(m.birth) || years_since(m.birth) >= 60)"
      has_complaint: complaint.within(days(90)).where(kind == "support").unless(support.resolved).exists()
      was_referred: benefit.referral.within(days(365)).exists(benefit == "support_mediation")
    when: may_have_elder && (has_complaint || hh.unsupported.orValue(false))
    receives: >-
      was_referred && !has_complaint && (!hh.unsupported.orValue(true) || support.resolved.within(days(365)).exists())
    office: 乡镇司法所
    bring: 身份证、户口本，子女的姓名和住址
    message: 反映子女不尽赡养义务。可以请司法所调解；调解不成的，帮着申请法律援助

  - rule: microcredit
    kind: benefit
    label: 小额信贷
    help: 脱贫户和监测对象想贷款发展生产，有劳动力，也没有逾期。
    source: 银保监发〔2021〕6号（为过渡期所定；现行的对象和额度请问承贷银行）
    from: 2021-03-04
    let:
      is_overdue: loan.overdue.unless(loan.repaid).unless(loan.extended).exists()
    when: >-
      (is_former || hh.kind.orValue("none") in poor_kinds) && !lacks_labor.orValue(false) && !is_overdue
      && hh.wants_loan.orValue(false)
    receives: loan.issued.open().unless(loan.repaid).exists() || loan.extended.open().unless(loan.repaid).exists()
    office: 村委会、承贷银行
    bring: 身份证、户口本，想做的产业
    measure: industry
    message: 脱贫户或监测对象，想贷款发展生产。可以申请免担保、免抵押、财政贴息的小额信贷

  - rule: poverty_insurance
    kind: benefit
    label: 防贫保险
    help: 监测对象和收入不高的户，看病、上学或受灾的花销过了起赔的线。
    source: 各县自办，以保险合同为准；条件照魏县：因病、因学、因灾的花销过线，收入又不高
    let:
      illness: medical.bill.within(days(365)).sum(self_paid) - year_refunds
      schooling: edu.fee.within(days(365)).sum(self_paid) - edu.aid.within(days(365)).sum(amount)
      harm: >-
        disaster.loss.within(days(365)).sum(loss) + accident.fire.within(days(365)).where(known(loss)).sum(loss)
        - year_payouts
    when: >-
      (illness > p.cover_line || schooling > p.cover_line || harm > p.cover_line) && !is_beyond_aid
      && (hh.monitored.orValue(false) || income_known <= p.income_line * p.cover_income * heads)
    paid_in: cover.listed
    office: 村委会、承保公司
    bring: 身份证、银行卡，票据或损失证明
    measure: insurance
    message: >-
      {{hh.monitored.orValue(false) ? "监测对象" : income_text}}；近12个月{{illness > p.cover_line ? "看病自付"
      + string(illness) : schooling > p.cover_line ? "上学自付" + string(schooling) : "因灾损失"
      + string(harm)}}元，起付线{{p.cover_line}}元

names: {is_jobless: 无人就业, is_short: 收入不够, paid: 看病自付, was_cleared: 一年内消除过风险,
  may_have_elder: 可能有老人, has_complaint: 有赡养纠纷, was_referred: 已经转介过, is_overdue: 有贷款逾期,
  illness: 看病自付, schooling: 上学自付, harm: 赔付后的灾损}
