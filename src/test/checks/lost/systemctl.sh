#!/usr/bin/env bash
# Stands in for systemctl on one machine. It runs the Debian package's services with their commands, variables, user and
# directories, but starts none again after a failure. "kill" is a crash. "enable" returns when a member notifies systemd,
# which it also does without a majority; "start" waits until it serves.
set -euo pipefail
action=$1 service=${*: -1}
unit=/usr/lib/systemd/system/$service.service
pid_file=/run/$(hostname)-$service.pid
log=$LOGS/$(hostname)-$service.log

setting() { sed -n "s/^$1=//p" "$unit"; }

# A process keeps its ports until its last thread has ended.
is_active() { [[ -f $pid_file ]] && grep -qs '^State:.[^ZX]' /proc/"$(<"$pid_file")"/task/*/status; }

end() {
    ! is_active || kill "-$1" "$(<"$pid_file")"
    while is_active; do sleep 0.1; done
    rm -f "$pid_file"
}

# Prints the first notification at an abstract socket. A second one may follow when there is a majority.
receive_notification() {
    exec python3 -c 'import socket, sys
with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
    manager.bind("\0" + sys.argv[1])
    print(manager.recv(1000).decode(), flush=True)
    manager.recv(1000)' "$1"
}

start() {
    local socket='' ready='ready to serve client requests'
    local state cache variables lines as_user='setpriv --reuid metastore --regid metastore --clear-groups'
    ! is_active || return 0
    state=$(setting StateDirectory) cache=$(setting CacheDirectory) variables=$(setting EnvironmentFile)
    install -d -o metastore -g metastore -m 700 ${state:+"/var/lib/$state"} ${cache:+"/var/cache/$cache"}
    echo "--- start" >>"$log"
    lines=$(wc -l <"$log")
    # If the program is in the home of root, the user must be allowed to read everything.
    $as_user test -x "$(command -v metastore)" || as_user+=' --inh-caps +dac_read_search --ambient-caps +dac_read_search'
    if [[ $action == enable && $(setting Type) == notify ]]; then
        socket=notify-$$ ready=READY=1
        receive_notification "$socket" </dev/null >>"$log" 2>&1 &
    fi
    env -i ${socket:+"NOTIFY_SOCKET=@$socket"} PATH="$PATH" JAVA_HOME="${JAVA_HOME:-}" METASTORE_JAVA_OPTS="${METASTORE_JAVA_OPTS:-}" \
        METASTORE_CLASS_ARCHIVE=never AWS_EC2_METADATA_DISABLED=true sh -ac "cd /; . ${variables:-/dev/null}
        exec $as_user $(setting ExecStart | sed 's|^/usr/bin/||')" </dev/null >>"$log" 2>&1 &
    echo $! >"$pid_file"
    [[ $(setting Type) != oneshot ]] || wait $! || { tail -n 5 "$log" >&2; return 1; }
    [[ $(setting Type) == notify ]] || return 0
    until [[ $(tail -n "+$lines" "$log") == *"$ready"* ]]; do
        is_active || { tail -n 5 "$log" >&2; return 1; }
        sleep 0.2
    done
}

case $action in
start) start ;;
enable) [[ $2 != --now ]] || start ;;
stop | disable) end TERM ;;
restart) end TERM && start ;;
reload) kill -HUP "$(<"$pid_file")" ;;
kill) end KILL ;;
is-active) is_active ;;
*) echo "systemctl.sh does not know $action" >&2 && exit 2 ;;
esac
