# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# Prints the recipe's parameters for the running member.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

find_server
program=$(readlink "/proc/$server/exe")
program=${program% (deleted)}
discover_installation "$program"
bin=${program%/*}
case $layout in
  tree) bin=$ROTA_ROOT/current ;;
  other)
    layout=binary
    # The agent runs the etcdctl in this directory.
    [ -n "$ROTA_BIN" ] || [ -O "$bin" ] || [ "$(stat -c %u "$bin")" = 0 ] || fail "$bin does not belong to root; set the parameter bin to trust it"
    ;;
esac

find_configuration
if [ -n "$file" ] && grep -q '^[[:space:]]*{' "$file"; then
  [ -n "${ROTA_URL:+$ROTA_MEMBER}" ] || fail "$file is JSON, which this recipe does not read; set the parameters url and member"
fi
name=$(setting name)
url=$(setting advertise-client-urls)
url=${url:-http://localhost:2379}
printf '%s\n' "layout=$layout" "bin=$bin" "member=${name:-default}" "url=${url%%,*}"
authority=$(setting trusted-ca-file client-transport-security)
if [ -n "$authority" ]; then
  printf '%s\n' "cacert=$(absolute "$authority")" "cert=$(absolute "$(setting cert-file client-transport-security)")" \
    "key=$(absolute "$(setting key-file client-transport-security)")"
fi
