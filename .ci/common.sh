# shellcheck shell=bash
# What run and long share. They source it in the root of the repository.
# shellcheck source=/dev/null
source src/test/tools/retry.sh

names=() starts=()
tier() {
  names+=("$1") starts+=("$SECONDS")
  printf '\n== %s (%d s)\n' "$1" "$SECONDS"
}

show_times() {
  printf '\n%8s  %s\n' seconds tier
  local i
  for ((i = 0; i < ${#names[@]}; i++)); do
    printf '%8d  %s\n' $((${starts[i + 1]:-$SECONDS} - starts[i])) "${names[i]}"
  done
  printf '%8d  %s\n' "$SECONDS" all
}

need() {
  command -v "$1" >/dev/null || { echo "this tier needs $1: $2" >&2; exit 1; }
}

need_root() {
  ((EUID == 0)) || { echo "this tier needs root: $1" >&2; exit 1; }
}

# Prints the home of a Java 25.
java_25() {
  local installed=(/usr/lib/jvm/*25*) home
  home=${JAVA25_HOME:-${installed[0]}}
  [ -x "$home/bin/java" ] || { echo "this tier needs a Java 25: set JAVA25_HOME" >&2; exit 1; }
  echo "$home"
}

# need_packages PACKAGE...: installs those of Debian that are missing.
need_packages() {
  ! dpkg -s "$@" >/dev/null 2>&1 || return 0
  need_root "it installs $*"
  retry apt-get -qq update
  retry apt-get -qq install -y --no-install-recommends "$@" >/dev/null
}

# tool NAME [ARGUMENT...]: provides a program, and prints its directory.
tool() { src/test/builders/build.sh "$@"; }

# For members that end before Java's second compiler would pay off. The packages and the soak test keep the real options.
short_lived() { METASTORE_JAVA_OPTS=-XX:TieredStopAtLevel=1 "$@"; }

# by_tags MODULE TAGS [MAVEN_OPTION...]: takes what is compiled, packaged and checked as it is. Fails if no test of the
# module has run, which Failsafe lets pass.
by_tags() {
  local reports=$1/target/failsafe-reports
  rm -rf "$reports"
  ./mvnw -B -ntp verify -Dmaven.main.skip -Dmaven.compiler.useIncrementalCompilation=false -Dquarkus.build.skip \
    -Dspotless.check.skip -DskipUnitTests -pl "$1" -am "-De2e.tags=$2" "${@:3}"
  grep -qs '<testcase ' "$reports"/TEST-*.xml || { echo "no test of $1 has run for the tags $2" >&2; exit 1; }
}

# The next two run the tests that have one of TAGS, which commas separate; none() stands for those without a tag.
# src/test/checks/orphans.py reads their calls, so TAGS is never a variable.

# end_to_end TAGS [MAVEN_OPTION...]
end_to_end() {
  by_tags src/test "$@"
  src/test/tools/times.sh end-to-end
}

# operator_tests TAGS [MAVEN_OPTION...]
operator_tests() {
  local programs etcd minio
  programs=$(tool kubernetes)
  etcd=$(tool etcd)
  minio=$(tool minio)
  by_tags operator "$@" -Pkubernetes "-Dkube.programs=$programs" "-Detcd.binary=$etcd/etcd" "-Dminio.program=$minio/minio"
}

# go_tests MODULE...
go_tests() {
  local module
  for module; do
    (cd "src/test/go/$module" && retry go mod download && go vet ./... && go test ./...)
  done
}
