#!/usr/bin/env bash
# Measures how "history" reads one object from a day of an encrypted continuous backup, and the same for ten times the data.
# continuous-backup.sh ends with it. DayOfBackup.java writes the backups, and says what they contain.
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

for scale in 1 10; do
    java -cp "$app/app/*:$app/lib/main/*:$app/lib/boot/*" "$service/src/jmh/java/io/metastore/benchmarks/DayOfBackup.java" \
        "$work" "$here/../go/kubeload/pod-versions.bin.gz" "$scale"
    echo "$(find "$work/backup/segments" -type f | wc -l) segments, $(du -sm "$work/backup" | cut -f 1) MiB stored"
    for _ in 1 2 3; do
        /usr/bin/time -o "$work/time" -f '%U %S %M %e' "$store_launcher" history deployment/web -n shop -w json \
            --backup "$work/backup" --key-file "$work/key" --timeline 1 --work-dir "$work" >"$work/versions"
        awk -v versions="$(grep -c '"type"' "$work/versions")" '{
            printf "history, %d versions: %.1f s of CPU time, at most %.0f MB, %.1f s in all\n", versions, $1 + $2, $3 * 1024 / 1e6, $4 }' "$work/time"
    done
    rm -r "$work/backup"
done
