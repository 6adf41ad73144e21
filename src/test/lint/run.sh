#!/usr/bin/env bash
# Checks the files that are newer than these checks. Linters see all of them; type checkers see those that are not tests.
# Error Prone's errors apply to the older Java files, too.
#
# usage: run.sh [java|javascript|shell|python|go]...
#
#                linter                    type checker
#   java         Error Prone's warnings    NullAway
#   javascript   ESLint                    tsc --strict
#   shell        ShellCheck
#   python       ruff                      mypy --strict
#   go           gofmt, go vet
#
# Needs the history of the repository, Go, Node.js and Python; for Java, the classes and class paths that ./mvnw verify leaves.
# Installs the checkers when a file needs them; ShellCheck with apt, if there is none and the user is root.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=/dev/null
source "$here/../tools/retry.sh"
cd "$here/../../.."

# The files of this commit are exempt, also after a move.
exempt=639ab56f
tests='(^|/)src/(test|fixtures)/'
# These warnings of Error Prone are errors here.
java_errors=(PatternMatchingInstanceof StatementSwitchToExpressionSwitch ArrayRecordComponent UnusedVariable UnusedMethod
    MissingOverride FutureReturnValueIgnored DefaultCharset CatchAndPrintStackTrace EqualsGetClass OperatorPrecedence
    ReferenceEquality StringSplitter WaitNotInLoop ThreadJoinLoop)
# It would put each named template, also a whole configuration file, into the middle of the call that fills it in.
java_off=-Xep:InlineFormatString:OFF
python_checkers=(ruff==0.17.9 mypy==2.5.0)
cache=${XDG_CACHE_HOME:-$HOME/.cache}/metastore/lint

# Git recognises a move by similar content. Following it commit by commit also finds a file that was rewritten later.
list_new_files() {
    local moves=(--name-status --find-renames -l0 --diff-filter=R)
    {
        git ls-tree -r --name-only "$exempt" | sed 's/^/exempt\t/'
        git log --reverse --topo-order --format= "${moves[@]}" "$exempt..HEAD"
        git diff "${moves[@]}" HEAD
        git diff "${moves[@]}" "$exempt"
        git ls-files --deleted | sed 's/^/exempt\t/'
        git ls-files --cached --others --exclude-standard | sed 's/^/present\t/'
    } | awk -F '\t' '
        $1 == "exempt" { exempt[$2] }
        $1 ~ /^R/ && $2 in exempt { exempt[$3] }
        $1 == "present" && !($2 in exempt) { print $2 }'
}

# new_files PATTERN [EXCEPT]
new_files() { awk -v wanted="$1" -v except="${2:-^$}" '$0 ~ wanted && $0 !~ except' "$work/new"; }

# compile NAME OPTIONS: compiles the files that $work/NAME lists against the built classes of all modules. Any
# output is a failure; with -Werror, Error Prone would stop at the first file that has a warning.
compile() {
    [[ -s $work/$1 ]] || return 0
    local options
    mapfile -t options < <(sed 's/^/-J/' .mvn/jvm.config)
    javac "${options[@]}" -encoding UTF-8 -proc:none -implicit:none -Xmaxwarns 1000 -XDcompilePolicy=simple -XDignore.symbol.file \
        --should-stop=ifError=FLOW --should-stop=ifNoError=FLOW -XDaddTypeAnnotationsToSymbol=true -processorpath "$(<"$plugins")" \
        "-Xplugin:ErrorProne $(printf -- '-Xep:%s:ERROR ' "${java_errors[@]}")$java_off $2" -d "$work/$1.classes" "@$work/class-path" "@$work/$1" \
        2>&1 | sed '/^Note: /d' | (! grep '')
}

check_java() {
    # Microbenchmarks are compiled only in a profile of their own.
    new_files '[.]java$' "$tests|/src/jmh/" >"$work/source"
    new_files "$tests.*[.]java$" >"$work/tests"
    git ls-files | grep -E '(^|/)src/(main|test|fixtures)/java/.*[.]java$' | grep -vxFf "$work/new" |
        grep -vx 'store/src/test/.*/rocksdb/package-info.java' >"$work/older" # The sources have that package, too.

    plugins=$cache/plugins-$({ cat "$here/checkers.xml"; grep '<error-prone.version>' pom.xml; } | git hash-object --stdin)
    [[ -s $plugins && -f $(cut -d : -f 1 "$plugins") ]] ||
        retry ./mvnw -q -B -f "$here/checkers.xml" dependency:build-classpath "-Dmdep.outputFile=$plugins"

    local module classes=() libraries=()
    for module in $(git ls-files '*/pom.xml' | xargs dirname); do
        if [[ -f $module/target/test.cp ]]; then
            classes+=("$module/target/classes" "$module/target/test-classes")
            libraries+=("$module/target/test.cp")
        elif grep -q "^$module/" "$work/source" "$work/tests" "$work/older"; then
            echo "$module is not built: ./mvnw verify -DskipTests" >&2
            return 1
        fi
    done
    {
        printf -- '-cp "'
        printf '%s:' "${classes[@]}"
        awk -v RS='[:\n]' 'NF && !seen[$0]++ { printf "%s%s", colon, $0; colon = ":" }' "${libraries[@]}"
        echo '"'
    } >"$work/class-path"

    local status=0 no_types='-Xep:NullAway:OFF -XepOpt:NullAway:OnlyNullMarked=true'
    compile source '-XepOpt:NullAway:AnnotatedPackages=io.metastore' || status=1
    compile tests "-XepCompilingTestOnlyCode $no_types" || status=1
    compile older "-XepDisableAllWarnings $no_types" || status=1
    return "$status"
}

install_packages() (
    cd "$1"
    cmp -s package-lock.json node_modules/.tested-lock && return
    retry npm ci --no-audit --no-fund --silent
    cp package-lock.json node_modules/.tested-lock
)

check_javascript() {
    local status=0 console=src/test/console
    install_packages "$here"
    new_files '[.]m?js$' | xargs -r "$here/node_modules/.bin/eslint" --config "$here/eslint.config.js" || status=1

    new_files '[.]m?js$' "$tests" >"$work/typed"
    [[ -s $work/typed ]] || return "$status"
    install_packages "$console"
    printf '{"extends": "%s", "compilerOptions": {"strict": true}, "include": [], "files": [%s]}' \
        "$PWD/$console/tsconfig.json" "$(sed "s|.*|\"$PWD/&\"|" "$work/typed" | paste -sd ,)" >"$work/tsconfig.json"
    # It also reports on the exempt files that these import, and then ends with 1 or 2. Indented lines continue a report.
    "$console/node_modules/.bin/tsc" --project "$work/tsconfig.json" --pretty false >"$work/tsc" ||
        grep -q 'error TS' "$work/tsc" || status=1
    awk -F '(' 'NR == FNR { typed[$0]; next }
        /^[^ ]/ { shown = $1 in typed || $1 !~ /[.]m?js$/ }
        shown { print; found = 1 }
        END { exit found }' "$work/typed" "$work/tsc" || status=1
    return "$status"
}

check_shell() {
    if ! command -v shellcheck >/dev/null; then
        [[ $(id -u) == 0 ]] || { echo "the linters need shellcheck" >&2; return 1; }
        retry apt-get -qq update
        retry apt-get -qq -o DPkg::Lock::Timeout=300 install -y shellcheck >/dev/null
    fi
    scripts sh '(ba|da)?sh' | xargs -r shellcheck --external-sources --source-path=SCRIPTDIR
}

# scripts EXTENSION INTERPRETER: the new files that have the extension or name the interpreter in their first line.
scripts() {
    local file line first="^#!.*[/ ]$2( |$)"
    while read -r file; do
        line=
        [[ ! -f $file ]] || read -r -n 100 line <"$file" || true
        if [[ $file == *.$1 || $line =~ $first ]]; then echo "$file"; fi
    done <"$work/new"
}

check_python() {
    scripts py 'python3?' >"$work/scripts"
    [[ -s $work/scripts ]] || return 0
    local status=0 tools
    tools=$cache/python$(python3 -c 'import sys; print(*sys.version_info[:2], sep=".")')$(printf -- '-%s' "${python_checkers[@]//==/-}")
    if [[ ! -x $tools/bin/mypy || ! -x $tools/bin/ruff ]]; then
        python3 -m venv "$tools"
        retry "$tools/bin/pip" -q install "${python_checkers[@]}"
    fi
    # Without src, it would take the Java modules for Python's, and sort imports such as that of store.py apart.
    xargs "$tools/bin/ruff" check --quiet --isolated --no-cache --target-version py315 --config 'src = []' <"$work/scripts" || status=1
    awk -v tests="$tests" '$0 !~ tests' "$work/scripts" | xargs -r "$tools/bin/mypy" --strict --scripts-are-modules \
        --follow-imports=silent --no-error-summary --cache-dir "$tools/cache" || status=1
    return "$status"
}

check_go() {
    local status=0 directory
    new_files '[.]go$' >"$work/packages"
    xargs -r gofmt -d <"$work/packages" | (! grep .) || status=1
    for directory in $(xargs -r dirname <"$work/packages" | sort -u); do
        (cd "$directory" && retry go mod download)
        # It judges whole packages. Only its findings in exempt files are dropped, not its other errors.
        go -C "$directory" vet . 2>&1 | awk -F : -v directory="$directory" 'NR == FNR { new[$0]; next }
            { sub(/^[.]\//, "") }
            /^#/ || $1 ~ /^[^ ]+[.]go$/ && !(directory "/" $1 in new) { next }
            { print directory ": " $0 }' "$work/packages" - | tee "$work/vet" || true
        [[ ! -s $work/vet ]] || status=1
    done
    return "$status"
}

languages=("$@")
(($#)) || languages=(java javascript shell python go)
git cat-file -e "$exempt" 2>/dev/null || { echo "the linters need the history: git fetch --unshallow" >&2; exit 1; }
mkdir -p "$cache"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
list_new_files >"$work/new"

checks=()
for language in "${languages[@]}"; do
    case $language in
        java) check_java ;;
        javascript) check_javascript ;;
        shell) check_shell ;;
        python) check_python ;;
        go) check_go ;;
        *) echo "usage: run.sh [java|javascript|shell|python|go]..." && false ;;
    esac >"$work/$language.log" 2>&1 &
    checks+=($!)
done
failed=0
for i in "${!languages[@]}"; do
    verdict=passed
    wait "${checks[i]}" || verdict=FAILED failed=1
    cat "$work/${languages[i]}.log"
    echo "${languages[i]}: $verdict"
done
exit "$failed"
