# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 自己做的农户名册，一户一行，只登记户主。户主的人员编号就是户编号。
# 没有户编号的，按户主的身份证号找这一户；名册里还没有，就给一个临时编号，以后导入国家系统的名单时自动对上。
feed: 农业农村局
event: registry.household
# 很多部门的表也有这几列，所以多出的列像是别的表的（如倒房间数、补助金额），就先问一声。年收入、户类型至少要有一列
needs: [[年收入, 家庭年收入, 全家年收入, 家庭总收入, 家庭收入, 人均纯收入, 人均收入, 人均年收入, income, yearly income, yearly_income, annual income, annual_income, 户类型, 农户类型]]
subject: {household: [户编号, 户编码, 户号, 农户编号, 编号, id, household_id, household id, 户主身份证号, 户主证件号码, 身份证号, 身份证号码, 证件号码]}
member: [户编号, 户编码, 户号, 农户编号, 编号, id, household_id, household id]
head: [{header: [户主姓名, 户主, 姓名, name, head, head_name, head's name, head of household], is_not: [(空白)]}]
place:
  county: [县, 县区, 区县, county]
  township: [乡镇, "乡(镇)", 乡, 镇, 所在乡镇, 所属乡镇, township]
  village: [村, 行政村, 村名, 所在村, 所属村, village]
fields:
  name: {header: [户主姓名, 户主, 姓名, name, head, head_name, head's name, head of household]}
  group: {header: [组, 村民小组, 自然村, group]}
  address: {header: [家庭住址, 住址, 地址, address]}
  phone: {header: [户联系电话, 户主电话, 联系电话]} # 排在干部那几列后面的“联系电话”不读：可能是干部的
  members_n: {header: [家庭人口, 家庭人口数, 家庭人数, 人口, 人口数, 人数, members, household size]}
  income_12m:
    - {header: [年收入, 家庭年收入, 全家年收入, 家庭总收入, 家庭收入, income, yearly income, yearly_income, annual income, annual_income], unit: 元}
    - {header: [人均纯收入, 人均收入, 人均年收入], unit: 元, per_head: true}
  kind:
    header: [户类型, 类型, 农户类型]
    words: {"低保边缘*": none, "*不稳定*": unstable, "*边缘*": edge, "*突发*": sudden, "监测*": unstable, 非脱贫户: none, "*脱贫*": out, "一般*": none, "普通*": none,
            "*低保*": none, "*五保*": none, "*特困*": none}
  monitored:
    - {header: [是否监测对象, 是否监测户]}
    - {header: [户类型, 类型, 农户类型], words: {"低保边缘*": false, "*不稳定*": true, "*边缘*": true, "*突发*": true, "监测*": true, "*": false}}
members:
  name: {header: [户主姓名, 户主, 姓名, name, head, head_name, head's name, head of household]}
  idno: {header: [户主身份证号, 户主证件号码, 身份证号, 身份证号码, 证件号码, idno]}
watch: [辍学, 退学, 失学, 长期离校] # 没读的列（包括备注）里有这些词的行照收，另外列出来请人核对
watch_unless: ["*未辍学*", "*无辍学*", "*非辍学*", "*没有辍学*", "*无失学*", "*已复学*", "*已返校*", "*已劝返*", "*控辍保学*"]
ignore: [序号, 备注, "帮扶责任人*"]
