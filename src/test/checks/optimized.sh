#!/usr/bin/env bash
# Checks that a member's JVM fully optimizes the methods that requests use most.
#
# A class archive of Java 25 also contains how far each method was optimized when the archive was made. A wrong one made
# members 40 % slower for as long as they ran.
set -euo pipefail

# About 700 with a good archive. A wrong one has a sixth of that.
METHODS_MIN=250

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
metastore=$here/../../../metastore
source "$here/../tools/store.sh"
export METASTORE_JAVA_OPTS="-Xmx512m ${METASTORE_JAVA_OPTS:-}"
store_open
store_start metastore 1 --storage memory
"$metastore" bench range --endpoints "$store_endpoints" --clients 50 --connections 5 --total 100000 >/dev/null

# The third column of each line is the level: 4 is the last one.
full=$("${JAVA_HOME:+$JAVA_HOME/bin/}jcmd" "${store_pids[0]}" Compiler.codelist | awk '$2 == 4 && / io\.(metastore|netty|vertx)\./' | wc -l)
echo "the JVM has fully optimized $full methods"
((full > METHODS_MIN)) || { echo "it stopped before; members with this class archive are slow" >&2; exit 1; }
