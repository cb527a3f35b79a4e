#!/bin/bash
# Tests .ci/run and tests/prove in a tiny checkout, whose Makefile only notes the targets that were made.
. "$(dirname "$0")/../lib.sh"

unset MAKEFLAGS FIRST_SEED
export SHOUWANG_BUILD=$build
git init -q "$work/tree" && cd "$work/tree" || exit
mkdir .ci && cp "$top/.ci/run" .ci && cp "$top/.gitignore" . && ln -s /bin/true .ci/packages
cat >Makefile <<'END'
test-programs long-programs test-long test-scripts test-postgres test-pages test-client:
test-documents:
	@echo read.md
lint tidy test asan simulate:
	@echo $@ >>../made; echo $(FIRST_SEED) >>../seeds; eval "$${ON_$@:-}"
END
made_by() { # made_by ARG…: prints the exit status of .ci/run and the targets that it made
    : >../made
    .ci/run "$@" >../output 2>&1
    echo $? $(cat ../made)
}

is "$(ON_tidy=false made_by --resume lint tidy test)" "1 lint tidy test" "it continues after a failure, and fails"
like "$(grep '^tidy ' ../output)" "FAILED, see build/checks/tidy.log" "the table names the failure"
is "$(made_by --resume lint tidy test)" "0 tidy" "the next run repeats only the failed part"
like "$(grep '^lint ' ../output)" "passed earlier" "the table shows the skipped parts"
is "$(ON_lint=false made_by lint)" "1 lint" "CI skips nothing"
is "$(made_by --resume lint test)" "0 lint" "a failure cancels an earlier pass"

for change in 'echo a >new.c' 'echo b >new.c' 'chmod +x new.c' 'ln -s .ci link' 'ln -sfn new.c link' \
    'git add . && rm new.c'; do
    eval "$change"
    is "$(made_by --resume lint)" "0 lint" "a part runs again after: $change"
done
touch Makefile build/program && git add .
is "$(made_by --resume lint)" 0 "times, built files and the index are not sources"

made_by lint tidy test >/dev/null
echo words >README.md
is "$(made_by --resume lint tidy test)" "0 lint" "a document voids only the passes of parts that read it"
echo words >read.md
is "$(made_by --resume lint tidy test)" "0 lint test" "which the Makefile names for make test"

ON_test='touch edited' made_by test >/dev/null
rm edited
is "$(made_by --resume test)" "0 test" "a pass is not recorded if the sources changed meanwhile"
is "$(made_by lint tset)" 2 "an unknown part is refused before anything runs"

is "$(ON_lint=false made_by)" "1 lint" "a whole run stops after a failure of lint"

# flaky.t fails on its first run only, and broken.t always.
printf '#!/bin/sh\necho 1..1; mkdir "$0.ran" && echo not ok 1 || echo ok 1\n' >../flaky.t
printf '#!/bin/sh\necho 1..1; echo not ok 1\n' >../broken.t
chmod +x ../flaky.t ../broken.t
is "$(ON_test="'$top/tests/prove' 2 ../flaky.t" made_by test) $(tail -1 ../output)" \
    "0 test flaky, so fix it next: ../flaky.t" "a test that passes only when repeated is named in the last line"
is "$(ON_test="'$top/tests/prove' 2 ../broken.t" made_by test) $(grep -c flaky ../output)" "1 test 0" \
    "a test that fails twice fails its part"

# The work of busy.t is done by a process that has left its parent.
cat >../busy.t <<'END'
#!/bin/sh
(perl -e '1 while (times)[0] < 1' &) | cat
echo 1..1; echo ok 1
END
for n in {1..20}; do printf '#!/bin/sh\necho 1..1; echo ok 1\n' >"../idle$n.t"; done
chmod +x ../*.t
is "$(ON_test="'$top/tests/prove' 2 ../idle*.t ../busy.t" made_by test)" "0 test" "no time makes a run fail"
is "$(awk '$3 ~ /\.t$/ && $2 == "test" { if (n++ == 0) first = $3 " " ($1 >= 1) } END { print n, first }' ../output)" \
    "20 ../busy.t 1" "the twenty dearest tests are listed, with the time of all that they started"
is "$(awk '$1 == "test" || $1 == "total" { print ($3 >= 1) }' ../output | xargs)" "1 1" "and so is each part's processor time"

cat >../untrue.t <<END
#!/bin/bash
. "$top/tests/system/e2e/lib.sh"
printf '\\036{"name":"case list","status":200,"body":{"items":7}}\\n' >>"\$work/responses"
ok 0 "it has run"
done_testing
END
chmod +x ../untrue.t
is "$(ON_test="'$top/tests/prove' 2 ../idle1.t ../untrue.t" made_by test) $(grep -c '^../untrue.t: case list' ../output)" \
    "1 test 1" "a response that breaks the OpenAPI document fails the suite, which names its test"
like "$(../untrue.t)" "not ok 2 - every response matches" "a script that runs alone checks its own responses"

is "$(made_by --soak seeds-1 seeds-2)" "0 simulate simulate" "a soak runs in parts"
read -r first second < <(xargs <../seeds)
ok $((second < first + 1000)) "whose seeds do not overlap"
echo words >.ci/README.md
is "$(made_by --soak seeds-1 seeds-2)" 0 "its passes outlast a change of documents"
echo code >new.c
is "$(ON_simulate=false made_by --soak seeds-2)" "1 simulate" "but not a change of code"
done_testing
