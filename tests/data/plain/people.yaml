# 谁负责、通知谁、抄送谁。写法见手册“找谁”一节；不要这个文件时就是下面这样。
#
# roles：有哪些人。of 是派给谁的：household 户（帮扶责任人），village 村、township 乡镇、county 县（登记表里的工作队）。
# 同一级可以有几种，工作队登记时用 role 写明是哪一种；不写的就是这一级的第一种。
roles:
  cadre: {label: 帮扶责任人, of: household}
  team: {label: 驻村工作队, of: village}
  village: {label: 村级信息员, of: village}
  township: {label: 乡镇专干, of: township}
  county: {label: 县专干, of: county}

# routes：自上而下，第一条合适的算数；都不合适就按最后这条。
#   levels 等级  categories 类别  tags 标签  rules 规则  areas 地方     什么样的预警走这一条
#   owner 谁负责，由近到远，前面的没有人就由后面的负责，最后总是县
#   notify 通知谁，没有人就通知 owner 里更上一级的
#   copy  抄送谁，没有人就不送
# 例：红色的同时抄送乡镇
#   - {route: 红色, levels: [red], copy: [township]}
routes:
  - route: 一般
    owner: [cadre, team, township, county]
    notify: [cadre, team]

# 哪些户必须有帮扶责任人：没有的每天查一次，列在 shouwang household list --unowned
needs_owner: hh.kind != "none"

# 手机号连续几次送不到（空号、停机、网关拒收）就算失效：同时通知下一个人，列入县里的待办
bad_number_after: 3
