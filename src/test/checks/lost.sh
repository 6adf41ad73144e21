#!/usr/bin/env bash
# Runs the commands of docs/running/lost.md on the example of docs/running/production.md, beside Prometheus. It needs root.
# The machines are namespaces, whose files and processes end with this script. The logs stay in target/lost.
#
#   lost.sh [alerts|survivor|backup|disks|standby]...
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=/dev/null
source "$here/../tools/prometheus.sh"

# A build needs the network.
"$here/../../../metastore" version >/dev/null
PYTHONPATH=$here/../tools PYTHONDONTWRITEBYTECODE=1 \
    unshare --mount --net --pid --mount-proc --fork --kill-child python3 -u "$here/lost/drill.py" "$@"
