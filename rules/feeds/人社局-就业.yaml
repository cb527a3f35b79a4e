# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 人社局的就业登记名单。同一个人、同一天，再来一次不重复计。
# 没有找到公开的样表：所有表头和说法都是假定的。
feed: 人社局
event: work.hired
recognised_by: [就业登记日期, 就业日期]
subject: {idno: [身份证号, 身份证号码, 证件号码, 公民身份号码]}
time: [就业登记日期, 就业日期, 就业时间]
months: true
key: [身份证号, 就业登记日期]
skip: [{header: [就业类型, 就业去向, 就业渠道, 就业状态], is: ["未就业*", "*失业", 待业, 无业, 无就业]}]
fields:
  kind:
    header: [就业类型, 就业去向, 就业渠道]
    words: {"*公益*": welfare, "*县内*": local, "*本地*": local, "*车间*": local, "*外*": away, "*省内*": away, "*": other}
  wage: {header: [月工资, 月收入], unit: 元}
ignore: [序号, 乡镇, 村, 姓名, 性别, 就业单位, 就业地点, 联系电话, 备注]
