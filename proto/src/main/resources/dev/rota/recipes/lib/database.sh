# shellcheck shell=sh disable=SC2154 # the caller sets the variables below
# Dump and restore of PostgreSQL, MySQL and SQLite, for all recipes. A restore recognises the dump's format from its content.
#
# The caller defines fail, and sets:
#   type            postgresql, mysql or sqlite
#   database        name, connection string or file
#   secret          PostgreSQL's password file or MySQL's option file
#   client, dumper  MySQL's programs; optional
#   only_table      the one table that MySQL dumps; optional
#   label, opt_out  how messages name the database, and advice after a failed dump; optional
# To connect in another way, it redefines the next five functions. With ROTA_DATABASE_SERVICE, the clients of that Compose service are used.

postgresql_run() { PGPASSFILE=$secret PGAPPNAME=rota database_program "$@" --dbname="$database"; }

mysql_run() {
  program=$1
  shift
  [ "$program" != "${dumper:-mysqldump}" ] || set -- --loose-set-gtid-purged=OFF "$@"
  if mariadb_default_tls_fails "$program"; then set -- --skip-ssl-verify-server-cert "$@"; fi
  database_program "$program" --defaults-extra-file="$secret" "$@"
}

sqlite_run() { sqlite3 -init /dev/null -batch -bail -cmd '.timeout 10000' "$@"; }

# Copies the database, which may be in use, to $database.rota-copy.
sqlite_snapshot() { sqlite_run "$database" ".backup \"$(printf %s "$database" | sed 's/["\\]/\\&/g').rota-copy\""; }

# Runs a command that touches an SQLite file.
as_owner() { "$@"; }

database_program() {
  if [ -z "${ROTA_DATABASE_SERVICE:-}" ]; then
    "$@"
    return
  fi
  # MariaDB's image has dropped the names of MySQL's programs.
  # shellcheck disable=SC2016 # expanded in the container
  ROTA_SECRET=$(cat "$secret") sh "$ROTA_COMPOSE" service "$ROTA_DATABASE_SERVICE" --env ROTA_SECRET --env PGAPPNAME=rota -- sh -c '
    PGPASSFILE=$(mktemp) && trap "rm -f $PGPASSFILE" EXIT && printf "%s\n" "$ROTA_SECRET" >"$PGPASSFILE" && export PGPASSFILE || exit 1
    case $1 in --defaults-extra-file=*) shift && set -- --defaults-extra-file="$PGPASSFILE" "$@" ;; esac
    "$(command -v "$0" || echo "$0" | sed "s/mysqldump/mariadb-dump/; s/mysql/mariadb/")" "$@"' "$@"
}

# From 11.4, MariaDB's programs refuse a server without TLS or with an unknown certificate. Without the verification they act like
# earlier ones, and encrypt if the server can. That is allowed only if no option file mentions TLS and the verified connection fails.
# A Compose service's programs match their server.
mariadb_default_tls_fails() (
  [ -z "${ROTA_DATABASE_SERVICE:-}" ] || exit 1
  exec </dev/null
  "$1" --version 2>/dev/null | grep -qE ' from (11\.([4-9]|[1-9][0-9])|1[2-9]|[2-9][0-9])\.[^ ]*MariaDB' || exit 1
  configured=$("$1" --defaults-extra-file="$secret" --print-defaults 2>/dev/null) || exit 1
  ! printf '%s\n' "$configured" | grep -qE '(^| )--((loose|skip|enable|disable)[-_])*(ssl|tls)' || exit 1
  case ${1##*/} in
    *dump*) "$1" --defaults-extra-file="$secret" --no-data --skip-lock-tables information_schema ENGINES ;;
    *) "$1" --defaults-extra-file="$secret" --connect-timeout=10 ;;
  esac 2>&1 >/dev/null | grep -qE '(ERROR|error:) 2026'
)

# Runs the statements on standard input, and prints the rows.
database_sql() {
  case $type in
    postgresql) postgresql_run psql -X -w -q -A -t -v ON_ERROR_STOP=1 -v VERBOSITY=verbose -v SHOW_CONTEXT=never ;;
    mysql) mysql_server_sql --database="$database" ;;
    sqlite) as_owner ls "$database" >/dev/null && sqlite_run "$database" ;; # sqlite3 would create a missing file
  esac
}

mysql_server_sql() {
  mysql_run "${client:-mysql}" --default-character-set=utf8mb4 --batch --skip-column-names --binary-mode --local-infile=0 \
    --skip-reconnect --connect-timeout=10 "$@"
}

# database_check [OPTION]...: fails unless the schema can be dumped. Options are for the dump program.
database_check() {
  case $type in
    postgresql) export_to /dev/null --schema-only "$@" ;;
    mysql) export_to /dev/null --no-data "$@" ;;
    sqlite) export_to /dev/null .schema ;;
  esac
}

# database_require_version PRODUCT RELEASE SERVER:RELEASE=MINIMUM...: fails if the server is too old for that release of the product.
database_require_version() {
  if [ "$type" = mysql ]; then query='SELECT version();' server=MySQL; else query='SHOW server_version;' server=PostgreSQL; fi
  found=$(echo "$query" | database_sql) || fail "cannot query the version of the database"
  case $found in *MariaDB*) server=MariaDB ;; esac
  found=${found%%[!0-9.]*} product=$1 release=$2
  shift 2
  for rule; do
    since=${rule#"$server":} minimum=${rule#*=}
    if [ "$since" != "$rule" ] && printf '%s\n' "${since%=*}" "$release.0.0" | sort -C -V && ! printf '%s\n' "$minimum" "$found.0.0" | sort -C -V; then
      fail "$product $release needs $server $minimum or newer, but the database runs $found; upgrade the database first"
    fi
  done
}

# database_require_space DIRECTORY: fails if a dump cannot be expected to fit there. The directory need not exist.
# Tables contain unused space, so only half their size is required: this catches a full disk, and guarantees nothing.
database_require_space() {
  case $type in
    postgresql) query="SELECT div(coalesce(sum(pg_table_size(relid)), 0), 2048) FROM pg_stat_user_tables;" ;;
    mysql) query="SELECT coalesce(sum(data_length), 0) DIV 2048 FROM information_schema.tables WHERE table_schema = database();" ;;
    sqlite) query="SELECT page_count * page_size / 2048 FROM pragma_page_count, pragma_page_size;" ;;
  esac
  needed_kb=$(echo "$query" | database_sql) || fail "cannot query the size of $(database_label)"
  until [ -d "$1" ]; do set -- "$(dirname "$1")"; done
  available_kb=$(df -Pk "$1" | awk 'NR == 2 { print $4 } END { exit NR < 2 }') || fail "cannot determine the free space in $1"
  [ "$available_kb" -ge "$needed_kb" ] ||
    fail "$1 has $available_kb KB free, but the dump of $(database_label) needs at least $needed_kb KB; free some space"
}

# database_dump FILE [OPTION]...: FILE appears only when it is complete. SQLite is copied, or written as SQL with the option .dump.
database_dump() (
  target=$1
  shift
  umask 077
  mkdir -p "$(dirname "$target")" || exit 1
  trap 'rm -f "$target.partial"' EXIT
  export_to "$target.partial" "$@"
  is_complete "$target.partial" || fail "the dump of $(database_label) is incomplete"
  mv "$target.partial" "$target"
)

# database_restore FILE [BEFORE [AFTER]]: replaces the database's content, so tables that a newer release added are dropped.
# BEFORE and AFTER are SQL for the same server session. The table rota_restore (see restore.sh) is kept.
database_restore() {
  require_dump "$1"
  "${type}_restore" "$1" "${2:-}" "${3:-}"
}

require_dump() {
  [ -s "$1" ] || fail "the backup has no dump of $(database_label)"
  # In dumps of Rota's first release, MySQL's option file could switch off all comments, the end marker among them.
  if [ "$type" != mysql ] || head -n 3 "$1" | grep -aq '^-- M'; then
    is_complete "$1" || fail "cannot restore $(database_label): $1 is incomplete"
  fi
}

database_label() { printf %s "${label:-the database $database}"; }

starts_with() { head -c "${#2}" "$1" | grep -aqxF "$2"; }

export_to() {
  problem=$(exec 2>&1 >"$1" && shift && "${type}_export" "$@") || fail "cannot dump $(database_label): $problem${opt_out:+. $opt_out}"
}

is_complete() {
  case $type in
    postgresql)
      if starts_with "$1" PGDMP; then
        pg_restore --file=/dev/null "$1"
      else
        tail -n 10 "$1" | grep -aq '^-- PostgreSQL database dump complete'
      fi
      ;;
    mysql) tail -n 1 "$1" | grep -aq '^-- Dump completed' ;;
    # sqlite3 dumps what it can read, which may be nothing, and exits with 0.
    sqlite) starts_with "$1" SQLite || { grep -aq '^CREATE TABLE' "$1" && [ "$(tail -n 1 "$1")" = 'COMMIT;' ]; } ;;
  esac
}

# PostgreSQL

postgresql_export() { postgresql_run pg_dump "$@" --no-password --exclude-table=rota_restore; }

# Lists what a restore drops, as (step, kind, name, owner). Members of extensions are not in the dump and stay.
postgresql_objects="
  SELECT step, kind, (pg_identify_object(catalog, id, 0)).identity AS name, owner FROM (
    SELECT pg_class.tableoid, oid, relnamespace, relowner, step, kind FROM pg_class JOIN (VALUES ('v', 1, 'VIEW'), ('m', 2, 'MATERIALIZED VIEW'),
      ('f', 3, 'FOREIGN TABLE'), ('r', 4, 'TABLE'), ('p', 4, 'TABLE'), ('S', 5, 'SEQUENCE'), ('c', 7, 'TYPE')) k (code, step, kind)
      ON code = relkind::text AND relname <> 'rota_restore'
    UNION ALL SELECT tableoid, oid, pronamespace, proowner, 6, 'ROUTINE' FROM pg_proc
    UNION ALL SELECT tableoid, oid, typnamespace, typowner, 7, 'TYPE' FROM pg_type WHERE typtype IN ('d', 'e', 'r')
  ) o (catalog, id, namespace, owner, step, kind)
  WHERE namespace IN (SELECT oid FROM pg_namespace WHERE nspname = ANY (current_schemas(false)))
    AND NOT EXISTS (SELECT FROM pg_depend WHERE deptype = 'e' AND objid IN (id, (SELECT reltype FROM pg_class WHERE oid = id)))"

# postgresql_statements FILE [OPTION]...: prints a dump as SQL. The options are for pg_restore.
# Schemas are not dropped, so they are not created again and keep their default privileges, which may be another role's.
postgresql_statements() {
  if starts_with "$1" PGDMP; then
    contents=$(pg_restore --list "$1") || return
    printf '%s\n' "$contents" | sed -E '/^[0-9; ]+(SCHEMA|(ACL|COMMENT) - SCHEMA|DEFAULT ACL) /d' |
      pg_restore --use-list=/dev/stdin --file=- "$@"
  else
    LC_ALL=C sed -E '/^COPY .* FROM stdin;$/,/^\\\.$/b
      /^ALTER DEFAULT PRIVILEGES FOR ROLE .*;$/d'"
      s/^CREATE SCHEMA ([^']*);\$/DO 'BEGIN IF to_regnamespace(''\\1'') IS NULL THEN & END IF; END';/" "$1"
  fi
}

# Prints what a restore loads. A caller whose dump has several files redefines it.
postgresql_script() { postgresql_statements "$1"; }

# One transaction, committed only if the whole dump was read. To skip the restore, BEFORE prints "restored" and quits.
postgresql_restore() {
  # A plain dump holds the whole database. An archive holds some schemas, and nothing outside them may be dropped.
  if starts_with "$1" PGDMP; then dependents=RESTRICT; else dependents=CASCADE; fi
  problem=$(
    exec 2>&1
    {
      printf '%s\n' 'BEGIN;' "$2" "SET LOCAL lock_timeout = '60s'; SET LOCAL client_min_messages = error;
        SELECT format('DROP %s IF EXISTS %s $dependents', kind, string_agg(name, ', ')) FROM ($postgresql_objects) o
        GROUP BY step, kind ORDER BY step \\gexec"
      postgresql_script "$1" && printf '%s\n' "$3" "COMMIT; RESET ALL; SELECT 'restored';"
      # Clients from version 17 on set a parameter that older servers reject.
    } | LC_ALL=C sed '/^COPY /,/^\\\.$/!{/^SET transaction_timeout = 0;$/d;}' | database_sql | grep -x restored >/dev/null
  ) || fail "cannot restore $(database_label): $problem"
}

# MySQL and MariaDB

mysql_export() {
  case " $* " in *" --lock-tables "*) ;; *) set -- --single-transaction "$@" ;; esac
  mysql_run "${dumper:-mysqldump}" --quick --default-character-set=utf8mb4 --comments --no-tablespaces --hex-blob \
    --ignore-table="$database.rota_restore" "$@" -- "$database" ${only_table:+"$only_table"}
}

# Not atomic, but it can be repeated. Only a privileged account may create a view or trigger for another, such as root.
mysql_restore() {
  mysql_load "$@" cat && return
  case $problem in
    *'ERROR 1227 '*)
      if mysql_load "$@" mysql_without_definers; then
        echo "warning: the views and triggers of other accounts in $(database_label) now belong to the product's account"
        return
      fi
      ;;
  esac
  fail "the restore of $(database_label) is incomplete; remove the cause and retry: $(printf '%s\n' "$problem" | grep -a '^ERROR' || printf %s "$problem")"
}

# shellcheck disable=SC2016 # the backticks are MySQL's quotes
mysql_without_definers() { LC_ALL=C sed -E '\#^(/\*!|CREATE )#s/DEFINER=`[^`]*`(@`[^`]*`)?//' "$1"; }

# mysql_load FILE BEFORE AFTER READER: sets problem if it fails.
mysql_load() {
  selected='' drops=''
  # A dump made with --add-drop-database needs no database, which an interrupted restore may have dropped.
  if ! head -n 50 "$1" | grep -aq '^CREATE DATABASE '; then
    selected=--database=$database
    drops=$(echo "SELECT concat('DROP ', if(table_type = 'VIEW', 'VIEW', 'TABLE'), ' \`', replace(table_name, '\`', '\`\`'), '\`;')
      FROM information_schema.tables WHERE table_schema = database() AND table_name <> 'rota_restore';" | database_sql) ||
      fail "cannot list the tables of $(database_label)"
  fi
  problem=$(
    exec 2>&1
    { printf '%s\n' "$2" 'SET foreign_key_checks = 0;' "$drops" && "$4" "$1" && printf '%s\n' "$3" "SELECT 'restored';"; } |
      mysql_server_sql ${selected:+"$selected"} | grep -x restored >/dev/null
  )
}

# SQLite

sqlite_export() (
  if [ $# -gt 0 ]; then
    echo "$1" | database_sql
    exit
  fi
  trap 'as_owner rm -f "$database.rota-copy"' EXIT
  as_owner rm -f "$database.rota-copy" && sqlite_snapshot >&2 && sqlite_verify_copy && as_owner cat "$database.rota-copy"
)

sqlite_verify_copy() {
  verdict=$(sqlite_run "$database.rota-copy" 'PRAGMA integrity_check') || return
  [ "$verdict" = ok ] || { printf '%s\n' "$verdict" >&2 && false; }
}

# The new file is built beside the database, so a failure leaves the database unchanged.
sqlite_restore() {
  (
    umask 077
    trap 'as_owner rm -f "$database.rota-copy"' EXIT
    as_owner rm -f "$database.rota-copy" "$database.rota-copy-journal" || exit
    if starts_with "$1" SQLite; then
      as_owner dd of="$database.rota-copy" bs=1M conv=fsync status=none <"$1" || exit
    else
      sqlite_run "$database.rota-copy" <"$1" || exit
    fi
    # It may have inherited an ACL from its directory.
    case $(as_owner ls -ld "$database.rota-copy") in ??????????+*) as_owner setfacl -b "$database.rota-copy" || exit ;; esac
    [ ! -e "$database" ] || as_owner cp --attributes-only --preserve=all --no-preserve=ownership,timestamps "$database" "$database.rota-copy" || exit
    as_owner rm -f "$database-journal" "$database-wal" "$database-shm" &&
      as_owner mv -f "$database.rota-copy" "$database" && as_owner sync "$(dirname "$database")"
  ) || fail "cannot restore $(database_label)"
}
