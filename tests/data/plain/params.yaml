# 预警参数。县里要调的数字都在这里：改数字，运行 shouwang rules test，再 shouwang rules reload。
#
# unit 单位；min、max 是允许的范围，超出会被拒绝；source 是这个数字的依据，改数字时请一并改。
# 有生效日期的参数写成 values 列表，到了日子自动换。
params: 2

# ---- 因病（health.yaml、illness.yaml）
med_line_poor: {label: 脱贫户年自付医疗费预警线, unit: 元, value: 5000, min: 1000, max: 50000, source: 县医保局按月推送口径}
med_line_other: {label: 一般农户年自付医疗费预警线, unit: 元, value: 20000, min: 5000, max: 100000, source: 县医保局按月推送口径}
med_pcdi_poor: {label: 脱贫户自付占人均可支配收入的比例, unit: 比例, value: 0.5, min: 0.1, max: 3.0, source: 各地按人均可支配收入50%推送的做法}
med_pcdi_other: {label: 一般农户自付占人均可支配收入的比例, unit: 比例, value: 1.0, min: 0.1, max: 5.0, source: 各地按人均可支配收入100%推送的做法}
med_full: {label: 年自付医疗费满分线, unit: 元, value: 60000, min: 10000, max: 300000, source: 本县专班拟定}
med_floor: {label: 比例规则的起算金额, unit: 元, value: 3000, min: 0, max: 20000, source: 本县专班拟定}
med_ratio: {label: 自付医疗费占收入比例, unit: 比例, value: 0.5, min: 0.1, max: 1.0, source: 参照按人均可支配收入50%推送的做法}
stay_line_poor: {label: 脱贫户单次住院自付线, unit: 元, value: 6000, min: 1000, max: 50000, source: 医保、民政按月比对口径}
stay_line_other: {label: 一般农户单次住院自付线, unit: 元, value: 10000, min: 1000, max: 100000, source: 医保、民政按月比对口径}
med_line_low: {label: 低保户年自付医疗费预警线, unit: 元, value: 7000, min: 1000, max: 50000, source: 低收入人口推送口径}
drug_line: {label: 月门诊慢特病自付线, unit: 元, value: 500, min: 100, max: 5000, source: 县医保局按月推送口径}
drug_months: {label: 近4个月里几个月超线算长期用药, unit: 个月, value: 3, min: 1, max: 4, source: 本县专班拟定}
severe_days: {label: 确诊大病后关注多少天, unit: 天, value: 90, min: 30, max: 365, source: 大病救治台账}
uninsured_days: {label: 未参保就医后关注多少天, unit: 天, value: 90, min: 30, max: 365, source: 本县专班拟定}
debt_orange: {label: 因病欠债橙色线, unit: 元, value: 20000, min: 1000, max: 200000, source: 县入户调查分档（2万、5万）}
debt_red: {label: 因病欠债红色线, unit: 元, value: 50000, min: 5000, max: 500000, source: 县入户调查分档（2万、5万）}

# ---- 因残、赡养（disability.yaml）
disabled_days: {label: 新评残后关注多少天, unit: 天, value: 180, min: 30, max: 365, source: 残联动态更新}
elder_age: {label: 独居老人的年龄, unit: 岁, value: 65, min: 55, max: 90, source: 高龄独居老人巡访口径}
elder_days: {label: 独居老人多少天没有任何发放, unit: 天, value: 90, min: 30, max: 365, source: 本县专班拟定}
support_days: {label: 赡养纠纷关注多少天, unit: 天, value: 90, min: 30, max: 365, source: 本县专班拟定}

# ---- 因学（school.yaml）
absent_days: {label: 30天缺课天数, unit: 天, value: 10, min: 3, max: 30, source: 县教育局控辍保学台账}
dropout_days: {label: 疑似辍学多少天未返校, unit: 天, value: 7, min: 1, max: 60, source: 县教育局控辍保学台账}
dropout_red_days: {label: 疑似辍学多少天未返校转红色, unit: 天, value: 30, min: 2, max: 120, source: 学校月报、县季度核查}
edu_line: {label: 年教育自付预警线, unit: 元, value: 10000, min: 2000, max: 50000, source: 县教育局按学年推送口径}
school_line: {label: 学年教育净支出预警线, unit: 元, value: 10000, min: 2000, max: 50000, source: 县教育局按学年推送口径}

# ---- 住房、饮水（housing.yaml）
house_days: {label: 危房多少天未解决升级, unit: 天, value: 90, min: 7, max: 365, source: 危房改造时限}
house_years: {label: B级住房建成多少年列入巡查, unit: 年, value: 30, min: 10, max: 80, source: 农村老旧住房排查口径}
water_days: {label: 断水天数, unit: 天, value: 3, min: 1, max: 30, source: 县水利局抢修时限}

# ---- 因灾、意外（disaster.yaml、accident.yaml）
hail_severity: {label: 冰雹强度, unit: 级, value: 3, min: 1, max: 5, source: 县气象局分级}
hail_land: {label: 受灾种植面积下限, unit: 亩, value: 2, min: 0, max: 100, source: 本县专班拟定}
disaster_line: {label: 90天灾损预警线, unit: 元, value: 10000, min: 1000, max: 100000, source: 本县专班拟定}
disaster_ratio: {label: 灾损占家庭年收入比例, unit: 比例, value: 0.2, min: 0.05, max: 1.0, source: 本县专班拟定}
disaster_full: {label: 90天灾损满分线, unit: 元, value: 40000, min: 5000, max: 300000, source: 本县专班拟定}
accident_days: {label: 意外后关注多少天, unit: 天, value: 180, min: 30, max: 730, source: 本县专班拟定}
death_days: {label: 主要劳动力去世后关注多少天, unit: 天, value: 180, min: 30, max: 730, source: 本县专班拟定}

# ---- 务工、收支（work.yaml、income.yaml）
jobless_days: {label: 失业多少天未再就业, unit: 天, value: 90, min: 30, max: 365, source: 本县专班拟定}
jobless_long_days: {label: 失业多少天请乡镇出面, unit: 天, value: 180, min: 60, max: 365, source: 本县专班拟定}
post_days: {label: 公益岗到期前多少天提醒, unit: 天, value: 30, min: 7, max: 90, source: 公益岗到期前1个月续聘}
wage_drop: {label: 季度工资不到上年季均的比例, unit: 比例, value: 0.3, min: 0.1, max: 0.9, source: 参照外地预警案例（两成）}
monitor_line:
  label: 人均年收入监测线
  unit: 元
  min: 5000
  max: 20000
  values:
    - {from: 2023-01-01, value: 7800, source: 省定2023年}
    - {from: 2024-03-14, value: 8300, source: 省定2024年}
    - {from: 2025-01-01, value: 8700, source: 省定2025年}
    - {from: 2026-01-01, value: 9000, source: 省定2026年}
pcdi:
  label: 上年农村居民人均可支配收入
  unit: 元
  min: 8000
  max: 60000
  values:
    - {from: 2023-01-01, value: 20000, source: 示例，请换成本县统计公报的数}
    - {from: 2024-01-01, value: 21500, source: 示例，请换成本县统计公报的数}
    - {from: 2025-01-01, value: 23000, source: 示例，请换成本县统计公报的数}
    - {from: 2026-01-01, value: 24500, source: 示例，请换成本县统计公报的数}
low_factor: {label: 监测线的多少倍以内算收入偏低, unit: 倍, value: 1.5, min: 1.0, max: 3.0, source: 本县专班拟定}
rigid_min: {label: 收支失衡的刚性支出下限, unit: 元, value: 10000, min: 0, max: 100000, source: 本县专班拟定}
rigid_ratio: {label: 刚性支出占收入比例, unit: 比例, value: 0.75, min: 0.3, max: 1.0, source: 民发〔2024〕57号，各地60%至80%}
trend_drop: {label: 收入逐年下降幅度, unit: 比例, value: 0.1, min: 0.02, max: 0.5, source: 本县专班拟定}

# ---- 产业、贷款（industry.yaml）
loan_due_days: {label: 贷款到期前多少天提醒, unit: 天, value: 90, min: 7, max: 180, source: 小额信贷到期前3个月提醒}
loan_days: {label: 贷款逾期多少天转橙色, unit: 天, value: 30, min: 1, max: 365, source: 小额信贷风险防范要求}
loan_red_days: {label: 贷款逾期多少天转红色, unit: 天, value: 90, min: 2, max: 365, source: 小额信贷风险防范要求}
farm_line: {label: 半年产业损失预警线, unit: 元, value: 5000, min: 1000, max: 100000, source: 本县专班拟定}
farm_share: {label: 产业损失占存栏或面积的比例, unit: 比例, value: 0.3, min: 0.05, max: 1.0, source: 本县专班拟定}

# ---- 待遇、申报（policy.yaml）
benefit_days: {label: 停发待遇后多少天复核, unit: 天, value: 60, min: 15, max: 180, source: 低保渐退复核}
report_days: {label: 自主申报几天内受理, unit: 天, value: 2, min: 1, max: 15, source: 自主申报2日内受理}
report_visit_days: {label: 自主申报几天内入户, unit: 天, value: 7, min: 2, max: 30, source: 5个工作日内入户（约7天）}

# ---- 问效、回头看（combined.yaml）
measure_days: {label: 帮扶措施多少天看成效, unit: 天, value: 180, min: 30, max: 365, source: 半年一评}
relapse_days: {label: 风险消除后多少天内算反复, unit: 天, value: 365, min: 90, max: 730, source: 风险消除回退办法}

# ---- 村、乡镇（area.yaml）
cluster_n: {label: 一个村同类大病多少人, unit: 人, value: 10, min: 3, max: 200, source: 本县专班拟定}
cluster_new_n: {label: 一个村新发大病多少人, unit: 人, value: 5, min: 2, max: 50, source: 本县专班拟定}
reports_n: {label: 一个村同类困难申报多少户, unit: 户, value: 10, min: 3, max: 200, source: 本县专班拟定}
reports_days: {label: 同类困难申报看多少天, unit: 天, value: 30, min: 7, max: 365, source: 本县专班拟定}
cluster_days: {label: 新发大病看多少天, unit: 天, value: 90, min: 30, max: 365, source: 本县专班拟定}
disaster_days: {label: 灾情报告关注多少天, unit: 天, value: 30, min: 7, max: 180, source: 灾情核定时限}
layoff_n: {label: 一个乡镇30天内多少人失业算集中, unit: 人, value: 10, min: 3, max: 500, source: 本县专班拟定}
price_drop: {label: 农产品比三年均价跌多少算大跌, unit: '%', value: 30, min: 5, max: 90, source: 本县专班拟定}
price_days: {label: 价格大跌关注多少天, unit: 天, value: 90, min: 15, max: 365, source: 本县专班拟定}
unsold_days: {label: 滞销多少天预警, unit: 天, value: 30, min: 7, max: 120, source: 本县专班拟定}
silent_days: {label: 一个村多少天没有医疗账单算反常, unit: 天, value: 60, min: 30, max: 180, source: 本县专班拟定}
silent_usual: {label: 往年同样长的日子里通常有多少张账单, unit: 张, value: 14, min: 3, max: 500, source: 本县专班拟定}
product_share: {label: 收入占比多少算靠它吃饭, unit: 比例, value: 0.3, min: 0.1, max: 1.0, source: 本县专班拟定}

# ---- 走访清单（visits.yaml）
visit_monitored_days: {label: 监测户多少天没有走访就列入清单, unit: 天, value: 90, min: 15, max: 365, source: 监测对象每季度走访}
visit_former_days: {label: 已脱贫户多少天没有走访就列入清单, unit: 天, value: 365, min: 90, max: 730, source: 已脱贫户每年走访}
