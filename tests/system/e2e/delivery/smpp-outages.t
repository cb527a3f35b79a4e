#!/bin/bash
# Follows daemon/doc/guide/kannel.md to a real Kannel on an SMPP line, with its callbacks through nginx.
# Then kills each of the three while a red alert is under way. The guide's commands and the shipped
# kannel.conf and nginx-pages.conf are changed only in their paths, ports and host names.
. "$(dirname "$0")/../lib.sh"

read -r admin box send smpp proxy <<<"$(free_ports 5 | xargs)"
start_sink
gateways="  team: {profile: standard-webhooks, params: {url: \"http://127.0.0.1:$sink_port/ok\"}}"
write_config
mkdir -p "$work"/{etc/{shouwang/secrets,kannel,default},var/log/kannel,usr/share/doc/shouwang/systemd,carrier}
ln -s "$SHOUWANG_CONFIG" "$work/etc/shouwang/shouwang.yaml"
ln -s etc/shouwang/secrets "$work/secrets"
relocate() {
    sed -E -e "s,/etc/ssl/shouwang,$work,; s,/(etc|var|usr)/,$work&,g; s/-o kannel //" \
        -e "s/\b13000\b/$admin/; s/\b13001\b/$box/; s/\b13013\b/$send/; s/\b2775\b/$smpp/; s/smsc.carrier.example/127.0.0.1/" \
        -e "s,our_base: \"[^\"]*,our_base: \"https://127.0.0.1:$proxy,; s/listen 443/listen 127.0.0.1:$proxy/; s/:7480/:$http_port/"
}
relocate <"$top/systemd/kannel.conf" >"$work/usr/share/doc/shouwang/systemd/kannel.conf"

# ---- the three servers ---------------------------------------------------------------------------
declare -A pid
is_listening() { (exec 3<>"/dev/tcp/127.0.0.1/$1"); }
launch() { # launch NAME PORT COMMAND…
    "${@:3}" >>"$work/$1.log" 2>&1 </dev/null &
    pid[$1]=$!
    pids="$pids $!"
    wait_for is_listening "$2"
}
crash() { for name; do kill -KILL "${pid[$name]}" && wait "${pid[$name]}"; done 2>/dev/null; }
# Kannel takes its time over the SIGTERM with which lib.sh ends a test's processes.
at_exit 'code=$?; crash "${!pid[@]}"; (exit $code); finish'
start_carrier() { launch carrier "$smpp" "$top/tests/system/e2e/carrier" "$smpp" "$work/carrier"; }
start_nginx() { launch nginx "$proxy" nginx -p "$work" -c nginx.conf -e stderr; }
start_kannel() {
    launch bearerbox "$box" bearerbox -v 2 "$work/etc/kannel/kannel.conf" &&
        launch smsbox "$send" smsbox -v 2 "$work/etc/kannel/kannel.conf"
}
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=test \
    -keyout "$work/key.pem" -out "$work/certificate.pem" 2>"$work/openssl.log"
cat >"$work/nginx.conf" <<END
daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
http {
access_log nginx-access.log; $(printf '%s_temp_path temp; ' client_body proxy fastcgi uwsgi scgi)
$(relocate <"$top/systemd/nginx-pages.conf")
}
END

has_text() { grep -q "^13800138001.*$1" "$work/carrier/inbox"; }
reply() { printf '13800138001\t%s\n' "$1" >"$work/carrier/new" && mv "$work/carrier/new" "$work/carrier/$count.reply"; }
has_line() { grep -q "$1" "$work/daemon.log"; }
check() { wait_for "${@:2}"; ok $? "$1"; } # check NAME COMMAND…

# ---- the guide -----------------------------------------------------------------------------------
small_county
for n in 3 4; do
    echo "H10042$n,610999101201,王五$n,none,3,60000,true" >>"$work/county/households.csv"
    echo "A1$n,H10042$n,,C1,,2026-01-01," >>"$work/county/assignments.csv"
done
start_daemon && start_carrier && start_nginx && shouwang event import "$work/county" 2>"$work/import.log"
ok $? "a county, a carrier and nginx"
apt-get() { :; }
systemctl() { [ "$1" = stop ] || start_kannel; }
block() { awk -v n="$2" -v fence="\`\`\`$1" '/^```$/ { on = 0 } on; $0 == fence { on = ++seen == n }' "$top/daemon/doc/guide/kannel.md"; }
eval "$(block sh 1 | relocate; block sh 2 | relocate)" >"$work/typed.log" 2>&1
ok $? "Kannel starts as the guide sets it up"

eval "$(block sh 3)" >"$work/test.log" 2>&1 &
check "the test message arrives whole, although it is long" has_text '这是守望.\{60,\}测试[0-9]\{6\}$'
reply "$(grep -o '测试[0-9]*$' "$work/carrier/inbox")"
wait $!
ok $? "and its Chinese reply completes the round trip"
is "$(grep -cxf <(block text 1 | sed 's/…/.*/') "$work/test.log")" 3 "which is printed as in the guide"

# ---- outages -------------------------------------------------------------------------------------
collapse() { event "h$1" house.lost "household/H10042$1" '{"cause":"flood","damage":"collapsed"}' | shouwang event publish - 2>>"$work/import.log"; }
alert() { echo "case=$1 gateway=sms kind=alert attempt=[0-9]* status=$2"; }
report() { echo "message=$(items message list --case "$1" --to 13800138001 | jq -r 'select(.kind.name == "alert").id') case=$1 gateway=sms status=delivered"; }
state() { shouwang case show "$1" --format json | jq -r .state.name; }
answer() { # answer CASE: the cadre replies as soon as the alert is there
    check "  the alert arrives whole" has_text "红色预警.*$1 1.*未遇"
    reply "$1 1 需要帮扶"
}
counts() { # counts CASE
    becomes visited "  the reply counts" state "$1"
    check "  the log has the delivery report" has_line "$(report "$1")"
    check "  and the reply" has_line "msg=\"reply\" case=$1 gateway=sms result=needs_help"
}

crash carrier
collapse 1
check "the carrier is down: Kannel accepts the alert" has_line "$(alert 100 accepted)"
! has_line "$(report 100)"
ok $? "  which is not logged as delivered"
start_carrier
answer 100
counts 100

crash smsbox bearerbox
collapse 2
check "Kannel is down: the alert is deferred" has_line "$(alert 101 deferred)"
start_kannel
answer 101
counts 101

crash carrier
collapse 3
check "Kannel dies with an alert that it has accepted" has_line "$(alert 102 accepted)"
has_stored() { grep -rqa "id=$(report 102 | sed 's/^message=\| .*//g')&" "$work/var/spool/kannel/store"; }
wait_for has_stored
crash smsbox bearerbox
start_carrier && start_kannel
answer 102
counts 102

crash nginx
out=$(shouwang gateway test sms 13800138002 --wait 1)
is $? 1 "nginx is down: the test fails"
like "$out" "delivery report  NONE" "  and names the step"
collapse 4
answer 103
is_forwarded() { ! compgen -G "$work/carrier/*.reply"; }
wait_for is_forwarded
is "$(state 103)" open "  the reply waits in Kannel"
start_nginx
counts 103

token=$(in_url mo)
is "$(cat "$work"/{daemon,nginx,nginx-access}.log | grep -c "13800138\|${token##*/}")" 0 "neither our log nor nginx's has a phone or the secret"
stop_daemon
done_testing
