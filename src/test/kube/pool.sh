#!/usr/bin/env bash
# A real API server runs through a real HAProxy while its tenant moves between two clusters. Needs root, and Debian's HAProxy.
#
# usage: pool.sh [--long]    with three members each, 20 moves, and kills of the command or a leader at each step
#
# KUBE_PROGRAMS is the directory of kube-apiserver; without it, builders/build.sh provides one.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
programs=${KUBE_PROGRAMS:-$("$here/../builders/build.sh" kubernetes)}
etcd=$("$here/../builders/build.sh" etcd)
export PYTHONPATH=$here/../tools PYTHONDONTWRITEBYTECODE=1
# The host names of the tenants are known only in this namespace.
exec unshare --mount python3 "$here/pool_moves.py" "$etcd" "$programs" "$@"
