# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 应急局的因灾倒塌、损坏住房户台账，一户一行。内容相同的行，再来一次不重复计。
# 没有找到公开的样表：所有表头和说法都是假定的。
feed: 应急局
event: house.lost
subject: {idno: [户主身份证号, 户主身份证号码, 身份证号, 身份证号码, 证件号码]}
who: {name: [户主姓名, 户主, 姓名], area: [行政村, 村, 村(社区), 村编码]} # 号码一时找不到的户也收下，请县里认定
time: [受灾日期, 受灾时间, 灾害发生时间, 发生日期, 倒损时间]
blank: ["0", "0.0", "0.00", 0间, 否, 没有]
fields:
  cause: # 不认识的灾种照收，报告里写明是哪几行
    header: [灾种, 灾害种类, 损毁原因, 倒损原因]
    words: {"*洪*": flood, "*涝*": flood, "暴雨*": flood, "*旱*": drought, "*台风*": typhoon, "*雹*": hail, "*冻*": frost, "*雪*": snow,
            "沙尘*": dust, "地震*": quake, "*滑坡*": slide, "*泥石流*": slide, "*崩塌*": slide, 风暴潮: sea, "森林*火*": wildfire,
            "草原*火*": wildfire, "*虫*": pest, 风灾: wind, "其他*": other}
  damage: # 没写程度的看间数，取最重的一种
    - header: [损毁程度, 倒损程度, 受损程度, 倒损类型, 倒损情况]
      words: {"倒塌*": collapsed, "垮塌*": collapsed, "坍塌*": collapsed, "全*塌": collapsed, "完全*塌": collapsed, "整体*塌": collapsed,
              部分倒塌: collapsed, 局部倒塌: collapsed, 房屋倒塌: collapsed, 住房倒塌: collapsed, 已倒塌: collapsed,
              全倒: collapsed, 全毁: collapsed, 冲毁: collapsed, 烧毁: collapsed,
              "严重*": severe, 严损: severe, "一般*": slight, "轻微*": slight}
    - {header: [倒塌房屋间数, 倒塌住房间数, 倒塌间数], words: {"*": collapsed}}
    - {header: [严重损坏房屋间数, 严重损坏住房间数, 严重损坏间数], words: {"*": severe}}
    - {header: [一般损坏房屋间数, 一般损坏住房间数, 一般损坏间数], words: {"*": slight}}
ignore: [序号, 乡镇, 家庭人口, 家庭类型, 房屋结构, 联系电话, 备注]
