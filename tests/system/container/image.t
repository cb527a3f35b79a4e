#!/bin/bash
# image.t - builds the image of systemd/package/Containerfile with buildah, on a base from debootstrap,
# and runs its trial and its service on one volume. Needs root.
#
#   BASE_ROOT=FOLDER    a Debian system from an earlier debootstrap
#   BUILD_OPTIONS=…     further options for `buildah build`, such as the volumes of a compiler cache
#
# chroot isolation cannot publish ports. So the containers share a network namespace with the test's
# clients, which use the address $outside to show that a port is open beyond 127.0.0.1.
[ "$(id -u)" -eq 0 ] || exec sudo --preserve-env=BASE_ROOT,BUILD_OPTIONS "$0"
. "$(dirname "$0")/../e2e/lib.sh"
rm "$work/responses" # the programs are in the image, so the host cannot check their responses

export BUILDAH_ISOLATION=chroot
buildah=(buildah --root "$work/images" --runroot "$work/run" --storage-driver vfs)
volume=$work/volume
outside=127.0.0.2

# ---- the image -----------------------------------------------------------------------------------

build_image() {
    local root=${BASE_ROOT:-$work/base} base

    if [ ! -d "$root" ]; then
        debootstrap --variant=minbase bookworm "$root" || return
        # The image debian:12 has this source too. clang-22 comes from it.
        sed -n 's, bookworm main$,-security bookworm-security main,p' "$root/etc/apt/sources.list" \
            >"$root/etc/apt/sources.list.d/security.list"
    fi
    base=$("${buildah[@]}" from scratch) && "${buildah[@]}" add "$base" "$root" / &&
        "${buildah[@]}" commit --rm "$base" base || return
    # shellcheck disable=SC2086
    "${buildah[@]}" build ${BUILD_OPTIONS:-} --pull-never --build-arg BASE=localhost/base \
        -f "$top/systemd/package/Containerfile" -t shouwang "$top"
}
build_image >"$work/build.log" 2>&1
ok $? "the image builds on a bare Debian"
[ $failed -eq 0 ] || exit 1

image_config() { "${buildah[@]}" inspect --type image shouwang | jq -r ".OCIv1.config$1"; }
entry=$(image_config '.Entrypoint[0]')
is "$(image_config '.Volumes | keys[]')" /data "it has one volume"

unshare --net sh -c 'ip link set lo up && touch "$0" && exec sleep infinity' "$work/network" &
pids="$pids $!"
network=(nsenter --net --target $!)
wait_for test -e "$work/network"
curl() { "${network[@]}" curl -s --noproxy '*' "$@"; }
status_at() { curl -o /dev/null -w '%{http_code}' "$@"; }
open_ports() { "${network[@]}" ss -Hltn | awk '$4 !~ /^127\.0\.0\.1:/ { print $4 }' | sort | xargs; }

new_container() { # without the image's own volume, which buildah would mount over ours
    container=$("${buildah[@]}" from --pull-never shouwang) && "${buildah[@]}" config --volume /data- "$container"
}
inside() {
    "${network[@]}" "${buildah[@]}" run --cap-drop all -v "$volume:/data" "$container" -- "$@"
}
shouwang() { inside shouwang "$@"; }

start() { # start ARGUMENT: runs the entry point in a new container
    new_container
    : >"$work/$1.log"
    inside sh -c 'echo $$ && exec "$@"' sh "$entry" "$1" >"$work/$1.log" 2>&1 </dev/null &
    runner=$!
    wait_for grep -qx '[0-9]\+' "$work/$1.log"
    main_pid=$(grep -m 1 -x '[0-9]\+' "$work/$1.log")
}
stop() { # returns the exit status of the entry point, and removes its container
    local status

    kill "$main_pid" && wait "$runner"
    status=$? main_pid=""
    "${buildah[@]}" rm "$container" >/dev/null
    return $status
}
at_exit '(status=$?; [ -z "${main_pid:-}" ] || kill "$main_pid"; exit $status); finish'
user_of_main() { awk '/^Uid:/ { print $2, $3 }' "/proc/$main_pid/status"; }

mkdir "$volume"
new_container
like "$(inside timeout 60 "$entry" service 2>&1)" "chown 7480 FOLDER" "a volume that belongs to root gets advice"
is "$(inside sh -c 'command -v gcc clang-22 make; find /usr ! -type l -writable')" "" \
    "the image has no compiler, and its user cannot change the programs"
chown 7480 "$volume"

# ---- the trial -----------------------------------------------------------------------------------

post_event() { # post_event PORT TOKEN SUBJECT SOURCE: prints the HTTP status
    event "$3" house.lost "household/$3" '{"cause":"flood","damage":"collapsed"}' | sed "s/\"e2e\"/\"$4\"/" |
        status_at "http://$outside:$1/events" -H "Authorization: Bearer $2" \
            -H 'Content-Type: application/cloudevents+json' --data-binary @-
}

start trial
wait_for grep -q Ctrl-C "$work/trial.log"
is "$(user_of_main)" "7480 7480" "the trial runs, and not as root"
is "$(open_ports)" "0.0.0.0:7490 0.0.0.0:7491" "only its HTTP port and its pages can be published"
trial_token=$(cat "$volume/trial/token")
is "$(post_event 7490 wrong H1 trial)" 401 "it refuses an event without its token"
like "$(post_event 7490 "$trial_token" H1 trial)" 20 "and accepts one with it"
wait_for grep -q 红色预警 "$work/trial.log"
ok $? "it prints the SMS"
is "$(status_at "http://$outside:7491/manual/")" 200 "its pages include the manual"
stop
ok $? "SIGTERM stops it"

start trial
wait_for grep -q Ctrl-C "$work/trial.log"
is "$(inside /data/trial/shouwang case list --format json | jq '.items | length')" 1 "a new container keeps its case"
stop

# ---- the service ---------------------------------------------------------------------------------

start_service() {
    start "$(image_config '.Cmd[0]')"
    wait_for curl -f "http://$outside:7480/-/ready"
}
count_of() { shouwang "$1" list --format json | jq '.items | length'; }

start_service
is "$(user_of_main) $(cat "/proc/$main_pid/comm")" "7480 7480 shouwangd" "the service is the default, and not root"
is "$(open_ports)" "0.0.0.0:7480 0.0.0.0:7481" "only its HTTP port and its pages can be published"
is "$(count_of household)" 0 "it has none of the trial's households"
is "$(post_event 7480 "$trial_token" H1 trial)" 401 "and refuses the trial's token"
link=$(shouwang setup link 2>&1 | grep -o 'http://127.0.0.1:7481/setup[^ ]*')
like "$(curl -L -b /dev/null "$link")" 启用 "the first administrator's link opens"

"${network[@]}" perl -MIO::Socket::INET -e '
    $| = 1;
    my $server = IO::Socket::INET->new(LocalAddr => "127.0.0.1:9000", Listen => 9) or die $!;
    while (my $client = $server->accept) {
        my $head = do { local $/ = "\r\n\r\n"; <$client> };
        read $client, my $body, ($head =~ /^content-length: (\d+)/mi)[0];
        print "$body\n";
        print $client "HTTP/1.0 204 No Content\r\n\r\n";
    }' >"$work/webhook.log" &
pids="$pids $!"

inside sh -c 'cat >>/etc/shouwang/shouwang.yaml' <<'CONFIG'
gateways:
  platform: {profile: http-hmac, params: {url: "http://127.0.0.1:9000/"}, secrets: {secret: testtesttesttest1}}
CONFIG
inside sh -c 'echo "webhooks: [platform]" >>/etc/shouwang/rules/system/people.yaml'
stop
ok $? "SIGTERM stops it"

start_service
small_county
cp -r "$work/county" "$volume/county"
shouwang event import /data/county >"$work/import.log" 2>&1
ok $? "it imports a register"
event 1 house.lost household/H100421 '{"cause":"flood","damage":"collapsed"}' |
    shouwang event publish - >"$work/publish.log" 2>&1
wait_for grep -q 'case\.alert.*H100421\|H100421.*case\.alert' "$work/webhook.log"
ok $? "an event reaches the webhook that was configured in the earlier container"

inside shouwang-backup run >"$work/backup.log" 2>&1
is "$? $(ls "$volume/service/backups/snapshots" | wc -l)" "0 1" "a backup goes into the volume"
stop

start_service
is "$(count_of household) $(count_of case)" "2 1" "a new container keeps the households and the case"
is "$(cd "$volume/service" && find . -name shouwang.key)" ./key/shouwang.key "the key is in the volume, apart from the data"
stop
done_testing
