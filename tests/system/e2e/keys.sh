# keys.sh - a county whose departments publish to the CURVE-secured endpoint. Source after lib.sh.

# key NAME: prints the public key, creating the pair if needed
key() { shouwang feed keygen "$work/$1.key" 2>/dev/null; }

# secure_config [YAML]: gives the feed 医保局 the key yibao, and appends YAML under intake: feeds:.
secure_config() {
    write_config
    secure=tcp://127.0.0.1:$router_port
    server_key=$(key county)
    sed -i 's,^  医保局: {.*,  医保局: {period: 15d\, source: /yibao},' "$work/rules/system/schema.yaml"
    sed -i '/^intake:/d' "$SHOUWANG_CONFIG"
    cat >>"$SHOUWANG_CONFIG" <<END
intake:
  router: ["ipc://events"]
  memory: 16
  secure:
    - {listen: "$secure", key_file: county.key}
  feeds:
    医保局:
      - {key: "$(key yibao)"}
${1:-}
END
}

publisher() { # publisher KEY ARGUMENT…: replaces the calling shell (exec)
    run "$build/shouwang" event publish --endpoint "$secure" --key "$work/$1.key" --server-key "$server_key" "${@:2}"
}
send() { (publisher "$@" 2>&1); }
metric() { curl -fs "http://127.0.0.1:$http_port/metrics" | awk -v m="shouwang_$1" '$1 == m { print $2 }'; }
metric_is() { test "$(metric "$1")" "$2" "$3"; } # metric_is NAME -gt 0
peak() { awk '/VmHWM/ { print int($2 / 1024) }' "/proc/$daemon_pid/status"; } # peak memory in MiB
rogue() { "$build/tests/system/e2e/rogue" "$@" <&0 & pids="$pids $!"; }

more_households() { # more_households N: adds one-person households Q0 … to small_county
    seq 0 $(($1 - 1)) | awk '{ print "G" $1 ",610999101201,某某,none,1,60000,true" }' >>"$work/county/households.csv"
    seq 0 $(($1 - 1)) | awk '{ print "Q" $1 ",G" $1 ",某某" }' >>"$work/county/persons.csv"
    households=$1
}
bills() { # bills PREFIX N: prints small bills for those households
    seq "$2" | awk -v id="$1" -v n="$households" '{ print "{\"specversion\":\"1.0\",\"id\":\"" id "-" $1 "\",\"source\":\"/yibao\"," \
        "\"type\":\"medical.bill\",\"subject\":\"person/Q" $1 % n "\",\"data\":{\"kind\":\"outpatient\",\"self_paid\":1}}" }'
}
numbered() { # numbered PUBLISHER [FIRST]: gives the events on stdin sequence numbers
    awk -v name="$1" -v n="${2:-1}" '{ print "{\"sequence\":\"" n++ "\",\"publisher\":\"" name "\"," substr($0, 2) }'
}
among() { # among RANGES: prints the numbered events on stdin that are in ranges such as 3,17-19,501-
    awk -F'"' -v list="$1" 'BEGIN { n = split(list, range, ",") }
        { for (i = 1; i <= n; i++) {
            last = split(range[i], end, "-")
            if ($4 >= end[1] + 0 && (end[last] == "" || $4 <= end[last] + 0)) print
        } }'
}
logged() { # logged PREFIX: prints the total and the distinct number of such events in the log
    db "select count(*) || ' ' || count(distinct body ->> 'id') from event where kind = 1 and body like '%\"id\":\"$1-%'"
}
