# shellcheck shell=sh
# The recipe's section `configuration`: sh configuration validate|status FILE
# shellcheck source=common.sh
. "$ROTA_COMMON"

case $1 in
  # The host may have no JSON parser. This reduces each string to " and every other value to 0.
  validate)
    pid=$(server_pid) || exit 1
    json=$(as_server cat -- "$2") || fail "the server cannot read $2"
    rest=$(printf %s "$json" | LC_ALL=C sed -zE 's/"([^"\\\n]|\\["\\/bfnrtu])*"/"/g
      s/true|false|null|-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][-+]?[0-9]+)?/0/g; s/[[:space:]]//g
      :nested; s/\[(["0](,["0])*)?\]|\{(":["0](,":["0])*)?\}/0/g; t nested')
    [ "$rest" = 0 ] || fail "$2 is not valid JSON"
    ;;
  # The server saves what is in effect, in place and without a final newline. Editors add one, and sed or Ansible make a new file.
  status)
    if [ "$(tail -c 1 -- "$2")" = '}' ] && LC_ALL=C stat -L -c '%.3W %.3Y' -- "$2" | LC_ALL=C awk '{ exit $2 - $1 < 0.2 }'; then
      echo "active=$2"
    fi
    ;;
esac
