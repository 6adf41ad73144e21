#!/usr/bin/env bash
# Measures MetaStore beside real etcd. Builds the programs that this needs; --help tells the rest.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

etcd=$("$here/../builders/build.sh" etcd-benchmark)
load=$("$here/../builders/build.sh" own kubeload)/kubeload
export PYTHONPATH=$here/../tools PYTHONDONTWRITEBYTECODE=1
[[ " $* " != *" --smoke "* ]] || python3 "$here/performance/test_performance.py"
exec python3 "$here/performance/main.py" --etcd "$etcd" --load "$load" "$@"
