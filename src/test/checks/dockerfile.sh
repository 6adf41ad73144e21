#!/usr/bin/env bash
# Builds the Dockerfile without a registry, and saves its image. In place of the image with a JDK, the build sees the programs
# of this machine and the libraries that Maven has downloaded here.
#
#   dockerfile.sh JDK BASE.tar IMAGE.tar
#
# Needs root and podman.
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
jdk=$(realpath "$1") base=$2 image=$3

# shellcheck source=/dev/null
source "$root/src/test/tools/podman.sh"

work=$(mktemp -d)
podman=(podman --root "$work/images" --runroot "$work/run")
trap '"${podman[@]}" system reset --force >/dev/null 2>&1 || true; rm -rf "$work"' EXIT

mkdir -p "$work"/empty/{usr,etc,root,tmp}
for folder in bin sbin lib lib64; do ln -s "usr/$folder" "$work/empty/$folder"; done
echo 'root:x:0:0::/root:/bin/sh' >"$work/empty/etc/passwd"
tar -C "$work/empty" -cf "$work/empty.tar" .
"${podman[@]}" import --quiet --change "ENV JAVA_HOME=$jdk" --change 'ENV PATH=/usr/bin' "$work/empty.tar" localhost/jdk >/dev/null
base=$("${podman[@]}" load --quiet --input "$base" | sed -n 's/^Loaded image: *//p')

volumes=()
for folder in /usr /etc/alternatives /etc/ssl "$jdk"; do volumes+=(--volume "$folder:$folder:ro"); done
# A higher limit would need a privilege that not every root has.
"${podman[@]}" build --pull=never --network host --ulimit nofile=8192:8192 --ulimit nproc=4096:4096 "${volumes[@]}" \
    --volume "$HOME/.m2:/root/.m2" --build-arg JDK=localhost/jdk --build-arg "BASE=$base" --tag localhost/metastore:built "$root"
rm -f "$image"
"${podman[@]}" save --quiet --output "$image" localhost/metastore:built
