# The numbers that a county may tune, each with its range and source.
# yaml-language-server: $schema=/usr/share/shouwang/schema/params.json
# 随附的预警参数。本县的数字请在工作台“预警标准”里改，或者写在 local.yaml 里：升级不动那两处。
#
# unit 单位；min、max 是允许的范围，超出会被拒绝；help 是这个数字的意思；source 是它的依据。
# group 是在“预警标准”里列在哪一组：“部门筛查标准”和“常用”直接显示，其余的收起来。
# 有生效日期的参数写成 values 列表，到了日子自动换。
params: 3

# ---- 花销到家底的百分之几，怎么办（cost.yaml）
ask_line: {label: 黄色预警线, unit: '%', value: 12, min: 5, max: 100, group: 常用,
  help: "近12个月的花销和损失，占家底（年收入的四分之一加积蓄）的百分比到这个数是黄色；\
    监测对象、收入减花销低于监测线的算橙色", source: 模拟测算：花到一成二开始有人家扛不住；试点后按本县结果调}
one_line: {label: 橙色预警线, unit: '%', value: 60, min: 10, max: 300, group: 常用,
  help: 花销和损失占家底的百分比到这个数是橙色，当天通知入户；收入宽裕的户按比例抬高,
  source: 模拟测算：花到六成，问了也得去；试点后按本县结果调}
go_line: {label: 红色预警线, unit: '%', value: 200, min: 50, max: 1000, group: 常用,
  help: 花销和损失占家底的百分比到这个数是红色，不分昼夜通知入户；收入宽裕的户按比例抬高,
  source: 模拟测算：花到两倍多半扛不住，等不得；试点后按本县结果调}
ask_more: {label: 再次预警线, unit: '%', value: 7, min: 1, max: 100, group: 常用,
  help: 核实过没有困难的户，新的花销又占到家底的这个百分比才再预警；黄色的户是它的两倍,
  source: 模拟测算：有新的花销，旧的回答就不作数；只等日子会漏掉一半}

# ---- 家底（base.yaml）
worker_income: {label: 一个劳动力一年收入, unit: 元, value: 18000, min: 5000, max: 100000, group: 家底估算,
  source: 没登记收入时估算用，请换成本县的数}
elder_income: {label: 一个老人一年收入, unit: 元, value: 3000, min: 0, max: 50000, group: 家底估算,
  source: 没登记收入时估算用，请换成本县的数}
savings_unit: {label: 积蓄“约一万”按多少算, unit: 元, value: 10000, min: 1000, max: 50000, group: 家底估算,
  source: 村级信息员每年估的五档，以这一档为准}
means_floor: {label: 家底最少算多少, unit: 元, value: 4000, min: 1000, max: 50000, group: 家底估算,
  source: 再穷的家也能凑出几千元；免得几百元花销就来问}

# ---- 花销（base.yaml）
school_usual: {label: 平常一年的学费, unit: 元, value: 1500, min: 0, max: 20000, group: 花销估算,
  source: 义务教育、普通高中一年的花费，各家早有准备}
college_year: {label: 上大学一年的花费, unit: 元, value: 12000, min: 0, max: 100000, group: 花销估算,
  source: 公办学校的学费、住宿和路费，估的；请换成本县的数}
funeral: {label: 办一场丧事的花费, unit: 元, value: 6000, min: 0, max: 100000, group: 花销估算,
  source: 没有部门报这笔钱，估的；请换成本县的数}
benefit_year: {label: 一项待遇一年多少, unit: 元, value: 3600, min: 500, max: 20000, group: 花销估算,
  source: 按低保、补贴每月约300元估，请换成本县的数}

# ---- 不管花多少都要预警的事（serious.yaml）
fire_big: {label: 房子烧掉多少算大火, unit: 元, value: 20000, min: 1000, max: 500000, group: 重点风险,
  source: 自拟：请按本县情况调整}
dropout_days: {label: 疑似辍学多少天未返校, unit: 天, value: 7, min: 1, max: 60, group: 重点风险,
  source: 示例：请照本县教育局的控辍保学台账}
absent_days: {label: 30天里缺课多少天, unit: 天, value: 8, min: 3, max: 30, group: 重点风险,
  source: 模拟测算；请对照本县教育局的控辍保学台账}

# ---- 村里的事（village.yaml）
water_days: {label: 断水多少天就问村里, unit: 天, value: 3, min: 1, max: 30, group: 村级风险,
  source: 示例：请照本县水利局的抢修时限}
hail_severity: {label: 冰雹几级就问村里, unit: 级, value: 3, min: 1, max: 5, group: 村级风险,
  source: 示例：请照本县气象局的分级}
fault_days: {label: 设施故障多少天未修好就催管护员, unit: 天, value: 7, min: 1, max: 60, group: 村级风险,
  source: 自拟：请按本县情况调整}

# ---- 工作清单（tasks.yaml、visits.yaml）
report_days: {label: 自主申报几天内受理, unit: 天, value: 2, min: 1, max: 15, group: 走访和任务,
  source: 示例：自主申报2日内受理}
measure_days: {label: 帮扶措施多少天看成效, unit: 天, value: 180, min: 30, max: 365, group: 走访和任务,
  source: 自拟：半年一评}
loan_due_days: {label: 贷款到期前多少天提醒, unit: 天, value: 90, min: 7, max: 180, group: 走访和任务,
  source: 示例：小额信贷到期前3个月提醒}
debt_line: {label: 因病欠债多少列入清单, unit: 元, value: 20000, min: 1000, max: 200000, group: 走访和任务,
  source: 示例：请照本县入户调查的欠债分档}
unsold_days: {label: 滞销多少天列入清单, unit: 天, value: 30, min: 7, max: 120, group: 村级风险,
  source: 自拟：请按本县情况调整}
price_drop: {label: 农产品比三年均价跌多少算大跌, unit: '%', value: 30, min: 5, max: 90, group: 村级风险,
  source: 自拟：请按本县情况调整}
product_share: {label: 收入占比多少算靠它吃饭, unit: 比例, value: 0.3, min: 0.1, max: 1.0, group: 村级风险,
  help: 一种农产品占全家收入的比例，0.3 就是三成, source: 自拟：请按本县情况调整}
elder_age: {label: 独居老人的年龄, unit: 岁, value: 65, min: 55, max: 90, group: 走访和任务,
  source: 示例：请照本县巡访独居老人的口径}
elder_days: {label: 独居老人多少天没有任何发放, unit: 天, value: 90, min: 30, max: 365, group: 走访和任务,
  source: 自拟：请按本县情况调整}
visit_monitored_days: {label: 监测对象多少天没有走访就列入清单, unit: 天, value: 90, min: 15, max: 365,
  group: 走访和任务, source: 监测对象每季度走访}
visit_former_days: {label: 已脱贫户多少天没有走访就列入清单, unit: 天, value: 365, min: 90, max: 730, group: 走访和任务,
  source: 已脱贫户每年走访}
