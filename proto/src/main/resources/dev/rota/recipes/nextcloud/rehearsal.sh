# shellcheck shell=sh
# shellcheck disable=SC2119 # the store of rehearsal_schema is optional
# Makes the copy for a rehearsal: sh rehearsal COMMAND SCRATCH KIND DATABASE SECRET [ARGUMENT]...
#   needs
#   backup PHP ROOT CONFIG-SCRIPT EXCLUDED...   copies the installation without the users' files
#   drill PHP ROOT CONFIG-SCRIPT BACKUP DUMP DATA EXCLUDED...   takes all but the release from a backup
#   restore PHP ROOT CONFIG-SCRIPT DUMP         in the sandbox
#   schema, census, recount CENSUS-SCRIPT
command=$1 scratch=$2 copy=$2/database database=$4 secret=$5 php=$6 root=$7 config=$8
case $3 in
  pgsql) type=postgresql port=5432 label='the database' ;;
  sqlite) type=sqlite port=0 ;;
  *) type=mysql port=3306 ;;
esac
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=../lib/rehearsal.sh
. "$ROTA_REHEARSAL_LIB"
# shellcheck source=../lib/mirror.sh
. "$ROTA_MIRROR_LIB"

fail() { printf 'error: %s\n' "$*" >&2; exit 1; }

read_settings() { settings=$("$php" "$config" "$root" settings) || fail "cannot read the configuration in $root/config"; }
setting() { printf '%s\n' "$settings" | sed -n "s/^$1=//p"; }

backup() {
  read_settings
  data=$(setting data)
  mirror "$root" "$data" "$root/data" "$@" || exit 1
  printf '%s\n' "$root/config" "$root/themes" "$root/apps" "$(setting apps)" | while IFS= read -r directory; do
    mirror "$directory" "$data" || exit 1
  done || exit 1
  mirror_data
}

mirror_data() {
  mirror_empty "$data" || exit 1
  # The markers of a data directory, keys, and what the login page needs.
  for entry in "$data"/.ocdata "$data"/.ncdata "$data"/.htaccess "$data"/files_encryption "$data"/files_external; do
    mirror_entry "$entry" || exit 1
  done
  for appdata in "$data"/appdata_*; do
    for part in css js theming identityproof; do mirror "$appdata/$part" || exit 1; done
  done
  if [ "$type" = sqlite ]; then mirror_empty "$(dirname "$(readlink -m "$database")")"; fi
}

drill() {
  read_settings
  data=$(setting data) backup=$1 saved_dump=$1/saved/${2##*/} saved_data=$3
  shift 3
  mirror "$root" "$data" "$root/data" "$root/config" "$root/themes" "$root/apps" "$@" || exit 1
  for part in config themes apps; do mirror_saved "$backup/saved/$part" "$root/$part" || exit 1; done
  setting apps | while IFS= read -r directory; do
    [ "$directory" = "$root/apps" ] || mirror "$directory" "$data" || exit 1
  done || exit 1
  # The parameter data names the configuration if the users' files are not backed up.
  if [ "$(readlink -m "$saved_data")" = "$(readlink -m "$root/config")" ]; then
    mirror_data
  else
    mirror_saved "$backup/saved/${saved_data##*/}" "$data" || exit 1
  fi
  if [ "$type" = sqlite ]; then mirror_empty "$(dirname "$(readlink -m "$database")")"; fi
  mv "$saved_dump/database.sql" "$backup/" || fail "the backup has no dump of the database"
}

# An unreachable directory server would fail every step that lists users. The app stays enabled, so its migrations run.
switch_off_ldap() {
  table=$(setting prefix)appconfig
  rows="WHERE appid = 'user_ldap' AND configkey LIKE '%ldap_configuration_active' AND configvalue = '1';"
  active=$(echo "SELECT configkey FROM $table $rows UPDATE $table SET configvalue = '0' $rows" | rehearsal_sql) ||
    fail "the backup is not that of a Nextcloud database; check the parameter database_name"
  [ -z "$active" ] || rehearsal_left_out ldap "LDAP and its users"
}

case $command in
  needs) rehearsal_check ;;
  backup) shift 8 && rehearsal_describe && backup "$@" ;;
  drill) shift 8 && rehearsal_describe && drill "$@" ;;
  recount) rehearsal_census "$6" "$3" ;;
  restore)
    read_settings
    rehearsal_start 127.0.0.1 "$port" && rehearsal_login "$(setting user)" "$(setting password)" && rehearsal_load "$9/database.sql" || exit 1
    switch_off_ldap
    "$php" "$config" "$root" isolate "$scratch/nextcloud.log" "$port" || fail "cannot rewrite the configuration of the copy"
    ;;
  schema) rehearsal_schema ;;
  census) rehearsal_counts '[a-z0-9]*_(users|groups|group_user|share|storages|calendars|calendarobjects|addressbooks|external_mounts)' ;;
  *) fail "unknown command $command" ;;
esac
