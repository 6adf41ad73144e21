#!/usr/bin/env bash
# Starts a member from each package of deploy/package.sh, writes a key, restarts the member and reads the key. Installs,
# upgrades and removes the Debian package.
#
#   packages.sh [DIRECTORY]     target/packages by default; makes the packages if they are missing
#
# Needs root, Debian or Ubuntu, a JDK 25 or newer, and for the package without Java, the Java in JAVA_HOME or on the path.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/store.sh"
root=$(cd "$here/../../.." && pwd)
packages=${1:-$root/target/packages}

if ! grep -qs '\.deb$' "$packages/SHA256SUMS"; then
    said=$("$root/deploy/package.sh" --output "$packages" 2>&1) || store_fail "$said"
    echo "$said"
    [[ $said != *WARNING* ]] || store_fail "deploy/package.sh has printed warnings"
fi
packages=$(cd "$packages" && pwd)
(cd "$packages" && sha256sum --check --quiet SHA256SUMS)
version=$("$root/deploy/version.sh")
for file in "$root"/*/pom.xml "$root"/*/*/pom.xml "$root/deploy/kustomize/base/deployment.yaml" \
    "$root"/docs/{first-steps,install,quarkus,sdk}.md; do
    grep -qF "$version" "$file" || store_fail "$file names another version than pom.xml; use deploy/version.sh"
done

store_open
# The first member of the archive without Java creates a class archive before it starts.
store_ready_seconds=600
# On a busy machine, a new JVM needs several attempts until it signs fast enough for a member's limit.
export ETCDCTL_COMMAND_TIMEOUT=300s ETCDCTL_DIAL_TIMEOUT=300s

# Writes a key, stops and restarts the member, and reads the key, with the tools of the same package.
try_member() {
    local read
    "$store_launcher" put --endpoints "$store_scheme://$store_endpoints" greeting "$1" >/dev/null
    store_end
    store_restart
    read=$("$store_launcher" get --endpoints "$store_scheme://$store_endpoints" --print-value-only greeting)
    [[ $read == "$1" ]] || store_fail "$1 answered \"$read\""
    store_stop
}

# The README and the help only name pages that are in the archive.
check_pages() {
    local home=${store_launcher%/*} pages page
    pages=$({ cat "$home/README.md" && "$store_launcher" server --help && METASTORE_JAVA_OPTS='' "$store_launcher" bench --help; } |
        grep -o 'docs/[a-z-]*\.md')
    for page in $pages; do
        [[ -f $home/$page ]] || store_fail "the archive lacks $page"
    done
}

# Its member keeps its data on disk, and so needs the library of this platform.
try_archive() {
    local place=$store_directory/$1 flags=(--storage rocksdb)
    mkdir "$place"
    tar -C "$place" -xzf "$packages/$1"
    store_launcher=$place/metastore-$version/metastore
    check_pages
    if [[ $store_scheme == https ]]; then
        "$store_launcher" cert ca --dir "$place/certs" >/dev/null
        "$store_launcher" cert member node --dir "$place/certs" >/dev/null
        flags+=(--cert-file "$place/certs/node.crt" --key-file "$place/certs/node.key")
        flags+=(--peer-cert-file "$place/certs/node.crt" --peer-key-file "$place/certs/node.key")
        export ETCDCTL_CACERT=$place/certs/ca.crt
    fi
    store_start metastore 1 "${flags[@]}"
    try_member "$1"
    unset ETCDCTL_CACERT
    rm -rf "$place"
    echo "$1 works"
}

try_archive "metastore-$version.tar.gz"
# The others have their own Java, and the class archive must fit it in any directory.
export JAVA_HOME=/nonexistent METASTORE_JAVA_OPTS=-XX:AOTMode=on
store_scheme=https
try_archive "metastore-$version-linux-$(uname -m).tar.gz"
"$here/debian.sh" "$packages"/metastore_*.deb
echo "$(basename "$packages"/metastore_*.deb) works"
