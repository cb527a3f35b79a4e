#!/bin/bash
# Tests `rules test` as technicians and CI use it: inline tests, separate test files, both
# languages, exit codes and --run. Also checks that a reload runs the same tests.
. "$(dirname "$0")/../lib.sh"
use_overlay # the test quotes its rule
write_config
cd "$work" || exit 1

# A small rule folder: the county's schema and levels, and one rule with its tests.
mkdir -p pack/tests apart
cp rules/system/schema.yaml pack/
cat >pack/health.yaml <<END
categories: {health: {label: 因病}}
levels: {yellow: {label: 黄色, cooldown: 30}}
test_params: {line: 5000}
rules:
  - rule: bills
    label: 自付医疗费过线
    category: health
    sms: 医疗支出超线
    when: medical.bill.within(days(365)).sum(self_paid) >= p.line
    score: 20
    level: yellow
    message: "自付{{medical.bill.within(days(365)).sum(self_paid)}}元，过{{p.line}}元"
    tests:
      - name: 刚好到线
        events: [{on: 2024-03-01, medical.bill: {person: 张三, self_paid: 5000}}]
        expect: {2024-02-29: off, 2024-03-01: on, 2025-03-01: off}
tests:
  - name: 到线即黄
    events: [{on: 2024-03-01, medical.bill: {person: 张三, self_paid: 6000}}]
    expect: {2024-03-01: {score: 20, level: yellow}}
params:
  line: {label: 自付线, unit: 元, value: 5000, min: 0, max: 100000}
END
cat >pack/tests/village.yaml <<END
rule_files: [..]
test_params: {line: 5000}
tests:
  - name: 各户各算
    rule: bills
    households: {甲户: {kind: out}}
    events:
      - {on: 2024-03-01, of: [甲户, 乙户], medical.bill: {person: 张三, self_paid: 5000}}
      - {on: 2024-03-02, medical.bill: {person: 张三, self_paid: 4999.99}}
    expect:
      2024-03-02: [off, {of: 甲户, points: 20}, {of: 乙户, points: 20}]
END

shouwang rules test pack >good.txt
is $? 0 "a folder whose tests pass"
is "$(cat good.txt)" "Testing pack
Testing pack/tests/village.yaml
  SUCCESS: 3 tests passed, 0 failed, 8 expectations" "those in its rule files and those in its folder tests"
is "$(shouwang rules test -v pack | grep -c '^  passed: ')" 3 "-v lists each"
like "$(shouwang rules test -v pack)" "  passed: bills 刚好到线" "by rule and name"
is "$(LANG=zh_CN.UTF-8 LC_ALL= shouwang rules test pack | tail -1)" \
    "  通过：3 个测试通过，0 个未通过，共核对 8 项预期" "in Chinese too"

shouwang rules test pack pack/tests/village.yaml >again.txt
is "$(cat again.txt)" "$(cat good.txt)" "a file named twice runs once"
(cd pack/tests && "$build/shouwang" rules test village.yaml) >file.txt
is $? 0 "a file of tests alone is run against what its rule_files: name"
is "$(cat file.txt)" "Testing village.yaml
  SUCCESS: 1 tests passed, 0 failed, 3 expectations" "and only its own tests are"
shouwang rules test --run=黄 pack >some.txt
is $? 0 "--run takes a part of a test's name"
like "$(cat some.txt)" "  2 tests left out by --run" "and says how many it leaves out"
like "$(shouwang rules test --run bills pack)" "SUCCESS: 2 tests passed" "or of a rule's"
like "$(shouwang rules test --run 医疗费过线 pack)" "SUCCESS: 2 tests passed" "or of a rule's label"
shouwang rules test --run nonesuch pack >/dev/null 2>none.txt
is $? 1 "a part of no name is a failure"
like "$(cat none.txt)" 'no rule and no test has "nonesuch" in its name' "that is reported"

sed 's/points: 20}, {of: 乙户/points: 19}, {of: 乙户/; s/rule_files: .*/rule_files: [..\/pack\/*.yaml]/' \
    pack/tests/village.yaml >apart/bad.yaml
sed -i 's/各户各算/<各户> \& "各算"/' apart/bad.yaml
shouwang rules test pack apart/bad.yaml >bad.txt
is $? 1 "a test that fails is reported by the exit code"
is "$(tail -6 bad.txt)" '  FAILED: bills <各户> & "各算"
apart/bad.yaml:11: 2024-03-02 甲户: the points should be 19, not 20
    that day: condition true; the rule is on, 20 points
    its message: 自付5000元，过5000元
    甲户: score 20, level yellow, rules on: bills 20
  FAILED: 3 tests passed, 1 failed, 11 expectations' "with the place, the day and how things stood"

wrong() { # wrong NAME MESSAGE <file: checks that the test file is rejected with that message
    cat >apart/wrong.yaml
    shouwang rules test pack apart/wrong.yaml >wrong.txt 2>&1
    is $? 1 "$1"
    like "$(cat wrong.txt)" "$2" "$2"
}
wrong "an interval is refused" "evaluation_interval: rules are evaluated day by day" <<END
evaluation_interval: 1m
tests: []
END
wrong "a rule that is not there" "apart/wrong.yaml:1:16: error: no rule bils; did you mean bills?" <<END
tests: [{rule: bils, expect: {2024-03-01: off}}]
END
like "$(tail -1 wrong.txt)" "FAILED: 3 tests passed, 0 failed" "and the others run all the same"
wrong "a rule file is no file of tests" "rules: this is a rule file; name its folder instead" <pack/health.yaml

cp -r pack partial
echo 'rules: [{rule: unfinished}]' | tee partial/draft.yaml >partial/draft.txt
test_with() { # test_with FILES: runs the village's test against these files of that folder
    sed "s|^rule_files: .*|rule_files: [../partial/$1]|" pack/tests/village.yaml >apart/some.yaml
    shouwang rules test apart/some.yaml 2>&1
}
like "$(test_with health.yaml)" "SUCCESS: 1 tests passed" "one rule file is tested without its broken neighbour"
like "$(test_with '*.yaml')" "draft.yaml:1:" "which a pattern includes"
like "$(test_with draft.txt)" "draft.txt is no rule file" "a file of another kind is refused"

printf 'rule_files: [nowhere]\ntests: []\n' >apart/nowhere.yaml
like "$(shouwang rules test apart/nowhere.yaml)" "rule_files: there is no apart/nowhere" "rules that are not there"
printf 'rule_files: [../pack, ../rules]\ntests: []\n' >apart/two.yaml
like "$(shouwang rules test apart/two.yaml)" "expected one folder, or files of one folder" "two folders of rules"
shouwang rules test apart/absent.yaml >absent.txt
is $? 1 "a file that is not there"
like "$(cat absent.txt)" "apart/absent.yaml: error: No such file" "is reported, and named once"
shouwang rules test pack rules >/dev/null 2>&1
is $? 2 "two folders are wrong usage"
shouwang rules test --juint=x pack >/dev/null 2>&1
is $? 2 "so is an unknown option"
printf 'test_params: {bill_line: 5000}\ntests: [{rule: year_of_bills, expect: {2024-03-01: off}}]\n' >apart/bare.yaml
shouwang rules test apart/bare.yaml >bare.txt
is $? 0 "without rule_files: the configuration's rules are meant"

mkdir -p rules/tests
printf 'tests: [{name: 不成立, rule: year_of_bills, expect: {2024-03-01: on}}]\n' >rules/tests/local.yaml
timeout "$patience" "$build/shouwangd" --config "$SHOUWANG_CONFIG" 2>start.txt
is $? 1 "a new county does not start with rules whose test fails"
like "$(cat start.txt)" "the rule should be on, not off" "and the log has the failure"
mv rules/tests/local.yaml apart/

small_county
start_daemon
ok $? "the daemon runs"
mv apart/local.yaml rules/tests/
echo '# edited' >>rules/levels.yaml
shouwang rules reload >reload.txt 2>&1
is $? 1 "a test of the folder that fails keeps the daemon from new rules"
like "$(cat reload.txt)" "rules/tests/local.yaml:1: 2024-03-01: the rule should be on, not off" "and says why"
rm rules/tests/local.yaml
shouwang rules reload >reload.txt 2>&1
is $? 0 "without it they are taken"
stop_daemon TERM
is $daemon_status 0 "a clean end"

cp -r "$top/rules" longer
sed -i -E 's/^    when: score.*/& \&\& costs >= 5000 \&\& score() > well_off/' longer/levels.yaml
is "$(grep -c 'costs >= 5000' longer/levels.yaml)" "$(grep -c '^  - rule:' longer/levels.yaml)" \
    "every line gets a longer condition"
is "$(shouwang rules check longer 2>&1 | grep error:)" "" "and the shipped rules still load"
rm longer/tests/work.yaml
like "$(shouwang rules check longer 2>&1)" "job_loss has no tests" "a rule without tests is reported"
cp longer/system/people.yaml longer/
like "$(shouwang rules check longer 2>&1)" "there is also people.yaml" "two files cannot have one name"
rm longer/people.yaml

while IFS='|' read -r text advice; do
    printf '%b\n' "$text" >longer/local.yaml
    like "$(shouwang rules check longer 2>&1)" "$advice" "the error leads to the fix: $advice"
done <<'END'
- {rule: a, label: A, when: "true"}|write the line "rules:" above
rule: a\nlabel: A|write the line "rules:" above
rules: [{rule: a, label: A, when: "true", points: 3}]|write score:
rules: [{rule: a, label: A, when: hh.members > 3}]|write hh.members_n
rules: [{rule: a, label: A, when: hh.income > 3}]|did you mean income_12m?
END
rm longer/local.yaml

perl -e 'print "macros:\n"; print "  m$_: ", join("&&", ("1<2") x 120), "\n" for 1 .. 4500' >longer/huge.yaml
like "$( (ulimit -t 10; shouwang rules check longer) 2>&1 | grep error:)" "error: the rules are too large" \
    "a huge file is refused quickly"
done_testing
