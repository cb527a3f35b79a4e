# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 应急局的受灾户台账，一户一行，只读损失金额。内容相同的行，再来一次不重复计。
# 没有找到公开的样表：所有表头和说法都是假定的。
feed: 应急局
event: disaster.loss
subject: {idno: [户主身份证号, 户主身份证号码, 身份证号, 身份证号码, 证件号码, 公民身份号码]}
time: [受灾日期, 灾害发生时间]
fields:
  kind: # 不认识的灾种照收，报告里写明是哪几行
    header: [灾种, 灾害种类]
    words: {"*洪*": flood, "*涝*": flood, "暴雨*": flood, "*旱*": drought, "*台风*": typhoon, "*雹*": hail, "*冻*": frost, "*雪*": snow,
            "沙尘*": dust, "地震*": quake, "*滑坡*": slide, "*泥石流*": slide, "*崩塌*": slide, 风暴潮: sea, "森林*火*": wildfire,
            "草原*火*": wildfire, "*火*": fire, "*虫*": pest, 风灾: wind, "其他*": other}
  loss: # 表里写了单位的，按表里的；“不定”是没写就问
    - {header: 直接经济损失, unit: 不定}
    - {header: 因灾损失金额, unit: 元}
watch: [倒塌, 垮塌, 坍塌] # 没读的列（包括备注）里有这些词的行照收，另外列出来请人核对
watch_unless: ["*未倒塌*", "*无倒塌*", "*没有倒塌*", "*倒塌*险*", "*倒塌隐患*", "*棚*塌*", "*圈*塌*", "*围墙*塌*"]
ignore: [序号, 乡镇, 村, 户主姓名, 家庭人口, 家庭类型, 联系电话, 备注]
