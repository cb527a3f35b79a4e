# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 应急局的受灾人员救助发放表（过渡期生活救助、冬春救助）。一行一笔；内容相同的行，再来一次不重复计。
# 没有找到公开的样表：所有表头和说法都是假定的。
feed: 应急局
event: disaster.aid
files: ["*冬春救助*", "*受灾*救助*", "*过渡期*救助*"]
subject: {idno: [户主身份证号, 户主身份证号码, 身份证号, 身份证号码, 证件号码]}
time: [发放日期, 发放时间, 救助日期]
recognised_by: [需救助人口, 已救助人口, 冬春救助金额, 过渡期生活救助金额]
fields:
  amount: {header: [冬春救助金额, 过渡期生活救助金额, 已发放救助款], unit: 元}
ignore: [序号, 乡镇, 村, 户主姓名, 家庭人口, 家庭类型, 灾种, 备注]
