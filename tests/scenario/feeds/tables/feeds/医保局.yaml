# The insurer's list of bills, with the register's person ids instead of identity numbers.
feed: 医保局
event: medical.bill
files: ["医保局*.csv"]
subject: {person: 人员编号}
time: 结算日期
key: [结算单号]
fields:
  kind: {header: 医疗类别, words: {普通住院: inpatient, 普通门诊: outpatient}}
  total: {header: 医疗总费用, unit: 元}
  self_paid: {header: 个人负担, unit: 元}
  insured: {value: true}
ignore: [序号, 姓名]
