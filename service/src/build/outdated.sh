# Sourced by the launcher in the repository: builds the program when it is missing or older than its sources.
# shellcheck shell=sh disable=SC2154 # the launcher sets root and jar

# A build leaves the program alone when nothing in it changed. This file then tells the time.
built=$root/service/target/built
outdated() {
    [ -f "$jar" ] || return 0
    [ -f "$built" ] || built=$jar
    inputs=pom.xml
    for module in api client common undo cli store consensus recovery service; do
        inputs="$inputs $module/pom.xml $module/src/main"
    done
    # shellcheck disable=SC2086 # the inputs are words
    [ -n "$(cd "$root" && find $inputs -newer "$jar" -newer "$built" -type f | head -n 1)" ]
}

# Turns Maven's output into short progress messages. Fails if the build failed.
progress() {
    begun=$(date +%s) module='' files=0 failed=false
    while IFS= read -r line; do
        step=
        # Modules are built side by side, so each step names its own.
        case $line in *' @ metastore-'*) module=${line##*' @ metastore-'} module="MetaStore ${module%% *}" ;; esac
        case $line in
            *' --- protobuf:'*) step='generating code' ;;
            *' --- compiler:'*':compile '*) step=compiling ;;
            *' --- quarkus:'*':build '*) step=packaging ;;
            *'Downloaded from '*)
                files=$((files + 1))
                [ $((files % 100)) -ne 0 ] || step="$files files downloaded"
                ;;
            '[ERROR]'* | 'metastore: '*) printf '%s\n' "$line" >&2 ;;
            'build failed') failed=true ;;
        esac
        [ -z "$step" ] || say "$(printf '%4d s  %s: %s' $(($(date +%s) - begun)) "${module:-MetaStore}" "$step")"
    done
    ! $failed
}

# Members that are started together share one build: the first builds, the others wait. The link names the process
# that builds; it stays when that process is killed.
building=$root/service/target/building
await_turn() {
    mkdir -p "$root/service/target"
    until ln -s $$ "$building" 2>/dev/null; do
        if ! kill -0 "$(readlink "$building")" 2>/dev/null; then
            rm -f "$building"
        else
            sleep 0.5
        fi
    done
}

# The input is for the command that follows.
build() {
    say "building MetaStore; the first build downloads libraries and takes a few minutes"
    (cd "$root" && { ./mvnw -B -Dstyle.color=never -Dmaven.test.skip -DskipUnitTests -pl service -am package 2>&1 ||
        echo 'build failed'; } </dev/null) | progress &&
        touch "$root/service/target/built"
}

if outdated; then
    await_turn
    built=$root/service/target/built
    if outdated && ! build; then
        rm -f "$building"
        say "the build failed; see the messages above"
        exit 1
    fi
    rm -f "$building"
fi
