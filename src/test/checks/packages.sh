#!/usr/bin/env bash
# Starts a member from each package of deploy/package.sh, writes a key, restarts the member and reads the key. Installs,
# upgrades and removes the Debian package.
#
#   packages.sh [DIRECTORY]     target/packages by default; makes the packages if they are missing
#
# Needs root, Debian or Ubuntu, a JDK 25 or newer, and for the package without Java, the Java in JAVA_HOME or on the path.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/../tools/store.sh"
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
"$root/deploy/version.sh" --check

store_open
# The first member of the archive without Java creates a class archive before it starts (members.py).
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
        grep -o 'docs/[a-z/-]*\.md')
    for page in $pages; do
        [[ -f $home/$page ]] || store_fail "the archive lacks $page"
    done
    find "$home" -name '*.md' | while read -r page; do
        { grep -oP '\]\(\K[^):#]+(?=[)#])' "$page" || true; } | while read -r target; do
            [[ -e ${page%/*}/$target ]] || store_fail "$page has a dead link to $target"
        done
    done
    [[ -f $home/deploy/prometheus/member-rules.yaml && -f $home/deploy/grafana/metastore.json ]] ||
        store_fail "the archive lacks the alert rules or the dashboard"
}

# As in "Somebody deleted keys" of the manual: from the history, and after a compaction from a backup.
try_undo() (
    export ETCDCTL_ENDPOINTS=$store_scheme://$store_endpoints
    local backups=$store_directory/backups agent revision from=() expected=$'/config/a\n1\n/config/b\n2'
    # The agent has no class archive.
    METASTORE_JAVA_OPTS='' "$store_launcher" backup run "$backups" --allow-unencrypted --interval 1s 2>"$backups.log" &
    agent=$!
    trap 'kill "$agent" 2>/dev/null' EXIT
    "$store_launcher" put /config/a 1 >/dev/null
    "$store_launcher" put /config/b 2 >/dev/null
    timeout 300 sh -c "until grep -q 'can restore' '$backups.log'; do sleep 0.2; done" || store_fail "$(<"$backups.log")"
    for way in history backup; do
        revision=$("$store_launcher" del --prefix /config/ -w json | grep -oP '"revision":\K\d+')
        if [[ $way == backup ]]; then
            timeout 300 sh -c "until '$store_launcher' backup list '$backups' | grep -q ' to $revision\$'; do sleep 0.2; done"
            "$store_launcher" compaction "$revision" >/dev/null
            from=(--backup "$backups")
        fi
        [[ $("$store_launcher" undo /config/ "${from[@]}" 2>&1) == *"add: --before $revision" ]] ||
            store_fail "undo does not find the deletion in the $way"
        "$store_launcher" undo /config/ "${from[@]}" --before "$revision" --yes
        [[ $("$store_launcher" get --prefix /config/) == "$expected" ]] || store_fail "undo has failed with the $way"
        # Without a pause, two deletions are listed as one.
        sleep 2
    done
)

# On a terminal, only q ends it.
try_top() {
    TERM=xterm timeout 120 script -qec "'$store_launcher' top --endpoints $store_endpoints" /dev/null >/dev/null \
        < <(while echo q; do sleep 0.5; done) || store_fail "q has not ended top"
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
    [[ $store_scheme != https ]] || try_undo
    [[ $store_scheme == https ]] || try_top
    try_member "$1"
    unset ETCDCTL_CACERT
    [[ ! -d ${store_launcher%/*}/jre ]] || METASTORE_JAVA_OPTS='' "$here/optimized.sh" "$store_launcher"
    [[ ! -d ${store_launcher%/*}/jre || $(uname -m) != x86_64 ]] || "$here/old-processor.sh" "${store_launcher%/*}"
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
