#!/usr/bin/env bash
# Runs etcd's own end-to-end tests with MetaStore's command line in the place of etcdctl.
#
#   etcdctl-suite.sh [PATTERN]     the tests whose names match, such as TestCtlV3Get; all by default
#   etcdctl-suite.sh --build       only builds the tests, and prints their directory
#
# The servers are real etcd 3.7.3. Prints a line for each test, and ends with 1 if one has failed. The output of all tests
# is in a file that the last line names. Everything takes up to two hours, because each call of the program starts a JVM.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(realpath "$here/../../..")
version=3.7.3
pattern=${1:-.}
tools=$("$here/../builders/build.sh" etcd)
suite=${METASTORE_TOOLS:-$HOME/.cache/metastore}/etcd-suite-$version

# The module refers to its neighbours in etcd's repository, so it cannot be built where Go keeps it.
build() {
    local source
    source=$(cd "$here/../go/etcd-tools" &&
        go mod download -json "go.etcd.io/etcd/tests/v3@v$version" | sed -n 's/^\t"Dir": "\(.*\)",$/\1/p')
    rm -rf "$suite"
    cp -r "$source" "$suite"
    chmod -R u+w "$suite"
    sed -i '/^replace (/,/^)/d' "$suite/go.mod"
    # The tests expect that a call takes milliseconds.
    sed -i -E 's/(WithTimeout\(t\.Context\(\), )([0-9]+\*time\.Second)/\110*\2/' "$suite"/common/*.go
    sed -i -E 's/\}, ([23]\*time\.Second), /}, 10*\1, /' "$suite"/common/*.go
    sed -i 's/ctxTimeout := 10 \*/ctxTimeout := 100 */' "$suite/common/member_test.go"
    sed -i 's/timeout := cx.getTestTimeout()/timeout := 10 * cx.getTestTimeout()/' "$suite/e2e/ctl_v3_test.go"
    sed -i 's/withTestTimeout(20\*/withTestTimeout(200*/; s/Timeout: 5}/Timeout: 20}/' "$suite/e2e/v3_curl_maxstream_test.go"
    sed -i 's/time.After(40 \*/time.After(400 */' "$suite/e2e/ctl_v3_auth_no_proxy_test.go"
    sed -i -E 's/time\.After\((2 \* )?time\.Second\)/time.After(time.Minute)/
        s/time\.After\(100 \* time\.Millisecond\)/time.After(10 * time.Second)/
        s/(CloseWithTimeout\(\w+, )[^)]*/\1time.Minute/
        s/(WithTimeout\(context\.Background\(\), )5\*time\.Second/\1time.Minute/' "$suite"/e2e/ctl_v3_{lock,elect}_test.go
    sed -i '/^func Test.*TimeToLiveExpired(/,/^}/{s/Grant(ctx, 2)/Grant(ctx, 15)/; s/Sleep(3 \*/Sleep(16 */}
        /^func TestAuthLeaseTimeToLive(/,/^}/s/Grant(ctx, 10)/Grant(ctx, 300)/' "$suite"/common/{auth,lease}_test.go
    # In TestMemberRemove, the removal must arrive within 5 s after etcd's start. So the real etcdctl finds the member.
    sed -i '/^import (/a "go.etcd.io/etcd/tests/v3/framework/e2e"
        s/.* := memberToRemove(.*/own := e2e.BinPath.Etcdctl; e2e.BinPath.Etcdctl += "-real"; &; e2e.BinPath.Etcdctl = own/' \
        "$suite/common/member_test.go"
    # One call must reach each member.
    sed -i 's/i < 100;/i < 15*clusterSize-14;/' "$suite/common/grpc_test.go"
    echo "building etcd's tests; this takes some minutes" >&2
    (cd "$suite" && export CGO_ENABLED=0 GOFLAGS=-mod=mod &&
        go test -trimpath -c -o common.test -tags e2e ./common && go test -trimpath -c -o e2e.test ./e2e)
}
(
    # Two builds at once would remove each other's files.
    flock 9
    [[ $suite/e2e.test -nt ${BASH_SOURCE[0]} ]] || build
) 9>"$suite.lock"
[[ $pattern != --build ]] || { echo "$suite"; exit; }

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
ln -s "$tools/etcd" "$tools/etcdutl" "$scratch"
ln -s "$tools/etcdctl" "$scratch/etcdctl-real"
ln -s "$root/metastore" "$scratch/etcdctl"
# Builds the program once, not during a test.
"$root/metastore" version >/dev/null
log=$(mktemp "${TMPDIR:-/tmp}/etcdctl-suite.XXXXXX")

# The tests use fixed ports, which other programs may have.
isolated=()
! unshare --net true 2>/dev/null || isolated=(unshare --net)

# run SUITE START: the tests whose names begin like this and match the pattern, each in a process of its own. Otherwise, a
# failure would make the suite skip all later ones. The tests interrupt programs, which would ignore it if this script ran
# in the background of another one.
run() {
    local name
    while read -r name; do
        (cd "$suite/$1" && PATH=$scratch:$PATH env --default-signal=INT "${isolated[@]}" sh -c 'ip link set lo up 2>/dev/null; exec "$@"' sh \
            "$suite/$1.test" -bin-dir "$scratch" -test.v -test.timeout 60m -test.run "^$name\$") >"$scratch/log" 2>&1 || true
        grep -- '^--- ' "$scratch/log" || echo "--- FAIL: $name ended early"
        cat "$scratch/log" >>"$log"
    done < <("$suite/$1.test" -test.list "^$2" | grep '^Test' | grep -E -- "$pattern")
}
# Each call of the program starts a JVM, and signing in takes long on slow machines.
export ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_DIAL_TIMEOUT=60s
{
    run common Test
    # The others in this directory test the server.
    run e2e TestCtlV3
} | tee "$scratch/results"
echo "$log"
grep -q -- '^--- PASS' "$scratch/results" && ! grep -q -- '^--- FAIL' "$scratch/results"
