#!/usr/bin/env bash
# Builds a released MetaStore from the history of this repository, once, and prints its directory as the last line.
#
# usage: release.sh [COMMIT]     the last one in src/test/releases/commits.txt by default
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
repository=$here/../../..

wanted=${1:-$(tail -n 1 "$here/../releases/commits.txt")}
if ! commit=$(git -C "$repository" rev-parse --verify --quiet "$wanted^{commit}"); then
    echo "the tests against the release $wanted need the history of the repository: git fetch --unshallow" >&2
    exit 1
fi

tools=${METASTORE_TOOLS:-$HOME/.cache/metastore}
target=$tools/release-${commit:0:8}
mkdir -p "$tools"
exec {lock}>"$target.lock"
flock "$lock"
# The class archive names the place of the program, so it is built where it stays.
if [[ ! -f $target/complete ]]; then
    echo "building the release ${commit:0:8}" >&2
    rm -rf "$target"
    mkdir "$target"
    git -C "$repository" archive "$commit" | tar -x -C "$target"
    modules=service
    [[ ! -d $target/quarkus ]] || modules+=,client,quarkus/runtime,quarkus/deployment
    (cd "$target" && ./mvnw -q -B package -pl "$modules" -am -Dmaven.test.skip -DskipUnitTests -Dspotless.check.skip \
        -Derrorprone.warnings=-XepDisableAllChecks >&2)
    touch "$target/complete"
fi
echo "$target"
