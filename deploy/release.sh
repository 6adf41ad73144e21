#!/usr/bin/env bash
# Makes everything that users install: archives, the Debian package, images and charts, with lists of their dependencies
# (CycloneDX) and SHA256SUMS. Needs Helm, Python, and what package.sh needs.
#
# usage: deploy/release.sh [--output DIRECTORY] [--base IMAGE]
#
#   --output DIRECTORY   target/release by default
#   --base IMAGE         as for images.sh
set -euo pipefail

fail() {
    echo "release.sh: $*" >&2
    exit 1
}

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
output=$root/target/release base=()
while (($#)); do
    case $1 in
    --help | -h) sed -n '2,/^set/{/^set/d;s/^# \{0,1\}//p}' "${BASH_SOURCE[0]}" && exit ;;
    --output) output=${2:?--output needs a directory} ;;
    --base) base=(--base "${2:?--base needs an image}") ;;
    *) fail "unknown option \"$1\"; see --help" ;;
    esac
    shift 2
done
command -v helm >/dev/null || fail "helm is missing; conda-forge has it as kubernetes-helm"
"$root/deploy/version.sh" --check
version=$("$root/deploy/version.sh")

"$root/deploy/package.sh" --output "$output"
# Until the end, nothing must look like a whole release.
rm "$output/SHA256SUMS"
echo "release.sh: making the images" >&2
"$root/deploy/images.sh" --packages "$output" "${base[@]}"
echo "release.sh: listing the dependencies" >&2
(cd "$root" && ./mvnw -B -ntp -q package cyclonedx:makeBom -pl service,operator -am -Dmaven.main.skip -Dmaven.test.skip \
    -DskipUnitTests -Dquarkus.build.skip -Dspotless.check.skip)
java=$(tar -xzOf "$output/metastore-$version-linux-$(uname -m).tar.gz" "metastore-$version/jre/release" |
    sed -n 's/^JAVA_RUNTIME_VERSION="\(.*\)"/\1/p')
image=${base[1]:-$(sed -n '/<id>own-java</,/<\/image.base>/s/.*<image.base>\(.*\)<.*/\1/p' "$root/pom.xml")}
# Adds what Maven does not know: the bundled Java and the base image. A base from a file has only that file's name.
list_dependencies() {
    python3 -c 'import json, sys
path, java, image = sys.argv[1:]
bom = json.load(open(path))
bom["components"] += [
    {"type": "platform", "bom-ref": "java", "name": "openjdk", "version": java, "purl": "pkg:generic/openjdk@" + java.replace("+", "%2B")},
    {"type": "container", "bom-ref": "base-image", "name": image.split("/")[-1] if image.startswith("tar:") else image}]
json.dump(bom, sys.stdout, indent=2)' "$1" "$java" "$image"
}
for module in service operator; do
    mv "$root/$module/target/jib-image.tar" "$output/metastore-$module-$version-image.tar"
    list_dependencies "$root/$module/target/bom.json" >"$output/metastore-$module-$version.cdx.json"
done
helm package --destination "$output" "$root"/deploy/helm/* >/dev/null 2> >(grep -v 'symbolic link' >&2)

(cd "$output" && sha256sum metastore[-_]* >SHA256SUMS && ls -sh1 metastore[-_]*)
echo "release.sh: the release is in $output" >&2
