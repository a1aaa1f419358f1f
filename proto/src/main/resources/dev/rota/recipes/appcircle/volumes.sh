# shellcheck shell=sh
# Saves or restores the volumes with the operator's program: sh volumes take|restore PROGRAM DIRECTORY MANUAL-RESTORE-MARKER
# Prints where the data is: sh volumes inventory PROGRAM PROJECTS ''
verb=$1 program=$2 directory=$3 by_hand=$4

if [ "$verb" = inventory ]; then
  echo "data=restored|$directory|settings and secrets"
  if [ -n "$program" ]; then state=restored how='saved by'; else state=uncovered how='restore them yourself, or set'; fi
  echo "data=$state|volumes|databases, vault and object storage; $how the parameter snapshot"
elif [ "$verb" = take ]; then
  umask 077
  rm -rf "${directory:?}" && mkdir -p "$directory" || exit 1
  # Before the restore of a replaced host, there is nothing to save.
  if [ -n "${ROTA_RESTORE:-}" ] && volumes=$("${ROTA_ENGINE:-$(command -v docker || command -v podman)}" volume ls --quiet); then
    printf '%s\n' "$volumes" | grep -q "^${ROTA_PROJECT}_" || exit 0
  fi
  [ -z "$program" ] || exec "$program" take "$directory"
elif [ -n "$program" ]; then
  exec "$program" restore "$directory"
elif [ ! -e "$by_hand" ]; then
  echo "error: the volumes are not in this backup: restore your snapshot of them, run 'touch $by_hand', and retry"
  exit 1
fi
