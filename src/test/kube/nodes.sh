#!/usr/bin/env bash
# The operator on five nodes, which lose their power, their network and their disks while clients write.
#
# usage: nodes.sh [--list] [--shared NAME] [CASE...]     all cases by default
#
# Needs what operator-acceptance.sh needs, the history of the repository, and Helm 4 or micromamba.
# With METASTORE_LAB=DIRECTORY, the lab stays up for the next run.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=/dev/null
source "$here/lab/open.sh"
[[ ${1:-} != --list ]] || exec python3 "$here/nodes/run.py" - --list

lab_open 4 tools packaged release
# Helm 3 does not wait for custom resources.
PATH=${lab_directory:?}/helm/bin:$PATH
[[ $(helm version --short 2>/dev/null) == v4.* ]] ||
    micromamba create -q -y -p "$lab_directory/helm" -c conda-forge kubernetes-helm=4.2.0
lab_run "$here/nodes/run.py" "$@"
