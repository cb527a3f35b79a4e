# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 民政局的困难残疾人生活补贴名单。名单上有的算已享受；确认是全量名单以后，没有的才算尚未享受。
# 没有找到公开的样表：所有表头和说法都是假定的。
feed: 民政局
event: living.listed
recognised_by: [生活补贴金额, 生活补贴标准, 困难残疾人生活补贴]
subject: {idno: [身份证号, 身份证号码, 证件号码, 公民身份号码]}
time: [统计日期, 发放月份, 统计月份]
undated: true # 表里没有日期的，算导入那天的
months: true
key: [[身份证号, 身份证号码, 证件号码, 公民身份号码]]
batch: true
cancelled: [{header: [状态, 发放状态], is: ["*停*", "*退出*", "*终止*", "*注销*", "*死亡*"]}] # 以前的名单上有他，也到此为止
fields:
  since: {header: [认定日期, 批准日期, 审批日期, 纳入时间]}
ignore: [序号, 乡镇, 村, 姓名, 性别, 残疾类别, 残疾等级, 备注]
