#!/bin/bash
# Runs the checks with npm's clients, which verify our signatures and speak our protocol
# independently.
. "$(dirname "$0")/../e2e/lib.sh"
use_overlay # messages must go out at once, at any hour
command -v node >/dev/null || skip_all "no node"
[ -d "$top/tests/system/peers/node_modules" ] || skip_all "run npm ci in tests/system/peers first"

write_config
start_daemon || exit 1
cd "$top/tests/system/peers" || exit 1
node publish.mjs "tcp://127.0.0.1:$router_port" "http://127.0.0.1:$http_port/api/v1/status" >"$work/publish.tap"
ok $? "npm's zeromq and cloudevents publish"
sed 's/^/    /' "$work/publish.tap"
stop_daemon TERM
is $daemon_status 0 "the daemon ends cleanly"

. "$top/tests/system/e2e/keys.sh"
theirs=$(node curve.mjs keygen "$work/npm.json")
bus=tcp://127.0.0.1:$(free_ports 1)
rm -rf "$work/data"
secure_config "      - {key: \"$theirs\"}
  sub: [{connect: \"$bus\", feed: 医保局, key: \"$theirs\", key_file: county.key}]"
sed -i 's,source: /yibao,&\, areas: ["610999101201"],' "$work/rules/system/schema.yaml"
small_county
start_daemon && shouwang event import "$work/county"
node curve.mjs publish "$work/npm.json" "$secure" "$server_key" "$bus" >"$work/curve.tap"
ok $? "npm's zeromq with CURVE: the router, and a bus whose gaps it fills"
sed 's/^/    /' "$work/curve.tap"
is "$(logged bus) $(metric credentials_unknown_total) $(metric 'feed_rejected_total{feed="医保局"}')" "1001 1001 1 4" \
    "the daemon counts the same"
stop_daemon TERM

node standardwebhooks.mjs "$build/tests/system/peers/post_webhook" >"$work/webhooks.tap"
ok $? "npm's standardwebhooks verifies"
sed 's/^/    /' "$work/webhooks.tap"
node clouds.mjs "$build/shouwang" "$top/rules" "$work" >"$work/clouds.tap"
ok $? "the clouds' own SDKs verify"
sed 's/^/    /' "$work/clouds.tap"
done_testing
