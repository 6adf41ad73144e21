#!/usr/bin/env bash
# Shows what clients see while one machine is sick, beside real etcd. --help tells the rest.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

export PYTHONPATH=$here/../tools PYTHONDONTWRITEBYTECODE=1
exec python3 "$here/sick_machine/drill.py" "$@"
