#!/usr/bin/env bash
# Abuses a member in every way that a hostile client has, while another client measures how long its own calls take.
#
#   abuse.sh [--etcd] [--seconds S] [--heap MB] [--only KIND]...
#   abuse.sh --handshakes [--seconds S]    floods a member with handshakes of TLS while another client connects
#   abuse.sh --check [--only KIND]...      each kind until it has met its limit; the other client's median may be a second
#   abuse.sh --check --strict [--only KIND]...    with all force, and its p99 may be 100 ms, or that on etcd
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
source "$here/../tools/store.sh"

if [[ ${1:-} == --check ]]; then
    shift
    export PYTHONDONTWRITEBYTECODE=1
    store_open
    # The largest puts would fill the quota of a small heap. On a busy machine, floods stay below the usual limit.
    flags=(--storage rocksdb --connection-overhead-bytes 4096 --max-watchers-per-stream 20000)
    if [[ ${1:-} == --strict ]]; then
        export METASTORE_JAVA_OPTS="-Xmx1500m ${METASTORE_JAVA_OPTS:-}"
    else
        # Most processor time would go into compiling, which does not pay in so short a time.
        export METASTORE_JAVA_OPTS="-Xmx512m -XX:TieredStopAtLevel=1 ${METASTORE_JAVA_OPTS:-}"
        flags+=(--max-connections-per-address 500 --connection-start-timeout 3s)
    fi
    store_start metastore 1 "${flags[@]}"
    (($#)) || ABUSE_PORT=${store_endpoints##*:} python3 "$here/abuse/test_check.py"
    python3 "$here/abuse/check.py" --port "${store_endpoints##*:}" "$@"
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
    product=$("$here/../builders/build.sh" etcd)/etcd
fi
while (($#)); do
    (($# > 1)) || { sed -n '2,16s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2; exit 2; }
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
