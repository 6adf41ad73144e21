#!/usr/bin/env bash
# Moves keys, leases, users and roles from some versions of etcd, with a standby.
#
# usage: versions.sh [VERSION...]     3.5, 3.6 and 3.7 by default
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

(($#)) || set -- 3.5 3.6 3.7
etcd=$("$here/../builders/build.sh" etcd) servers=()
for version; do
    server=$etcd
    [[ $version == 3.7 ]] || server=$("$here/../builders/build.sh" older-etcd "$version")
    servers+=("$server")
done
PYTHONPATH=$here/../tools PYTHONDONTWRITEBYTECODE=1 exec python3 "$here/versions.py" "$etcd" "${servers[@]}"
