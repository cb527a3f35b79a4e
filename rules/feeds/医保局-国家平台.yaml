# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 国家医保信息平台的结算信息表（SETL_D），表头是中文名或字段名都行，医疗类别是代码或名称都行。
# 退费时，原来那一行不变，另有一行写着“原结算ID”，所以不看“退费结算标志”。
#
# 表头都有出处：中文名见 jsdcdzkj/ybpt；字段名和“个人支付金额 = 个人账户支出 + 现金支付金额”见 GitHub 上公开的 nhsa.setl_d 建表语句。
# 医疗类别代码出自公开的医院信息系统源码（OpenHIS 的 EncounterYbClass），没有同国家的代码表核对过；各省自己加的代码可以问医保局后添上。
# 假定的：每个代码算住院、门诊还是慢特病；14 开头的都是慢特病，21 开头的都是住院；有效标志 0 是无效。
feed: 医保局
event: medical.bill
subject: {idno: [证件号码, CERTNO]}
time: [结算时间, SETL_TIME]
key: [[结算ID, SETL_ID]]
reverses: [原结算ID, INIT_SETL_ID]
refunds: true # 没写原结算ID的负数行，撤回金额正好相反的那一笔
cancelled: [{header: [有效标志, VALI_FLAG], is: ["0", "0.0", "N", "false", f, 否, 无效, 作废], others: ["1", "1.0", "Y", "true", t, 是, 有效]}]
fields:
  kind: # 对不上的代码当作类别不详，费用照算，报告里写明是哪几行
    header: [医疗类别, MED_TYPE]
    words: {"11": outpatient, "12": outpatient, "13": outpatient, "41": outpatient, "51": outpatient, "14*": chronic,
            "21*": inpatient, "22": inpatient, "23": inpatient, "24": inpatient, "25": inpatient, "26": inpatient, "28": inpatient, "52": inpatient,
            "*住院*": inpatient, "日间*": inpatient, "*慢*": chronic, "*特*病*": chronic, "双通道*": chronic, 门诊单病种: chronic,
            "*门诊*": outpatient, 急诊: outpatient, "*购药": outpatient}
  total: {header: [医疗费总额, MEDFEE_SUMAMT], unit: 元}
  self_paid: # 第一种算得出来的算数
    - {header: [个人支付金额, PSN_PAY], unit: 元}
    - {header: [个人负担总金额, PSN_PART_AMT], unit: 元}
    - {header: [医疗费总额, MEDFEE_SUMAMT], subtract: [[基金支付总额, FUND_PAY_SUMAMT]], unit: 元}
    - {header: [现金支付金额, 个人现金支出, CASH_PAYAMT], add: [[个人账户支出, ACCT_PAY]], unit: 元}
  fund: {header: [统筹基金支出, 基本医疗保险统筹基金支出, HIFP_PAY], unit: 元}
  serious: {header: [大病补充医疗保险基金支出, 居民大病保险资金支出, HIFMI_PAY], unit: 元}
  relief: {header: [医疗救助基金支出, MAF_PAY], unit: 元}
  insured: {value: true}
ignore: ["*"] # 其余各列都不用
