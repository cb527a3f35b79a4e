# year.sh - sends a county's year through the daemon, and prints medians. The scripts beside-*
# source it, and set $households and $rounds.
. "$(dirname "$0")/../../system/e2e/lib.sh"
set -e

fail() { echo "${0##*/}: $*" >"$work/why.log"; exit 1; } # lib.sh prints this log last

# Generates the register and the events in the folder `county`.
generate_year() {
    "$build/tests/data/county/county" --seed 7 --households "$households" --outpatient 2 --gateway "" county
    echo "A year of $households households: $(wc -l <county/history.jsonl) events, on $(nproc) cores."
}

# Prints the processor seconds of the daemon and of its finished children.
daemon_seconds() { awk -v hz="$(getconf CLK_TCK)" '{ print ($14 + $15 + $16 + $17) / hz }' "/proc/$daemon_pid/stat"; }

# Prints the processor seconds of the daemon's event loop, which is its main thread.
loop_seconds() { awk '{ print $1 / 1e9 }' "/proc/$daemon_pid/task/$daemon_pid/schedstat"; }
peak_kib() { awk '/VmHWM/ { print $2 }' "/proc/$daemon_pid/status"; }

# Starts a new county with the register as a backfill. It runs the programs in $build on the rules in
# $rule_folder.
start_county() {
    rm -rf data
    write_config
    clock_at "2026-11-21 09:00"
    start_daemon
    shouwang event import --backfill --as-of 2025-11-21 county >import.log 2>&1
}

# Sets $stored and $cases, fails unless the whole year has arrived, and stops the daemon.
stop_county() {
    stored=$(sed -n 's/^\([0-9]*\) stored.*/\1/p' publish.log)
    cases=$(status_of .county.open_case_count)
    [ "$stored" -ge "$(jq '.history | .good + .taken_back + .corrections' county/expected.json)" ] ||
        fail "the daemon stored only $stored events"
    [ "$cases" -gt 0 ] || fail "the daemon opened no case"
    stop_daemon
}

# measure_shouwang FILE: sends the year live, and appends its seconds, processor seconds and peak KiB
# to FILE.
measure_shouwang() {
    start_county
    shouwang event end-backfill --yes >>import.log 2>&1
    wait_for prints false status_of .county.is_evaluating
    sync
    local before=$(daemon_seconds) began=$EPOCHREALTIME
    # The history has some faulty lines, for which the exit status is 1.
    (run time -q -o publisher -f '%U %S %M' "$build/shouwang" event publish county/history.jsonl) \
        >publish.log 2>&1 || [ $? = 1 ]
    wait_for prints false status_of .county.is_evaluating
    awk -v began="$began" -v ended="$EPOCHREALTIME" -v before="$before" -v after="$(daemon_seconds)" \
        -v peak="$(peak_kib)" '{ print ended - began, after - before + $1 + $2, peak + $3 }' publisher >>"$1"
    stop_county
}

# measure_backfill FILE: sends the year as a backfill, and appends its seconds, and the loop's
# processor seconds and the daemon's peak KiB, to FILE.
measure_backfill() {
    start_county
    sync
    local before=$(loop_seconds) began=$EPOCHREALTIME
    shouwang event publish --backfill county/history.jsonl >publish.log 2>&1 || [ $? = 1 ]
    echo "$began $EPOCHREALTIME $before $(loop_seconds) $(peak_kib)" | awk '{ print $2 - $1, $4 - $3, $5 }' >>"$1"
    stop_county
}

median() { cut -d' ' -f"$2" "$1" | sort -g | sed -n "$((rounds / 2 + 1))p"; } # median FILE COLUMN
row() { # row TITLE FILE
    printf '%-36s %8.1f %18.1f %8d\n' "$1" "$(median "$2" 1)" "$(median "$2" 2)" $(($(median "$2" 3) * 1024 / 1000000))
}
heading() { # heading [TITLE [TITLE OF THE SECOND FIGURE]]
    printf '\n%-36s %8s %18s %8s\n' "${1:-median}" seconds "${2:-processor seconds}" "peak MB"
}
ratio_row() { # ratio_row TITLE: prints the medians of the file `ratios`
    printf '%-36s %8s %18s %8s\n' "$1" "$(median ratios 1)" "$(median ratios 2)" "$(median ratios 3)"
}
