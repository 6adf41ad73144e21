#!/usr/bin/env bash
# Runs etcd's own end-to-end tests of authentication, TLS and changes of the members with MetaStore in the place of etcd.
#
#   auth-suite.sh [PATTERN]     the tests whose names match, such as TestAuthLease; all by default
#
# The client is the real etcdctl 3.7.3. Prints a line for each test, and ends with 1 if one has failed. The output of all
# tests is in a file that the last line names.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
metastore=$(realpath "$here/../../../metastore")
pattern=${1:-.}

# Tests that cannot apply, and why. Those in etcd's directory `integration` start its server as a library.
left_out='
TestAuthority                               reads the debug output of the Go library for HTTP/2 in the server
TestGrpcProxyTLSVersions                    starts the proxy of etcd, which works with MetaStore as a server
TestTLSClusterOf5UsingV3Discovery_1endpoint  MetaStore has no discovery service
TestTLSClusterOf5UsingV3Discovery_3endpoints the same
TestEtcdPeerCNAuth                          waits for a message of the Go library for TLS; see SecureTransportTest
TestEtcdPeerMultiCNAuth                     the same
TestEtcdPeerNameAuth                        the same
'
# Those with NoTLS in their name test something else.
topic='Auth|TLS|Cert|CRL|CipherSuites|TestUser|TestRole|TestRootRole|TestMemberAdd|TestMemberRemove'

suite=$("$here/etcdctl-suite.sh" --build | tail -n 1)
tools=$("$here/../builders/build.sh" etcd)
"$metastore" version >/dev/null

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
log=$(mktemp "${TMPDIR:-/tmp}/auth-suite.XXXXXX")
ln -s "$tools/etcdutl" "$scratch"
# The tests give etcdctl 7 s to sign in, which is not enough on a busy machine. Most of its commands ignore the variables
# for these flags.
cat >"$scratch/etcdctl" <<END
#!/bin/sh
for argument; do
    shift
    case \$argument in --dial-timeout=*) ;; *) set -- "\$@" "\$argument" ;; esac
done
unset ETCDCTL_DIAL_TIMEOUT
exec "$tools/etcdctl" --dial-timeout=60s --command-timeout=60s "\$@"
END
# The tests pass only variables of etcd on.
cat >"$scratch/etcd" <<END
#!/bin/sh
[ "\$1" != --version ] || { echo "etcd Version: 3.7.3"; exit; }
export HOME="$HOME" JAVA_HOME="${JAVA_HOME:-}" METASTORE_JAVA_OPTS="-Xmx256m -XX:TieredStopAtLevel=1"
exec "$metastore" server "\$@"
END
chmod +x "$scratch/etcd" "$scratch/etcdctl"
# etcdctl-suite.sh has taught TestMemberRemove this name.
ln -s etcdctl "$scratch/etcdctl-real"

# The tests use fixed ports, which other programs may have.
isolated=()
! unshare --net true 2>/dev/null || isolated=(unshare --net)

# Each test has a process of its own, because a panic ends all tests of a process. Clusters of three members with other
# certificates are left out (E2E_TEST_MINIMAL).
run() {
    local name
    while read -r name; do
        ! grep -q "^$name " <<<"$left_out" || continue
        (cd "$suite/$1" && E2E_TEST_MINIMAL=true "${isolated[@]}" sh -c 'ip link set lo up 2>/dev/null; exec "$@"' sh \
            "$suite/$1.test" -bin-dir "$scratch" -test.v -test.timeout 30m -test.run "^$name\$") \
            >"$scratch/log" 2>&1 </dev/null || true
        grep -- '^--- ' "$scratch/log" || echo "--- FAIL: $name ended early"
        cat "$scratch/log" >>"$log"
    done < <("$suite/$1.test" -test.list "$topic" | grep '^Test' | grep -v NoTLS | grep -E -- "$pattern")
}
{ run common && run e2e; } | tee "$scratch/results"
echo "$log"
grep -q -- '^--- PASS' "$scratch/results" && ! grep -q -- '^--- FAIL' "$scratch/results"
