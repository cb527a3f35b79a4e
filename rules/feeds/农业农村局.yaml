# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 农业农村局的产业损失核查表。两层表头（“损失情况”下面分“金额”“比例”），一户一行；金额没写单位就问。表头都是假定的。
feed: 农业农村局
event: farm.loss
files: ["农业*损失*.csv", "产业损失*.csv"]
header_rows: 2
subject: {household: [户编号, 户编码]}
time: [核查日期, 发生日期]
key: [户编号, 核查日期, 产业种类]
fields:
  kind: {header: [产业种类], words: {养殖业: animal, 种植业: crop}}
  amount: {header: [损失情况/金额(万元), 损失情况/金额], unit: 不定}
  share: {header: [损失情况/比例], unit: "%"}
  insured: {header: [是否投保]}
ignore: [序号, 户主姓名, 村, 备注]
