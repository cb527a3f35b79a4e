#!/bin/bash
# Tests the files of systemd/city/ with three counties: HAProxy during a take-over, the city view and
# its permissions, and every query of the Grafana dashboard.
. "$(dirname "$0")/../city/cluster.sh"

start_city 40

# ---- HAProxy -------------------------------------------------------------------------------------

status() { curl -s --path-as-is -o /dev/null -w '%{http_code}' "$1"; }
becomes 401 "a county's endpoint is reachable over TLS" status "$(url_of 610901)/events/last"
is "$(for path in metrics api/v1/status in/../metrics; do status "$(url_of 610901)/$path"; done)" 404404404 \
    "its metrics and status are not"
wait_for report_collapse 610901 1 && wait_for report_collapse 610902 1 && wait_for text_about 610901 1
ok $? "an event passes HAProxy, and raises an alert"
stop 610901 KILL
wait_for report_collapse 610901 11 && wait_for text_about 610901 11
ok $? "after kill -9, the same address leads to the standby"
becomes 200 "so does the address for the pages" status "http://127.0.0.1:${port[pages]}/-/healthy"

mkdir secrets && cp password secrets/db.password
sed 's,^data: [^ ]*,data: 610901/data,' "$examples/county.yaml" >county.yaml
"$build/shouwangd" --config county.yaml --check-config 2>>setup.log
ok $? "the shipped county.yaml is valid"
limits() { sed -n '/^#/d; /^NoNewPrivileges/,$p' "$top/systemd/$1"; }
is "$(limits shouwangd@.service)" "$(limits shouwangd.service)" "a hosted county is confined like a single one"

# ---- the view ------------------------------------------------------------------------------------

wait_for report_collapse 610902 21
# A merge closes that case, so the county has one that is closed and one that is open.
event merge registry.household household/H610902-21 '{"into":"H610902-1"}' | on 610902 event publish - 2>>setup.log
postgres county c610904 >/dev/null
postgres sql -c "CALL city.add_county('610904', '新建县')" && postgres sql <"$examples/city.sql"
ok $? "a county can be added before its first start, and city.sql can be run again"
is "$(view "SELECT * FROM city.cases WHERE county = '610902' AND state <> 'closed'")" \
    "610902|青岭县|610902101|open|red||2026-11-23||f|f" "a case has no household, name, village or number"
like "$(view "SELECT household FROM c610901.cases" 2>&1)" "permission denied" "a viewer cannot read a county's tables"
like "$(view "SELECT * FROM city.cases" -U c610901 2>&1)" "permission denied" "a county cannot read the view"
like "$(view "CALL city.define_reader('610901', 'case', 'SELECT 1')" 2>&1)" "permission denied" "a viewer cannot change it"

view "CREATE TABLE shouwang ();
      CREATE FUNCTION steal() RETURNS SETOF record LANGUAGE plpgsql AS 'BEGIN PERFORM FROM c610901.cases; END';
      CREATE VIEW cases AS SELECT * FROM steal() AS (area text, state text, level text, outcome text,
          owner text, opened bigint, closed bigint, late bigint)" -U c610904
like "$(view "SELECT count(*) FROM city.cases" -U postgres 2>&1)" "permission denied for schema c610901" \
    "a county's own code gains no rights through the view, even when a superuser reads it"
view "DROP VIEW cases; DROP TABLE shouwang" -U c610904
ok $? "the view does not keep a county from dropping its tables"

# ---- the dashboard -------------------------------------------------------------------------------

declare -A expected=(
    [县]="平川县|610901 青岭县|610902 云溪县|610903 新建县|610904"
    [在办个案]=3
    [逾期未办]=0
    [无人负责]=0
    [服务停了的县]=1
    [没有备机的县]=2
    [各县在办个案]="平川县|2|0|0 青岭县|1|0|0"
    [每周新开和办结]="2026-11-23|4|1"
    [各县的服务]="新建县|已停止|0||| 平川县|运行中|0|2026-11-23|0| 青岭县|运行中|1|2026-11-23|0| 云溪县|运行中|1|2026-11-23|0|"
    [压力最大的乡镇]="平川县|610901101|2|0 青岭县|610902101|1|0"
)
queries='(.templating.list[] | select(.type == "query") | [.label, .query]), (.panels[] | [.title, .targets[].rawSql])'

# panel TITLE: runs its query with the macros expanded as by Grafana. Times of day are left out.
panel() {
    PGTZ=UTC view "$(jq -r --arg title "$1" "$queries"' | select(.[0] == $title) | .[1:] | join(";")' "$examples/grafana.json" |
        sed "s/\${county:sqlstring}/'610901','610902','610903','610904'/
             s/\$__timeFilter(\([a-z]*\))/\1 BETWEEN '2026-06-01T00:00:00Z' AND '2026-12-01T00:00:00Z'/")" |
        sed 's/ [0-9:+]*//' | xargs
}
for title in $(jq -r "$queries | .[0]" "$examples/grafana.json"); do
    becomes "${expected[$title]}" "dashboard: $title" panel "$title"
done
event alone registry.household household/H610903-99 '{"area":"610903101201","members_n":1,"house_lived":true}' |
    on 610903 event publish - 2>>setup.log
event lost house.lost household/H610903-99 '{"cause":"flood","damage":"collapsed"}' | on 610903 event publish - 2>>setup.log
is "$(panel 无人负责)" 1 "a case without a cadre is counted"
postgres sql -c "UPDATE c610902.cases SET late = 1"
is "$(panel 逾期未办)" 1 "an overdue case is counted only while it is open"
done_testing
