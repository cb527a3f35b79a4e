# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 医保局每月的结算清单。一行一笔结算，按“结算单号”认重：下个月的表里再出现，不会重复计。
# 这是手工整理的表，表头都是假定的；业务系统导出的见 医保局-结算明细.yaml、医保局-国家平台.yaml。
feed: 医保局
event: medical.bill
files: ["医保*结算*.csv", "医保局*.csv", "医保局*.txt"]
# 身份证号；这一列若是登记表里的人员编号，写成 subject: {person: 人员编号}
subject: {idno: [身份证号, 身份证号码, 证件号码, 公民身份号码]}
# 表里有出生日期或所在村的，去掉下一行前面的井号和 ignore 里的“姓名”：号码缺了、坏了的行就进不一致清单，不拒收
# who: {name: 姓名, birth: [出生日期, 出生年月日], area: [所在村, 户籍村]}
time: [结算日期, 结算时间]
key: [[结算单号, 结算流水号, 结算ID]]
reverses: [原结算单号, 冲销原单号] # 这一列有内容的行是冲销：撤回那一笔，不另记账
refunds: true # 金额是负数的行，撤回金额正好相反的那一笔
fields:
  kind:
    header: [医疗类别, 就诊类型]
    words: {"*住院*": inpatient, "日间*": inpatient, "*慢*": chronic, "*特*病*": chronic, "双通道*": chronic, 门诊单病种: chronic,
            "*门诊*": outpatient, 急诊: outpatient, "*购药": outpatient}
  total: {header: [医疗费总额, 医疗总费用, 费用总额], unit: 元}
  self_paid: {header: [个人负担, 个人自付, 自付费用, 个人负担金额, 个人实际负担, 个人自付金额, 个人自付费用], unit: 元}
  insured: {value: true} # 这张表里的都是参保结算
ignore: [序号, 姓名, 性别, 年龄, 医院名称, 定点医疗机构, 备注]
