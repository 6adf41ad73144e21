# shellcheck shell=bash
# For scripts that run in the lab. Installs what it needs.
#
# The lab ends with the script, and only the logs of a failed run stay. If METASTORE_LAB names a directory, the lab stays
# up in it for the next run, until: lab.py down DIRECTORY
lab_sources=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
export PYTHONDONTWRITEBYTECODE=1

lab_install() {
    local etcd build=$lab_sources/../../builders/build.sh
    local packages=(containerd runc containernetworking-plugins iproute2 iptables nftables procps)
    dpkg -s "${packages[@]}" >/dev/null 2>&1 ||
        { apt-get -qq update && apt-get install -y --no-install-recommends "${packages[@]}"; } >&2
    METASTORE_KUBE=$("$build" kubernetes kube-apiserver kube-controller-manager kube-scheduler kubectl kubelet kube-proxy)
    METASTORE_KUBE_DNS=$("$build" coredns)/coredns
    etcd=$("$build" etcd)
    export METASTORE_KUBE METASTORE_KUBE_DNS METASTORE_ETCD=$etcd/etcd METASTORE_ETCDCTL=$etcd/etcdctl
}

# lab_open WORKERS KIND_OF_IMAGES...: sets lab_directory.
lab_open() {
    lab_install
    lab_directory=${METASTORE_LAB:-$(mktemp -d "${TMPDIR:-/tmp}/metastore-lab.XXXXXX")}
    [[ ! -f $lab_directory/processes ]] || return 0
    [[ ! -e /run/netns/metastore-lab ]] || { echo "another lab is up; end it with lab.py down DIRECTORY" >&2; exit 1; }
    [[ -n ${METASTORE_LAB:-} ]] || trap lab_close EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM
    if [[ ! -f $lab_directory/images/complete ]]; then
        mkdir -p "$lab_directory/images"
        "$lab_sources/../images.sh" "$lab_directory/images" "${@:2}"
        touch "$lab_directory/images/complete"
    fi
    python3 "$lab_sources/lab.py" up "$lab_directory" "$1" "$lab_directory"/images/*.tar
}

# lab_run SCRIPT.py ARGUMENT...: runs it in the network of the lab, whose directory is its first argument.
lab_run() {
    no_proxy='*' NO_PROXY='*' nsenter --net=/run/netns/metastore-lab python3 -u "$1" "$lab_directory" "${@:2}"
}

lab_close() {
    local status=$?
    trap - EXIT
    python3 "$lab_sources/lab.py" down "$lab_directory"
    if ((status == 0)); then
        rm -rf "$lab_directory"
    else
        echo "the logs of the failed run are in $lab_directory" >&2
    fi
    exit "$status"
}
