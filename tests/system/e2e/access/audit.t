#!/bin/bash
# Tests the audit records of pages, tokens and the CLI, their bounds, and the auditor's role.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/e2e/pages.sh"
. "$top/tests/system/e2e/two_townships.sh"
. "$top/tests/system/e2e/login.sh"

unset SUDO_USER
login_county || exit 1
add_auditor
me=unix/$(id -un)
line='.by + ":" + .subject'

# ---- the auditor ---------------------------------------------------------------------------------
sign_in auditor 6
sign_in chief 4
sign_in cadre 1
is "$(records login '.by + ":" + .attributes.method + ":" + .attributes.address')" \
    "C6:issued:192.0.2.1 C4:issued:192.0.2.1 C1:issued:192.0.2.1" "logins are recorded"
is "$(records code '.by + ">" + .attributes.cadre')" "$me>C6 $me>C4 $me>C1" "and so is the account that issued their codes"
export_path='/api/v1/audit/list?from=2026-01-01&format=csv'
is "$(visit chief /api/v1/audit/list) $(visit chief "$export_path")" "403 403" "the county supervisor cannot read the records"
is "$(visit auditor /api/v1/audit/list) $(visit auditor "$export_path") $(grep -c ',login,C4,' "$work/body")" "200 200 1" \
    "the auditor lists and exports them"
is "$(grep -c proof "$work/body") $(items audit list --from 2026-01-01 --to 2026-01-02 | wc -l)" "0 0" \
    "without credentials, and for the given days"
is "$(visit auditor /api/v1/case/list) $(visit auditor /c/100) $(submit auditor /c/100 act=helped)" "403 404 404" \
    "but neither sees nor answers cases"
shouwang token create logs --area 平川县 --days 1 --allow 'audit list' >/dev/null 2>&1
is $? 1 "no token can be given the records"

# ---- reads, exports and refusals -----------------------------------------------------------------
visit cadre /c/100 >/dev/null
visit cadre /c/101 >/dev/null
visit chief /api/v1/case/list?format=csv >/dev/null
visit chief /api/v1/case/list?format=csv >/dev/null
is "$(records viewed "select(.by | startswith(\"C\")) | select(.subject != \"list/households\") | $line")" \
    "C6:list/audit C6:export/audit C1:case/100 C4:export/cases C4:export/cases" "reads and every export are recorded"
becomes "C4:list/audit C4:export/audit C6:list/cases C6:case/100 C6:case/100 C1:case/101" \
    "so are refusals, including another area's case" records refused "$line"
becomes "C4 C1" "and the list of work, where a login leads" records viewed 'select(.subject == "list/households") | .by'
shouwang token create wall --area 平川县 --days 1 --allow 'screen show' --label 15900001234 >/dev/null 2>&1
visit chief /api/v1/token/list >/dev/null
becomes C4 "and a read that declares no record, but shows personal details" records viewed 'select(.subject == "list/token list") | .by'
is "$(visit stranger /api/v1/no/such)" 404 "a path that is no operation needs no record"

# ---- the command line ----------------------------------------------------------------------------
by_wang() { records "$1" "select(.by | contains(\"wang\")) | $2"; }
export SUDO_USER=wang
shouwang case show 101 >/dev/null
shouwang case show 101 >/dev/null
shouwang household list >/dev/null
shouwang staff list >/dev/null
shouwang explain H100421 >/dev/null
shouwang application dismiss 610999000000 --through 1 --by 县长 --reason 测试 >/dev/null 2>&1
unset SUDO_USER
becomes "unix/wang as $(id -un): application dismiss, 县长" "a command has the account under sudo; --by is a remark" \
    by_wang command '.by + ": " + .attributes.operation + ", " + .attributes.remark'
is "$(by_wang viewed .attributes.operation)" "case show household list staff list explain" \
    "reads by the CLI are recorded, once an hour"
is "$(shouwang audit list --subject household/H100421 --format json | jq -r '.items[] | select(.subject[:9] == "household") | .subject[:15] + " " + (.attributes | .operation // .what)')" \
    "household-hash/ explain
household-hash/ 已确认知道" "a household's records can be found, but do not name it"
control -o /dev/null -d '{}' http://localhost/api/v1/clock/confirm
becomes "$me" "the account comes from the socket, whatever the client" records command 'select(.attributes.operation == "clock confirm") | .by'
control -o /dev/null -d '{}' http://localhost/api/v1/tuning/propose
becomes "$me" "a local refusal is recorded too" records refused 'select(.attributes.operation == "tuning propose") | .by'

stop_daemon
SUDO_USER=wang shouwang case show 100 >/dev/null
pass 60
start_daemon
becomes case/100 "a read while the daemon is down reaches the log later, with its time" \
    by_wang viewed 'select(.attributes.made) | .subject'

# ---- strangers -----------------------------------------------------------------------------------
knock() { visit stranger '/api/v1/case/list?limit=[1-40]' -H 'Authorization: Bearer swt_x_y' >/dev/null; }
from=203.0.113.1 knock
from=203.0.113.2 knock
strangers() { records refused 'select(.by == "anonymous") | .attributes.address' | xargs -n1 | uniq -c | xargs; }
becomes "10 203.0.113.1 10 203.0.113.2" "each network leaves at most ten records at once" strangers
is "$(metric access_refused_total) $(metric audit_skipped_total)" "80 60" "the rest is counted"
perl -MHTTP::Tiny -e '$http = HTTP::Tiny->new; $http->get($ARGV[0], {headers => {Authorization => "Bearer x",
    "X-Forwarded-For" => "10.0." . int($_ / 250) . "." . $_ % 250}}) for 1 .. 1200' "$pages/api/v1/case/list"
[ "$(metric audit_skipped_total)" -ge 270 ]
ok $? "all strangers together leave about 1 000"
visit cadre /api/v1/case/list >/dev/null
becomes C1 "which does not crowd out the records of real accounts" records refused 'select(.subject == "list/cases" and .by == "C1") | .by'

# ---- rule folders from before the auditor's role -------------------------------------------------
sed -i '/auditor:/d; s/of: county}/of: county, permissions: [workbench, manage, export, resolve, tune, audit]}/' "$work/rules/system/people.yaml"
shouwang rules reload >/dev/null 2>&1
sign_in chief 4
is "$(visit chief /api/v1/audit/list)" 200 "a folder that names the permission for another role keeps working"
stop_daemon
is $daemon_status 0 "the daemon ends cleanly"
done_testing
