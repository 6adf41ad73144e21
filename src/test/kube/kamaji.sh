#!/usr/bin/env bash
# Two real API servers share a cluster as Kamaji sets them up, and neither can read the keys of the other.
#
#   kamaji.sh [--tenant]     with --tenant, Kamaji's authority is that of a tenant
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../tools/store.sh
source "$here/../tools/store.sh"
# shellcheck source=apiserver.sh
source "$here/apiserver.sh"
programs=${KUBE_PROGRAMS:-$("$here/../builders/build.sh" kubernetes)}

store_open
servers=()
trap 'status=$?; set +e; for apiserver_pid in "${servers[@]}"; do apiserver_stop; done; (exit $status); store_close' EXIT
pki=$store_directory/pki store_scheme=https flags=()
for command in ca "member member" "client root"; do
    # shellcheck disable=SC2086 # a command and its argument
    "$store_launcher" cert $command --dir "$pki" >/dev/null
done
for side in -- --peer-; do
    flags+=("${side}cert-file" "$pki/member.crt" "${side}key-file" "$pki/member.key" "${side}trusted-ca-file" "$pki/ca.crt")
done
store_start metastore 1 "${flags[@]}" --client-cert-auth --auto-compaction-retention 5m
export ETCDCTL_ENDPOINTS=https://$store_endpoints ETCDCTL_CACERT=$pki/ca.crt ETCDCTL_COMMAND_TIMEOUT=60s

as() { "$store_launcher" --cert "$pki/$1.crt" --key "$pki/$1.key" "${@:2}"; }
ask() { KUBECACHEDIR=$store_directory/cache "$programs/kubectl" --kubeconfig "$store_directory/$1/kubeconfig" "${@:2}"; }

if [[ ${1:-} == --tenant ]]; then
    own=$store_directory/tenant
    "$store_launcher" cert ca --dir "$own" >/dev/null
    "$store_launcher" cert client root --dir "$own" >/dev/null
    as root tenant add kamaji --authority "$own/ca.crt"
    # Kamaji has one file for the authority that it signs with, and for those that it trusts.
    cat "$pki/ca.crt" >>"$own/ca.crt"
    pki=$own ETCDCTL_CACERT=$own/ca.crt
fi

as root batch /dev/stdin >/dev/null <<'END'
user add root --no-password
role add root
user grant-role root root
auth enable
END
for plane in one two; do
    as root batch /dev/stdin >/dev/null <<END
user add $plane --no-password
role add $plane
role grant-permission $plane readwrite /$plane/ --prefix
user grant-role $plane $plane
END
    apiserver_certificate "$pki" "$plane" "/CN=$plane" clientAuth
    apiserver_certificates "$store_directory/$plane"
    apiserver_start "$programs/kube-apiserver" "$store_directory/$plane" "$ETCDCTL_ENDPOINTS" --etcd-prefix="/$plane" \
        --etcd-compaction-interval=0 --etcd-cafile="$pki/ca.crt" --etcd-certfile="$pki/$plane.crt" --etcd-keyfile="$pki/$plane.key"
    servers+=("$apiserver_pid")
    ask "$plane" create namespace "of-$plane" >/dev/null
done

for pair in "one two" "two one"; do
    read -r own other <<<"$pair"
    [[ $(ask "$own" get namespaces -o name | grep of-) == "namespace/of-$own" ]] || store_fail "$own has the wrong namespaces"
    [[ $(as "$own" get "/$own/namespaces/of-$own" --keys-only) == *"of-$own"* ]] || store_fail "$own lacks its key"
    [[ $(as "$own" get --prefix "/$other/" 2>&1) == *'permission denied'* ]] || store_fail "$own reads the keys of $other"
done

# How Kamaji checks a store and a control plane, and removes the latter.
as root batch /dev/stdin >/dev/null <<'END'
endpoint status
auth status
user get two
role get two
role delete two
user delete two
del --prefix /two/
END
[[ -z $(as root get --prefix /two/ --keys-only) ]] || store_fail "two has left keys behind"
ask one create namespace afterwards >/dev/null
echo "two control planes share one ${1:+tenant of a }cluster"
