#!/usr/bin/env bash
# Stands in for "scp [-r] MACHINE:PATH... TARGET". Each machine has its own /var/lib/metastore-backup, and all share the rest.
set -euo pipefail
words=()
for word; do
    case $word in
        *:/var/lib/metastore-backup/*) words+=("/run/disks/${word%%:*}/backup/${word#*:/var/lib/metastore-backup/}") ;;
        *) words+=("${word#*:}") ;;
    esac
done
exec cp "${words[@]}"
