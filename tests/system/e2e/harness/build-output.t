#!/bin/bash
# Tests the progress line of the build, and that only a required package can stop it.
. "$(dirname "$0")/../lib.sh"

unset CI V MAKEFLAGS MAKEOVERRIDES ICONS
cd "$work" || exit
on_terminal() { TERM=xterm SHELL=/bin/sh script -qec "$1" /dev/null </dev/null; }
without_times() { sed 's/[0-9]*:[0-9][0-9]/TIME/g; /^Building TIME$/d'; }

# ---- the progress line ---------------------------------------------------------------------------

ln -s "$top/.ci/progress" progress
is "$(./progress out Building seq 500 | without_times)" "Building (the output goes to out)
Building took TIME. The output is in out." "a pipe gets a line at the start and one at the end"
is "$(cat out)" "$(seq 500)" "the log gets everything"
is "$(./progress out Building true)" "" "nothing is shown if there was nothing to do"
like "$(./progress out Building echo 'a.c:1: warning: unused' 2>&1)" "a.c:1: warning: unused" "a warning is shown"
shown=$(on_terminal './progress out Building seq 500' | without_times)
is "$(wc -l <<<"$shown")" 1 "a terminal gets one line"
like "$shown" "Building TIME 499" "which follows the output"

shown=$(./progress out Building sh -c 'seq 500; echo broken >&2; exit 3' 2>&1)
is $? 3 "a failure keeps its status"
like "$shown" "500
broken
Building failed. The whole output is in out." "and shows the end of the log, and its path"
is "$(grep -cx 1 <<<"$shown")" 0 "but not its start"
is "$(CI=1 ./progress out Building sh -c 'seq 500; exit 3' 2>&1 | grep -cx 1)" 1 "except in CI"

# ---- packages ------------------------------------------------------------------------------------

# A Debian on which the file `absent` lists what is not installed, and `unknown` what apt lacks. Its
# sudo runs nothing but apt-get.
mkdir bin
cat >bin/dpkg-query <<'STUB'
#!/bin/sh
grep -qxF "$4" absent || echo installed
STUB
cat >bin/apt-get <<'STUB'
#!/bin/sh
echo "Reading package lists"
for word; do ! grep -qxF -e "$word" unknown || { echo "E: Unable to locate package $word"; exit 100; }; done
for word; do sed -i "/^$word\$/d" absent; done
STUB
cat >bin/sudo <<'STUB'
#!/bin/sh
[ -e asked ] || { echo "[sudo] password:" >&2; touch asked; }
case $* in *apt-get*) exec "$@" ;; tee*) cat ;; esac
STUB
printf '#!/bin/sh\necho 1000\n' >bin/id
chmod +x bin/*
packages() { rm -f asked; PATH=$work/bin:$PATH SHOUWANG_BUILD=$work/b "$top/.ci/packages" "$@" 2>&1; }

printf '%s\n' libev-dev bootstrap-icons mkdocs >absent
echo bootstrap-icons >unknown
shown=$(packages deb)
is "$? $(cat absent)" "0 bootstrap-icons" "an optional package that apt lacks does not stop the others"
like "$shown" "Going on without the optional package bootstrap-icons" "it is named"
like "$shown" "[sudo] password:" "sudo's prompt is not hidden"
is "$(grep -c Reading <<<"$shown") $(grep -c 'Unable to locate' b/package-bootstrap-icons.log)" "0 1" "apt's output is in the log"
is "$(packages deb)" "" "the next run does not ask for the password again"

echo libxlsxwriter-dev | tee -a absent >>unknown
shown=$(packages)
is $? 1 "a required package that apt lacks stops the build"
like "$shown" "Unable to locate package libxlsxwriter-dev" "with apt's reason"
like "$shown" systemd/package/Containerfile "and the way out"
like "$(make -s -C "$top" B="$work/b" PKG_CONFIG=false "$work/b/libraries" 2>&1)" systemd/package/Containerfile \
    "which a plain make also names"

# ---- icons and the manual ------------------------------------------------------------------------

files=$work/b/daemon/interface/web/pages/files.inc
shown=$(make -s -C "$top" B="$work/b" ICONS=/nonexistent "$files" 2>&1)
ok $? "the pages are built without the icons' folder"
like "$shown" "the pages will have no icons" "with a warning"
icons=/usr/share/bootstrap-icons/svg
[ ! -d $icons ] || is "$(grep -rhoP --include='*.css' 'url\(icons/\K[^)]+' "$top/daemon/interface/web/pages/files" |
    while read -r icon; do [ -e "$icons/$icon" ] || echo "$icon"; done)" "" "no icon is blank for a misspelt name"

printf '#!/bin/sh\necho "no hooks in this version"; exit 1\n' >bin/mkdocs && chmod +x bin/mkdocs
rm bin/id && ln -s "$build/shouwang" "$build/shouwangd" b
shown=$(PATH=$work/bin:$PATH make -s -C "$top" B="$work/b" -o all -o "$work/b/shouwang" MAKE="make -o $work/b/shouwang" \
    install DESTDIR="$work/root" 2>&1)
is "$? $(ls root/usr/bin/shouwangd)" "0 root/usr/bin/shouwangd" "a failing mkdocs does not stop make install"
like "$shown" "Going on without the workbench's help" "which says what is missing"
like "$(cat b/manual.log)" "no hooks in this version" "and keeps the reason"
done_testing
