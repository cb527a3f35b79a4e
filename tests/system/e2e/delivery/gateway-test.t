#!/bin/bash
# gateway-test.t - `gateway test` sends a trial message through the real profile, without a daemon
# or a case, and prints the gateway's response with its meaning. With a daemon, it waits for the
# delivery report and the reply.
. "$(dirname "$0")/../lib.sh"

start_sink
echo "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw" >"$work/secret"
echo pw-of-kannel >"$work/password"
chmod 600 "$work/secret" "$work/password"
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}
  dead: {profile: kannel, params: {base: \"http://127.0.0.1:$(free_ports 1)\"}, secrets: {password_file: password}}
  county: {profile: standard-webhooks, params: {url: \"http://127.0.0.1:$sink_port/as/county\"}, secrets: {secret_file: secret}}"
write_config
newest() { tail -1 "$work/sink.jsonl"; }

out=$(shouwang gateway test sms 13800138001 --wait 0 2>&1)
is "$?" 0 "a message that the gateway takes"
like "$out" "accepted" "which is reported"
like "$(newest)" "13800138001" "it went to the phone"
like "$(newest)" "这是守望的测试短信" "and says what it is"
out=$(shouwang gateway test gateway/sms "+86 138-0013-8001" --wait 0 2>&1)
is "$?" 0 "a phone as people write it"

out=$(shouwang gateway test county 2>&1)
is "$?" 0 "a webhook needs no phone"
is "$(newest | jq -r '.body | fromjson | .type')" test "and gets an event of its own type"

while IFS='|' read -r mode expected; do
    sink_mode county "$mode"
    out=$(shouwang gateway test county 2>&1)
    is "$?" 1 "$mode is no success"
    like "$out" "$expected" "and means"
done <<END
error|HTTP 500
busy|too fast
gone|out of order
END
out=$(shouwang gateway test dead 13800138001 2>&1)
is "$?" 1 "a gateway that does not run"
like "$out" "connect to server" "with the reason"
like "$(LANGUAGE=zh_CN shouwang gateway test dead 13800138001 2>&1)" "暂时发不出" "in Chinese"

while IFS='|' read -r arguments expected; do
    # shellcheck disable=SC2086
    out=$(shouwang gateway test $arguments 2>&1)
    is "$?" 1 "gateway test $arguments"
    like "$out" "$expected" "says why"
done <<END
smss 13800138001|no gateway smss is configured; there is: sms, dead, county
sms|to which phone?
sms 1380013800|to which phone?
END
shouwang gateway test sms 13800138001 2>&1 | grep -q pw-of-kannel
is $? 1 "the password is not shown"
[ ! -e "$work/data/shouwang.db" ]
ok $? "no database was made"
out=$(shouwang gateway test sms 13800138001 2>&1)
is "$? $(grep -c 'CANNOT COME: start the daemon' <<<"$out")" "1 1" "without the daemon, nothing can come back"

start_daemon
is "$(items gateway list | jq -r .name | xargs)" "sms dead county" "the daemon reports their state"

# round_trip SECONDS REPORT [FROM WORD]: plays Kannel and the phone, and prints the exit code and steps.
round_trip() {
    local code
    : >"$work/steps"
    shouwang gateway test sms 13800138001 --wait "$1" >"$work/steps" &
    wait_for grep -q 'reply TEST' "$work/steps"
    code=$(grep -oP 'reply TEST \K\d+' "$work/steps")
    newest | grep -q "$(in_url dlr | sed 's,.*/,,')" || echo "the request lacks the daemon's secret"
    call_in dlr "id=test-$code&type=$2&ans=MK:0001"
    [ $# -eq 2 ] || call_in mo "id=$code&from=$3&text=$4$code"
    wait $!
    echo "$? $(sed -E '1,2d; s/ +/ /g; s/[:;,].*//' "$work/steps" | paste -sd '|')"
}
is "$(round_trip "$patience" 1 8613800138001 Test+)" "0 delivery report delivered|reply received from 13800138001" "a round trip"
is "$(round_trip "$patience" 2)" "1 delivery report NOT DELIVERED" "a failed delivery ends the wait"
like "$(cat "$work/steps")" MK:0001 "with the carrier's code"
is "$(round_trip "$patience" 1 106913800138001 TEST)" "1 delivery report delivered|reply FROM ANOTHER NUMBER" "a gateway that garbles the sender"
is "$(round_trip 1 8)" "1 delivery report NONE that is final|reply NONE" "earlier tests' replies do not count"
id=$(grep -m 1 -o 'test-[0-9]*' "$work/steps")
call_in dlr "id=$id&type=1"
is "$(shouwang gateway heard "$id" --format json | jq -r .status.name)" delivered "a late report can be looked up"
is "$(head -c 300000 /dev/zero | curl -s -o /dev/null -w '%{http_code}' --data-binary @- "$(in_url mo)")" 413 "an oversized callback"
like "$(items event rejected)" "larger than 256 KiB" "is listed"
is "$(grep -c 'msg="reply" case=- gateway=sms result=test' "$work/daemon.log") $(items review list --kind unread | wc -l)" "2 0" \
    "the replies are logged, and wait for nobody"
stop_daemon
done_testing
