# shellcheck shell=sh disable=SC2034 # the libraries read the variables
# What an empty host needs: sh setup list|prepare postgres|mysql NAME PASSWORD-FILE [DATA LOG]
command=$1 database=$3 secret=$4 data=${5:-} log=${6:-} label='the database'
if [ "$2" = mysql ]; then type=mysql; else type=postgresql; fi
# shellcheck source=common.sh
. "$ROTA_COMMON"
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=../lib/setup.sh
. "$ROTA_SETUP_LIB"

list_installation() {
  printf '%s\n' "unit=$unit" "file=$root/config" "directory=$root/plugins" "directory=$root/logs" "directory=${log%/*}"
  # The parameter data names the configuration if the uploads are not backed up.
  [ "$data" = "$root/config" ] || echo "data=$data"
  if [ -n "$ROTA_PACKAGE" ]; then setup_list_package "$ROTA_PACKAGE"; else echo "release=$root"; fi
}

case $command in
  list)
    echo "file=$secret"
    in_compose || list_installation
    setup_list_database
    ;;
  prepare)
    in_compose || systemctl stop -- "$unit" || fail "cannot stop $unit"
    setup_database
    ;;
  *) fail "unknown command $command" ;;
esac
