# Townships and villages whose parameters differ from those of the county.
# yaml-language-server: $schema=/usr/share/shouwang/schema/areas.json
# 乡镇、村的差别化参数。写明起止日期和依据，到期自动失效，恢复全县的数字。
#
#   - area: 青山镇            地区名称或12位编码
#     from: 2026-01-01        第一天
#     until: 2026-12-31       最后一天
#     set: {hail_land: 1}     只写与全县不同的参数
#     reason: 为什么不同
#     by: 哪次会议或哪份文件定的
overrides: []
