#!/bin/bash
# The cases of a rule can be listed and withdrawn after its rollback, without touching other cases.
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
listed() { items case list "$@" | jq -r .household.id | sort | xargs; }

cat >"$work/rules/local.yaml" <<END
rules:
  - {rule: three_members, label: 三口之家, category: health, when: hh.members_n == 3, level: orange, message: 家里三口人}
END
shouwang rules reload >/dev/null
publish fell house.lost household/H100421 '{"cause":"flood","damage":"collapsed"}'
becomes "H100421 H100422" "each family has a case" listed
shouwang rules rollback --by X1 --reason 规则写错了 >/dev/null
publish undo house.lost household/H100421 null ',"reverses":"fell"'
becomes "H100421 H100422" "both causes have gone" listed --withdrawable 7

stop_daemon && start_daemon
is "$(listed --cause three_members)" H100422 "the case of the rule that is gone is found by its name"
is "$(listed --cause house_lost)" H100421 "and so is one whose record was retracted"
like "$(shouwang case list --cause three_member 2>&1)" three_member "a name that raised no case is an error"
shouwang case withdraw --days 7 --cause three_members --by X1 --reason 规则写错了 >/dev/null
shouwang review approve "$(items review list | jq 'select(.kind.name == "withdrawal") | .review')" --by X2 >/dev/null
is "$(listed)" H100421 "the withdrawal ends that rule's case alone"
done_testing
