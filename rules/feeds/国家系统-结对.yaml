# yaml-language-server: $schema=/usr/share/shouwang/schema/feed.json
# 国家系统导出的“帮扶责任人结对查询”：一行是一位干部帮扶一户，已经结束的也在里面。先导入农户名册，再导入这张表。
# 表头出自一个处理这种导出文件的公开程序，不是官方文档。
feed: 农业农村局
event: registry.cadre
months: true
blank: [至今, 长期]
needs: [帮扶开始时间, [户主证件号码, 户主个人编号]]
staff:
  name: 姓名
  phone: 联系人电话
  head_idno: 户主证件号码
  head_number: 户主个人编号 # 证件号码对不上，就按它找
  from: 帮扶开始时间
  until: 帮扶结束时间
ignore: [序号, 市, 县, 乡, 村, 单位名称, 隶属关系, 性别, 户主姓名, 帮扶责任人编号, 帮扶单位编号, 政治面貌]
