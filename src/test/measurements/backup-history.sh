#!/usr/bin/env bash
# Measures how "history" reads one object from a day of an encrypted continuous backup, and the same for ten times the data.
# Then, with 512 MiB and no cluster, how it lists the actions of a busy hour, whose base is at its start or six hours older.
# continuous-backup.sh ends with it. MadeUpBackup.java writes the backups, and says what they contain.
#
# usage: backup-history.sh [object|actions]
#
# Prints the CPU time and the peak memory of three runs, which other work on the machine changes little. Needs GNU time.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=../tools/store.sh
source "$here/../tools/store.sh"
service=$here/../../../service

store_open
store_start "$("$here/../builders/build.sh" etcd)/etcd" 1
export ETCDCTL_ENDPOINTS=$store_endpoints ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_DIAL_TIMEOUT=60s
work=$store_directory app=$service/target/quarkus-app
openssl rand -base64 32 >"$work/key"
"$store_launcher" version >/dev/null

# write_backup KIND SIZE
write_backup() {
    rm -rf "$work/backup"
    java -cp "$app/app/*:$app/lib/main/*:$app/lib/boot/*" "$service/src/jmh/java/io/metastore/benchmarks/MadeUpBackup.java" \
        "$work" "$here/../go/kubeload/pod-versions.bin.gz" "$@"
    echo "$(find "$work/backup/segments" -type f | wc -l) segments, $(du -sm "$work/backup" | cut -f 1) MiB stored"
}

# time_history WHAT ARGUMENT...
time_history() {
    for _ in 1 2 3; do
        /usr/bin/time -o "$work/time" -f '%U %S %M %e' "$store_launcher" history "${@:2}" -w json \
            --backup "$work/backup" --key-file "$work/key" --timeline 1 --work-dir "$work" >"$work/lines"
        awk -v lines="$(grep -c '"type"' "$work/lines") $1" '{
            printf "history, %s: %.1f s of CPU time, at most %.0f MB, %.1f s in all\n", lines, $1 + $2, $3 * 1024 / 1e6, $4 }' "$work/time"
    done
}

if [[ ${1:-object} == object ]]; then
    for scale in 1 10; do
        write_backup day "$scale"
        time_history versions deployment/web -n shop
    done
fi
if [[ ${1:-actions} == actions ]]; then
    store_kill 0
    for minutes in 15 60 420; do
        # Writing takes minutes, in which the hour must not move on.
        since=$(date -u -d '1 hour ago' +%FT%TZ)
        write_backup busy "$minutes"
        METASTORE_JAVA_OPTS=-XX:MaxRAM=512m ETCDCTL_COMMAND_TIMEOUT=1s time_history actions -A --since "$since"
    done
fi
