#!/usr/bin/env bash
# Measures a standby beside its source.
#
#   standby.sh speed [OPTION...]      the lag, the follower's memory, catching up and the switch; see --help
#   standby.sh large [OPTION...]      a first copy of 2 GB and a deletion of 500,000 keys, also for the agent
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

case ${1:-} in
speed) script=$here/standby/benchmark.py ;;
large) script=$here/standby/large.py ;;
*)
    sed -n '2,5s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2
    exit 2
    ;;
esac
etcd=$("$here/../builders/build.sh" etcd)
load=$("$here/../builders/build.sh" own kubeload)/kubeload
export PYTHONPATH=$here/../tools:$here/performance PYTHONDONTWRITEBYTECODE=1
exec python3 "$script" --etcd "$etcd" --load "$load" "${@:2}"
