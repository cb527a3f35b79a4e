#!/bin/bash
# A rollback proposes to withdraw the cases of its rule. They can also be listed and withdrawn by
# the rule's name, without touching other cases.
# shellcheck source=tests/system/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"

write_config
small_county
printf '%s\n' X1,吴专干,13800138004 X2,郑专干,13800138005 >>"$work/county/cadres.csv"
printf '%s\n' T2,县专班,X1, T3,县专班,X2, >>"$work/county/teams.csv"
printf '%s\n' A4,,610999000000,,T2,2026-01-01, A5,,610999000000,,T3,2026-01-01, >>"$work/county/assignments.csv"
start_daemon || exit 1
shouwang event import "$work/county" >/dev/null 2>&1
publish() { event "$@" | shouwang event publish - 2>/dev/null; }
proposal() { items review list --kind withdrawal | jq .review; }
listed() { items case list "$@" | jq -r .household.id | sort | xargs; }

cat >"$work/mistake.yaml" <<END
rules:
  - {rule: three_members, label: 三口之家, category: health, when: hh.members_n == 3, level: orange, message: 家里三口人}
END
cp "$work/mistake.yaml" "$work/rules/local.yaml"
shouwang rules reload >/dev/null
publish fell house.lost household/H100421 '{"cause":"flood","damage":"collapsed"}'
becomes "H100421 H100422" "each family has a case" listed
like "$(shouwang rules preview 1)" "cases to withdraw: 1" "the preview of a rollback counts the cases that it leaves"
out=$(shouwang rules rollback --by X1 --reason 规则写错了)
like "$out" "review approve $(proposal) " "the rollback names its proposal"
like "$(shouwang review approve "$(proposal)" --by X1 2>&1)" "a second person" "which its author cannot approve"
shouwang review decline "$(proposal)" --by X2 --reason 先问问 >/dev/null
publish undo house.lost household/H100421 null ',"reverses":"fell"'
becomes "H100421 H100422" "both causes have gone" listed --withdrawable 7

stop_daemon && start_daemon
is "$(listed --cause three_members)" H100422 "the case of the rule that is gone is found by its name"
is "$(listed --cause house_lost)" H100421 "and so is one whose record was retracted"
like "$(shouwang case list --cause three_member 2>&1)" three_member "a name that raised no case is an error"
shouwang case withdraw --days 7 --cause three_members --by X1 --reason 规则写错了 >/dev/null
shouwang review approve "$(proposal)" --by X2 >/dev/null
is "$(listed)" H100421 "the withdrawal ends that rule's case alone"

cp "$work/mistake.yaml" "$work/rules/local.yaml"
shouwang rules reload >/dev/null
becomes "H100421 H100422" "the mistake is made again" listed
rm "$work/rules/local.yaml"
like "$(shouwang rules reload)" "only cause: 1" "undoing it in the files is a rollback too"
shouwang review approve "$(proposal)" --by X1 >/dev/null
is "$(listed)" H100421 "and one approval ends its case"
done_testing
