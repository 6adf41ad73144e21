#!/usr/bin/env bash
# Fails if a public member of client/ or quarkus/, or a configuration key of the extension, that the last release had is
# gone or has changed. Needs the history of the repository, and the jars of ./mvnw verify.
set -euo pipefail
shopt -s nullglob
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."

release=$(src/test/builders/build.sh release)
jars=$PWD/src/test/target/java-api
rm -rf "$jars"

# collect TREE NAME: copies the jars of a built tree, whatever its version, and lists the keys of its extension.
collect() {
    local module jar found
    mkdir -p "$jars/$2"
    for module in client quarkus/runtime quarkus/deployment; do
        found=()
        for jar in "$1/$module"/target/metastore-*.jar; do
            [[ $jar == *-sources.jar || $jar == *-javadoc.jar ]] || found+=("$jar")
        done
        if ((${#found[@]} != 1)); then
            echo "expected one jar in $1/$module/target, found ${#found[@]}: run ./mvnw clean verify" >&2
            exit 1
        fi
        cp "${found[0]}" "$jars/$2/${module##*/}.jar"
    done
    # Quarkus' annotation processor writes these files. A key comes before its properties.
    awk '$1 == "-" { key = "" }
        $1 == "property:" { key = $2; print key }
        key && $1 ~ /^(type|typeDescription|phase|defaultValue|optional):$/ { $1 = $1; print key, $0 }' \
        "$1"/quarkus/{runtime,deployment}/target/quarkus-config-doc/quarkus-config-model.yaml |
        sort >"$jars/$2/keys.txt"
}
collect "$release" released
collect "$PWD" built

if [[ ! -s $jars/released/keys.txt ]]; then
    echo "found no configuration keys of the extension in $release" >&2
    exit 1
fi
lost=$(comm -23 "$jars/released/keys.txt" "$jars/built/keys.txt")
if [[ -n $lost ]]; then
    printf 'these released configuration keys of the Quarkus extension are gone or have changed:\n%s\n' "$lost" >&2
    exit 1
fi

./mvnw -q -B -f src/test/releases/japicmp.xml "-Djars=$jars" validate
echo "the Java client and the Quarkus extension have everything of ${release##*/}"
