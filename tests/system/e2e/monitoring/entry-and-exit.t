#!/bin/bash
# Follows a household from the first question into monitoring, and up to the conditions for
# an exit. The case's page says what is asked at each step, and the paper forms say what was decided.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"

pages_config
clock_at "2026-03-02 10:00"
start_daemon || exit 1
two_townships
act() { shouwang case act 102 "$2" --by "$1" "${@:3}" >>"$work/acts.log" 2>&1; } # act CADRE ACTION [OPTION…]
form() { shouwang form fill 102 "$1" 2>&1; }

event bill medical.bill household/H100422 '{"person":"P2","kind":"inpatient","self_paid":30000}' |
    shouwang event publish - 2>>"$work/acts.log"
log_in C2 13800138002
is "$(page_values C2 /c/102 '.acts[].label')" "扛不住 扛得住 说不准" "a large bill raises a question with three answers"
act C2 needs_help
act C1 needs_help
act C1 applied --reason 住院花销大
is "$(page_values C2 /c/102 '.entry_due_on, .is_entry_late == true')" "2026-03-17 false" "the entry is due 15 days after the alert"
act C1 agreed
act C3 agreed --reason 无车无商铺
act C2 agreed --reason 九人全票通过
like "$(form approval)" "2026年3月2日至2026年3月7日，公示中" "the notice lasts five whole days"
act C2 disagreed --reason 在县城买了房
act C3 agreed --reason 房子是租的

clock_at "2026-03-18 10:00"
wait_for shouwang clock confirm --yes
log_in C4 13800138004
becomes audit "after the notice the township reviews the case" page_values C4 /c/102 .if_state
act C3 agreed --reason 材料齐全
is "$(page_values C4 /c/102 .is_entry_late)" true "on the 16th day the entry is late"
is "$(page_values C4 /c/102 '.acts[] | select(.act == "agreed") | .category_choices[]')" "边缘易致贫户 突发严重困难户" \
    "the county is offered only the categories for a household that was never poor"
act C4 agreed --category sudden --reason 同意纳入
approval=$(form approval)
like "$approval" "有人提出异议（赵队长，2026年3月2日）；异议不成立。房子是租的（周专干，2026年3月2日）" \
    "the approval form has the objection and its answer"
like "$(grep ^村级评议 <<<"$approval")" "九人全票通过（赵队长，2026年3月2日）" "the village's decision"
like "$(grep ^乡镇审核 <<<"$approval")" "材料齐全（周专干，2026年3月18日）" "the township's"
like "$(grep ^县级审定 <<<"$approval")" "同意纳入（吴专干，2026年3月18日）" "the county's"
like "$(grep ^审定结果 <<<"$approval")" 突发严重困难户 "and the category"

act C1 measure --measure medical --amount 8000
like "$(form file | grep ^帮扶措施)" 医疗救助8000元 "the case file lists the help"
is "$(page_values C4 /h/H100422 '.help_events | .. | objects | .choice.label // .amount // empty')" "医疗救助 8000" "so does the household's page"
like "$(form exit_approval)" "has not reached the step" "there is no exit form before an exit is proposed"
# The income less costs is (60000 - 30000) / 3 a head, and the line is 8700.
is "$(page_values C4 /c/102 '.requirements[:4][].status.name')" "unmet met met unknown" \
    "of the conditions for an exit, half a year of monitoring is missing; help and income are not; labour is unknown"

like "$(shouwang setting set form.notice $'公示\n{{存款}}' 2>&1)" "line 2: this form cannot show {{存款}}" \
    "a county's template cannot have an unknown placeholder"
like "$(shouwang setting set form.notice '{{户主' 2>&1)" "line 1: add the }}" "nor an unclosed one"

lacks_approvers() { shouwang setup show --format json | jq '.without_approvers.first_areas | any(.code == "610999101201")'; }
is "$(lacks_approvers)" false "setup accepts a village with three approvers"
event same registry.cadre cadre/C3 '{"name":"赵队长","phone":"13800138002"}' | shouwang event publish - 2>>"$work/acts.log"
is "$(lacks_approvers)" true "and warns when one person holds two of the posts"
done_testing
