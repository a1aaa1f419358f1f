# shellcheck shell=sh
# What an empty host needs: sh setup list|prepare KIND DATABASE SECRET PHP ROOT DATA WEB
command=$1 database=$3 secret=$4 php=$5 root=$6 data=$7 web=$8
case $2 in pgsql) type=postgresql label='the database' ;; sqlite) type=sqlite ;; *) type=mysql ;; esac
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=../lib/setup.sh
. "$ROTA_SETUP_LIB"

fail() { printf 'error: %s\n' "$*" >&2; exit 1; }

list() {
  printf '%s\n' "release=$root" "directory=$root/data" "file=$root/config" "file=$secret" "needs=$(command -v "$php")" \
    file=/etc/php file=/etc/php.ini file=/etc/php.d file=/etc/php-fpm.d "file=/var/spool/cron/crontabs/$(id -un)" "needs=$(command -v crontab)"
  # The parameter data names the configuration if the users' files are not backed up.
  [ "$data" = "$root/config" ] || echo "data=$data"
  printf 'needs=%s\n' "$("$php" -r 'echo ini_get("extension_dir");')"/*.so
  grep -lsF "$root/cron.php" /etc/cron.d/* | sed 's/^/file=/'
  grep -lsF "$root/cron.php" /etc/systemd/system/*.service | sed 's|.*/||; s/\.service$//' | while read -r job; do
    printf 'unit=%s\n' "$job.service" "$job.timer"
  done
  [ -z "$web" ] || setup_list_unit "${web%.service}.service"
  # shellcheck disable=SC2086 # a list of names
  setup_list_units $neighbours
  setup_list_database
}

prepare() {
  if [ -z "${ROTA_COMPOSE_SERVICE:-}" ]; then
    # The restore starts it, once the data is there.
    [ -z "$web" ] || systemctl stop -- "$web" || fail "cannot stop $web"
    for unit in $neighbours; do
      [ "$unit" = "${web%.service}.service" ] || setup_restart_units "$unit"
    done
  fi
  setup_database
}

case $command in
  list) [ -n "${ROTA_COMPOSE_SERVICE:-}" ] || list ;;
  prepare) prepare ;;
  *) fail "unknown command $command" ;;
esac
