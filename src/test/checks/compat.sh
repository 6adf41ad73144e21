#!/usr/bin/env bash
# Runs the compatibility scenarios of src/test/go/compat.
#
#   compat.sh [--members N] [-- GO_TEST_FLAGS]     against a throw-away real etcd 3.7.3 of N members (default 1)
#   compat.sh --storage ENGINE [--members N] ...   against a throw-away MetaStore
#   compat.sh --endpoints LIST [-- GO_TEST_FLAGS]  against the running cluster with these client addresses
#
# With --endpoints, METASTORE=1 in the environment adds what MetaStore offers beyond etcd. GO_TEST_FLAGS are for example
# -run TestLease -v.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/../tools/store.sh"
compat=$here/../go/compat
members=1
endpoints=
storage=

usage() {
    sed -n '2,9s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2
    exit 2
}

while (($#)); do
    case $1 in
    --endpoints | --members | --storage)
        (($# > 1)) || usage
        printf -v "${1#--}" %s "$2"
        shift 2
        ;;
    --)
        shift
        break
        ;;
    *) usage ;;
    esac
done

tools=$("$here/../builders/build.sh" etcd)
if [[ -z $endpoints ]]; then
    store_open
    if [[ -n $storage ]]; then
        export METASTORE=1
        store_start metastore "$members" --storage "$storage"
    else
        store_start "$tools/etcd" "$members" --unsafe-no-fsync
    fi
    endpoints=$store_endpoints
fi

cd "$compat"
ENDPOINTS=$endpoints ETCDCTL=$tools/etcdctl go test -count=1 -parallel 32 -timeout 600s "$@" .
