# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# Brings a node to an empty host: sh setup list | prepare | restore FIRST-START-SCRIPT
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
# shellcheck source-path=SCRIPTDIR source=../lib/setup.sh
. "$ROTA_SETUP_LIB"
# Exists from `prepare` until the node has data. It holds the definitions of a node without peers.
pending=$ROTA_STATE/replaced-host
umask 077

# remember NAME EXPRESSION: a stopped node cannot be asked.
remember() { if found=$(ask "$2" 2>/dev/null); then printf '%s' "$found" >"$ROTA_STATE/$1"; fi; }

list() {
  remember peers '(try rabbit_nodes:list_members() catch error:undef -> rabbit_nodes:all() end) -- [node()]'
  remember data-directory '[rabbit_mnesia:dir()]'
  remember saved-cookie '[erlang:get_cookie()]'
  ! in_compose || return 0
  list_installation
  # shellcheck disable=SC2016 # expanded by the inner shell
  printf '%s\n' "data=$(cat "$ROTA_STATE/data-directory")" "file=$(readlink "$ROTA_STATE/cookie")" file=/etc/rabbitmq \
    "needs=$(as_node sh -c 'readlink -f "$(command -v erl)"')"
  ask '[rabbit_plugins:enabled_plugins_file()]' 2>/dev/null | sed 's/^/file=/'
}

# A package starts an empty node. A node whose own data has survived knows its peers, and has messages that they lack.
prepare() {
  if ! in_compose; then
    stop_server
    data=$(cat "$ROTA_STATE/data-directory")
    if grep -qsFf "$ROTA_STATE/peers" "$data/cluster_nodes.config" "$data/nodes_running_at_shutdown"; then return; fi
    if [ -s "$ROTA_STATE/peers" ] || [ -z "$ROTA_SURVIVED" ]; then setup_move_aside "$data" "$data-feature_flags"; fi
  fi
  mkdir -p "$pending"
  [ -z "${ROTA_COPY:-}" ] || cp "$ROTA_COPY"/*/definitions.json "$pending/"
}

restore() {
  ! in_compose || compose stop # creates the container, whose mounts are needed
  [ -s "$ROTA_STATE/peers" ] || [ -f "$pending/definitions.json" ] || fail "the copy has no definitions of this node"
  [ -s "$ROTA_STATE/peers" ] || definitions=$pending/definitions.json
  place='one-off --service-ports --use-aliases'
  # shellcheck disable=SC2046 # a list of names
  { cat "$ROTA_STATE/saved-cookie" && echo && cat "${definitions:-/dev/null}"; } |
    as_node sh -c "$(cat "$1")" sh "$ROTA_SBIN" "$ROTA_NODE" "$(cat "$ROTA_STATE/data-directory")" $(cat "$ROTA_STATE/peers")
  rm -r "$pending"
}

case $1 in
  list) list ;;
  prepare) prepare ;;
  restore) restore "$2" ;;
  *) fail "unknown command $1" ;;
esac
