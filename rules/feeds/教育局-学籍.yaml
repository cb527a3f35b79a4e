# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 教育局的在校学生名单。表上的人同台账比对（shouwang feed compare 教育局）；写着辍学、退学的预警。
# 有出处的表头（读这种表的公开程序）：学生姓名、身份证件号、学校名称、年级、班级、全国学籍号。其余表头和所有说法都是假定的。
feed: 教育局
event: edu.listed
recognised_by: [全国学籍号, 学籍号, 学籍状态]
subject: {idno: [身份证件号, 学生身份证号, 身份证号, 身份证号码, 证件号码, 公民身份号码]}
time: [统计日期, 统计月份]
undated: true # 表里没有日期的，算导入那天的
months: true
key: [身份证件号]
batch: true
skip:
  - {header: [学籍状态, 在校情况, 在校状态, 就读情况, 就读状态, 就学情况, 就学状态], is: ["*毕业*", "*转出*", "*死亡*", 注销, 已注销, 学籍注销]}
# 只有写着在校的说法才了结辍学。下面这些说不清，当作没写；别的说法列出来请人看
blank: [不详, 未知, 其他, 待定, 待核实, 待核查, 未报到, 在籍, 休学, 请假]
fields:
  dropped_out:
    header: [学籍状态, 在校情况, 在校状态, 就读情况, 就读状态, 就学情况, 就学状态]
    words: {"*辍学*未*": true, "*已复学*": false, "*已返校*": false, "*已劝返*": false, 辍学复学: false, 未辍学: false,
            "*辍学*": true, "*退学*": true, "*失学*": true, "*长期离校*": true, "*不在校*": true, 未复学: true, 未返校: true,
            "在读*": false, 在校: false, 在校生: false, 在学: false, 在籍在校: false, 在籍在读: false, "正常*": false, 就读: false, 复学: false,
            返校: false, 转入: false, 借读: false, 随班就读: false, "送教*": false}
  stage:
    - header: [学段, 教育阶段]
      words: {"学前*": none, "幼儿*": none, "小学*": primary, "初中*": primary, "*高中*": senior, "中职*": senior, "*专*": college, "本科*": college}
    - header: 年级 # 如“小学2021级”“七年级”“高一”；只写“一年级”的算小学
      words: {"*学前*": none, "*幼儿*": none, 小班: none, 中班: none, 大班: none, "*高职*": college, "*高*": senior, "*中职*": senior, "*中专*": senior,
              "*小学*": primary, "*初*": primary, "*年级*": primary}
watch: [辍学, 退学, 失学, 长期离校] # 没读的列（包括备注）里有这些词的行照收，另外列出来请人核对
watch_unless: ["*未辍学*", "*无辍学*", "*非辍学*", "*没有辍学*", "*无失学*", "*已复学*", "*已返校*", "*已劝返*", "*控辍保学*"]
ignore: [序号, 学籍号, 姓名, 学生姓名, 性别, 学校, 学校名称, 年级, 班级, 备注]
