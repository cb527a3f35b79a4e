# A family's means are what it could raise in a bad year, and a point is 1 % of them.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 家底：遇上坏年景，这一户拿得出多少钱。只用来和花销比，家底薄本身不预警。
macros:
  # 名册、走访、年度核定里最新的那个数；都没有，按家里几个劳动力、几个老人估。
  # 连大人的年龄都不知道的，不能当作没有收入：往低里估，每人按一个老人算
  adults: members.filter(m, known(m.birth) && years_since(m.birth) >= 18).size()
  elders: members.filter(m, known(m.birth) && years_since(m.birth) >= 60).size()
  income: >-
    hh.income_12m.orValue(hh.income_per_head * heads.orValue(p.small_family))
      .orValue((adults > 0 ? p.worker_income * (adults - elders) + p.elder_income * elders
      : (p.elder_income * family_size).orValue(p.elder_income)).orValue(0))
  # 没写家庭人口的，数登记了几个人；只登记了户主的是不详，不当作一个人
  family_size: >-
    known(hh.members_n) || members.size() + left_since_income < 2 ? math.greatest(1, hh.members_n)
    : math.greatest(1, members.size())
  # 积蓄和能借到的，村级信息员每年估一次，分五档。估高了这一户就再也没有人问，所以两万以上的最多按一年收入算。
  # 没估过的，当作一年收入的六成，最多五万
  savings: >-
    known(hh.cushion)
    ? math.least(math.greatest(income, p.savings_unit * 2), p.savings_unit
      * (hh.cushion == 0 ? 0.4 : hh.cushion == 1 ? 1.0 : hh.cushion == 2 ? 2.0 : hh.cushion == 3 ? 5.0 : 12.0))
    : math.least(income * 0.6, p.savings_unit * 5)
  means: math.greatest(p.means_floor, income * 0.25 + savings)
  means_text: >-
    "1分是家底的1%，家底" + about(means) + "＝年收入" + (known(hh.income_12m) ? "" : "估算") + string(income)
    + "元÷4＋积蓄" + (known(hh.cushion) ? "" : "估算") + about(savings)
    + (means > p.means_floor ? "" : "，太少，按最低数算")

  # 一个劳动力当作挣全家收入的一半，不少于全县的数
  wage: math.greatest(p.worker_income, income * 0.5)
  # 分数折回成钱
  costs: means * (score() / 100)
  # 一个收入是几个人的，就除以几个人：此后有人去世、迁出，人均不跟着涨
  heads: >-
    known(hh.members_n) || members.size() + left_since_income < 2 ? math.greatest(1, hh.members_n + left_since_income)
    : members.size() + left_since_income
  # 人均收入超过监测线一倍半的户，橙色、红色预警线按比例抬高，最多四倍。收入或人口不详的不抬
  well_off: >-
    math.least(4.0, math.greatest(1.0,
      (hh.income_12m / (p.income_line * 1.5 * (hh.members_n + left_since_income))).orValue(1.0)))

# 念规则、说原因时，上面的算式叫什么
names: {income: 一年收入, savings: 积蓄, means: 家底, wage: 一个劳动力的收入, costs: 全部花销, heads: 算人均收入的人数,
  well_off: 收入宽裕的倍数, adults: 大人的人数, elders: 老人的人数, family_size: 家里的人数}

lists:
  poor_kinds: [out, unstable, edge, sudden] # 已脱贫户和三类监测对象；其余是一般农户

params:
  worker_income: {label: 一个劳动力一年收入, unit: 元, value: 18000, min: 5000, max: 100000, group: 家底估算,
    source: 没登记收入时估算用，请换成本县的数}
  elder_income: {label: 一个老人一年收入, unit: 元, value: 3000, min: 0, max: 50000, group: 家底估算,
    source: 没登记收入时估算用，请换成本县的数}
  large_family: {label: 人口不详、只知道全家收入的按几人算, unit: 人, value: 5, min: 1, max: 12, group: 家底估算,
    source: 自拟：宁可多估，免得漏掉人多的户；问清人口以后不再用}
  small_family: {label: 人口不详、只知道人均收入的按几人算, unit: 人, value: 3, min: 1, max: 12, group: 家底估算,
    source: 自拟：宁可少估，免得高估家底；问清人口以后不再用}
  savings_unit: {label: 积蓄“约一万”按多少算, unit: 元, value: 10000, min: 1000, max: 50000, group: 家底估算,
    source: 村级信息员每年估的五档，以这一档为准}
  means_floor: {label: 家底最少算多少, unit: 元, value: 4000, min: 1000, max: 50000, group: 家底估算,
    source: 再穷的家也能凑出几千元；免得几百元花销就来问}
rising_params: [small_family, large_family] # 填反了会提醒
