#!/bin/bash
# manual.t - checks the built manual, and that an installed daemon serves it and no other file.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"

faults() { python3 "$top/tests/system/e2e/manual.py" "$1" "$top" "$build" 2>&1; }
is "$(faults links)" "" "every link and anchor exists, and nothing is loaded from another host"
is "$(faults contents)" "" "every page is in the table of contents, and every workbench page has a section"
is "$(faults markup)" "" "no table, list or code block is left as plain text"
is "$(faults commands)" "" "every command and option exists, and every command is in the reference"
is "$(faults documents)" "" "the source tree's other documents link to files that exist"
like "$(cat "$build/manual/reference/settings.html")" "<code>pages.idle_minutes</code>" "the reference has nested settings"
like "$(cat "$build/manual/reference/events.html")" "<code>self_paid</code>" "and the fields of events"

mkdir "$work/rpm" # a system on which every package is missing
ln -s /bin/false "$work/rpm/rpm"
ln -s "$(command -v id)" "$work/rpm/id"
packages=$(PATH=$work/rpm "$top/.ci/packages" -n 2>&1 | sed -n 's/^Missing packages://p')
is "$(for package in ${packages:-none}; do
    grep -qF "\`$package\`" "$top/daemon/doc/manual/install/source.md" || echo "$package"
done)" "" "the page for openEuler and Kylin names every package of the build"

DESTDIR=$work/staged "$top/systemd/package/install" "$build"
pages_config
build=$work/staged/usr/bin start_daemon
pages_county
get() { curl -s --path-as-is -o "$work/body" -w '%{http_code} %{content_type}' "$pages/manual/$1"; }
is "$(get "")" "200 text/html; charset=utf-8" "the manual needs no login"
is "$(get pictures/my-360.png; cmp "$work/body" "$top/daemon/doc/manual/pictures/my-360.png")" "200 image/png" \
    "a picture arrives whole"
for path in ../shouwang.yaml %2e%2e/shouwang.yaml daily/..%2f..%2fshouwang.yaml /etc/passwd daily x; do
    like "$(get $path)" 404 "$path is not found"
done
done_testing
