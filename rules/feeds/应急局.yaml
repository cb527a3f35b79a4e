# 应急局的灾情报表，一村一行，直接经济损失以万元计。表头都是假定的。
feed: 应急局
event: disaster.area
files: ["应急*灾情*.csv", "灾情*.csv"]
subject: {area: [村编码, 行政区划代码]}
time: [受灾日期, 发生日期]
# 初报、续报、核报说的是同一场灾，以报送日期最新的为准；表里没有这一列，导入时写 --as-of 日期
stated: [报送日期, 上报日期, 填报日期]
key: [村编码, 受灾日期, 灾种]
fields:
  kind: {header: [灾种, 灾害种类], words: {洪灾: flood, 旱灾: drought, 雹灾: hail, 风灾: wind}}
  affected: {header: [受灾人口]}
  houses: {header: [倒损房屋, 倒损房屋间数]}
  loss: {header: [直接经济损失, 直接经济损失(万元)], unit: 万元}
ignore: [序号, 乡镇, 村, 备注]
