# 短信的写法。双花括号里的名字由系统填写，不能增加别的名字：
#   level 等级  place 乡镇和村  name 户主姓（其余打星号）  tail 户编号后四位  cause 原因  owner 谁负责
#   deadline 时限  case 预警编号  reply 回复说明  left 还剩（已超）多少时间  until 几月几日前
# 短信连签名不超过70个字（地名长的先省去乡镇，还长就分成两条，共134个字）；不写全名、金额、病名、证件号。
# 改完用 shouwang rules export texts 看每条填上最长的地名、姓名是什么样。
signature: 平川县防返贫
alert: "{{level}}预警:{{place}}{{name}}(户号{{tail}}){{cause}},请{{deadline}}入户。编号{{case}},{{reply}}"
rise: "升为{{level}}:{{place}}{{name}}(户号{{tail}}){{cause}},请{{deadline}}入户。编号{{case}},{{reply}}"
cause: "新情况({{level}}):{{place}}{{name}}(户号{{tail}}){{cause}}。编号{{case}},{{reply}}"
withdrawn: "更正:编号{{case}},{{place}}{{name}}(户号{{tail}})的预警原因已不成立,不必再为此入户。"
corrected: "更正:编号{{case}},{{place}}{{name}}(户号{{tail}})应为{{level}}:{{cause}},请{{until}}办理。"
# 没有按时办理：remind 提醒责任人，escalate 报上一级（什么时候发，见下面的 clocks）
remind: "催办({{level}}):{{place}}{{name}}(户号{{tail}}){{cause}},{{left}}。编号{{case}},{{reply}}"
escalate: "督办:请督促{{owner}},{{place}}{{name}}{{cause}}({{level}}){{left}}。编号{{case}},{{reply}}"
# 村、乡镇的预警：count 是名单上要看的户数
area_alert: "{{level}}预警:{{place}}{{cause}},涉及{{count}}户,请{{deadline}}核实处置。编号{{case}},{{reply}}"
area_rise: "升为{{level}}:{{place}}{{cause}},涉及{{count}}户,请{{deadline}}核实处置。编号{{case}},{{reply}}"
area_cause: "新情况({{level}}):{{place}}{{cause}},涉及{{count}}户。编号{{case}},{{reply}}"
area_withdrawn: "更正:编号{{case}},{{place}}的预警原因已不成立,不必再为此核实。"
area_corrected: "更正:编号{{case}},{{place}}应为{{level}}:{{cause}},请{{until}}办理。"
area_remind: "催办({{level}}):{{place}}{{cause}},涉及{{count}}户,{{left}}。编号{{case}},{{reply}}"
area_escalate: "督办:请督促{{owner}},{{place}}{{cause}}({{level}}){{left}}。编号{{case}},{{reply}}"
# 抄送（不必回复）；换人或请假后转给新的人办，一件时写户，几件时只写编号（count 几件，cases 编号）
copy: "抄送({{level}}):{{place}}{{name}}(户号{{tail}}){{cause}},已请责任人{{deadline}}核实。编号{{case}}"
area_copy: "抄送({{level}}):{{place}}{{cause}},涉及{{count}}户,已请责任人{{deadline}}核实。编号{{case}}"
handover: "转您负责({{level}}):{{place}}{{name}}(户号{{tail}}){{cause}},{{until}}办理。编号{{case}},{{reply}}"
area_handover: "转您负责({{level}}):{{place}}{{cause}},涉及{{count}}户,{{until}}办理。编号{{case}},{{reply}}"
handover_many: "{{count}}件在办预警转由您负责,最急的{{until}}办:{{cases}}。请核实,回编号加数字"
# 发给县里：count 几户没有帮扶责任人，cases 几件在办预警谁都不负责
owners_missing: "责任人缺位:{{count}}户没有帮扶责任人,{{cases}}件在办预警无人负责,请尽快明确。"
# 每周一早上发给县里：count 几个手机号连续送不到，names 是谁的（前三个）
phones_bad: "号码失效:{{count}}个手机号连续送不到({{names}}),请核对更正。"
# 同村同因的几户合成一条；早间汇总（cases 编号）；预警激增（rule 规则，count 几户，usual 平常几户，number 激增号）
many: "{{level}}预警{{count}}户:{{place}}{{cause}},请{{deadline}}入户:{{cases}}。回编号加数字"
digest: "待办汇总{{count}}件,最急的{{until}}办:{{cases}}。请核实,回编号加数字"
storm_alert: "预警激增:{{rule}}今日{{count}}户,平常{{usual}}户,已暂扣未发。请核对后放行或作废,激增号{{number}}"
# 部门的数据：一个部门不对（feed 部门，trouble 怎么不对），几个部门同时不对（count 几个，feed 前三个）
feed_alert: "数据报警:{{feed}}{{trouble}}。请联系核实,恢复后自动解除。"
feeds_alert: "数据报警:{{count}}个部门数据异常:{{feed}}。请登录查看,恢复后自动解除。"
# 个案轮到下一个人办：state 现在的状态（cases.yaml） until 几月几日前
ask: "编号{{case}}{{place}}{{name}}(户号{{tail}}){{cause}}:{{state}},请{{until}}办理。{{reply}}"
area_ask: "编号{{case}}{{place}}{{cause}}:{{state}},请{{until}}办理。{{reply}}"
# 回执：答了就告诉他记下了、下一步和时限；夜里答的早上一起告诉。confirmations 写 all 都回执，answers 只说“收到”的不回执，none 都不回执
# help 要帮扶，measure 最对路的措施、how 怎么办（cases.yaml），other 下一步是别人的（who），end 不属实、办结了，over 别的办结，many 一次答了几件
confirmations: all
confirmation: "已记:编号{{case}}{{place}}{{name}}{{state}}。请{{until}}办理,{{reply}}"
confirmation_help: "已记{{case}}{{name}}需帮扶,{{until}}回5加措施。{{measure}}:{{how}}"
confirmation_other: "已记:编号{{case}}{{place}}{{name}}{{state}},接下来由{{who}}办理。"
confirmation_end: "已记:编号{{case}}{{place}}{{name}}{{outcome}},已办结。答错了,明天之内再答一次就改。"
confirmation_over: "已记:编号{{case}}{{place}}{{name}}{{outcome}},已办结。"
confirmation_many: "已记{{count}}件:{{cases}}。问哪件,回它的编号"
# 回复还不够：refused 不受理和原因，why 不属实要原因（reasons 即 cases.yaml 的清单），words 要写几个字
refused: "编号{{case}}未受理:{{why}}。"
why: "编号{{case}}{{place}}{{name}}不属实的原因请回{{reasons}},或回3加几个字。"
words: "编号{{case}}{{place}}{{name}}{{cause}}请写明再回一次:{{case}} {{digit}} 后面写几个字。"
# offer 拿不准时问一次（answer 最像的意思），who 只回编号、问是哪家时告诉他，passed_on 第二次还看不懂
offer: "您是说编号{{case}}{{place}}{{name}}({{cause}}){{answer}}"
who: "{{case}}:{{place}}{{name}}(户号{{tail}}){{cause}},{{until}}。{{reply}}"
area_who: "{{case}}:{{place}}{{cause}},涉及{{count}}户,{{until}}。{{reply}}"
passed_on: "抱歉,还是没有看懂,您的话已转给县里的工作人员。"
clarify: "抱歉,没有看懂。编号{{case}}{{place}}{{name}}{{cause}}:{{reply}}"
clarify_many: "您有{{count}}件在办,请回编号加数字,如{{case}} 1。在办的:{{cases}}"
nothing_open: "您名下现在没有待核的预警,或编号有误。"
reply: 回1需帮 2已帮 3不实 4未遇
# 时限：text 是短信里的话；days 按工作日数（当天不算，节假日照 calendar.yaml），hours 按小时数，work_hours 按工作小时数。
# 规则可以写自己的 deadline，比这里早就按它。
# 从消息到达那天算起，不从事情发生那天算；只写一句话（yellow: 尽快）也行，那就没有“应于”日期。
deadline:
  yellow: {days: 10, text: 10个工作日内}
  orange: {days: 5, text: 5个工作日内}
  red: {hours: 24, text: 24小时内}
# 催办：时限过了百分之几（at，100就是到期）还没有人答复，就做什么（do）；有人答复就停。
#   remind 再提醒责任人；escalate 报上一级工作队队长（村、乡镇、县，一级一级往上），责任人不变
#   nobody 那一级没有人：next 再往上找（不写就是 next），hold 停在那里，等下一次
#   every  最后一行可以写：以后每过百分之几再来一次，直到有人答复
# 按工作日的时限按工作时间走（calendar.yaml 的 hours）：夜里、周末、节假日不算，也不催；按小时的时限日夜都走。
# all 是各等级通用的，某个等级要另定就用它的名字另写一份。
clocks:
  all:
    - {at: 50, do: remind}
    - {at: 100, do: remind}
    - {at: 100, do: escalate}
    - {at: 150, do: remind}
    - {at: 150, do: escalate}
    - {at: 200, do: escalate, every: 100}

# ---- 少打扰 ----
# 一条也不丢：该说而没有马上说的，或推迟、或并入汇总、或等人放行，个案的经过里写明原因和到什么时候。
# 免打扰：这段时间不给个人发短信，推迟到结束时；最高级（红色）随时发。levels: [yellow] 可改成只推迟黄色；
# counties: 里可给个别县另定：- {area: 平川县, from: "22:00", until: "06:30"}
quiet: {from: "21:00", until: "07:00"}
# 一个人一天、一个月最多收几条预警，多出来的并成第二天早上一条汇总（按等级、时限排，写编号）；红色不受限
budget: {day: 5, month: 30, digest: "08:00"}
# 同一个村、同一个原因的新个案，这么多分钟之内合成一条；first: now 头一个马上发，waits 头一个也等；红色不等
group: {minutes: 30, first: now}
# 预警激增：一条规则一天的预警超过平常（近 days 天里有预警的日子，十天有九天不超过的数）的 factor 倍，又超过 least 户，
# 就先扣住不发，只告诉县里一次，等人放行或作废（shouwang storm）。全县合计按 least 的五倍算。
# 灾情报到村里的不扣；不是改数字、改规则引起，又有 local 这么大一份集中在一个村、一个镇的，也不扣
storm: {factor: 10, least: 30, days: 28, local: 0.8}
# 静默（shouwang silence）：一次最多静默多大一份农户，最长多少天
silence: {share: 0.1, longest: 90d}
# 改规则：生效前先试算。新增预警和升级的户、新开的个案、新列的任务，有一样超过这里的数，就先不生效，旧规则照用，
# 等人放行（shouwang rules reload --release）。按正在用的规则里写的数；不写的不限
activation: {households: 300, cases: 300, tasks: 1000}
