# shellcheck shell=sh
# What an empty host needs: sh setup list | prepare NODE-SCRIPT
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
# shellcheck source=../lib/setup.sh
. "$ROTA_SETUP_LIB"

list() {
  if [ "$(field storage "$(sh "$ROTA_DATABASE" facts)")" = mnesia ]; then rm -f "$ROTA_STATE/uses-sql"; else : >"$ROTA_STATE/uses-sql"; fi
  find "$ROTA_STATE" -maxdepth 1 -type f ! -name vm ! -name container -printf 'file=%p\n'
  ! in_compose || return 0
  echo "file=$ROTA_CONFIG"
  evaluate "$ROTA_BACKUP_ERL" Command=files File= | sed 's/^/file=/'
  [ -z "$ROTA_UNIT" ] || echo "unit=$ROTA_UNIT"
  case $ROTA_LAYOUT in
    package)
      setup_list_package "$ROTA_PACKAGE"
      # The drivers of databases are optional packages.
      printf 'needs=%s\n' /usr/lib/erlang/lib/p1_pgsql*/ebin/*.app /usr/lib/erlang/lib/p1_mysql*/ebin/*.app /usr/lib/erlang/lib/p1_sqlite3*/ebin/*.app
      ;;
    tree) printf '%s\n' "release=$ROTA_ROOT" "data=$ROTA_SPOOL" "directory=${ROTA_LOG%/*}" "needs=$(readlink -f "$(command -v erl)")" ;;
  esac
}

# A package starts an empty node, which must take no client.
prepare() {
  if in_compose; then
    # The other nodes accept only this cookie, which was in a volume.
    # shellcheck disable=SC2016 # expanded in the container
    tail -n 1 "$ROTA_STATE/cookies" | tr -d '\n' | as_user sh -c 'umask 377 && { [ -e "$HOME/.erlang.cookie" ] || cat >"$HOME/.erlang.cookie"; }'
  else
    sh "$1" stop
  fi
  # Mnesia's file of accounts has less than 6 KB while it is empty.
  if ! in_compose && [ -n "$(find "$ROTA_SPOOL/" -maxdepth 1 -name 'passwd.D*' -size +6k 2>/dev/null)" ]; then
    echo "survived=$ROTA_SPOOL has accounts"
  elif [ -e "$ROTA_STATE/uses-sql" ]; then
    echo "survived=its SQL database may be newer than the copy"
  fi
}

case $1 in
  list) list ;;
  prepare) prepare "$2" ;;
  *) fail "unknown command $1" ;;
esac
