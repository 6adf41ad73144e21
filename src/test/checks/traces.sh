#!/usr/bin/env bash
# Checks that a real OpenTelemetry Collector receives the spans of a member, below those of their caller.
#
#   traces.sh [PRODUCT]    metastore, or the path of an etcd to compare with
#
# Prints what the collector has received.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/../tools/store.sh"

product=${1:-metastore}
collector=$("$here/../builders/build.sh" collector)/collector
trace=4bf92f3577b34da6a3ce929d0e0e4736
caller=00f067aa0ba902b7

store_open
address=127.0.0.1:$(store_free_ports 1)
received=$store_directory/collector.log
"$collector" --config "yaml:{
    receivers: {otlp: {protocols: {grpc: {endpoint: '$address'}}}},
    exporters: {debug: {verbosity: detailed}},
    service: {telemetry: {metrics: {level: none}}, pipelines: {traces: {receivers: [otlp], exporters: [debug]}}}}" \
    >"$received" 2>&1 &
collector_pid=$!

finish() {
    local status=$?
    set +e
    kill "$collector_pid"
    # store_close exits with the status of the command before it.
    (exit "$status")
    store_close
}
trap finish EXIT

store_start "$product" 1 --enable-distributed-tracing --distributed-tracing-address "$address" \
    --distributed-tracing-instance-id first
for call in put range; do
    curl -fsS -o /dev/null -H "Grpc-Metadata-traceparent: 00-$trace-$caller-01" -d '{"key":"aGlkZGVu"}' \
        "http://$store_endpoints/v3/kv/$call"
done
for _ in {1..150}; do
    grep -q 'Name *: etcdserverpb.KV/Range' "$received" && break
    sleep 0.2
done
cat "$received"

expected=("service.instance.id: Str(first)" "Trace ID *: $trace" "Parent ID *: $caller" "Name *: etcdserverpb.KV/Put")
if [[ $product == metastore ]]; then
    expected+=("Name *: "{queue,log,apply,read_barrier})
    ! grep -q hidden "$received" || store_fail "a span has a key"
fi
for line in "${expected[@]}"; do
    grep -q "$line" "$received" || store_fail "the collector has not received $line"
done
echo "the collector has received all spans"
