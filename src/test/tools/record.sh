#!/usr/bin/env bash
# Lets a released MetaStore write the stored data that StoredDataIT and StoredClusterIT open, into src/test/releases.
# Also writes the list for SurfaceTest, which is always that of the last release.
#
# usage: record.sh [COMMIT]     the last one in src/test/releases/commits.txt by default
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."

release=$(src/test/builders/build.sh release "$@")
commit=${release##*-}
recording=src/test/releases/$commit
if [[ -e $recording ]]; then
    echo "$recording exists. The data of a release is recorded only once." >&2
    exit 1
fi

src/test/tools/record-surface.sh

# RocksDB writes the name of the host into its tables, so the members get another one in a namespace.
if ! unshare --map-current-user --keep-caps --uts sh -c 'hostname localhost && exec "$@"' record \
    ./mvnw -B -ntp verify -pl src/test -am -DskipUnitTests -Dfailsafe.failIfNoSpecifiedTests=false \
    -Pupgrades -Dit.test=Recorder,ClusterRecorder "-De2e.release=$release" "-De2e.commit=$commit"; then
    rm -rf "$recording"
    exit 1
fi
ls -l "$recording"
