#!/usr/bin/env bash
# Measures how "history" reads one object from an encrypted continuous backup of etcd, and the same for ten times the data.
#
#   backup-history.sh [CHANGES]     5000 by default; continuous-backup.sh ends with it
#
# The smaller backup has a base of 2,000 keys, at least CHANGES versions of recorded pods, and among them 20 of the object.
# Prints the CPU time and the peak memory of three runs, which other work on the machine changes little. Needs GNU time.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../tools/store.sh
source "$here/../tools/store.sh"
# shellcheck source=../kube/backup.sh
source "$here/../kube/backup.sh"
changes=${1:-5000}
[[ $changes =~ ^[1-9][0-9]*$ ]] || store_fail "usage: backup-history.sh [CHANGES]"
load=$("$here/../builders/build.sh" own kubeload)/kubeload
etcd=$("$here/../builders/build.sh" etcd)

# Waits until the backup has a revision.
await_backup() {
    local end=$((SECONDS + 300))
    until "$store_launcher" backup list "${location[@]}" 2>/dev/null | awk -v wanted="$1" 'END { exit $NF + 0 < wanted }'; do
        ((SECONDS < end)) || store_fail "the backup does not reach revision $1"
        sleep 2
    done
}

revision() { "$etcd/etcdctl" get none -w json | grep -oP '"revision":\K\d+'; }

write_changes() (
    "$load" -endpoints "$store_endpoints" -recorded -objects $((200 * $1)) -rate 1000 -compact 60s -duration 24h >&2 &
    writer=$!
    trap 'kill -KILL "$writer"; wait' EXIT
    for ((version = 1; version <= 20 * $1; version++)); do
        until (($(revision) >= base + version * changes / 20)); do
            kill -0 "$writer"
            sleep 0.2
        done
        "$etcd/etcdctl" put /registry/deployments/shop/web \
            '{"apiVersion":"apps/v1","kind":"Deployment","spec":{"replicas":'$version'}}' >/dev/null
    done
)

measure() (
    store_open
    store_start "$etcd/etcd" 1
    export ETCDCTL_ENDPOINTS=$store_endpoints ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_DIAL_TIMEOUT=60s
    work=$store_directory location=("$store_directory/backup" --key-file "$store_directory/key")
    openssl rand -base64 32 >"$work/key"
    "$load" -endpoints "$store_endpoints" -fill $((2000 * $1)) >&2
    base=$(revision)
    backup_start --key-file "$work/key"
    await_backup "$base"
    write_changes "$1"
    last=$(revision)
    await_backup "$last"
    "$etcd/etcdctl" compaction "$last" --physical >&2
    echo "$((2000 * $1)) keys in the base, $((last - base)) changes, $(du -sm "$work/backup" | cut -f 1) MiB stored"
    for _ in 1 2 3; do
        /usr/bin/time -o "$work/time" -f '%U %S %M %e' "$store_launcher" history deployment/web -n shop -w json \
            --backup "${location[@]}" --work-dir "$work" >"$work/versions"
        awk -v versions="$(grep -c '"type"' "$work/versions")" '{
            printf "history, %d versions: %.1f s of CPU time, at most %.0f MB, %.1f s in all\n", versions, $1 + $2, $3 * 1024 / 1e6, $4 }' "$work/time"
    done
)

measure 1
measure 10
