#!/usr/bin/env bash
# Runs a standby beside its source.
#
#   standby.sh speed [OPTION...]      measures the lag, the follower's memory, catching up and the switch; see --help
#   standby.sh large [OPTION...]      measures a first copy of 2 GB and a deletion of 500,000 keys, also for the agent
#   standby.sh versions [3.5 3.6 3.7] moves keys, leases, users and roles from these versions of etcd
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/retry.sh"

export PYTHONPATH=$here/performance PYTHONDONTWRITEBYTECODE=1
case ${1:-} in
speed | large)
    script=$here/standby/benchmark.py
    [[ $1 == speed ]] || script=$here/standby/large.py
    etcd=$("$here/etcd.sh" | tail -n 1)
    load=$(realpath -m "$here/../target/tools/kubeload")
    CGO_ENABLED=0 retry go -C "$here/../go/kubeload" build -mod=readonly -trimpath -o "$load" .
    exec python3 "$script" --etcd "$etcd" --load "$load" "${@:2}"
    ;;
versions)
    (($# > 1)) || set -- versions 3.5 3.6 3.7
    etcd=$("$here/etcd.sh" | tail -n 1) servers=()
    for version in "${@:2}"; do
        server=$etcd
        [[ $version == 3.7 ]] || server=$("$here/older-etcd.sh" "$version" | tail -n 1)
        servers+=("$server")
    done
    exec python3 "$here/standby/versions.py" "$etcd" "${servers[@]}"
    ;;
*)
    sed -n '2,6s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2
    exit 2
    ;;
esac
