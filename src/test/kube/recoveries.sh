#!/usr/bin/env bash
# A real Kubernetes API server keeps running while its store is restored and forced.
#
# KUBE_PROGRAMS is the directory of kube-apiserver and kubectl; without it, builders/build.sh provides one.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
programs=${KUBE_PROGRAMS:-$("$here/../builders/build.sh" kubernetes)}
etcd=$("$here/../builders/build.sh" etcd)
export PYTHONPATH=$here/../tools PYTHONDONTWRITEBYTECODE=1
exec python3 "$here/recoveries.py" "$etcd" "$programs"
