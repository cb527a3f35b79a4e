# 人社局的失业登记名单。同一个人、同一天，再来一次不重复计。
# 没有找到公开的样表：所有表头和说法都是假定的。
feed: 人社局
event: work.lost
subject: {idno: [身份证号, 身份证号码, 证件号码, 公民身份号码]}
time: [失业登记日期, 失业日期, 失业时间, 登记日期]
months: true
key: [身份证号, 失业登记日期]
fields:
  reason:
    header: 失业原因
    words: {"*裁员*": cut, "*辞退*": cut, "*关停*": closed, "*破产*": closed, "*倒闭*": closed, "*返乡*": back, "*病*": ill, "*": other}
    empty: 其他
ignore: [序号, 乡镇, 村, 姓名, 性别, 原工作单位, 联系电话, 备注]
