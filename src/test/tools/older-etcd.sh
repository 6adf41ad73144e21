#!/usr/bin/env bash
# Builds the server of an earlier etcd, once, and prints its directory.
#
#   older-etcd.sh 3.5|3.6
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/build.sh"

module=$here/../go/etcd-${1:-}
[[ -f $module/go.mod ]] || { echo "usage: older-etcd.sh 3.5|3.6" >&2; exit 2; }
version=$(awk '$1 == "go.etcd.io/etcd/server/v3" { print substr($2, 2) }' "$module/go.mod")
build_tools "etcd-$version" "$module" etcd=go.etcd.io/etcd/server/v3
