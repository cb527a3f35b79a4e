#!/bin/bash
# upgrade.t - upgrades the real package of release 2.0 under dpkg and systemd, on SQLite and on
# PostgreSQL. The county has edited its rules, masks names and uses a provider's templates, so it first
# has to follow the instructions with which the installation stops. EARLIER names the package of 2.0.
[ "$(id -u)" -eq 0 ] || exec sudo --preserve-env=SHOUWANG_BUILD,EARLIER "$0" "$@"
. "$(dirname "$0")/../e2e/lib.sh"
[ -n "${EARLIER:-}" ] || skip_all "set EARLIER to the package of release 2.0"
if [ $# -eq 0 ]; then
    for database in sqlite3 postgresql; do
        "$0" $database | sed -n '/^not ok\|^Bail out\|^#/s/^/# /p'
        ok "${PIPESTATUS[0]}" $database
    done
    done_testing
    exit
fi
database=$1
unset SHOUWANG_TEST_RESPONSES && rm "$work/responses" # some come from the earlier release
for helpers in machine.sh ../e2e/{pages,login,two_townships}.sh; do . "$(dirname "$0")/$helpers"; done
package=$(ls -t "$build"/shouwang_*_"$(dpkg --print-architecture)".deb | head -n 1)
etc=$machine/etc/shouwang
install='apt-get install -y -o Dpkg::Options::=--force-confold ./shouwang_*.deb'

# The helpers of the end-to-end tests reach the service in the container.
shouwang() { nsenter -t "$init" -m -n -p env -i LC_ALL=C.UTF-8 /usr/bin/shouwang "$@"; }
curl() { nsenter -t "$init" -n curl --noproxy '*' "$@"; }
http_port=7480 pages=http://127.0.0.1:7481
runs() { # runs COMMAND NAME
    output=$(inside "set -e; $1")
    passes $? "$2" "$output"
}

# ---- a county on 2.0 -----------------------------------------------------------------------------

{ make_machine "$package" "$database" && fetch_packages "$EARLIER" && cp "$EARLIER" "$machine/srv/earlier.deb" &&
    cp "$package" "$home" && boot_machine; } >"$work/make.log" 2>&1
ok $? "a bare Debian boots"
runs "export DEBIAN_FRONTEND=noninteractive LANG=C.UTF-8; apt-get update
    apt-get install -y --no-install-recommends /srv/earlier.deb $database; systemctl stop shouwangd; mkdir -p $work/county" \
    "2.0 is installed"
[ $failed -eq 0 ] || exit 1
container=/proc/$init/root
ln -s "$container$work/county" "$work/county"
ln -s "$container/run/shouwang" "$work/data"
nsenter -t "$init" -n "$build/tests/system/e2e/sink" "$work/sink.jsonl" >"$work/sink.port" 2>"$work/sink.log" &
pids="$pids $!"
wait_for test -s "$work/sink.port"

if [ "$database" = postgresql ]; then
    runs "runuser -u postgres -- psql -c \"CREATE ROLE county LOGIN PASSWORD 'secret'; CREATE SCHEMA AUTHORIZATION county\"
        rm /var/lib/shouwang/shouwang.*" "the county has a schema"
    echo 'database: {url: "postgresql://county@127.0.0.1/postgres", password_file: secrets/password}' >>"$etc/shouwang.yaml"
fi
cat >>"$etc/shouwang.yaml" <<END
gateways:
  sms: {profile: kannel, params: {base: "http://127.0.0.1:$(<"$work/sink.port")"}, secrets: {password_file: secrets/password}}
  spare:
    profile: aliyun
    params: {access_key_id: LTAI5t, sign_name: 青岭县农业农村局}
    secrets: {access_key_secret_file: secrets/password}
    templates:
      - {id: SMS_1, any: true, text: "工作提醒：\${a}，\${b}，\${c}，\${d}"}
END
echo 'channels: [{gateway: sms}, {gateway: spare}]' >>"$etc/rules/people.yaml"
sed -i 's/^names_in_sms: full/names_in_sms: masked/; s/^# link:/link:/; s/^signature: .*/signature: 青岭县农业农村局/
    /^alert:/s/入户/上门/' "$etc/rules/messages.yaml"
sed -i '/^debt_line:/{s/value: 20000/value: 18000/; s/source: .*/source: 青政办发7号}/}' "$etc/rules/params.yaml"
runs 'cd /etc/shouwang/secrets; (umask 027; echo secret >password); cd; systemctl start shouwangd' "it starts with the county's edits"
[ $failed -eq 0 ] || exit 1

two_townships
add_team_leader 7 冯专干 county
shouwang case act 101 needs_help --by C5 >>"$work/commands.log"
sign_in first 4
sign_in second 7
changes='{"params":{"one_line":"70"}}'
visit first /api/v1/rules/preview -G --data-urlencode "changes=$changes" >/dev/null
command_of first tuning/propose "$(jq -c --arg changes "$changes" \
    '{$changes, seal, concerned: .household_effect.changed_count, reason: "试"}' "$work/body")" >/dev/null
is "$(command_of second review/approve "$(items review list --kind tuning | jq -c '{review}')")" 200 "two officers tune a number"
runs "shouwang setting set text.withdrawn '更正:编号{{case}},{{place}}{{name}}的预警原因已不成立,不必再为此上门。'" \
    "a text is reworded in the workbench"

cases() { items case list --all | jq -c '[.case, .household.id, .state.name, .level.name, .owner.id, .due]'; }
alerts() { texts_to 1 | grep -oP '"text":.*?红色预警.*?编号\K\d+' | xargs; }
messages() { items message list | jq -c 'select(.case) | [.id, .case]'; }
becomes 100 "the cadre gets an alert" alerts
known=$(cases)
is "$(wc -l <<<"$known")" 2 "there are two cases"

# ---- the installation stops ----------------------------------------------------------------------

installation() {
    inside 'find /etc/shouwang* /usr/bin/shouwang* /usr/share/shouwang -printf "%p %s %C@\n" | sort | md5sum
        systemctl show -P MainPID shouwangd; dpkg-query -W -f "\${db:Status-Status} \${Version}" shouwang'
}
before=$(installation)
! instructions=$(inside "$install")
passes $? "the upgrade stops" "$instructions"
is "$(installation)" "$before" "with the same files, process and package"
like "$instructions" "messages.yaml: names_in_sms: masked" "it names the masked names"
step() { grep -F "$1" <<<"$instructions" | tr -d '\r'; } # step PART: prints those commands
runs "$(step 'dpkg-deb -x'; step new/print.yaml)" "its first step prints the templates"
ids=$(grep -oP '^\w+(?=  )' <<<"$output" | sed 's/.*/&: SMS_&/' | paste -sd ,)
is "$(grep -o SMS_ <<<"$ids" | wc -l)" 24 "all 24 of them"
sed -i '/^names_in_sms:/d' "$etc/rules/messages.yaml"
runs "$(step 'cp -a'); systemctl restart shouwangd" "2.0 can be restarted while the provider reviews them"
sed -i "/id: SMS_1,/d; s/^    templates:/& {${ids%,*}}/" "$etc/shouwang.yaml.next"
! output=$(inside "$(step 'config check')")
passes $? "the last step refuses a missing id" "$output"
like "$(inside 'shouwang version; shouwang config check')" "SUCCESS" "and leaves 2.0 its configuration"

# ---- the upgrade ---------------------------------------------------------------------------------

sed -i "s/^    templates: .*/    templates: {$ids}/" "$etc/shouwang.yaml.next"
sent=$(messages)
runs "export LANGUAGE=zh_CN; $(step 'config check')" "with all ids it installs"
like "$(shouwang version)" "$(dpkg-deb -f "$package" Version)" "the new release"
like "$output" 'messages.yaml: alert: "{{level}}预警:{{place}}{{name}}{{cause}},请{{deadline}}上门' "it names the text from the file"
like "$output" "规则文件里没有 withdrawn 了" "and the one from the workbench"
like "$(items audit list setting)" 不必再为此上门 "whose wording remains in the audit records"
is "$(grep -oP '\w+(?= 已不起作用)' <<<"$output" | sort -u)" link "only a key that the county wrote gets a warning"
if [ "$database" = postgresql ]; then
    like "$output" "shouwang rules reload" "a county on PostgreSQL is told to activate the rules"
    runs "shouwang rules reload" "and does so"
fi
becomes false "the county is evaluated" status_of .county.is_evaluating
is "$(status_of .active_rules.is_last_reload_good) $(items rules list | grep -c '"former_below_line"')" "true 1" \
    "the new rules are active"
is "$(cases)" "$known" "cases, owners and deadlines are the same"
value_of() { shouwang tuning show --format json | jq -r ".tunable_parameters[] | select(.name == \"$1\") | .value"; }
is "$(value_of debt_line) $(value_of one_line)" "18000 70" "so are the numbers from the file and the workbench"
is "$(messages)" "$sent" "there is no new message about a case"
house_lost H100422
becomes "100 102" "the cadre gets the next alert, and the earlier one only once" alerts
like "$(texts_to 1 | tail -n 1)" 青岭县农业农村局 "with the county's signature"
runs "shouwang db verify" "the record is intact"
done_testing
