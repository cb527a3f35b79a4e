# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 应急局的灾情报表，一村一行，直接经济损失以万元计。
# 有出处的（读灾情报表的公开程序）：十二个灾种，区域、隶属区域、灾种、灾害发生时间、受灾人口(人)、倒塌房屋间数(间)、直接经济损失(万元)。其余是假定的。
feed: 应急局
event: disaster.area
files: ["应急*灾情*.csv", "灾情*.csv"]
recognised_by: [灾种, 灾害种类]
subject: {area: [村编码, 行政区划代码, 区域]}
place: {township: 隶属区域}
time: [受灾日期, 发生日期, 灾害发生时间]
# 初报、续报、核报说的是同一场灾，以报送日期最新的为准；表里没有这一列，算受灾那天报的，续报请在导入时写明日期（--as-of）
stated: [报送日期, 上报日期, 填报日期, 受灾日期, 发生日期, 灾害发生时间]
key: [村编码, 受灾日期, 灾种]
fields:
  kind: # 不认识的灾种照收，报告里写明是哪几行
    header: [灾种, 灾害种类]
    empty: 灾种不明
    words: {"*洪*": flood, "*涝*": flood, "暴雨*": flood, "*旱*": drought, "*台风*": typhoon, "*雹*": hail, "*冻*": frost, "*雪*": snow,
            "沙尘*": dust, "地震*": quake, "*滑坡*": slide, "*泥石流*": slide, "*崩塌*": slide, 风暴潮: sea, "森林*火*": wildfire,
            "草原*火*": wildfire, "*虫*": pest, 风灾: wind, "其他*": other}
  affected: {header: [受灾人口]}
  houses: {header: [倒损房屋, 倒损房屋间数, 倒塌房屋间数]}
  loss: {header: [直接经济损失, 直接经济损失(万元)], unit: 万元}
ignore: [序号, 乡镇, 村, 备注]
