#!/usr/bin/env bash
# An API server on loopback that keeps its objects in a tenant.
#
# usage: hosted-plane.sh DIR PROGRAMS ENDPOINTS
#
# DIR has the entries of the tenant's secret as files. The rest is as in control-plane.sh.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../../../../src/test/kube/apiserver.sh
. "$here/../../../../src/test/kube/apiserver.sh"

run=$1 programs=$2 endpoints=$3
trap apiserver_stop EXIT

apiserver_certificates "$run"
apiserver_start "$programs/kube-apiserver" "$run" "$endpoints" \
    --etcd-cafile="$run/ca.crt" --etcd-certfile="$run/tls.crt" --etcd-keyfile="$run/tls.key"
echo ready
cat >/dev/null
