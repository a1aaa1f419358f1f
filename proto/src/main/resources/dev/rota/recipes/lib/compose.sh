# shellcheck shell=sh
# sh compose COMMAND ARGUMENT...; see "Compose" in the manual's reference. replace.sh comes first.
# The agent's program makes every decision. This script only runs commands in the service's container and moves files.
#   ROTA_COMPOSE_SERVICE   PROJECT/SERVICE
#   ROTA_COMPOSE_STATE     a directory for records
#   ROTA_COMPOSE_PROGRAM   the command line of that program, one word on each line
set -eu
umask 077
project=${ROTA_COMPOSE_SERVICE%%/*} service=${ROTA_COMPOSE_SERVICE#*/}

fail() {
  printf 'error: %s\n' "$*" >&2
  exit 1
}

program() {
  IFS='
'
  set -f
  # shellcheck disable=SC2086 # split at line ends
  exec $ROTA_COMPOSE_PROGRAM "$@"
}

# newest [--all]: the id of the service's newest running container, or of its newest one.
newest() {
  ids=$(docker ps --quiet "$@" --filter "label=com.docker.compose.project=$project" --filter "label=com.docker.compose.service=$service" \
    --filter label=com.docker.compose.oneoff=False) || fail "the container engine does not answer"
  echo "${ids%%[!0-9a-f]*}"
}

# These set $id.
running() { id=$(newest) && { [ -n "$id" ] || fail "the Compose service $project/$service is not running"; } || exit; }
existing() {
  id=$(newest --all) || exit
  [ -n "$id" ] || fail "the Compose service $project/$service has no container; 'docker compose create' makes one without starting it"
}

field() { existing && docker container inspect --format "$1" "$id"; }

# The address at which the host reaches the running container. For a network without one, newer engines print "invalid IP".
address() {
  running
  docker container inspect --format '{{range .NetworkSettings.Networks}}{{println .IPAddress}}{{end}}127.0.0.1' "$id" | grep -m 1 '^[0-9]'
}

# shellcheck disable=SC2317 # called by a trap
end_command() { grep -lsxzF "$mark" /proc/[0-9]*/environ | cut -d / -f 3 | xargs -r kill -s KILL 2>/dev/null || true; }

# in_container [OPTION]... -- COMMAND...: ending Docker's client does not end its command, so a signal is passed on.
in_container() {
  mark=ROTA_COMMAND=$(cat /proc/sys/kernel/random/uuid)
  for word; do
    shift
    if [ "$word" = -- ] && [ -n "$id" ]; then word=$id id=''; fi
    set -- "$@" "$word"
  done
  trap 'end_command; exit 143' TERM INT
  { docker exec --interactive --env "$mark" "$@" <&3 3<&- & } 3<&0
  wait $!
}

command=$1
shift
# Recipes keep files of their own there.
mkdir -p "$ROTA_COMPOSE_STATE"
case $command in
  id) service=${1:-$service} && running && echo "$id" ;;
  pid) field '{{if .State.Pid}}{{.State.Pid}}{{end}}' ;;
  image) field '{{.Config.Image}}' ;;
  program) field '{{with .Config.Cmd}}{{index . 0}}{{end}}' ;;
  environment) field '{{join .Config.Env "\n"}}' ;;
  logs) existing && docker logs --tail 20 "$id" 2>&1 ;;
  copy) existing && docker cp --archive --follow-link --quiet "$id:$1" "$2" ;;
  address) address ;;
  curl) found=$(address) && exec curl --noproxy container --connect-to "container::$found:" "$@" ;;
  container) running && in_container "$@" ;;
  service) service=$1 && shift && running && in_container "$@" ;;
  any)
    id=$(newest)
    if [ -n "$id" ]; then in_container "$@"; else program one-off "$@"; fi
    ;;
  # For the program: the target of a link CONTAINER:PATH, and a function of replace.sh.
  link) docker cp "$1" - 2>/dev/null | head -c 2048 | tar -tv 2>/dev/null | sed -n '1s/^l.* -> //p' ;;
  files) "$@" ;;
  *) program "$command" "$@" ;;
esac
