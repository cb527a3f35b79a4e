#!/bin/bash
# Tests in a tiny repository that the linters check every new file, and spare the old ones.
# shellcheck disable=SC2016 # The samples are code.
. "$(dirname "$0")/../lib.sh"

export GIT_CONFIG_GLOBAL=$work/gitconfig XDG_CACHE_HOME=$work/cache SHOUWANG_BUILD=build
git config --global user.name Test
git config --global user.email test@example.org
git config --global diff.renameLimit 1
git init -q -b main "$work/tree" && cd "$work/tree" || exit

commit() { git add -A && git commit -qm change; }
put() { mkdir -p "$(dirname "$1")" && printf '%s\n' "${@:2}" >"$1"; } # put FILE LINE…
new_files() { tests/tools/lint/new-files "$1" | paste -sd ' '; }
lint() { output=$(tests/tools/lint/linters "$@" 2>&1); echo "status $?: $output"; }
# rejects LANGUAGE FINDING FILE LINE…: checks that this new file fails with the finding.
rejects() {
    put "${@:3}"
    result=$(lint "$1")
    is "${result%%:*}" "status 1" "$3 fails"
    like "$result" "$2" "with $2"
    rm "$3"
}
# filler COMMENT-SIGN SEED: prints comments that give a file a content of its own.
filler() { for line in {1..20}; do echo "$1 $(sha1sum <<<"$2 $line" | cut -c1-40)"; done; }

bad_c='int same(int x) { return x == x; }'
bad_shell='echo $1'
bad_perl='eval "print 1";'

# The release has the linters' settings, and a bad file in each language.
(cd "$top" && cp --parents .clang-tidy .flake8 .mypy.ini .perlcriticrc .gitignore tests/.shellcheckrc \
    tests/tools/lint/{new-files,linters,tidy} tests/pages/{package.json,eslint.config.js,check-types.js} \
    "$work/tree")
ln -s "$top/tests/pages/node_modules" tests/pages
mkdir -p build/daemon daemon
put tests/old/old.c "$bad_c" "$(filler // c)"
put tests/old/old.h "static inline $bad_c" "$(filler // h)"
put tests/old/旧脚本 '#!/bin/bash' "$bad_shell" "$(filler '#' shell)"
put tests/old/old.py 'import os' 'def same(x): return x' "$(filler '#' python)"
put tests/old/old.pl "$bad_perl" "$(filler '#' perl)"
put tests/old/old.js 'export const same = x => x == x;' "$(filler // javascript)"
put systemd/shipped '#!/bin/sh' "$bad_shell"
commit
sed -i "/^my \$release = /s/'.*'/'$(git rev-parse HEAD)'/" tests/tools/lint/new-files
commit
is "$(lint)" "status 0: " "bad old files pass"

# ---- new files -----------------------------------------------------------------------------------

rejects c misc-redundant-expression tests/unit/new.c "$bad_c"
rejects c misc-redundant-expression tests/lib/new.h "static inline $bad_c"
rejects c misc-redundant-expression daemon/new.c "$bad_c"
rejects shell SC2086 'tests/新 脚本' '#!/bin/sh' "$bad_shell"
rejects shell SC2086 tests/bash.t '#!/usr/bin/env bash' "$bad_shell"
rejects shell SC2086 tests/library.sh "$bad_shell"
rejects shell SC2086 systemd/new '#!/bin/sh' "$bad_shell"
rejects perl ProhibitStringyEval tests/perl.t '#!/usr/bin/perl' 'use v5.36;' "$bad_perl"
rejects python F401 tests/python.t '#!/usr/bin/python3 -B' 'import os'
rejects python E501 tests/wide.py "x = '$(printf %095d 0)'"
rejects python no-untyped-def tests/tools/untyped '#!/usr/bin/python3' 'def same(x):' '    return x'
rejects javascript no-undef tests/pages/new.t.js 'misspelt();'
rejects javascript eqeqeq daemon/doc/new.js 'console.log(document.title == "");'
rejects javascript TS7006 tests/demo/untyped.mjs 'export const same = x => x;'

put tests/old/user.c '#include "old.h"' 'int one(void) { return same(1); }'
put tests/old/library.sh 'greeting=$from_the_script'
put tests/old/user.t '#!/bin/bash' '. "$(dirname "$0")/library.sh"' 'echo "$greeting"'
put tests/old/user.py 'import old' '' "x: str = old.same('$(printf %070d 0)')"
put tests/old/user.pl '#!/usr/bin/perl' 'use v5.36;' 'sub same ($x) { return $x }'
put tests/old/user.js "import { same } from './old.js';" 'same(process.argv);'
put tests/old/untyped.t '#!/usr/bin/python3' 'def same(x):' '    return x'
put tests/old/untyped.t.js 'export const same = x => x;'
put build/ignored.sh "$bad_shell"
is "$(lint)" "status 0: " "good new files may use bad old ones, and tests need no types"
git clean -qf

# ---- the checks that cover old files -------------------------------------------------------------

echo 'cd "$1"' >>systemd/shipped
like "$(lint shell)" SC2164 "an old shipped script still gets shellcheck's warnings"
git checkout -q systemd
git mv tests/old/old.c daemon
like "$(tests/tools/lint/tidy build)" misc-redundant-expression "an old source in daemon/ still gets clang-tidy"
git mv daemon/old.c tests/old

# ---- the analyzer in CI --------------------------------------------------------------------------

tidy() { output=$(tests/tools/lint/tidy build 2>&1); echo "status $?: $output"; }
put daemon/null.c 'int read_null(void)' '{' '    const int *p = nullptr;' '    return *p;' '}'
like "$(ANALYZED_COMMITS=1 tidy)" clang-analyzer-core.NullDereference "the analyzer reads a file that is not committed"
commit
like "$(ANALYZED_COMMITS=1 tidy)" clang-analyzer-core.NullDereference "and one that a recent commit has changed"
put daemon/same.c "$bad_c" && commit && git commit -q --allow-empty -m nothing
result=$(ANALYZED_COMMITS=1 tidy)
is "$(grep -c NullDereference <<<"$result") $(grep -cm 1 misc-redundant <<<"$result")" "0 1" \
    "an unchanged file gets only the other checks"
like "$(tidy)" clang-analyzer-core.NullDereference "and their pass does not excuse it from the whole analysis"
git reset -q --hard HEAD~3

# ---- the private attributes of events ------------------------------------------------------------

cp "$top/tests/tools/lint/attributes" tests/tools/lint
attributes() { output=$(tests/tools/lint/attributes 2>&1); echo "status $?: $output"; }
put tests/tools/lint/attributes.txt rowid rowvoid
put daemon/doc/reference/protocol.md '' '### Attributes' '- `time`: not `rowodd`.' '### Faults'
put daemon/imported.h '#define SW_ROW_ID "rowid"' '#define SW_ROW_VOID "rowvoid"'
put daemon/plan.c 'sw_json_text(env->whole, "time");'
is "$(attributes)" "status 0: " "the known attributes pass, and so do the protocol's"
for added in 'row_change.h #define SW_ROW_ODD "rowodd"' $'odd.h /* An attribute. */\n#define ODD "rowodd"' \
    'odd.c sw_json_is_true(r->env.whole, "rowodd");' $'odd.c #define ODD "rowodd"\nsw_row_set(r, ODD, yes);'; do
    put "daemon/${added%% *}" "${added#* }"
    like "$(attributes)" "status 1: daemon/${added%% *}: \"rowodd\" is a new" "a new one in ${added%% *} is refused"
    rm "daemon/${added%% *}"
done
sed -i s/rowvoid/rowodd/ daemon/imported.h
is "$(attributes)" "status 0: " "it passes if another goes"
sed -i /rowodd/d daemon/imported.h
like "$(attributes)" 'delete "rowvoid"' "and no room is kept for a later one"
rm -r daemon/* tests/tools/lint/attributes*

# ---- moves ---------------------------------------------------------------------------------------

# move FROM TO: moves the bad files to another folder, and replaces a third of each.
move() {
    mv "$1" "$2"
    for file in "$2"/*; do
        sign=$(tail -1 "$file" | cut -d' ' -f1)
        sed -i 3,9d "$file"
        lines=$(filler "$sign" "$file" | head -7)
        echo "$lines" >>"$file"
    done
}
move tests/old tests/搬家 && commit
move tests/搬家 tests/second && commit
is "$(lint)" "status 0: " "bad old files pass after two moves that changed most of their lines"
move tests/second tests/third
is "$(new_files shell)" "" "a move counts before it is staged"
is "$(git status --short tests/third)" "?? tests/third/" "and it stays unstaged"
commit

cp tests/third/old.py tests/copy.py
is "$(new_files python)" tests/copy.py "a copy is new"
git add tests/copy.py
is "$(new_files python)" tests/copy.py "also when staged"
commit && git mv tests/copy.py tests/moved.py && commit
is "$(new_files python)" tests/moved.py "and after it has moved"

put tests/old/old.pl "$bad_perl"
is "$(new_files perl)" tests/old/old.pl "a file is new at a path that an old one has left"
mv tests/third/old.js tests/left.js && filler // other >tests/third/old.js && commit
is "$(new_files javascript)" tests/third/old.js "even within one commit"

git checkout -qb side
git mv tests/third/old.c tests/side.c && commit
filler // rewritten >tests/side.c && put tests/added_on_side.c "$bad_c" && commit
git checkout -q main
git mv tests/third/old.h tests/main.h && put tests/added_on_main.c 'int x;' && commit
git merge -q --no-edit side
is "$(new_files c)" "tests/added_on_main.c tests/added_on_side.c" "a merge keeps the moves of both branches"

git clone -q --depth 1 "file://$work/tree" "$work/shallow" && cd "$work/shallow" || exit
result=$(lint perl)
like "$result" "needs git's history" "a shallow clone is told what it lacks"
[[ $result != "status 0"* ]]
ok $? "and fails"
done_testing
