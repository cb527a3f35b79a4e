#!/bin/bash
# Tests the HTTP endpoint with third-party clients: npm's cloudevents, and the example clients and
# proxy of daemon/doc/reference/http-events.md, taken verbatim.
. "$(dirname "$0")/../e2e/lib.sh"
use_overlay # a bill over a fixed line must open a case at once
. "$top/tests/system/e2e/departments.sh"
[ -d "$top/tests/system/peers/node_modules" ] || skip_all "run npm ci in tests/system/peers first"
open_to_departments || exit 1

is "$(node "$top/tests/system/peers/post.mjs" "$url" yibao | paste -sd,)" \
    "structured 1 0,binary 1 0,binary 0 1,batch of 3 1 1 1:foreign_source" "npm's cloudevents in three modes"

block() { sed -n "/^\`\`\`$1\$/,/^\`\`\`\$/{/^\`\`\`/!p}" "$top/daemon/doc/reference/http-events.md"; }
clients="sh:sh:send.sh python:python3:send.py java:java:Send.java js:node:send.mjs"
export URL=$url TOKEN=yibao
declare -A sender
stop_daemon
for client in $clients; do
    IFS=: read -r language program file <<<"$client"
    mkdir "$work/$language" && cd "$work/$language" || exit 1
    block "$language" >"$file"
    block json | sed "s/JS001/$language/; s/2026-03-05/$(county_date +%F)/" >events.json
    timeout "$patience" "$program" "$file" >said 2>complained &
    sender[$language]=$!
    pids="$pids $!"
done
for language in "${!sender[@]}"; do wait_for test -s "$work/$language/complained"; done
start_daemon
for client in $clients; do
    IFS=: read -r language program file <<<"$client"
    cd "$work/$language" || exit 1
    wait "${sender[$language]}"
    is "$? $(jq .stored said) $(($(wc -l <"$file") <= 10))" "0 1 1" "$language: ten lines wait for the daemon and report"
    output=$(TOKEN=old timeout "$patience" "$program" "$file" 2>&1) && output="it went well"
    like "$output" "was good until" "$language: and fail with the reason"
done

# ---- certificates --------------------------------------------------------------------------------
cd "$work" || exit 1
certificate() { # certificate FILE NAME [OPENSSL_OPTION…]
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$1.key" -out "$1.pem" -subj "/CN=$2" "${@:3}" 2>/dev/null
}
certificate departments county
certificate server localhost
certificate yibao yibao -CA departments.pem -CAkey departments.key
certificate forged yibao
port=$(free_ports 1)
cat >nginx.conf <<END
daemon off; master_process off; pid nginx.pid; events {}
http { access_log off; $(for kind in client_body proxy fastcgi uwsgi scgi; do echo "${kind}_temp_path $kind;"; done)
server { listen 127.0.0.1:$port ssl; ssl_certificate server.pem; ssl_certificate_key server.key;
$(block nginx | sed "s/7480/$http_port/; s/PROXY_TOKEN/proxy/") } }
END
nginx -p "$work" -c nginx.conf -e nginx.log &
pids="$pids $!"
url=https://localhost:$port/events
wait_for curl -sk "$url"
through() { bill tls | post "$1" json --cacert server.pem "${@:2}"; }
is "$(through '' --cert yibao.pem --key yibao.key) $(through yibao)" "202 202" "through nginx by certificate, or by token"
is "$(through '' --cert forged.pem --key forged.key) $(through '' -H 'X-Client-Subject: CN=yibao')" "400 401" "not by one's own certificate, or header"
done_testing
