# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 应急响应期间的灾情统计，一地一行，不写灾种。表头出自一个应急响应程序；写了灾种的见 应急局.yaml。
feed: 应急局
event: disaster.area
recognised_by: [受灾人口, 倒塌房屋, 转移人口]
subject: {area: 行政区划}
time: 统计开始日期
stated: [反馈时间, 统计结束日期, 统计开始日期] # 同一场灾报了几次的，以最新的为准
key: [行政区划, 统计开始日期]
fields:
  kind: {value: 灾种不明}
  affected: {header: 受灾人口}
  houses: {header: 倒塌房屋}
  loss: {header: 直接经济损失, unit: 万元}
ignore: [序号, 统计结束日期, "转移人口*", 备注]
