#!/usr/bin/env bash
# A real Kubernetes API server keeps its objects in a fresh MetaStore that is killed on the way.
#
#   metastore.sh [--tls] [MEMBERS]     MEMBERS is 1 by default
#
# With --tls, all connections are encrypted, and the API server and the members present
# certificates. Ends with the status of acceptance.sh. The hook kills every member
# at once with SIGKILL and starts them again on the same data and ports. A continuous backup runs
# all the time, and the cluster is restored from it at the end.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/../tools/store.sh"
source "$here/backup.sh"

tls=
if [[ ${1:-} == --tls ]]; then
    tls=yes
    shift
fi
members=${1:-1}
if (($# > 1)) || [[ ! $members =~ ^[1-9]$ ]]; then
    echo "usage: metastore.sh [--tls] [MEMBERS]" >&2
    exit 2
fi

store_open
flags=() access=() agent=()
if [[ $tls ]]; then
    store_use_tls apiserver
    flags=("${store_tls_flags[@]}")
    certificates=$store_directory/certificates
    access=(--certificates "$certificates")
    agent=(--cacert "$certificates/ca.crt" --cert "$certificates/apiserver.crt" --key "$certificates/apiserver.key")
fi
store_start metastore "$members" "${flags[@]}"
backup_start --endpoints "$store_endpoints" "${agent[@]}"
hook="set -e; source '$here/../tools/store.sh'; store_attach '$store_directory'"
"$here/acceptance.sh" --endpoints "$store_scheme://${store_endpoints//,/,$store_scheme://}" \
    --restart-hook "$hook; store_kill; store_restart" \
    --restore-hook "$hook; source '$here/backup.sh'; backup_restore" "${access[@]}"
