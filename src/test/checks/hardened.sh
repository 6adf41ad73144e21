#!/usr/bin/env bash
# Runs members and the commands for snapshots as a hardened unit of systemd does: all file systems are read-only, except
# for one directory. Then checks the message under MemoryDenyWriteExecute. Needs user namespaces, and Linux 6.3 or newer.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
if [[ ${1:-} != --inside ]]; then
    ./metastore version >/dev/null
    exec unshare --user --map-root-user --net src/test/checks/hardened.sh --inside
fi
ip link set lo up

work=$(mktemp -d)
member=
trap '[[ -z $member ]] || kill -9 "$member" 2>/dev/null || true; wait; rm -rf "$work"' EXIT
fail() {
    echo "hardened.sh: $*" >&2
    tail -n 30 "$work/log" >&2 || true
    exit 1
}

# "${confined[@]}" DIRECTORY COMMAND...: the command can write only to that directory, and keeps its process ID.
# shellcheck disable=SC2016 # the inner shell expands it
confined=(unshare --mount bash -ec '
    mount --bind "$0" "$0"
    findmnt --list --noheadings --output TARGET | while read -r point; do
        case $point in "$0" | /proc | /proc/* | /sys | /sys/* | /dev | /dev/*) ;; *) mount -o remount,bind,ro "$point" ;; esac
    done
    for place in /tmp /var/tmp "$HOME" "$PWD"; do [[ ! -w $place ]]; done
    exec "$@"')

certificates=$work/certificates
./metastore cert ca --dir "$certificates" >/dev/null
./metastore cert member member --dir "$certificates" >/dev/null
url=https://127.0.0.1:2379
client=(--endpoints "$url" --cacert "$certificates/ca.crt")
get() { curl -fsS --cacert "$certificates/ca.crt" "$url$1"; }

# serve DIRECTORY ENGINE: starts a member, and waits for its message to systemd, which takes a native library.
serve() {
    rm -f "$work/notify"
    python3 - "$work/notify" <<'PYTHON' &
import socket, sys
manager = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
manager.bind(sys.argv[1])
manager.settimeout(120)
while b"READY=1" not in manager.recv(4096):
    pass
PYTHON
    local manager=$!
    INVOCATION_ID=1 NOTIFY_SOCKET=$work/notify "${confined[@]}" "$1" ./metastore server --data-dir "$1" --storage "$2" \
        --listen-client-urls "$url" --advertise-client-urls "$url" \
        --cert-file "$certificates/member.crt" --key-file "$certificates/member.key" >"$work/log" 2>&1 &
    member=$!
    wait -n "$manager" "$member" || { kill "$manager" || true; fail "the member with $2 has not started"; }
}
stop() {
    kill "$member"
    wait "$member" || fail "the member has not stopped in order"
    member=
    ! grep -iE 'read-only|cannot load' "$work/log" || fail "the member has missed a directory"
}

for engine in memory rocksdb; do
    data=$work/$engine/data saved=$work/$engine/saved restored=$work/$engine/restored
    mkdir -p "$data" "$saved" "$restored" "$work/nothing"
    serve "$data" "$engine"
    ./metastore put "${client[@]}" greeting "hello $engine" >/dev/null
    [[ $(get /console/) == *MetaStore* ]] || fail "there is no console"
    [[ $(get /q/openapi) == *openapi* ]] || fail "there is no description of the API"
    "${confined[@]}" "$saved" ./metastore snapshot save "${client[@]}" "$saved/backup.db"
    stop

    "${confined[@]}" "$work/nothing" ./metastore snapshot status "$saved/backup.db"
    "${confined[@]}" "$restored" ./metastore snapshot restore "$saved/backup.db" --data-dir "$restored" --storage "$engine"
    [[ -z $(find "$restored" -name .native) ]] || fail "the restore has left its library behind"
    serve "$restored" "$engine"
    [[ $(get /kv/greeting) == *"hello $engine"* ]] || fail "the restored member lacks the key"
    stop
done

# PR_SET_MDWE with PR_MDWE_REFUSE_EXEC_GAIN, which is how systemd does it.
if INVOCATION_ID=1 python3 -c '
import ctypes, os, sys
if ctypes.CDLL(None).prctl(65, 1, 0, 0, 0) != 0:
    sys.exit("this kernel has no PR_SET_MDWE")
os.execv(sys.argv[1], sys.argv[1:])' ./metastore server --data-dir "$work/denied" >"$work/log" 2>&1; then
    fail "the member has reported no error"
fi
grep -q 'set MemoryDenyWriteExecute=no' "$work/log" || fail "the error does not name the setting"
echo "hardened.sh: passed"
