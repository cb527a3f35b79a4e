#!/bin/bash
# Checks the OpenAPI document with npm's validator, and calls the daemon with a client that oazapfts
# generates from the document.
. "$(dirname "$0")/../e2e/lib.sh"
. "$top/tests/e2e/pages.sh"
command -v node >/dev/null || skip_all "no node"
[ -d "$top/tests/peers/node_modules" ] || skip_all "run npm ci in tests/peers first"

write_config
start_daemon || exit 1
pages_county
token=$(shouwang token create peer --area 610999000000 --days 1 --allow 'case list' \
    --allow 'silence add' 2>/dev/null)
cd "$work" && ln -s "$top/tests/peers/node_modules" . || exit 1
shouwang schema openapi >openapi.json

is "$(node_modules/.bin/validate-api openapi.json | jq -c .)" '{"valid":true}' "the document is valid OpenAPI 3.1"
node_modules/.bin/oazapfts --argumentStyle=object openapi.json client.ts
ok $? "oazapfts generates a client"
is "$(node "$top/tests/peers/openapi.mjs" "http://127.0.0.1:$http_port" "$token" "$(county_date -d '3 days' +%F)" | xargs)" \
    "200 100 H100421 200 done 403 Forbidden" "the client lists cases, adds a silence and reads a problem"
is "$(items silence list | jq -r .by)" token/peer "the silence exists"
done_testing
