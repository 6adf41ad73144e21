#!/usr/bin/env bash
# Finds Helm, or installs it with micromamba. The last line is its directory.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=conda.sh
source "$here/conda.sh"

if helm=$(command -v helm); then
    dirname "$helm"
else
    conda_install helm-3 kubernetes-helm=3
fi
