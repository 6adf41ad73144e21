#!/usr/bin/env bash
# Stands in for "scp [-r] MACHINE:PATH TARGET", with a path below /var/lib/metastore-backup.
set -euo pipefail
remote=${*: -2:1}
exec cp "${@:1:$#-2}" "/run/disks/${remote%%:*}/backup/${remote#*:/var/lib/metastore-backup/}" "${@: -1}"
