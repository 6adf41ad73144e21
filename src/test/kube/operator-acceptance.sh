#!/usr/bin/env bash
# The operator and its images on a whole cluster: API server, kubelet, containerd, runc, in a network
# namespace of this machine. Writes what happened to target/kubernetes-acceptance.md.
#
# usage: operator-acceptance.sh [PAGE.md]
#
# Needs root, Go, Python, openssl, curl and binutils; Debian's packages of the container runtime
# are installed when they are missing, and so is Kubernetes. Takes 15 minutes.
# The logs of a failed run stay in the directory that is named.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$here/../../..
page=${1:-$root/target/kubernetes-acceptance.md}
mkdir -p "$(dirname "$page")"

# shellcheck source=/dev/null
source "$here/lab/open.sh"
lab_open 0 tools maven
lab_run "$here/operator/run.py" "$page"
