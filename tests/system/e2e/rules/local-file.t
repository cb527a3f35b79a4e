#!/bin/bash
# A supervisor works in an editor, under git, beside officers who use the browser. Only local.yaml
# changes, and the files can always be made to say what is in force.
# shellcheck source=tests/system/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/system/e2e/pages.sh
. "$top/tests/system/e2e/pages.sh"
# shellcheck source=tests/system/e2e/two_townships.sh
. "$top/tests/system/e2e/two_townships.sh"
# shellcheck source=tests/system/e2e/login.sh
. "$top/tests/system/e2e/login.sh"

login_county
add_team_leader 7 冯专干 county
cd "$work/rules" || exit 1
git() { command git -c user.name=supervisor -c user.email=supervisor@localhost "$@"; }
commit() { git add -A && git commit -q -m "$1"; }
git init -q && commit shipped
guide() { # guide LANGUAGE N: prints a code block of the guide
    awk -v fence="\`\`\`$1" -v n="$2" '/^```$/ { on = 0 } on; $0 == fence { on = ++seen == n }' "$top/daemon/doc/guide/rules.md"
}
notes() { shouwang "$@" 2>&1 | grep -o 'overrides the files in [^;]*\|the files differ' | xargs; }
yellow_line() { shouwang rules export params "$@" 2>"$work/note" | grep -oP '^  yellow_line:.*value: \K\d+'; }

# ---- a cause with a new event type ---------------------------------------------------------------

echo '# 本县的规则' >local.yaml
shouwang rules reload >/dev/null && commit own
guide yaml 4 >>local.yaml
is "$(notes status), $(notes rules check), $(notes rules check .)" "the files differ, the files differ, the files differ" \
    "status and check name an edit that is not active"
out=$(cd "$work" && eval "$(guide sh 3 | sed 's,/H1",/H100422",; s/date -Iseconds/run &/')" 2>&1)
like "$out" "1 tests passed" "the new rule is tested"
like "$out" H100422 "and backtested on a file"
out=$(eval "$(guide sh 4 | grep -v rollback)" 2>&1)
like "$out" "events.power.cutoff" "the difference has the event type"
like "$out" "rules are active" "the cause is activated"
is "$(git status --porcelain) $(notes status)$(shouwang rules diff --exit-code)" " M local.yaml No differences." "by local.yaml alone"
commit cause
event cut power.cutoff household/H100422 '{"owed":150}' | shouwang event publish --quiet -
like "$(shouwang explain H100422)" "power_cut  holds" "its events count"
eval "$(guide sh 4 | grep rollback)" >"$work/rollback.log" 2>&1
is "$? $(git status --porcelain) $(cat local.yaml)" "0  M local.yaml # 本县的规则" "it is undone, from inside the folder"
like "$(shouwang rules preview 3)" H100422 "a preview counts the stored events of a type that would return"
script -qec "$(printf %q "$build/shouwang") rules rollback --by 王芳 --reason 试" /dev/null <<<n >"$work/screen"
is "$? $(grep -c 'y/N' "$work/screen") $(cat local.yaml)" "1 1 # 本县的规则" "a second rollback asks at a terminal, and takes a no"
like "$(shouwang rules rollback --by 王芳 --reason 试 2>&1)" "was itself a rollback" "a script is warned, and goes on"
holds() { shouwang explain H100422 | grep -c "power_cut  holds"; }
is "$(holds)" 1 "the events count again"
stop_daemon KILL
start_daemon
is "$(holds)" 1 "also after a restart"
shouwang rules rollback --by 王芳 --reason 试 >/dev/null 2>&1
like "$(shouwang rules diff 3 4)" "取消" "two activations are compared"
like "$(shouwang rules diff 99 2>&1)" "no activation 99" "if they exist"

# ---- changes from the browser --------------------------------------------------------------------

printf 'params:\n  yellow_line: 12 # 专班第1次会议\n' >>local.yaml
shouwang rules reload >/dev/null && commit line
sign_in first 4
sign_in second 7
tune() { # tune CHANGES: one officer proposes them, and another approves
    visit first /api/v1/rules/preview -G --data-urlencode "changes=$1" >/dev/null
    command_of first tuning/propose "$(jq -c --arg changes "$1" '{$changes, seal, seen, reason: "试"}' "$work/body")" >/dev/null
    command_of second review/approve "{\"review\":$(items review list --kind tuning | jq .review)}" >/dev/null
}
tune '{"params":{"yellow_line":"20"},"rules":{"absence":false}}'
shouwang setting set text.signature 清岭县防返贫 >/dev/null
for command in status 'rules check' 'rules reload'; do
    # shellcheck disable=SC2086
    is "$(notes $command)" "overrides the files in yellow_line, absence, signature" "$command names them"
done
is "$(shouwang rules diff --exit-code --format json | jq -c '[.fact_changes, [.workbench_changes[].name]]'; echo "${PIPESTATUS[0]}")" \
    '[[],["yellow_line","absence","system/messages.yaml signature"]]
1' "and diff lists them"
like "$(shouwang rules export local.yaml)" "yellow_line: 20 # 专班" "the exported file has what is in force"

sed -i 's/^params:/&\n  red_line: 150 # 还没有定/' local.yaml
like "$(shouwang rules pull)" "（red_line）：200分 → 150分" "a pull names the edit that is not active"
is "$(git diff -U0 | grep '^[-+]' | tail -n +3)" "-  yellow_line: 12 # 专班第1次会议
+  red_line: 150 # 还没有定
+  yellow_line: 20 # 专班第1次会议
+rules:
+  - {rule: absence, enabled: false}
+signature: \"清岭县防返贫\"" "it keeps that edit and the comments"
is "$(notes status) $(shouwang rules diff --format json | jq -c '[[.fact_changes[].name], .workbench_changes]')" \
    'the files differ [["red_line"],[]]' "and activates nothing"
like "$(shouwang rules pull)" "overrides nothing" "a second pull has nothing to do"

git checkout -q local.yaml
is "$(yellow_line) $(grep -c 'add the folder' "$work/note") $(yellow_line .) $(yellow_line 1)" "20 1 12 12" \
    "export prints what is in force, or a folder, or an activation"
shouwang rules reload >/dev/null
is "$(yellow_line)$(notes status)" 12 "after a pull, git can return to the old value"

echo '# 以后再说' >>local.yaml && shouwang rules reload >/dev/null
tune '{"params":{"yellow_line":"21"}}'
shouwang setting set text.signature 清岭县专班 >/dev/null
shouwang rules pull >/dev/null
is "$(notes status)$(shouwang rules diff)" "No differences." "a pull alone makes the files true"
setting=$(items rules history | jq -s 'map(select(.origin.name == "settings").activation) | max')
like "$(shouwang rules rollback --by 王芳 --reason 试)" "undone: activation $setting " "a rollback names what it undoes"
signature() { shouwang setting show text.signature --format json | jq -r .value; }
is "$(tail -n 1 local.yaml) $(signature | grep -c 专班) $(yellow_line)" "# 以后再说 0 21" \
    "it undoes a pulled setting, and not the approved number before that"
shouwang setting set text.signature 清岭县一 >/dev/null
shouwang setting set text.signature 清岭县二 >/dev/null
shouwang rules pull >/dev/null
shouwang rules rollback --by 王芳 --reason 试 >/dev/null 2>&1
is "$(signature)" 清岭县一 "a setting that was pulled with it stays"
shouwang setting set text.signature 清岭县防返贫 >/dev/null
cp local.yaml "$work/good.yaml" && echo 'rules: [' >>local.yaml
like "$(shouwang rules pull 2>&1; tail -n 1 local.yaml)" "nothing was written
rules: [" "a file with an error is left alone"
cp "$work/good.yaml" local.yaml
stop_daemon
like "$(shouwang rules pull 2>&1; cat local.yaml)" 'signature: "清岭县防返贫"' "a pull works while the daemon is down"
start_daemon
is "$(notes status)$(shouwang rules diff)" "No differences." "and the next start completes it"

# ---- everything else -----------------------------------------------------------------------------

guide yaml 3 >local.yaml
is "$(shouwang rules test . | tail -n 1 | grep -c SUCCESS)" 1 "the guide's other changes break no shipped test"
stop_daemon
done_testing
