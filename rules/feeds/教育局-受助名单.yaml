# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 教育局的学生资助名单。名单上有的算已享受；确认是全量名单以后，没有的才算尚未享受。
# 没有找到公开的样表：所有表头和说法都是假定的。
feed: 教育局
event: grant.listed
recognised_by: [受助类别, 受助项目, 困难认定等级]
subject: {idno: [学生身份证号, 身份证件号, 身份证号, 身份证号码, 证件号码, 公民身份号码]}
time: [统计日期, 发放月份, 统计月份]
undated: true # 表里没有日期的，算导入那天的
months: true
key: [[学生身份证号, 身份证件号, 身份证号, 身份证号码, 证件号码, 公民身份号码]]
batch: true
cancelled: [{header: [状态, 发放状态], is: ["*停*", "*退出*", "*终止*", "*注销*", "*死亡*"]}] # 以前的名单上有他，也到此为止
fields:
  since: {header: [认定日期, 批准日期, 审批日期, 纳入时间]}
ignore: [序号, 乡镇, 村, 姓名, 性别, 学生姓名, 学校, 学校名称, 年级, 班级, 备注]
