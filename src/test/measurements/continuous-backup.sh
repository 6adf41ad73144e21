#!/usr/bin/env bash
# Measures a continuous backup of three members in MinIO, under the load of Kubernetes at 1,000 writes per second.
#
#   continuous-backup.sh [SECONDS [MORE_KEYS [FLAG...]]]     40 s for each of five runs; FLAGs go to the members
#
# Prints the members' CPU time with and without the agent, the agent's CPU time and peak memory, the most that a
# disaster would have lost, and the speed of the replay for a tenth of the changes and for all. Those changes come from
# the last run, which writes as fast as it can. The backup is encrypted. Then backup-history.sh measures "history".
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/../tools/store.sh"

seconds=${1:-40} keys=${2:-0} interval=5
if [[ ! $seconds =~ ^[1-9][0-9]*$ || ! $keys =~ ^[0-9]+$ ]]; then
    sed -n '2,8s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2
    exit 2
fi
minio=$("$here/../builders/build.sh" minio)/minio
store_open
work=$store_directory others=()
trap 'status=$?; set +e; kill -KILL "${others[@]}" 2>/dev/null; (exit $status); store_close' EXIT
load=$("$here/../builders/build.sh" own kubeload)/kubeload

mapfile -t ports < <(store_free_ports 3)
export AWS_ACCESS_KEY_ID=benchmark AWS_SECRET_ACCESS_KEY=benchmark AWS_EC2_METADATA_DISABLED=true
export AWS_ENDPOINT_URL_S3=http://127.0.0.1:${ports[0]}
mkdir -p "$work/minio/backups"
MINIO_ROOT_USER=benchmark MINIO_ROOT_PASSWORD=benchmark MINIO_BROWSER=off MINIO_UPDATE=off "$minio" server \
    --address "127.0.0.1:${ports[0]}" --console-address "127.0.0.1:${ports[1]}" "$work/minio" >"$work/minio.log" 2>&1 &
others+=($!)
disown
openssl rand -base64 32 >"$work/key"
status_url=http://127.0.0.1:${ports[2]}

# The CPU time of processes, in seconds.
cpu() {
    local pid
    for pid; do sed 's/.*) //' "/proc/$pid/stat"; done |
        awk -v tick="$(getconf CLK_TCK)" '{ sum += $12 + $13 } END { print sum / tick }'
}

# Runs the load, and prints the members' CPU time for it.
run_load() {
    local before
    before=$(cpu "${store_pids[@]}")
    "$load" -endpoints "$store_endpoints" -rate 1000 -duration "${seconds}s" >&2
    awk -v from="$before" -v to="$(cpu "${store_pids[@]}")" 'BEGIN { print to - from }'
}

# Prints the seconds, and the CPU seconds, that it takes to replay up to a revision.
replay() {
    local TIMEFORMAT='%R %U %S'
    { time "$store_launcher" export --backup "${location[@]}" --to-revision "$1" --work-dir "$work" nothing \
        2>>"$work/replay.log"; } 2>&1 | awk '{ print $1, $2 + $3 }'
}

# Starts the agent with a new location, and waits for its base.
start_agent() {
    location=("s3://backups/$1" --key-file "$work/key")
    "$store_launcher" backup run "${location[@]}" --endpoints "$store_endpoints" --interval "${interval}s" \
        --work-dir "$work" --listen-metrics-url "$status_url" 2>"$work/agent.log" &
    agent=$!
    others+=("$agent")
    until curl -sf "$status_url/readyz" >/dev/null; do
        kill -0 "$agent" 2>/dev/null || store_fail "the agent has ended: $(<"$work/agent.log")"
        sleep 0.5
    done
    agent_before=$(cpu "$agent")
}

# Prints the agent's CPU time since its base and its peak memory since its start, and ends it.
stop_agent() {
    awk -v when="$1" -v from="$agent_before" -v to="$(cpu "$agent")" '/^VmHWM/ {
        printf "agent %s: %.1f s of CPU time, at most %.0f MB\n", when, to - from, $2 * 1024 / 1e6 }' "/proc/$agent/status"
    kill "$agent"
    wait "$agent" || true
    cat "$work/agent.log" >&2
}

store_start metastore 3 "${@:3}"
((keys == 0)) || "$load" -endpoints "$store_endpoints" -fill "$keys" >&2
run_load >/dev/null
first=$(run_load)

start_agent steady
# The age is highest just before a segment arrives, so this can miss 0.1 s.
python3 - "$status_url/metrics" "$seconds" >"$work/loss" <<'END' &
import re, sys, time, urllib.request
direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
end, oldest = time.monotonic() + int(sys.argv[2]), 0.0
while time.monotonic() < end:
    text = direct.open(sys.argv[1]).read().decode()
    oldest = max(oldest, float(re.findall(r"(?m)^metastore_backup_restorable_age_seconds (.*)", text)[0]))
    time.sleep(0.1)
print(oldest)
END
sampler=$!
with=$(run_load)
wait "$sampler"
echo "loss: at most $(<"$work/loss") s with an interval of $interval s"
stop_agent "at 1,000 writes per second"

second=$(run_load)
awk -v a="$first" -v b="$second" -v with="$with" 'BEGIN {
    printf "members: %.1f s of CPU time with the agent, %.1f s before, %.1f s after: %+.1f %%\n",
        with, a, b, 200 * with / (a + b) - 100 }'

start_agent full
"$load" -endpoints "$store_endpoints" -rate 0 -duration "${seconds}s" >&2
stop_agent "at full load"
store_end

read -r base last < <("$store_launcher" backup list "${location[@]}" | awk 'END { print $(NF - 2), $NF }')
read -r none none_cpu < <(replay "$base")
echo "the base alone: $none s, $none_cpu s of CPU time"
for count in $(((last - base) / 10)) $((last - base)); do
    replay $((base + count)) | awk -v count="$count" -v wall="$none" -v cpu="$none_cpu" '{
        printf "%d changes: %.1f s more, %.1f s more CPU time, %.1f s in all\n", count, $1 - wall, $2 - cpu, $1 }'
done
"$here/backup-history.sh"
! grep '^metastore:' "$work/replay.log"
