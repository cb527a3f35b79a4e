# The groups by which a survey samples and reports households.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
# 集中排查（shouwang survey）：哪些户算“有老人”“有残疾人”。这样的户抽得多一些，未预警比例也分开算。
# 系统按名字找这两个算式，名字不要改。改了算式，只影响以后开始的排查。
names: {has_elder: 家里有老人, has_disabled: 家里有残疾人}

macros:
  has_elder: members.exists(m, years_since(m.birth) >= p.elder_age)
  has_disabled: members.exists(m, known(m.disabled) || m.health == "disabled")
