#!/bin/bash
# Tests access control over HTTP. Web pages, strangers behind a proxy and other local accounts can
# neither read personal data nor forge replies. Silent and slow clients cannot lock others out.
. "$(dirname "$0")/../lib.sh"
use_overlay # messages must go out at once, at any hour

start_sink
echo pw >"$work/password"
chmod 600 "$work/password"
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
write_config
small_county
printf '#!/bin/sh\nulimit -n 256\nexec "%s" "$@"\n' "${daemon:-$build/shouwangd}" >"$work/few-descriptors"
chmod +x "$work/few-descriptors"
daemon=$work/few-descriptors
start_daemon
shouwang event import "$work/county"
event b1 medical.bill household/H100421 '{"person":"P1","kind":"inpatient","self_paid":6000}' |
    shouwang event publish -
case_is() { [ "$(shouwang case show 100 --format json | jq -r .state.name)" = "$1" ]; }
wait_for case_is open
ok $? "a case is open"
base="http://127.0.0.1:$http_port"
code() { curl -s -o /dev/null -w '%{http_code}' "$@"; }
reply="from=13800138001&text=100%203%20%E5%A4%96%E5%87%BA&id=x"

# ---- a page in a browser on this machine ---------------------------------------------------------
is "$(code "$base/in/sms/mo?$reply")" 403 "an <img> does not know the secret"
is "$(code "$base/in/sms/mo/$(printf '%032d' 0)?$reply")" 403 "nor does a guess"
mo=$(in_url mo)
is "$(code -H 'Sec-Fetch-Site: cross-site' -H 'Sec-Fetch-Mode: no-cors' -H 'Sec-Fetch-Dest: image' "$mo?$reply")" 403 \
    "and if it did, a browser is no gateway"
is "$(code -H 'Origin: http://evil.example' -X POST "$mo?$reply")" 403 "nor is one that posts"
is "$(code -H 'Host: evil.example' "$base/api/v1/status")" 421 "a page's own name that points here"
is "$(code -H "Host: evil.example:$http_port" "$base/metrics")" 421 "also with the right port"
is "$(code -H 'Host: evil.example' "$base/in/../metrics" --path-as-is)" 404 "nor through the gateways' folder"
case_is open
ok $? "the case is as it was"

# ---- public paths --------------------------------------------------------------------------------
for path in /-/healthy /-/ready /metrics /api/v1/status; do
    is "$(code "$base$path")" 200 "$path"
done
for path in explain?household=H100421 household/list?unowned=true event/pending staff/list?unreachable=true match/list \
    storm/list register/codes gateway/setup; do
    is "$(code "$base/api/v1/$path")" 401 "not on the port without a token: $path"
done
is "$(code -X POST "$base/-/reload")" 404 "nor reload"
! curl -s "$base/api/v1/status" | grep -q -E '张|王干部|13800138|H10042'
ok $? "status names nobody"

# ---- a carelessly configured proxy, with only proxy_pass -----------------------------------------
if command -v nginx >/dev/null; then
    proxy_port=$(free_ports 1)
    cat >"$work/nginx.conf" <<END
daemon off; pid $work/nginx.pid; error_log $work/nginx.log;
events {}
http {
  access_log off; client_body_temp_path $work; proxy_temp_path $work; fastcgi_temp_path $work;
  uwsgi_temp_path $work; scgi_temp_path $work;
  server { listen 127.0.0.1:$proxy_port; location / { proxy_pass $base; } }
}
END
    nginx -p "$work" -c "$work/nginx.conf" 2>>"$work/nginx.log" &
    pids="$pids $!"
    proxy="http://127.0.0.1:$proxy_port"
    wait_for curl -fs "$proxy/-/healthy"
    ok $? "nginx forwards"
    is "$(code "$proxy/api/v1/explain?household=H100421")" 401 "no household's page through it"
    is "$(code -X POST "$proxy/-/reload")" 404 "no reload"
    is "$(code "$proxy/in/sms/mo?$reply")" 403 "no reply without the secret"
else
    ok 0 "# SKIP nginx is not installed"
fi

# ---- the control socket --------------------------------------------------------------------------
is "$(stat -c %a "$work/data/control")" 660 "for the service's account and group"
stop_daemon KILL
like "$(shouwang rules reload 2>&1)" "$work/data/control: Connection refused" "after a crash the tool says that nobody is there"
start_daemon
shouwang rules reload >/dev/null
ok $? "and the next daemon takes the place of the dead one"
if [ "$(id -u)" = 0 ]; then
    chmod 755 "$work" "$work/data"
    chmod 644 "$SHOUWANG_CONFIG"
    out=$(setpriv --reuid 65534 --regid 65534 --clear-groups "$build/shouwang" rules reload 2>&1)
    is $? 1 "another account may not reload"
    like "$out" "$work/data/control is for the service's account and its group only" "and hears why"
else
    ok 0 "# SKIP only root can be somebody else"
fi

# ---- many concurrent reloads ---------------------------------------------------------------------
loads() { grep -c 'component=rules msg="active"' "$work/daemon.log"; }
before=$(loads)
is "$(perl -MIO::Socket::UNIX -e '
    my @all = map { IO::Socket::UNIX->new(Peer => $ARGV[0]) } 1 .. 40;
    print $_ "POST /-/reload HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n" for @all;
    print scalar grep { readline($_) =~ /^HTTP.1.1 200 / } @all' "$work/data/control")" 40 "40 reloads at once are answered"
n=$(($(loads) - before))
ok "$((n < 1 || n >= 40))" "by few that are really made ($n)"

# ---- many silent and slow clients ----------------------------------------------------------------
perl -MIO::Socket::INET -e '
    my ($port, $n) = @ARGV;
    $SIG{PIPE} = "IGNORE";
    my @all = map { IO::Socket::INET->new(PeerAddr => "127.0.0.1", PeerPort => $port) } 1 .. $n;
    $| = 1; print "connected\n";
    while (1) { # every second client sends an occasional byte and never finishes its request
        for (0 .. $#all) { $all[$_] and $_ % 2 and syswrite $all[$_], $_ % 4 == 1 ? "GET /" : "G" }
        select undef, undef, undef, 0.5;
    }' "$http_port" 400 >"$work/crowd" 2>/dev/null &
pids="$pids $!"
wait_for grep -q connected "$work/crowd"
ok $? "400 strangers hold connections"
served=0 # within 5 s, since after 10 s the server drops the slow clients anyway
for _ in $(seq 20); do [ "$(code -m 5 "$base/-/healthy")" = 200 ] && served=$((served + 1)); done
is $served 20 "health is answered all the same"
is "$(code -m 5 "$mo?from=13800138001&text=100%201&id=y")" 200 "and a cadre's reply taken"
wait_for case_is visited
ok $? "which moves the case"
asked() { grep -c cgi-bin/sendsms "$work/sink.jsonl"; }
before=$(asked)
event b2 medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":50000}' |
    shouwang event publish -
more() { [ "$(asked)" -gt "$before" ]; }
wait_for more
ok $? "and gateways are reached, with 256 descriptors for all"
done_testing
