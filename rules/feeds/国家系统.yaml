# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 全国防止返贫监测和衔接推进乡村振兴信息系统导出的人员名单（监测对象信息、脱贫人口名单）：表头在第 3 行，一人一行，一百来列。
# 一户的情况取自户主那一行；县、乡、村按名称找，登记表里还没有的自动添上。
#
# 表头的出处（都是处理这种导出文件的公开程序，不是官方文档）：
#   Gzuwkj/fuping：县、乡、村、县(市、区、旗)、乡(镇)、行政村、户编号、证件号码、出生日期、性别、与户主关系、文化程度、在校生状况、健康状况、
#     劳动技能、户类型、监测对象类别、致贫/返贫风险1、识别监测时间、风险是否已消除、消除监测时间、是否参加城乡居民基本医疗保险、是否危房户、
#     是否解决安全饮用水、耕地面积（亩）、人均纯收入（元）
#   xiaoxinllleee/idap-service：自然村、人编号、姓名、人数、务工时间（月）、危房户、人均纯收入、户联系电话、人联系电话、
#     易返贫致贫户(监测对象)类型、风险是否消除、风险识别时间、风险消除时间
#   一个县打印信息采集表的程序：人口编号、家庭成员联系电话、是否享受农村居民最低生活保障、是否特困供养人员
#   一个村的人口管理程序：户号、地址、是否死亡、脱贫户或监测户、残疾等级、低保、土地面积
# 假定的表头：乡镇、户编码、人员编号、身份证号（码）、公民身份号码、家庭人口（数）、村民小组、组、家庭住址、四项收入、生产经营性支出。
# 表里的说法，有出处的只有“脱贫户”和劳动技能的五种，其余都是假定的。
feed: 农业农村局
event: registry.household
months: true # 202306 是 2023 年 6 月
needs: [与户主关系]
recognised_by: [人编号, 人员编号, 人口编号, 监测对象类别, 风险是否已消除, 风险是否消除] # 没有这些、又有像是别的表的列，先问一声
subject: {household: [户编号, 户编码, 户号]}
member: [人编号, 人员编号, 人口编号] # 没有这一列，就按证件号码认人
head: [{header: 与户主关系, is: [户主, 本人, 户主本人]}]
# 去世的人不登记，已经登记的不再算家庭成员
cancelled: [{header: 是否死亡, is: [是, 死亡, 已死亡, "1", √], others: [否, 健在, "0"]}]
place: {county: ["县(市、区、旗)", 县], township: ["乡(镇)", 乡, 乡镇], village: [行政村, 村]}
fields:
  name: {header: 姓名}
  group: {header: [自然村, 村民小组, 组]}
  address: {header: [家庭住址, 地址]}
  phone: {header: [户联系电话, 联系电话]} # 排在干部那几列后面的“联系电话”不读：可能是干部的
  members_n: {header: [人数, 家庭人口数, 家庭人口]} # 没有这一列，就数这一户有几行
  kind: # 是监测对象的，按监测对象类别；不是的，按户类型
    - header: [监测对象类别, "易返贫致贫户(监测对象)类型"]
      words: {"*不稳定*": unstable, "*边缘*": edge, "*突发*": sudden}
    - header: [户类型, 脱贫户或监测户]
      words: {"*不稳定*": unstable, "*边缘*": edge, "*突发*": sudden, "返贫*": unstable, 非脱贫户: none, "*脱贫*": out, "一般*": none,
              "监测*": unstable, 否: none, "*低保*": none, "*五保*": none, "*特困*": none}
  lifted: {header: 户类型, words: {非脱贫户: false, "返贫*": true, "*脱贫*": true, "*": false}}
  monitored:
    - {header: [风险是否已消除, 风险是否消除], words: {是: false, 已消除: false, 否: true, 未消除: true}}
    - {header: [监测对象类别, "易返贫致贫户(监测对象)类型"], words: {"*": true}, empty: 否}
    - {header: 脱贫户或监测户, words: {"*不稳定*": true, "*边缘*": true, "*突发*": true, "监测*": true, "*": false}}
  monitored_since: {header: [识别监测时间, 风险识别时间]}
  risk_cleared: {header: [消除监测时间, 风险消除时间]}
  risk:
    header: 致贫/返贫风险1
    words: {"*病*": ill, "*学*": school, "*残*": disabled, "*灾*": disaster, "*意外*": accident, "*产业*": farm, "*务工*": jobless,
            "*就业*": jobless, "*劳动力*": labor, "*住房*": housing, "*饮水*": water, "*": other}
  income_12m:
    - {header: 近12个月家庭总收入, unit: 元} # 只有本系统导出的名册才有这一列
    - {header: 人均纯收入, unit: 元, per_head: true} # 乘以家庭人口
  wages_12m: {header: 工资性收入, unit: 元}
  business_12m:
    - {header: 生产经营性收入, subtract: [生产经营性支出], unit: 元}
    - {header: 生产经营性收入, unit: 元}
  property_12m: {header: 财产性收入, unit: 元}
  transfers_12m: {header: 转移性收入, unit: 元} # 全家的，不是人均的
  land_mu: {header: ["耕地面积(亩)", 土地面积]}
  unsafe_house: {header: [是否危房户, 危房户]}
  relocated: {header: [是否易地搬迁户, 是否易地扶贫搬迁户, 是否搬迁户]} # 表头是假定的
  safe_water: {header: 是否解决安全饮用水}
  dibao: # 按人填的：有一个人享受，就是低保户。第一个表头和“农村低保、城市低保、未享受”出自 Gzuwkj/fuping
    header: [享受低保政策情况, 是否享受低保, 是否享受农村居民最低生活保障, 低保]
    words: {"未*": false, "不享受*": false, "非*": false, "*退出*": false, "*低保*": true, 享受: true, 已享受: true}
    any_member: true
members:
  name: {header: 姓名}
  idno: {header: [证件号码, 身份证号, 身份证号码, 公民身份号码]} # 残疾人证号取前 18 位
  birth: {header: 出生日期} # 没有出生日期、性别这两列，就从证件号码里取
  sex: {header: 性别}
  relation: {header: 与户主关系}
  phone: {header: [人联系电话, 家庭成员联系电话]}
  labor: {header: 劳动技能, words: {"无劳动*": false, "丧失*": false, "*劳动力": true}}
  skill: {header: 劳动技能, words: {"技能*": skilled, "普通*": ordinary, "弱*": weak, "半*": weak, "丧失*": lost, "无*": none}}
  student:
    header: 在校生状况
    empty: 不在学
    words: {非在校生: none, "学*前*": none, "幼儿*": none, "*高中*": senior, "*中职*": senior, "*中专*": senior, "*技*": senior, "小学*": primary,
            "初中*": primary, "特*教*": primary, 七年级: primary, 八年级: primary, 九年级: primary, "*高职*": college, "*专*": college, "*本科*": college, "*研究生*": college}
  schooling:
    header: 文化程度
    words: {"*文盲*": none, "学*前*": preschool, "小学*": primary, "初中*": junior, "高中*": senior, "中*": senior, "*专*": college,
            "*本科*": degree, "*研究生*": degree}
  health: {header: 健康状况, words: {"*大病*": severe, "*残疾*": disabled, "*慢性病*": chronic}} # 写了几种的，取排在前面的
  disabled: # 表头是假定的；没有这一列，就取残疾人证号的第 20 位
    header: 残疾等级
    words: {"*一级": 1, "*二级": 2, "*三级": 3, "*四级": 4, "*1级": 1, "*2级": 2, "*3级": 3, "*4级": 4}
  work_months: {header: "务工时间(月)"}
  insured: {header: 是否参加城乡居民基本医疗保险, words: {是: paid, 否: unpaid}}
  other_insurance: {header: 是否参加城镇职工基本医疗保险} # 表头是假定的
  tekun: {header: 是否特困供养人员}
ignore: [序号, 备注] # 其余不认得的列也不读，但预览时列出来，免得表头写错了没人知道
