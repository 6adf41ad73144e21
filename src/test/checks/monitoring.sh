#!/usr/bin/env bash
# Checks the alert rules and the dashboard in deploy/.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=/dev/null
source "$here/../tools/prometheus.sh"

cd "$here/../../../deploy/prometheus"
promtool check rules ./*-rules.yaml
promtool test rules ./*-rules-test.yaml
PYTHONPATH=$here/../tools PYTHONDONTWRITEBYTECODE=1 python3 "$here/monitoring.py" "$("$here/../builders/build.sh" etcd)"
