# shellcheck shell=sh
# Compares Rota's database connection with the server's, and checks what a start and a restore need. Changes nothing.
#   sh preflight postgres|mysql NAME PASSWORD-FILE URL VERSION PREVIOUS
# shellcheck source=common.sh
. "$ROTA_COMMON"
database=$2 secret=$3 url=$4 version=$5 previous=$6 label='the database'
if [ "$1" = mysql ]; then type=mysql table=Systems; else type=postgresql table=systems; fi
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=tables.sh
. "$ROTA_TABLES_LIB"

own_sql() { server_sql "$driver" "$source"; }

# The first row is for messages. All rows together distinguish a database from its copies and replicas, whatever address leads to it.
postgresql_identity() {
  echo "SELECT current_database() || ' (port ' || current_setting('port') || ')';
    SELECT extract(epoch FROM pg_postmaster_start_time()), to_regclass('systems')::oid;"
}

mysql_identity() {
  echo "SELECT concat(database(), ' (', @@hostname, ':', @@port, ')');
    SHOW GLOBAL VARIABLES WHERE Variable_name IN ('server_uuid', 'server_id', 'datadir');"
}

first_line() { printf '%s\n' "$1" | head -n 1; }

check_identity() {
  [ "$driver" = "${type%ql}" ] || [ "$driver" = "$type" ] || fail "the server uses $driver, but Rota would dump $type; set the parameter database to $driver"
  dumped=$("${type}_identity" | database_sql) || fail "cannot query the database; correct the parameters database_name and database_password"
  used=$("${type}_identity" | own_sql) || fail "cannot connect with the server's data source; correct it, or set the parameter check_database to no"
  [ "$dumped" = "$used" ] ||
    fail "Rota would back up $(first_line "$dumped"), but the server uses another database or schema: $(first_line "$used"); correct the parameter database_name"
  stored=$(echo "SELECT Value FROM $table WHERE Name = 'DiagnosticId';" | database_sql) || fail "$(first_line "$dumped") is not a Mattermost database"
  # The configuration may have been edited since the server started.
  command -v curl >/dev/null || return 0
  answer=$(if in_compose; then set -- compose curl; else set -- curl; fi && "$@" -sSf --insecure --max-time 30 "$url/api/v4/config/client?format=old") || fail "cannot query $url"
  running=$(printf '%s\n' "$answer" | sed -n 's/.*"DiagnosticId": *"\([^"]*\)".*/\1/p')
  [ "${running:-$stored}" = "$stored" ] ||
    fail "the server at $url runs on another database than its configuration names; correct the configuration or the parameter url"
}

check_version() {
  database_require_version Mattermost "$version" MySQL:9.5=8.0 MySQL:6.0=5.7.12 PostgreSQL:11.0=14 PostgreSQL:10.6=13 PostgreSQL:8.0=11 \
    PostgreSQL:5.32=10
}

# postgresql_obstacle CONNECTION start|restore: prints the first reason why it would fail.
postgresql_obstacle() {
  list_objects || return
  "$1" <<EOF
SELECT problem FROM (
  SELECT 1, 'the database is read-only; connect to the primary' WHERE current_setting('transaction_read_only')::boolean
  UNION ALL SELECT 2, format('%1\$I lacks CREATE on the schema %2\$s; run GRANT CREATE ON SCHEMA %2\$s TO %1\$I', current_user, relnamespace::regnamespace)
    FROM pg_class WHERE oid = 'systems'::regclass AND NOT has_schema_privilege(relnamespace, 'CREATE')
  UNION ALL SELECT 3, format('%1\$I does not own %2\$s; run ALTER %3\$s %2\$s OWNER TO %1\$I', current_user, name, kind)
    FROM ($(postgresql_own_objects)) o WHERE NOT pg_has_role(owner, 'USAGE') AND ('$2' = 'restore' OR (kind = 'TABLE' AND '$version' <> '$previous'))
) p (rank, problem) ORDER BY rank, problem LIMIT 1;
EOF
}

# MySQL checks privileges before it looks for the table. Unlike parsing SHOW GRANTS, this covers roles and wildcards.
mysql_obstacle() {
  if [ "$2" = restore ]; then last='LOCK TABLES rota_absent WRITE'; else last='CREATE INDEX i ON rota_absent (c)'; fi
  for statement in 'CREATE TABLE rota_probe LIKE rota_absent' 'ALTER TABLE rota_absent ADD c int' 'DROP TABLE rota_absent' \
    'INSERT INTO rota_absent VALUES (1)' "$last"; do
    answer=$(echo "$statement;" | "$1" 2>&1)
    case $answer in
      *'ERROR 1146'* | *'ERROR 1051'*) ;;
      *) echo "${statement%% rota_*} is refused (${answer##*ERROR }); grant all privileges on the database" && return ;;
    esac
  done
}

# require_privileges CONNECTION start|restore CONSEQUENCE
require_privileges() {
  obstacle=$("${type}_obstacle" "$1" "$2") || fail "cannot query the privileges on the database"
  [ -z "$obstacle" ] || fail "$3: $obstacle"
}

inspect_server
driver=$(setting SqlSettings DriverName) && source=$(setting SqlSettings DataSource) || exit 1
: "${driver:=$type}"
check_identity
require_privileges own_sql start "the server could not migrate its database"
# A restart installs and restores nothing.
[ "$version" != "$previous" ] || exit 0
check_version
require_privileges database_sql restore "Rota could not restore the database"
database_require_space "$root.rota/dump"
