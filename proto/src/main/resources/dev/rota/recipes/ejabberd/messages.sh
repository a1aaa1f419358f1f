# shellcheck shell=sh disable=SC2154 # database.sh sets the variables
# Keeps the old rows of the table "archive", which are most of a large database, out of a full stop's outage.
# They are dumped into $ROTA_MESSAGES_DIR while the nodes serve. A dump that finds them unchanged leaves them out, and has the other rows
# of that table in $dump.newer. Both files are SQL.
#
# Each database type implements TYPE_columns, _fingerprint, _messages, _without_messages and _restore_parts.

# Smaller tables are dumped in less time than the comparison takes.
least_messages=10000

old_messages() { printf %s "${ROTA_MESSAGES_DIR:?}/$id.sql"; }

# fingerprint TIMESTAMP: sets $columns, and $rows to a text that changes with any row from before that time. Empty for a table that is not split.
fingerprint() {
  "${type}_columns"
  columns=$rows
  [ -z "$columns" ] || query "SELECT count(*), $("${type}_fingerprint") FROM archive WHERE timestamp < $1 HAVING count(*) >= $least_messages;"
  rows=${rows:+$rows $columns}
}

save_old_messages() {
  is_supported && belongs_in_backup && [ "$type" != sqlite ] || return 0
  "${type}_connect"
  # A node whose clock is behind still stores rows with a recent time, in microseconds.
  before=$(($(date +%s) - 600))000000
  fingerprint "$before"
  [ -n "$rows" ] || return 0
  mkdir -p "$ROTA_MESSAGES_DIR"
  "${type}_messages" "$(old_messages)" "timestamp < $before" --no-create-info
  sync "$(old_messages)"
  printf '%s\n' "$before" "$rows" | store "$(old_messages).state"
}

# Sets $before if the saved rows are still those of the database, and otherwise deletes them.
compare_old_messages() {
  before=
  [ -n "${ROTA_MESSAGES_DIR:-}" ] && [ -f "$(old_messages).state" ] || return 0
  saved=$(cat "$(old_messages).state")
  fingerprint "$(echo "$saved" | head -n 1)"
  if [ "$rows" = "$(echo "$saved" | tail -n +2)" ]; then
    before=$(echo "$saved" | head -n 1)
  else
    echo "old messages in $label have changed, so all are dumped again"
    rm "$(old_messages).state" "$(old_messages)"
  fi
}

dump_without_old_messages() {
  "${type}_without_messages"
  "${type}_messages" "$dump.newer" "timestamp >= $before"
  sync "$dump.newer"
}

# PostgreSQL. pg_dump would also dump the partitions of a partitioned table.

postgresql_columns() {
  query "SELECT string_agg(quote_ident(column_name), ', ' ORDER BY ordinal_position) FROM information_schema.columns
    WHERE table_schema = current_schema() AND table_name = 'archive' AND is_generated = 'NEVER'
      AND NOT EXISTS (SELECT FROM pg_inherits WHERE inhparent = to_regclass('archive'))"
}

# A row's xmin is the transaction that wrote it.
postgresql_fingerprint() { echo 'sum(xmin::text::bigint)'; }

# postgresql_messages FILE CONDITION
postgresql_messages() {
  printf '%s\n' "SELECT format('COPY %I.archive', current_schema()); SELECT \$\$($columns) FROM stdin;\$\$;" \
    "COPY (SELECT $columns FROM archive WHERE $2) TO STDOUT;" "SELECT E'\\\\.';" | database_sql >"$1" || fail "cannot dump the messages in $label"
}

postgresql_without_messages() { postgresql_archive database_dump "$dump" --compress=0 --exclude-table-data=archive; }

# The rows are loaded before the indexes are built, which is much faster.
postgresql_restore_parts() (
  # shellcheck disable=SC2317 # called by postgresql_restore
  postgresql_script() {
    postgresql_statements "$1" --section=pre-data --section=data && cat "$(old_messages)" "$1.newer" &&
      postgresql_statements "$1" --section=post-data
  }
  database_restore "$dump"
)

# MySQL and MariaDB. The table is restored last, so no view or trigger may depend on it.

mysql_columns() {
  query "SELECT group_concat(concat('cast(\`', column_name, '\` AS binary)') ORDER BY ordinal_position) FROM information_schema.columns
    WHERE table_schema = DATABASE() AND table_name = 'archive'
      AND NOT EXISTS (SELECT 1 FROM information_schema.tables WHERE table_schema = DATABASE() AND NOT engine <=> 'InnoDB')
      AND NOT EXISTS (SELECT 1 FROM information_schema.triggers WHERE trigger_schema = DATABASE()) HAVING count(*) > 0;"
}

mysql_fingerprint() { echo "sum(crc32(concat_ws('|', $columns)))"; }

# mysql_messages FILE CONDITION [OPTION]
# shellcheck disable=SC2034 # read by mysql_export
mysql_messages() { (only_table=archive && mysql_portable database_dump "$1" --where="$2" ${3:+"$3"}); }

mysql_without_messages() { mysql_whole database_dump "$dump" --ignore-table="$database.archive"; }

mysql_restore_parts() {
  database_restore "$dump" "$1"
  cat "$dump.newer" "$(old_messages)" | database_sql || fail "the restore of $label is incomplete; remove the cause and retry"
}
