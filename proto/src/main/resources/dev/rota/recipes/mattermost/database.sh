# shellcheck shell=sh
# shellcheck disable=SC2119 # the options of database_check are optional
# The database that all nodes share:
#   sh database check|restorable postgres|mysql NAME PASSWORD-FILE RELEASE
#   sh database space|dump|restore postgres|mysql NAME PASSWORD-FILE DIRECTORY [HOP CLAIM-SQL]
#   sh database keep|forget postgres|mysql NAME PASSWORD-FILE [HOP NODE]
command=$1 database=$3 secret=$4 label='the database'
if [ "$2" = mysql ]; then type=mysql; else type=postgresql; fi
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=tables.sh
. "$ROTA_TABLES_LIB"
# shellcheck source=../lib/restore.sh
. "$ROTA_RESTORE_LIB"

fail() { printf 'error: %s\n' "$*"; exit 1; }

# dump FILE. Only an extension's owner may restore the comments on it.
dump() { if [ "$type" = mysql ]; then database_dump "$1" --databases; else database_dump "$1" --no-comments; fi; }

case $command-$type in
  check-mysql)
    case $5. in
      [0-9].* | 10.*) database_check ;;
      *) fail "Mattermost $5 does not run with MySQL: move the database to PostgreSQL first" ;;
    esac
    ;;
  check-postgresql) database_check ;;
  restorable-*) database_require_restorable ;;
  space-*) database_require_space "$5" ;;
  dump-*) dump "$5/database.sql" ;;
  # The other nodes wait, so that none restores during the dump.
  keep-*)
    hop=$5 node=$6
    [ -z "${ROTA_REPLACED_DIR:-}" ] || restore_once database_keep database.sql dump
    ;;
  forget-*) remove_markers ;;
  # The nodes restore their own dumps one after the other, and the last one stays.
  restore-mysql) database_restore "$5/database.sql" "SELECT GET_LOCK('rota', 36000);" ;;
  restore-postgresql)
    claim=$(printf '%s\n' "\\set mark 'restored by $6'" && cat "$7") || exit 1
    database_restore "$5/database.sql" "$claim" "RESET search_path; COMMENT ON TABLE systems IS :'mark';"
    ;;
  *) fail "unknown command $command" ;;
esac
