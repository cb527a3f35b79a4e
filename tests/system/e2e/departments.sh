# departments.sh - a small county on the shipped rules, with departments that post events over HTTP.
# Source after lib.sh. Each feed's token is the name of its source.

digest() { printf %s "$1" | sha256sum | cut -d' ' -f1; }

open_to_departments() { # open_to_departments [CONNECTIONS]
    http_port=$(free_ports 1)
    url=http://127.0.0.1:$http_port/events
    cp -r "$top/rules" "$work/rules"
    sed -i '/^feeds:/,/^$/d' "$work/rules/system/schema.yaml"
    cat >>"$work/rules/system/schema.yaml" <<END
feeds:
  医保局: {period: 15d, source: yibao}
  气象局: {source: qixiang}
  乡镇: {source: daxi, areas: ["610999101201"]}
END
    mkdir -p "$work/data"
    cat >"$SHOUWANG_CONFIG" <<END
data: data
rules: rules
intake:
  router: ["ipc://$work/events"]
  feeds:
    医保局: [{token_sha256: "$(digest yibao)", until: 2099-12-31}, {token_sha256: "$(digest old)", until: 2026-01-01}, {certificate: CN=yibao}]
    气象局: [{token_sha256: "$(digest qixiang)", until: 2099-12-31}]
    乡镇: [{token_sha256: "$(digest daxi)", until: 2099-12-31}]
    银行: [{token_sha256: "$(digest bank)", until: 2099-12-31}]
http: {listen: "127.0.0.1:$http_port", connections: ${1:-100}, proxy_token_sha256: "$(digest proxy)"}
END
    small_county
    echo 610999101202,东沟村,610999101000 >>"$work/county/areas.csv"
    echo H100423,610999101202,王五,none,2,60000,true >>"$work/county/households.csv"
    echo P3,H100423,王五 >>"$work/county/persons.csv"
    echo T2,县专班,C2,team >>"$work/county/teams.csv"
    echo A4,,610999000000,,T2,2026-01-01, >>"$work/county/assignments.csv"
    start_daemon && shouwang event import --quiet "$work/county" 2>"$work/import.log"
}

from() { sed "s,\"source\":\"e2e\",\"source\":\"$1\","; }
bill() { event "$1" medical.bill person/P1 "{\"kind\":\"${2:-outpatient}\",\"self_paid\":10}" "${3:-}" | from yibao; }
batch() { paste -sd, | sed 's/.*/[&]/'; }
post() { # post TOKEN [TYPE [CURL_OPTION…]] <BODY: prints the status; `answer` prints the rest
    curl -s -o "$work/answer" -D "$work/headers" -w '%{http_code}' -H "Authorization: Bearer $1" \
        -H "Content-Type: application/${2:-json}" "${@:3}" --data-binary @- "$url"
}
answer() { jq -rc "$1" "$work/answer"; }
# publishes through the county's local endpoint
own() { shouwang event publish --quiet - 2>>"$work/publish.log"; }
