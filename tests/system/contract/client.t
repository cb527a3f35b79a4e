#!/bin/bash
# Lints the OpenAPI document with Redocly, and reads and answers cases with a TypeScript
# client that is generated from it. Run it with `make test-client`.
. "$(dirname "$0")/../e2e/lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

cd "$work" || exit 1
ln -s "$top"/tests/pages/{node_modules,package.json} .
cp "$top"/tests/system/contract/*.ts .
PATH=$work/node_modules/.bin:$PATH
shouwang schema openapi >api.json

REDOCLY_TELEMETRY=off REDOCLY_SUPPRESS_UPDATE_NOTICE=true redocly lint --format stylish api.json >redocly.log 2>&1
ok $? "Redocly finds no error in the document"
openapi-typescript <api.json >api.d.ts &&
    tsc --strict --target es2022 --module nodenext --types node --skipLibCheck client.ts >tsc.log
ok $? "the generated client compiles under strict TypeScript"
is "$(grep -hvE '^ *(//|/\*)' client.ts | grep -E '\b(as|any)\b|[])a-z]![^=]')$(grep @ts- ./*.ts)" "" \
    "without a cast"

write_config
sed -i '/^feeds:/a\  平台: {source: /platform, types: [case.act], by: C1}' \
    rules/system/schema.yaml
digest=$(shouwang feed keygen --token feed.token 2>>setup.log)
sed -i "s/^intake: {/&feeds: {平台: [{token_sha256: \"$digest\", until: 2027-12-31}]}, /" "$SHOUWANG_CONFIG"
clock_at "2026-11-23 10:00"
start_daemon || exit 1
two_townships

token=$(shouwang token create platform --days 30 --area 610999000000 --allow 'case list' 2>>setup.log)
timeout 60 node client.js "http://127.0.0.1:$http_port" "$token" "$(cat feed.token)" >cases.txt 2>client.log
ok $? "the client runs"
is "$(head -1 cases.txt)" "101:H200421:open 100:H100421:open" "it reads all cases, page by page"
is "$(tail -1 cases.txt)" "101:H200421:open 100:H100421:visited" "and its answer moves one of them on"
done_testing
