#!/usr/bin/env bash
# Makes the images for the lab, offline but for what Maven and Go have not fetched before.
#
# usage: images.sh DIRECTORY KIND...     leaves *.tar there, for containerd to import
#
#   tools      pause, etcdctl, and the clients that record acknowledged writes
#   maven      members and operator, as Maven builds them with the Java of the base
#   packaged   the same as deploy/images.sh builds them, with a class archive
#   release    members and operator of the last release
#
# METASTORE_ETCDCTL names etcdctl.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../../.." && pwd)
target=$(cd "$1" && pwd)

go_program() {
    CGO_ENABLED=0 go build -C "$1" -mod=readonly -trimpath -buildvcs=false -ldflags '-s -w' -o "$2" .
}

# An image that holds one program alone.
program_image() {
    local module=$1 name=$2 contents
    contents=$(mktemp -d "$target/contents.XXXXXX")
    chmod 755 "$contents"
    go_program "$module" "$contents/$name"
    python3 "$here/lab/archive.py" "$target/$name.tar" "localhost/$name:1" "$contents" "/$name"
    rm -rf "$contents"
}

# An image for `kubectl exec`: a program that does nothing, and etcdctl.
etcdctl_image() {
    local contents
    contents=$(mktemp -d "$target/contents.XXXXXX")
    chmod 755 "$contents"
    go_program "$here/pause" "$contents/pause"
    cp "$METASTORE_ETCDCTL" "$contents/etcdctl"
    python3 "$here/lab/archive.py" "$target/etcdctl.tar" localhost/etcdctl:1 "$contents" /pause
    rm -rf "$contents"
}

make_tools() {
    program_image "$here/pause" pause
    etcdctl_image
    program_image "$here/../go/acknowledged" acknowledged
}

# package SOURCES OPTION...
package() {
    (cd "$1" && ./mvnw -B -ntp -q package -am -Dmaven.test.skip -DskipUnitTests -Dspotless.check.skip "${@:2}")
}

# jib SOURCES [OPTION...]
jib() {
    package "$@" -pl service,operator com.google.cloud.tools:jib-maven-plugin:buildTar "-Dimage.base=tar://$target/base"
}

# collect SOURCES PREFIX
collect() {
    local module
    for module in service operator; do
        cp "$1/$module/target/jib-image.tar" "$target/$2-$module.tar"
    done
}

make_maven() {
    jib "$root"
    collect "$root" metastore
}

make_packaged() {
    "$root/deploy/package.sh" --archives-only --output "$target/packages"
    "$root/deploy/images.sh" --base "tar://$target/base" --packages "$target/packages"
    collect "$root" metastore
    rm -rf "$target/packages"
}

# Other tests share the release, so its images are built in a copy.
make_release() {
    local release copy=$target/release
    release=$("$here/../builders/build.sh" release-operator)
    cp -aT "$release" "$copy"
    jib "$copy" -Dmaven.main.skip -Dquarkus.build.skip
    collect "$copy" release
    rm -rf "$copy"
}

[[ -f $target/base ]] || python3 "$here/lab/base_image.py" "$target/base"
for kind in "${@:2}"; do "make_$kind"; done
