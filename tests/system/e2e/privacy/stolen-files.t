#!/bin/bash
# Plays a thief who has everything but the key: the database with its WAL, the
# snapshot, a backup and the logs. The thief searches the bytes, and then
# guesses: identity numbers from birth dates and last digits, and whole rows from their hashes.
. "$(dirname "$0")/../lib.sh"

echo pw >"$work/password"
chmod 600 "$work/password"
start_sink
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
write_config
clock_at "2026-11-23 09:00"
small_county
printf 'id,area,name,kind,members_n,income_12m,house_lived\nH100421,610999101201,欧阳雪梅,unstable,4,60000,true\nH100422,610999101201,司马远山,none,3,60000,true\n' \
    >"$work/county/households.csv"
printf 'id,household,name,birth,idno\nP1,H100421,欧阳小雪,1949-12-31,11010519491231002X\nP2,H100422,司马远山,1880-01-01,440524188001010014\n' \
    >"$work/county/persons.csv"
cat >"$work/医保局11月.csv" <<END
姓名,证件号码,医疗类别,结算日期,个人负担,结算单号
欧阳小雪,11010519491231002X,普通住院,2026-11-01,60000,K1
诸葛外县,610999200001010018,普通住院,2026-11-02,50000,K2
上官错行,610999200101010023,普通住院,2026-11-03,很多,K3
END
printf '%s\n' 欧阳雪梅 欧阳小雪 司马远山 诸葛外县 上官错行 东方求助 王干部 赵队长 孙主任 桃花组 槐树巷 \
    11010519491231002X 440524188001010014 610999200001010018 610999200101010023 \
    13800138001 13800138002 13912345678 13987654321 >"$work/secrets.txt"

# ---- a county at work ----------------------------------------------------------------------------
start_daemon && shouwang event import "$work/county" 2>"$work/import.log"
ok $? "a county"
event d1 registry.household household/H100421 '{"group":"桃花组","address":"槐树巷七号","phone":"13912345678"}' |
    shouwang event publish - >/dev/null 2>&1
shouwang event import --quiet --from 医保局 "$work/医保局11月.csv" 2>"$work/inbox.log"
is_imported() { [ "$(status_of .county.pending_count)" -gt 0 ]; }
wait_for is_imported
ok $? "a department's list is imported"
event lost house.lost household/H100421 '{"cause":"flood","damage":"collapsed"}' | shouwang event publish - 2>/dev/null
wait_for grep -q 13800138001 "$work/sink.jsonl"
ok $? "a cadre is alerted"
reply() { curl -s -o /dev/null -G "$(in_url mo)" -d "id=$1" -d "from=$2" --data-urlencode "text=$3"; }
reply r1 13800138001 "100 1 欧阳雪梅家确实困难，电话13912345678 王干部"
reply r2 13987654321 "我是东方求助，身份证440524188001010014，想申请救助"
shouwang case act 100 pause --until 2026-11-30 --by C1 --reason 司马远山外出 >/dev/null 2>&1
shouwang rules reload --by 孙主任 --reason 王干部提出 >/dev/null 2>&1
shouwang household list --search 欧阳雪梅 >/dev/null 2>&1
shouwang message list --to 13800138001 >/dev/null

# ---- the theft -----------------------------------------------------------------------------------
loot=$work/loot
mkdir "$loot"
shouwang db backup "$loot/backup.db" --marks "$loot/backup.marks" >/dev/null 2>&1
ok $? "a backup"
curl -s "http://127.0.0.1:$http_port/metrics" >"$loot/metrics"
cp -r "$work/data" "$loot/running"
stop_daemon
cp -r "$work/data" "$loot/stopped"
cp "$work"/{daemon,inbox}.log "$loot"
find "$loot" \( -name '*.key' -o -type s \) -delete
test -s "$loot/running/shouwang.db-wal" -a -s "$loot/stopped/shouwang.snapshot"
ok $? "the thief has a WAL and a snapshot"

found() { LC_ALL=C grep -r -a -o "$@" "$loot" | sort -u | sed "s,$loot/,," | head -20; }
is "$(found -F -f "$work/secrets.txt")" "" "searching finds no name, phone, address or identity number"
is "$(found -E '1949-?12-?31|1880-?01-?01')" "" "no birth date is there to complete the last digits of a number"
is "$(found -E 'name~[a-p]{24}')" "" "nor a pseudonym by which names could be counted"

# The best possible guess is the very same files. The thief imports them into a county of their own.
# A hash that is equal in both counties would confirm the guess.
hashes() { # prints the hashes in the county's log, which only the owner of its key can read
    db "select body from event where kind = 1" |
        grep -oE '(row|batch)[-~][0-9a-p]{12,}|~[a-p]{24}|"importid":"[a-p]{12}' | sed 's/.*"//' | sort -u
}
publish_file() { # its import id is the only hash in this event
    event b1 medical.bill household/H100421 '{"person":"P1","kind":"outpatient","self_paid":9}' >"$work/bill.jsonl"
    like "$(shouwang event publish "$work/bill.jsonl" 2>&1)" "1 stored" "a file of events is published"
}
start_daemon
publish_file
stop_daemon
hashes >"$work/victim.txt"
rm -r "$work/data"
mkdir "$work/data"
start_daemon
shouwang event import "$work/county" "$work/医保局11月.csv" >/dev/null 2>&1
publish_file
hashes >"$work/guesses.txt"
ok $(($(wc -l <"$work/guesses.txt") < 10)) "the thief computes the hashes of the rows"
is "$(found -F -f "$work/guesses.txt")" "" "none of them is in the loot"
is "$(comm -12 "$work/victim.txt" "$work/guesses.txt")" "" "or anywhere in the county's log"
stop_daemon
done_testing
