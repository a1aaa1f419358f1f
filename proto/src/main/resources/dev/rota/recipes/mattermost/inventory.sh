# shellcheck shell=sh
# Prints where Mattermost's data is: sh inventory postgres|mysql NAME PASSWORD-FILE DATA
# Under Compose, the plan lists the mounts, and container.sh requires one for the usual places.
# shellcheck source=common.sh
. "$ROTA_COMMON"
database=$2 secret=$3 data=$4
if [ "$1" = mysql ]; then type=mysql; else type=postgresql; fi
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=tables.sh
. "$ROTA_TABLES_LIB"
# shellcheck source=../lib/skip.sh
. "$ROTA_SKIP_LIB"

place() { printf 'data=%s|%s|%s\n' "$1" "$(printf %s "$2" | tr '|\n' __)" "$3"; }
is_within() { case $1/ in "${2%/}"/*) ;; *) return 1 ;; esac; }
on_host() { (cd "/proc/${pid:-0}/cwd" 2>/dev/null || cd "$root" && readlink -m -- "$1"); }

# The server deletes and overwrites stored files: for data retention, emojis, profile images and plugins.
stays='a rollback does not return those that were deleted or replaced'

uploads_on_host() {
  directory=$(on_host "$1")
  if is_within "$directory" "$(readlink -m "$data")"; then
    report_directory "$directory" "$directory" 'uploaded files'
  else
    place uncovered "$directory" "uploaded files outside the parameter data; $stays"
  fi
}

uploads_in_container() {
  case $1 in /*) directory=$1 ;; *) directory=/mattermost/$1 ;; esac
  directory=$(realpath -ms -- "$directory")
  for skipped in $ROTA_SKIP; do
    if is_within "$directory" "$skipped"; then place uncovered "$directory" "uploaded files in the parameter skip; $stays" && return; fi
  done
}

file_store() {
  driver=$(setting FileSettings DriverName)
  case $driver in
    '' | local)
      directory=$(setting FileSettings Directory)
      if in_compose; then uploads_in_container "${directory:-data}"; else uploads_on_host "${directory:-data}"; fi
      ;;
    amazons3) place uncovered "bucket $(setting FileSettings AmazonS3Bucket)" "uploaded files; $stays" ;;
    *) place uncovered "file store $driver" "uploaded files; $stays" ;;
  esac
}

configuration_store() {
  case $store in
    *://*)
      query='SELECT Id FROM Configurations WHERE Active;'
      if active=$(echo "$query" | server_sql "${store%%://*}" "$store") && [ "$active" = "$(echo "$query" | database_sql 2>/dev/null)" ]; then
        place restored configuration 'in the database'
      else
        place uncovered configuration 'in another database'
      fi
      ;;
    *)
      ! in_compose || return 0
      if is_within "$(readlink -m "$store")" "$(readlink -m "$root/config")"; then
        report_directory "$root/config" configuration "in $root/config"
      else
        place uncovered configuration "outside $root/config"
      fi
      ;;
  esac
}

plugins() {
  ! in_compose || return 0
  directory=$(setting PluginSettings Directory)
  directory=$(on_host "${directory:-plugins}")
  if [ "$directory" = "$(readlink -m "$root/plugins")" ]; then
    report_directory "$directory" "$directory" plugins
  else
    place left "$directory" 'plugins, which each start installs from the file store'
  fi
}

search_index() {
  for engine in Elasticsearch Bleve; do
    if setting "${engine}Settings" EnableIndexing | grep -qixE 'true|t|1'; then
      place uncovered "$engine index" 'rebuild it in the System Console after a rollback'
    fi
  done
}

# The plan measures the backup.
in_compose || write_skip_list "$root/config" "$root/plugins" "$data"
database_inventory
(
  inspect_server
  configuration=$(read_configuration) || exit 1
  configuration_store
  file_store
  plugins
  search_index
) || place uncovered configuration 'cannot be read, so the file store is unknown'
