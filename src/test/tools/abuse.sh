#!/usr/bin/env bash
# Abuses a member in every way that a hostile client has, while another client measures how long its own calls take.
#
#   abuse.sh [--etcd] [--seconds S] [--heap MB] [--only KIND]...
#   abuse.sh --handshakes [--seconds S]    floods a member with handshakes of TLS while another client connects
#   abuse.sh --check      measures nothing: each kind only until others were served and the abuser was disconnected
#
#   --etcd        abuses a real etcd instead, for comparison
#   --seconds S   time for each kind, 10 by default
#   --rounds N    all kinds N times, and then the medians without the first time, when the JVM is still compiling
#   --heap MB     the JVM's heap, 1500 by default; the largest puts fill the quota of a small one
#   --only KIND   one kind from the first column of the table
#
# Starts a member of its own. Prints a table, and fails when a call of the other client failed or the 99th percentile of
# its calls is above a second. The times only mean something on a quiet machine.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/store.sh"

if [[ $* == --check ]]; then
    store_open
    # Most processor time would go into compiling, which does not pay in so short a time.
    export METASTORE_JAVA_OPTS="-Xmx512m -XX:TieredStopAtLevel=1 ${METASTORE_JAVA_OPTS:-}"
    # The largest puts would fill the quota of a small heap. On a busy machine, floods stay below the usual limit.
    store_start metastore 1 --storage rocksdb --connection-overhead-bytes 4096
    PYTHONDONTWRITEBYTECODE=1 python3 "$here/abuse/check.py" "${store_endpoints##*:}"
    exit
fi

if [[ ${1:-} == --handshakes ]]; then
    shift
    store_open
    store_scheme=https
    store_start metastore 1 --auto-tls --peer-auto-tls
    PYTHONDONTWRITEBYTECODE=1 python3 "$here/abuse/handshakes.py" --port "${store_endpoints##*:}" "$@"
    exit
fi

product=metastore heap=1500 options=()
if [[ ${1:-} == --etcd ]]; then
    shift
    product=$("$here/etcd.sh" | tail -n 1)/etcd
fi
while (($#)); do
    (($# > 1)) || { sed -n '2,15s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2; exit 2; }
    case $1 in
    --heap) heap=$2 ;;
    *) options+=("$1" "$2") ;;
    esac
    shift 2
done

export METASTORE_JAVA_OPTS="-Xmx${heap}m ${METASTORE_JAVA_OPTS:-}"
flags=()
[[ $product != metastore ]] || flags=(--storage memory)
store_open
store_start "$product" 1 "${flags[@]}"
PYTHONDONTWRITEBYTECODE=1 python3 "$here/abuse/abuse.py" --port "${store_endpoints##*:}" "${options[@]}"
