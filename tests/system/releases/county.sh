# county.sh - what `store` and ../e2e/operation/upgrade-releases.t share. Source after lib.sh.
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/login.sh"
stored=$work/stored # the configuration's template, and what the release has printed

start_sink
read -r http_port pages_port < <(free_ports 2 | xargs)
pages=http://127.0.0.1:$pages_port

# Writes the stored configuration, with the folder and ports of this run.
configure() {
    sed "s,@WORK@,$work,; s,@HTTP@,$http_port,; s,@PAGES@,$pages_port,; s,@SINK@,$sink_port," \
        "$stored/shouwang.yaml" >"$SHOUWANG_CONFIG"
}

does() { shouwang "$@" >>"$work/commands.log" 2>&1; }
publish() { event "$@" | does event publish -; } # publish ID TYPE SUBJECT DATA
bill() { publish "$1" medical.bill "person/$2" '{"kind":"inpatient","self_paid":'"$3}"; } # bill ID PERSON YUAN
case_of() { items case list --all | jq -r "select(.household.id == \"$1\") | $2"; } # case_of HOUSEHOLD FILTER
is_idle() { [ "$(status_of .county.is_evaluating)$(items message list --waiting)" = false ]; }

rows_of() { # rows_of NOUN: prints the noun's list, one row per line
    case $1 in
    case) set -- case --all ;;
    application) set -- application --state unconfirmed ;;
    esac
    items "$1" list --limit 1000 "${@:2}"
}
