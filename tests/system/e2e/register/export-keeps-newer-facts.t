#!/bin/bash
# An export changes only what it has a column for, and does not undo what is newer than itself.
. "$(dirname "$0")/../lib.sh"

write_config
start_daemon
place=平川县,青山镇,东沟村
titles=县,乡,村,户编号,姓名,证件号码,与户主关系
head=$place,71,冯一,610999195001010014,户主
wife=$place,71,陈二,610999194803120026,配偶
load() { printf '%s\n' "${@:2}" >"$work/$1" && shouwang event import "$work/$1" 2>&1; }
show() { shouwang household show 71 --format json | jq -r "$1" | xargs; }
ago() { TZ=Asia/Shanghai date -d "$1 days ago" "+$2"; }
income='.current_facts[] | select(.name == "income_12m") | .stated.amount, .day, .fact_source.name'

like "$(load "监测_$(ago 30 %Y%m%d)093000.csv" "$titles,性别,户类型,监测对象类别,风险是否已消除,人均纯收入" \
    "$head,女,一般农户,边缘易致贫户,是,9000" "$wife,女,,,,")" "dated $(ago 30 %F)" "a file's name dates it"
is "$(show "$income")" "18000 $(ago 30 %F) imported" "and its facts"

# Facts that a table only implies.
load "户主$(ago 25 %Y.%-m.%-d).csv" "$titles,户类型,人均纯收入" "$head,一般农户,9500" >/dev/null
is "$(show .kind.name)" edge "a table without the category keeps it"
is "$(show '.member_count, .means.yearly_income')" "2 19000" "a list of heads keeps the size, and multiplies by it"
is "$(show '.means.family_members[0].facts.sex.text')" 女 "an identity number replaces no registered fact"
load 类别.csv "$titles,监测对象类别" "$head,边缘易致贫户" >/dev/null
is "$(show .is_monitored)" false "the old category does not undo a clearance"
load 新类别.csv "$titles,监测对象类别" "$head,突发严重困难户" >/dev/null
load 空白.csv "$titles,风险是否已消除" "$head," >/dev/null
is "$(show '.kind.name, .is_monitored')" "sudden true" "a new one does, and a blank does not end it"

load events.csv type,subject,time,amount "income.year,household/71,$(ago 10 %F),7001" >/dev/null
like "$(load 没日期.csv "$titles,人均纯收入" "$head,16000")" "仍是 7001" "a table without a date says what stays"
load 旧.csv "导出时间：,$(ago 15 %Y年%-m月%-d日)" "$titles,人均纯收入" "$head,15000" >/dev/null
is "$(show "$income")" "7001 $(ago 10 %F) income.year" "neither it nor an older one undoes the assessment"
load 新.csv "数据截至$(ago 5 %Y年%-m月%-d日)" "$titles,人均纯收入" "$head,16000" >/dev/null
is "$(show "$income")" "32000 $(ago 5 %F) imported" "a newer one does"

load 突发.csv "$titles,监测对象类别" "$place,72,陈三,610999197003030018,户主,突发严重困难户" >/dev/null
shouwang household export --format csv >"$work/own.csv"
shouwang event import "$work/own.csv" >/dev/null 2>&1
is "$(shouwang household show 72 --format json | jq -c '[.kind.name, (.current_facts[] | select(.name == "lifted"))]')" \
    '["sudden"]' "our own export does not guess whether a family in sudden hardship was once poor"

stop_daemon
done_testing
