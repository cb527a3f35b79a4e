# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 承保公司的防贫保险理赔名单。名单上有的算已享受；确认是全量名单以后，没有的才算尚未享受。
# 没有找到公开的样表：所有表头和说法都是假定的。
feed: 保险公司
event: cover.listed
files: ["*防贫保*", "*防返贫保*"]
recognised_by: [防贫保险赔付金额, 防贫保赔付金额, 防贫保险金]
subject: {idno: [被保险人身份证号, 身份证号, 身份证号码, 证件号码]}
time: [统计日期, 统计月份]
undated: true # 表里没有日期的，算导入那天的
months: true
key: [[被保险人身份证号, 身份证号, 身份证号码, 证件号码]]
batch: true
skip: [{header: [状态, 理赔状态], is: ["*拒*", "*撤*", "*未*", "*中"]}]
fields:
  since: {header: [赔付日期, 理赔日期]}
ignore: [序号, 乡镇, 村, 姓名, 被保险人, 出险原因, "*金额", 备注]
