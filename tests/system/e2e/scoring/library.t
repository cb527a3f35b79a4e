#!/bin/bash
# Compiles the example of include/README.md against the installed library, and scores its household.
. "$(dirname "$0")/../lib.sh"

sed -n '/^```c$/,/^```$/{/^```/!p}' "$top/include/README.md" >"$work/score.c"
ok $(($(wc -l <"$work/score.c") >= 80)) "the example has fewer than 80 lines"

flags=
symbols=$(nm -u "$build/libshouwang.a")
[[ $symbols != *__asan_* ]] || flags=-fsanitize=address,undefined
[[ $symbols != *__gcov_* ]] || flags=--coverage
MAKEFLAGS= make -s -C "$top" --old-file=all install-dev B="$build" prefix="$work/usr"
gcc -std=c11 -Wall -Wextra -Werror $flags -MMD -MF "$work/used" -o "$work/score" "$work/score.c" \
    $(PKG_CONFIG_PATH=$work/usr/lib/pkgconfig pkg-config --cflags --libs shouwang)
ok $? "it compiles and links with the flags of shouwang.pc"
is "$("$work/score" "$top/rules" 2>&1)" "H1 is orange with 125 points" "it scores the household"
like "$("$work/score" "$work/nothing" 2>&1)" "cannot load" "it reports a missing folder"
is "$(grep -o 'shouwang/[a-z]*/[a-z0-9_]*\.h' "$work/used" | sort -u)" \
    "$(cd "$top/include" && find shouwang -name '*.h' | sort)" "include/ has only the headers that it needs"
done_testing
