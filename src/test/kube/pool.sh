#!/usr/bin/env bash
# Tenants move between two clusters of three, behind a real HAProxy. Needs root, and Debian's HAProxy.
#
# usage: pool.sh             away and back below a real API server
#        pool.sh --long      the same 20 times, and with kills of the command or a leader at each step
#        pool.sh --commands  drains, removals and mistakes, a late address, and a reload of HAProxy
#        pool.sh --clients   below Patroni, and clients in Python and Node.js with passwords; needs Debian's PostgreSQL and npm
#
# KUBE_PROGRAMS is the directory of kube-apiserver; without it, builders/build.sh provides one.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
etcd=$("$here/../builders/build.sh" etcd)
export PYTHONPATH=$here/../tools PYTHONDONTWRITEBYTECODE=1
case ${1:-} in
  --commands) run=("$here/pool_commands.py" "$etcd") ;;
  --clients) run=("$here/pool_clients.py" "$etcd" "$("$here/../builders/build.sh" pool-clients)") ;;
  *) run=("$here/pool_moves.py" "$etcd" "${KUBE_PROGRAMS:-$("$here/../builders/build.sh" kubernetes)}" "$@") ;;
esac
# The host names of the tenants are known only in this namespace.
exec unshare --mount python3 "${run[@]}"
