#!/usr/bin/env bash
# history and undo speak of objects as kubectl does, below a real API server and its controllers. history.py has the story.
#
# usage: history.sh metastore|etcd
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../tools/store.sh
source "$here/../tools/store.sh"
# shellcheck source=apiserver.sh
source "$here/apiserver.sh"
# shellcheck source=backup.sh
source "$here/backup.sh"
[[ $* =~ ^(metastore|etcd)$ ]] || store_fail "usage: history.sh metastore|etcd"
programs=$("$here/../builders/build.sh" kubernetes) product=$1 apiserver_stop_seconds=0
[[ $product == metastore ]] || product=$("$here/../builders/build.sh" etcd)/etcd

store_open
store_start "$product" 1
export ETCDCTL_ENDPOINTS=http://$store_endpoints ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_DIAL_TIMEOUT=60s
export METASTORE_BACKUP_KEY_FILE=$store_directory/backup.key
openssl rand -base64 32 >"$METASTORE_BACKUP_KEY_FILE"
backup_start --key-file "$METASTORE_BACKUP_KEY_FILE"
trap 'status=$?; set +e; apiserver_stop; (exit $status); backup_close' EXIT

cat >"$store_directory/encryption.yaml" <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources: [{resources: [roles.rbac.authorization.k8s.io], providers: [{secretbox: {keys: [{name: one, secret: "$(openssl rand -base64 32)"}]}}]}]
END
apiserver_certificates "$store_directory"
apiserver_start "$programs/kube-apiserver" "$store_directory" "$ETCDCTL_ENDPOINTS" --etcd-compaction-interval=0 \
    --encryption-provider-config="$store_directory/encryption.yaml"
PATH=$programs:$PATH KUBECONFIG=$store_directory/kubeconfig KUBECACHEDIR=$store_directory/cache \
    python3 "$here/history.py" "$store_launcher" "$store_directory"
