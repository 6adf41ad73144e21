#!/usr/bin/env bash
# Runs the command for Quarkus' development mode that CONTRIBUTING.md gives. The member must serve the console, take
# up changed sources, and keep its data meanwhile. Two source files are changed and put back, so .ci/long runs this in a clone.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."

java_file=service/src/main/java/io/metastore/console/ConsoleRoutes.java
page=service/src/main/resources/console/index.html
read -ra command < <(grep '^\./mvnw .*quarkus:dev$' CONTRIBUTING.md)
read -r client peer < <(PYTHONPATH=src/test/tools python3 -B -c 'from members import free_address
given = set()
print(*("http://" + free_address(given) for _ in range(2)))')
work=$(mktemp -d)
cp "$java_file" "$page" "$work"

fail() {
    cat "$work/log" >&2
    echo "dev-mode.sh: $*" >&2
    exit 1
}

# await SECONDS TEXT PATH [CURL_OPTION...]: until the response or its headers contain the text.
await() {
    local deadline=$((SECONDS + $1))
    until [[ $(curl --silent --include --max-time 120 "${@:4}" "$client$3") == *"$2"* ]]; do
        kill -0 "$maven" 2>/dev/null || fail "Maven has ended"
        ((SECONDS < deadline)) || fail "$3 does not respond with \"$2\""
        sleep 1
    done
}

clean_up() {
    kill -- -"$maven" 2>/dev/null || true
    wait
    cp "$work/${java_file##*/}" "$java_file"
    cp "$work/${page##*/}" "$page"
    rm -rf "$work"
}

# Maven and the member get a process group of their own. The settings are variables, so that the program gets no argument.
set -m
ETCD_DATA_DIR=$work/data ETCD_LISTEN_CLIENT_URLS=$client ETCD_ADVERTISE_CLIENT_URLS=$client ETCD_LISTEN_PEER_URLS=$peer \
    ETCD_INITIAL_ADVERTISE_PEER_URLS=$peer ETCD_INITIAL_CLUSTER=default=$peer \
    "${command[@]}" -B -ntp -Ddebug=false -Dquarkus.analytics.disabled=true </dev/null >"$work/log" 2>&1 &
maven=$!
set +m
trap clean_up EXIT

await 900 '200 OK' /readyz
await 60 '<title>' /console/
await 60 '201 Created' /kv/greeting --request PUT --data hello

# Like a browser, this client keeps its connection while the source changes.
curl --silent --no-buffer --include --fail --fail-early --max-time 120 --rate 1/s --header 'Accept: text/html' "$client/?[1-8]" |
    { read -r && sed -i 's|"console/"|"console/?edited"|' "$java_file" && cat; } >"$work/responses" || fail "a request has failed in the restart"
grep -qF 'console/?edited' "$work/responses" || fail "the changed class is not in use"
sed -i 's|<title>|&Edited |' "$page"
await 120 '<title>Edited' /console/

await 60 hello /kv/greeting
await 60 '201 Created' /api/v1/roles --json '{"name": "reader"}'
! grep -E 'ERROR|FATAL' "$work/log" || fail "the log has errors"
echo "dev-mode.sh: passed"
