# shellcheck shell=sh
# Runs inventory.php or reconcile.php in Nextcloud:
#   sh storage inventory PHP ROOT DATA KIND DATABASE SECRET PLACES-SCRIPT SCRIPT
#   sh storage reconcile PHP ROOT DATA KIND DATABASE SECRET PLACES-SCRIPT SCRIPT RESTORED DUMP HOP NODE REPORTS
command=$1 php=$2 root=$3 data=$4 database=$6 secret=$7 places=$8 script=$9
case $5 in pgsql) type=postgresql ;; sqlite) type=sqlite ;; *) type=mysql ;; esac
shift 9
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=../lib/replace.sh
. "$ROTA_REPLACE_LIB"
# shellcheck source=../lib/restore.sh
. "$ROTA_RESTORE_LIB"
# shellcheck source=../lib/skip.sh
. "$ROTA_SKIP_LIB"

fail() { printf 'error: %s\n' "$*"; exit 1; }

if [ -n "${ROTA_COMPOSE_SERVICE:-}" ]; then
  covered=/ skipped=$(printf %s "$ROTA_SKIP" | tr ' ' '\n')
else
  covered=$(printf '%s\n' "$root/config" "$root/themes" "$root/apps" "$data")
  [ "$command" = inventory ] || skip_as_backup "$1"
  skipped=$replace_skipped
fi

# ask ARGUMENT: sets $said. In maintenance mode, Nextcloud loads no apps.
ask() {
  output=$(NC_maintenance=1 "$php" -r "$(sed 1d "$places" && sed 1d "$script")" -- "$root" "$covered" "$skipped" "$1" </dev/null 2>&1)
  said=$(printf '%s\n' "$output" | LC_ALL=C sed -n 's/^said: //p')
  printf '%s\n' "$said" | grep -aqx 'done'
}

reconcile() {
  backup_time=$(find "$dumps" -printf '%Ts\n' | sort -n | sed 1q)
  [ -n "$backup_time" ] || fail "the backup has no dump"
  ask "$backup_time"
  answered=$?
  # Users' file names stay on the node.
  if files=$(printf '%s\n' "$said" | grep -a '^file: '); then
    (umask 077 && mkdir -p "${report%/*}" && printf '%s\n' "$files" | cut -c 7- >>"$report") || exit 1
    echo "$report names the files and objects that differ from the backup"
  fi
  printf '%s\n' "$said" | grep -avx -e 'file: .*' -e 'done' -e '' | while IFS= read -r line; do
    case $line in 'note: '*) restore_note "${line#note: }" ;; *) printf '%s\n' "$line" ;; esac
  done
  [ "$answered" != 0 ] || return 0
  printf '%s\n' "$said" | grep -aq '^error: ' || fail "Nextcloud cannot compare its files with the restored database: $(printf '%s\n' "$output" | grep -av '^#' | tail -n 3)"
  exit 1
}

tables() {
  table_prefix=$(sh "$ROTA_PREFIX" "$ROTA_CONFIG") || exit 1
  # Under Compose, the host's sqlite3 would leave files that the container's user cannot write.
  if [ "$type" != sqlite ] || [ -z "${ROTA_COMPOSE_SERVICE:-}" ]; then database_inventory; fi
}

if [ "$command" = inventory ]; then
  # The plan measures the backup.
  [ -n "${ROTA_COMPOSE_SERVICE:-}" ] || write_skip_list "$root/config" "$root/themes" "$root/apps" "$data"
  tables
  if ask "${ROTA_COMPOSE_SERVICE:-}"; then
    printf '%s\n' "$said" | grep -a '^data=' || :
  else
    echo "data=uncovered|storage|Nextcloud cannot tell where it keeps its files; check that occ runs"
  fi
else
  dumps=$1/$(basename "$2") hop=$3-files node=$4 report=$5/$3
  if [ "$type" = sqlite ]; then reconcile; else restore_once reconcile; fi
fi
