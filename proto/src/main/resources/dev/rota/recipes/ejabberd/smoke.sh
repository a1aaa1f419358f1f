# shellcheck shell=sh
# The smoke tests: sh smoke data|login
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

server_code() { evaluate "$ROTA_AUTH_CODE_ERL"; }
use_account() { preamble=$ROTA_CLIENT_ERL parts=$ROTA_PARTNER_ERL evaluate "$ROTA_LOGIN_ERL" "Account=$ROTA_TEST_ACCOUNT" "Password=$ROTA_TEST_PASSWORD"; }

# ejabberd never locks an account that it stores itself, such as Rota's, but a directory may.
log_in() {
  case $ROTA_TEST_ACCOUNT in rota-test-*-????????@*) failures=$(use_account) && return || exit 1 ;; esac
  # shellcheck source=../lib/logins.sh
  . "$ROTA_LOGINS_LIB"
  refusals=$ROTA_WORK/refused-logins
  may_log_in "$ROTA_TEST_ACCOUNT" "$ROTA_TEST_PASSWORD" || fail "$spared"
  if failures=$(use_account 2>&1); then
    login_accepted
  else
    case $failures in *'the password of the test account '*' is refused'*) login_refused ;; esac
    printf '%s\n' "$failures" >&2
    exit 1
  fi
}

case $1 in
  data) failures=$(evaluate "$ROTA_SMOKE_ERL") ;;
  login) log_in ;;
  *) fail "unknown command $1" ;;
esac
printf '%s\n' "$failures"
[ -z "$failures" ]
