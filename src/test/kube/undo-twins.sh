#!/usr/bin/env bash
# What undo brings back stays, below a real API server and all its controllers. In undo_twins/, run.py has the story of
# deletions, and accidents.py that of whole commands of kubectl and Helm.
#
# usage: undo-twins.sh [--accidents] metastore|etcd COUNT [SEED]
#
# With etcd, the history is compacted, and undo reads a continuous backup. Up to 40 deletions or 30 accidents share one
# cluster, and each further cluster has the next seed. Secrets are encrypted, but for accidents only with every third seed.
# UNDO_LAUNCHER names another build of MetaStore, such as a release.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../tools/store.sh
source "$here/../tools/store.sh"
# shellcheck source=apiserver.sh
source "$here/apiserver.sh"
# shellcheck source=backup.sh
source "$here/backup.sh"
story=() shared_max=40
if [[ ${1:-} == --accidents ]]; then
    story=("$1") shared_max=30
    shift
fi
[[ $* =~ ^(metastore|etcd)\ [1-9][0-9]*(\ [1-9][0-9]*)?$ ]] || store_fail "usage: undo-twins.sh [--accidents] metastore|etcd COUNT [SEED]"
product=$1 count=$2 seed=${3:-1}

if ((count > shared_max)); then
    for ((left = count; left > 0; left -= shared_max)); do
        "$0" "${story[@]}" "$product" $((left < shared_max ? left : shared_max)) $((seed++))
    done
    exit
fi

echo undo-twins.sh "${story[@]}" "$product" "$count" "$seed"
programs=$("$here/../builders/build.sh" kubernetes)
store_launcher=${UNDO_LAUNCHER:-$store_launcher} apiserver_stop_seconds=0
store_open
if [[ $product == etcd ]]; then
    store_start "$("$here/../builders/build.sh" etcd)/etcd" 1
    backup_start --endpoints "$store_endpoints"
    close=backup_close backup=(--backup)
else
    store_start metastore 1
    close=store_close backup=()
fi
trap 'status=$?; set +e; apiserver_stop; (exit $status); $close' EXIT

cat >"$store_directory/encryption.yaml" <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources: [{resources: [secrets], providers: [{secretbox: {keys: [{name: one, secret: "$(openssl rand -base64 32)"}]}}]}]
END
encryption=(--encryption-provider-config="$store_directory/encryption.yaml")
[[ -z ${story[*]} ]] || ((seed % 3 == 0)) || encryption=()
apiserver_certificates "$store_directory"
apiserver_start "$programs/kube-apiserver" "$store_directory" "http://$store_endpoints" --etcd-compaction-interval=0 "${encryption[@]}"

export PATH=$programs:$PATH KUBECONFIG=$store_directory/kubeconfig KUBECACHEDIR=$store_directory/cache
export ETCDCTL_ENDPOINTS=http://$store_endpoints ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_DIAL_TIMEOUT=60s
kubectl create --validate=false -f "$here/widgets.yaml" >/dev/null
program=("$here/undo_twins/run.py" --deletions "$count")
if [[ ${story[*]} ]]; then
    export HELM_{CACHE,CONFIG,DATA}_HOME="$store_directory/helm"
    program=("$here/undo_twins/accidents.py" --accidents "$count" ${encryption:+--encrypted})
    for major in 3 4; do
        helm=$("$here/../builders/build.sh" helm-version "$major")
        program+=("--helm$major=$helm/helm")
    done
fi
PYTHONPATH=$here python3 "${program[@]}" --server "$apiserver_url" --directory "$store_directory" --launcher "$store_launcher" \
    --seed "$seed" "${backup[@]}"
