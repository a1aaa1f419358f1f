# shellcheck shell=sh
# Creates a node's data directory, as its user: sh first-start SBIN NODE DIRECTORY [PEER]...
# Standard input has a line with the cookie, and then the definitions if there is no peer. The node runs without a listener for AMQP.
set -eu
PATH=${1:+$1:}$PATH node=$2 data=$3
shift 3
[ -z "$(ls -A "$data" 2>/dev/null)" ] || exit 0
umask 077
IFS= read -r cookie
[ "$(cat "$HOME/.erlang.cookie" 2>/dev/null)" = "$cookie" ] || { rm -f "$HOME/.erlang.cookie" && printf %s "$cookie" >"$HOME/.erlang.cookie"; }
work=$data.rota-new
rm -rf "$work"
mkdir -p "$work"
echo 'listeners.tcp = none' >"$work/rabbitmq.conf"

if [ $# = 0 ]; then
  cat >"$work/definitions.json"
  echo "load_definitions = $work/definitions.json" >>"$work/rabbitmq.conf"
else
  for peer in "$@" ''; do
    [ -n "$peer" ] || { echo "error: no other node serves; start them, and retry" && exit 1; }
    ! members=$(rabbitmqctl --node "$peer" eval 'true = rabbit:is_running(), try rabbit_nodes:list_members() catch error:undef -> rabbit_nodes:all() end.') || break
  done
  if echo "$members" | tr -s "[]', " '\n' | grep -qxF "$node"; then rabbitmqctl --node "$peer" forget_cluster_node "$node"; fi
fi

RABBITMQ_NODENAME=$node RABBITMQ_MNESIA_DIR=$work/data RABBITMQ_PID_FILE=$work/pid RABBITMQ_CONFIG_FILE=$work/rabbitmq.conf \
  RABBITMQ_CONFIG_FILES=$work/none RABBITMQ_ADVANCED_CONFIG_FILE=$work/none.config rabbitmq-server </dev/null &
server=$!
trap 'kill "$server" 2>/dev/null; wait' EXIT
rabbitmqctl --node "$node" wait "$work/pid" --timeout 600
if [ $# != 0 ]; then
  rabbitmqctl --node "$node" stop_app
  rabbitmqctl --node "$node" join_cluster "$peer"
  rabbitmqctl --node "$node" start_app
  # The quorum queues that have lost this node now have an even number of members.
  rabbitmq-queues --node "$node" grow "$node" even
fi
rabbitmqctl --node "$node" stop "$work/pid"
trap - EXIT
wait
mv -T "$work/data" "$data"
rm -r "$work"
