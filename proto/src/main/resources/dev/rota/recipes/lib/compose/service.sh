# shellcheck shell=sh disable=SC2154,SC2086 # project.sh comes first, and ids are words
# Stops and starts a service and its companions. No container is removed, and only those with the service's image are recreated.
# $state/stopped lists the services that Rota has stopped, and $state/fenced holds the restart policies that it has cleared.

# fence SERVICES: keeps the engine from starting them again, also after a reboot.
fence() {
  for each in $1; do
    ids=$(containers "$each" --all)
    for id in $ids; do
      policy=$(inspect '{{with .HostConfig.RestartPolicy}}{{.Name}}{{if .MaximumRetryCount}}:{{.MaximumRetryCount}}{{end}}{{end}}' "$id")
      if [ "${policy:-no}" != no ]; then
        echo "$policy" | store "$state/fenced/$each"
        docker update --restart no "$id" >/dev/null
      fi
    done
  done
}

unfence() {
  for file in "$state"/fenced/*; do
    [ -f "$file" ] || continue
    ids=$(containers "${file##*/}" --all)
    [ -z "$ids" ] || docker update --restart "$(cat "$file")" $ids >/dev/null
    rm "$file"
  done
  untag_running
}

# stop_service [SECONDS]: how long the service may take to end; by default, its stop_grace_period.
stop_service() {
  all=$(configuration)
  services=$(companions "$all" | sort -u) data=$(data_services "$all")
  active=$(listed | cut -d ' ' -f 2)
  { cat "$state/stopped" 2>/dev/null || true; for each in $services; do ! among "$each" "$active" || echo "$each"; done; echo "$service"; } |
    sort -u | store "$state/stopped"
  fence "$(cat "$state/stopped") $(sharing "$all")"
  await_task or-end
  ids=$(containers "$service")
  [ -z "$ids" ] || [ $# = 0 ] || docker stop -t "$1" $ids >/dev/null
  ids=$(containers "$(printf '%s\n' "$services" | grep -vxF "${data:-/}")")
  [ -z "$ids" ] || docker stop $ids >/dev/null
  ids=$(containers "$data")
  [ -z "$ids" ] || docker stop $ids >/dev/null
}

# Fails unless nothing of the service runs or will start by itself.
require_stopped() {
  services="$service $(cat "$state/stopped" 2>/dev/null || true)"
  ids=$(containers "$services" --all)
  found=${ids:+$(inspect '{{.Name}} {{.State.Status}} {{.HostConfig.RestartPolicy.Name}}' $ids)}
  problem=$(printf '%s\n' "$found" | awk 'NF && $2 !~ /^(exited|created|dead)$/ { print "the container " substr($1, 2) " is " $2; exit }
    $3 == "always" { print "the container " substr($1, 2) " would start again with the engine"; exit }')
  [ -z "$problem" ] || fail "$problem"
  ! task_runs || fail "the container $task is running"
}

# require_running SERVICES: and healthy, if they have a health check.
require_running() {
  for each in $1; do
    id=$(container "$each" --all)
    found=$(inspect '{{.State.Status}}{{with index .State "Health"}} {{.Status}}{{end}}' "$id")
    case $found in
      running | 'running healthy') ;;
      running*) fail "the service $each is ${found#running }" ;;
      *) docker logs --tail 20 "$id" >&2 2>&1 && fail "the service $each is ${found%% *}, with exit code $(inspect '{{.State.ExitCode}}' "$id")" ;;
    esac
  done
}

# start_service [VERSION]: the containers stay fenced, so that a release that crashes is not started again and again.
start_service() {
  all=$(configuration)
  wanted=$({ cat "$state/stopped" 2>/dev/null || true; echo "$service"; needed_services "$all"; } | sort -u) renewed=$service
  for each in $(sharing "$all"); do [ -z "$(containers "$each" --all)" ] || renewed="$renewed $each"; done
  if [ -f "$state/releases/$(key "${1:-}")" ]; then
    obtain "$1"
    [ "$(image_id "$(setting "$all" "$service" image)")" = "$image" ] || fail "the Compose files no longer lead to the image of release $1; something has changed them, or moved $reference"
  fi
  await_task
  # --no-deps changes the recorded hash of the configuration, so the operator's next `up` would recreate the container.
  alone=--no-deps
  if changing=$(recreated $renewed) && ! printf '%s\n' "$changing" | grep . | grep -qvxF "$(echo "$renewed" | tr ' ' '\n')"; then alone=''; fi
  compose --progress quiet up --no-start $alone --no-build --pull never $renewed
  fence "$renewed"
  for each in $(data_services "$all"); do
    if among "$each" "$wanted"; then
      docker start "$(container "$each" --all)" >/dev/null
      until problem=$(require_running "$each" 2>&1); do
        case $problem in *' is starting') sleep 1 ;; *) printf '%s\n' "$problem" >&2 && exit 1 ;; esac
      done
    fi
  done
  for each in $service $(printf '%s\n' "$wanted" | grep -vxF "$service"); do
    id=$(container "$each" --all)
    docker start "$id" >/dev/null
  done
  printf '%s\n' "$wanted" | store "$state/started"
  rm -f "$state/stopped"
}

# The service and those that it needs, and until the fence is gone, the companions that were started with it.
require_service_running() {
  if [ -n "${ROTA_COMPOSE_WITH:-}" ]; then
    locate
    all=$(configuration)
    require_running "$(needed_services "$all")"
  fi
  if [ -n "$(ls "$state/fenced" 2>/dev/null)" ]; then require_running "$service $(cat "$state/started" 2>/dev/null || true)"; else require_running "$service"; fi
}
