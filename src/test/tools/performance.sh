#!/usr/bin/env bash
# Measures MetaStore beside real etcd. Builds the programs that this needs; --help tells the rest.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=/dev/null
source "$here/retry.sh"

etcd=$("$here/etcd.sh" | tail -n 1)
load=$(realpath -m "$here/../target/tools/kubeload")
export CGO_ENABLED=0 PYTHONDONTWRITEBYTECODE=1
retry go -C "$here/../go/kubeload" build -mod=readonly -trimpath -o "$load" .
[[ " $* " != *" --smoke "* ]] || python3 "$here/performance/test_performance.py"
exec python3 "$here/performance/main.py" --etcd "$etcd" --load "$load" "$@"
