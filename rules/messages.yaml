# yaml-language-server: $schema=/usr/share/shouwang/schema/messages.json
# 短信的写法。双花括号里的名字由系统填写，不能增加别的名字：
#   level 等级  place 乡镇和村  name 组和户主姓名  tail 户编号后四位  cause 原因  owner 谁负责
#   deadline 时限  case 预警编号  reply 回复说明  left 还剩（已超）多少时间  until 几月几日前
# 短信连签名不超过70个字（地名长的先省去乡镇，还长就分成两条，共134个字）；不写金额、病名、证件号。
# 同组同名的，name 后面自动加上他家另一个人的姓名或户号。问信息员时，cause 一律写成“遇到难处”，免得透露谁家有病人。
# 改完用 shouwang rules export texts 看每条填上最长的地名、姓名是什么样。
signature: 平川县防返贫
# 页面、表格、月报和短信里的称谓：防止返贫致贫对象（2026年中央一号文件，《医疗保障法》第十一条），或原来的 监测对象。各文件里照旧写“监测对象”，显示时替换
term: 防止返贫致贫对象
# 不想在短信里写全名的县，改成 masked（只写姓），同时必须写 link，收信人点开登录才知道是哪一户。link 会加在每条短信后面
names_in_sms: full
# link: https://sw.example.gov.cn/my
# 第一次给一个手机号发短信，先发这一条
introduction: "这是县里的防返贫监测短信,今后会请您了解、核实困难户的情况,直接回复即可。不收费,不会索要钱款和密码。"
alert: "{{level}}预警:{{place}}{{name}}{{cause}},请{{deadline}}入户。编号{{case}},{{reply}}"
rise: "升为{{level}}:{{place}}{{name}}{{cause}},请{{deadline}}入户。编号{{case}},{{reply}}"
cause: "新情况({{level}}):{{place}}{{name}}{{cause}}。编号{{case}},{{reply}}"
withdrawn: "更正:编号{{case}},{{place}}{{name}}的预警原因已不成立,不必再为此入户。"
corrected: "更正:编号{{case}},{{place}}{{name}}应为{{level}}:{{cause}},请{{until}}办理。"
# 先问：question 问一户，questions 问几户，area_question 问全村（question 是规则里写的），names 名字对不上时再问，
# confirmation_asked 回执，visit 问过以后请人入户（count 几个人说扛不住），over 还没有人去就过去了
# questions：答话里没有提到的户不记票；回“都3”是说这一条里的户都扛得住
question: "{{place}}{{name}}近来{{cause}},家里扛得住吗?回1扛不住,3扛得住,0说不准。编号{{case}}"
questions: "{{place}}哪户扛不住?{{cases}}。回编号加1扛不住,3扛得住,都扛得住回都3"
area_question: "{{place}}{{cause}}。{{question}}请回户主姓名,没有回3。编号{{case}}"
# 橙色、红色的村不等表决：area_alert_question 当时就发给工作队（32 是“无风险：家里能应付”，见 cases.yaml）
area_alert_question: "{{level}}预警:{{place}}{{cause}},请{{deadline}}核实。{{question}}回户主姓名,没有回32。编号{{case}}"
# 黄色的户，第二天早上告诉没有被问到的责任人和工作队；被问到的，问题里就写着原因
advisory: "{{level}}预警:{{place}}{{cases}}。正在问村里,要入户另行通知;已去过的回编号加1需帮2已帮"
names: "已记{{count}}户。有的名字重名或没查到,请回他家另一个人的姓名,或户号加后四位。编号{{case}}"
confirmation_asked: "已记:{{cases}}。错了回编号加数字"
visit: "{{level}}预警:{{place}}{{name}}{{cause}},{{count}}人说扛不住,{{deadline}}入户。编号{{case}},回1需帮2已帮3无风险4未遇"
over: "{{place}}{{name}}的困难已过去,不用再管。编号{{case}}"
area_over: "{{place}}{{cause}}已过去,不用再管。编号{{case}}"
# 没有按时办理：remind 提醒责任人，escalate 报上一级（什么时候发，见下面的 clocks）
remind: "催办({{level}}):{{place}}{{name}}{{cause}},{{left}}。编号{{case}},{{reply}}"
escalate: "督办:请督促{{owner}},{{place}}{{name}}{{cause}}({{level}}){{left}}。编号{{case}},{{reply}}"
# 一个人的几件催办合成一条（见下面的 group）
reminders: "催办{{count}}件,最急的{{left}}:{{cases}}。回编号加数字"
# 乡镇、县的人一天只收一条督办，红色也在里面（时刻同 budget 的 digest）。不止一件的这样写：levels 各级几件，cases 最急的几件
overdue: "督办汇总:{{count}}件超时未办({{levels}})。最急:{{cases}}。请督促办理"
# 村、乡镇的预警：count 是名单上要看的户数
area_alert: "{{level}}预警:{{place}}{{cause}},涉及{{count}}户,请{{deadline}}核实处置。编号{{case}},{{reply}}"
area_rise: "升为{{level}}:{{place}}{{cause}},涉及{{count}}户,请{{deadline}}核实处置。编号{{case}},{{reply}}"
area_cause: "新情况({{level}}):{{place}}{{cause}},涉及{{count}}户。编号{{case}},{{reply}}"
area_withdrawn: "更正:编号{{case}},{{place}}的预警原因已不成立,不必再为此核实。"
area_corrected: "更正:编号{{case}},{{place}}应为{{level}}:{{cause}},请{{until}}办理。"
area_remind: "催办({{level}}):{{place}}{{cause}},涉及{{count}}户,{{left}}。编号{{case}},{{reply}}"
area_escalate: "督办:请督促{{owner}},{{place}}{{cause}}({{level}}){{left}}。编号{{case}},{{reply}}"
# 抄送（不必回复）；换人或请假后转给新的人办，一件时写户，几件时只写编号（count 几件，cases 编号）
copy: "抄送({{level}}):{{place}}{{name}}{{cause}},已请责任人{{deadline}}核实。编号{{case}}"
area_copy: "抄送({{level}}):{{place}}{{cause}},涉及{{count}}户,已请责任人{{deadline}}核实。编号{{case}}"
handover: "转您负责({{level}}):{{place}}{{name}}{{cause}},{{until}}办理。编号{{case}},{{reply}}"
area_handover: "转您负责({{level}}):{{place}}{{cause}},涉及{{count}}户,{{until}}办理。编号{{case}},{{reply}}"
handover_many: "{{count}}件在办预警转由您负责,最急的{{until}}办:{{cases}}。请核实,回编号加数字"
# 发给县里：count 几户没有帮扶责任人，cases 几件在办预警谁都不负责
owners_missing: "责任人缺位:{{count}}户没有帮扶责任人,{{cases}}件在办预警无人负责,请尽快明确。"
phone_replaced: "{{who}}登记的手机号已改为尾号{{tail}}的号码。如果不是本人要求的,请马上联系县专班。"
# 别人替他登记了请假、把他的橙色或红色个案转走了、替他答复了，告诉本人：who 是谁做的
leave_entered: "{{who}}为您登记了请假,到{{until}}为止,其间的事由别人办。如有不对,请马上联系县专班。"
case_taken: "编号{{case}}{{place}}的{{level}}预警,经{{who}}改动,不再由您负责。如有不对请联系县专班。"
check_answer: "编号{{case}}{{place}}的{{level}}预警,{{who}}答复“{{answer}}”,请核实。回编号加1需帮2已帮"
# 发给县专干：fault 系统哪里出了毛病（part）、怎么了（trouble），恢复备份以后也发给全体人员；
# alive 每周报平安（people.yaml 的 alive_day），count 是在办几件
fault: "防返贫预警系统异常：{{part}}，{{trouble}}。请联系管理员处理"
alive: "防返贫预警每周报平安：{{trouble}}，在办{{count}}件。哪一周收不到，请联系管理员。无需回复"
# 发到群里的：news 是预警、升级、催办等；只能用 level place cause count until case，写不进姓名和户号。链接由网关加在后面
team: "{{news}}({{level}}):{{place}}{{cause}},涉及{{count}}户,请{{until}}办理。编号{{case}}"
team_over: "{{place}}编号{{case}}的预警已解除,不用再管。"
# 同村同因的几户合成一条；短信多的日子，几件合成一条（cases 编号）；预警激增（rule 规则，count 还扣着几户，usual 平常几户，number 激增号）
many: "{{level}}预警{{count}}户:{{place}}{{cause}},请{{deadline}}入户:{{cases}}。回编号加数字"
digest: "待办汇总{{count}}件,最急的{{until}}办:{{cases}}。请核实,回编号加数字"
storm_alert: "预警激增:{{rule}}还有{{count}}户暂扣未发。请核对后放行或作废,激增号{{number}}"
# 每周一条（见下面的 week）：count 一共几户，cases 最急的几户
weekly: "本周{{count}}户要看:{{cases}}。有编号的回编号加数字"
# 个案办结或解除了，告诉收到过预警的每个人（办结的人自己除外）：每天早上并成一条；红色的和正要入户的人当时就告诉，夜里不发
ended: "预警了结{{count}}件,{{cases}}。有异议请找乡镇。"
# 气象局的预警信号灾种不明（夜里也发），或者更新、解除对不上原来的预警
warning_review: "预警信号待核对:{{feed}}{{trouble}}。请登录,在部门一页处理。"
# 个案轮到下一个人办：state 现在的状态（cases.yaml） until 几月几日前
ask: "编号{{case}}{{place}}{{name}}{{cause}}:{{state}},请{{until}}办理。{{reply}}"
area_ask: "编号{{case}}{{place}}{{cause}}:{{state}},请{{until}}办理。{{reply}}"
# 回执：答了就告诉他记下了、下一步和时限；夜里答的早上一起告诉。confirmations 写 all 都回执，answers 只说“收到”的不回执，none 都不回执
# help 要帮扶，measure 最对路的措施、how 怎么办（cases.yaml），other 下一步是别人的（who），end 无风险、办结了，over 别的办结，many 一次答了几件
confirmations: all
confirmation: "已记:编号{{case}}{{place}}{{name}}{{state}}。请{{until}}办理,{{reply}}"
confirmation_help: "已记{{case}}{{name}}需帮扶,{{until}}回5加措施。{{measure}}:{{how}}"
confirmation_other: "已记:编号{{case}}{{place}}{{name}}{{state}},接下来由{{who}}办理。"
confirmation_end: "已记:编号{{case}}{{place}}{{name}}{{outcome}},已办结。信息有误回31,明天之内可改答"
confirmation_over: "已记:编号{{case}}{{place}}{{name}}{{outcome}},已办结。"
confirmation_many: "已记{{count}}件:{{cases}}。问哪件,回它的编号"
# 回复还不够：refused 不受理和原因，words 要写几个字
refused: "编号{{case}}未受理:{{why}}。"
words: "编号{{case}}{{place}}{{name}}{{cause}}请写明再回一次:{{case}} {{digit}} 后面写几个字。"
# who 只回编号、问是哪家时告诉他，passed_on 第二次还看不懂
who: "{{case}}:{{place}}{{name}}{{cause}},{{until}}。{{reply}}"
area_who: "{{case}}:{{place}}{{cause}},涉及{{count}}户,{{until}}。{{reply}}"
passed_on: "抱歉,还是没有看懂,您的话已转给县里的工作人员。"
# 回复说的是（或可能是）别的户：set_aside 转给县里，listed 同上但名下没有在办的，namesakes 重名，
# lead_offer 请他确认（必须写请回“上报”），lead_done 已记成线索，list_full 县里的单子满了
set_aside: "拿不准说的是哪户,没有记入预警,已转给县里。答在办的请回编号加数字:{{cases}}"
listed: "您反映的情况已转给县里的工作人员,还没有记入预警。"
namesakes: "有{{count}}户同名,已转给县里。要上报请回“户号”加后四位。答在办的请回编号加数字"
lead_offer: "要上报{{place}}{{name}}有困难吗?是请回“上报”。答在办的请回编号加数字"
lead_done: "已记为干部排查线索:{{place}}{{name}},编号{{case}}。"
list_full: "抱歉,县里待看的短信已满,这条没有记下,请打电话反映。答在办的请回编号加数字"
clarify: "没有看懂。编号{{case}}{{place}}{{name}}{{cause}}:{{reply}}。请带上编号"
clarify_many: "您有{{count}}件在办,请回编号加数字,如{{case}} 1。在办的:{{cases}}"
nothing_open: "您名下现在没有待核的预警,或编号有误。"
# 农户申报（application 申报号）：receipt 填了验证码以后的回执；result 结果（outcome）和原因（cause），只发给入户时确认是这户的手机；
# handled 发给别的手机；closed 直接办结时发给这户的责任人；help_received 答复陌生号码的求助
application_receipt: "您的申报已收到,申报号{{application}}。乡镇受理后干部会上门了解。不收费,不会索要钱款和密码。"
application_result: "您家的{{application}}号申报:{{outcome}},原因:{{cause}}。有异议请找乡镇政府,或回复“异议”加村名、姓名。"
application_handled: "{{application}}号申报已办理。详情请申报户本人向村干部或乡镇政府了解。"
application_closed: "{{place}}户号{{tail}}的{{application}}号申报已直接办结。请当面告知这户,确有困难的请上报。"
help_received: "来信已收到,工作人员会给这个号码回电话。没写村名、姓名的请补发一条。有生命危险先打120或110。"
# 县里审定纳入监测、消除风险（outcome），第二天上午发给入户时确认过的手机；who 是责任人。不写姓名和原因
family_result: "经县里审定,您家{{outcome}}。有困难请找{{who}}或村干部。有异议请找乡镇政府,或回复“异议”加村名、姓名。"
# 没有网络时记的走访，送到时已经记不上了：告诉这户现在的责任人（who 走访人）
visit_forwarded: "{{who}}走访{{place}}{{name}}家的记录送晚了,转给您核实。请在“我的户”里点开这户看。"
# 紧急情况（规则里的 emergency）发不出预警，比如查无此人：不分昼夜发给乡镇和县专干，一分钟里再来的合成一条
emergency: "紧急:{{place}},新报{{cause}}{{count}}件,预警没能发出。请马上派人核实,详见工作台“我的待办”。"
# 待办事项（news 类别，number 序号）：每个工作日上午最多提醒一次，不理会的越隔越久；被退回、过期的告诉提出人
reviews_waiting: "有{{count}}件事等您办理,请先看“{{news}}”。登录工作台,在“我的待办”里办。"
upload_lost: "您上传的{{number}}号表格没有导完。请重新上传,不会重复计算。"
review_declined: "您提交的{{number}}号“{{news}}”被退回,没有生效。"
review_expired: "您提交的{{number}}号“{{news}}”到期没有人批准,没有生效。仍需办理的请重新提交。"
reply: 回1需帮 2已帮 3无风险 4未遇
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
# 按工作日的时限按工作时间走（calendar.yaml 的 hours）：夜里、周末、节假日不算，也不催；按小时的时限日夜都走（催办怎么合并见 group）。
# 时限超过45天的，到期以前的百分比只算最后45天：还剩三个月，不用催。时限超过180天的，到期以后的百分比按180天算。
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
# 少发靠合并，不靠扣下。能让预警晚到的只有四样：免打扰、等几分钟合成一条、静默、激增排队；个案里写明原因和到什么时候。

# 免打扰：这段时间不给个人发短信，推迟到结束时；最高级（红色）随时发。levels: [yellow] 可改成只推迟黄色；
# counties: 里可给个别县另定：- {area: 平川县, from: "22:00", until: "06:30"}
# groups 是工作群的免打扰，红色照样随时发；不写，群里夜里也发
quiet: {from: "21:00", until: "07:00", groups: {from: "22:00", until: "07:00"}}
# day：一个人当天收到这么多条以后，再来的等 group 的 minutes 分钟，合成一条（按等级、时限排）；红色不等。
# digest：早上几点发黄色的户、问信息员；bundle：这样的短信一条最多写几户，写不下就多发一条
budget: {day: 5, digest: "08:00", bundle: 8}

# 每周短信：有事要办的人每周收一条，没有事的不发。day 星期几（放假顺延到本周下一个工作日），比 digest 早10分钟；
# families 最多写几户的姓名（收入排队的户写得下就都写）。不占上面的条数。不写这一行就不发。它不代替催办
# 每月头一个整周有事就发；其余各周，本人的个案一周内到期、有集中排查或有要走访的户才发。
week: {day: 1, families: 3}
# 同一个村、同一个原因的新个案，这么多分钟之内合成一条；first: now 头一个马上发，waits 头一个也等；红色不等
# reminder_hours：一个人的催办（红色也一样）合成一条，两条之间至少隔这么多小时，夜里只催紧急的；写 0 就逐件催
group: {minutes: 30, first: now, reminder_hours: 6}
# 预警激增：一条规则一天的预警超过平常（近 days 天里有预警的日子，十天有九天不超过的数）的 factor 倍，又超过 least 户，
# 还超过近40天最多那天的 peak_factor 倍（每月一次的表不算激增），就先扣住，告诉县里，请人放行或作废（shouwang storm）。
# 红色从不扣住。全县合计按 least 的五倍算，只扣黄色和改规则引起的。紧急的（规则里的 emergency：倒房、失火、转移）不扣也不算。
# 灾情报到村里的不扣；不是改数字、改规则引起，又有 local 这么大一份集中在一个村、一个镇的，也不扣
storm: {factor: 10, least: 30, days: 28, local: 0.8, peak_factor: 2}
# 入户名额：一个乡镇一期能入户几户（per_township）；period 写 day（每天）或 week（每周，一天算五分之一）。
# 没有人处理的激增和启用前的预警，每天早上按这个数发一批，急的在前；收入排队也按它安排。平常的预警不受它限制。
visit_budget: {per_township: 10, period: day}
# 农户申报（网页 /apply）：不写这一行就不开通。全县一天最多发 codes_per_day 条验证码（每条至多再跟一条回执）、
# answers_per_day 条求助的答复；用完了照样收下，只是不发短信。一个网络地址一天能报 per_network 次。
applications: {codes_per_day: 100, answers_per_day: 100, per_network: 30}
# 待办事项先提醒最近一级能办的人；每过这么多个工作日还没有办，就同时提醒再上一级
review_escalation_days: 3
# 静默（shouwang silence）：一次最多静默多大一份农户，最长多少天
silence: {share: 0.1, longest: 90d}
# 改规则：生效前先测算。新增预警和升级的户、新开的个案、新列的任务，有一样超过这里的数，就先不生效，旧规则照用，
# 等人放行（shouwang rules reload --release）。按正在用的规则里写的数；不写的不限
activation: {households: 300, cases: 300, tasks: 1000}
