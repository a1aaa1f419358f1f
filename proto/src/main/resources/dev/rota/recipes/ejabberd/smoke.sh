# shellcheck shell=sh
# The smoke tests: sh smoke data|login
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

case $1 in
  data) failures=$(evaluate "$ROTA_SMOKE_ERL") ;;
  login) failures=$(evaluate "$ROTA_LOGIN_ERL" "Account=$ROTA_TEST_ACCOUNT" "Password=$ROTA_TEST_PASSWORD") ;;
  *) fail "unknown command $1" ;;
esac
printf '%s\n' "$failures"
[ -z "$failures" ]
