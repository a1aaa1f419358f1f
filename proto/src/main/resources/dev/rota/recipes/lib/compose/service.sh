# shellcheck shell=sh disable=SC2154,SC2086 # project.sh comes first, and ids are words
# Stops and starts a service and its companions. No container is removed, and only those whose image or settings change are recreated.
#   ROTA_COMPOSE_MIGRATE   a command that migrates the data for a new release
#   $state/stopped         the services that Rota has stopped
#   $state/jobs            the services that run once for each release
#   $state/ports           SERVICE PORT for what they served before the stop
#   $state/addresses       those that the stopped services had
#   $state/affected        the services whose settings an install has changed
#   $state/unmigrated      exists until a newly installed release has migrated
#   $state/fenced          the restart policies that Rota has cleared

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
  rm -f "$state/unverified"
  untag_running
}

# Whether a start has not passed its health gate yet.
is_unverified() { [ -f "$state/unverified" ] || [ -n "$(ls "$state/fenced" 2>/dev/null)" ]; }

remember_stopped() { { cat "$state/stopped" 2>/dev/null || true; printf '%s\n' "$1" | tr ' ' '\n'; } | except '' | store "$state/stopped"; }

# find_jobs CONFIGURATION: the moving services that have ended well and that nothing restarts, or whose end another awaits.
find_jobs() (
  [ -n "${ROTA_COMPOSE_WITH:-}" ] || exit 0
  known=$(facts "$1")
  # shellcheck disable=SC2046 # ids are words
  {
    printf '%s\n' "$known" | awk '$1 == "depends" && $4 == "completed" { print $3 }'
    inspect "{{index .Config.Labels \"$label.service\"}} {{.State.Status}} {{.State.ExitCode}} {{.HostConfig.RestartPolicy.Name}}" $(listed --all | cut -d ' ' -f 1) |
      sed -nE 's/ exited 0 (no|on-failure|)$//p' | except "$(subjects "$known" has profile)"
  } | only "$(moving "$1")" | except "$service"
)

# stop_service [SECONDS]: how long the service may take to end; by default, its stop_grace_period.
stop_service() {
  all=$(configuration)
  services=$(companions "$all") && data=$(data_services "$all") || exit
  if [ ! -f "$state/stopped" ] && ! is_unverified; then
    find_jobs "$all" | store "$state/jobs"
    for each in ${ROTA_COMPOSE_WITH:+$(moving "$all")}; do served_ports "$each" | sed "s/^/$each /"; done | store "$state/ports"
  fi
  [ -f "$state/stopped" ] || addresses "$services" | store "$state/addresses"
  # A release that has failed may have ended some of those that were started with it.
  [ ! -f "$state/unverified" ] || remember_stopped "$(cat "$state/started")"
  remember_stopped "$(listed | cut -d ' ' -f 2 | only "$services") $service"
  fence "$(cat "$state/stopped") $(moving "$all")"
  await_task or-end
  take_snapshot
  # An editor such as SeaDoc saves its open documents to the service when it ends.
  stop_containers "$(subjects "$(facts "$all")" uses "$service" | only "$services" | except "$data")"
  [ $# = 0 ] || stop_containers "$service" "$1"
  stop_containers "$(printf '%s\n' "$services" | except "$data")"
  stop_containers "$data"
}

# stop_containers SERVICES [SECONDS]
stop_containers() {
  ids=$(containers "$1")
  [ -n "$ids" ] || return 0
  hooked=$(listed | cut -d ' ' -f 2 | only "$1" | only "$(having "$all" pre_stop)")
  # Only Compose runs hooks. It leaves a container running whose hook fails, with which a broken release would prevent its rollback.
  for each in $hooked; do
    compose --progress quiet --profile '*' stop ${2:+-t "$2"} "$each" || echo "warning: the pre_stop hook of $each has failed; stopping it anyway" >&2
  done
  docker stop ${2:+-t "$2"} $ids >/dev/null
  [ -z "$hooked" ] || take_snapshot
}

# addresses SERVICES: of those that run.
addresses() (
  ids=$(containers "$1")
  [ -z "$ids" ] || inspect "{{index .Config.Labels \"$label.service\"}}{{range .NetworkSettings.Networks}} {{.IPAddress}}{{end}}" $ids | sort
)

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

# fail_with_log ID MESSAGE: a rollback removes the container, and its log with it.
fail_with_log() {
  log=$(docker logs --tail 20 "$1" 2>&1) || log=''
  printf '%s\n' "$log" >&2
  last=$(printf '%s\n' "$log" | { grep -iE 'error|fatal|panic|exception|fail|cannot' || printf '%s\n' "$log"; } | tail -n 1 | tr -d '[:cntrl:]' | cut -c 1-200)
  fail "$2${last:+; its log says: $last}"
}

# require_running SERVICES: and healthy, if they have a health check.
require_running() {
  for each in $1; do
    ids=$(containers "$each" --all)
    [ -n "$ids" ] || no_container "$each"
    for id in $ids; do
      found=$(inspect '{{.State.Status}}{{with index .State "Health"}} {{.Status}}{{end}}' "$id")
      case $found in
        running | 'running healthy') ;;
        running*) fail "the service $each is ${found#running }" ;;
        *) fail_with_log "$id" "the service $each is ${found%% *}, with exit code $(inspect '{{.State.ExitCode}}' "$id")" ;;
      esac
    done
  done
}

# The service and those that it needs, and until the health gate has passed, the companions that were started with it.
require_service_running() {
  if [ -n "${ROTA_COMPOSE_WITH:-}" ]; then
    locate
    all=$(configuration)
    needed=$(needed_services "$all")
    require_running "$needed"
  fi
  require_running "$service $(! is_unverified || cat "$state/started" 2>/dev/null || true)"
  [ ! -f "$state/unverified" ] || [ ! -f "$state/ports" ] || only_started <"$state/ports" | while read -r each port; do
    ! among "$port" "$(exposed_ports "$each")" || among "$port" "$(served_ports "$each")" || fail "the service $each does not listen on port $port, as it did before"
  done
}

only_started() { awk 'NR == FNR { started[$1]; next } $1 in started' "$state/started" -; }

# shellcheck disable=SC2016 # a template
exposed_ports() { ids=$(containers "$1") && [ -n "$ids" ] && inspect '{{range $port, $_ := index .Config "ExposedPorts"}}{{println $port}}{{end}}' $ids | sed -n 's,/tcp$,,p'; }

# served_ports SERVICE: the exposed ports that it listens on. A supervisor keeps a container running whose application has crashed.
served_ports() (
  id=$(containers "$1" | head -n 1)
  [ -z "$id" ] || listening_ports "$(inspect '{{.State.Pid}}' "$id")" | only "$(exposed_ports "$1")"
)

# listening_ports PID: in its network namespace, on any address. The state 0A is LISTEN.
listening_ports() { cat "/proc/$1/net/tcp" "/proc/$1/net/tcp6" 2>/dev/null | sed -nE 's/^ *[0-9]+: 0+:([0-9A-F]+) [0:]+ 0A .*/0x\1/p' | xargs -r printf '%d\n'; }

# The service's container runs, and until the health gate has passed, those that were started with it.
require_alive() {
  active=$(listed | cut -d ' ' -f 2)
  require_running "$({ echo "$service" && { [ ! -f "$state/unverified" ] || cat "$state/started"; }; } | except "$active")"
}
