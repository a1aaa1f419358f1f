# shellcheck shell=sh
# shellcheck disable=SC2119 # the options of database_check are optional
# sh backups dumpable DUMPER OPTIONS DATABASES
# sh backups dump DUMPER OPTIONS DATABASES TOP [DIRECTORY]    with DIRECTORY, nothing is written to TOP
# sh backups check|restore|forget CLIENT OPTIONS DATABASES RESTORED HOP NODE DIRECTORY...
# DATABASES is empty with SQLite. The first one holds the table rota_restore.
command=$1 secret=$3 databases=$4 database=${4%% *}
if [ -n "$databases" ]; then type=mysql; else type=sqlite; fi
case $command in
  dump*) dumper=$2 top=$5 elsewhere=${6:-} ;;
  *) client=$2 dumper=${ROTA_DUMPER:-} restored=$5 top=$5/../.. hop=$6 node=$7 && shift 7 ;;
esac
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=tables.sh
. "$ROTA_TABLES_LIB"
# shellcheck source=../lib/replace.sh
. "$ROTA_REPLACE_LIB"
# shellcheck source=../lib/restore.sh
. "$ROTA_RESTORE_LIB"
# shellcheck source=../lib/skip.sh
. "$ROTA_SKIP_LIB"

fail() { printf 'error: %s\n' "$*"; exit 1; }

dump() {
  umask 077
  dumps=${elsewhere:-$top/rota/dump}
  mkdir -p "$dumps" || exit 1
  for database in $databases; do database_dump "$dumps/$database.sql" || exit 1; done
  if [ "$type" = sqlite ]; then
    files=$(cd "$top" && for place in seahub.db ccnet/ seafile-data/seafile.db; do [ ! -e "$place" ] || find "$place" -name '*.db' || exit; done) ||
      fail "cannot list the SQLite databases in $top: check their permissions"
    [ -n "$files" ] || fail "$top has no SQLite database: name the MySQL databases in the parameter databases"
    printf '%s\n' "$files" | while read -r file; do
      database=$(readlink -m "$top/$file")
      # The snapshot is made beside the name that it is given.
      if [ -n "$elsewhere" ]; then ln -sfn "$database" "$dumps/source" && database=$dumps/source || exit 1; fi
      database_dump "$dumps/sqlite/$file" </dev/null || exit 1
    done || exit 1
  fi
  # The migration to 5.0 moves it to conf.
  [ ! -e "$top/seahub_settings.py" ] || cp --preserve=all "$top/seahub_settings.py" "$dumps/"
}

require_all_replaceable() { for directory; do require_replaceable "$directory"; done; }

restore_shared() {
  for database in $databases; do database_keep "$database.sql" database_dump || exit 1; done
  for database in $databases; do
    echo "== $database"
    database_restore "$dumps/$database.sql"
  done
  with_unskipped restore_directories "$@"
}

restore() {
  dumps=$restored/dump
  for name in $databases; do database=$name require_dump "$dumps/$name.sql"; done
  database=${databases%% *}
  if [ "$type" = sqlite ]; then
    files=$(cd "$dumps/sqlite" && find . -name '*.db') || fail "the backup has no readable SQLite databases: check the parameter databases"
    printf '%s\n' "$files" | while read -r file; do
      [ -z "$file" ] || database=$(readlink -m "$top/$file") database_keep "$file" database_dump </dev/null || exit 1
    done || exit 1
  fi
  keep_secret
  skip_as_backup "$restored" && note_skipped "$@" || exit 1
  [ ! -e "$dumps/seahub_settings.py" ] || replace_path "$dumps/seahub_settings.py" "$top/seahub_settings.py" || exit 1
  if [ "$type" = mysql ]; then restore_once restore_shared "$@"; else database=$top/seafile-data/seafile.db; fi
  with_unskipped restore_directories "$@"
  if [ "$type" = sqlite ]; then
    printf '%s\n' "$files" | while read -r file; do
      [ -n "$file" ] || continue
      database=$(readlink -m "$top/$file") database_restore "$dumps/sqlite/$file"
    done
  fi
}

case $command in
  dumpable) for database in $databases; do database_check; done ;;
  dump) dump ;;
  check) with_unskipped require_all_replaceable "$@" ;;
  restore) restore "$@" ;;
  forget) remove_markers "$@" ;;
  *) fail "unknown command $command" ;;
esac
