# shellcheck shell=sh
# Creates or removes the test account $ROTA_ACCOUNT: sh account PROGRAM create|remove
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

evaluate "$1" "Command=$2" "Name=$ROTA_ACCOUNT" "Password=$ROTA_ACCOUNT_PASSWORD"
