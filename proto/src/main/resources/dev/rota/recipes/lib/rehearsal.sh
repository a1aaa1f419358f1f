# shellcheck shell=sh disable=SC2154 # the caller sets the variables below
# A private PostgreSQL, MariaDB or MySQL server for a rehearsal, and the schema listing of those and SQLite.
#
# The caller defines fail, sources database.sh first, and sets its variables and:
#   copy    a directory for this database, directly in ${rehearsal.dir}; the same in every stage
#   owner   who runs the server if the caller is root; optional, default nobody
#
# Outside the sandbox, with the caller's connection to production:
#   rehearsal_check                  for `needs`: fails with the package to install if this node has no server program
#   rehearsal_describe               for `backup`: records production's version, encoding, locale, settings and roles in $copy
#   rehearsal_address HOST           for `backup`: makes HOST lead to the private server in the sandbox. HOST is a name, an address, the
#                                    path of a socket, or PostgreSQL's socket directory
# Inside the sandbox. These never use the caller's connection:
#   rehearsal_start HOST PORT        starts the server and creates the database. Databases with the same type and PORT share a server
#   rehearsal_listen HOST            adds a further socket; the server already listens on every address
#   rehearsal_login USER PASSWORD    gives a MySQL user all privileges on the database. PostgreSQL has production's roles, and trusts them
#   rehearsal_load DUMP              database_restore, in PostgreSQL as the role that made the dump
#   rehearsal_sql                    database_sql, as the same role
#   rehearsal_schema [STORE]         prints the listing for `schema`. STORE defaults to the type and the name of the database
#   rehearsal_rows [IGNORED]         prints the listing for `rows`, without the tables whose lower-case names match the regular expression
#   rehearsal_census SCRIPT KIND     for `recount`: runs the recipe's census script, whose arguments are KIND, the database and a secret
# Anywhere:
#   rehearsal_left_out NAME TEXT     adds a line to the report
#
# SQLite needs no server: the functions use $database, which must be in one of the section's mounts.

rehearsal_left_out() { printf 'fact: rehearsal.left_out.%s=%s\n' "$1" "$2"; }

# A socket's directory belongs to the database's user, so an empty one is mounted over it.
rehearsal_address() (
  socket=$(socket_path "$1" 0)
  case $type:$1 in
    sqlite:* | *: | *:localhost | *:127.* | *:::1) ;;
    *:/*)
      directory=$(readlink -m "${socket%/*}")
      case $directory in /tmp | /run) ;; *) echo "fact: rehearsal.mount.socket-$(short_name "$directory")=$directory" ;; esac
      ;;
    *) echo "fact: rehearsal.host.database-$(short_name "$1")=$1" ;;
  esac
)

rehearsal_check() (
  [ "$type" != sqlite ] || { command -v sqlite3 >/dev/null || fail "a rehearsal needs the program sqlite3: install the package sqlite3"; exit; }
  production_version
  "${type}_find_server"
)

rehearsal_describe() (
  [ "$type" != sqlite ] || exit 0
  production_version
  mkdir -p "$copy" && printf '%s\n' "$server_version" >"$copy/version" || exit 1
  "${type}_describe" || fail "cannot read the settings of $(database_label)"
)

rehearsal_start() (
  [ "$type" != sqlite ] || exit 0
  case $2 in '' | *[!0-9]*) fail "'$2' is not the port of a database server" ;; esac
  server_version=$(cat "$copy/version") && echo "$2" >"$copy/port" || exit 1
  use_copy
  "${type}_find_server"
  if [ ! -d "$sockets" ]; then
    mkdir -m 755 "$sockets" && mkdir -m 700 "$copy/server" || exit 1
    [ "$(id -u)" != 0 ] || { chmod 711 "$copy" && chown "${owner:-nobody}" "$sockets" "$copy/server"; } || exit 1
    as_server_owner test -w "$copy/server" ||
      fail "the user ${owner:-nobody}, who runs the private database server, cannot reach $copy: let all users search the directories above the agent's"
    "${type}_launch" >"$copy/server.log" 2>&1 </dev/null ||
      fail "the private server for $(database_label) does not start: $(tail -n 8 "$copy/server.log")"
  fi
  problem=$("${type}_create" 2>&1) || fail "cannot create the copy of $(database_label): $problem"
  own_version=$(server_version_query | database_sql) || exit 1
  [ "$(server_series "$own_version")" = "$(server_series "$server_version")" ] ||
    rehearsal_left_out "${type}_version" "Production's database server, $(server_series "$server_version"): the copy ran on $(server_series "$own_version")"
  [ ! -e "$copy/locale-differs" ] || rehearsal_left_out locale "The database's locale $(described collate), which this node lacks: the copy used C"
  rehearsal_listen "$1"
)

rehearsal_listen() (
  use_copy
  socket=$(socket_path "$1" "${copy_port:-}")
  [ -z "$socket" ] || { mkdir -p "$(readlink -m "${socket%/*}")" && ln -sfn "$copy_socket" "$socket"; } ||
    fail "cannot put the socket of $(database_label) at $socket in the sandbox"
)

rehearsal_login() (
  [ "$type" = mysql ] || exit 0
  use_copy
  # The client's message could quote the password.
  for from in % localhost; do
    account="$(mysql_literal "$1")@'$from'"
    printf '%s\n' "SET sql_mode = ''; CREATE USER IF NOT EXISTS $account; ALTER USER $account IDENTIFIED BY $(mysql_literal "$2");
      GRANT ALL ON * TO $account;"
  done | database_sql 2>/dev/null || fail "cannot create the user $1 in the copy of $(database_label)"
)

rehearsal_load() (
  use_copy
  # shellcheck disable=SC2034 # the copy gets all that the dump has
  table_prefix='' own_tables=''
  database_restore "$1"
  case $type in
    postgresql) echo 'SET client_min_messages = error; ANALYZE;' | database_sql ;;
    # Views and triggers run as the user who defined them.
    mysql)
      # shellcheck disable=SC2016 # the backticks are MySQL's quotes
      LC_ALL=C sed -nE 's#^(/\*!|CREATE ).*DEFINER=(`[^`]*`@`[^`]*`).*#CREATE USER IF NOT EXISTS \2; GRANT ALL ON * TO \2;#p' "$1" | database_sql
      ;;
  esac
)

rehearsal_sql() (use_copy && database_sql)

rehearsal_census() (
  use_copy
  # shellcheck disable=SC2034 # keeps the script from defining the connection again
  census=$1 ROTA_DATABASE_LIB=/dev/null
  set -- "$2" "$database" ''
  # shellcheck source=/dev/null
  . "$census"
)

rehearsal_schema() (
  use_copy
  rows=$("${type}_schema_query" | database_sql) || fail "cannot read the schema of $(database_label)"
  [ -n "$rows" ] || fail "the copy of $(database_label) has no tables"
  printf '%s\n' "$rows" | STORE=${1:-$type ${database##*/}} awk -F '[|\t]' -v OFS='\t' '{ $1 = $1 OFS ENVIRON["STORE"]; print }'
)

# Later listings have the columns of the first, so that an added column changes no row.
rehearsal_rows() (
  queries=/tmp/rota-rows-$(short_name "${copy:-}$database").sql
  if [ ! -f "$queries" ]; then
    columns=$(rehearsal_schema rows) || exit 1
    printf '%s\n' "$columns" | awk -F '\t' -v type="$type" -v ignored="^(${1:-})\$" -v q="'" '
      function quoted(name) { return type == "mysql" ? "`" name "`" : "\"" name "\"" }
      $1 == "column" && tolower($3) !~ ignored {
        value = type == "postgresql" ? quoted($4) : "hex(quote(" quoted($4) "))"
        if ($3 in row) row[$3] = row[$3] (type == "sqlite" ? " || char(44) || " : ", ") value; else row[$3] = value
      }
      END {
        for (table in row) {
          digest = type == "postgresql" ? "md5(ROW(" row[table] ")::text)" : type == "mysql" ? "md5(concat_ws(char(44), " row[table] "))" : row[table]
          from = quoted(table)
          if (type == "postgresql") sub(/\./, "\".\"", from)
          query = "SELECT " q table q ", " digest " FROM " from
          print (type == "postgresql" ? "COPY (" query ") TO STDOUT;" : query ";")
        }
      }' >"$queries" || exit 1
  fi
  rehearsal_sql <"$queries" >"$queries.out" || fail "cannot read the rows of $(database_label)"
  tr '|' '\t' <"$queries.out" && rm "$queries.out"
)

# rehearsal_counts TABLES: TABLE=ROWS for the tables whose lower-case names match that regular expression.
rehearsal_counts() (
  tables=$(rehearsal_schema counts) || exit 1
  queries=$(printf '%s\n' "$tables" | awk -F '\t' -v type="$type" -v wanted="^($1)\$" -v q="'" '$1 == "table" && tolower($3) ~ wanted {
    print "SELECT " q "rows of " $3 q ", count(*) FROM " (type == "mysql" ? "`" $3 "`" : "\"" $3 "\"") ";" }')
  [ -n "$queries" ] || exit 0
  counts=$(printf '%s\n' "$queries" | rehearsal_sql) || fail "cannot count the rows of $(database_label)"
  printf '%s\n' "$counts" | tr '|\t' '=='
)

# The rest is internal.

short_name() { printf %s "$1" | cksum | cut -d ' ' -f 1; }

server_version_query() { if [ "$type" = mysql ]; then echo 'SELECT version();'; else echo 'SHOW server_version;'; fi; }

production_version() { server_version=$(server_version_query | database_sql) || fail "cannot query the version of $(database_label)"; }

server_series() {
  case $type:$1 in
    postgresql:*) echo "PostgreSQL ${1%%[!0-9]*}" ;;
    *MariaDB*) echo "MariaDB $(echo "$1" | cut -d . -f 1,2)" ;;
    *) echo "MySQL $(echo "$1" | cut -d . -f 1,2)" ;;
  esac
}

described() { sed -n "s/^$1=//p" "$copy/settings"; }

# Redirects the functions of database.sh to the private server. Its socket is in the sandbox's /tmp, and so does not exist outside.
# shellcheck disable=SC2317 # called by database.sh
use_copy() {
  [ "$type" != sqlite ] || return 0
  copy_port=$(cat "$copy/port") || fail "the private server for $(database_label) has not been started"
  database=$(described database) copy_role=$(described role) sockets=/tmp/rota-$type-$copy_port
  for name in $(env | sed -nE 's/^((PG|MYSQL_)[A-Z_]*)=.*/\1/p'); do unset "$name"; done
  if [ "$type" = mysql ]; then
    copy_socket=$sockets/socket
    client=$(command -v "${client:-mysql}" || command -v mariadb)
    mysql_run() { program=$1 && shift && "$program" --no-defaults --socket="$copy_socket" --user=rota_rehearsal --max-allowed-packet=1G "$@"; }
  else
    copy_socket=$sockets/.s.PGSQL.$copy_port
    postgresql_run() { PGHOST=$sockets PGPORT=$copy_port PGUSER=$copy_role PGDATABASE=$database "$@"; }
  fi
}

as_server_owner() {
  if [ "$(id -u)" = 0 ]; then set -- setpriv --reuid "${owner:-nobody}" --regid "$(id -g "${owner:-nobody}")" --clear-groups -- "$@"; fi
  (cd / && exec "$@")
}

# socket_path HOST PORT: prints nothing unless HOST is a path.
socket_path() {
  case $type:$1 in
    postgresql:/*/.s.PGSQL.* | mysql:/*) printf '%s\n' "$1" ;;
    postgresql:/*) printf '%s\n' "$1/.s.PGSQL.$2" ;;
  esac
}

# A self-signed certificate serves clients that require encryption, but not those that verify the server.
make_certificate() {
  [ "$(described tls)" = on ] && command -v openssl >/dev/null &&
    as_server_owner openssl req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=localhost -keyout "$copy/server/key" -out "$copy/server/certificate"
}

# PostgreSQL

# Sets $programs. Prefers production's major version, then the newest.
postgresql_find_server() {
  major=${server_version%%[!0-9]*}
  on_path=$(command -v initdb) && on_path=$(dirname "$(readlink -f "$on_path")")
  for programs in "/usr/lib/postgresql/$major/bin" "/usr/pgsql-$major/bin" "$on_path" $(printf '%s\n' /usr/lib/postgresql/*/bin /usr/pgsql-*/bin | sort -rV); do
    [ -x "$programs/initdb" ] || continue
    # An older server may not understand the dump.
    [ "$("$programs/initdb" --version | sed 's/^[^0-9]*\([0-9]*\).*/\1/')" -lt "$major" ] || return 0
  done
  fail "a rehearsal needs the server programs of PostgreSQL $major on this node: install the package postgresql-$major (RPM: postgresql$major-server)." \
    "Its service need not run"
}

postgresql_describe() {
  database_sql >"$copy/settings" <<'END' &&
SELECT unnest(ARRAY['database=' || datname, 'role=' || current_user, 'encoding=' || pg_encoding_to_char(encoding), 'collate=' || datcollate,
  'ctype=' || datctype, 'tls=' || current_setting('ssl'), 'locks=' || current_setting('max_locks_per_transaction'),
  'provider=' || (to_jsonb(d) ->> 'datlocprovider'), 'locale=' || coalesce(to_jsonb(d) ->> 'datlocale', to_jsonb(d) ->> 'daticulocale')])
FROM pg_database d WHERE datname = current_database();
END
    database_sql >"$copy/setup.sql" <<'END'
SELECT format('SELECT %L WHERE to_regrole(%L) IS NULL \gexec', format('CREATE ROLE %I LOGIN %s %s %s', rolname, CASE WHEN rolsuper THEN 'SUPERUSER' END,
  CASE WHEN rolcreatedb THEN 'CREATEDB' END, CASE WHEN NOT rolinherit THEN 'NOINHERIT' END), quote_ident(rolname)) FROM pg_roles WHERE rolname !~ '^pg_';
SELECT format('GRANT %s TO %s;', roleid::regrole, member::regrole) FROM pg_auth_members WHERE member::regrole::text !~ '^pg_';
SELECT format('ALTER DATABASE %I OWNER TO %s;', datname, datdba::regrole) FROM pg_database WHERE datname = current_database();
SELECT format('GRANT CREATE ON DATABASE %I TO %I;', current_database(), rolname) FROM pg_roles
  WHERE rolname !~ '^pg_' AND has_database_privilege(oid, current_database(), 'CREATE');
SELECT format('CREATE SCHEMA IF NOT EXISTS %1$I; ALTER SCHEMA %1$I OWNER TO %2$s; REVOKE CREATE ON SCHEMA %1$I FROM PUBLIC;', nspname, nspowner::regrole)
  FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)';
SELECT format('GRANT %s ON SCHEMA %I TO %s;', privilege_type, nspname, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
  FROM pg_namespace, aclexplode(nspacl) WHERE nspname !~ '^(pg_|information_schema$)';
SELECT format('SELECT %L FROM pg_available_extensions WHERE name = %L \gexec',
  format('CREATE EXTENSION IF NOT EXISTS %I SCHEMA %s CASCADE', extname, extnamespace::regnamespace), extname) FROM pg_extension ORDER BY oid;
SELECT format('SELECT set_config(%L, %L, false); ALTER DATABASE %I SET %1$I FROM CURRENT;', name, setting, current_database()) FROM pg_settings
  WHERE name IN ('search_path', 'default_text_search_config', 'standard_conforming_strings');
END
}

postgresql_launch() {
  as_server_owner "$programs/initdb" --pgdata="$copy/server/data" --username=rota_rehearsal --auth=trust --no-sync --encoding=UTF8 --locale=C || return
  {
    echo "listen_addresses = '*'
      port = $copy_port
      unix_socket_directories = '$sockets'
      max_locks_per_transaction = $(described locks)
      dynamic_shared_memory_type = mmap
      fsync = off
      max_wal_size = 256MB
      logging_collector = off"
    if make_certificate >&2; then printf '%s\n' 'ssl = on' "ssl_key_file = '../key'" "ssl_cert_file = '../certificate'"; fi
  } | as_server_owner tee -a "$copy/server/data/postgresql.conf" >/dev/null || return
  echo 'host all all all trust' | as_server_owner tee -a "$copy/server/data/pg_hba.conf" >/dev/null &&
    as_server_owner "$programs/pg_ctl" start --pgdata="$copy/server/data" --wait --timeout=600
}

postgresql_create() (
  copy_role=rota_rehearsal
  case $(described provider) in
    i) provider="LOCALE_PROVIDER icu ICU_LOCALE :'locale'" ;;
    b) provider="LOCALE_PROVIDER builtin BUILTIN_LOCALE :'locale'" ;;
    *) provider= ;;
  esac
  # The database postgres exists from the start.
  printf '%s\n' "SELECT 'DROP DATABASE postgres' WHERE :'database' = 'postgres' \\gexec" \
    "CREATE DATABASE :\"database\" TEMPLATE template0 ENCODING :'encoding' LC_COLLATE :'collate' LC_CTYPE :'ctype' $provider;" >"$copy/create.sql"
  if ! postgresql_create_in "$(described collate)" "$(described ctype)"; then
    postgresql_create_in C C && touch "$copy/locale-differs" || exit 1
  fi
  database_sql <"$copy/setup.sql" >/dev/null
)

postgresql_create_in() {
  postgresql_run psql -X -w -q -v ON_ERROR_STOP=1 --dbname=template1 --file="$copy/create.sql" -v "database=$database" \
    -v "encoding=$(described encoding)" -v "locale=$(described locale)" -v "collate=$1" -v "ctype=$2"
}

postgresql_schema_query() {
  cat <<'END'
WITH t AS (
  SELECT c.oid, CASE WHEN pg_table_is_visible(c.oid) THEN relname::text ELSE nspname || '.' || relname END AS name
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE relkind IN ('r', 'p') AND NOT relispartition AND nspname !~ '^(pg_|information_schema$)' AND relname <> 'rota_restore')
SELECT 'table|' || name FROM t
UNION ALL SELECT concat_ws('|', 'column', name, attname, format_type(atttypid, atttypmod), CASE WHEN attnotnull THEN 'not-null' ELSE 'null' END,
    CASE WHEN atthasdef OR attidentity <> '' THEN 'default' ELSE 'no-default' END)
  FROM t JOIN pg_attribute ON attrelid = t.oid WHERE attnum > 0 AND NOT attisdropped
UNION ALL SELECT concat_ws('|', 'key', name, CASE WHEN indisprimary THEN 'primary' ELSE 'unique' END,
    (SELECT string_agg(coalesce(attname::text, '(expression)'), ',' ORDER BY place) FROM unnest(indkey::int2[]) WITH ORDINALITY k (number, place)
      LEFT JOIN pg_attribute ON attrelid = t.oid AND attnum = number WHERE place <= coalesce((to_jsonb(i) ->> 'indnkeyatts')::int, indnatts)))
  FROM t JOIN pg_index i ON indrelid = t.oid WHERE indisunique;
END
}

# MySQL and MariaDB

# Sets $daemon, and $installer for MariaDB. Each rejects collations and statements of the other.
mysql_find_server() {
  PATH=$PATH:/usr/sbin:/usr/libexec
  case $server_version in
    *MariaDB*)
      { daemon=$(command -v mariadbd || command -v mysqld) && installer=$(command -v mariadb-install-db || command -v mysql_install_db); } ||
        fail "a rehearsal needs the server programs of MariaDB on this node: install the package mariadb-server. Its service need not run"
      ;;
    *)
      installer=
      { daemon=$(command -v mysqld) && ! "$daemon" --version | grep -q MariaDB; } ||
        fail "a rehearsal needs the server program of MySQL on this node: install the package mysql-server. Its service need not run"
      ;;
  esac
}

mysql_literal() { printf "'%s'" "$(printf %s "$1" | sed "s/['\\\\]/\\\\&/g")"; }

# The options are those that decide whether a statement is accepted.
mysql_describe() {
  echo "SELECT concat('database=', database()); SELECT concat('charset=', @@character_set_database); SELECT concat('collate=', @@collation_database);
    SHOW SESSION STATUS LIKE 'Ssl_cipher';" | database_sql >"$copy/settings" && sed -i 's/^Ssl_cipher\t..*/tls=on/' "$copy/settings" &&
    options=$(echo "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('sql_mode', 'character_set_server', 'collation_server', 'lower_case_table_names',
      'default_storage_engine', 'explicit_defaults_for_timestamp', 'innodb_default_row_format', 'innodb_file_per_table', 'innodb_page_size',
      'innodb_strict_mode', 'innodb_read_only_compressed', 'sql_require_primary_key', 'transaction_isolation');" | database_sql) &&
    printf '%s\n' "$options" | sed 's/^/loose-/; s/\t\(.*\)/="\1"/' >"$copy/options"
}

mysql_launch() {
  {
    printf '%s\n' '[mysqld]' "datadir=\"$copy/server/data\"" "tmpdir=\"$copy/server\"" "socket=$copy_socket" "pid-file=$sockets/pid" "port=$copy_port" \
      skip-name-resolve skip-log-bin max-allowed-packet=1G innodb-flush-log-at-trx-commit=0 innodb-doublewrite=0 loose-innodb-log-file-size=32M \
      loose-mysqlx=OFF secure-file-priv=
    cat "$copy/options"
    if make_certificate >&2; then printf '%s\n' "ssl-key=\"$copy/server/key\"" "ssl-cert=\"$copy/server/certificate\""; fi
  } | as_server_owner tee "$copy/server/my.cnf" >/dev/null || return
  set -- --defaults-file="$copy/server/my.cnf"
  if [ -n "$installer" ]; then
    as_server_owner "$installer" "$@" --auth-root-authentication-method=normal --skip-test-db --skip-name-resolve
  else
    as_server_owner "$daemon" "$@" --initialize-insecure
  fi || return
  # An account of its own, because the product may log in as root. The installer's accounts would hide those of rehearsal_login.
  printf '%s\n' 'CREATE USER rota_rehearsal@localhost;' 'GRANT ALL ON *.* TO rota_rehearsal@localhost WITH GRANT OPTION;' \
    "DROP USER IF EXISTS root@'127.0.0.1', root@'::1';" | as_server_owner tee "$copy/server/init.sql" >/dev/null || return
  as_server_owner setsid "$daemon" "$@" --init-file="$copy/server/init.sql" &
  until echo 'SELECT 1;' | mysql_server_sql >/dev/null 2>&1; do
    [ -e "/proc/$!/cwd" ] || return 1
    sleep 0.1
  done
}

mysql_create() {
  echo "CREATE DATABASE \`$database\` CHARACTER SET $(described charset) COLLATE $(described collate);" | mysql_server_sql
}

mysql_schema_query() {
  cat <<'END'
SET group_concat_max_len = 65536;
SELECT 'table', table_name FROM information_schema.tables WHERE table_schema = database() AND table_type <> 'VIEW' AND table_name <> 'rota_restore';
SELECT 'column', table_name, column_name, replace(column_type, '|', '/'), if(is_nullable = 'YES', 'null', 'not-null'),
    if(column_default <> 'NULL' OR lower(extra) REGEXP 'auto_increment|generated', 'default', 'no-default')
  FROM information_schema.columns WHERE table_schema = database() AND table_name <> 'rota_restore'
    AND table_name NOT IN (SELECT table_name FROM information_schema.tables WHERE table_schema = database() AND table_type = 'VIEW');
SELECT 'key', table_name, if(index_name = 'PRIMARY', 'primary', 'unique'), group_concat(coalesce(column_name, '(expression)') ORDER BY seq_in_index)
  FROM information_schema.statistics WHERE table_schema = database() AND non_unique = 0 AND table_name <> 'rota_restore' GROUP BY table_name, index_name;
END
}

# SQLite. An INTEGER column that is the whole primary key is filled automatically.

sqlite_schema_query() {
  cat <<'END'
WITH t AS (SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite!_%' ESCAPE '!')
SELECT 'table|' || name FROM t
UNION ALL SELECT 'column|' || t.name || '|' || c.name || '|' || coalesce(nullif(lower(c.type), ''), 'any') || '|'
    || CASE WHEN c."notnull" THEN 'not-null' ELSE 'null' END || '|'
    || CASE WHEN upper(c.dflt_value) <> 'NULL' OR c.hidden > 1
      OR (c.pk AND lower(c.type) = 'integer' AND (SELECT max(pk) FROM pragma_table_info(t.name)) = 1) THEN 'default' ELSE 'no-default' END
  FROM t, pragma_table_xinfo(t.name) c
UNION ALL SELECT 'key|' || t.name || '|primary|' || (SELECT group_concat(name) FROM (SELECT name FROM pragma_table_info(t.name) WHERE pk ORDER BY pk))
  FROM t WHERE EXISTS (SELECT 1 FROM pragma_table_info(t.name) WHERE pk)
UNION ALL SELECT 'key|' || t.name || '|unique|' || (SELECT group_concat(coalesce(name, '(expression)')) FROM pragma_index_info(i.name))
  FROM t, pragma_index_list(t.name) i WHERE i."unique" AND i.origin <> 'pk';
END
}
