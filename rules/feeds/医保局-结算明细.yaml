# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 医保局从业务系统导出的结算明细。自付 = 个人现金 + 个人账户 + 账户共济；作废、冲销了的不算。
#
# 表头和医疗类别的说法都有出处：安徽一个县医保局自己的程序（2023 年，GitHub 上的 SettleDataListDownload，未查到仓库名）。
# 假定的：“是否有效”“是否冲销”里写什么；退费行的金额是负数。
feed: 医保局
event: medical.bill
subject: {idno: 证件号码}
time: 结算日期
key: [结算ID]
refunds: true # 金额是负数的行，撤回金额正好相反的那一笔
cancelled: # 这样的行不计入；以前的表里计入过的，撤回
  - {header: 是否有效, is: [否, 无效, 作废, "0", "N"], others: [是, 有效, "1", "Y"]}
  - {header: 是否冲销, is: [是, 已冲销, "1", "Y"], others: [否, 未冲销, "0", "N"]}
fields:
  kind: # 对不上的医疗类别当作不详，费用照算，报告里写明是哪几行
    header: 医疗类别
    words: {"*住院*": inpatient, "日间*": inpatient, "*慢*": chronic, "*特*病*": chronic, "双通道*": chronic, 门诊单病种: chronic,
            "*门诊*": outpatient, 急诊: outpatient, "*购药": outpatient}
  total: {header: 总费用, unit: 元}
  self_paid: # 第一种算得出来的算数
    - {header: 个人现金支付, add: [个人账户支付, 账户共济支付金额], unit: 元}
    - {header: 总费用, subtract: [基金支付总额], unit: 元}
    - {header: 个人现金支付, add: [个人账户支付], unit: 元}
  fund: {header: 统筹基金支出, unit: 元}
  serious: {header: 大病保险支出, unit: 元}
  relief: {header: 医疗救助支出, unit: 元}
  insured: {value: true}
ignore: [序号, 就诊ID, 个人编号, 人员姓名, 人员类别, 定点医药机构名称, 开始日期, 结束日期, 全自费金额, 超限价自费费用, 先行自付金额, 范围内费用,
         起付线, 病种名称, 跨年冲销, 乡镇, 村, 人员属性]
