# county.sh - makes and loads the demo's invented county (bash). The caller sets $top, $build, $work,
# and the dates $went_live and $today, and defines shouwang().

# Writes the register and a year of events, divided into those before and since go-live.
make_county() {
    mkdir "$work/county" "$work/staff"
    "$build/tests/data/county/county" --seed "${SEED:-7}" --households "${HOUSEHOLDS:-5000}" --start $today "$work/county" &&
        "$top/tests/demo/demo-months.pl" staff "$work/county" "$work/staff" &&
        "$top/tests/demo/demo-months.pl" lists "$work/county" "$went_live" >"$work/lists.jsonl" || return 1
    sed -i '2s/,[^,]*/,平川县/' "$work/county/areas.csv" # the name that signs the shipped messages
    LC_ALL=C awk -v day="$went_live" -v to="$work/before.jsonl" -v later="$work/since.jsonl" '
        match($0, /"recordedtime":"/) && substr($0, RSTART + RLENGTH, 10) >= day { to = later }
        { print >to }' "$work/county/history.jsonl"
}

# Loads the register and the events before go-live into the running daemon.
load_county() {
    first=$(jq -r .history.first_day "$work/county/expected.json")
    for folder in "$work/county" "$work/staff"; do
        shouwang event import --backfill --as-of "$first" "$folder" || return 1
    done
    # Exit code 1 is expected, because the invented county contains bad events.
    shouwang event publish --backfill --quiet --format json "$work/before.jsonl" >"$work/receipts.jsonl"
    [ $? -le 1 ] && shouwang event publish --backfill --quiet "$work/lists.jsonl" && shouwang event end-backfill --yes
}
