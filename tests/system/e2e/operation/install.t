#!/bin/bash
# install.t - checks that a bare machine gets a list of the missing build packages, that make
# install preserves the county's edits, and that the package has exactly the files a county needs.
. "$(dirname "$0")/../lib.sh"

root=$work/root
etc=$root/etc/shouwang
export DPKG_DEB_COMPRESSOR_LEVEL=0 # the size of the package does not matter here

# A copy of the files that the installer reads, so that the test can change the defaults.
mkdir -p "$work/tree/daemon"
cp -r "$top/systemd" "$top/rules" "$top/README.md" "$top/LICENSE" "$work/tree"
(cd "$top" && cp -r --parents daemon/doc "$work/tree")
install_tree() { DESTDIR=$root "$work/tree/systemd/package/install" "$build" 2>&1; }

# ---- an empty machine ----------------------------------------------------------------------------

for tool in dpkg-query rpm dnf apt-get; do # stubs that report every package as missing
    mkdir -p "$work/$tool"
    printf '#!/bin/sh\nexit 1\n' >"$work/$tool/$tool"
    chmod +x "$work/$tool/$tool"
done
ln -s "$(command -v id)" "$work/rpm/id"
output=$(env -u MAKEFLAGS -u MAKEOVERRIDES PATH="$work/dpkg-query:$work/apt-get:$PATH" \
    make -C "$top" B="$work/none" CC=false install DESTDIR="$root" 2>&1)
is $? 2 "nothing is installed where nothing can be built"
like "$output" "as root: apt-get install gcc make libc6-dev libev-dev" "and what is missing has its packages' names"
like "$(PATH=$work/rpm:$work/dnf "$top/.ci/packages" -n 2>&1)" "dnf install gcc make glibc-devel libev-devel" \
    "where there is rpm, those that it knows"
[ ! -e "$root" ]
ok $? "no half of it is left"

mkdir "$work/old"
printf '#!/bin/sh\necho 12\n' >"$work/old/gcc"
printf '#!/bin/sh\necho v18.19.0\n' >"$work/old/node"
chmod +x "$work"/old/*
on_debian_12() { env -u CC -u MAKEFLAGS PATH="$work/old:$work/dpkg-query:$work/apt-get:$PATH" "$@" 2>&1; }
like "$(on_debian_12 "$top/.ci/packages" -n)" " clang-22" "where gcc is old, clang-22 is among the packages"
like "$(on_debian_12 make -C "$top" -n B="$work/none" "$work/none/daemon/main.o")" "clang-22 -std=c23" \
    "and make compiles with it"
like "$(on_debian_12 "$top/.ci/packages" scripts)" "needs Node.js 26" "an old Node.js is refused"
printf '#!/bin/sh\necho 16.1.0\n' >"$work/old/gcc"
is "$(on_debian_12 "$top/.ci/packages" -n | grep -c clang)" 0 "GCC 16 needs no second compiler"
like "$(make -s -C "$top" B="$work/none" CC='gcc -w -U__GNUC__ -D__GNUC__=15' 2>&1)" "needs GCC 16" \
    "an older compiler is refused"

# ---- settings ------------------------------------------------------------------------------------

is "$(umask 077; install_tree)" "" "the first time there is nothing to say"
is "$(find "$root" -type f ! -perm -o=r -o -type d ! -perm -o=rx -o -perm /go=w)" "" \
    "all may read, root alone may write, whatever the umask"
is "$(cd "$top/rules" && find . -type f ! -name README.md ! -name local.yaml | sort)" \
    "$(cd "$etc/rules" && find . -type f ! -name '.*' | sort)" "rules are where the daemon reads them"
is "$(grep -rhoP '^# yaml-language-server: \$schema=\K.*' "$etc" | sort -u |
    while read -r schema; do jq -r '."$schema"' "$root$schema" 2>&1; done | sort -u)" \
    https://json-schema.org/draft/2020-12/schema "the schemas that they name for editors are installed"

sed -i '/^  debt_line:/s/value: 20000/value: 18000/' "$etc/rules/followup/aftercare.yaml"
sed -i 's/127.0.0.1:13013/10.1.2.3:80/' "$etc/shouwang.yaml"
echo 'rules: [] # of this county' >"$etc/rules/local.yaml"
rm "$etc/rules/followup/visits.yaml"
cp -r "$etc" "$work/tuned"
is "$(install_tree)" "" "the same version again says nothing"
is "$(diff -r "$work/tuned" "$etc")" "" "and touches no setting"

cd "$work/tree" || exit 1
for file in rules/{followup/aftercare,housing,followup/visits}.yaml systemd/shouwang.yaml; do echo '# newer' >>$file; done
echo '# new' >rules/gateways/new.yaml
echo '# an example' | tee rules/local.yaml >rules/tests/local.yaml
output=$(install_tree)
like "$output" "shouwang.yaml is left as it was edited" "a newer version names an edited configuration"
is "$(cd "$etc" && diff -r -x '.*' -x 'rules.*' "$work/tuned" . | grep '^[<>O]' | xargs)" \
    "> # newer Only in ./rules/gateways: new.yaml > # newer" "and brings its rules, but keeps every edit"

mv "$etc/rules" "$work/own" && mkdir "$etc/rules"
install_tree >/dev/null
is "$(cat "$etc/rules/gateways/new.yaml")" "# new" "an empty folder gets the new rules"
is "$(find "$etc/rules" -name local.yaml)" "" "but no file named local.yaml"

# ---- documents, another prefix, and uninstalling -------------------------------------------------

documents() { # documents ROOT: prints the missing documents that units refer to
    sed -n 's,^Documentation=,,p' "$1"/usr/*/systemd/system/* "$1"/usr/local/*/systemd/system/* \
        2>/dev/null | tr ' ' '\n' | sed -n 's,^file://,,p' | while read -r file; do
        [ -f "$1$file" ] || echo "$file"
    done
}
is "$(documents "$root")" "" "units name documents that are there"
is "$(cd "$root/usr/share/doc/shouwang" && grep -o -r -P --include='*.md' '\]\(\K[^):#]+(?=[)#])' . |
    while IFS=: read -r file link; do [ -e "${file%/*}/$link" ] || echo "$link"; done)" "" \
    "and the documents' links lead somewhere"
like "$(cat "$root/usr/share/doc/shouwang/README.md")" "](daemon/doc/manual/README.md)" "the link to the manual is kept"
like "$(cat "$root/usr/share/doc/shouwang/daemon/doc/guide/README.md")" "](install.md)" "the English guide is installed"

manual=$(gzip -dc "$root/usr/share/man/zh_CN/man1/shouwang.1.gz")
is "$(printf '%s\n' "$manual" | grep '^\.SS ')" "$(shouwang help --man | grep '^\.SS ')" "the manual has every common command"
like "$manual" ".SH 名称" "in Chinese"
is "$(for program in $(ls "$root/usr/bin"); do
    zgrep -qs 用法 "$root/usr/share/man/zh_CN"/man?/"$program".?.gz || echo "$program"
done)" "" "every program has a page"
for page in "$root"/usr/share/man/{,zh_CN/}man8/shouwangd.8.gz; do
    is "$(grep -ohP 'strcmp\(argv\[.\], "\K[-\w]+|watch_signal\(.*, \KSIG\w+|getenv\("\K\w+' "$top"/daemon/{main,interface/shouwangd/*}.c |
        while read -r word; do gzip -dc "$page" | tr -d '\\' | grep -qF -e "$word" || echo "$word"; done)" "" \
        "the daemon's page has the options, signals and variables of its sources"
done
is "$(PATH=$build:$PATH bash -c '. "$0" && COMP_WORDS=(shouwang case "") COMP_CWORD=2 && _shouwang && echo ${COMPREPLY[*]}' \
    "$root/usr/share/bash-completion/completions/shouwang")" "list show act withdraw" "the shell completes them"

DESTDIR=$root "$top/systemd/package/uninstall" >/dev/null
is "$(find "$root/usr" -type f)" "" "uninstall takes away all that was installed"
test -f "$etc/rules/followup/aftercare.yaml"
ok $? "but no setting"

DESTDIR=$work/local prefix=/usr/local "$top/systemd/package/install" "$build"
is "$(documents "$work/local")$(find "$work/local/usr" -mindepth 1 -maxdepth 1)" \
    "$work/local/usr/local" "all of it may live in /usr/local"
is "$(grep -h -o '^Exec[^ ]*/shouwang' "$work"/local/usr/local/lib/systemd/system/* | sed 's,^[^/]*,,' | sort -u | xargs)" \
    "/usr/local/bin/shouwang /usr/local/share/shouwang" "where the units find it"

# ---- the library ---------------------------------------------------------------------------------

allocator() { nm -g --defined-only "$1" | awk '$3 ~ /^(free|realloc|malloc|calloc)$/ { print $3 }' | xargs; }
is "$(allocator "$build/libshouwang.a")" "" "the library leaves the allocator of other programs alone"

# The workbench's settings survive a change of their defaults only if this number changes too.
is "$(sed -n 's/^release: "\([^"]*\)".*/\1/p' "$top/rules/system/schema.yaml")" \
    "$(grep -m 1 '^## ' "$top/daemon/doc/manual/NEWS.md" | grep -oP '\d+\.\d+' | head -n 1)" \
    "the shipped rules name the release that the notes begin with"

# ---- the version ---------------------------------------------------------------------------------

mkdir -p "$work"/source/{systemd/package,daemon/doc/manual} && cd "$work/source" || exit 1
cp "$top/.gitattributes" . && cp "$top/systemd/package/version" systemd/package
printf '## %s\n' 1.2.3 1.2.2 >daemon/doc/manual/NEWS.md
commit() {
    GIT_COMMITTER_DATE=2027-01-02T03:04:00Z git -c user.name=test -c user.email=test@example.org commit -qam test
    snapshot=1.2.3+20270102.0304.$(git log -1 --format=%h)
}
versions() { # of the checkout and of its archive
    git archive --prefix=archive/ HEAD | tar -xm -C "$work"
    echo "$(systemd/package/version) $("$work/archive/systemd/package/version")"
}
git init -q && git add . && commit && git tag v1.2.3
is "$(versions)" "1.2.3 1.2.3" "a tagged release has its number alone"
echo >>daemon/doc/manual/NEWS.md
is "$(systemd/package/version)" "$snapshot.changed" "unless it was edited"
commit
is "$(versions)" "$snapshot $snapshot" "a later commit adds its time and hash"

# ---- the package ---------------------------------------------------------------------------------

# No package provides the library of this compiler's ASan.
if command -v dpkg-shlibdeps >/dev/null && ! is_sanitized; then
    mkdir "$work/build"
    DESTDIR=$work/build/deb "$top/systemd/package/install" "$build"
    deb=$("$top/systemd/package/deb" "$work/build" 1.2.3)
    dpkg-deb -R "$deb" "$work/package"
    is "$(dpkg-deb -f "$deb" Package Version | tr '\n' ' ')" "Package: shouwang Version: 1.2.3 " \
        "a package of the version asked for"
    is "$(sort "$work/package/DEBIAN/conffiles")" \
        "$(cd "$work/package" && find etc -type f | sed 's,^,/,' | sort)" \
        "every file in /etc is one that dpkg asks about"
    is "$(dpkg-deb -c "$deb" | awk '$2 != "root/root" || $1 ~ /^.....w|^........w/')" "" \
        "all is root's, nothing may be written by others"
    is "$(find "$work/package" -name '*.a' -o -name '*.h')" "" "no library for programmers"
    test -s "$work/package/usr/share/shouwang/manual/daily/supervisors.html"
    ok $? "the manual comes with it"
    (cd "$work/package" && md5sum --quiet -c DEBIAN/md5sums)
    ok $? "its checksums are right"
    lintian --allow-root --display-info --fail-on error,warning "$deb" >"$work/lintian" 2>&1
    is "$?$(grep -E '^[EW]:|unused-override' "$work/lintian")" 0 "lintian has no error or warning, and needs each override"
fi
done_testing
