# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 医疗救助系统里的住院费用表，表头出自一个民政医疗救助程序。表里没有自付那一列，用总费用减去两项报销。
# 表里也没有单号：同一次住院，不要既导入这张表，又导入医保的结算清单，结算日期和出院日期不同的会算两次。
feed: 医保局
event: medical.bill
subject: {idno: [身份证号, 身份证号码, 证件号码]}
time: 出院日期
fields:
  kind: {value: 住院}
  self_paid: {header: 住院总费用, subtract: [["(新农合)报销金额", 新农合报销金额, 报销金额], 大病保险报销金额], unit: 元}
ignore: [序号, 姓名, 性别, 保内金额, 入院日期, 备注]
