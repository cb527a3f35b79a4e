# The roles, and who owns an alert, is notified of it, or is asked about it.
# yaml-language-server: $schema=/usr/share/shouwang/schema/people.json
# 谁负责、通知谁、抄送谁。写法见手册“找谁”一节；本县的改动写在 local.yaml。
#
# roles：有哪些人。of 是派给谁的：household 户（帮扶责任人），village 村、township 乡镇、county 县（登记表里的工作队）。
# 同一级可以有几种，工作队登记时用 role 写明是哪一种；不写的就是这一级的第一种。
# permissions 是在网页上还能做什么（workbench manage export resolve tune audit details），见手册“权限和登录”。
roles:
  cadre: {label: 帮扶责任人, of: household}
  team: {label: 驻村工作队, of: village}
  # 看、答本村的预警，答复和队长的一样算数；收红色的，队长不在时都收；不代队长评议
  member: {label: 驻村工作队员, of: village, permissions: [workbench, details]}
  village: {label: 村级信息员, of: village}
  keeper: {label: 管护员, of: village} # 管村里的路、电、水、网；没有登记的，由乡镇专干办
  township: {label: 乡镇专干, of: township}
  county: {label: 县专干, of: county}
  auditor: {label: 审计员, of: county, permissions: [audit]} # 只看审计记录，不看个案；不要由县专干兼任

# routes：自上而下，第一条合适的算数；都不合适就按最后这条。
#   levels 等级  categories 类别  rules 规则  areas 地方     什么样的预警走这一条
#   owner 谁负责，由近到远，前面的没有人就由后面的负责，最后总是县
#   notify 通知谁，没有人就通知 owner 里更上一级的
#   copy  抄送谁，没有人就不送
#   ask   先问谁：熟悉这一户的人，由近到远，前四个人一起问；写 [] 就谁也不问，过了线直接入户
routes:
  - route: 设施加灾情 # 设施还没修好，村里又停水、受灾：工作队也要知道
    rules: [facility]
    levels: [orange, red]
    owner: [keeper, township, county]
    notify: [keeper, team]
    ask: [village, team]
  - route: 设施 # 坏了七天没修好，先找管护员，过了时限报乡镇
    rules: [facility]
    owner: [keeper, township, county]
    notify: [keeper]
    ask: [village, team] # 这期间农产品卖不上价
  - route: 一般
    owner: [cadre, team, township, county]
    notify: [cadre, team]
    ask: [village, team, cadre]

# 按等级抄送，不管走哪一条；也可以在工作台的“设置”里改
# copy: {red: [township]}

# 哪些户必须有帮扶责任人：没有的每天查一次，列在 shouwang household list --unowned
# 定为不再继续帮扶的已脱贫户不必有
needs_owner: hh.kind != "none" && (hh.kind != "out" || hh.monitored.orValue(false) || hh.continued_help.orValue(true))

# 手机号连续几次送不到（空号、停机、网关拒收）就算失效：同时通知下一个人，列入县里的待办
bad_number_after: 3

# channels：短信按这个顺序试，名字是配置里的网关；不写就只有 sms。前一个发送失败，或 minutes 分钟内没有送达回执，
# 同一条消息改由下一个发；都不行就列入 shouwang message dead。不给回执的网关写 receipts: false，它受理了就算数。
# channels:
#   - {gateway: sms, minutes: 30}
#   - {gateway: spare}

# 每周这一天（1 是星期一）上午十点，每个渠道给县专干发一条报平安的短信，节假日照发。收不到，就是机器或渠道坏了
alive_day: 1

# webhooks：县里别的系统，名字是配置里的网关。每条预警、更正、办结和个案的其他变化都推给它，带户编号，不带姓名
# webhooks: [platform]
