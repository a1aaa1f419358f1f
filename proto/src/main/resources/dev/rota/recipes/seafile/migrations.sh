# shellcheck shell=sh
# sh migrations TOP PACKAGE SCRIPTS RECORD CONF [FROM CLIENT OPTIONS DATABASES ACCEPTED]
# Runs the upgrade scripts that RECORD does not list yet, in order. Those in ACCEPTED run without their SQL, and so do all if
# SEAFILE_SKIP_DB_UPGRADE is set.
upgrade=$1/$2/upgrade to=${2##*server-} steps=$3 done=$1/rota/$4 conf=${5:?the parameter conf is empty}
package=$2 top=$1
# Under Compose, the scripts have been copied out of the image, so that their SQL can be corrected.
[ -z "${ROTA_COMPOSE_SERVICE:-}" ] || upgrade=$ROTA_RELEASES/$to/$package/upgrade done=$ROTA_COMPOSE_STATE/rota/$4
from=$6 client=$7 secret=$8 databases=$9 accepted=${10}
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=/dev/null # its subshells use the same names for variables
. "$ROTA_REPLACE_LIB"
# shellcheck source=settings.sh
. "$ROTA_SETTINGS_LIB"
# shellcheck source=schema.sh
. "$ROTA_SCHEMA_LIB"

# A table, column or index already exists or is already gone; an empty statement; an optional table; an index that MySQL keeps, because
# only MariaDB has DROP INDEX IF EXISTS.
harmless="sql: \((1050|1060|1061|1065|1091),|sql: \(1146,.*\.($optional_tables)'|sql: \(1064,.*near .IF EXISTS"

fail() { printf 'error: %s\n' "$*"; exit 1; }

# The scripts append to the configuration on every run, so a failed or killed one must leave it unchanged.
save_configuration() {
  discard_copy && mkdir -m 700 "$done.part" && drop_acl "$done.part" && with_entries "$conf" cp -a -t "$done.part" &&
    echo "$step" >"$done.step" && sync -f "$done.part" && mv "$done.part" "$done.conf"
}
restore_configuration() {
  with_entries "$conf" rm -rf && with_entries "$done.conf" cp -a -t "$conf/" && match_acls "$done.conf" "$conf" && sync -f "$conf" && discard_copy
}
# with_entries DIRECTORY COMMAND...: appends all its entries but the data that a rollback has replaced, which is locked.
with_entries() (directory=$1 && shift && find "$directory/" -mindepth 1 -maxdepth 1 ! -name '.rota-replaced-*' -exec "$@" {} +)
# Renames first, so that a partly deleted copy is never restored.
discard_copy() { rm -rf "${done:?}.part" && { [ ! -e "$done.conf" ] || mv "$done.conf" "$done.part"; } && rm -rf "${done:?}.part"; }

# The image's first start-up script links the data into /opt/seafile.
in_container() {
  # shellcheck disable=SC2016 # expanded in the container
  sh "$ROTA_COMPOSE" one-off --volume "$upgrade/sql:/opt/seafile/$package/upgrade/sql:ro" --env "SEAFILE_SKIP_DB_UPGRADE=$skip_sql" -- \
    bash -c '/etc/my_init.d/01_create_data_links.sh && cd "$0" && yes "" | "./$1"' "/opt/seafile/$package/upgrade" "$name" </dev/null
}

# The scripts wait for the return key, and report success even after a failed statement.
run_script() {
  if [ -n "${ROTA_COMPOSE_SERVICE:-}" ]; then
    in_container
  else
    yes '' | PATH=$top/python-venv/bin:$PATH SEAFILE_SKIP_DB_UPGRADE=$skip_sql "./$name"
  fi >"$done.out" 2>&1
  code=$?
  sed '/^Upgraded your seafile server successfully/d; /^-----*$/d' "$done.out" || return
  causes=$(grep -aE '\[ERROR\]|Failed to execute sql' "$done.out" | grep -aviE "$harmless" | sed "s/$(printf '\033')\[[0-9;]*m//g; s/^/error: $name: /")
  [ -n "$causes" ] || return $code
  printf '%s\n' "$causes"
  return 1
}

mkdir -p "${done%/*}" && touch "$done" && cd "$upgrade" || exit 1
if [ -d "$done.conf" ] && ! grep -qxF "$(cat "$done.step")" "$done"; then restore_configuration || exit 1; fi
restore_sql
if [ "${to%%.*}" -ge 12 ] && [ "${steps:-minor-upgrade.sh}" != minor-upgrade.sh ]; then export_database_variables; fi
for step in $steps; do
  if grep -qxF "$step" "$done"; then continue; fi
  for name in $(echo "$step" | tr '|' ' '); do
    if [ -f "$name" ]; then break; fi
  done
  skip_sql=${SEAFILE_SKIP_DB_UPGRADE:-}
  case " $accepted " in *" $step "*) skip_sql=1 ;; esac
  # Before 5.0 the scripts cannot skip their SQL.
  if [ -n "$skip_sql" ] && [ -f db_update_helper.py ] && ! grep -q SEAFILE_SKIP_DB_UPGRADE db_update_helper.py; then name=minor-upgrade.sh; fi
  echo "== $name"
  if [ -z "$skip_sql" ] && [ -n "$databases" ]; then correct_sql "$name"; fi
  save_configuration || exit 1
  run_script
  code=$?
  restore_sql
  if [ $code != 0 ]; then
    restore_configuration
    [ -n "$skip_sql" ] || [ "$step" = minor-upgrade.sh ] || echo "failed-migration: $step"
    exit $code
  fi
  echo "$step" >>"$done" && sync "$done" || exit 1
done
# Otherwise the container would run the scripts again when it starts, and go on after a failure.
[ -z "${ROTA_COMPOSE_SERVICE:-}" ] || { echo "$to" >"$top/seafile-data/current_version" && sync "$top/seafile-data/current_version"; } || exit 1
discard_copy && rm -f "$done.out" "$done.step"
