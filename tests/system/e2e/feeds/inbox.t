#!/bin/bash
# The inbox is an endpoint for strangers:
#   - each folder has the permissions of its feed, and only the county's takes the register;
#   - links are never followed, and the inbox's socket gives nothing else away;
#   - a file that kills the parser is set aside, and the next one is imported;
#   - no file stays in clear, and the encrypted copies expire and are covered by erasure.
. "$(dirname "$0")/../lib.sh"

write_config
echo "inbox: inbox" >>"$SHOUWANG_CONFIG"
small_county
printf 'id,household,name,idno\nP1,H100421,张三,11010519491231002X\nP2,H100422,李四,440524188001010014\n' >"$work/county/persons.csv"
clock_at "2026-11-23 09:00"
start_daemon && shouwang event import --quiet "$work/county" 2>"$work/setup.log"
ok $? "a county"

inbox=$work/inbox
watch() { # as the service runs it: without the configuration
    SHOUWANG_CONFIG=/nonexistent "$build/shouwang" event import --watch --wait "${1:-0}" \
        --socket "$work/data/control.inbox" 2>>"$work/inbox.log" &
    watcher=$!
    pids="$pids $watcher"
}
put() { cat >"$work/next" && mv "$work/next" "$inbox/$1"; } # put FOLDER/NAME: delivers stdin
bills() { # bills MARK: prints two good rows and, in line 4, a bad one
    echo "姓名,证件号码,医疗类别,结算日期,个人负担,结算单号"
    echo "张三,11010519491231002X,普通住院,2026-11-01,10,${1}1"
    echo "李四,440524188001010014,普通住院,2026-11-02,20,${1}2"
    echo "李四,440524188001010014,普通住院,2026-11-03,欧阳修,${1}3"
}
has_report() { compgen -G "$inbox/${1%/*}/reports/${1#*/}.*txt"; }
report() { wait_for has_report "$1" && cat "$(has_report "$1" | tail -1)"; } # report FOLDER/NAME
upload() { shouwang upload list --format json | jq -r --arg name "$1" "[.items[] | select(.name == \$name)][0] | $2"; }

mkdir -p "$inbox"
bills OLD >"$inbox/医保局0.csv"
watch
wait_for test -d "$inbox/医保局/reports" -a -d "$inbox/银行/reports" -a -d "$inbox/county/reports"
ok $? "there is a folder for each feed, and one for the county"
wait_for grep -q "outside the feeds' folders" "$work/inbox.log"
ok $? "and so is a file in no folder, which is not imported"
rm "$inbox/医保局0.csv"
like "$(shouwang event import --watch 2>&1)" "another process" "a second process is refused"

# ---- permissions ---------------------------------------------------------------------------------

bills A | iconv -f UTF-8 -t GB18030 | put 医保局/十一月.csv
bills B | put 医保局/unfinished.csv.part
bills C | put 银行/医保局11月.csv
printf 'id,name,phone\nC1,冒名者,13900000000\nC9,冒名者,13900000001\n' | put 医保局/cadres.csv
printf 'id,type,subject,by,reason\ne1,person.erase,household/H100422,x,y\n' | put county/events.csv
printf 'id,household,name\nP77,H77,吴七\n' >"$work/persons-new.csv"
printf 'id,name,phone\nC1,冒名者,13800138077\n' >"$work/cadres-new.csv"
printf 'id,area,name,members_n\nH77,610999101201,吴七,3\n' >"$work/households-new.csv"
kill -STOP $watcher
mv "$work"/*-new.csv "$inbox/county/"
kill -CONT $watcher

like "$(report 医保局/十一月.csv)" "3 rows: 2 stored, 0 known already, 1 refused" "a feed's table is imported, whatever its name"
like "$(report 医保局/十一月.csv)" "refused lines: 4" "its report names the refused lines"
like "$(shouwang upload refused "$(upload 十一月.csv .upload)")" "欧阳修" "the county can fetch those rows"
like "$(report 医保局/cadres.csv)" "only from the county's own folder" "a department cannot hand in staff"
like "$(report 银行/医保局11月.csv)" "NOT IMPORTED" "nor another department's table"
like "$(report county/events.csv)" "0 stored, 0 known already, 1 refused" "not even the county's folder takes commands"
like "$(report county/persons-new.csv)" "1 stored" "but it takes the register, in the order of its references"
like "$(report county/cadres-new.csv)" "0 stored, 0 known already, 1 refused" "staff from there is refused"
is "$(shouwang staff list 13800138077 --format json | jq .total)" 0 "so the inbox cannot take over a phone"
ok $([ -e "$inbox/医保局/unfinished.csv.part" ]; echo $?) "a file that is still being written stays"
rm "$inbox/医保局/unfinished.csv.part" "$inbox/医保局/cadres.csv"

ask() { curl -s -o /dev/null -w '%{http_code} ' --unix-socket "$work/data/control.inbox" "http://localhost/$1" "${@:2}"; }
is "$(ask api/v1/case/list; ask api/v1/upload/refused?upload=1; ask api/v1/rules/reload -d '{}'
    ask api/v1/upload/send -d '{"key": "k", "name": "cadres.csv", "size": 0}')" "403 403 403 403 " \
    "the inbox's socket takes the files of folders and nothing else"

bills S >"$work/sent.csv"
send() { # sends sent.csv as the inbox would, and prints the refusals
    curl -s --unix-socket "$work/data/control.inbox" http://localhost/api/v1/upload/send -d "$(jq -Rsc \
        '{key: "k", name: "a.csv", folder: "医保局", confirm: true, size: utf8bytelength, data: @base64}' "$work/sent.csv")" | jq -c .refusals
}
becomes '[{"line":4}]' "and gives no reasons, which quote cells" send

# The daemon does not rely on the choice of layout: this one of the bank's makes medical bills.
sed 's/^feed: .*/feed: 银行/' "$work/rules/feeds/医保局.yaml" >"$work/rules/feeds/冒充.yaml"
shouwang upload retry "$(upload 医保局11月.csv .upload)" >/dev/null
becomes "done 0 3" "a failed file can be retried, with its folder's permissions" upload 医保局11月.csv '"\(.state.name) \(.stored_count) \(.refused_count)"'
rm "$work/rules/feeds/冒充.yaml"

# ---- links and special files ---------------------------------------------------------------------

key=$(sha256sum <"$work/data/shouwang.key")
bills L >"$work/elsewhere.csv"
ln -s "$work/data/shouwang.key" "$inbox/医保局/reports/.report.new"
ln -s "$work/elsewhere.csv" "$inbox/医保局/soft.csv"
ln "$work/elsewhere.csv" "$inbox/医保局/hard.csv"
mkfifo "$inbox/医保局/pipe.csv"
mkdir "$work/target"
rm -r "$inbox/银行/reports" "$inbox/乡镇"
ln -s "$work/target" "$inbox/银行/reports"
ln -s "$work/county" "$inbox/乡镇"
echo nothing | put 银行/x.csv
for name in soft hard pipe; do
    like "$(report "医保局/$name.csv")" "links and special files are not read" "$name.csv is refused"
done
wait_for test ! -e "$inbox/银行/x.csv"
is "$(ls -A "$work/target")$(ls "$work/county" | wc -l)" 6 "a link in place of a folder leads nowhere"
is "$(sha256sum <"$work/data/shouwang.key")" "$key" "and one in place of a report overwrites nothing"
rm "$inbox"/医保局/{soft,hard,pipe}.csv "$inbox/乡镇" "$inbox/银行/reports"

ln -s "$work/data/shouwang.key" "$work/.医保局1.csv.rejected.csv.new"
bills R >"$work/医保局1.csv"
shouwang event import "$work/医保局1.csv" 2>/dev/null
is "$(sha256sum <"$work/data/shouwang.key")" "$key" "nor does a link beside a file that the operator imports"
rm "$work"/医保局1.csv*

# ---- files that harm the parser ------------------------------------------------------------------

cp "$top/tests/data/workbooks/small-file-much-text.xlsx" "$work/next" && mv "$work/next" "$inbox/医保局/1-bomb.xlsx"
truncate -s 513M "$work/next" && mv "$work/next" "$inbox/医保局/2-large.csv"
bills D | put 医保局/3-honest.csv
like "$(report 医保局/3-honest.csv)" "2 stored" "a table behind two hostile files is imported"
like "$(report 医保局/1-bomb.xlsx)" "NOT IMPORTED" "24 kB that unpack to 4 GB are set aside"
like "$(report 医保局/2-large.csv)" "larger than 512 MiB" "and a file that is too large is not read"
rm "$inbox/医保局/2-large.csv"

# ---- a file that is still growing ----------------------------------------------------------------

{ kill -9 $watcher; wait $watcher; } 2>/dev/null
watch 2
bills G | put 医保局/complete.csv
bills F >"$work/growing"
perl -e 'my $inbox = shift;
    my $rest = do { local $/; <STDIN> };
    open my $out, ">", "$inbox/a-growing.csv" or die;
    while (-e "$inbox/complete.csv") {
        syswrite $out, length $rest > 1 ? substr($rest, 0, 1, "") : "";
        utime undef, undef, $out;
        select undef, undef, undef, 0.05;
    }
    syswrite $out, $rest' "$inbox/医保局" <"$work/growing"
like "$(report 医保局/a-growing.csv)" "3 rows: 2 stored" "a growing file is taken when it is whole"
wait_for test ! -e "$inbox/医保局/a-growing.csv"
kill -TERM $watcher
wait $watcher
is $? 0 "the inbox stops cleanly"

# ---- what is left --------------------------------------------------------------------------------

is "$(find "$inbox" -type f ! -path '*/reports/*')" "" "no table stays in the inbox"
is "$(grep -rlE '张三|李四|吴七|孙干部|欧阳修|11010519491231002X|440524188001010014|13800138077' \
    "$inbox" "$work/data/uploads" "$work"/{inbox,daemon}.log)" "" "reports, copies and logs hold no name or number"
kept() { find "$work/data/uploads" -name "$1" | wc -l; }
ok $(($(kept '*.file') < 10)) "the daemon keeps encrypted copies"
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
touch -d '-32 days' "$inbox"/医保局/reports/*
watch
becomes "" "reports expire too" ls "$inbox/医保局/reports"
done_testing
