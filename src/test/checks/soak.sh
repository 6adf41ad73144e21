#!/usr/bin/env bash
# Puts the mix of a Kubernetes API server on three members, and checks every byte that comes back.
#
# usage: soak.sh [--seconds N] [--only plain|tls] [--storage memory|rocksdb] [--server PROGRAM] [--seed N]
#
#   --seconds N       of load in all, 80 by default. With 600 or more for each cluster, the test also fails if the
#                     memory or the open files of a member keep growing. A heap needs some 400,000 writes to reach
#                     its size, so on a busy machine, where they take most of the run, that looks like growth
#   --only KIND       one cluster instead of two: plain, or tls for clients and members
#   --storage ENGINE  by default, memory without TLS and rocksdb with it
#   --server PROGRAM  an etcd, or the launcher of another MetaStore, instead of this one
#   --seed N          chooses the sizes and operations
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../tools/store.sh
source "$here/../tools/store.sh"

usage() {
    sed -n '2,12s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2
    exit 2
}

growth_seconds_min=600
seconds=80 kinds=(plain tls) storage='' product=metastore seed=7
while (($#)); do
    (($# > 1)) || usage
    case $1=$2 in
    --seconds=[1-9]*) seconds=$2 ;;
    --only=plain | --only=tls) kinds=("$2") ;;
    --storage=*) storage=$2 ;;
    --server=*/metastore) store_launcher=$2 ;;
    --server=*) product=$2 ;;
    --seed=*) seed=$2 ;;
    *) usage ;;
    esac
    shift 2
done
seconds=$((seconds / ${#kinds[@]}))

load=$("$here/../builders/build.sh" own soak)/soak
store_open
certificates=$store_directory/certificates

for kind in "${kinds[@]}"; do
    # A busy machine must not cause an election, which may fail a read.
    flags=(--election-timeout 6000) options=(-duration "${seconds}s" -seed "$seed")
    engine=${storage:-memory} store_scheme=http
    if [[ $kind == tls ]]; then
        "$store_launcher" cert ca --dir "$certificates" >/dev/null
        "$store_launcher" cert member member --dir "$certificates" >/dev/null
        "$store_launcher" cert client soak --dir "$certificates" >/dev/null
        for side in -- --peer-; do
            flags+=("${side}cert-file" "$certificates/member.crt" "${side}key-file" "$certificates/member.key"
                "${side}trusted-ca-file" "$certificates/ca.crt" "${side}client-cert-auth")
        done
        options+=(-certificates "$certificates")
        engine=${storage:-rocksdb} store_scheme=https
    fi
    if [[ $product == metastore ]]; then flags+=(--storage "$engine"); else engine=etcd; fi
    echo "soak: $kind, $engine, $seconds s"
    store_start "$product" 3 "${flags[@]}"
    ((seconds < growth_seconds_min)) || options+=(-pids "${store_pids[*]}")
    "$load" -endpoints "$store_endpoints" "${options[@]}"
    if grep -E '\bERROR\b|LEAK:' "$store_directory"/member*/latest; then
        store_fail "a member has logged an error"
    fi
    store_stop
done
