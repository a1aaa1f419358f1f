# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# Prints the recipe's parameters for the running node, and saves the variables that its command line tools need.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

variable() { words "$server" environ | sed -n "s/^$1=//p"; }

find_server
# The start script puts the release's own applications first.
plugins=$(variable ERL_LIBS | cut -d : -f 1)
[ -n "$plugins" ] || fail "RabbitMQ was not started by its script rabbitmq-server"
discover_installation "${plugins%/*}/sbin/rabbitmq-server"
case $layout in
  tree) : "${ROTA_SBIN:=$ROTA_ROOT/current/sbin}" ;;
  compose) ROTA_SBIN='' ;;
  package) : "${ROTA_SBIN:=/usr/lib/rabbitmq/bin}" ;;
  *)
    [ -d "$plugins" ] || fail "the running release was removed from ${plugins%/*}; restart RabbitMQ"
    : "${ROTA_SBIN:=${plugins%/*}/sbin}"
    ;;
esac

fresh=$(mktemp "$environment.XXXXXX")
trap 'rm -f "$fresh"' EXIT
words "$server" environ | grep -E '^(HOME|PATH|LD_LIBRARY_PATH|CONF_ENV_FILE|ERL_(EPMD_[A-Z]*|INETRC)|RABBITMQ_[A-Z_]*)=' >"$fresh"
cmp -s "$fresh" "$environment" || { sync "$fresh" && mv -f "$fresh" "$environment"; }
# The agent redacts the cookie.
ln -sfn "$(! in_compose || echo "/proc/$server/root")$(variable HOME)/.erlang.cookie" "$ROTA_STATE/cookie"

: "${ROTA_NODE:=$(variable RABBITMQ_NODENAME | grep @)}"
: "${ROTA_NODE:=$(ask '[node()]')}"
[ -n "$ROTA_NODE" ] || exit 1
# erl_call supports neither TLS between nodes nor a cookie outside the home directory.
ROTA_ERL_CALL=$(variable BINDIR)/erl_call
(answers) >/dev/null 2>&1 || { ROTA_ERL_CALL= && answers >/dev/null; }
printf '%s\n' "layout=$layout" "sbin=$ROTA_SBIN" "erlang_node=$ROTA_NODE" "erl_call=$ROTA_ERL_CALL"
