# shellcheck shell=bash
# Sourced, before anything else, by the scripts that use podman. Its runtime does not accept both versions of cgroups at once,
# so the script starts again where only it loses one of them.
if mountpoint -q /sys/fs/cgroup/unified; then
    [[ ${podman_alone:-} ]] || podman_alone=true exec unshare --mount "$0" "$@"
    umount --lazy /sys/fs/cgroup/unified
fi
