# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 民政局的临时救助发放表。一行一笔；同一个人、同一天、同样的金额，再来一次不重复计。
# 没有找到公开的样表：所有表头和说法都是假定的。
feed: 民政局
event: aid.paid
subject: {idno: [申请人身份证号, 身份证号, 身份证号码, 证件号码, 公民身份号码]}
time: [发放日期, 发放时间, 发放月份, 救助日期, 救助时间, 审批日期]
months: true
skip: [{header: [临时救助金额, 救助金额], is: ["0", "0.0", "0.00", 0元, 无]}] # 没有发钱的不算
fields:
  amount: {header: [临时救助金额, 救助金额], unit: 元}
ignore: [序号, 乡镇, 村, 姓名, 申请人, 家庭人口, 救助原因, 救助类型, 备注]
