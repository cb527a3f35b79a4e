# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 承贷银行的小额信贷台账，一行一笔。展期的，同一个借据号改到期日期；写了结清的，从此不再提醒。
# 贷款余额表（证件号码、贷款账号、合同号、借款日期、到期日期，没有贷款金额）的表头出自 xiaoxinllleee/idap-service，其余是假定的。
feed: 银行
event: loan.issued
subject: {idno: [借款人身份证号, 身份证号, 身份证号码, 证件号码]}
time: [发放日期, 放款日期, 贷款日期, 借款日期]
key: [[借据号, 借据编号, 合同编号, 贷款账号, 合同号]]
cancelled: [{header: [贷款状态, 状态], is: [结清, 已结清, 还清, 已还清, 提前结清]}]
fields:
  amount: {header: [贷款金额, 借款金额, 发放金额], unit: 元}
  due: {header: [到期日期, 到期日]}
ignore: [序号, 乡镇, 村, 姓名, 借款人, 户名, "贷款余额*", 贷款形态, "*利率*", "*用途", 备注]
