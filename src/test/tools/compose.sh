#!/usr/bin/env bash
# Prints the directory that holds `docker-compose` in version 2 or later, which Debian 12 lacks.
#
# Installs it with micromamba unless it is on the PATH.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=/dev/null
source "$here/conda.sh"

if [[ $(docker-compose version --short 2>/dev/null || echo 1.) != 1.* ]]; then
    dirname "$(command -v docker-compose)"
elif command -v micromamba >/dev/null; then
    conda_install docker-compose-5.5.1 docker-compose=5.5.1
else
    echo "compose.sh: install docker-compose 2 or later, or micromamba" >&2
    exit 1
fi
