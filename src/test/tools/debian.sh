#!/usr/bin/env bash
# Installs a Debian package of deploy/package.sh, uses, upgrades, removes and purges it. All of this happens in a copy
# of this machine's files and in a network of its own, and leaves nothing behind.
#
#   debian.sh PACKAGE
#
# Needs root, and a Debian or Ubuntu with adduser and setpriv.
set -euo pipefail

fail() {
    echo "debian.sh: $*" >&2
    exit 1
}

# In the namespaces: the machine's files with a layer above that takes all changes.
copy_machine() {
    local package=$1
    ip link set lo up
    mount -t tmpfs tmpfs /mnt
    mkdir /mnt/{changes,work,root}
    mount -t overlay overlay -o lowerdir=/,upperdir=/mnt/changes,workdir=/mnt/work /mnt/root
    mount --rbind /dev /mnt/root/dev
    mount -t proc proc /mnt/root/proc
    cp "$package" /mnt/root/metastore.deb
    cp "$0" /mnt/root/debian.sh
    exec chroot /mnt/root /debian.sh --installed
}

install_package() {
    dpkg --install /metastore.deb >/tmp/dpkg.log 2>&1 || fail "$(cat /tmp/dpkg.log)"
}

# Starts the member like its service: with the same command, user and directory.
start_member() {
    local command
    read -ra command < <(sed -n 's/^ExecStart=//p' /usr/lib/systemd/system/metastore.service)
    install -d -o metastore -g metastore -m 700 /var/lib/metastore
    setpriv --reuid metastore --regid metastore --clear-groups --no-new-privs --bounding-set=-all \
        "${command[@]}" </dev/null >/tmp/member.log 2>&1 &
    member=$!
    until grep -q 'ready to serve client requests' /tmp/member.log; do
        kill -0 "$member" 2>/dev/null || fail "the member ended: $(tail -n 20 /tmp/member.log)"
        sleep 0.1
    done
}

stop_member() {
    kill "$member"
    wait "$member" || fail "the member ended with $?: $(tail -n 20 /tmp/member.log)"
}

try_package() {
    local settings=/etc/metastore/metastore.yaml
    install_package
    echo 'auto-compaction-retention: 2h' >>"$settings"
    start_member
    metastore put greeting hello >/dev/null
    MAINPID=$member sh -c "$(sed -n 's/^ExecReload=//p' /usr/lib/systemd/system/metastore.service)"
    until grep -q 'reloaded the settings' /tmp/member.log; do
        kill -0 "$member" 2>/dev/null || fail "the reload ended the member"
        sleep 0.1
    done
    stop_member

    # An upgrade runs the same scripts as an installation over the same version.
    install_package
    grep -q 'retention: 2h' "$settings" || fail "the upgrade has replaced the settings"
    start_member
    [[ $(metastore get greeting --print-value-only) == hello ]] || fail "the key is gone after the upgrade"
    stop_member

    dpkg --remove metastore >/dev/null
    [[ -f $settings && -d /var/lib/metastore/data ]] || fail "removing the package has removed settings or data"
    [[ ! -e /usr/lib/metastore ]] || fail "removing the package has left the program"
    dpkg --purge metastore >/dev/null
    [[ ! -e /etc/metastore && ! -e /var/lib/metastore ]] || fail "purging the package has left settings or data"
}

case ${1:-} in
--copy) copy_machine "$2" ;;
--installed) try_package ;;
*)
    ((UID == 0)) || fail "only root can install a package"
    package=$(realpath "${1:?name the package}")
    exec unshare --mount --net --pid --fork --kill-child "$(realpath "$0")" --copy "$package"
    ;;
esac
