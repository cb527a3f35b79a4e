# 个案从预警到办结怎么走：一张表，{状态, 事件, 下一状态, 动作}。没有写的组合一律不受理，并在个案里记明原因。
# 改完先用 shouwang rules check 检查，再用 shouwang rules export workflow 看整张表。写法见 README.md“个案怎么走”。
start: open

# role 下一步归谁办：cadre 责任人 team 驻村工作队 township 乡镇 county 县 above 上一级 other 提出人以外的人 keep 不变
# deadline 进入该状态后的时限：alert 照 messages.yaml，rechecks 照下面的回头看，days 工作日，hours 小时，work_hours 工作小时；不写则照旧
# waits 还没有人说是否属实  asks 发短信告诉下一步归谁办  reply 短信里的回复说明，不写照 messages.yaml  cleared 已解除，再有预警就是反弹  end 办结
states:
  open: {label: 待核实, role: cadre, waits: true, deadline: alert}
  acknowledged: {label: 已收到, waits: true}
  unreached: {label: 未遇到人, waits: true}
  passed_up: {label: 已上交, waits: true}
  disputed: {label: 意见不一, role: above, waits: true, asks: true, deadline: {days: 5, levels: {red: {hours: 24}}}, reply: "回1属实2已帮,不实回3加原因"}
  visited: {label: 属实待帮扶, role: cadre, deadline: {days: 10, levels: {red: {days: 2}}}, reply: "已落实回5加措施"}
  green: {label: 绿色通道, deadline: {days: 20}, reply: "已落实回5加措施"}
  review: {label: 村级评议, role: team, asks: true, deadline: {days: 10}, reply: "同意回7,不同意回8加原因"}
  audit: {label: 乡镇审核, role: township, asks: true, deadline: {days: 5}, reply: "同意回7,不同意回8加原因"}
  decision: {label: 县级审定, role: county, asks: true, deadline: {days: 5}, reply: "同意回7,不同意回8加原因"}
  helping: {label: 帮扶中, role: cadre, deadline: {days: 120}, reply: "再帮回5,解除回6加原因"}
  helped: {label: 已帮扶, role: cadre, deadline: {days: 20}, reply: "需帮回1,解除回6加原因"}
  clearance: {label: 拟解除, role: other, asks: true, deadline: {days: 10}, reply: "同意回7,不同意回8加原因"}
  cleared: {label: 已解除, role: cadre, cleared: true, deadline: rechecks}
  recheck: {label: 回头看, role: cadre, cleared: true, asks: true, deadline: {days: 10}, reply: "稳定回7,有问题回8加原因"}
  closed: {label: 已办结, end: true} # 办结的状态只有这一个，名字不能改

outcomes: {needs_help: 需帮扶, helped: 已帮扶, not_true: 不属实, cleared: 风险消除, merged: 并户, discarded: 预警作废, withdrawn: 预警撤销, eased: 补录期间消除}

# 手机回复的数字
answers: {0: acknowledged, 1: needs_help, 2: helped, 3: not_true, 4: unreached, 5: measure, 6: proposed, 7: agreed, 8: disagreed, 9: passed_up}
# 3 后面再加一位数字，就是不属实的原因；也可以在 3 后面写几个字
reasons: {1: 信息有误, 2: 家里能应付, 3: 人已不在本地, 4: 已有保障, 9: 重复}
# 人们不按数字、用话回的：这些话算哪个回答（answers 里的名字），县里的土话往后加就行，一个字的要单独写才算。
# 后面加问号（？）的只当线索，会再问一次；reasons、measures 里的名称本来就认识。另外几行：
#   yes 我们问“是不是”的时候算是  who 问是哪家  all 说的是一起通知的几件  doubt 拿不准，不能当回答  polite 客套话，不算内容
words:
  acknowledged: [收到, 收道, 收悉, 已阅, 已核, 知道了, 知道啦, 知晓, 晓得, 明白, 了解, 好的, 好勒, 好嘞, 好滴, 好, 好吧, ok, 哦, 行, 中, 要得, 遵命, 马上, 这就去, 就去, 去看看, 去看一下, 去看下, 去瞧瞧, 在路上, 尽快, 抽空, 明天去, 明日去, 后天去, 下午去, 上午去, 晚上去, 周末去, 明天入户, 下午入户, 准备入户, 稍后, 晚点, 过会, 一会, 等会, 等下, 过几天去, 改天去, 在开会, 在开车, 知道, 知悉]
  needs_help: [虚帮, 虚扶, 求助, 求救, 救命, 救济, 申请救助, 申请低保, 想申请, 没饭吃, 需帮, 需邦, 须帮, 须要帮, 需要邦, 需要帮, 需要扶, 要帮, 应帮, 得帮, 想帮, 请帮, 帮帮, 帮一把, 帮一下, 帮扶一下, 求帮, 需扶, 需救助, 需要救助, 要救助, 急需, 急用钱, 属实, 属时, 属是, 真实, 是真的, 是真, 真有, 确有其事, 困难, 有难处, 恼火, 恓惶, 造孽, 可怜, 揭不开锅, 过不下去, 日子难, 很难, 太难, 好难, 蛮难, 难得很, 没钱, 没有钱, 没得钱, 缺钱, 钱不够, 欠债, 欠了, 负担重, 负担大, 负担不起, 压力大, 没人管, 没有人管, 没得人管, 没人照顾, 无人照顾, 无人照料, 没人照料, 去过？, 去了？, 去看了？, 看过？, 看了？, 入户？, 已入户？, 已核实？, 走访？, 核实？, 核查？, 核过？, 上门？, 到过？, 见到人？]
  helped: [已帮, 己帮, 已邦, 巳帮, 已安排帮, 已安排救, 已采取, 已给予, 已经给予, 已经采取, 在帮扶？, 在帮？, 已经帮, 帮过, 帮了, 帮扶过, 帮扶了, 帮扶完, 帮扶好, 帮完, 已扶, 已救助, 已经救助, 救助过, 救助了, 已落实, 已经落实, 落实了, 落实好, 已解决, 已经解决, 解决了, 解决好, 已资助, 送了？, 送去？, 给了？, 发了？, 办了？, 办好？, 已办？, 已申请？, 申请了？, 处理了？, 已处理？, 处理好？, 搞定？]
  not_true: [搬到？, 搬去？, 搬走？, 不属实, 不实, 不真实, 非属实, 失实, 没属实, 未属实, 不是真的, 不是事实, 假的, 有误, 错误, 信息不对, 情况不对, 不符, 弄错, 搞错, 报错, 误报, 虚报, 没这回事, 没有这回事, 没得这回事, 没这事, 没有的事, 没有此事, 无此事, 不存在, 不用？, 不需？, 不要？, 不必？, 无需？, 毋需？, 莫得困难？, 没困难？, 没有困难？, 没得困难？, 无困难？, 不困难？, 不难？, 不缺钱？, 没问题？, 没有问题？, 条件好？, 条件不错？, 过得好？, 过得去？, 能应付？, 应付得？, 有钱？, 有存款？, 有保障？]
  unreached: [每人在, 未遇, 未愈, 未预, 没遇, 没有遇, 没碰, 没有碰, 未见, 没见, 没有见, 没看到人, 没看见人, 没人, 没有人, 没得人, 莫得人, 莫人, 冇人, 木有人, 无人, 人不在, 不在家, 不在屋, 不在村, 没在家, 没在屋, 人没在, 未在家, 锁着, 锁到, 锁门, 锁了, 上锁, 紧锁, 紧闭, 门锁, 门关, 关着门, 关门, 铁将军, 找不到, 找不着, 没找到, 没找着, 联系不上, 联系不到, 打不通, 无人接, 没人接, 没接, 不接, 电话没人接, 关机, 停机, 无法接通, 扑空, 跑空, 外出？, 出去了？, 出门？, 打工？, 务工？, 走亲戚？, 不在？]
  passed_up: [搞不定, 交给镇, 交给乡, 交镇, 交乡, 请上级, 转上级, 交上级, 请镇里, 请县里, 请乡里, 解决不了, 处理不了, 帮不了, 管不了, 办不了, 无能为力, 上报？, 上交？]
  proposed: [解除？, 消除？, 脱困？]
  agreed: [同意, 稳定]
  disagreed: [不同意, 不稳定, 有问题？]
  yes: [是, 是的, 是滴, 对, 对的, 对头, 对对, 没错, 正确, 嗯, 嗯嗯, 确认]
  who: [啥子哦, 是谁, 谁家, 谁呀, 谁啊, 谁, 哪家, 哪户, 哪一家, 哪一户, 哪个, 哪位, 啥情况, 什么情况, 是什么情况, 是啥情况, 怎么回事, 咋回事, 啥事, 什么事, 什么原因, 叫什么, 叫啥, 名字, 姓名, 户主叫, 户主是, 详情, 具体, 在哪, 哪里, 哪儿, 什么地方, 地址]
  all: [都, 全部, 全是, 均, 一起]
  doubt: [有一户, 有一家, 有户, 请回, 意思, 是什么意思, 什么意思, 啥意思, 是啥, 是什么, 什么, 不对, 但, 不过, 可是, 只是, 虽然, 除了, 除去, 以外, 之外, 其他, 其它, 其余, 剩下, 另一, 另外, 吗, 嘛, 吧, 是不是, 是否, 有没有, 要不要, 用不用, 需不需要, 属不属实, 会不会, 能不能, 该不该, 可能, 好像, 也许, 或许, 大概, 估计, 恐怕, 听说, 据说, 如果, 要是, 假如, 的话, 怎么, 咋, 为什么, 为啥, 不知, 不晓得, 不清楚, 搞不清, 没搞清, 说不清, 不确定, 没确定, 还没, 还未, 打错, 发错, 回错, 写错, 按错, 点错, 自动回复, 几户, 几家, 两户, 三户, 四户, 五户, 别的]
  polite: [你们, 祝, 祝您, 祝福, 节日, 新年, 春节, 中秋, 国庆, 元旦, 端午, 快乐, 幸福, 阖家, 安康, 身体健康, 特此, 说明, 以上, 知悉, 责任人, 帮扶责任人, 工作队, 驻村工作队, 驻村, 详情电话联系, 查询, 查一下, 加, 您好, 你好, 领导, 同志, 主任, 书记, 干部, 队长, 会计, 专干, 组长, 村长, 关心, 提醒, 支持, 谢谢, 谢了, 感谢, 多谢, 辛苦, 辛苦了, 麻烦, 麻烦了, 打扰, 不好意思, 报告, 汇报, 回复, 答复, 填写, 回, 答, 复, 选, 选择, 选项, 数字, 改, 改为, 改成, 更正, 应该是, 应为, 应是, 就是, 按, 报, 填, 编号, 号码, 预警, 个案, 案件, 第, 情况, 该户, 这户, 此户, 这家, 他家, 她家, 他们家, 农户, 经核实, 经核查, 经入户, 经了解, 经查, 答案, 结果, 号, 户, 和, 与, 跟, 及, 还有, 是, 了, 的, 啊, 呀, 哈, 呢, 哦]
# 解除之后第几天回头看
rechecks: [30d, 90d, 180d]
# 办结以后多久删去写过的文字和金额；编号、地区、等级、结果和各步的指纹一直留，报表和存证不变。
# 参照《机关文件材料归档范围和文书档案保管期限规定》的定期10年；纸质档案照县里的规定
retention: 10y

# 措施和它对应的原因类别（base.yaml 的 categories）；不写 for 的对什么原因都算对应
# how 谁能办、找哪里、带什么，最多30个字：答了“需帮扶”的回执里写最对路的一条，shouwang rules export measures 打印全部
measures:
  relief: {label: 临时救助, how: "遇到急难的户,找乡镇申请,带身份证、票据"}
  medical: {label: 医疗救助, how: "低保、监测户自付仍高的,找医保局,带结算单", for: [health, disabled, accident, income]}
  school: {label: 教育资助, how: "家里有在校学生的,找学校申请,带户口本", for: [school, income]}
  job: {label: 就业帮扶, how: "想找工作的劳动力,找乡镇人社所,带身份证", for: [work, income]}
  industry: {label: 产业帮扶, how: "想搞种养或受了损失的,找村委会,带身份证", for: [industry, income, disaster]}
  housing: {label: 住房改造, how: "唯一住房是危房的,找村委会申请,带户口本", for: [housing, disaster]}
  dibao: {label: 低保兜底, how: "收入低于低保标准的,找乡镇申请,带户口本", for: [income, disabled, support, health, accident]}
  insurance: {label: 防贫保险, how: "自付或损失过线的,找村委会报案,带票据", for: [health, disaster, accident, industry]}
  other: {label: 其他, for: []}

# 县里审定同意（action: monitor）以后，登记为监测户，户类型跟着改：已脱贫户是脱贫不稳定户，一般农户是边缘易致贫户。
# 同意解除的，不再是监测户。登记表以后又报了的，照登记表
kinds: {out: unstable, none: edge}

# by 只有谁能做  reason 必须有原因  other 不能是提出的那个人  calm 还有等级就不行  last 回头看做完了去哪里
moves:
  # 收到、没遇到人、上交
  - {state: [open, acknowledged, passed_up], event: acknowledged, next: acknowledged}
  - {state: [unreached, disputed, visited, helping, helped], event: acknowledged, next: same}
  - {state: [open, acknowledged, unreached], event: unreached, next: unreached}
  - {state: [passed_up, disputed, visited, helping, helped], event: unreached, next: same}
  - {state: [open, acknowledged, unreached, passed_up], event: passed_up, next: passed_up, action: hand_up}
  - {state: [visited, helping, helped], event: passed_up, next: passed_up, action: hand_up}
  # 入户以后：属实需帮、属实已帮、不属实
  - {state: [open, acknowledged, unreached, passed_up, visited, helped], event: needs_help, next: visited, outcome: needs_help}
  - {state: helping, event: needs_help, next: helping, outcome: needs_help}
  - {state: green, event: needs_help, next: green, outcome: needs_help}
  - {state: [open, acknowledged, unreached, passed_up, visited, helping, helped], event: helped, next: helped, outcome: helped}
  - {state: [open, acknowledged, unreached, passed_up, visited, green, helping, helped], event: not_true, next: closed, outcome: not_true, reason: true}
  # 责任人和工作队说法不一：上一级裁定；办结后才有人说属实，同样如此
  - {state: [visited, green, review, audit, decision, helping, helped, clearance, closed], event: contradicted, next: disputed}
  - {state: [passed_up, acknowledged, unreached], event: contradicted, next: disputed}
  - {state: disputed, event: needs_help, next: visited, outcome: needs_help, by: [township, county]}
  - {state: disputed, event: helped, next: helped, outcome: helped, by: [township, county]}
  - {state: disputed, event: not_true, next: closed, outcome: not_true, reason: true, by: [township, county]}
  - {state: disputed, event: passed_up, next: disputed, action: hand_up, by: [township, county]}
  # 帮扶；绿色通道先帮后补手续
  - {state: [visited, helping], event: measure, next: helping, action: measure}
  - {state: [green, review, audit, decision, helped], event: measure, next: same, action: measure}
  - {state: [open, acknowledged, unreached, passed_up, disputed, visited], event: green, next: green, outcome: needs_help}
  - {state: green, event: papers, next: helping}
  # 纳入监测对象：村级评议、乡镇审核、县级审定
  - {state: [open, acknowledged, unreached, passed_up, visited, helping], event: applied, next: review, outcome: needs_help}
  - {state: review, event: agreed, next: audit, by: [team, township, county]}
  - {state: audit, event: agreed, next: decision, by: [township, county]}
  - {state: decision, event: agreed, next: helping, by: [county], action: monitor}
  - {state: review, event: disagreed, next: visited, reason: true, by: [team, township, county]}
  - {state: audit, event: disagreed, next: visited, reason: true, by: [township, county]}
  - {state: decision, event: disagreed, next: visited, reason: true, by: [county]}
  # 解除风险：一个人提出，另一个人同意；系统从不自己解除
  - {state: [helping, helped], event: proposed, next: clearance, action: propose, reason: true, calm: true}
  - {state: clearance, event: agreed, next: cleared, outcome: cleared, other: true, calm: true}
  - {state: clearance, event: disagreed, next: helping, reason: true}
  - {state: clearance, event: needs_help, next: visited, outcome: needs_help}
  # 回头看；反弹
  - {state: cleared, event: due, next: recheck}
  - {state: recheck, event: agreed, next: cleared, last: closed, outcome: cleared, action: next_check}
  - {state: recheck, event: disagreed, next: visited, outcome: needs_help, reason: true, action: return}
  - {state: [cleared, recheck], event: needs_help, next: visited, outcome: needs_help, action: return}
  - {state: [cleared, recheck], event: relapsed, next: open, outcome: none, action: return}
  # 并户；补录历史时没有人能答复
  - {state: any, event: merged, next: closed, outcome: merged}
  - {state: any, event: past, next: closed, outcome: eased}
  # 激增时扣住、没有通知过人的预警作废了
  - {state: open, event: discarded, next: closed, outcome: discarded}
  # 触发预警的记录、规则或标准撤回了，没有别的原因，也还没有人说过属实不属实
  - {state: [open, acknowledged, unreached, passed_up], event: withdrawn, next: closed, outcome: withdrawn}
