#!/usr/bin/env bash
# Sends generated requests to a fresh MetaStore, valid and invalid ones, and compares the answers with /q/openapi.
#
#   openapi.sh [EXAMPLES]     random requests for each operation, 20 by default
#
# The requests are the same in each run. Needs python3 and a package index; fails if an answer is a server error or
# differs from the description.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/../tools/store.sh"
source "$here/../tools/retry.sh"

# A run takes less than a minute on an idle machine.
limit_seconds=600
checks=not_a_server_error,status_code_conformance,content_type_conformance,response_schema_conformance

tools=${TMPDIR:-/tmp}/metastore-schemathesis-4.32.5
if [[ ! -x $tools/bin/schemathesis ]]; then
    python3 -m venv "$tools"
    retry "$tools/bin/pip" -q install schemathesis==4.32.5
fi

store_open
store_start metastore 1
# The tool leaves files in its directory.
cd "$store_directory"
timeout "$limit_seconds" "$tools/bin/schemathesis" --config-file "$here/openapi.toml" run \
    "http://$store_endpoints/q/openapi" --max-examples "${1:-20}" --request-timeout 30 --checks "$checks" \
    --warnings off --no-color --suppress-health-check all
