#!/usr/bin/env bash
# Prints the directory that holds `collector`, an OpenTelemetry Collector that prints the spans it receives.
#
# Builds it, which takes minutes. Its main package only lists the parts, and is kept as main.go.txt,
# because the check of Go files would otherwise compile the whole collector in every run.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/build.sh"

module=$(mktemp -d)
trap 'rm -rf "$module"' EXIT
cp "$here"/../go/collector-tools/go.{mod,sum} "$module"
cp "$here/../go/collector-tools/main.go.txt" "$module/main.go"
build_tools collector-0.165.0 "$module" collector=.
