#!/usr/bin/env bash
# Two real API servers share three members, each as a tenant. One is restored, and the other notices nothing.
#
# KUBE_PROGRAMS is the directory of kube-apiserver; without it, builders/build.sh provides one.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../tools/store.sh
source "$here/../tools/store.sh"
# shellcheck source=apiserver.sh
source "$here/apiserver.sh"
# shellcheck source=backup.sh
source "$here/backup.sh"
programs=${KUBE_PROGRAMS:-$("$here/../builders/build.sh" kubernetes)}

store_open
pki=$store_directory/pki store_scheme=https flags=() servers=() urls=() apiserver_stop_seconds=0
for command in ca "member member" "client root"; do
    # shellcheck disable=SC2086 # a command and its argument
    "$store_launcher" cert $command --dir "$pki" >/dev/null
done
for side in -- --peer-; do
    flags+=("${side}cert-file" "$pki/member.crt" "${side}key-file" "$pki/member.key")
    flags+=("${side}trusted-ca-file" "$pki/ca.crt" "${side}client-cert-auth")
done
# An election on a busy machine would fail writes, with or without a restore.
store_start metastore 3 "${flags[@]}" --election-timeout 6000
export ETCDCTL_ENDPOINTS=https://${store_endpoints//,/,https://} ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_DIAL_TIMEOUT=60s
export ETCDCTL_CACERT=$pki/ca.crt ETCDCTL_CERT=$pki/root.crt ETCDCTL_KEY=$pki/root.key

"$store_launcher" batch /dev/stdin >/dev/null <<'END'
user add root --no-password
role add root
user grant-role root root
auth enable
END
for tenant in acme globex; do
    own=$store_directory/$tenant
    "$store_launcher" cert ca --dir "$own" >/dev/null
    "$store_launcher" cert client apiserver --dir "$own" >/dev/null
    "$store_launcher" tenant add "$tenant" --authority "$own/ca.crt"
done
# shellcheck disable=SC2119 # the variables say how it connects
backup_start
trap 'status=$?; set +e; for apiserver_pid in "${servers[@]}"; do apiserver_stop; done; (exit $status); backup_close' EXIT

for tenant in acme globex; do
    own=$store_directory/$tenant
    apiserver_certificates "$own"
    apiserver_start "$programs/kube-apiserver" "$own" "$ETCDCTL_ENDPOINTS" \
        --etcd-cafile="$pki/ca.crt" --etcd-certfile="$own/apiserver.crt" --etcd-keyfile="$own/apiserver.key"
    servers+=("$apiserver_pid") urls+=("$apiserver_url")
done

PYTHONPATH=$here/../tools PYTHONDONTWRITEBYTECODE=1 python3 "$here/tenants.py" "$store_launcher" "$store_directory" "${urls[@]}"
