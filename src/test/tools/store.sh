# Sourced by the scripts that need a running cluster of MetaStore or of real etcd. members.py does the work.
#
#   store_open                            makes the directory of a cluster and the traps that end it
#   store_attach DIRECTORY                goes on with a cluster that another shell has opened
#   store_start PRODUCT MEMBERS [FLAG...] starts an empty cluster; waits until all members serve
#   store_kill [MEMBER...]                ends members, all by default, as a crash does (SIGKILL)
#   store_restart [MEMBER...]             starts ended members on the same data, ports and flags
#   store_end                             ends all members gracefully
#   store_stop                            does the same and removes their data
#   store_close                           for the traps: ends everything, shows logs of a failure
#
# PRODUCT is `metastore`, started by its launcher, or the path of an etcd. FLAGs are etcd's and go
# to every member. Members are numbered from 0. After store_start:
#
#   store_directory   one directory for each member with `data`, `pid` and a log for each start
#   store_endpoints   host:port of every member, separated by commas
#   store_pids        the process ids
#
# Members use plain connections. For TLS, call `store_use_tls CLIENT` before store_start, and pass
# store_tls_flags as FLAGs. The files for that client are in $store_directory/certificates.
#
# Everything listens on 127.0.0.1. JAVA_HOME and METASTORE_JAVA_OPTS mean what they mean to the
# launcher, which also builds MetaStore when it is older than its sources.

store_here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
store_launcher=$(realpath "$store_here/../../../metastore")

# Longest wait for a member to serve.
store_ready_seconds=60
# Lines of each member's log that a failure shows.
store_log_lines=30

store_scheme=http
store_directory=
store_endpoints=
store_pids=()

store_open() {
    store_directory=$(mktemp -d "${TMPDIR:-/tmp}/metastore-store.XXXXXX")
    trap store_close EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM
}

store_attach() {
    store_directory=$1
    store_read
}

store_use_tls() {
    local certificates=$store_directory/certificates kind
    store_scheme=https
    "$store_launcher" cert ca --dir "$certificates" >/dev/null
    "$store_launcher" cert member member --dir "$certificates" >/dev/null
    "$store_launcher" cert client "$1" --dir "$certificates" >/dev/null
    store_tls_flags=()
    for kind in "" peer-; do
        store_tls_flags+=("--${kind}cert-file" "$certificates/member.crt" "--${kind}key-file" "$certificates/member.key")
        store_tls_flags+=("--${kind}trusted-ca-file" "$certificates/ca.crt" "--${kind}client-cert-auth")
    done
}

store_start() {
    local program=("$1") numbers
    if [[ $1 == metastore ]]; then
        # A build must not count as the time of a start.
        "$store_launcher" version >/dev/null || return
        program=("$store_launcher" server)
    fi
    mapfile -t numbers < <(seq 0 $(($2 - 1)))
    store_members start "${numbers[@]/#/member}" --scheme "$store_scheme" --patience "$store_ready_seconds" -- "${program[@]}" "${@:3}"
}

store_restart() { store_members restart "${@/#/member}" --patience "$store_ready_seconds"; }
store_kill() { store_members kill "${@/#/member}"; }
store_end() { store_members end; }

store_members() {
    python3 "$store_here/members.py" "$1" "$store_directory" "${@:2}" && store_read
}

store_stop() {
    store_end
    rm -rf "$store_directory"/member*
    store_read
}

store_close() {
    local status=$? number
    trap - EXIT
    [[ -d $store_directory ]] || exit "$status"
    store_kill
    if ((status == 0)) || [[ -z $(store_numbers) ]]; then
        rm -rf "$store_directory"
    else
        for number in $(store_numbers); do
            [[ -f $store_directory/member$number/latest ]] || continue
            echo "the log of member $number ends with:" >&2
            tail -n "$store_log_lines" "$store_directory/member$number/latest" | cut -c1-400 >&2
        done
        echo "the logs and the data of the failed run are in $store_directory" >&2
    fi
    exit "$status"
}

store_numbers() {
    local member
    for member in "$store_directory"/member*; do
        [[ ! -e $member/pid ]] || echo "${member##*/member}"
    done
}

# Sets store_endpoints and store_pids to what the directory says.
store_read() {
    local number
    store_pids=()
    store_endpoints=
    for number in $(store_numbers); do
        store_pids+=("$(<"$store_directory/member$number/pid")")
        store_endpoints+=${store_endpoints:+,}$(<"$store_directory/member$number/endpoint")
    done
}

# store_free_ports COUNT
store_free_ports() {
    # shellcheck disable=SC2046 # a name for each
    python3 "$store_here/members.py" addresses . $(seq "$1") | cut -d : -f 2
}

store_fail() {
    echo "store: $1" >&2
    return 1
}
