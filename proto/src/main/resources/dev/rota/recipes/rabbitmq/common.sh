# shellcheck shell=sh
# Functions that reach the RabbitMQ node, for the other scripts.
product=rabbitmq
# shellcheck source-path=SCRIPTDIR source=../lib/server.sh
. "$ROTA_SERVER"
environment=$ROTA_STATE/environment

is_server() { grep -qs '^beam' "/proc/$1/comm" && grep -qsxzF rabbit "/proc/$1/cmdline"; }

# Runs a program as RabbitMQ's user, with the variables that discovery has saved from the node. They may hold the cookie, and the node
# controls them, so they are neither arguments nor set before the user has changed.
as_node() (
  if in_compose; then exec_as_user "$@"; fi
  saved=$environment
  [ -f "$saved" ] || saved=/dev/null
  cd /
  # shellcheck disable=SC2016 # expanded by the inner shell
  exec_as_user sh -c 'while IFS= read -r variable <&3; do export "$variable"; done; exec "$@" 3<&-' sh "$@" 3<"$saved"
)

# cli TOOL ARGUMENT...
cli() {
  tool=$1
  shift
  in_compose || tool=$ROTA_SBIN/$tool
  as_node "$tool" ${ROTA_NODE:+--node "$ROTA_NODE"} --quiet "$@"
}

# evaluate EXPRESSION: sets $answer to the printed value on the running node. erl_call takes milliseconds, and rabbitmqctl starts an Erlang VM.
evaluate() {
  program="case rabbit:is_running() of true -> $1; false -> not_running end."
  if in_compose && [ -n "$ROTA_ERL_CALL" ]; then
    # Its directory changes with the image.
    pid=$(servers) || pid=
    [ -n "$pid" ] || fail "RabbitMQ is not running"
    ROTA_ERL_CALL=$(words "$pid" environ | sed -n 's/^BINDIR=//p')/erl_call
  fi
  if [ -x "$ROTA_ERL_CALL" ] || { in_compose && [ -n "$ROTA_ERL_CALL" ]; }; then
    case $ROTA_NODE in *@*.*) names=-name ;; *) names=-sname ;; esac
    answer=$(printf '%s\n' "$program" | as_node "$ROTA_ERL_CALL" -R "$names" "$ROTA_NODE" -e 2>&1)
  else
    answer=$(cli rabbitmqctl eval "$program" 2>&1)
  fi || fail "RabbitMQ does not answer: $(echo "$answer" | grep -m 1 .)"
}

# ask EXPRESSION: prints a list of atoms or strings, one per line.
ask() {
  evaluate "lists:flatten([\"rota\" | [io_lib:format(\" ~s\", [Word]) || Word <- begin $1 end]])"
  found=$(echo "$answer" | sed -n 's/^\({ok, \)\{0,1\}"\(rota[^"]*\)".*/\2/p')
  [ -n "$found" ] || fail "RabbitMQ is not running, or its answer is unexpected: $answer"
  echo "$found" | tr ' ' '\n' | tail -n +2
}

answers() { ask '{ok, Version} = application:get_key(rabbit, vsn), [Version]'; }
