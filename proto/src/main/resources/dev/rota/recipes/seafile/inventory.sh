# shellcheck shell=sh disable=SC2034 # the libraries read some of the variables
# Prints where Seafile's data is: sh inventory CLIENT OPTIONS DATABASES TOP CONF LIBRARIES SEARCH-INDEX
# DATABASES is empty with SQLite. Under Compose, the plan lists the mounts.
client=$1 secret=$2 databases=$3 top=$4 conf=$5 libraries=$6 index=$7
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=tables.sh
. "$ROTA_TABLES_LIB"
# shellcheck source=settings.sh
. "$ROTA_SETTINGS_LIB"
# shellcheck source=../lib/skip.sh
. "$ROTA_SKIP_LIB"

fail() { printf 'error: %s\n' "$*" >&2; exit 1; }
in_compose() { [ -n "${ROTA_COMPOSE_SERVICE:-}" ]; }
place() { printf 'data=%s|%s|%s\n' "$1" "$(printf %s "$2" | tr '|\n' __)" "$3"; }
is_within() { case $1/ in "${2%/}"/*) ;; *) return 1 ;; esac; }

# Objects never change, so newer ones do no harm. But Seafile keeps no reliable record of its garbage collections.
collected='a rollback does not return what a garbage collection has removed since the backup'

list_databases() {
  if [ -z "$databases" ]; then
    type=sqlite
    for database in "$top/seahub.db" "$top"/ccnet/*/*.db "$top/seafile-data/seafile.db"; do
      # Seafile creates the tables of some files only when they are needed.
      [ ! -s "$database" ] || database_inventory
    done
    return
  fi
  type=mysql
  for database in $databases; do database_inventory; done
  events=$(ini_value seafevents.conf name)
  case " $databases " in *" $events "*) ;; *) [ -z "$events" ] || place uncovered "database $events" 'of seafevents; add it to the parameter databases' ;; esac
}

# local_store DIRECTORY: a backup has the mounts in a directory, but not what its links lead to.
local_store() {
  for kind in commits fs blocks; do
    if in_compose; then
      for skipped in $ROTA_SKIP; do
        if is_within "$1/storage/$kind" "$skipped"; then place uncovered "$skipped" "libraries in the parameter skip; $collected"; fi
      done
    elif is_within "$(readlink -m "$1/storage/$kind")" "$(readlink -m "$libraries")"; then
      report_directory "$libraries" "$libraries" libraries
    else
      store=$(readlink -m "$1/storage/$kind")
      place uncovered "${store%/"$kind"}" "libraries outside the parameter libraries; $collected"
    fi
  done
}

default_store() {
  if in_compose; then
    local_store /shared/seafile/seafile-data
  elif [ ! -e "$top/seafile-data" ] && [ -f "$top/ccnet/seafile.ini" ]; then
    local_store "$(cat "$top/ccnet/seafile.ini")" # before 7.1
  else
    local_store "$top/seafile-data"
  fi
}

object_store() { place uncovered "$1 storage" "libraries; $collected"; }

# backend NAME DIRECTORY
backend() {
  case $1:$2 in
    :* | fs: | filesystem:*) default_store ;;
    fs:*) local_store "$2" ;;
    *) object_store "$1" ;;
  esac
}

json_value() { printf '%s\n' "$2" | sed -n "s/.*\"$1\"[[:space:]]*:[[:space:]]*\"\\([^\"]*\\)\".*/\\1/p"; }

# Each backend is an object without objects in it.
storage_classes() {
  file=$(ini_value seafile.conf storage_classes_file storage)
  if in_compose; then classes=$(sh "$ROTA_COMPOSE" container -- cat "$file" </dev/null); else classes=$(cat "$file"); fi &&
    classes=$(printf %s "$classes" | tr -d '\r\n' | tr '{}' '[\n*]' | grep '"backend"') || return
  printf '%s\n' "$classes" | while read -r one; do backend "$(json_value backend "$one")" "$(json_value dir "$one")"; done
}

read_variables() { if in_compose; then sh "$ROTA_COMPOSE" environment; elif [ -e "$conf/.env" ]; then cat "$conf/.env"; fi; }

list_storage() {
  [ -r "$conf/seafile.conf" ] && variables=$(read_variables) || return
  # From 13.0 this variable may take the place of seafile.conf.
  case $(printf '%s\n' "$variables" | sed -nE "s/^(export +)?SEAF_SERVER_STORAGE_TYPE=[\"']?([a-z0-9]*).*/\\2/p" | tail -n 1) in
    s3) object_store s3 && return ;;
  esac
  if [ "$(ini_value seafile.conf enable_storage_classes storage)" = true ]; then
    storage_classes
  else
    for section in commit_object_backend fs_object_backend block_backend; do
      backend "$(ini_value seafile.conf name $section)" "$(ini_value seafile.conf dir $section)"
    done
  fi
}

# The Community edition has no search server, whatever seafevents.conf says.
search_index() {
  if in_compose; then printf '%s\n' "$variables"; else readlink "$top/seafile-server-latest"; fi | grep -q seafile-pro-server || return 0
  # Only the Elasticsearch that releases before 9.0 contain has its index in pro-data.
  if [ "$index" != "$conf" ] && [ -d "$top/seafile-server-latest/pro/elasticsearch" ] &&
    [ "$(ini_value seafevents.conf external_es_server 'index files')" != true ]; then
    report_directory "$index" "$index" 'search index'
  elif { ini_value seafevents.conf enabled 'index files' && ini_value seafevents.conf enabled seasearch; } | grep -qix true; then
    place uncovered 'search index' 'rebuild it after a rollback'
  fi
}

{
  list_databases
  if ! in_compose; then
    # The plan measures the backup.
    write_skip_list "$conf" "$top/seahub-data" "$index" "$libraries"
    report_directory "$conf" "$conf" 'configuration and keys'
    report_directory "$top/seahub-data" "$top/seahub-data" 'avatars and custom files'
  fi
  list_storage || place uncovered libraries 'the settings of their storage cannot be read'
  search_index
} | awk '!seen[$0]++'
