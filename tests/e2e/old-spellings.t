#!/bin/bash
# Checks that every command of version 0.2 is still found, and that the parser accepts its arguments
# and options. systemd/NEWS.md promises this for one release.
#
# Nothing is run: each line ends with an unknown option. The parser stops at its first error, so an
# error about that option shows that all words before it were accepted.
. "$(dirname "$0")/lib.sh"

write_config
while IFS='|' read -r old current arguments; do
    # shellcheck disable=SC2086
    out=$(shouwang $old ${arguments/@/tcp://127.0.0.1:$router_port} --the-end 2>&1)
    like "$out" "unknown option --the-end"$'\n'"usage: shouwang $current " "$old is $current"
done <<END
status|status|--json
cases list|case list|--state x --outcome x --level x --area x --owner x --month x --name x --cause x --overdue --all --limit 1 --csv
cases show|case show|1 --json
cases sample|case sample|x --csv
case act|case act|1 x --by x --reason x --measure x --until x --if-state x --endpoint @
login|cadre login-code|x
logout|cadre logout|x
case states|rules export|x
texts|rules export|x
measures|rules export|x
explain|explain|x --at x --rule x --json
why|why|x --json
case proof|case proof|1 --json
verify|db verify|--log --key-file x --head x x --json
queue show|message list|--to x --gateway x --case 1 --fate x --waiting --limit 1 --json
queue shape|message summary|--json
queue pause|gateway pause|x --by x --reason x --endpoint @
queue resume|gateway resume|x --by x --reason x --endpoint @
queue retry|message retry|x --gateway x --by x --reason x --endpoint @
queue release|message release|
queue drop|message drop|x --gateway x --by x --reason x --endpoint @
queue drop|message release|--until x
queue dead|message dead|--json
figures|report stats|--worth --by rule --from x --until x --area x --csv
report|report month|x --area x --csv
households list|household list|--monitored --area x --csv
feeds list|feed list|--json
feeds show|feed show|x --days 1 --json
feeds tap|feed tap|x --seconds 1
feeds compare|feed compare|x --csv
feeds settle|feed resolve|x x x --by x --reason x --endpoint @
feeds areas|feed silent-areas|--days 1 --csv
tasks list|task list|--area x --rule x --all --limit 1 --csv
tasks areas|task summary|--area x --rule x --csv
parked list|event pending|--json
parked drop|event drop-pending|x x --by x --reason x --endpoint @
mismatch list|match list|--all --json
mismatch accept|match accept|x --as x --by x --reason x --endpoint @
mismatch decline|match decline|x --by x --reason x --endpoint @
owners missing|household unowned|--json
phones list|cadre list|--json
phones bad|cadre unreachable|--json
person erase|household erase-member|x --by x --reason x --endpoint @
storm list|storm list|--json
storm release|storm release|1 --by x --reason x --endpoint @
storm discard|storm discard|1 --by x --reason x --endpoint @
storm discard|storm preview|1 --preview
storm undo|storm undo|1 --by x --reason x --endpoint @
silence list|silence list|--json
silence add|silence add|--rule x --area x --household x --level x --until x --by x --reason x --endpoint @
silence add|silence preview|--rule x --area x --household x --level x --until x --by x --reason x --preview
silence end|silence expire|1 --by x --reason x --endpoint @
replies list|reply list|--json
replies done|reply close|1 --by x --reason x --endpoint @
replies place|reply assign|1 x --by x --kind x --endpoint @
warnings list|warning list|--json
warnings done|warning close|1 --by x --reason x --endpoint @
gateways list|gateway list|--json
gateways test|gateway test|x x
gateways setup|gateway setup|--json
render|message render|- --gateway x --json
rejected list|event rejected|--feed x --for x --all --limit 1 --csv
rejected show|event show|1 --json
rejected retry|event retry|1 2 --feed x --for x --all
rejected drop|event drop|1 2 --feed x --for x --all --by x --reason x
import|event import|--feed x --history --quiet --as-of x --endpoint @ x x --watch --settle 1
imports list|event imported|--json
retract|event retract|x --by x --reason x --endpoint @
publish|event publish|--history --quiet --wait 1 --endpoint @ --key x --server-key x --spool x --pub x -
gaps list|feed gaps|--json
gaps drop|feed drop-gaps|x
keygen|feed keygen|--token x
history end|event end-backfill|--endpoint @
check rules|rules check|--lint-fatal x
check config|config check|x
test rules|rules test|-v --run x --junit - x x
params csv|rules export|x
params yaml|rules export|x
rules list|rules list|x --json
rules read|rules show|x x
rules explain|rules show|x x
rules preview|rules preview|x --on x --limit 1 --json
rules history|rules history|--limit 1 --json
rules diff|rules diff|x x
rules rollback|rules rollback|1 --by x --reason x --release --end-cases x --force
eval|rules eval|--code x
schema|schema|events x
reload|rules reload|--by x --reason x --release --end-cases x
backup|db backup|--keep 1 x
restore|db restore|--key x x
clock confirm|clock confirm|
END
like "$(shouwang version)" "shouwang 0." "version"
like "$(shouwang help cases list)" "usage: shouwang case list" "help"
done_testing
