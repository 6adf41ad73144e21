#!/usr/bin/env bash
# A real Kubernetes API server moves from real etcd to MetaStore and back, without a restart.
#
# KUBE_PROGRAMS is the directory of kube-apiserver; without it, programs.sh provides one.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
programs=${KUBE_PROGRAMS:-$("$here/programs.sh" | tail -n 1)}
etcd=$("$here/../tools/etcd.sh" | tail -n 1)
export PYTHONPATH=$here/../tools/performance:$here/../tools/standby PYTHONDONTWRITEBYTECODE=1
exec python3 "$here/move.py" "$etcd" "$programs"
