#!/usr/bin/env bash
# A real Kubernetes API server moves from real etcd to MetaStore and back, without a restart.
#
# KUBE_PROGRAMS is the directory of kube-apiserver; without it, builders/build.sh provides one.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
programs=${KUBE_PROGRAMS:-$("$here/../builders/build.sh" kubernetes)}
etcd=$("$here/../builders/build.sh" etcd)
export PYTHONPATH=$here/../tools PYTHONDONTWRITEBYTECODE=1
exec python3 "$here/move.py" "$etcd" "$programs"
