# shellcheck shell=bash
# Sourced after store.sh: a continuous backup of the running cluster, and its restore in place.
# shellcheck disable=SC2154 # the variables of store.sh

# backup_start FLAG...   starts the agent; the flags say how it connects
backup_start() {
    local port
    port=$(store_free_ports 1)
    echo "http://127.0.0.1:$port" >"$store_directory/agent.url"
    "$store_launcher" backup run "$store_directory/backup" --allow-unencrypted --interval 1s --work-dir "$store_directory" \
        --listen-metrics-url "http://127.0.0.1:$port" "$@" </dev/null >"$store_directory/agent.log" 2>&1 &
    backup_pid=$!
    disown
    trap backup_close EXIT
}

backup_close() {
    local status=$?
    kill -KILL "$backup_pid" 2>/dev/null || true
    ((status == 0)) || cat "$store_directory/agent.log" >&2
    set +e
    (exit "$status")
    store_close
}

# backup_restore SECONDS   replaces the data of all members with that of a time, in seconds since 1970
backup_restore() {
    local number member cluster pid restores=()
    python3 - "$(<"$store_directory/agent.url")" "$1" <<'END' || return
import re, sys, time, urllib.request
direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
for _ in range(300):
    text = direct.open(sys.argv[1] + "/metrics").read().decode()
    if float(re.findall(r"(?m)^metastore_backup_restorable_timestamp_seconds (.*)", text)[0]) > int(sys.argv[2]):
        sys.exit()
    time.sleep(0.1)
sys.exit("the backup does not reach the time")
END
    store_kill
    for number in $(store_numbers); do
        member=$store_directory/member$number
        cluster=$(grep -A 1 -x -- --initial-cluster "$member/command" | tail -n 1)
        rm -rf "$member/data"
        "$store_launcher" snapshot restore "$store_directory/backup" --to-time "$(date -u -d "@$1" +%FT%TZ)" \
            --data-dir "$member/data" --name "member$number" --initial-cluster "$cluster" &
        restores+=($!)
    done
    for pid in "${restores[@]}"; do
        wait "$pid" || return
    done
    store_restart
}
