# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 民政局的低保边缘家庭名单。名单上有的算已享受；确认是全量名单以后，没有的才算尚未享受。
# 民政系统导出的“…家庭查询”“…人员查询”，文件名和表头出自 xingjianya-86/NewCosmos；其余是假定的。
# 几种名单的表头可以完全一样：看文件名，或者由导入的人指明；光有 recognised_by 里的列不算。
feed: 民政局
event: margin.listed
files: ["*低保边缘*家庭查询*", "*低保边缘*人员查询*", "低保边缘家庭名单*"]
recognised_by: [低保边缘家庭编号, 低保边缘类别, 低边证号]
subject: {idno: [身份证号, 身份证号码, 证件号码, 公民身份号码, 户主身份证号]}
time: [统计日期, 发放月份, 统计月份]
undated: true # 表里没有日期的，算导入那天的
months: true
key: [[身份证号, 身份证号码, 证件号码, 公民身份号码, 户主身份证号]]
batch: true
cancelled: [{header: [状态, 发放状态], is: ["*停*", "*退出*", "*终止*", "*注销*", "*死亡*"]}] # 以前的名单上有他，也到此为止
fields:
  since: {header: [认定日期, 批准日期, 审批日期, 纳入时间, 纳入月份, 最初享受月份]}
ignore: [序号, "所属*", 乡镇, 村, 姓名, 性别, 家庭人口, 备注]
