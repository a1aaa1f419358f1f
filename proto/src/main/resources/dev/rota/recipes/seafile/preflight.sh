# shellcheck shell=sh
# sh preflight UPGRADE-DIRECTORY SCRIPTS CONF FROM TO CLIENT OPTIONS DATABASES
# Fails if the upgrade scripts would miss their MySQL databases, or a table or column in them. Changes nothing.
upgrade=$1 scripts=$2 conf=$3 from=$4 to=$5 client=$6 secret=$7 databases=$8
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=settings.sh
. "$ROTA_SETTINGS_LIB"
# shellcheck source=schema.sh
. "$ROTA_SCHEMA_LIB"

fail() { printf 'error: %s\n' "$*"; exit 1; }
variables=$conf/.env
[ -z "${ROTA_COMPOSE_SERVICE:-}" ] || variables="the service's environment"

# Runs standard input with the login that the new release will use.
as_new_release() (
  if [ -z "${ROTA_COMPOSE_SERVICE:-}" ]; then
    MYSQL_PWD=$SEAFILE_MYSQL_DB_PASSWORD exec "$client" --no-defaults --protocol=tcp --host="$host" --port="$port" \
      --user="$user" --connect-timeout=10 --default-character-set=utf8mb4 --batch --skip-column-names
  fi
  # shellcheck disable=SC2030 # only for this login
  secret=$(mktemp) || exit 1
  trap 'rm -f "$secret"' EXIT
  # shellcheck disable=SC2119 # no options
  { option_file "$host" "$port" "$user" "$SEAFILE_MYSQL_DB_PASSWORD" && own_tls; } >"$secret" && mysql_server_sql
)

# Exporting the right name would only move the failure: the new release reads .env when it starts.
require_names() {
  lines=
  [ "$SEAFILE_MYSQL_DB_CCNET_DB_NAME" = "$ccnet_db" ] || lines="$lines SEAFILE_MYSQL_DB_CCNET_DB_NAME=$ccnet_db"
  [ "$SEAFILE_MYSQL_DB_SEAFILE_DB_NAME" = "$seafile_db" ] || lines="$lines SEAFILE_MYSQL_DB_SEAFILE_DB_NAME=$seafile_db"
  [ "$SEAFILE_MYSQL_DB_SEAHUB_DB_NAME" = "$seahub_db" ] || lines="$lines SEAFILE_MYSQL_DB_SEAHUB_DB_NAME=$seahub_db"
  [ -z "$lines" ] || fail "Seafile $to takes its database names from $variables, which does not name those in use: set$lines"
}

# shellcheck disable=SC2031 # as_new_release has its own file
require_login() {
  host=${SEAFILE_MYSQL_DB_HOST:-} port=${SEAFILE_MYSQL_DB_PORT-3306} user=${SEAFILE_MYSQL_DB_USER-seafile} missing=
  # Seafile's default is the name of a container.
  [ "$(ini_value seafile.conf host)" != db ] || host=${SEAFILE_MYSQL_DB_HOST-db}
  [ -n "$host" ] || missing="$missing SEAFILE_MYSQL_DB_HOST"
  case $port in '' | *[!0-9]*) missing="$missing SEAFILE_MYSQL_DB_PORT" ;; esac
  [ -n "$user" ] || missing="$missing SEAFILE_MYSQL_DB_USER"
  [ -n "${SEAFILE_MYSQL_DB_PASSWORD+set}" ] || missing="$missing SEAFILE_MYSQL_DB_PASSWORD"
  [ -z "$missing" ] || fail "the scripts of Seafile $to take the database login only from $variables: set$missing there, as in [database] of seafile.conf"
  seen=$(schema_query | as_new_release) ||
    fail "cannot log in as $user at $host:$port: correct SEAFILE_MYSQL_DB_HOST, _PORT, _USER and _PASSWORD in $variables, and put a password with special characters in single quotes"
  [ "$(printf '%s\n' "$seen" | sed 1d)" = "$(printf '%s\n' "$schema" | sed 1d)" ] ||
    fail "$user at $host:$port does not see the tables that Rota backs up with $secret: correct SEAFILE_MYSQL_DB_* in $variables, or that user's privileges"
}

[ "${to%%.*}" -ge 8 ] || exit 0
[ "${to%%.*}" -lt 12 ] || export_database_variables
find_databases
[ "${to%%.*}" -lt 12 ] || require_names
for name in "$ccnet_db" "$seafile_db" "$seahub_db"; do
  case " $databases " in
    *" $name "*) ;;
    *) fail "Seafile uses the database $name, which would not be backed up: add it to the parameter databases" ;;
  esac
done
read_schema
[ "${to%%.*}" -lt 13 ] || require_login
case $from in
  [0-6].* | 7.0 | 7.0.*) echo "the SQL of an upgrade from $from is not checked in advance" && exit ;;
esac
problems=$(follow_sql "$scripts") || fail "cannot read the SQL files in $upgrade/sql"
[ -z "$problems" ] || {
  printf '%s\n' "$problems" | sed 's/.*/error: &: create it as in the schema of the installed release, then retry/'
  exit 1
}
