# shellcheck shell=sh disable=SC2154 # the caller sets the variables below
# The census of an SQL database. The caller defines fail and database_sql (see database.sh), and sets:
#   type      postgresql, mysql or sqlite
#   schemas   MySQL's databases, separated by spaces; optional
#   part      names the database, if the census has several; optional
#
# Rows are counted up to a limit, because a server's estimates are missing or wrong after a restore, a crash or a rewritten table.
census_limit=10000

census_tables() {
  case $type in
    postgresql)
      echo "SELECT relname FROM pg_class WHERE relkind IN ('r', 'p') AND NOT relispartition
        AND relnamespace IN (SELECT oid FROM pg_namespace WHERE nspname = ANY (current_schemas(false)));"
      ;;
    mysql)
      if [ -z "${schemas:-}" ]; then
        set -- table_name 'database()'
      else
        set -- "concat(table_schema, '.', table_name)" "$(printf %s "$schemas" | sed "s/'/''/g; s/[^ ][^ ]*/'&'/g; s/'  *'/', '/g")"
      fi
      echo "SELECT $1 FROM information_schema.tables WHERE table_schema IN ($2) AND table_type = 'BASE TABLE';"
      ;;
    sqlite) echo "SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT GLOB 'sqlite_*';" ;;
  esac | database_sql
}

# database_census 'ITEM=TABLE [WHERE CONDITION]'...: counts the tables, and the rows of those items whose table exists.
database_census() {
  tables=$(census_tables) || fail "cannot list the tables of the database"
  [ -n "$tables" ] || fail "the database has no tables"
  # They are not named, because a reload of a plugin may drop one within a release.
  echo "tables${part:+ $part}=$(printf '%s\n' "$tables" | grep -cvE '(^|\.)rota_restore$')"
  if [ "$type" = mysql ]; then quote='`'; else quote='"'; fi
  counts=$(printf '%s\n' "$@" '' "$tables" | awk -v q="$quote" -v limit="$census_limit" '
    !NF { listed = 1; next }
    !listed {
      at = index($0, "="); split(substr($0, at + 1), words, " "); table = tolower(words[1])
      item[table] = substr($0, 1, at - 1); condition[table] = substr($0, at + 1 + length(words[1]))
      next
    }
    {
      table = $0; sub(/.*\./, "", table)
      schema = table == $0 ? "" : q substr($0, 1, length($0) - length(table) - 1) q "."
      if ((key = tolower(table)) in item)
        print "SELECT \047" item[key] "\047, count(*) FROM (SELECT 1 FROM " schema q table q condition[key] " LIMIT " limit ") counted;"
    }' | database_sql) || fail "cannot count the rows of the database"
  printf '%s\n' "$counts" | tr '|\t' '=='
}
