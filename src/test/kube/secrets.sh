#!/usr/bin/env bash
# A real API server starts again on a store whose quota is four fifths full of Secrets, and lists them all.
#
# usage: secrets.sh memory|rocksdb [FLAG...]
#
# Three members have TLS, 1 GiB each, and default settings apart from the FLAGs. That makes 148 MiB of Secrets with the memory
# engine. With RocksDB it makes 1.6 GiB, which the API server holds several times. KUBE_PROGRAMS is the directory of kube-apiserver.
# shellcheck disable=SC2154 # the sourced files set the variables store_* and apiserver_*
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=/dev/null
source "$here/../tools/store.sh"
# shellcheck source=/dev/null
source "$here/apiserver.sh"

if [[ ${1:-} != memory && ${1:-} != rocksdb ]]; then
    echo "usage: secrets.sh memory|rocksdb [FLAG...]" >&2
    exit 2
fi
programs=${KUBE_PROGRAMS:-$("$here/../builders/build.sh" kubernetes kube-apiserver)}
export PYTHONDONTWRITEBYTECODE=1

finish() {
    local status=$?
    apiserver_stop
    return "$status"
}

store_open
trap 'finish && store_close || store_close' EXIT
store_use_tls apiserver
certificates=$store_directory/certificates
# RocksDB does not go by MaxRAM, so it is given the quarter that it would take of such a machine.
METASTORE_JAVA_OPTS="${METASTORE_JAVA_OPTS:-} -XX:MaxRAM=1g" store_start metastore 3 "${store_tls_flags[@]}" \
    --rocksdb-memory-bytes $((256 << 20)) --storage "$@"

start_apiserver() {
    apiserver_start "$programs/kube-apiserver" "$store_directory" "https://${store_endpoints//,/,https://}" \
        --etcd-cafile="$certificates/ca.crt" --etcd-certfile="$certificates/apiserver.crt" \
        --etcd-keyfile="$certificates/apiserver.key"
    echo "ok after $SECONDS s: the API server is ready"
}

step() { python3 "$here/many_secrets.py" "$1" --server "$apiserver_url" --directory "$store_directory" --members "$store_endpoints"; }

apiserver_certificates "$store_directory"
start_apiserver
step fill
apiserver_stop
start_apiserver
step verify
echo "passed in $SECONDS s"
