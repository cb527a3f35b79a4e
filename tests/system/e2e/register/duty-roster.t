#!/bin/bash
# Tests the duty roster: tables as offices write them, their correction and retraction, and the
# commands.
. "$(dirname "$0")/../lib.sh"

preload_clock
clock_at "2026-03-06 10:00" # a Friday
write_config
small_county
printf 'C3,李主任,13800138003\nC4,周镇长,13800138004\nC5,王伟,13800138005\n' >>"$work/county/cadres.csv"
echo C6,吴局长,13800138006 >>"$work/county/cadres.csv"
printf '%s\n' T2,大溪镇专干,C3, T3,县专干,C6, >>"$work/county/teams.csv"
printf '%s\n' A4,,610999101000,,T2,2026-01-01, A5,,610999000000,,T3,2026-01-01, >>"$work/county/assignments.csv"
start_daemon
shouwang event import --quiet "$work/county"
ok $? "a register loads"

table() { printf '%s\n' "${@:2}" >"$work/$1.csv"; }
import() { shouwang event import "$work/$1.csv" "${@:2}" 2>&1; }
roster() { # prints each turn as "DAY HOUR-DAY HOUR NAME", with a star for a leader
    items duty list "$@" | jq -r 'def at: .[8:10] + " " + .[11:13];
        (.begins_at | at) + "-" + (.ends_at | at) + " " + .cadre.name + (if .is_leader then "*" else "" end)' | paste -sd,
}
town() { roster --area 大溪镇 "$@"; }

# ---- commands ------------------------------------------------------------------------------------
shouwang duty set 李主任 --from "sat 18:00" --until "mon 08:00"
is "$(town)" "07 18-09 08 李主任" "a shift is set by weekdays, in the township of the person's post"
shouwang duty set 周镇长 --area 大溪镇 --leader --from "周六 18:00" --until 08:00
shouwang duty set 王伟 --replaces 李主任 --from "2026-03-08 20:00" --until "mon 08:00"
is "$(town)" "07 18-08 08 李主任,07 18-08 08 周镇长*,08 08-08 20 李主任,08 20-09 08 王伟" "a leader joins, and a night is swapped"
like "$(shouwang audit list changed)" "带班领导：周镇长" "the audit names the people"
is "$(town --next)" "07 18-08 08 李主任,07 18-08 08 周镇长*" "--next stops at the next shift"
shouwang staff leave 王伟 --from 2026-03-08 --until 2026-03-08 --stand-in 赵队长
is "$(items duty list | jq -r 'select(.is_on_leave).stand_in.name')" 赵队长 "the list names the stand-in"
like "$(shouwang duty set 王伟 --until 18:00 2>&1)" "with --area" "a person without a post needs a place"
like "$(shouwang duty set 王伟 --area 石桥村 --until 18:00 2>&1)" "only a township or the county" "a village has no roster"
like "$(shouwang duty set 李主任 --until someday 2>&1)" 'not "someday"' "an unreadable time is refused"
like "$(shouwang duty remove 王干部 2>&1)" "is not on duty" "so is the removal of somebody who has no duty"
shouwang duty remove 李主任
is "$(town)" "07 18-08 08 周镇长*,08 20-09 08 王伟" "a person is taken off duty"
shouwang duty remove --area 大溪镇
is "$(roster)" "" "and a roster is emptied"

# ---- a table of days -----------------------------------------------------------------------------
table 三月 大溪镇2026年3月值班表,,,,, 日期,星期,带班领导,电话,值班人员,电话 \
    "10日,二,周镇长,13800138004,王 伟、李主任,0912-1234567" \
    "3月11日（周三）,三,周镇长,,孙晓梅,139 0013 9021" "12日,四,,,,"
like "$(import 三月 --dry-run)" "大溪镇2026年3月10日08:00至3月11日08:00：王伟、李主任，带班领导周镇长" "the preview has names"
is "$(roster)" "" "and changes nothing"
import 三月 >/dev/null
first="10 08-11 08 王伟,10 08-11 08 李主任,10 08-11 08 周镇长*,11 08-12 08 孙晓梅,11 08-12 08 周镇长*"
is "$(town)" "$first" "a day runs from eight to eight, in the township of the caption"
is "$(items staff list 孙晓梅 | jq -r .phone)" 13900139021 "a newcomer joins the staff"
shouwang duty set 王干部 --replaces 孙晓梅 --until 2026-03-31
import 三月 >/dev/null
is "$(town)" "${first/孙晓梅/王干部}" "the same table again leaves a swap in force"

table 更正 乡镇,开始时间,结束时间,值班人员,带班领导,电话 "大溪镇,2026-03-10 20:00,2026-03-11 08:00,赵队长,,"
import 更正 >/dev/null
is "$(town --until '3月11日 08:00')" "10 08-10 20 王伟,10 08-10 20 李主任,10 08-10 20 周镇长*,10 20-11 08 赵队长" \
    "a later roster corrects the time that it covers"
stop_daemon
start_daemon
shouwang event retract "$work/更正.csv" --reason 传错了 --by 张会计 >/dev/null
is "$(town)" "${first/孙晓梅/王干部}" "its retraction, after a restart, brings back the earlier one"
shouwang event retract "$work/三月.csv" --reason 传错了 --by 张会计 >/dev/null
is "$(town)|$(items staff list 孙晓梅)" "11 08-12 08 王干部,11 08-12 08 周镇长*|" "only the swap outlasts the first table"

# ---- a row for each person -----------------------------------------------------------------------
table 县值班表 乡镇,值班日期,班次,值班人员,带班领导,值班电话 "县级,3.14-3.15,夜班,王伟,,13900139000" \
    ",2026/3/14,18:00至次日8时,李主任,,13900139000" ",3月14日,全天,,周镇长," \
    ",3月16日,白班,无名氏,," ",3月17日,中秋,王伟,," "大溪镇,3月18日,,王伟,,13900139099" "白水镇,3月18日,,王伟,,"
out=$(import 县值班表)
is "$(roster --area 平川县)" "14 08-14 18 周镇长*,14 18-15 08 王伟,14 18-15 08 李主任,14 18-15 08 周镇长*,15 18-16 08 王伟" \
    "rows that overlap are on duty together, and the duty room's phone is nobody's"
like "$out" "is not on the staff" "an unknown person without a phone is refused"
like "$out" 'not "中秋"' "and an unknown shift"
like "$out" "with another number" "and another phone than the registered one"
like "$out" "called 白水镇" "and an unknown township"

# ---- whose roster it is --------------------------------------------------------------------------
shouwang duty remove --area 平川县
shouwang duty remove --area 大溪镇
table 安排 平川县大溪4月值班安排,,, 日期,时间,值班人员,电话 4月1日,8:00-8:00,沈强,13900139031 \
    4月2日,0:00-8:00,李主任, 4月3日,全天,李主任,1380013800
out=$(import 安排)
is "$(town)|$(roster --area 平川县)" "01 08-02 00 沈强,02 00-02 08 沈强,02 00-02 08 李主任|" "a bare name means the township"
is "$(grep -c 'same number' <<<"$out")" 0 "a row may overlap that of a newcomer"
like "$out" "1380013800 is no mobile number" "a phone that lacks a digit is refused"
table 值班表 日期,值班人员 4月5日,吴局长 4月6日,李主任
like "$(import 值班表)" "does not say whose it is" "a roster of no place is refused"
table 值班表 平川县白水镇值班表, 日期,值班人员 4月5日,王伟
like "$(import 值班表)" "does not say whose it is" "so is that of an unknown township"
table 值班表 乡镇,日期,值班人员 大溪镇,4月5日,王伟 ,4月6日,王伟
like "$(import 值班表)" "write the township's name" "and a blank place below a township"
is "$(roster --area 平川县)" "" "none of them becomes the county's"
table 值班表 日期,值班人员,电话 4月7日,何新,13900139032 4月8日,吴局长,
import 值班表 >/dev/null
table 值班表 平川县乡村振兴局值班表, 日期,值班人员 4月9日,李主任
import 值班表 >/dev/null
is "$(roster --area 平川县)" "07 08-08 08 何新,08 08-09 08 吴局长,09 08-10 08 李主任" "the county's is known by its people or its title"

stop_daemon
done_testing
