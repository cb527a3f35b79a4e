#!/bin/bash
# Tests a real Alertmanager behind a real nginx with a self-signed certificate, as a county would
# run it.
. "$(dirname "$0")/../e2e/lib.sh"
use_overlay # messages must go out at once, at any hour

read -r port tls <<<"$(free_ports 2 | xargs)"
printf 'route: {receiver: none}\nreceivers: [name: none]\n' >"$work/am.yml"
prometheus-alertmanager --config.file "$work/am.yml" --storage.path "$work/am" --cluster.listen-address "" \
    --web.listen-address "127.0.0.1:$port" 2>"$work/am.log" &
pids="$pids $!"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=other -keyout "$work/key" -out "$work/cert" 2>/dev/null
pin=sha256//$(openssl x509 -pubkey -noout <"$work/cert" | openssl pkey -pubin -outform der | openssl sha256 -binary | base64)
cat >"$work/nginx.conf" <<END
daemon off; master_process off; pid nginx.pid; events {}
http {
    access_log off;
    $(printf '%s_temp_path tmp; ' client_body proxy fastcgi uwsgi scgi)
    server {
        listen 127.0.0.1:$tls ssl; ssl_certificate cert; ssl_certificate_key key;
        location /api/ { proxy_pass http://127.0.0.1:$port; }
        location /moved/ { return 307 /api/v2/alerts; }
        location /small/ { client_max_body_size 10; }
        location /busy/ { add_header Retry-After 7 always; return 429; }
        location /down/ { proxy_pass http://127.0.0.1:1; }
        location /cut/ { return 444; }
    }
}
END
nginx -p "$work" -c nginx.conf -e nginx.log &
pids="$pids $!"
wait_for curl -fks "https://127.0.0.1:$tls/api/v2/status"
ok $? "both run"

at() { echo "  $1: {profile: alertmanager, params: {base: \"https://127.0.0.1:$tls$2\"}, change: {request: {pinned_key: \"$3\"}}}"; }
gateways=$(
    at team "" "$pin"
    at unpinned "" ""
    at stranger "" "sha256//$(head -c32 /dev/zero | base64)"
    for name in moved small busy down cut; do at $name /$name "$pin"; done
)
write_config
try() { shouwang gateway test "$1" 2>&1; }
like "$(try unpinned)" "certificate" "nobody vouches for the certificate"
like "$(try stranger)" "pinned" "another key than the pinned one"
like "$(try moved)" "out of order" "a redirect is not followed"
like "$(try small)" "refused" "413"
like "$(try busy)" "too fast" "429"
like "$(try down)" "not now" "502"
like "$(try cut)" "not now" "cut off"

small_county
start_daemon && shouwang event import "$work/county"
event b1 medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":6000}' | shouwang event publish -
alerts() { amtool --alertmanager.url "http://127.0.0.1:$port" alert query -o json | jq -r ".[] | $1"; }
becomes "100 warning 大溪镇石桥村" "the alert is there, and none of those before" alerts '.labels | "\(.case) \(.severity) \(.place)"'
like "$(alerts .annotations.summary)" "医疗支出超线" "in words"

sed -i '/^  team:/s|sha256//[^"]*||' "$work/shouwang.yaml"
shouwang rules reload >/dev/null 2>&1
event b2 medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":90000}' | shouwang event publish -
is_doubted() { items message list --gateway team | jq -r .detail | grep -q certificate; }
wait_for is_doubted
ok $? "a pin that is taken away leaves no trust behind"
done_testing
