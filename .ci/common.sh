# shellcheck shell=bash
# What run and long share. They source it in the root of the repository.
# shellcheck source=/dev/null
source src/test/tools/retry.sh

# run_tiers ARGUMENT...: the last line of both. runner.py chooses the tiers, and calls the script again for each.
run_tiers() {
  export AWS_EC2_METADATA_DISABLED=true PYTHONDONTWRITEBYTECODE=1
  need python3 "it runs the tiers"
  [[ -v CI_TIER ]] || exec python3 .ci/runner.py ".ci/${0##*/}" "$@"
  tier=$CI_TIER
  local form=${CI_FORM:-tier}
  unset CI_TIER CI_FORM
  "${form}_$tier"
}

need() {
  command -v "$1" >/dev/null || { echo "this tier needs $1: $2" >&2; exit 1; }
}

need_root() {
  ((EUID == 0)) || { echo "this tier needs root: $1" >&2; exit 1; }
}

java_home() { dirname "$(dirname "$(readlink -f "$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java")")")"; }

# need_packages PACKAGE...: installs those of Debian that are missing.
need_packages() {
  ! dpkg -s "$@" >/dev/null 2>&1 || return 0
  need_root "it installs $*"
  retry apt-get -qq update
  retry apt-get -qq -o DPkg::Lock::Timeout=300 install -y --no-install-recommends "$@" >/dev/null
}

# tool NAME [ARGUMENT...]: provides a program, and prints its directory.
tool() { src/test/builders/build.sh "$@"; }

# For members that end before Java's second compiler would pay off. The packages and the soak test keep the real options.
short_lived() { METASTORE_JAVA_OPTS=-XX:TieredStopAtLevel=1 "$@"; }

# The class archive, as ./metastore makes it.
make_archive() {
  "${JAVA_HOME:+$JAVA_HOME/bin/}java" --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED \
    -cp service/target/quarkus-app/quarkus-run.jar io.metastore.cli.archive.ClassArchive @service/src/main/jvm/jvm.options
}

# Compiles and packages all modules and their tests, unless the tier verify just has.
build_all() {
  [[ " $CI_PASSED " == *' verify '* ]] || ./mvnw -B -ntp verify -DskipTests
  # The launcher takes the program for outdated if the build had no reason to write it again.
  touch service/target/built
  make_archive
}

# With a short name, Maven would download all plugins to find it.
plugin=org.apache.maven.plugins:maven

# built_tests REPORTS MAVEN_ARGUMENT...: runs tests as they are compiled and packaged, and changes nothing that another tier
# uses; the goal jar only tells Maven where the modules are. Fails if no test has left a report, which Maven lets pass.
built_tests() {
  local kind=$1 log=target/ci/$tier.maven.log
  [[ -f service/target/quarkus-app/quarkus-run.jar ]] || { echo "nothing is built yet; leave out --built" >&2; return 1; }
  rm -rf {*,*/*}/target/"$kind/$tier"
  # A module that fails must not keep those that depend on it from being tested.
  ./mvnw -B -ntp --fail-never "$plugin-jar-plugin:jar" -Djar.skipIfEmpty "-Dtests.tier=$tier" "${@:2}" | tee "$log"
  src/test/tools/times.sh "$tier" 10
  grep -qs '<testcase ' {*,*/*}/target/"$kind/$tier"/TEST-*.xml || { echo "no test has run" >&2; return 1; }
  grep -qx '\[INFO\] BUILD SUCCESS' "$log"
}

# by_tags MODULE TAGS [MAVEN_OPTION...]
by_tags() {
  built_tests failsafe-reports "$plugin-failsafe-plugin:"{integration-test,verify} -pl "$1" -am -Dservice.skipITs "-De2e.tags=$2" "${@:3}"
}

# The next three run the tests that have one of TAGS, which commas separate; none() stands for those without a tag.
# src/test/checks/orphans.py reads their calls, so TAGS is never a variable.

# unit_tests TAGS [MAVEN_OPTION...]
unit_tests() { built_tests surefire-reports "$plugin-surefire-plugin:test" "-Dgroups=$1" "${@:2}"; }

# end_to_end TAGS [MAVEN_OPTION...]
end_to_end() { by_tags src/test "$@"; }

# operator_tests TAGS [MAVEN_OPTION...]
operator_tests() {
  local programs etcd minio
  programs=$(tool kubernetes)
  etcd=$(tool etcd)
  minio=$(tool minio)
  by_tags operator "$@" -Pkubernetes "-Dkube.programs=$programs" "-Detcd.binary=$etcd/etcd" "-Dminio.program=$minio/minio"
}

# only TESTS COMMAND...: limits one of these three to some tests, which blanks separate. Each is CLASS or CLASS#BEGINNING_OF_METHODS.
# Fails if one of them has not run, which Maven lets pass.
only() {
  local name names patterns='' method
  read -rd '' -a names <<<"$1" || true
  for name in "${names[@]}"; do
    [[ $name != *'#'* ]] || name+='*'
    patterns+=${patterns:+,}$name
  done
  "${@:2}" "-Dtest=$patterns" "-Dit.test=$patterns" -D{surefire,failsafe}.failIfNoSpecifiedTests=false
  # Behind the command, "|| return" would turn off set -e within it.
  local status=$?
  ((status == 0)) || return "$status"
  for name in "${names[@]}"; do
    method=${name#"${name%%#*}"}
    grep -qs "<testcase name=\"${method#'#'}" {*,*/*}/target/*-reports/"$tier"/TEST-*."${name%%#*}".xml ||
      { echo "$name has not run; correct its name in .ci/long" >&2; return 1; }
  done
}

# random_faults SEED
random_faults() {
  local directory
  directory=$(tool own linearizability) || return
  end_to_end seeded "-De2e.seed=$1" "-De2e.checker=$directory/linearizability" -De2e.seconds=60
}

# go_tests MODULE...
go_tests() {
  local module
  for module; do
    (cd "src/test/go/$module" && retry go mod download && go vet ./... && go test ./...)
  done
}
