#!/usr/bin/env bash
# Checks that an unpacked package runs with its class archives on a processor without AVX, which qemu-user emulates.
#
# usage: old-processor.sh DIRECTORY
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
home=$(cd "${1:?usage: old-processor.sh DIRECTORY}" && pwd)

mv "$home/jre/bin/java" "$home/jre/bin/java.native"
printf '#!/bin/sh\nexec qemu-x86_64 -cpu Westmere "%s" "$@"\n' "$home/jre/bin/java.native" >"$home/jre/bin/java"
chmod +x "$home/jre/bin/java"
# The JVM ends with an error when it cannot use the archive. An image starts without the launcher's options.
export METASTORE_JAVA_OPTS="-XX:AOTMode=on -XX:+AOTAdapterCaching -XX:TieredStopAtLevel=1"
"$home/metastore" version

# shellcheck source=src/test/tools/store.sh
source "$here/../tools/store.sh"
store_open
store_launcher=$home/metastore store_ready_seconds=600
store_start metastore 1 --storage rocksdb --election-timeout 20000
"$home/metastore" put --endpoints "$store_endpoints" --dial-timeout 300s --command-timeout 300s greeting hello
store_stop
mv "$home/jre/bin/java.native" "$home/jre/bin/java"
