#!/bin/bash
# upgrade-rules.t - upgrades the rule folders of releases 1.0 and 2.0 as the installers do, after the
# edits that counties make. No edit may be lost without being named, in the files or in the workbench,
# and the folder must load.
. "$(dirname "$0")/../lib.sh"
. "$top/tests/system/releases/county.sh"

tar -xm -I zstd --no-same-owner -C "$work" -f "$top/tests/system/releases/1.0.0.tar.zst"
old=$work/1.0
mv "$work/rules" "$old"
export DESTDIR=$work/root
share=$DESTDIR/usr/share/shouwang
rules=$DESTDIR/etc/shouwang/rules
mkdir -p "$share" "$DESTDIR/usr/bin"
ln -s "$build/shouwang" "$DESTDIR/usr/bin"
cp "$top/systemd/package/upgrade-rules" "$share"

install_defaults() { rm -rf "$share/rules" && cp -r "$1" "$share/rules" && rm -f "$share/rules/README.md"; }
install_old() { # install_old: leaves the shell in the county's folder
    cd "$work" && install_defaults "$old"
    rm -rf "$DESTDIR/etc" && mkdir -p "${rules%/*}" && cp -r "$share/rules" "$rules" && cd "$rules" || exit 1
}
upgrade() { # upgrade [NEW DEFAULTS]: sets $output
    "$top/systemd/package/preinst" && install_defaults "${1:-$top/rules}" && cd "$work" &&
        output=$("$share/upgrade-rules" "$rules" "$DESTDIR"/etc/shouwang-[0-9]*/rules 2>&1) && cd "$rules" || exit 1
}
differences() { diff -rq -x .defaults -x README.md "$1" "$2"; }
same_edits() { # same_edits FUNCTION: prints how the folder differs from the new defaults with these edits
    rm -rf "$work/expected" && cp -r "$top/rules" "$work/expected" && (cd "$work/expected" && "$1") &&
        differences "$work/expected" "$rules"
}

# ---- edits that can be merged --------------------------------------------------------------------

usual_edits() {
    sed -i '/^ask_line:/s/value: 12/value: 15/; /^med_line_poor:/s/value: 5000/value: 4000/' params.yaml
    sed -i 's/source: 没有部门报这笔钱.*/source: 本县文件}/' params.yaml # in a line that has since been wrapped
    sed -i '/^  go_more:/s/value: 150/value: 120/' cost.yaml
    sed -i '/^  income_fall:/s/value: 20/value: 25/' income.yaml
    sed -i '/value: 7128/a\      - {from: 2026-07-01, value: 7500, source: 本县民政局}' benefits.yaml
    sed -i '/^  yellow:/s/30d/20d/' base.yaml
    sed -i '/when: self.report/,/^$/{s/days(60)/days(61)/; s/05-31: off/06-01: off/}' serious.yaml
    sed -i '/^silence:/s/90d/60d/; /^visit_budget:/s/10/12/' messages.yaml
    sed -i '/name: 中秋节, from: 2026/a\    - {name: 庙会, from: 2026-09-29}' calendar.yaml
    sed -i 's/^overrides: .*/overrides: [{area: 大溪镇, until: 2027-12-31, by: 专班, reason: 旱, set: {ask_line: 9}}]/' areas.yaml
    sed -i '/^  all_jobless:/a\  herder: {type: bool, optional: true, label: 是牧户}' schema.yaml
    printf '%s\n' '  herd.lost:' '    label: 牲畜死亡' '    feed: 乡镇' '    fields: {head: {type: int, label: 头数}}' >>schema.yaml
    cat >herds.yaml <<'END'
rules:
  - {rule: herd_lost, label: 牲畜死亡, source: 本县, category: disaster, sms: 牲畜死亡, message: 牲畜死亡,
     when: 'hh.herder && herd.lost.within(days(30)).sum(head) >= 5', score: 0, hard: orange, unknown: "false",
     tests: [{name: 五头, household: {kind: none, herder: true}, events: [{on: 2024-03-01, herd.lost: {head: 5}}],
              expect: {2024-02-29: off, 2024-03-01: on}}]}
END
    rm gateways/baidu*.yaml
}
install_old
usual_edits
sed -i '1s/^/\xef\xbb\xbf/; s/$/\r/' params.yaml # saved on Windows
cp -r "$rules" "$work/edited"
hosted=$DESTDIR/etc/shouwang-610901/rules
mkdir "${hosted%/*}" && cp -r "$share/rules" "$hosted"
upgrade
is "$(same_edits usual_edits)" "" "a county gets the new rules with all its edits"
like "$output" "carried into: areas.yaml base.yaml benefits.yaml calendar.yaml cost.yaml income.yaml messages.yaml" \
    "and is shown the merged files"
is "$(differences "$work/edited" "$rules.old")" "" "its earlier folder is kept"
is "$(differences "$top/rules" "$hosted")" "" "a hosted county is upgraded too"
upgrade
is "$output$(same_edits usual_edits)" "" "the same release again changes nothing"

cp -r "$top/rules" "$work/later"
sed -i '/^ask_line:/s/max: 100/max: 90/' "$work/later/params.yaml"
rm -r "${hosted%/*}"
upgrade "$work/later"
like "$(grep ^ask_line: params.yaml)" "value: 15, min: 5, max: 90" "a later release is merged in the same way"
is "$(differences "$work/edited" "$rules.old.~1~")" "" "and no earlier folder is deleted"

# ---- edits that conflict -------------------------------------------------------------------------

install_old
sed -i 's/enabled: false/enabled: true/' lines.yaml
printf '%s\n' 2027: '  holidays: [{name: 庙会, from: 2027-03-03}]' >>calendar.yaml
sed -i '/^storm_alert:/s/今日/今天/' messages.yaml
upgrade
like "$output" "NOT MERGED, and left as the county has them: calendar.yaml lines.yaml"$'\n' \
    "files whose edits conflict with the release's are named"
county_files() { cp "$rules.old"/{calendar,lines}.yaml .; }
is "$(same_edits county_files)" "" "they stay as they are, among the new ones"
like "$output" "messages.yaml: storm_alert: " "a reworded text that the release has removed is named"

# Each of these breaks the new rules: by a conflict in a file that the others need, and by a name that
# is gone.
for edit in 'cost.yaml /^  well_off:/s/value: 7.0/value: 5.0/' \
    'serious.yaml /when: self.report/s/$/ \&\& !is_well_off/'; do
    install_old
    sed -i "${edit#* }" "${edit%% *}"
    rm -r "$work/edited" && cp -r "$rules" "$work/edited"
    upgrade
    like "$output" "WERE NOT UPGRADED" "an edit of ${edit%% *} that the new rules cannot take is reported"
    is "$(differences "$work/edited" "$rules")" "" "and the whole folder stays"
done
shouwang rules test "$rules" >"$work/test.log" 2>&1
ok $? "that folder passes its tests"
upgrade
like "$output" "WERE NOT UPGRADED" "the next installation tries again"
cp "$share/rules/serious.yaml" "$rules.new"
cd "$work" && eval "$(tail -n 1 <<<"$output")" >>"$work/test.log"
is "$(differences "$top/rules" "$rules")" "" "after a correction, the printed command completes the upgrade"

# ---- links, and an interruption ------------------------------------------------------------------

install_old
echo 'rules: []' >"$work/city.yaml"
mv feeds/残联.yaml "$work/shared.yaml"
ln -s "$work/shared.yaml" feeds/残联.yaml
ln -s "$work/city.yaml" .
ln -s clerk@machine.1234 '.#params.yaml' # an editor's lock
echo '# 本县' >>params.yaml
upgrade
is "$(readlink city.yaml feeds/残联.yaml | xargs)" "$work/city.yaml $work/shared.yaml" "links stay links, and a broken one stops nothing"
like "$(cmp "$work/shared.yaml" "$old/feeds/残联.yaml" && echo "$output")" "left as the county has them: feeds/残联.yaml" \
    "a file that others may share is not changed, but named"
cd "$work" && mv "$rules" "$rules.new" && mkdir "$rules"
upgrade
is "$(grep -cx '# 本县' params.yaml)" 1 "a power cut between the two moves loses no edit"
cd "$work" && mv "$rules" "$rules.new" && echo 'rules: [' >"$rules.new/serious.yaml"
upgrade
is "$(differences "$top/rules" "$rules")" "" "a new installation does not take the remains of a failed upgrade"

# ---- the workbench's settings, and the county's cases --------------------------------------------

install_old
usual_edits
sed -i 's/enabled: false/enabled: true/' lines.yaml
ln -s "$rules" "$work/rules"
unpack "$work"/backups/*.age "$work/backup" && cp "$work/backup/shouwang.db" "$store" && configure || exit 1
clock_at "2026-11-24 11:23"
start_daemon || exit 1
sign_in first 4
sign_in second 7
changes='{"params":{"one_line":"70","med_line_other":"6500"}}'
visit first /api/v1/rules/preview -G --data-urlencode "changes=$changes" >/dev/null
command_of first tuning/propose "$(jq -c --arg changes "$changes" \
    '{$changes, seal, seen, concerned: .household_effect.changed_count, reason: "试"}' "$work/body")" >/dev/null
is "$(command_of second review/approve "$(items review list --kind tuning | jq -c '{review}')")" 200 "two officers tune numbers"
does setting set visit_budget '{per_township: 15, period: day}'
does setting set holidays.2027 '{holidays: [{name: 庙会, from: 2027-03-03}]}'
does setting set text.team_over '编号{{case}}已解除。'
settings() { for name in visit_budget holidays.2027 text.team_over text.signature; do
    shouwang setting show $name --format json | jq -c '[.value, .is_edited]'
done; }
cases() { rows_of case | jq -c '[.case, .state.name, .owner.id, .due]'; }
settings_before=$(settings) cases_before=$(cases)
is "$(grep -c 'true]$' <<<"$settings_before")" 4 "and change settings, three of which have a new default"

stop_daemon
upgrade
start_daemon || exit 1
wait_for prints false status_of .county.is_evaluating
is "$(status_of .active_rules.is_last_reload_good) $(items rules list | grep -c '"herd_lost"\|"burden_monitored"')" "true 2" \
    "the upgraded rules become active"
is "$(cases)" "$cases_before" "cases, owners and deadlines are the same"
is "$(settings)" "$settings_before" "so are the settings"
value_of() { shouwang tuning show --format json | jq -r ".tunable_parameters[] | select(.name == \"$1\") | .value"; }
is "$(for name in ask_line one_line med_line_poor med_line_other; do value_of $name; done | xargs)" "15 70 4000 6500" \
    "and the numbers from the files and the workbench"
bill b5 P5 500
is "$(case_of H5 '.cause_rules | any(.name == "line_medical")')" true "the county's line alerts at its tuned number"

sed -i '/^visit_budget:/s/12/13/' messages.yaml
like "$(shouwang rules reload 2>&1)" "visit_budget was changed here" "a later edit of a file still takes precedence"
sed -i '/^team_over:/d; s/^release: "[^"]*"/release: later/' messages.yaml schema.yaml
like "$(shouwang rules reload 2>&1)" "team_over is no longer in the files" \
    "a text from the workbench is named when a release removes it"
stop_daemon

# ---- release 2.0: what stops the upgrade ---------------------------------------------------------

cd "$work" && rm -r rules data data-backup backups backup stored || exit 1
tar -xm -I zstd --no-same-owner -f "$top/tests/system/releases/2.0.0.tar.zst"
old=$work/2.0
mv rules "$old"
install_old
config=$DESTDIR/etc/shouwang/shouwang.yaml
subscriptions=$DESTDIR/etc/shouwang-subscribe/subscriptions.yaml
mkdir "${subscriptions%/*}" "${hosted%/*}"
cp -r "$rules" "$hosted"
cp "$stored/shouwang.yaml" "$config"
echo 'rules: rules' >"${hosted%/*}/shouwang.yaml"

everything() { find "$DESTDIR" -printf '%p %s %C@\n' | sort; }
stops() { # stops NAME FILE SED_SCRIPT ADVICE: edits a file, tries to install, and undoes the edit
    sed -i.good "$3" "$2"
    before=$(everything)
    ! output=$("$top/systemd/package/install" "$build" 2>&1) && [ "$(everything)" = "$before" ]
    ok $? "$1: the installation stops before it changes anything"
    like "$(grep -A 30 -F "$2: " <<<"$output")" "$4" "and says what to do with which file"
    mv "$2.good" "$2"
}
printf '%s\n' subscriptions: '  bills:' '    # routes: /etc/shouwang-route/route.yaml' >"$subscriptions"
stops "a subscription with routes" "$subscriptions" 's/# //' "各县自己订阅"
stops "masked names" "$rules/messages.yaml" 's/^names_in_sms: full/names_in_sms: masked/' "delete this line"
stops "masked names with other spacing" "$rules/messages.yaml" 's/^names_in_sms: full/names_in_sms :\tmasked/' "delete this line"
stops "masked names of a hosted county, saved on Windows" "$hosted/messages.yaml" \
    's/^names_in_sms: full/names_in_sms: "masked"/; s/$/\r/' "删去这一行"
stops "templates in one line" "$config" '$a\  spare: {profile: aliyun, templates: [{id: SMS_1, text: "${a}"}]}' "24 new"
stops "templates as the manual had them" "$config" \
    '$a\  spare:\n    profile: aliyun\n    templates: # 已报备\n\n      - {id: SMS_1, text: "${a}"}' "24个新模板"
mkdir -p "$work/new/usr/share/shouwang" && cp -r "$DESTDIR/usr/bin" "$work/new/usr" && cp -r "$top/rules" "$work/new/usr/share/shouwang"
is "$(cd "$work" && eval "$(grep -F new/print.yaml <<<"$output")" 2>&1 | grep -c 'for example:')" 24 \
    "the printed commands give the templates to register"
printf '%s\n' '  spare:' '    templates:' '      login: SMS_1' '  other: {templates: {login: SMS_1}}' >>"$config"
"$top/systemd/package/preinst"
ok $? "the new form of templates stops nothing, and neither does a comment"

# ---- release 2.0: the county's edits and cases ---------------------------------------------------

install_old
lasting_edits() { # each is in a place that the release has changed too
    sed -i 's/^signature: .*/signature: 青岭县农业农村局/; /^introduction:/d; /^budget:/s/day: 5/day: 7/' messages.yaml
    sed -i 's/^team_over: .*/team_over: "{{place}}编号{{case}}已解除。"/' messages.yaml
    sed -i '/^ask_line:/s/value: 12/value: 15/' params.yaml
    perl -0pi -e 's/^fire_big: .*?\}$/fire_big: {label: 大火, unit: 元, value: 30000, min: 1000, max: 500000, source: 青政办发7号}/ms' params.yaml
    echo 'herd_line: {label: 牲畜, value: 5, min: 1, max: 50, source: 本县}' >>params.yaml
}
lasting_edits
sed -i '/^alert:/s/入户/上门/; /^reply:/s/未遇/不在家/' messages.yaml
upgrade
is "$(same_edits lasting_edits)" "" "a county of 2.0 gets the new rules with its signature, settings and numbers"
is "$(grep -oP '^ +messages.yaml: \K\w+' <<<"$output" | xargs)" "alert reply" "exactly the reworded texts are named"
like "$output" "请{{deadline}}上门" "with the county's wording"
is "$(shouwang rules check "$rules" 2>&1 | grep -c 'is ignored')" 0 "no removed key is left to warn about"

cd "$work" && ln -s "$rules" rules && unpack backups/*.age backup && cp backup/shouwang.db "$store" && configure || exit 1
clock_at "2026-11-24 11:23"
start_daemon || exit 1
wait_for prints false status_of .county.is_evaluating
is "$(status_of .active_rules.is_last_reload_good) $(items rules list | grep -c '"former_below_line"')" "true 1" \
    "the upgraded rules become active"
is "$(cases)" "$(jq -c '[.case, .state.name, .owner.id, .due]' "$stored/case.jsonl")" "cases, owners and deadlines are those of 2.0"
is "$(rows_of message | wc -l)" "$(wc -l <"$stored/message.jsonl")" "nobody is alerted again"
like "$(shouwang setting show text.signature --format json | jq .value)" 平川县老落款 \
    "a setting from the workbench outlasts its new default"
done_testing
