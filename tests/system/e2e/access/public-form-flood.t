#!/bin/bash
# Tests the public form under attack: 10 000 hostile applications open no case, reveal nothing, stay
# within the configured number of messages, and do not block a real application. With
# SEVERE_FLOOD=1 (make soak), the flood goes on to 50 000.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

login_county || exit 1
sed -i 's/codes_per_day: 100, answers_per_day: 100/codes_per_day: 20, answers_per_day: 5/' "$work/rules/system/messages.yaml"
shouwang rules reload >"$work/reload.log" 2>&1

apply() { # apply NAME [PHONE]: prints the path of the receipt
    curl -s -o /dev/null -w '%header{location}' -H "X-Forwarded-For: $from" \
        -d "village=610999101201&kind=ill&name=$1&phone=${2:-}" "$pages/apply"
}
texts() { printf '%b\n' "$(grep "${2:-}" "$work/sink.jsonl" | sed 's/\\/ /g; s/%/\\x/g')" | grep "$1"; } # texts WORD [PHONE]
count() { texts "$@" | wc -l; }
code_of() { wait_for texts 验证码 "$1" && texts 验证码 "$1" | grep -oP '验证码\K\d{6}' | tail -1; }
listed() { shouwang application list --state "$1" --sort priority --limit 50 --format json | jq -r "$2"; } # listed STATE FILTER
work_done() { db "select (select count(*) from cases), count(*) from message where kind <> 'applicant'"; }
before=$(work_done)

# ---- codes ---------------------------------------------------------------------------------------
own=$(apply 张三 13800138002)
other=$(apply 田老四 13900139002)
code=$(code_of 13800138002)
is "$(visit a "$other" -d "code=$code") $(enter_code a 2 "$code")" "422 403" \
    "a code confirms no other application, and is no login code"
is "$(visit a "$own" -d "code=$code") $(listed waiting '.items[].name')" "303 张三" "it confirms its own"
becomes 1 "which brings a receipt" count 申报，已收到 13800138002
visit a "$other?n=[1-4]" -d code=0 >/dev/null
is "$(visit a "$other" -d "code=$(code_of 13900139002)")" 422 "five wrong guesses use a code up"
is "$(visit a /apply/1) $(visit a "${own}a")" "404 404" "a receipt needs its ticket"

# ---- the flood -----------------------------------------------------------------------------------
perl "$top/tests/system/e2e/apply.pl" "$pages_port" 1 9000 >"$work/statuses"
perl "$top/tests/system/e2e/apply.pl" "$pages_port" 9001 10000 >>"$work/statuses" &
visit a "$(apply 李四 13900139004)" >/dev/null
wait $!
real=$(grep -oP '申报号 \K\d+' "$work/body")
echo "#" $(sort "$work/statuses" | uniq -c)
is "$(wc -l <"$work/statuses") $(sort -u "$work/statuses" | xargs)" "10000 303 422 429" \
    "10 000 hostile applications are stored or refused, and no response names anybody"
ok $(($(grep -c 429 "$work/statuses") < 970)) "one address gets 30 of its 1 000 through"
receipt() { curl -si "$pages$(from= apply "$1" 13900139005)" | sed '/^Date:/d; s/申报号 [0-9]*//'; }
# Both names are shown as *三.
is "$(receipt 张三)" "$(receipt 查三)" "a registered name and an unknown one get the same receipt"
is "$(work_done)" "$before" "they open no case, and alert no cadre"
becomes 20 "they get the configured number of codes" count 验证码
ok $(($(count 验证码 13800138001) > 2 || $(count 验证码 13700137000) > 1)) "at most two for a phone, and one for a repeated form"
stop_daemon && start_daemon
visit a "$(apply 田老四 13900139006)" >/dev/null
like "$(cat "$work/body")" 没有经过手机验证 "a restart does not renew the budget"

url=$(in_url mo)
curl -fs $(for n in {10..49}; do echo "$url?id=$n&from=136001360$n&text=%E6%B1%82%E5%8A%A9"; done) >/dev/null
becomes 40 "40 calls for help are listed" db 'select count(*) from review_item'
becomes 5 "and the configured number is answered" count 回电话
like "$(shouwang review list)" 13600136049 "the others can be called back too"

# ---- the real family -----------------------------------------------------------------------------
is "$(listed unconfirmed '.items[] | select(.household.id == "H100422") | .application')" "$real" \
    "the real application from within the flood is on the office's first page"
shouwang application accept "$real" --by 周专干 >"$work/accept.log" 2>&1
becomes 1 "once it is accepted, the cadre is sent" count 李四，自己申报困难 13800138001

# ---- the form stays open -------------------------------------------------------------------------
statuses() { # statuses COUNT ADDRESS [VILLAGE]: applies COUNT times, and counts each HTTP status
    curl -sZ --no-progress-meter -w '\nstatus %{http_code}\n' -H "X-Forwarded-For: $2" \
        -d "village=${3:-610999101201}&kind=ill&name=假名" "$pages/apply?n=[1-$1]" |
        grep -oP '^status \K\d+' | sort | uniq -c | xargs
}
is "$(statuses 5 198.51.100.1)" "3 303 2 429" "during a flood, a network may still send three"
if [ -n "${SEVERE_FLOOD:-}" ]; then
    missing=$((50000 - $(listed unconfirmed .total)))
    is "$(statuses $missing '')" "$missing 303" "50 000 unconfirmed applications are taken"
    like "$(statuses 100 '')" " 429" "then the flooded village is rationed"
    is "$(statuses 1 198.51.100.2 610999102201)" "1 303" "and another village can still apply"
fi

# ---- cleaning up ---------------------------------------------------------------------------------
dismiss() { shouwang application dismiss 610999000000 --through 99999 --by 周专干 --reason 乱填 >"$work/dismiss.log" 2>&1; }
dismiss
is "$(listed unconfirmed .total)" 2001 "one command sets aside those that match no household"
for _ in $(listed unconfirmed '[.items[].name] | unique[]'); do
    shouwang application close "$(listed unconfirmed '.items[0].application')" --repeats --by 周专干 \
        --reason 乱填 >"$work/close.log" 2>&1
done
is "$(listed unconfirmed .total) $(listed waiting .total)" "0 1" "one for each family closes the rest, but no confirmed one"
becomes 1 "its cadre is notified once" count 已直接办结 13800138001
erase() { shouwang application erase --yes "$1" --by 周专干 --reason 本人要求 2>&1; }
like "$(erase 2)" "is erased" "an applicant is erased by number"
like "$(erase 2)" "no such application" "and is gone"
pass 86400
apply 田老四 13900139007 >/dev/null
becomes 21 "the next day has a new budget" count 验证码
becomes 2 "each application that was closed by its number is answered" count 申报，已办理
is "$(db "select count(*) from message where kind = 'applicant'")" 8 "nothing else was sent to the public"
is "$(grep -rlaE '假名|13900139004' "$work/data" "$work/daemon.log")" "" "no name or phone is on disk in clear"
stop_daemon
is $daemon_status 0 "the daemon ends cleanly"
done_testing
