#!/bin/bash
# sms-templates.t - a provider takes only approved templates, and a release brings new texts.
# `config check` must name them, and a message that lacks its template must be listed for the county.
. "$(dirname "$0")/../lib.sh"

# templates SKIPPED LIST…: prints templates for the shipped texts whose names do not match SKIPPED.
# A list of cases gets one template for each LIST, in which @ is a variable.
templates() {
    perl -e '
        my ($skipped, @lists) = @ARGV;
        while (<STDIN>) {
            my ($name, $text) = /^(\w+): "(.*)"$/ or next;
            next if $name =~ /^($skipped)$/;
            for my $list ($text =~ /\{\{cases/ ? @lists : "") {
                my $n = 0;
                my $template = $text =~ s/\{\{cases\}\}/$list/r =~ s/(\{\{\w+\}\}|@)+/"{" . ++$n . "}"/ger;
                print "{id: $name$n, text: \"$template\"}, ";
            }
        }' "$@" <"$top/rules/messages.yaml"
}
configure() { # configure PROFILE TEMPLATES
    local account="access_key_id: i}, secrets: {access_key_secret: s}"
    [ "$1" = aliyun ] || account="secret_id: i, sdk_app_id: 1}, secrets: {secret_key: s}"
    gateways="  sms: {profile: $1, params: {base: \"http://127.0.0.1:1\", sign_name: 平川县, $account, templates: [$2]}"
    write_config
}
warned() { # warned [NAMES]: prints the texts that lack a template, and the verdict
    shouwang config check 2>&1 | grep -oP "\b(${1:-\w+})(?=: no template)|SUCCESS" | xargs
}

new='area_alert_question|advisory|reminders|storm_alert|emergency'
lists=(@ @、@ @、@、@、@)
for profile in aliyun tencent; do
    configure $profile '{id: ANY, any: true, text: "提醒：{1}，{2}，{3}，{4}"}'
    is "$(warned)" SUCCESS "$profile: one template for any text is enough"
    configure $profile "$(templates none "${lists[@]}")"
    is "$(warned "$new|questions|team")" SUCCESS "$profile: so are the templates that the manual describes"
    configure $profile "$(templates none @)"
    is "$(warned "$new")" "advisory reminders SUCCESS" "$profile: one variable is too short for a list"
    # The texts `who` and `area_who` are nearly all variables, so their templates fit many others.
    configure $profile "$(templates "$new|who|area_who" "${lists[@]}")"
    is "$(warned "$new|alert|remind")" "${new//|/ } SUCCESS" "$profile: the new texts are named, and the daemon may start"
done

small_county
sed -i 's/,team$/,/' "$work/county/teams.csv"
clock_at "2026-11-23 10:00"
start_daemon && shouwang event import "$work/county" >/dev/null 2>&1
event 1 disaster.area area/610999101201 '{"kind":"flood"}' | shouwang event publish - >/dev/null 2>&1
is_dead() { items message dead | jq -se 'any(.kind.name == "alert")'; }
wait_for is_dead
ok $? "an area's alert without a template is a dead letter"
like "$(shouwang review list)" dead_letter "and is among the county's work"
done_testing
