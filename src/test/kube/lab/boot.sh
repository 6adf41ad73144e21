#!/usr/bin/env bash
# Process 1 of a node. node.py starts it in namespaces of its own for mounts, processes, the network and the host name.
#
# usage: boot.sh DIRECTORY_OF_THE_NODE ADDRESS ZONE DIRECTORY_OF_KUBERNETES
set -euo pipefail
(($$ == 1)) || { echo "boot.sh: only node.py may start this" >&2; exit 1; }
home=$1 address=$2 zone=$3 programs=$4
hostname "${home##*/}"

# containerd and kubelet have fixed paths below these.
for directory in /run /var/lib /var/log; do mount -t tmpfs none "$directory"; done

# kubelet would set these for the whole machine. It finds what it wants in plain files instead.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    file=$(mktemp -p /run)
    echo "${setting#*=}" >"$file"
    mount --bind "$file" "/proc/sys/${setting%=*}"
done

# With systemd-resolved, the file is a link to a directory in /run.
resolver=$(realpath -m /etc/resolv.conf)
[[ -e $resolver ]] || install -D /dev/null "$resolver"
mount --bind "$home/resolv.conf" "$resolver"
mount --make-rshared /

containerd -c "$home/containerd.toml" >>"$home/log/containerd.log" 2>&1 &
[[ ! -f $home/proxy.json ]] || "$programs/kube-proxy" --config="$home/proxy.json" >>"$home/log/proxy.log" 2>&1 &
# kubelet ends if containerd does not answer yet.
until "$programs/kubelet" --config="$home/kubelet.json" --kubeconfig="$home/kubeconfig" --root-dir="$home/disk/kubelet" \
    --node-ip="$address" --node-labels="topology.kubernetes.io/zone=$zone" --housekeeping-interval=60s \
    >>"$home/log/kubelet.log" 2>&1; do
    sleep 1
done
