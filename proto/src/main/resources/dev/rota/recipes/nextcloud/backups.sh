# shellcheck shell=sh
# shellcheck disable=SC2119 # the options of database_check are optional
# sh backups dumpable|restorable|copies KIND DATABASE SECRET
# sh backups supported KIND DATABASE SECRET RELEASE
# sh backups space|dump KIND DATABASE SECRET DIRECTORY
# sh backups check|restore|forget KIND DATABASE SECRET RESTORED DUMP HOP NODE DIRECTORY...
command=$1 database=$3 secret=$4 restored=$5 dumps=$5/$(basename "$6") hop=$7 node=$8
case $2 in
  pgsql) type=postgresql label='the database' ;;
  sqlite) type=sqlite ;;
  *) type=mysql ;;
esac
# Under Compose, an SQLite file is saved with its volume.
if [ -n "${ROTA_COMPOSE_SERVICE:-}" ] && [ "$type" = sqlite ]; then
  [ "$command" != dump ] || mkdir -p "$5"
  exit
fi
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=../lib/replace.sh
. "$ROTA_REPLACE_LIB"
# shellcheck source=../lib/restore.sh
. "$ROTA_RESTORE_LIB"
# shellcheck source=../lib/skip.sh
. "$ROTA_SKIP_LIB"

fail() { printf 'error: %s\n' "$*"; exit 1; }

case $command in
  restore) table_prefix=$(sh "$ROTA_PREFIX" "$restored/config" "$ROTA_CONFIG") ;;
  *) table_prefix=$(sh "$ROTA_PREFIX" "$ROTA_CONFIG") ;;
esac || exit 1

restore_files() {
  # The last is the data directory. Any directory above the installation may be a web root.
  for directory; do replace_private=$(readlink -m "$directory"); done
  with_unskipped restore_directories "$@"
  # Apps in other directories. Their markers stay, because their paths are not known later.
  apps=${restored:?}/apps-of-others
  for tar in "$dumps"/apps-*.tar; do
    if [ ! -e "$tar" ] || is_left_out "$(cat "${tar%.tar}.path")"; then continue; fi
    rm -rf "${apps:?}" && mkdir "$apps" && drop_acl "$apps" && tar -C "$apps" --xattrs --xattrs-include='*' -xpf "$tar" || exit 1
    restore_directory "$(cat "${tar%.tar}.path")" "$apps"
  done
}

# A major release installs new apps, and Nextcloud refuses that while two of its tables have an index of the same name.
refuse_copies() {
  copies=$(database_sql <<'END' | paste -sd ' '
SELECT DISTINCT copy.table_name FROM information_schema.statistics original JOIN information_schema.statistics copy
  ON copy.table_schema = original.table_schema AND copy.index_name = original.index_name AND copy.table_name <> original.table_name
    AND LEFT(copy.table_name, LENGTH(original.table_name)) = original.table_name
  WHERE original.table_schema = DATABASE() AND original.index_name <> 'PRIMARY';
END
  )
  [ -z "$copies" ] || fail "the upgrade would fail on the index names of $copies, which another table has too; if it is a copy, move it to another database"
}

# dump FILE
dump() {
  case $type in
    postgresql) database_dump "$1" --no-owner --no-comments ;;
    mysql) database_dump "$1" ;;
    sqlite) database_dump "$1" .dump ;;
  esac
}

require_all_replaceable() { for directory; do require_replaceable "$directory"; done; }

restore_shared() { database_keep database.sql dump && database_restore "$dumps/database.sql" && restore_files "$@"; }

case $command-$type in
  dumpable-*) database_check ;;
  restorable-*) database_require_restorable ;;
  copies-*) refuse_copies ;;
  supported-sqlite) ;;
  supported-*) database_require_version Nextcloud "$5" PostgreSQL:33=14 MySQL:35=8.4 MariaDB:35=10.11 ;;
  space-*) database_require_space "$5" ;;
  dump-*) dump "$5/database.sql" ;;
  check-*) shift 8 && with_unskipped require_all_replaceable "$@" ;;
  forget-*) shift 8 && remove_markers "$@" ;;
  restore-*)
    shift 8
    require_dump "$dumps/database.sql"
    keep_secret
    skip_as_backup "$restored" && note_skipped "$@" || exit 1
    if [ "$type" = sqlite ]; then
      # The database is among the files.
      database_keep database.sql dump && restore_files "$@" && database_restore "$dumps/database.sql"
    else
      restore_once restore_shared "$@" && restore_files "$@"
    fi
    ;;
  *) fail "unknown command $command" ;;
esac
