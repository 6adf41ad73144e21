#!/usr/bin/env bash
# Runs ShellCheck, gofmt, go vet and ESLint on the files that are newer than these checks. The compiler lints Java.
#
# Needs the history of the repository, Go and Node.js. Installs ShellCheck with apt if there is none and the user is root.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=/dev/null
source "$here/../tools/retry.sh"
cd "$here/../../.."

# The files of this commit are exempt, also after a move.
exempt=639ab56f
git cat-file -e "$exempt" 2>/dev/null || { echo "the linters need the history: git fetch --unshallow" >&2; exit 1; }
new_files() { git diff --name-only --diff-filter=A --find-renames -l0 "$exempt" | grep -E "$1" || true; }

if ! command -v shellcheck >/dev/null; then
    [[ $(id -u) == 0 ]] || { echo "the linters need shellcheck" >&2; exit 1; }
    retry apt-get -qq update
    retry apt-get -qq install -y shellcheck >/dev/null
fi
new_files '\.sh$' | xargs -r shellcheck --external-sources --source-path=SCRIPTDIR

new_files '\.go$' | xargs -r gofmt -d | (! grep .)
for directory in $(new_files '\.go$' | xargs -r dirname | sort -u); do
    (cd "$directory" && retry go mod download && go vet .)
done

[[ -d $here/node_modules ]] || (cd "$here" && retry npm ci --no-audit --no-fund --silent)
new_files '\.js$' | xargs -r "$here/node_modules/.bin/eslint" --config "$here/eslint.config.js"
