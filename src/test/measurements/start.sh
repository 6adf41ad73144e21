#!/usr/bin/env bash
# Measures how soon MetaStore serves, what that costs, and how much memory it holds.
#
# usage: start.sh [--rounds N] [--java HOME[,HOME...]] [--requests N]
#
#   --rounds N      starts of each kind, 3 by default
#   --java HOME     Javas to compare in turn; JAVA_HOME or the one on the path by default
#   --requests N    puts to the members before their memory is read again, 0 by default: none
#
# Starts one member and three at once, on empty directories. Prints the time from the launcher's first instruction
# until all have said that they serve (to 0.1 s), the processor time that all took until then, and the memory of the
# largest: at once, after an idle minute, and after the puts. Everything it started is gone at the end.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/../tools/store.sh"

usage() {
    sed -n '2,12s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2
    exit 2
}

rounds=3 requests=0 javas=${JAVA_HOME:-}
while (($#)); do
    (($# > 1)) || usage
    case $1 in
    --rounds) rounds=$2 ;;
    --requests) requests=$2 ;;
    --java) javas=$2 ;;
    *) usage ;;
    esac
    shift 2
done

cpu_millis() { cat "${store_pids[@]/%//stat}" | awk '{sum += $14 + $15} END {print sum * 10}'; }
resident() {
    cat "${store_pids[@]/%//status}" | awk '
        /^VmRSS/ {all = $2}
        /^RssAnon/ {anonymous = $2}
        /^RssShmem/ && all > most {most = all; part = anonymous}
        END {printf "%d MiB resident, %d MiB of it anonymous", most / 1024, part / 1024}'
}

say() { printf '%s, %d members, %s\n' "${JAVA_HOME:-java}" "${#store_pids[@]}" "$*"; }

# Starts the members anew, on empty directories, and prints what that took.
measure() {
    local begun ended
    store_kill
    rm -rf "$store_directory"/member*/data
    begun=$(date +%s%N)
    store_restart
    ended=$(date +%s%N)
    cd /proc
    say "start: $(((ended - begun) / 1000000)) ms, $(cpu_millis) ms of processor time, $(resident)"
    cd "$OLDPWD"
}

measure_memory() {
    # By then the JVM has collected once without anything to do.
    sleep 70
    (cd /proc && say "idle: $(resident)")
    ((requests)) || return 0
    "$store_launcher" bench put --total "$requests" --clients 100 --connections 10 --endpoints "$store_endpoints"
    (cd /proc && say "after $requests puts: $(resident)")
}

store_open
IFS=, read -ra homes <<<"$javas"
for home in "${homes[@]:-}"; do
    [[ -z $home ]] || export JAVA_HOME=$home
    for members in 1 3; do
        # This start does not count: it may have to make the class archive first.
        store_start metastore "$members"
        for ((round = 1; round <= rounds; round++)); do measure; done
        measure_memory
        store_stop
    done
done
