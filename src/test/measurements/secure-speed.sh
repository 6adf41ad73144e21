#!/usr/bin/env bash
# Compares what TLS and authentication cost MetaStore with what they cost etcd.
#
#   secure-speed.sh [--rounds N] [--requests N] [--only KIND]
#
#   --rounds N      turns of each of the two, 2 by default
#   --requests N    requests in a turn, 40000 by default
#   --only KIND     plain, tls (both sides present certificates) or users (also with a signed-in user)
#
# Prints requests per second and the processor time of the member for each request. The two members run at the same
# time, and the idle one costs little. Nothing else should use the machine.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/../tools/store.sh"

rounds=2 requests=40000 only='plain tls users'
while (($#)); do
    (($# > 1)) || { sed -n '2,11s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2; exit 2; }
    case $1 in
    --rounds) rounds=$2 ;;
    --requests) requests=$2 ;;
    --only) only=$2 ;;
    *) sed -n '2,11s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2; exit 2 ;;
    esac
    shift 2
done
etcd=$("$here/../builders/build.sh" etcd)
load=$("$here/../builders/build.sh" benchmark)/benchmark

store_open
root=$store_directory
finish() {
    local status=$?
    trap - EXIT
    for store_directory in "$root"/*-*; do store_kill; done
    rm -rf "$root"
    exit "$status"
}
trap finish EXIT
certificates=$root/certificates
for command in ca "member member" "client load"; do
    # shellcheck disable=SC2086 # a command and its argument
    "$store_launcher" cert $command --dir "$certificates" >/dev/null
done

# start KIND PRODUCT NAME: a member in a directory of its own.
start() {
    local flags=()
    store_directory=$root/$3
    store_scheme=http
    mkdir "$store_directory"
    if [[ $1 != plain ]]; then
        store_scheme=https
        flags=(--cert-file "$certificates/member.crt" --key-file "$certificates/member.key"
            --trusted-ca-file "$certificates/ca.crt" --client-cert-auth
            --peer-auto-tls)
    fi
    store_start "$2" 1 "${flags[@]}"
    set_access "$1"
    "$etcd/etcdctl" "${access[@]}" put greeting hello >/dev/null
    [[ $1 != users ]] || add_users
}

# Sets the flags for connecting.
set_access() {
    access=(--endpoints "http://$store_endpoints")
    [[ $1 == plain ]] || access=(--endpoints "https://$store_endpoints" --cacert "$certificates/ca.crt"
        --cert "$certificates/load.crt" --key "$certificates/load.key")
}

add_users() {
    local command
    "$etcd/etcdctl" "${access[@]}" role add load >/dev/null
    "$etcd/etcdctl" "${access[@]}" role grant-permission load readwrite --prefix "" >/dev/null
    for command in "user add root:secret" "user grant-role root root" "user add load:secret" \
        "user grant-role load load" "auth enable"; do
        # shellcheck disable=SC2086 # a command and its arguments
        "$etcd/etcdctl" "${access[@]}" $command >/dev/null
    done
}

cpu_micros() { awk '{print ($14 + $15) * 10000}' "/proc/${store_pids[0]}/stat"; }

# turn KIND NAME OPERATION ARGUMENT...: one row of the table.
turn() {
    local kind=$1 name=$2 before rate
    shift 2
    before=$(cpu_micros)
    rate=$("$load" "${access[@]}" --clients 100 --conns 10 "$@" --total "$requests" 2>&1 |
        awk '/Requests\/sec/ {print int($2)} /Error distribution/ {exit 1}')
    echo "| $kind | $name | $1 | $rate | $((($(cpu_micros) - before) / requests)) |"
}

# both KIND COMMAND: for etcd and then for MetaStore.
both() {
    local name
    for name in etcd MetaStore; do
        store_attach "$root/$1-$name"
        set_access "$1"
        [[ $1 != users ]] || access+=(--user load:secret)
        "$2" "$1" "$name"
    done
}

put() { turn "$1" "$2" put --key-size 8 --val-size 256 --key-space-size 100000; }
range() { turn "$1" "$2" range greeting; }
warm() { { put "$@" && range "$@"; } >/dev/null; }
stop() { store_kill; }

echo "| | member | request | requests/s | µs of processor time |"
echo "|---|---|---|---|---|"
for kind in $only; do
    start "$kind" "$etcd/etcd" "$kind-etcd"
    start "$kind" metastore "$kind-MetaStore"
    both "$kind" warm
    for ((round = 0; round < rounds; round++)); do
        both "$kind" put
        both "$kind" range
    done
    both "$kind" stop
done
