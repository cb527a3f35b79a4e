# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 残联的持证残疾人名单。表上的人同台账比对（shouwang feed compare 残联）。
# 近60天评定或发证的一级、二级残疾会预警；表里没有这个日期，就看不出谁是新评的。
# 没有找到公开的样表：所有表头和说法都是假定的。
feed: 残联
event: disability.listed
files: ["残联*", "*持证残疾人*"]
recognised_by: [持证状态, 证件状态, 评定日期, 发证日期, 办证日期, 初次发证日期, 初次办证时间] # “残疾等级”村里的花名册上也有
subject: {idno: [身份证号, 身份证号码, 证件号码, 残疾人证号, 残疾证号]} # 残疾人证号取前 18 位
time: [统计日期, 统计月份]
undated: true # 表里没有日期的，算导入那天的
months: true
key: [身份证号]
batch: true
cancelled: [{header: [持证状态, 证件状态], is: ["*注销*", "*冻结*"]}] # 以前的名单上有他，也到此为止
fields:
  grade: {header: 残疾等级, words: {"*一级": 1, "*二级": 2, "*三级": 3, "*四级": 4, "1级": 1, "2级": 2, "3级": 3, "4级": 4,
                                  "*壹级": 1, "*贰级": 2, "*叁级": 3, "*肆级": 4}}
  category: {header: 残疾类别, words: {"多重*": multiple, "视力*": sight, "听力*": hearing, "言语*": speech, "肢体*": body, "智力*": mind, "精神*": mental}}
  since: {header: [评定日期, 评定时间, 发证日期, 发证时间, 办证日期, 办证时间, 批准日期, 初次发证日期, 初次办证时间]}
ignore: [序号, 乡镇, 村, 姓名, 性别, 残疾人证号, 残疾证号, 联系电话, 备注]
