#!/bin/bash
# upgrade-files.t - upgrades the rule folder and moves the key of the county that release 4.0 left,
# with the scripts that the package and the units run. ../../boot/upgrade.t does so under systemd.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../released.sh"

share=$work/usr/share/shouwang
mkdir -p "$share"
cp -r "$top"/rules "$top"/systemd/package/{install-rules,rules-4.0.tar.gz} "$share"
rm "$share/rules/README.md"
PATH=$build:$PATH
install_rules() { (run "$share/install-rules" "$@") 2>&1; }
place_key() { "$top/systemd/package/place-key" "$SHOUWANG_CONFIG" "${1:-$work/keys}" 2>&1; }
digest() { status_of .active_rules.digest; }
checksums() { (cd rules && find . -type f -exec cksum {} + | sort); }
faults() { status_of '[.faults[].text | select(test("rules|规则"))] | length'; }
to_do() { items review list | jq -r 'select(.kind.name == "fault") | .summary'; }
settings() { items setting list | jq -c 'select(.is_edited) | [.setting, .value]'; }
in_notepad() { sed '/^  yellow_line:/s/min: 5/min: 4/; s/$/\r/; 1s/^/\xef\xbb\xbf/' "$@"; }
in_git() { git -C rules -c user.name=test -c user.email=test@example.org "$@"; }
differing() { diff -rq -x .git -x .shipped.tar.gz rules "$share/rules" | grep -oE '[^ /]+\.yaml' | sort -u | xargs; }

start_sink
unpack "$releases/4.0" sqlite
sed -i "s,^data:.*,data: $work/data," "$SHOUWANG_CONFIG"

# ---- the key -------------------------------------------------------------------------------------

key=$(<data/shouwang.key)
if [ "$(findmnt -no FSTYPE -T /dev/shm | tail -n 1)" = tmpfs ] && [[ $work != /dev/shm/* ]]; then
    like "$(place_key "/dev/shm/${work##*/}")" "the key stays" "the key is not moved into memory"
fi
mkdir keys && echo other >keys/shouwang.key
place_key >place.log
is "$(cat data-key/shouwang.key) $(find data -name 'shouwang.key*')" "$key " "the key leaves the data folder"
is "$(cat keys/shouwang.key.*)" other "another key at its new place is kept"
up=/-/healthy start_daemon
shouwang key rotate --yes >>commands.log 2>&1
is "$(wc -l <keys/shouwang.key)" $(($(wc -l <<<"$key") + 1)) "4.0's configuration finds it, and it rotates"
rotated=$(<keys/shouwang.key)
stop_daemon
echo "$key" >data/shouwang.key
place_key >>place.log
is "$(cat keys/shouwang.key) $(find data -name 'shouwang.key*')" "$rotated " "an older copy in the data folder does not replace it"
cp -rL data stolen
printf 'data: stolen\nrules: rules\n' >stolen.yaml
like "$(shouwang --config stolen.yaml db verify 2>&1)" "shouwang.key is missing" "the data folder alone opens nothing"

# ---- a conflict ----------------------------------------------------------------------------------

sed -i '/^group:/s/minutes: 30/minutes: 20/' rules/system/messages.yaml
in_notepad -i rules/levels.yaml
sed -i 's/$/\r/' rules/means.yaml
mv rules/feeds/{教育局-学籍,学籍}.yaml
rm rules/gateways/yunpian*
in_git init -q && in_git add . && in_git commit -qm 4.0
up=/-/healthy start_daemon
resume_gateways
shouwang setting set text.signature 云岭县乡村振兴局 >>commands.log 2>&1
old_rules=$(digest) old_files=$(checksums) old_settings=$(settings)

output=$(install_rules)
is "$? $(digest) $(checksums)" "1 $old_rules $old_files" "a conflict leaves the rules and every file as they were"
like "$output" "Edit $work/rules.upgrade/system/messages.yaml" "and names the file to edit"
like "$(shouwang status)" "Then run: $share/install-rules" "status says what to do"
like "$(LANGUAGE=zh_CN shouwang status)" "本县和新版改了同一处" "also in Chinese"
becomes 1 "it is a fault" faults
like "$(to_do)" "system/messages.yaml规则文件：没能随程序升级" "the to-do page names the file"
bill meanwhile P16 60000 >>commands.log
is "$(latest_case H16 .level.name)" orange "alerts go on"

draft=rules.upgrade/system/messages.yaml
sed -i '/^<<<<<<</,/^=======/d; /^>>>>>>>/d; /^group:/s/minutes: 30/minutes: 20/' $draft
echo 'rules: [{rule: broken, label: 坏的, when: p.no_such > 1, level: yellow}]' >rules/own.yaml
like "$(install_rules)" "rules.merged/own.yaml:1:" "a merged folder that does not compile is refused"
is "$(digest) $(cat rules.upgrade/files)" "$old_rules own.yaml" "and its faulty file is named instead"
rm rules/own.yaml

# ---- a kill, and the upgrade ---------------------------------------------------------------------

mkdir killing
cat >killing/shouwang <<END
#!/bin/bash
[[ \$* != \$KILL_AT ]] || { echo "\$1 \$2" >killed; kill -KILL 0; }
exec "$build/shouwang" "\$@"
END
chmod +x killing/shouwang
kill_at() { KILL_AT=$1 PATH=$work/killing:$PATH setsid -w "$share/install-rules" >>kill.log 2>&1; } 2>>kill.log
kill_at "rules exchange*"
is "$(digest) $(checksums) $(<killed)" "$old_rules $old_files rules exchange" "a kill just before the exchange changes nothing"
kill_at "*随程序升级"
like "$(shouwang status)" "The upgrade is not finished" "status tells of a kill just after it"
install_rules >>commands.log
is "$? $(items rules history | jq -rs '.[0].reason')" "0 随附的规则随程序升级" "a repeat activates the new rules"
becomes 0 "the fault ends" faults
is "$(shouwang status | grep -c '^upgrade')$(to_do | grep -c 规则文件)" 00 "in status and on the to-do page"
is "$(differing)" "housing.yaml levels.yaml local.yaml means.yaml messages.yaml schema.yaml yunpian.vectors.yaml yunpian.yaml 学籍.yaml 教育局-学籍.yaml" \
    "only the files that the county has touched differ from the release's"
is "$(grep -cE '住房垮塌|^group: .minutes: 20.*red_seconds|^storm:.*least: 3\b|local.meeting' rules/housing.yaml rules/system/{messages,schema}.yaml | cut -d: -f2 | xargs)" \
    "1 2 1" "its edits and its solution are there"
in_notepad "$share/rules/levels.yaml" | cmp - rules/levels.yaml
ok $? "a file from Notepad is merged, and keeps its BOM and line ends"
is "$(cmp rules/feeds/学籍.yaml "$share/rules/feeds/教育局-学籍.yaml"; find rules -name 'yunpian*' -o -name 教育局-学籍.yaml)" "" \
    "a renamed layout follows, and deleted files stay deleted"
is "$(settings)" "$old_settings" "the workbench's settings stay, also the signature that the release removes"
like "$(in_git status --short)" " M levels.yaml" "git shows the upgrade as changes to commit"
is "$(install_rules)" "" "there is nothing more to do"

# ---- a later release -----------------------------------------------------------------------------

mv "$share"/rules/{housing,followup/homes}.yaml
rm "$share/rules/feeds/银行-小额信贷.yaml"
cp "$share/rules/gateways/kannel.yaml" kannel.yaml
echo 'no_such_key: 1' >>"$share/rules/gateways/kannel.yaml"
old_rules=$(digest) old_files=$(checksums)
install_rules >>commands.log
is "$(digest) $(checksums) $(cat rules.upgrade/files)" "$old_rules $old_files gateways/kannel.yaml" \
    "a profile that does not load stops it all"
cp kannel.yaml "$share/rules/gateways"
mv rules/.shipped.tar.gz base && echo damaged >rules/.shipped.tar.gz
install_rules >>commands.log
like "$(shouwang status)" "The merge has failed" "a damaged base is reported too"
mv base rules/.shipped.tar.gz

sed -i '/^activation:/s/households: 300/households: 1/' rules/system/messages.yaml
shouwang rules reload >>commands.log 2>&1
echo 'rules: [{rule: everybody, label: 全部, when: hh.members_n > 0, level: yellow, sms: 全部}]' >"$share/rules/wide.yaml"
old_rules=$(digest) old_files=$(checksums)
like "$(install_rules)" "--release --by NAME" "a release that would alert many families waits for a person"
is "$(digest) $(checksums)" "$old_rules $old_files" "with none of its files in place"
install_rules --release --by 王芳 --reason 核对过 >>commands.log
is "$? $(shouwang rules show everybody | grep -c '^【')" "0 1" "who can release it"
is "$(grep -rl 住房垮塌 rules --include='*.yaml'; find rules -name '银行*')" rules/followup/homes.yaml \
    "an edit follows a file that the release renames, and a withdrawn file goes"

# ---- 4.0's way to begin again --------------------------------------------------------------------

stop_daemon
mv data unmounted && mkdir data
place_key >>place.log
is "$(<keys/shouwang.key)" "$rotated" "the key stays if the data folder is lost"
rm -r data && mv unmounted data && rm data/shouwang.*
place_key >>place.log
up=/-/healthy start_daemon
is "$(status_of .county.household_count) $(cat keys/shouwang.key.* | grep -cxF "${key%%$'\n'*}")" "0 1" \
    "a county that was emptied by hand starts anew, and its key is set aside"
done_testing
