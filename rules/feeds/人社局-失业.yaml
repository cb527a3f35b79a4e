# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 人社局的失业登记名单。同一个人、同一天，再来一次不重复计。
# 有出处的表头（读就业失业登记表的公开程序）：就业时间、失业时间、失业原因、失业注销时间。其余表头和所有说法都是假定的。
feed: 人社局
event: work.lost
needs: [[失业原因, 失业登记日期, 失业日期, 失业时间]] # 只有“登记日期”的，可能是任何一张表
subject: {idno: [身份证号, 身份证号码, 证件号码, 公民身份号码]}
time: [失业登记日期, 失业日期, 失业时间, 登记日期]
months: true
key: [身份证号, 失业登记日期]
cancelled: # 写了注销日期的不算失业；以前的表里计入过的，撤回。4 开头的是 Excel 的天数
  - {header: [失业注销时间, 失业注销日期, 注销时间, 注销日期], is: ["20*", "4*", "二*年*"]}
fields:
  reason:
    header: 失业原因
    words: {"*裁员*": cut, "*辞退*": cut, "*关停*": closed, "*破产*": closed, "*倒闭*": closed, "*返乡*": back, "*病*": ill, "*": other}
    empty: 其他
  monthly_wage: {header: [月工资, 原月工资, 失业前月工资], unit: 元}
ignore: [序号, 乡镇, 村, 姓名, 性别, 原工作单位, 联系电话, 备注]
