#!/usr/bin/env bash
# Runs the image of members in containers: first one member with little memory, then the three of deploy/compose, of which
# it kills one, restarts all and replaces one. Leaves nothing behind.
#
#   images.sh [IMAGE.tar]     service/target/jib-image.tar by default, which deploy/images.sh makes
#
# Needs root, docker-compose 2, and podman with netavark and aardvark-dns. Uses the ports 2379, 22379 and 32379.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$here/../../..
image=$(realpath "${1:-$root/service/target/jib-image.tar}")

# shellcheck source=/dev/null
source "$here/../tools/podman.sh"

# Builds the client now if it is older than its sources.
"$root/metastore" version >/dev/null
work=$(mktemp -d)
export CONTAINERS_CONF=$work/containers.conf DOCKER_HOST=unix://$work/podman.sock
# More would need a privilege that not every root has.
printf '[containers]\ndefault_ulimits = ["nofile=8192:8192", "nproc=4096:4096"]\n' >"$CONTAINERS_CONF"
podman=(podman --root "$work/images" --runroot "$work/run")
compose=(docker-compose -f "$root/deploy/compose/compose.yaml")
all=127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379

fail() {
    echo "images.sh: $*" >&2
    exit 1
}

clean_up() {
    local code=$?
    ((code == 0)) || "${podman[@]}" logs --tail 20 one >&2 || "${compose[@]}" logs --tail 20 >&2 || true
    "${compose[@]}" down --volumes --timeout 5 >/dev/null 2>&1 || true
    "${podman[@]}" rm --all --force --volumes --time 5 >/dev/null || true
    # shellcheck disable=SC2046 # one word for each job
    kill $(jobs -p) || true
    "${podman[@]}" system reset --force >/dev/null 2>&1 || true
    rm -rf "$work"
}

client() {
    "$root/metastore" "$@" --command-timeout 60s
}

# Waits until all endpoints serve.
await() {
    local second
    for ((second = 0; second < 60; second++)); do
        ! client endpoint health --endpoints "$1" >/dev/null 2>&1 || return 0
        sleep 1
    done
    fail "$1 is not healthy"
}

expect() {
    local read
    read=$(client get "$2" --print-value-only --endpoints "$1")
    [[ $read == "$3" ]] || fail "$2 is \"$read\" at $1"
}

# Stops a container, which must end by itself.
stop() {
    local code
    "${podman[@]}" stop --time 40 "$1" >/dev/null
    code=$("${podman[@]}" inspect --format '{{.State.ExitCode}}' "$1")
    ((code == 0 || code == 143)) || fail "$1 ended with $code"
}

try_one() {
    local log
    # Without a class archive that fits, this JVM does not start.
    "${podman[@]}" run --detach --name one --memory 512m --publish 127.0.0.1:2379:2379 --read-only --tmpfs /tmp:exec \
        --volume one:/data --env JDK_JAVA_OPTIONS=-XX:AOTMode=on "$METASTORE_IMAGE" \
        server --grpc-addr :2379 --data-dir /data/member >/dev/null
    await 127.0.0.1:2379
    client put greeting hello --endpoints 127.0.0.1:2379 >/dev/null
    stop one
    "${podman[@]}" start one >/dev/null
    await 127.0.0.1:2379
    expect 127.0.0.1:2379 greeting hello
    log=$("${podman[@]}" logs one 2>&1)
    [[ $log == *'a heap of '* ]] || fail "the member does not know its memory: $log"
    stop one
    "${podman[@]}" rm one >/dev/null
    echo "one member works"
}

# Podman only does this by itself where systemd runs.
check_health() {
    local number
    while sleep 1; do
        for number in 1 2 3; do
            "${podman[@]}" healthcheck run "metastore-member$number-1" >/dev/null 2>&1 || true
        done
    done
}

try_three() {
    check_health &
    "${compose[@]}" up --detach --wait --wait-timeout 120 >"$work/compose.log" 2>&1 ||
        fail "$(tail -n 20 "$work/compose.log")"
    kill $!
    client put greeting "hello, all" --endpoints "$all" >/dev/null

    "${compose[@]}" kill member1 >/dev/null 2>&1
    client put greeting "hello, both" --endpoints 127.0.0.1:22379,127.0.0.1:32379 >/dev/null
    "${compose[@]}" start member1 >/dev/null 2>&1
    await "$all"
    expect 127.0.0.1:2379 greeting "hello, both"

    "${compose[@]}" restart >/dev/null 2>&1
    await "$all"
    expect "$all" greeting "hello, both"

    # As for an upgrade: a new container on the same volume.
    "${compose[@]}" up --detach --force-recreate --no-deps member2 >/dev/null 2>&1
    await "$all"
    expect 127.0.0.1:22379 greeting "hello, both"
    echo "three members work"
}

"${podman[@]}" system service --time 0 "$DOCKER_HOST" >"$work/service.log" 2>&1 &
trap clean_up EXIT
METASTORE_IMAGE=$("${podman[@]}" load --quiet --input "$image" | sed -n 's/^Loaded image: *//p')
export METASTORE_IMAGE
try_one
try_three
