#!/usr/bin/env bash
# Three real API servers each know only their own member, while one machine is sick. --help tells the rest.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

programs=${KUBE_PROGRAMS:-$("$here/../builders/build.sh" kubernetes)}
export PYTHONPATH=$here/../tools PYTHONDONTWRITEBYTECODE=1
exec python3 "$here/own_member.py" --programs "$programs" "$@"
