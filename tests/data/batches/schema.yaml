# 十二个部门，各有约定的周期；医保局按月报批次
schema: 1
timezone: Asia/Shanghai
unknown: refuse # 没登记的人和户，当场拒绝，不等登记
household: {name: {type: string, optional: true, label: 户主姓名}}
events:
  medical.bill: {label: 医疗费结算, feed: 医保局, fields: {self_paid: {type: money, label: 自付费用}}}
  aid: {label: 救助名单, feed: 民政局, replaces: all, fields: {amount: {type: money, label: 金额}}}
  work.lost: {label: 失业, feed: 人社局}
  work.hired: {label: 就业, feed: 人社局}
  edu: {label: 缺课, feed: 教育局}
  house: {label: 房屋, feed: 住建局}
  water: {label: 饮水, feed: 水利局}
  loan: {label: 贷款, feed: 银行}
  disabled: {label: 残疾, feed: 残联}
  severe: {label: 大病, feed: 卫健局}
  police: {label: 意外, feed: 公安局}
  farm: {label: 产业, feed: 农业农村局}
  rescue: {label: 灾情, feed: 应急局}
feeds:
  医保局: {period: 35d, batch: true, missing: 0.2}
  民政局: {period: 35d, batch: true, mode: cumulative, rows: {min: 2, max: 8}}
  人社局: {period: 35d}
  教育局: {period: 35d}
  住建局: {period: 35d}
  水利局: {period: 35d}
  银行: {period: 35d}
  残联: {period: 35d}
  卫健局: {period: 35d}
  公安局: {period: 35d}
  农业农村局: {period: 35d}
  应急局: {period: 35d}
