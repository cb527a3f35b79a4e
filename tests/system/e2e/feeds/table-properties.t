#!/bin/bash
# What holds for any tables without repeated keys, tried on those that draw-tables invents:
#   - shuffling the rows, splitting a file and sending it twice give the same county;
#   - importing and retracting gives the same levels and places as never importing;
#   - the preview equals the result.
# TABLES="4 5" tries other tables.
. "$(dirname "$0")/../lib.sh"
cd "$work" || exit 1

new_county() {
    [ -z "${daemon_pid:-}" ] || stop_daemon
    rm -rf "$work/data"
    write_config
    start_daemon
}
newest_upload() { items upload list | jq -r .upload | head -1; }
load() {
    shouwang event import "$1" --dry-run >/dev/null 2>&1
    confirm_upload
}

levels() { items household list | jq -r '"\(.household.id) \(.level.name // "none")"' | sort; }
places() { shouwang workbench map --format json | jq -r '.area_totals[] | "\(.name) \(.household_count)"' | sort; }
# Everything but the ids that the daemon invents, and the times and order of arrival.
county() {
    levels
    places
    items household list | jq -c '[.household.id, .area.full_name, .owner.name, .member_count, .person_count, .facts]' | sort
    shouwang household export --format csv 2>/dev/null | sed 's/,[^,]*$//' | sort
    items staff list | jq -c '[.name, .phone, .household_count, [.posts[].title]]' | sort
    items benefit list --limit 1000 | jq -c '[.household.id, .benefit.name, .status.name, .reason]' | sort
    items event pending | wc -l
}
same() { is "$(diff <(echo "$1") <(echo "$2"))" "" "seed $seed: $3"; }

# Imports a file, and prints each difference between its preview and its result.
load_as_previewed() {
    local upload before promised
    local counts='[.stored_count, .repeated_count, .refused_count, .pending_count]'
    before=$(levels)
    shouwang event import "$1" --dry-run >/dev/null 2>&1
    upload=$(newest_upload)
    promised=$(shouwang upload show "$upload" --format json | jq -c ".preview | $counts")
    items upload preview "$upload" --limit 1000 | jq -r '"\(.household.id) \(.level.name // "none")"' >previewed
    confirm_upload
    diff <(echo "$promised") <(shouwang upload show "$upload" --format json | jq -c "$counts")
    diff <(cat previewed - <<<"$before" | awk 'NF && !seen[$1]++' | sort) <(levels)
}

is_sanitized && seeds=3 || seeds="1 2"
for seed in ${TABLES:-$seeds}; do
    rm -rf tables
    "$top/tests/system/e2e/feeds/draw-tables" "$seed" tables

    new_county
    for file in tables/whole/*; do
        is "$(load_as_previewed "$file")" "" "seed $seed: ${file##*/} does what its preview showed"
    done
    expected=$(county)
    is "$(items upload list | jq .refused_count | sort -u)" 0 "seed $seed: no row is refused"
    like "$(levels)" orange "seed $seed: the tables raise alerts"
    for file in tables/whole/*; do load "$file"; done
    same "$expected" "$(county)" "all files again change nothing"

    for way in shuffled split; do
        new_county
        for file in "tables/$way"/*; do load "$file"; done
        same "$expected" "$(county)" "$way files give the same county"
    done

    new_county
    for file in tables/whole/*; do
        before=$(levels && places)
        load "$file"
        shouwang event retract "$file" --by 周专干 --reason 导错了 >/dev/null 2>&1
        becomes "$before" "seed $seed: ${file##*/} is retracted without a trace" eval "levels && places"
        load "$file"
    done
    same "$expected" "$(county)" "files that were retracted once give the same county"
done
done_testing
