# shellcheck shell=sh disable=SC2154 # the caller sets the variables of database.sh
# Brings a product's packages, neighbouring services and database to an empty host. The caller defines fail.
# For a database, it sources database.sh first, and sets its variables.
#   setup_list_database           for `list`: prints the unit of a server on this host
#   setup_database [NAME]...      for `prepare`: starts that server, and creates the account and the databases (default: $database).
#                                 Prints survived=REASON instead if the data is still there

# The units that may stand in front of a web application, or serve as its cache.
# shellcheck disable=SC2034 # for the caller
neighbours='apache2.service httpd.service nginx.service redis-server.service redis.service memcached.service'

# setup_list_package NAME: the product's own package, in its installed release.
setup_list_package() {
  dpkg-query --show --showformat 'package=${Package}=${Version}\n' "$1" 2>/dev/null ||
    rpm --query --queryformat 'package=%{NAME}=%{VERSION}-%{RELEASE}\n' "$1"
}

# setup_list_unit UNIT: with its configuration and certificates, if it is a web server or a cache.
setup_list_unit() {
  echo "unit=$1"
  case $1 in
    apache2*)
      echo file=/etc/apache2
      sed -n 's/^LoadModule [^ ]* /needs=/p' /etc/apache2/mods-enabled/*.load
      ;;
    httpd* | nginx*) echo "file=/etc/${1%.service}" ;;
    redis*) echo file=/etc/redis ;;
  esac
  grep -RhsE '^[[:space:]]*(SSLCertificate[A-Za-z]*File|ssl_certificate(_key)?|ssl_dhparam|[Ii]nclude)[[:space:]]+"?/' \
    /etc/apache2/sites-enabled /etc/httpd/conf.d /etc/nginx/sites-enabled /etc/nginx/conf.d /etc/nginx/snippets | awk '{ gsub(/[";]/, ""); print "file=" $2 }'
}

# setup_list_units UNIT...: those that run.
setup_list_units() {
  for unit; do
    if systemctl is-active --quiet -- "$unit" 2>/dev/null; then setup_list_unit "$unit"; fi
  done
}

# setup_restart_units UNIT...: those that ran on the lost host, so that they read their restored files.
setup_restart_units() {
  for unit; do
    case " $ROTA_UNITS " in *" $unit "*) systemctl restart -- "$unit" || fail "$unit does not start; see its log" ;; esac
  done
}

# setup_move_aside PATH...: what a new package has created, or what the other nodes have in a newer state.
setup_move_aside() {
  for path; do
    [ ! -e "$path" ] || mv -T -- "$path" "$path.replaced-$(date +%s)" || fail "cannot move $path aside"
  done
}

is_local() { case $1 in '' | /* | localhost | 127.* | ::1 | "$(uname -n)") ;; *) return 1 ;; esac }

# connection_field NAME: from PostgreSQL's connection string, or MySQL's option file.
connection_field() {
  if [ "$type" = mysql ]; then
    { database_program my_print_defaults --defaults-extra-file="$secret" --show client 2>/dev/null ||
      database_program my_print_defaults --defaults-extra-file="$secret" client; } | sed -n "s/^--$1=//p" | tail -n 1
  else
    printf ' %s \n' "$database" | sed -nE "s/.* $1='([^']*)' .*/\\1/p; t; s/.* $1=([^ ]*) .*/\\1/p"
  fi
}

server_units() {
  if [ "$type" = mysql ]; then set -- mariadb.service mysql.service mysqld.service; else set -- postgresql.service; fi
  for unit; do
    if [ "$(systemctl show --value --property LoadState -- "$unit")" = loaded ]; then echo "$unit" && return; fi
  done
}

setup_list_database() {
  [ "$type" != sqlite ] || { echo "needs=$(command -v sqlite3)" && return; }
  [ -z "${ROTA_DATABASE_SERVICE:-}" ] || return 0
  if [ "$type" = mysql ]; then echo "needs=$(command -v mysql || command -v mariadb)"; else echo "needs=$(command -v psql)"; fi
  is_local "$(connection_field host)" || return 0
  server_units | sed 's/^/unit=/'
  # Debian's unit belongs to a package without the server.
  [ "$type" = mysql ] || printf 'needs=%s\n' /usr/lib/postgresql/*/bin/postgres
}

admin_sql() {
  if [ "$type" = mysql ]; then
    # shellcheck disable=SC2016 # an image has the password in its environment, and a host needs none
    database_program sh -c 'MYSQL_PWD=${MARIADB_ROOT_PASSWORD:-${MYSQL_ROOT_PASSWORD:-}} exec "$(command -v mariadb || echo mysql)" --user=root --batch --binary-mode --skip-column-names'
  else
    (cd / && runuser -u postgres -- psql -X -q -v ON_ERROR_STOP=1 "$@")
  fi
}

mysql_text() { printf "'%s'" "$(printf %s "$1" | sed "s/['\\\\]/\\\\&/g")"; }

create_in_mysql() {
  user=$(connection_field user) password=$(connection_field password)
  for name; do
    # shellcheck disable=SC2016 # SQL quotes a name with backticks
    name=$(printf %s "$name" | sed 's/`/``/g')
    echo "CREATE DATABASE IF NOT EXISTS \`$name\` CHARACTER SET utf8mb4;"
    for from in localhost 127.0.0.1 ${ROTA_DATABASE_SERVICE:+%}; do
      account="$(mysql_text "$user")@'$from'"
      printf '%s\n' "SET sql_mode = ''; CREATE USER IF NOT EXISTS $account IDENTIFIED BY $(mysql_text "$password"); GRANT ALL ON \`$name\`.* TO $account;"
    done
  done | admin_sql >/dev/null 2>&1 # its message could quote the password
}

create_in_postgresql() {
  ROTA_PASSWORD=$(sed -nE 's/^(([^:\\]|\\.)*:){4}//; T; s/\\(.)/\1/g; p; q' "$secret") && export ROTA_PASSWORD || return
  admin_sql -v "user=$(connection_field user)" -v "name=$(connection_field dbname)" >/dev/null 2>&1 <<'END'
\set password `printenv ROTA_PASSWORD`
SELECT format('CREATE ROLE %I LOGIN PASSWORD %L', :'user', :'password') WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = :'user') \gexec
SELECT format('CREATE DATABASE %I OWNER %I TEMPLATE template0 ENCODING UTF8', :'name', :'user') WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = :'name') \gexec
END
}

count_tables() {
  if [ "$type" = mysql ]; then where='table_schema = database()'; else where="table_schema NOT IN ('pg_catalog', 'information_schema')"; fi
  echo "SELECT count(*) FROM information_schema.tables WHERE $where;" | database_sql
}

# A new container first sets its server up without a network.
server_answers() {
  if [ "$type" = mysql ]; then echo 'SELECT @@skip_networking;' | admin_sql | grep -qx 0; else database_program pg_isready --host=127.0.0.1; fi >/dev/null 2>&1
}

setup_database() {
  [ "$type" != sqlite ] || return 0
  [ $# != 0 ] || set -- "$database"
  if [ -n "${ROTA_DATABASE_SERVICE:-}" ]; then
    attempts=180
    until count_tables >/dev/null 2>&1 && [ "$type" = mysql ] || server_answers; do
      [ $((attempts -= 1)) -gt 0 ] || fail "the Compose service $ROTA_DATABASE_SERVICE does not answer; see its log"
      sleep 1
    done
    # PostgreSQL's image creates the database from its variables.
    [ "$type" != mysql ] || count_tables >/dev/null 2>&1 || create_in_mysql "$@" || fail "cannot create $*; create it, and its account"
  elif is_local "$(connection_field host)"; then
    server_units | xargs -r systemctl start -- || fail "the database server does not start; see its log"
    count_tables >/dev/null 2>&1 || "create_in_$type" "$@" || fail "cannot create the database; create it and its account as $secret has them"
  fi
  tables=$(count_tables 2>&1) || fail "cannot use $(database_label): $(printf '%s\n' "$tables" | tail -n 1)"
  [ "$tables" = 0 ] || echo "survived=$(database_label) has $tables tables"
}
