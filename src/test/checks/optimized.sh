#!/usr/bin/env bash
# Checks that the commands can use their class archives, and that a member's JVM fully optimizes the methods that
# requests use most: those of the cipher even before the first request.
#
#   optimized.sh LAUNCHER     of a package with its own Java, or ./metastore
#
# A class archive also contains how far each method was optimized when the archive was made. A wrong one made
# members 40 % slower for as long as they ran.
set -euo pipefail

# About 700 with a good archive. A wrong one has a sixth of that.
METHODS_MIN=250
# The compiler finishes the work of a start in this time.
IDLE_SECONDS=8

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
metastore=$(realpath "${1:?usage: optimized.sh LAUNCHER}")
source "$here/../tools/store.sh"
store_launcher=$metastore
# The JVM ends with an error when it cannot use the archive that was made for it.
for command in version backup snapshot check bench; do
    METASTORE_JAVA_OPTS=-XX:AOTMode=on "$metastore" "$command" --help >/dev/null
done

jcmd=${metastore%/*}/jre/bin/jcmd
[[ -x $jcmd ]] || jcmd=${JAVA_HOME:+$JAVA_HOME/bin/}jcmd
export METASTORE_JAVA_OPTS="-Xmx512m ${METASTORE_JAVA_OPTS:-}"
store_open
store_start metastore 1 --storage memory
"$metastore" bench range --endpoints "$store_endpoints" --clients 50 --connections 5 --total 100000 >/dev/null

# The third column of each line is the level: 4 is the last one.
full=$("$jcmd" "${store_pids[0]}" Compiler.codelist | awk '$2 == 4 && / io\.(metastore|netty|vertx)\./' | wc -l)
echo "the JVM has fully optimized $full methods"
((full > METHODS_MIN)) || { echo "it stopped before; members with this class archive are slow" >&2; exit 1; }

store_stop
store_use_tls client
store_start metastore 1 --storage memory "${store_tls_flags[@]}"
sleep "$IDLE_SECONDS"
optimized=$("$jcmd" "${store_pids[0]}" Compiler.codelist | awk '$2 == 4 {print $4}')
for method in GHASH.update CounterMode.crypt; do
    [[ $optimized == *"provider.$method("* ]] || { echo "a member with TLS has not optimized $method; it is slow in its first minute" >&2; exit 1; }
done
