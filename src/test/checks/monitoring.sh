#!/usr/bin/env bash
# Checks the alert rules and the dashboard in deploy/. Takes Prometheus from the PATH, or unpacks Debian's package once.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=/dev/null
source "$here/../tools/retry.sh"

programs=${METASTORE_TOOLS:-$HOME/.cache/metastore}/prometheus
PATH=$PATH:$programs/usr/bin
if ! command -v prometheus >/dev/null || ! command -v promtool >/dev/null; then
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    download() { (cd "$work" && apt-get -qq -o APT::Sandbox::User=root download prometheus); }
    download 2>/dev/null || { retry apt-get -qq update && retry download; }
    dpkg --extract "$work"/prometheus_*.deb "$work/files"
    mkdir -p "$(dirname "$programs")"
    mv -T "$work/files" "$programs"
fi

cd "$here/../../../deploy/prometheus"
promtool check rules ./*-rules.yaml
promtool test rules ./*-rules-test.yaml
PYTHONPATH=$here/../tools PYTHONDONTWRITEBYTECODE=1 python3 "$here/monitoring.py" "$("$here/../builders/build.sh" etcd)"
