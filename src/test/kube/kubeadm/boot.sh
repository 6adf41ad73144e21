#!/usr/bin/env bash
# Gives a node an /etc of its own, hides the directories of the other machines from it, and goes on like every node of the lab.
#
# usage: boot.sh DIRECTORY_OF_THE_NODE ARGUMENT...
set -euo pipefail
(($$ == 1)) || { echo "boot.sh: only node.py may start this" >&2; exit 1; }
home=$1 run=${1%/*}

mount -t tmpfs none /mnt
mkdir /mnt/{home,share,changes,work}
mount -t overlay overlay -o lowerdir=/etc,upperdir=/mnt/changes,workdir=/mnt/work /etc
mkdir -p /etc/kubernetes/manifests
# Stands for the share of a file server.
mount --bind "$run/share" /mnt/share

mount --bind "$home" /mnt/home
mount -t tmpfs none "$run"
mkdir "$home"
mount --bind /mnt/home "$home"
umount /mnt/home
exec "$(dirname "$0")/../lab/boot.sh" "$@"
