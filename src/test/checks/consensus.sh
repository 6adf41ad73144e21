#!/usr/bin/env bash
# Simulates clusters with the real consensus code (src/test/README.md). Needs the compiled tests.
#
# usage: consensus.sh [FIRST_SEED [COUNT]]     whole numbers; without them, the fixed seeds
#
#   TRACE=1        prints what happens, with the log messages of all members
#   TIMES=N        runs each seed N times, and fails unless all runs are the same
#   WITHOUT=NAME   takes out one of these workarounds, and exits with 0 if a seed then fails:
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
# shellcheck source=/dev/null
source .ci/common.sh

workarounds=$(sed -n 's/^    \([A-Z_]*\)(.*/\1/p' service/src/test/java/io/metastore/simulation/jvm/Workaround.java | paste -sd' ')
help() { sed -n '2,8s/^# \?//p' src/test/checks/consensus.sh; echo "                 $workarounds"; }
[[ $* != --help ]] || { help; exit; }
[[ $* =~ ^([0-9]{1,18}( [1-9][0-9]{0,6})?)?$ && ${TIMES:-1} =~ ^[1-9][0-9]{0,6}$ && "  $workarounds " == *" ${WITHOUT:-} "* ]] ||
  { help >&2; exit 2; }

[[ -f service/target/test.cp ]] || { echo "nothing is built yet: ./mvnw verify -DskipTests" >&2; exit 1; }
memory=/dev/shm
[[ -w $memory ]] || memory=${TMPDIR:-/tmp}
work=$(mktemp -d "$memory/consensus.XXXXXX")
trap 'rm -rf "$work"' EXIT

# The agent's classes are on the class path, and the one that the JDK calls is on the boot class path.
package=io/metastore/simulation/jvm
mkdir -p "$work/boot/$package" "$work/META-INF"
cp "service/target/test-classes/$package/JdkHooks.class" "$work/boot/$package"
printf 'Premain-Class: %s\nCan-Retransform-Classes: true\n' "${package//\//.}.Agent" >"$work/META-INF/MANIFEST.MF"
(cd "$work" && python3 -m zipfile -c agent.jar META-INF)

# With an agent, the JVM keeps each virtual thread that has loaded a class until it ends, and those of a crashed process never do.
# So the heap must hold every life that was the first to reach some code.
heap=4g

# The second compiler and a large initial heap pay off only after minutes.
speed=(-Xms1g -XX:TieredStopAtLevel=1)
((${2:-1} * ${TIMES:-1} < 300)) || speed=("-Xms$heap" -XX:+UseTransparentHugePages)

# Pools follow the processors, so their number is the same on each machine. Libraries recycle no objects, because the garbage
# collector would decide which.
"${JAVA_HOME:+$JAVA_HOME/bin/}java" "-javaagent:$work/agent.jar=${WITHOUT:-}" "-Xbootclasspath/a:$work/boot" \
  --add-opens java.base/java.lang=ALL-UNNAMED --add-opens java.base/jdk.internal.vm=ALL-UNNAMED \
  --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
  -XX:ActiveProcessorCount=2 "-Xmx$heap" "${speed[@]}" -XX:+UseSerialGC -XX:ReservedCodeCacheSize=256m \
  -Djdk.trackAllThreads=false -Dio.netty.noUnsafe=true \
  -Djraft.recyclers.maxCapacityPerThread=0 -Dio.netty.recycler.maxCapacityPerThread=0 -Dio.netty.leakDetection.level=disabled \
  -Djava.util.logging.manager=org.jboss.logmanager.LogManager "-Dlives.directory=$work" "-Dlives.trace=${TRACE:+true}" "-Dlives.times=${TIMES:-1}" \
  -cp "service/target/test-classes:$(printf '%s/target/classes:' service recovery consensus store common undo cli client api)$(<service/target/test.cp)" \
  io.metastore.simulation.RealLives "$@"
