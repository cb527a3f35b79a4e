#!/bin/bash
# A reload names each changed key that needs a restart, and refuses gateways that cannot carry what
# is routed to them.
. "$(dirname "$0")/../lib.sh"

robot='  chat: {profile: dingtalk-robot, secrets: {access_token: "https://oapi.dingtalk.com/robot/send?access_token=5e1f"}}'
gateways=$robot
write_config
start_daemon
waiting_keys() { shouwang rules reload 2>&1 | sed -n 's/.*warning: \(.*\) has changed.*restart.*/\1/p' | xargs; }

is "$(waiting_keys)" "" "an unchanged file needs no restart"
sed -i -e 's/^intake: {allow_plain: true, \(.*\)}$/intake: {\1, allow_plain: true} # reordered/' \
    -e '$a\  spare: {profile: wecom-robot, secrets: {key: k}}' "$SHOUWANG_CONFIG"
is "$(waiting_keys)" "" "nor do a comment, another order and a new gateway"
sed -i -e 's/, pub: [^]]*]/, credit: 500/' -e '1i log: {level: warn}' "$SHOUWANG_CONFIG"
is "$(waiting_keys)" "intake.pub intake.credit log.level" "removed and added keys are named"
is "$(waiting_keys)" "intake.pub intake.credit log.level" "at every reload"
like "$(cat "$work/daemon.log")" "intake.credit has changed" "and in the log"
stop_daemon
start_daemon
is "$(waiting_keys)" "" "until the restart"

echo 'channels: [{gateway: chat}]' >>"$work/rules/system/people.yaml"
for command in "config check" "rules reload"; do
    said=$(shouwang $command 2>&1)
    is $? 1 "$command refuses texts that are routed to a chat robot"
    like "$said" "no gateway chat that writes to people" "and names it"
done
sed -i '$d' "$work/rules/system/people.yaml"
sed -i 's/source: yibao}/source: yibao, answers: spare}/' "$(find "$work/rules" -name schema.yaml)"
like "$(shouwang config check 2>&1)" "error: answers: the configuration has no gateway spare" "a robot takes no results of visits"
sed -i 's/dingtalk-robot/wecom-robot/; s/{access_token:/{key:/' "$SHOUWANG_CONFIG"
said=$(shouwang config check 2>&1)
like "$said" "key is not the address of a wecom-robot" "another messenger's address is refused"
is "$(grep -c 5e1f <<<"$said")" 0 "without showing it"
stop_daemon
done_testing
