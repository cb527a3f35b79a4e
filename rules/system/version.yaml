# The name and version of this collection of rules, which every case records.
# yaml-language-server: $schema=/usr/share/shouwang/schema/rules.json
ruleset: 防止返贫监测预警规则
version: 2027.1
