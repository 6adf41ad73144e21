#!/usr/bin/env bash
# Lets new control groups limit CPU, memory and disks. In cgroup v2, a group has only the controllers that its parent
# has enabled, and the top group of a container has enabled none. Does nothing in v1.
#
# usage: enable-controllers.sh TOP_GROUP
set -euo pipefail
top=$1
[[ -e $top/cgroup.controllers ]] || exit 0
read -ra controllers <"$top/cgroup.controllers"

# A process that starts during the move can stay behind, and the kernel then refuses the controllers.
for _ in {1..10}; do
    # Only the root group of a machine, which has no type, may have both processes and enabled controllers.
    if [[ -e $top/cgroup.type ]]; then
        mkdir -p "$top/init"
        mapfile -t processes <"$top/cgroup.procs"
        for process in "${processes[@]}"; do
            # The process may have ended.
            echo "$process" 2>/dev/null >>"$top/init/cgroup.procs" || true
        done
    fi
    if echo "${controllers[@]/#/+}" >"$top/cgroup.subtree_control"; then exit 0; fi
done
echo "cannot enable the controllers of $top; run this as root, on a machine or in a privileged container" >&2
exit 1
