#!/bin/bash
# `event import --from`, and the example in systemd/inbox/ that imports the departments' folders:
#   - each folder has the permissions of its feed;
#   - links are never followed, and a file that is still growing is left for the next run;
#   - a file that kills the parser is set aside, and the next one is imported;
#   - no file stays in clear, and the encrypted copies expire and are covered by erasure.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
printf 'id,household,name,idno\nP1,H100421,张三,11010519491231002X\nP2,H100422,李四,440524188001010014\n' >"$work/county/persons.csv"
clock_at "2026-11-23 09:00"
start_daemon && shouwang event import --quiet "$work/county" 2>"$work/setup.log"
ok $? "a county"

inbox=$work/inbox
mkdir -p "$inbox"/{医保局,银行} "$work/bin"
ln -s "$build/shouwang" "$work/bin/"
# import_folders [COMMAND]: runs the example. COMMAND takes the place of its minute of waiting.
import_folders() {
    printf '#!/bin/sh\n%s\n' "${1:-}" >"$work/bin/sleep" && chmod +x "$work/bin/sleep"
    (PATH=$work/bin:$PATH run "$top/systemd/inbox/shouwang-import-inbox" "$inbox") >"$work/output" 2>&1
    local status=$?
    cat "$work/output" >>"$work/inbox.log"
    return $status
}
left() { (cd "$inbox" && find . -mindepth 2 -printf '%P\n' | sort | xargs); }
bills() { # bills MARK: prints two good rows and, in line 4, a bad one
    echo "姓名,证件号码,医疗类别,结算日期,个人负担,结算单号"
    echo "张三,11010519491231002X,普通住院,2026-11-01,10,${1}1"
    echo "李四,440524188001010014,普通住院,2026-11-02,20,${1}2"
    echo "李四,440524188001010014,普通住院,2026-11-03,欧阳修,${1}3"
}
upload() { shouwang upload list --format json | jq -r --arg name "$1" "[.items[] | select(.name == \$name)][0] | $2"; }
outcome() { upload "$1" '"\(.state.name) \(.stored_count) \(.refused_count)"'; }

# ---- permissions ---------------------------------------------------------------------------------

bills A | iconv -f UTF-8 -t GB18030 >"$inbox/医保局/十一月.csv"
bills B | tee "$inbox/医保局/unfinished.csv.part" >"$inbox/医保局/.hidden.csv"
bills C >"$inbox/银行/医保局11月.csv"
printf 'id,name,phone\nC1,冒名者,13900000000\nC9,冒名者,13900000001\n' >"$inbox/医保局/cadres.csv"
printf 'id,type,subject,by,reason\ne1,person.erase,household/H100422,x,y\n' >"$inbox/医保局/events.csv"
import_folders
is "$? $(left)" "1 医保局/.hidden.csv 医保局/cadres.csv 医保局/unfinished.csv.part" \
    "unfinished files stay, and so does one that the daemon has not taken, which fails the run"
is "$(outcome 十一月.csv)" "done 2 1" "a feed's table is imported, whatever its name"
like "$(shouwang upload show "$(upload 十一月.csv .upload)")" "欧阳修" "the county can read why a row was refused"
like "$(<"$work/output")" "a department may not send the register" "a department cannot hand in staff"
is "$(upload 医保局11月.csv .state.name)" failed "nor another department's table"
is "$(outcome events.csv)" "failed 0 0" "nor commands"
rm "$inbox"/医保局/{unfinished.csv.part,.hidden.csv,cadres.csv}

bills S >"$work/sent.csv"
like "$(shouwang event import --from 医保局 "$work/sent.csv" 2>&1 | tee -a "$work/inbox.log")" "sent.csv:4: refused" \
    "the command names a refused line"
is "$(echo "$work"/sent.csv*)" "$work/sent.csv" "and writes nothing into the department's folder"
like "$(shouwang event import --from 无此局 "$work/sent.csv" 2>&1)" "schema.yaml has no feed 无此局" "an unknown department is refused"
like "$(shouwang event import --from 医保局 --whole 610999000000 "$work/sent.csv" 2>&1)" "cannot be combined" \
    "and so is a department's whole list"

ask() { curl -s -o /dev/null -w '%{http_code} ' --unix-socket "$work/data/control.reader" "http://localhost/$1" "${@:2}"; }
is "$(ask api/v1/case/list; ask api/v1/upload/show?upload=1; ask api/v1/rules/reload -d '{}'
    ask api/v1/upload/send -d '{"key": "k", "name": "a.csv", "folder": "医保局", "size": 0}')" "403 403 403 403 " \
    "the reader's socket takes nothing but the reads of subscriptions"

# The daemon does not rely on the choice of layout: this one of the bank's makes medical bills.
sed 's/^feed: .*/feed: 银行/' "$work/rules/feeds/医保局.yaml" >"$work/rules/feeds/冒充.yaml"
shouwang upload retry "$(upload 医保局11月.csv .upload)" >/dev/null
becomes "done 0 3" "a failed file can be retried, with its folder's permissions" outcome 医保局11月.csv
rm "$work/rules/feeds/冒充.yaml"

# ---- links and special files ---------------------------------------------------------------------

bills L >"$work/elsewhere.csv"
ln -s "$work/elsewhere.csv" "$inbox/医保局/soft.csv"
ln "$work/sent.csv" "$inbox/医保局/hard.csv"
mkfifo "$inbox/医保局/pipe.csv"
ln -s "$work/county" "$inbox/乡镇"
import_folders
is "$? $(left) $(ls "$work/county" | wc -l)" "0 医保局/hard.csv 医保局/pipe.csv 医保局/soft.csv 6" "links and special files are skipped"
for name in soft hard pipe; do
    like "$(shouwang event import --from 医保局 "$inbox/医保局/$name.csv" 2>&1)" "reads no links" \
        "$name.csv is refused even if it appears after the script has looked"
done
rm "$inbox"/医保局/{soft,hard,pipe}.csv "$inbox/乡镇"

# ---- files that harm the parser ------------------------------------------------------------------

cp "$top/tests/data/workbooks/small-file-much-text.xlsx" "$inbox/医保局/1-bomb.xlsx"
truncate -s 513M "$inbox/医保局/2-large.csv"
bills D >"$inbox/医保局/3-honest.csv"
import_folders
is "$(outcome 3-honest.csv)" "done 2 1" "a table behind two hostile files is imported"
is "$(upload 1-bomb.xlsx .state.name)" failed "24 kB that unpack to 4 GB are set aside"
like "$(<"$work/output")" "larger than 512 MiB" "and a file that is too large is not read"
rm "$inbox/医保局/2-large.csv"

# ---- a file that is still growing ----------------------------------------------------------------

bills G >"$inbox/医保局/a complete one.csv"
bills F | head -n 2 >"$inbox/医保局/growing.csv"
bills F | tail -n 2 >"$work/rest"
import_folders "cat '$work/rest' >>'$inbox/医保局/growing.csv'"
is "$? $(left)" "0 医保局/growing.csv" "a growing file is left"
import_folders
is "$(outcome growing.csv)" "done 2 1" "and is imported by the next run"

# ---- what is left --------------------------------------------------------------------------------

is "$(left)" "" "no table stays in the inbox"
is "$(grep -rlE '张三|李四|欧阳修|11010519491231002X|440524188001010014' \
    "$work/data/uploads" "$work"/{inbox,daemon}.log)" "" "copies and logs hold no name or number"
kept() { find "$work/data/uploads" -name "$1" | wc -l; }
ok $(($(kept '*.file') < 8)) "the daemon keeps encrypted copies"
november=$(upload 十一月.csv .upload) # the erasure also deletes the names of files
shouwang household erase --yes H100422 --by 王芳 --reason 本人申请 >/dev/null 2>>"$work/setup.log"
becomes 0 "an erasure deletes them" kept '*.[fr][ie][lf]*'
is "$(shouwang upload show "$november" --format json | jq -c '[.stored_count, .refusals]')" "[2,[]]" \
    "and the reasons that quote cells, but not the counts"
bills H >"$work/医保局2.csv"
shouwang event import "$work/医保局2.csv" 2>/dev/null
is "$(kept '*.file')" 1 "a later file is kept"
clock_at "2026-12-25 09:00"
becomes 0 "until it expires" kept '*.[fr][ie][lf]*'
clock_at "2027-02-25 09:00"
becomes 0 "and its record goes once the import can no longer be retracted" kept '*.*'
done_testing
