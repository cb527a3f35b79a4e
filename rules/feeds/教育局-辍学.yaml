# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 教育局的辍学、疑似辍学学生台账，一人一行。写明已经复学、还在读的行不算。
# 没有找到公开的样表：所有表头和说法都是假定的。
feed: 教育局
event: edu.dropout
recognised_by: [辍学日期, 辍学原因, 疑似辍学原因, 失学原因, 劝返情况]
subject: {idno: [学生身份证号, 学生身份证号码, 身份证件号, 身份证号, 身份证号码, 证件号码, 公民身份号码]}
time: [辍学日期, 离校日期]
undated: true # 表里没有日期的，算导入那天的
months: true
skip:
  - {header: [劝返情况, 劝返结果], is: [已劝返, 已复学, 已返校, 已劝返复学, 劝返复学]}
  - {header: [是否复学, 是否已复学, 是否返校], is: [是]}
  - {header: 是否辍学, is: [否]}
ignore: [序号, 乡镇, 村, 姓名, 学生姓名, 性别, 学籍号, 全国学籍号, 学校, 学校名称, 年级, 班级, "监护人*", 联系电话, 备注]
