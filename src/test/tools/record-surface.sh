#!/usr/bin/env bash
# Writes the flags, commands, routes and fields of the last release in src/test/releases/commits.txt into surface.txt
# beside it. Takes them from the program and the sources of that release. SurfaceTest compares each build with the list.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
releases=$here/../releases
sources=$here/../../../service/src/test/java
bin=${JAVA_HOME:+$JAVA_HOME/bin/}

commit=$(tail -n 1 "$releases/commits.txt")
release=$("$here/../builders/build.sh" release "$commit")
app=$release/service/target/quarkus-app
program="$app/app/*:$app/lib/main/*:$app/lib/boot/*"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
"${bin}javac" -proc:none -d "$work" -cp "$program" -sourcepath "$sources" \
    "$sources/io/metastore/surface/ProgramSurface.java"
{
    echo "# The release $commit, written by src/test/tools/record-surface.sh. Do not edit."
    "${bin}java" -Dfile.encoding=UTF-8 -Djava.util.logging.manager=org.jboss.logmanager.LogManager \
        -cp "$work:$program" io.metastore.surface.ProgramSurface "$release"
} >"$work/surface.txt"
mv "$work/surface.txt" "$releases/surface.txt"
