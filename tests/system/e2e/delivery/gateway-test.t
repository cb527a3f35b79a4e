#!/bin/bash
# gateway-test.t - `gateway test` sends a trial message through the real profile, without a daemon
# or a case, and prints the gateway's response with its meaning.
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

out=$(shouwang gateway test sms 13800138001 2>&1)
is "$?" 0 "a message that the gateway takes"
like "$out" "accepted" "which is reported"
like "$(newest)" "13800138001" "it went to the phone"
like "$(newest)" "这是守望的测试短信" "and says what it is"
out=$(shouwang gateway test gateway/sms "+86 138-0013-8001" 2>&1)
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

start_daemon
is "$(items gateway list | jq -r .name | xargs)" "sms dead county" "the daemon reports their state"
stop_daemon
done_testing
