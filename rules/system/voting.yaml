# How the answers of informants decide whether a yellow family is visited.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 表决办法：黄色的户一起问最多四个人（people.yaml 的 ask），只问一轮，时限在 cases.yaml。写法见手册“表决办法”。
#
# votes 自上而下，第一条合适的算数；都不合适，一个人说扛不住就入户。
#   什么样的个案：rule_ask 规则里 ask 写的数（1 是迹象重的，2 是迹象轻的）
#                 after 以前的结论：copes 有人说过扛得住，visit 入户看过没事、此后只是花销又多了
#   怎么定：visit 几个人说扛不住就入户（0 是不问就去）
# again：黄色的户说过扛得住，再花到“再次预警线”的几倍才再问（也乘上 weights）
# outgrown：分数（乘上 weights）到了上次入户时的 times 倍，而且多了 points 分，以前的结论都不算，和头一回一样
# 不论这里怎么写：橙色、红色的不表决，直接入户；说扛得住的不到两个人，也入户
voting:
  again: 2 # 同样几个人，隔不久再问，答的还是一样
  outgrown: {times: 2, points: 20}
  weights: {work: 0.3, disaster: 0.3, accident: 0.6, death: 0.6} # 少挣的、损失的是估的，不像账单那样马上要掏钱
  votes:
    - {after: visit, visit: 2} # 只有入户看过，下一次才更难去；谁说过扛得住都不算
    - {rule_ask: 1, visit: 0} # 自己申报、孩子常缺课：问了也得去
