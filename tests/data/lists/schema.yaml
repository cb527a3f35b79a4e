# 两个部门：医保局按月报“年初至今累计”，另有逐笔单子；民政局每月报一份全量名单
schema: 1
timezone: Asia/Shanghai
household: {name: {type: string, optional: true, label: 户主姓名}}
enums: {aid_kind: {dibao: 低保, care: 护理补贴}}
events:
  medical.year: {label: 年初至今自付, feed: 医保局, replaces: year, fields: {person: {type: person}, self_paid: {type: money, label: 自付费用}}}
  medical.bill: {label: 医疗费结算, feed: 医保局, fields: {person: {type: person}, self_paid: {type: money, label: 自付费用}}}
  aid.list: {label: 在享待遇, feed: 民政局, replaces: all, key: [kind], fields: {kind: {type: enum(aid_kind), label: 待遇}, amount: {type: money, label: 每月金额}}}
feeds:
  医保局: {period: 35d, batch: true}
  民政局: {period: 35d, batch: true, mode: cumulative, missing: 0.1, rows: {min: 1}}
