# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 国家系统导出的（务工月监测）已外出务工信息：表头在第 3 行，一段务工一行。
# 它常常落后于实情，所以不当作就业登记，不会抵消人社局报的失业。
# 有出处的（Gzuwkj/fuping）：证件号码、是否已务工（是、否）、就业渠道（外出务工、公益岗位、帮扶车间）。其余表头和说法是假定的。
feed: 农业农村局
event: work.listed
files: ["*已外出务工*"]
recognised_by: [是否已务工, 是否已外出务工]
subject: {idno: [证件号码, 身份证号]}
time: [统计日期, 统计月份]
undated: true # 表里没有日期的，算导入那天的
months: true
key: [证件号码]
batch: true
skip: [{header: [是否已务工, 是否已外出务工], is: [否, (空白), 无, 不详, "-", /, "未*", "*返乡*"]}] # 已经结束的那一段，和没说在务工的
fields:
  kind:
    header: 就业渠道
    empty: 外出务工
    words: {"*公益*": welfare, "*车间*": local, "*县内*": local, "*外*": away, "*": other}
ignore: ["*"]
