# The holidays and extra working days by which deadlines are counted.
# yaml-language-server: $schema=/usr/share/shouwang/schema/calendar.json
# 法定节假日和调休上班日：按工作日算的时限（messages.yaml 的 deadline）都照这张表数。
#
# 每年国务院办公厅的放假通知一出（一般在十一月），照着在 local.yaml 里加一年，
# 运行 shouwang rules check，再 shouwang rules reload。
#   notice    通知文号
#   holidays  放假：name 名称，from、to 第一天和最后一天（含连着的周末）；只放一天的不写 to
#   workdays  调休上班的周六、周日
# 没有写的年份是暂定的：按法定节假日算，逢周六、周日的往后补一天，不调休；rules check、status 和网页上都会注明。
# hours 工作日的上班时间：催办按工作时间算（messages.yaml 的 clocks），下班以后、周末和节假日不走；
# 不写就是 08:30 至 17:30。
hours: {from: "08:30", to: "17:30"}
2024:
  notice: 国办发明电〔2023〕7号
  holidays:
    - {name: 元旦, from: 2024-01-01}
    - {name: 春节, from: 2024-02-10, to: 2024-02-17}
    - {name: 清明节, from: 2024-04-04, to: 2024-04-06}
    - {name: 劳动节, from: 2024-05-01, to: 2024-05-05}
    - {name: 端午节, from: 2024-06-10}
    - {name: 中秋节, from: 2024-09-15, to: 2024-09-17}
    - {name: 国庆节, from: 2024-10-01, to: 2024-10-07}
  workdays: [2024-02-04, 2024-02-18, 2024-04-07, 2024-04-28, 2024-05-11, 2024-09-14, 2024-09-29, 2024-10-12]
2025:
  notice: 国办发明电〔2024〕12号
  holidays:
    - {name: 元旦, from: 2025-01-01}
    - {name: 春节, from: 2025-01-28, to: 2025-02-04}
    - {name: 清明节, from: 2025-04-04, to: 2025-04-06}
    - {name: 劳动节, from: 2025-05-01, to: 2025-05-05}
    - {name: 端午节, from: 2025-05-31, to: 2025-06-02}
    - {name: 国庆节和中秋节, from: 2025-10-01, to: 2025-10-08}
  workdays: [2025-01-26, 2025-02-08, 2025-04-27, 2025-09-28, 2025-10-11]
2026:
  notice: 国办发明电〔2025〕7号
  holidays:
    - {name: 元旦, from: 2026-01-01, to: 2026-01-03}
    - {name: 春节, from: 2026-02-15, to: 2026-02-23}
    - {name: 清明节, from: 2026-04-04, to: 2026-04-06}
    - {name: 劳动节, from: 2026-05-01, to: 2026-05-05}
    - {name: 端午节, from: 2026-06-19, to: 2026-06-21}
    - {name: 中秋节, from: 2026-09-25, to: 2026-09-27}
    - {name: 国庆节, from: 2026-10-01, to: 2026-10-07}
  workdays: [2026-01-04, 2026-02-14, 2026-02-28, 2026-05-09, 2026-09-20, 2026-10-10]
2027:
  notice: 国办发明电〔2026〕10号
  holidays:
    - {name: 元旦, from: 2027-01-01, to: 2027-01-03}
    - {name: 春节, from: 2027-02-05, to: 2027-02-13}
    - {name: 清明节, from: 2027-04-03, to: 2027-04-05}
    - {name: 劳动节, from: 2027-05-01, to: 2027-05-05}
    - {name: 端午节, from: 2027-06-09}
    - {name: 中秋节, from: 2027-09-15}
    - {name: 国庆节, from: 2027-10-01, to: 2027-10-07}
  workdays: [2027-01-31, 2027-02-14, 2027-05-08, 2027-09-26, 2027-10-09]
