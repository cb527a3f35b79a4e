#!/bin/bash
# An upload, as a page or a program makes it: pieces, dry run, confirmation. Repeated requests and a
# killed daemon lose and double nothing. The parser is confined, and its death harms nothing else.
. "$(dirname "$0")/../lib.sh"

write_config
small_county
printf 'id,household,name,idno\nP1,H100421,张三,11010519491231002X\n' >"$work/county/persons.csv"
clock_at "2026-11-23 09:00"
start_daemon && shouwang event import --quiet "$work/county" 2>"$work/setup.log"
ok $? "a county"

post() { control -d "$2" "http://localhost/api/v1/upload/$1"; } # post VERB JSON
send() { # send KEY FILE OFFSET LENGTH
    post send "$(tail -c "+$(($3 + 1))" "$2" | head -c "$4" | base64 -w0 | jq -Rsc --arg key "$1" \
        --arg name "${2##*/}" --arg size "$(wc -c <"$2")" --arg offset "$3" '{$key, $name, $size, $offset, data: .}')"
}
show() { control "http://localhost/api/v1/upload/show?upload=$id&wait=1" | jq -r "$1"; }
counts='"\(.state.name) \(.row_count) = \(.stored_count) + \(.repeated_count) + \(.refused_count)"'
newest() { control http://localhost/api/v1/upload/list | jq '.items[0].upload'; }
bills() { db "select count(*) from event where body like '%medical.bill%'"; }

list=$work/医保局11月.csv
cat >"$list" <<END
姓名,证件号码,医疗类别,结算日期,个人负担,结算单号
张三,11010519491231002X,普通住院,2026-11-01,10,A1
张三,11010519491231002X,普通住院,2026-11-01,10,A1
张三,11010519491231002X,普通住院,2036-11-02,20,A2
张三,11010519491231002X,普通住院,2026-11-03,很多,A3
END

# ---- pieces --------------------------------------------------------------------------------------

is "$(send k "$list" 0 100 | jq .received_bytes)" 100 "a first piece"
is "$(send k "$list" 0 100 | jq .received_bytes) $(send k "$list" 200 10 | jq .received_bytes)" "100 100" \
    "one that is repeated or out of order changes nothing"
is "$(post send '{"key": "k", "name": "x.csv", "size": 5}' | jq .status)" 409 "a key serves one file"
is "$(post send '{"key": "l", "name": "x.csv", "size": 1, "data": "aWQK"}' | jq .status)" 422 "data must fit the size"
id=$(send k "$list" 0 0 | jq .upload)
is "$(post confirm "{\"upload\": $id}" | jq .status)" 409 "half a file cannot be confirmed"
send k "$list" 100 1000 >/dev/null

# ---- dry run and confirmation --------------------------------------------------------------------

becomes "ready 4 = 0 + 0 + 2" "the whole file is read" show "$counts"
is "$(show '"\(.layout) \([.refusals[].line])"') $(bills)" "医保局 [4,5] 0" "the dry run shows layout and refusals, and stores nothing"
stop_daemon KILL
start_daemon
becomes "ready 4 = 0 + 0 + 2" "it survives a kill" show "$counts"
post confirm "{\"upload\": $id}" >/dev/null &
post confirm "{\"upload\": $id}" >/dev/null
wait $!
becomes "done 4 = 1 + 1 + 2" "confirmed twice, the counts add up" show "$counts"
is "$(post confirm "{\"upload\": $id}" | jq -r "$counts") $(bills)" "done 4 = 1 + 1 + 2 1" "and the rows count once"
is "$(shouwang event refused-rows | grep -c ',A[23],')" 2 "the parser's and the engine's refusals are in one table"
is "$(post cancel "{\"upload\": $id}" | jq .status)" 409 "what is stored cannot be cancelled"
shouwang event retract "$(show .import)" --by 王芳 --reason 报错了 >/dev/null 2>&1
ok $? "but it can be retracted"

like "$(shouwang event import --dry-run "$list" 2>&1)" "Nothing is stored yet" "the command line has a dry run too"
id=$(newest)
shouwang upload cancel $id >/dev/null
is "$(post confirm "{\"upload\": $id}" | jq .status) $(ls "$work/data/uploads/$id".*)" "409 $work/data/uploads/$id.record" \
    "a cancelled upload is gone"

shouwang event import --dry-run "$list" 2>/dev/null
id=$(newest)
stop_daemon
printf x | dd of="$work/data/uploads/$id.file" bs=1 seek=40 conv=notrunc status=none
printf yz | dd of="$work/data/uploads/$id.file" bs=1 seek=50 conv=notrunc status=none
start_daemon
becomes failed "a stored copy that was changed is not read" show .state.name

# ---- a person or token ---------------------------------------------------------------------------

token=$(shouwang token create platform --area 610999000000 --days 1 --by 王芳 --allow 'upload send' --allow free-text --allow 'upload confirm' --allow 'event retract' --format json | jq -r .token)
as_token() { # as_token NAME [MORE]: sends and confirms stdin
    curl -s -H "Authorization: Bearer $token" "http://127.0.0.1:$http_port/api/v1/upload/send" \
        -d "$(jq -Rsc --arg name "$1" "{key: \$name, \$name, size: utf8bytelength, data: @base64, confirm: true${2:-}}")"
}
id=$(printf 'id,name,phone\nC1,冒名者,13900000000\n' | as_token cadres.csv | jq .upload)
becomes "done 1 = 0 + 0 + 1" "a token's change of staff is refused" show "$counts"
id=$(printf 'id,cadre,stand_in,from\nA1,C1,C2,2026-01-01\n' | as_token absences.csv | jq .upload)
becomes "done 1 = 0 + 0 + 1" "so is a stand-in, who would inherit permissions" show "$counts"
id=$(printf 'id,area,name,members_n\nH77,610999101201,吴七,3\n' | as_token households.csv | jq .upload)
becomes "done 1 = 1 + 0 + 0" "but it can register households" show "$counts"
is "$(echo id | as_token bills.csv ', folder: "医保局"' | jq .status)" 422 "it cannot pose as a department"
call() { curl -s -H "Authorization: Bearer $token" "http://127.0.0.1:$http_port/api/v1/$1" "${@:2}"; }
printf 'id,name,phone\nC7,新来的,13900000007\n' >"$work/cadres.csv"
shouwang event import --dry-run "$work/cadres.csv" 2>/dev/null
id=$(shouwang upload list --format json | jq '.items[0].upload')
call upload/confirm -d "{\"upload\": $id}" >/dev/null
becomes "done 1 = 0 + 0 + 1" "confirming the operator's staff list does not borrow the operator's rights" show "$counts"
shouwang event import "$work/cadres.csv" 2>/dev/null
staff=$(shouwang upload list --format json | jq '.items[0].import')
is "$(call event/retract -d "{\"import\": $staff, \"reason\": \"试试\"}" | jq .status)" 403 "nor can it retract one"

# ---- the parser ----------------------------------------------------------------------------------

# This parser has its request, a packet of kind 0, and waits for the file.
mkfifo "$work/pipe"
"$build/shouwangd" --parser <"$work/pipe" >/dev/null 7<"$work/data/shouwang.key" &
parser=$!
pids="$pids $parser"
exec 8>"$work/pipe"
perl -e 'print pack "LLLLa*", 0, 0, length $ARGV[0], 0, $ARGV[0]' "{\"rules\": \"$work/rules\", \"name\": \"a.csv\", \"size\": 1}" >&8
if is_sanitized; then
    ok 0 "# SKIP AddressSanitizer cannot run under the filter"
else
    filters() { awk '/^Seccomp_filters:/ { print $2 }' "/proc/$1/status"; }
    becomes $(($(filters $$) + 1)) "the parser filters its system calls" filters $parser
    is "$(grep -cE '^Max (cpu time|address space) +[0-9]' "/proc/$parser/limits")" 2 "limits its time and memory"
fi
inherited() { ls -l "/proc/$parser/fd" | grep -c 'key\|socket\|\.db'; }
becomes 0 "and closes what it has inherited" inherited
exec 8>&-

# Runs the daemon in short bursts until it has a parser, which then waits for the rest of its file.
has_parser() {
    kill -CONT "$daemon_pid"
    sleep 0.002
    kill -STOP "$daemon_pid"
    parser=$(pgrep -P "$daemon_pid" -f -- --parser)
}
yes 1,2,3 | head -c 3000000 >"$work/医保局1.csv"
cp "$list" "$work/医保局2.csv"
shouwang event import "$work/医保局1.csv" "$work/医保局2.csv" 2>"$work/import.txt" &
tool=$!
until has_parser || has_ended $tool; do :; done
kill -SEGV "$parser"
kill -CONT "$daemon_pid"
wait $tool
like "$(cat "$work/import.txt")" "医保局1.csv: the file is damaged, or needs more memory or time" "a file on which the parser dies is set aside"
like "$(cat "$work/import.txt")" "医保局2.csv: 4 rows: 1 stored" "and the next one is imported"

# ---- an old import keeps its name while it can be retracted --------------------------------------

stop_daemon
clock $((45 * 86400))
up=/-/healthy start_daemon
wait_for shouwang clock confirm --yes
count_named() { shouwang upload list --format json | grep -c "$1"; }
becomes 0 "after 45 days a failed file is forgotten" count_named 医保局1.csv
is "$(count_named 医保局2.csv)" 1 "but an imported one keeps its name"
is "$(ls "$work/data/uploads" | grep -c 'file\|refused\|preview')" 0 "although no contents are left"

# ---- a register that is chosen again -------------------------------------------------------------

register=$work/households.csv
printf 'id,area,name,income_12m\nH100422,610999101201,李四,51000\n' >"$register"
id=$(send again "$register" 0 999 | jq .upload)
previewed='"\(.state.name) \(.register_diff.finding_counts.household.changed)"'
becomes "ready 1" "a register waits with its preview" show "$previewed"
shouwang event import --quiet "$register" 2>>"$work/setup.log"
is "$(send again "$register" 0 0 | jq .upload)" "$id" "when it is chosen again, it is the same upload"
becomes "ready 0" "and its preview is that of today's register" show "$previewed"
stop_daemon
is "$daemon_status" 0 "the daemon stops cleanly"
done_testing
