#!/bin/sh
# Installs the files of this folder in /etc/metastore, and starts the services of the Debian package that they are for.
# On the machine of the backup agent, it also turns on authentication. You can repeat it: installed files then stay as they are.
#
# usage: sh install.sh [--files-only]
#
#   --files-only   starts nothing; for a machine that replaces a lost one
set -eu
cd "$(dirname "$0")"
etc=/etc/metastore

fail() {
    echo "install.sh: $*" >&2
    exit 1
}

refuse_other_cluster() {
    for file in *.crt *.key; do
        [ ! -e "$etc/$file" ] || cmp -s "$file" "$etc/$file" ||
            fail "$etc/$file belongs to another cluster; nothing was changed"
    done
    if [ -f metastore.yaml ]; then
        ! systemctl is-active --quiet metastore || fail "a member of another cluster runs here; nothing was changed"
        [ ! -e /var/lib/metastore/data/member ] || fail "/var/lib/metastore/data has a member's data; nothing was changed"
    fi
    if [ -f backup.env ] && grep -qs '^LOCATION=.' $etc/backup.env && ! cmp -s backup.env $etc/backup.env; then
        fail "$etc/backup.env belongs to another backup; nothing was changed"
    fi
}

install_files() {
    [ ! -f metastore.yaml ] || install --backup=numbered -m 644 metastore.yaml $etc
    [ ! -f backup.env ] || install --backup=numbered -m 600 backup.env $etc
    for file in *.key *.crt; do
        [ "$file" = ca.crt ] || install -m 640 -g metastore "$file" $etc
    done
    # This comes last, because it shows that the installation is complete.
    install -m 644 ca.crt $etc
    echo "Installed the files in $etc."
}

keep_files() {
    for file in *.crt *.key; do
        [ -e "$etc/$file" ] || fail "the folder of another machine is installed here; nothing was changed"
    done
    echo "The files in $etc stay as they are. To change a setting, edit it there."
}

# Otherwise, members that have lost their disks would start an empty cluster.
forbid_new_cluster() {
    sed -i 's/^initial-cluster-state: new/initial-cluster-state: existing/' $etc/metastore.yaml
}

# Runs a command with the connection of the agent, and without the contexts of whoever runs this script.
as_agent() (
    set -f
    # shellcheck disable=SC2046 # each line is one word
    env XDG_CONFIG_HOME=/nonexistent ETCDCTL_DIAL_TIMEOUT=30s ETCDCTL_COMMAND_TIMEOUT=30s \
        $(grep ^ETCDCTL_ $etc/backup.env) metastore "$@"
)

enable_authentication() {
    users=$(as_agent user list) || fail "the cluster does not respond; install the members first, and repeat this"
    echo "$users" | grep -qx root || as_agent user add root --no-password
    as_agent auth enable
}

case $* in
    '') start=true ;;
    --files-only) start=false ;;
    *) fail "usage: sh install.sh [--files-only]" ;;
esac
[ "$(id -u)" = 0 ] || fail "run this as root"
{ [ -d $etc ] && id metastore >/dev/null 2>&1; } || fail "install MetaStore's Debian package first"

if cmp -s ca.crt $etc/ca.crt; then
    keep_files
else
    refuse_other_cluster
    install_files
fi
if [ -f metastore.yaml ]; then
    if $start; then
        { systemctl enable --now metastore && systemctl is-active --quiet metastore; } ||
            fail "the member has not started; see journalctl -u metastore, and then repeat this script"
        echo "The member runs."
    fi
    forbid_new_cluster
fi
if [ -f backup.env ] && $start; then
    enable_authentication
    systemctl enable --now metastore-backup
    echo "The agent is starting. Its log: journalctl -u metastore-backup"
fi
