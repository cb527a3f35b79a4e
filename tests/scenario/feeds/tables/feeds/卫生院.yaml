# A clinic's list of bills, which names both the household and the person.
feed: 医保局
event: medical.bill
files: ["卫生院*.csv"]
subject: {household: 户编号}
time: 结算日期
key: [结算单号]
fields:
  person: {header: 人员编号}
  self_paid: {header: 个人负担, unit: 元}
