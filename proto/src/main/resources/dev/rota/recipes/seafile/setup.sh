# shellcheck shell=sh disable=SC2034 # the libraries read the variables
# What an empty host needs: sh setup list|prepare CLIENT OPTIONS DATABASES
command=$1 client=$2 secret=$3 databases=$4 database=${4%% *}
if [ -n "$databases" ]; then type=mysql; else type=sqlite; fi
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=../lib/setup.sh
. "$ROTA_SETUP_LIB"

fail() { printf 'error: %s\n' "$*" >&2; exit 1; }

# shellcheck disable=SC2086 # a list of names
case $command in
  list) echo "file=$secret" && setup_list_database ;;
  prepare) setup_database $databases ;;
  *) fail "unknown command $command" ;;
esac
