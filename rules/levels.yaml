# From points to a level: a household's score is the sum of the points of the rules that hold.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 分数定等级。一户的分数，是各条成立的规则的分数之和；1分是家底（means.yaml）的1%。三条线在文件末尾。
# 橙色有三条规则：只有 orange 看橙色预警线；orange_if_monitored、orange_if_poor 看的是黄色预警线。
# well_off：收入宽裕的户，橙色、红色预警线抬高到这么多倍（1到4，见 means.yaml）。
# clear：降到线的八成才算过去，免得在线上来回跳。线抬高以后，已经预警的户也要低于新线的八成才降级。
# again：核实过没事的，再多这么多分或过一年才再预警；个案没办结的橙色、红色户，一笔就多这么多分也再通知。
levels: # cooldown：这么多天内同一级不重复通知
  yellow: {label: 黄色, cooldown: 30d} # 第二天早上告诉责任人和工作队；去不去，问熟悉他家的人（system/voting.yaml）
  orange: {label: 橙色, cooldown: 30d} # 马上通知责任人和工作队入户，夜里的等到早上
  red: {label: 红色, cooldown: 15d} # 不分昼夜，马上通知责任人和工作队入户

rules:
  - rule: yellow
    label: 花销较大
    help: 各项花销和损失加起来，分数到了黄色预警线；1分是家底的1%。
    category: income
    when: score() >= p.yellow_line
    clear: score() < p.yellow_line * 0.8
    level: yellow
    ask: 2
    again: {more: p.again_line, after: 365d}
    sms: 花销大
    message: "共{{int(score())}}分，到了黄色预警线{{p.yellow_line}}分。{{means_text}}"
    source: 模拟测算；头一个月核对以后按本县结果调

  - rule: orange
    label: 花销很大
    help: 分数到了橙色预警线；收入宽裕的户，线按比例抬高。
    category: income
    when: score() >= p.orange_line * well_off
    clear: score() < p.orange_line * well_off * 0.8
    level: orange
    again: {more: p.again_line, after: 365d}
    sms: 花销大
    message: "共{{int(score())}}分，到了这户的橙色预警线{{int(p.orange_line * well_off)}}分"
    source: 模拟测算；头一个月核对以后按本县结果调

  # 下面两种户，过了黄色预警线就算橙色
  - rule: orange_if_monitored
    label: 监测对象花销较大
    help: 监测对象的分数到了黄色预警线，就算橙色。
    category: income
    when: score() >= p.yellow_line && hh.monitored
    clear: score() < p.yellow_line * 0.8 || !hh.monitored.orValue(false)
    level: orange
    blocks_exit: false # 消除风险以后这一条就不成立，所以不拦着消除
    again: {more: p.again_line, after: 365d}
    sms: 花销大
    message: "是监测对象，共{{int(score())}}分，到了黄色预警线{{p.yellow_line}}分"
    source: 自拟：监测对象本来就有返贫风险，过了黄色预警线就入户

  - rule: orange_if_poor
    label: 收入减花销低于监测线
    help: 分数到了黄色预警线，收入减去花销以后，人均又低于监测线。
    category: income
    let:
      wages: 'fired("job_loss") ? wages_ahead : 0'
      # 人口不详时往容易预警的一边估：只知道全家收入的当作人多，只知道人均收入的当作人少
      likely_heads: 'heads.orValue(known(hh.income_12m) ? p.large_family : p.small_family)'
      income_stated: hh.income_12m.orValue(hh.income_per_head * likely_heads)
      remaining: (income_stated - costs - wages) / likely_heads
    when: score() >= p.yellow_line && remaining < p.income_line
    clear: score() < p.yellow_line * 0.8 || !known(remaining) || remaining >= p.income_line
    level: orange
    again: {more: p.again_line, after: 365d}
    sms: 花销大
    message: >-
      登记的收入减去花销{{fired("accident") || fired("death") ? "（含估算的伤亡损失）" : ""}}{{wages > 0
      ? "和没了的全年工资" : ""}}，{{known(heads) ? ""
      : "人口不详，按" + string(likely_heads) + "人估，"}}人均{{remaining < 0 ? "不到0元"
      : about(remaining, p.income_line)}}，低于监测线{{p.income_line}}元
    source: 模拟测算：只用登记的收入；连估算的也用，要多跑不少，找到的并不多

  - rule: red
    label: 花销远超家底，直接入户
    help: 分数到了红色预警线；收入宽裕的户，线按比例抬高。
    category: income
    when: score() >= p.red_line * well_off
    clear: score() < p.red_line * well_off * 0.8
    level: red
    again: {more: p.red_again_line, after: 365d}
    sms: 花销大
    message: "共{{int(score())}}分，到了这户的红色预警线{{int(p.red_line * well_off)}}分"
    source: 模拟测算；头一个月核对以后按本县结果调

names: {likely_heads: 算人均收入的人数（不详就估）, income_stated: 登记的全家收入,
  wages: 没了的工资, remaining: 减去花销和损失后的人均收入}

params:
  yellow_line: {label: 黄色预警线, unit: 分, value: 12, min: 5, max: 100, group: 常用,
    help: "近12个月的花销和损失，每占家底（年收入的四分之一加积蓄）的1%是1分，到这个数是黄色；\
      监测对象、收入减花销低于监测线的算橙色", source: 模拟测算：花到一成二开始有人家扛不住；试点后按本县结果调}
  orange_line: {label: 橙色预警线, unit: 分, value: 60, min: 10, max: 300, group: 常用,
    help: 分数（花销和损失占家底的百分比）到这个数是橙色，当天通知入户；收入宽裕的户按比例抬高,
    source: 模拟测算：花到六成，问了也得去；试点后按本县结果调}
  red_line: {label: 红色预警线, unit: 分, value: 200, min: 50, max: 1000, group: 常用,
    help: 分数（花销和损失占家底的百分比）到这个数是红色，不分昼夜通知入户；收入宽裕的户按比例抬高,
    source: 模拟测算：花到两倍多半扛不住，等不得；试点后按本县结果调}
  again_line: {label: 再次预警线, unit: 分, value: 7, min: 1, max: 100, group: 常用,
    help: 核实过没有困难的户，新的花销又添了这么多分才再预警；黄色的户是它的两倍,
    source: 模拟测算：有新的花销，旧的回答就不作数；只等日子会漏掉一半}
  red_again_line: {label: 红色户再入户的线, unit: 分, value: 150, min: 1, max: 500, group: 重点风险,
    help: 入户看过的红色户，新的花销又添了这么多分才再去,
    source: 模拟测算：红色的不问就去，不能每来一张账单就跑一趟}
  more_share: {label: 在办的户花销再涨多少才通知, unit: '%', value: 25, min: 0, max: 100, group: 重点风险,
    help: 个案还在办的橙色、红色户，一笔新花销到了再次预警线，还要占到此前同类花销的这个百分比才再通知,
    source: 自拟：常年看病的户，不能每来一张账单就通知一次}
  recent_days: {label: 多少天以内的事算近期, unit: 天, value: 90, min: 70, max: 365, group: 重点风险,
    help: 申报、停发、新评残疾、灾情这类事，发生以后这么多天内报来都预警,
    source: 自拟：部门按月报送，至少要等两个周期}
rising_params: [yellow_line, orange_line, red_line] # 填反了会提醒
