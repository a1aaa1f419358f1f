# shellcheck shell=sh disable=SC2034 # the libraries read the variables
# What an empty host needs: sh setup list|prepare CLIENT OPTIONS DATABASES TOP CONF LIBRARIES UNIT WEB-UNIT
command=$1 client=$2 secret=$3 databases=$4 database=${4%% *} top=$5 conf=$6 libraries=$7 server_unit=$8 web_unit=$9
if [ -n "$databases" ]; then type=mysql; else type=sqlite; fi
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=../lib/setup.sh
. "$ROTA_SETUP_LIB"

fail() { printf 'error: %s\n' "$*" >&2; exit 1; }

list_installation() {
  printf '%s\n' "release=$top" "file=$conf" "file=$top/ccnet" "data=$(readlink -m "$top/seahub-data")" "unit=$server_unit" "unit=$web_unit"
  # The parameter libraries names the configuration if they are not backed up.
  if [ "$libraries" = "$conf" ]; then echo "directory=$(readlink -m "$top/seafile-data")"; else echo "data=$(readlink -m "$libraries")"; fi
  installed=$(readlink -m "$top/seafile-server-latest")
  for directory in "$top"/logs "$top"/pids "$top"/pro-data "$top"/rota "$top"/.rota-* "$top"/seafile-*server-[0-9]*; do
    [ "$(readlink -m "$directory")" = "$installed" ] || echo "directory=$directory"
  done
  # Python's libraries come from packages, or from pip.
  python=$(readlink -f "$(PATH=$top/python-venv/bin:$PATH command -v python3)")
  printf 'needs=%s\n' "$python" "$(command -v curl)" "$(command -v pgrep)" /usr/lib/python3/dist-packages/*-info
  [ -d "$top/python-venv" ] || printf 'release=%s\n' /usr/local/lib/python3*/*-packages
  # shellcheck disable=SC2086 # a list of names
  setup_list_units $neighbours
}

# shellcheck disable=SC2086 # lists of names
case $command in
  list)
    echo "file=$secret"
    [ -n "${ROTA_COMPOSE_SERVICE:-}" ] || list_installation
    setup_list_database
    ;;
  prepare) setup_restart_units $neighbours && setup_database $databases ;;
  *) fail "unknown command $command" ;;
esac
