# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 民政局的在保名单（低保）。可以分几个文件报，用来看谁已享受，也同台账比对（shouwang feed compare 民政局）。
# 民政系统导出的“…家庭查询”“…人员查询”，文件名和表头出自 xingjianya-86/NewCosmos；其余是假定的。
# 几种名单的表头可以完全一样：看文件名，或者由导入的人指明；光有 recognised_by 里的列不算。
feed: 民政局
event: dibao.listed
files: ["*低保家庭查询*", "*低保人员查询*", "农村低保名单*", "城镇低保名单*", "城市低保名单*", "低保名单*", "*低保?月*", "*低保1?月*"]
recognised_by: [低保证号, 低保类别, 低保金, 月低保金, 低保金额, 低保人数]
subject: {idno: [身份证号, 身份证号码, 证件号码, 公民身份号码, 户主身份证号]}
time: [统计日期, 发放月份, 统计月份]
undated: true # 表里没有日期的，算导入那天的
months: true
key: [[身份证号, 身份证号码, 证件号码, 公民身份号码, 户主身份证号]]
batch: true
fields:
  kind: # 农村的全量名单不撤城镇的，反过来也一样；看不出类别的表算两类都有
    - {header: [城乡类别, 城乡], words: {"农*": rural, "城*": urban}}
    - {file: {"*农村低保*": rural, "*农村最低*": rural, "*城镇低保*": urban, "*城市低保*": urban, "*城镇最低*": urban, "*城市最低*": urban}}
  since: {header: [认定日期, 批准日期, 审批日期, 纳入时间, 纳入月份, 最初享受月份]}
  covered: {header: [保障人口, 保障人口数, 保障人数, 低保人数]}
cancelled: [{header: [状态, 保障状态], is: ["*停*", "*退出*", "*退保*", "*清退*", 已退, "*注销*"]}] # 以前的名单上有他，也到此为止
ignore: [序号, "所属*", 乡镇, 村, 姓名, 户主姓名, 低保证号, 低保类别, "*低保金*", "月保障金额*", 备注]
