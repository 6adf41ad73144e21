#!/usr/bin/env bash
# Compares the readable form of each value that a real Kubernetes API server stores in MetaStore
# with the JSON that the API server returns. Ends with status 1 if they differ.
#
#   values.sh [DIRECTORY]     also writes some of the values and their JSON there, for unit tests
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/../tools/store.sh"
source "$here/apiserver.sh"

programs=$("$here/../builders/build.sh" kubernetes)
store_open
end() {
    local status=$?
    set +e
    apiserver_stop
    (exit "$status")
    store_close
}
trap end EXIT
store_start metastore 1
apiserver_certificates "$store_directory"
# Without a controller manager, nobody creates the tokens and quotas that these plugins wait for.
apiserver_start "$programs/kube-apiserver" "$store_directory" "http://$store_endpoints" \
    --disable-admission-plugins=ServiceAccount
"$programs/kubectl" --kubeconfig "$store_directory/kubeconfig" apply -f "$here/widgets.yaml" -f "$here/values.yaml"
python3 "$here/values.py" --store "http://$store_endpoints" --server "$apiserver_url" \
    --pki "$store_directory/pki" ${1:+--write "$1"}
