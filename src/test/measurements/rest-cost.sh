#!/usr/bin/env bash
# Compares what plain HTTP costs a member with what gRPC costs it: processor time of the member for
# each request, for each put that watchers see, and the ratios of the two.
#
#   rest-cost.sh [--requests N] [--rounds N] [--watchers N] [--seconds S]
#
# 0 requests or 0 watchers leave that part out.
# Needs python3 and h2load (Debian package nghttp2-client). Run it on an idle machine.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
source "$here/../tools/store.sh"

command -v h2load >/dev/null || {
    echo "rest-cost.sh: h2load is needed; it is in the Debian package nghttp2-client" >&2
    exit 1
}
ulimit -n "$(ulimit -Hn)"
store_open
# All watchers connect at once, from one address.
store_start metastore 1 --max-waiting-connections-per-address 100000
python3 "$here/rest_cost.py" --url "http://$store_endpoints" --pid "${store_pids[0]}" "$@"
