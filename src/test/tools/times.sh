#!/bin/sh
# Prints where the time of the tests went: seconds per class, from the reports that Maven left. Classes run side by
# side, so that together they took more than the run. Reports stay until the next run of the same class, or
# "./mvnw clean".
#
# usage: times.sh [TIER] [COUNT]     by default, the 25 slowest classes of each kind in ./mvnw verify
set -eu
cd "$(dirname "$0")/../../.."
tier=${1:-verify} count=${2:-25}

slowest() {
    grep -hs '<testsuite ' ./*/target/"$2/$tier"/TEST-*.xml ./*/*/target/"$2/$tier"/TEST-*.xml |
        sed -n 's/.* name="\([^"]*\)" time="\([0-9.,]*\)".*/\2 \1/p' | tr -d , | sort -rn |
        awk -v kind="$1" -v count="$count" '
            { sum += $1; sub(/.*\./, "", $2); if (NR <= count) lines = lines sprintf("%8.1f  %s\n", $1, $2) }
            END { if (NR) printf "\n seconds  %s: %d classes, %d s together\n%s", kind, NR, sum, lines }'
}

slowest unit surefire-reports
slowest end-to-end failsafe-reports
