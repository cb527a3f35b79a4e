#!/bin/bash
# source.t - clones the last commit into a bare Debian, runs `make install`, deletes the clone, and
# then follows the manual from an event to a text and its answer.
[ "$(id -u)" -eq 0 ] || exec sudo --preserve-env=SHOUWANG_BUILD "$0"
# shellcheck source=../e2e/lib.sh
. "$(dirname "$0")/../e2e/lib.sh"
# shellcheck source=machine.sh
. "$(dirname "$0")/machine.sh"

fetch_build_packages() {
    local missing
    cp -r "$top/.ci" "$machine/srv/ci" &&
        read -ra missing < <(chroot "$machine" env PATH=/usr/bin /srv/ci/packages -n 2>&1 | sed -n 's/^Missing packages://p') &&
        fetch_packages "${missing[@]}"
}
publish_sources() {
    git init -q --bare "$machine/srv/shouwang.git" && git -C "$machine/srv/shouwang.git" config receive.shallowUpdate true &&
        git -c safe.directory='*' -C "$top" push -q "$machine/srv/shouwang.git" HEAD:refs/heads/main
}

{ make_machine git restic kannel-extras && fetch_build_packages && publish_sources && boot_machine; } >"$work/make.log" 2>&1
ok $? "a bare Debian boots"
[ "$failed" -eq 0 ] || exit 1

# Without optimisation, the build takes a third of the time.
output=$(inside "set -e; apt-get update; apt-get install -y --no-install-recommends git restic
    git clone -b main file:///srv/shouwang.git ~/source; cd ~/source
    .ci/packages; make -j$(nproc) install CFLAGS='-O0 -U_FORTIFY_SOURCE'; cd; rm -r ~/source")
passes $? "a clone builds and installs" "$output"
[ "$failed" -eq 0 ] || exit 1
like "$output" "http://127.0.0.1:7481/setup?key=" "the installation prints the first administrator's link"
like "$(inside 'shouwang version')" "$(git -c safe.directory='*' -C "$top" log -1 --format=%h)" "the version names the commit"

follow install/sms
like "$output" needs_help "without the clone, an event becomes a text, whose answer moves the case"
done_testing
