#!/bin/bash
# Tests the commands that read rules back in words and show their details, in both
# languages and with the exit codes that scripts rely on.
. "$(dirname "$0")/../lib.sh"
write_config
cd "$work" || exit 1
cat >rules/local.yaml <<END
categories: {farm_work: {label: 务农}}
rules:
  - rule: landless
    label: 没有地，失业后也没有再就业
    category: farm_work
    when: work.lost.unless(work.hired, person).within(days(365)).exists() && hh.land_mu == 0
    score: 20
    tests: [{household: {land_mu: 0}, expect: {2024-03-01: off}}]
END

shouwang rules show landless rules >one.txt 2>one.err
is $? 0 "one rule is read back"
like "$(head -1 one.txt)" "】计入“务农”" "with its heading"
is "$(cat one.err)" "" "and nothing is left without words"
shouwang rules show >all.txt
is "$(grep -c '^【' all.txt)" "$(cat rules/{.,followup}/*.yaml | grep -c '  - rule: ')" "without a name all of them are"
is "$(LANG=zh_CN.UTF-8 LC_ALL= shouwang rules show landless)" "$(cat one.txt)" \
    "in the same words whatever the language of the terminal"
shouwang rules show land_less rules >/dev/null 2>near.txt
is $? 1 "a rule that is not there is a failure"
like "$(cat near.txt)" "did you mean landless?" "which suggests the nearest"
is "$(shouwang rules show --help 2>&1 | head -1)" "usage: shouwang rules show [RULE] [FOLDER] [OPTION…]" \
    "--help behind a verb prints its usage"
shouwang rules show --help >/dev/null
is $? 0 "which is no failure"
shouwang rules --help >help.txt
is $? 0 "nor is it behind half a verb"
like "$(cat help.txt)" "rules rollback" "that shows them all"
shouwang rules show rules extra more >/dev/null 2>&1
is $? 2 "too many words are wrong usage"

like "$(shouwang rules show landless)" "就业登记" "a rule's description names the events whose absence makes it true"

cp -r rules broken
sed -i 's/work\.hired, person/work.hird, person/' broken/local.yaml
shouwang rules show broken >/dev/null 2>broken.txt
is $? 1 "rules that do not compile cannot be read"
like "$(cat broken.txt)" "work.hired" "and the finding says why"

sed -i 's/, label: 种植面积(亩)//' rules/system/schema.yaml
shouwang rules show landless rules >bare.txt 2>bare.err
like "$(cat bare.txt)" '`hh.land_mu`' "what has no label is shown as it is written"
like "$(cat bare.err)" "backquotes" "and reported"
done_testing
