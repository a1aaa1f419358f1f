# shellcheck shell=sh
# shellcheck disable=SC2119 # the store of rehearsal_schema is optional
# Makes and queries the copy for a rehearsal: sh rehearsal COMMAND SCRATCH TOP CONF CLIENT OPTIONS DATABASES [ARGUMENT]...
#   needs VERSION
#   backup MIGRATIONS      copies the installation without its libraries; the package only for a maintenance release
#   restore DUMPS          in the sandbox; writes SCRATCH/client.cnf, an option file for the private server
#   cache VERSION          starts Redis, without which 13 and later do not run
#   previous VERSION PACKAGE WEB   returns to that release as a rollback does, and starts it
#   schema, rows
#   get URL PATH           requests a page from the copy as if it were at URL
command=$1 scratch=$2 top=$3 conf=$4 client=$5 secret=$6 databases=$7
shift 7
if [ -n "$databases" ]; then type=mysql; else type=sqlite; fi
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=../lib/rehearsal.sh
. "$ROTA_REHEARSAL_LIB"
# shellcheck source=../lib/mirror.sh
. "$ROTA_MIRROR_LIB"
# shellcheck source=settings.sh
. "$ROTA_SETTINGS_LIB"

fail() { printf 'error: %s\n' "$*" >&2; exit 1; }

# each_database COMMAND...
each_database() {
  for database in $databases; do
    copy=$scratch/database-$database
    "$@" || exit 1
  done
}

sqlite_files() { (cd "$1" && find . -name '*.db' | sed 's|^\./||'); }

# Every way in which a part of Seafile may name the server.
addresses() {
  for file in seafile.conf ccnet.conf seafevents.conf; do ini_value "$file" host && ini_value "$file" unix_socket; done
  seahub_database_value HOST
  printf '%s\n' "${SEAFILE_MYSQL_DB_HOST:-}"
}

# With the host localhost, MySQL's client library uses the server's socket.
default_socket() {
  socket=$(echo 'SELECT @@socket;' | database_sql) || exit 1
  if [ -S "$socket" ] && addresses | grep -qx localhost; then printf '%s\n' "$socket"; fi
}

backup() {
  each_database rehearsal_describe
  if [ "$type" = mysql ]; then
    export_database_variables
    { addresses && default_socket; } >"$scratch/addresses" || fail "cannot read the database settings in $conf"
    while IFS= read -r address; do rehearsal_address "$address"; done <"$scratch/addresses"
  fi
  mirror_empty "$top" || exit 1
  [ "$1" != minor-upgrade.sh ] || mirror "$top/seafile-server-latest" || exit 1
  for entry in conf ccnet python-venv seafile-license.txt seahub_settings.py; do mirror_entry "$top/$entry" || exit 1; done
  mirror "$conf" && mirror_entry "$top/seahub-data" "$top/seahub-data/thumbnail" || exit 1
  for entry in seafile-server-latest seafile-data logs pids pro-data; do mirror_entry "$top/$entry" "$top/$entry" || exit 1; done
  mirror_entry "$top/seafile-data/library-template"
}

restore_mysql() {
  rehearsal_start 127.0.0.1 "$port" && rehearsal_login rota_client '' || return
  # The literal in Python comes first: it is the least exact, and a later password of the same user replaces it.
  login "$(seahub_database_value USER)" "$(seahub_database_value PASSWORD)"
  login "$(ini_value seafevents.conf username)" "$(ini_value seafevents.conf password)"
  login "$(ini_value ccnet.conf user)" "$(ini_value ccnet.conf passwd)"
  [ -z "${SEAFILE_MYSQL_DB_PASSWORD+set}" ] || login "${SEAFILE_MYSQL_DB_USER:-seafile}" "$SEAFILE_MYSQL_DB_PASSWORD"
  login "$(ini_value seafile.conf user)" "$(ini_value seafile.conf password)"
  while IFS= read -r address; do rehearsal_listen "$address" || return; done <"$scratch/addresses"
  rehearsal_load "$1/$database.sql"
}

login() { [ -z "$1" ] || rehearsal_login "$1" "$2" || exit 1; }

# drop_sections FILE NAMES TEXT: NAMES is a regular expression in lower case.
drop_sections() {
  grep -qsiE "^\[($2)\]" "$conf/$1" || return 0
  awk -v names="^\\\\[($2)\\\\]" '/^\[/ { dropped = tolower($0) ~ names } !dropped' "$conf/$1" >"$conf/$1.rota" && mv "$conf/$1.rota" "$conf/$1" || exit 1
  rehearsal_left_out "${3%% *}" "$3"
}

# append FILE LINE...: sed replaces a link to production's file with a copy.
append() {
  file=$conf/$1
  shift
  [ ! -e "$file" ] || { sed -i '' "$file" && printf '%s\n' '' "$@" >>"$file"; } || exit 1
}

# Switches off what the sandbox cannot reach.
isolate() {
  drop_sections seafile.conf 'commit_object_backend|fs_object_backend|block_backend|storage' 'object storage'
  drop_sections seafile.conf 'cluster|memcached|redis' 'cluster mode and the cache server'
  drop_sections seafevents.conf 'index files|seasearch' 'search index and server'
  drop_sections seafevents.conf 'redis|events publish' 'event publishing'
  drop_sections ccnet.conf 'ldap.*' 'LDAP and its users'
  if grep -qsE '^ENABLE_LDAP *= *True' "$conf/seahub_settings.py"; then rehearsal_left_out LDAP 'LDAP and its users'; fi
  if grep -qs '^CACHES' "$conf/seahub_settings.py"; then
    rehearsal_left_out cache "Seahub's cache server"
    append seahub_settings.py "CACHES = {name: {'BACKEND': 'django.core.cache.backends.locmem.LocMemCache'} for name in CACHES}"
  fi
  append seahub_settings.py 'ENABLE_LDAP = False' 'ENABLE_STORAGE_CLASSES = False'
  if grep -qsE '^SEAF_SERVER_STORAGE_TYPE=.*(s3|multiple)' "$conf/.env"; then rehearsal_left_out object 'object storage'; fi
  append .env SEAF_SERVER_STORAGE_TYPE=disk CACHE_PROVIDER=redis REDIS_HOST=127.0.0.1 REDIS_PORT=6379 REDIS_PASSWORD=
  for file in "$conf"/gunicorn.conf*; do
    [ ! -e "$file" ] || sed -i 's/^bind *=.*/bind = "127.0.0.1:8000"/' "$file" || exit 1
  done
}

start_cache() {
  [ "${1%%.*}" -lt 13 ] || pgrep -x redis-server >/dev/null || redis-server --bind 127.0.0.1 --save '' --dir /tmp --daemonize yes
}

# list COMMAND...: for each database of the copy.
list() {
  each_database "$@"
  [ "$type" = mysql ] || while IFS= read -r file; do
    database=$top/$file "$@" </dev/null || exit 1
  done <"$scratch/sqlite-files"
}

case $command in
  needs)
    database=${databases%% *}
    rehearsal_check || exit 1
    [ "${1%%.*}" -lt 13 ] || command -v redis-server >/dev/null ||
      fail "a rehearsal of Seafile $1 needs the program redis-server on this node: install the package redis-server. Its service need not run"
    ;;
  backup) backup "$1" ;;
  restore)
    if [ "$type" = mysql ]; then
      export_database_variables
      port=$(ini_value seafile.conf port)
      : "${port:=${SEAFILE_MYSQL_DB_PORT:-3306}}"
      each_database restore_mysql "$1"
      printf '%s\n' '[client]' host=127.0.0.1 "port=$port" protocol=tcp user=rota_client password= >"$scratch/client.cnf" || exit 1
    else
      sqlite_files "$1/sqlite" | tee "$scratch/sqlite-files" | while IFS= read -r file; do
        database=$(readlink -m "$top/$file") rehearsal_load "$1/sqlite/$file" </dev/null || exit 1
      done || exit 1
    fi
    isolate
    ;;
  cache) start_cache "$1" ;;
  previous) start_cache "$1" && cd "$top/$2-$1/upgrade" && yes '' | ./minor-upgrade.sh && cd .. && ./seafile.sh start && "./$3" start ;;
  schema) list rehearsal_schema ;;
  rows) list rehearsal_rows django_session ;;
  get)
    host=${1#*://}
    curl -fsS --noproxy '*' --max-time 60 -H "Host: ${host%%/*}" -H "X-Forwarded-Proto: ${1%%:*}" \
      "http://127.0.0.1:8000${host#"${host%%/*}"}$2"
    ;;
  *) fail "unknown command $command" ;;
esac
