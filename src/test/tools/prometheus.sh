# shellcheck shell=bash
# Sourced by the checks that need prometheus and promtool. Takes them from the PATH, or unpacks Debian's package once.
# shellcheck source=/dev/null
source "$(dirname "${BASH_SOURCE[0]}")/retry.sh"

programs=${METASTORE_TOOLS:-$HOME/.cache/metastore}/prometheus
PATH=$PATH:$programs/usr/bin
if ! command -v prometheus >/dev/null || ! command -v promtool >/dev/null; then
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    download() { (cd "$work" && apt-get -qq -o APT::Sandbox::User=root download prometheus); }
    download 2>/dev/null || { retry apt-get -qq update && retry download; }
    dpkg --extract "$work"/prometheus_*.deb "$work/files"
    mkdir -p "$(dirname "$programs")"
    # Another check may have been faster.
    mv -T "$work/files" "$programs" || [[ -d $programs ]]
fi
