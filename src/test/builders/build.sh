#!/usr/bin/env bash
# Provides a program that tests need, once, and prints its directory.
#
# usage: build.sh NAME [ARGUMENT...]
#
# Programs are kept in ${METASTORE_TOOLS:-$HOME/.cache/metastore}. One appears there only when it is complete, and calls at the
# same time wait for each other. What conda-forge has is installed if micromamba is on the PATH, which takes seconds. All else
# is built from a Go module with exact versions, which takes minutes.
set -euo pipefail
tests=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# shellcheck source=/dev/null
source "$tests/tools/retry.sh"

# Each function provide_NAME sets "target". The comment above it is its line in the list.

# etcd, etcdctl and etcdutl 3.7.3, which the tests compare with
provide_etcd() {
    from_go etcd-3.7.3 "$tests/go/etcd-tools" etcd=go.etcd.io/etcd/server/v3 etcdctl=go.etcd.io/etcd/etcdctl/v3 \
        etcdutl=go.etcd.io/etcd/etcdutl/v3
}

# 3.5|3.6: the server and etcdutl of an earlier etcd
provide_older-etcd() {
    local module=$tests/go/etcd-${1:-} version
    [[ -f $module/go.mod ]] || usage
    version=$(awk '$1 == "go.etcd.io/etcd/server/v3" && NF > 1 { print substr($2, 2) }' "$module/go.mod")
    from_go "etcd-$version" "$module" etcd=go.etcd.io/etcd/server/v3 etcdutl=go.etcd.io/etcd/etcdutl/v3
}

# The same, with etcd's load tool, which is called benchmark
provide_etcd-benchmark() {
    provide_etcd
    from_go etcd-3.7.3 "$tests/go/etcd-tools" benchmark=go.etcd.io/etcd/v3/tools/benchmark
}

# An OpenTelemetry Collector that prints the spans it receives
provide_collector() {
    # Under its own name, the check of Go files would compile the whole collector in every run.
    cp "$tests/go/collector-tools/main.go.txt" "$scratch/main.go"
    cp "$tests"/go/collector-tools/go.{mod,sum} "$scratch"
    from_go collector-0.165.0 "$scratch" collector=.
}

# The controllers of cert-manager, and the definitions of its resources in crds.yaml
provide_cert-manager() {
    local module=$tests/go/cert-manager
    from_go cert-manager-1.21.3 "$module" cert-manager=.
    [[ ! -e $target/crds.yaml ]] || return 0
    cat "$(go -C "$module" list -m -f '{{.Dir}}' github.com/cert-manager/cert-manager)"/deploy/crds/*.yaml >"$scratch/crds.yaml"
    mv "$scratch/crds.yaml" "$target"
}

# An S3 server
provide_minio() {
    if has micromamba; then
        from_conda minio-2025.01.20 minio-server=2025.01.20.14.49.07
    else
        from_go minio-20260212 "$tests/go/minio-tools" minio=github.com/minio/minio
    fi
}

# docker-compose 2 or later, unless it is on the PATH
provide_compose() {
    if [[ $(docker-compose version --short 2>/dev/null || echo 1.) != 1.* ]]; then
        from_path docker-compose
    else
        from_conda docker-compose-5.5.1 docker-compose=5.5.1
    fi
}

# The checker of GitHub's workflows, unless it is on the PATH
provide_actionlint() {
    if has actionlint; then from_path actionlint; else from_conda actionlint-1.7.12 actionlint=1.7.12; fi
}

# Helm, unless it is on the PATH
provide_helm() {
    if has helm; then from_path helm; else from_conda helm-3 kubernetes-helm=3; fi
}

# 3|4: that major version of Helm, whichever is on the PATH
provide_helm-version() {
    [[ ${1:-} == [34] ]] || usage
    if [[ $(helm version --short 2>/dev/null) == v$1.* ]]; then from_path helm; else from_conda "helm-$1" "kubernetes-helm=$1"; fi
}

# [PROGRAM...]: Kubernetes 1.34, or on ARM or without micromamba the next one
provide_kubernetes() {
    # conda-forge has no build of this version for ARM.
    if has micromamba && [[ $(uname -m) != aarch64 ]]; then
        from_conda kubernetes-1.34.3 kubernetes-server=1.34.3 kubernetes-client=1.34.3
    else
        provide_newest-kubernetes "$@"
    fi
}

# [PROGRAM...]: Kubernetes 1.37; kube-apiserver, kube-controller-manager and kubectl by default
provide_newest-kubernetes() {
    local minor=37 version=1.37.2 package program programs=()
    (($#)) || set -- kube-apiserver kube-controller-manager kubectl
    for program; do programs+=("$program=k8s.io/kubernetes/cmd/$program"); done
    # As in a release: the API server derives its feature gates from its version.
    link_flags='-s -w'
    for package in k8s.io/component-base/version k8s.io/client-go/pkg/version; do
        link_flags+=" -X $package.gitVersion=v$version -X $package.gitMajor=1 -X $package.gitMinor=$minor"
        link_flags+=" -X $package.gitTreeState=clean -X $package.buildDate=1970-01-01T00:00:00Z"
    done
    from_go "kube-$version" "$tests/kube/module" "${programs[@]}"
}

# The name server of a whole Kubernetes cluster
provide_coredns() {
    if has micromamba; then from_conda coredns-1.8.4 coredns=1.8.4; else from_go kube-dns "$tests/kube/dns" coredns=.; fi
}

# Patroni, and the clients aetcd for Python and etcd3 for Node.js
provide_pool-clients() {
    lock pool-clients-1
    [[ ! -f $target/complete ]] || return 0
    python3 -m venv --clear "$target"
    retry "$target/bin/pip" -q install 'patroni[etcd3,psycopg2-binary]==4.1.6' 'aetcd==1.0.0'
    retry npm install --silent --prefix "$target" etcd3@1.1.2
    touch "$target/complete"
}

# MODULE: a program of src/test/go, such as linearizability or kubeload. It is built anew, into src/test/target
provide_own() {
    [[ -f $tests/go/${1:-}/go.mod ]] || usage
    target=$tests/target/tools
    go_build "$tests/go/$1" "$target/$1" .
}

# [COMMIT]: a released MetaStore, by default the last one in src/test/releases/commits.txt
provide_release() {
    local wanted=${1:-$(tail -n 1 "$tests/releases/commits.txt")} repository=$tests/../.. commit modules=service
    commit=$(git -C "$repository" rev-parse --verify --quiet "$wanted^{commit}") ||
        fail "the release $wanted needs the history of the repository: git fetch --unshallow"
    lock "release-${commit:0:8}"
    [[ ! -f $target/complete ]] || return 0
    # The class archive names the place of the program, so it is built where it stays.
    echo "building the release ${commit:0:8}"
    rm -rf "$target"
    mkdir "$target"
    git -C "$repository" archive "$commit" | tar -x -C "$target"
    [[ ! -d $target/quarkus ]] || modules+=,client,quarkus/runtime,quarkus/deployment
    (cd "$target" && ./mvnw -q -B package -pl "$modules" -am -Dmaven.test.skip -DskipUnitTests -Dspotless.check.skip \
        -Derrorprone.warnings=-XepDisableAllChecks)
    touch "$target/complete"
}

# [COMMIT]: a copy of that release in which the operator is built too
provide_release-operator() {
    provide_release "$@"
    local release=$target
    lock "${release##*/}-operator"
    [[ ! -f $target/operator/complete ]] || return 0
    rm -rf "$target"
    cp -aT "$release" "$target"
    (cd "$target" && ./mvnw -q -B package -pl operator -am -Dmaven.test.skip -DskipUnitTests -Dspotless.check.skip \
        -Derrorprone.warnings=-XepDisableAllChecks)
    touch "$target/operator/complete"
}

has() { command -v "$1" >/dev/null; }

fail() {
    echo "build.sh: $*" >&2
    exit 1
}

usage() {
    sed -n '2,5s/^# \{0,1\}//p' "${BASH_SOURCE[0]}"
    awk '/^provide_.*\(\) \{$/ { printf "  %-18s %s\n", substr($1, 9, length($1) - 10), substr(above, 3) } { above = $0 }' \
        "${BASH_SOURCE[0]}"
    exit 2
}

# lock DIRECTORY: until the script ends.
lock() {
    target=$kept/$1
    exec 9>"$target.lock"
    flock 9
}

from_path() { target=$(dirname "$(command -v "$1")"); }

# from_conda DIRECTORY PACKAGE...
from_conda() {
    has micromamba || fail "install $2, or micromamba"
    lock "$1"
    if [[ ! -d $target ]]; then
        rm -rf "$target.unfinished"
        retry micromamba create -q -y -p "$target.unfinished" -c conda-forge "${@:2}"
        mv -T "$target.unfinished" "$target"
    fi
    target+=/bin
}

# from_go DIRECTORY MODULE PROGRAM=PACKAGE...
from_go() {
    local pair program
    lock "$1"
    mkdir -p "$target"
    for pair in "${@:3}"; do
        program=${pair%%=*}
        [[ ! -x $target/$program ]] || continue
        echo "building $program from ${pair#*=}"
        go_build "$2" "$scratch/$program" "${pair#*=}"
        mv "$scratch/$program" "$target"
    done
}

# go_build MODULE FILE PACKAGE
go_build() {
    has go || fail "Go is needed to build ${2##*/}"
    # Nothing that the compiler leaves behind may hold the lock.
    CGO_ENABLED=0 retry go build -C "$1" -mod=readonly -trimpath -buildvcs=false -ldflags "${link_flags:-}" -o "$2" "$3" 9>&-
}

declare -F "provide_${1:-}" >/dev/null || usage >&2
kept=$(realpath -m "${METASTORE_TOOLS:-$HOME/.cache/metastore}")
mkdir -p "$kept"
scratch=$(mktemp -d "$kept/.unfinished.XXXXXX")
trap 'rm -rf "$scratch"' EXIT
"provide_$1" "${@:2}" >&2
echo "$target"
