# shellcheck shell=sh disable=SC2154,SC2086 # project.sh comes first, and ids are words
# Recreates and starts a service and its companions, in the order of their dependencies. service.sh describes the records.

# start_service [VERSION]: the containers stay fenced, so that a release that crashes is not started again and again.
start_service() {
  all=$(configuration)
  if [ -f "$state/releases/$(key "${1:-}")" ]; then
    obtain "$1"
    [ "$(image_id "$(setting "$all" "$service" image)")" = "$image" ] || fail "the Compose files no longer lead to the image of release $1; something has changed them, or moved $reference"
    require_companions "$1" "$all"
  fi
  await_task
  affected=$(existing | only "$(cat "$state/affected" 2>/dev/null)")
  require_same_images "$all" "$affected"
  needed=$(needed_services "$all") && data=$(data_services "$all") || exit
  remember_stopped "$service $needed $(listed | cut -d ' ' -f 2 | only "$affected")"
  recreate "$service $(moving "$all" | only "$(existing)" | except "$service") $affected"
  known=$(facts "$all") jobs=$(cat "$state/jobs" 2>/dev/null || true)
  wanted=$(except "$jobs" <"$state/stopped")

  for name in $(in_order "$(printf '%s\n' "$data" | only "$wanted")"); do start_after_dependencies "$name"; done
  for name in $(subjects "$known" kind 'database cache' | only "$data" | only "$wanted"); do await_listening "$name"; done
  if [ -f "$state/unmigrated" ] && [ -n "${ROTA_COMPOSE_MIGRATE:-}" ]; then migrate; fi
  for name in $(in_order "$jobs $service $(printf '%s\n' "$wanted" | except "$data $service")"); do start_after_dependencies "$name"; done
  restart_stale_proxies
  printf '%s\n' "$wanted" | store "$state/started"
  : | store "$state/unverified"
  rm -f "$state/stopped" "$state/affected" "$state/unmigrated"
}

# A proxy that has kept running still sends requests to the old addresses. It could not start without its upstream.
restart_stale_proxies() {
  take_snapshot
  proxies=$(listed | cut -d ' ' -f 2 | only "$(subjects "$known" kind proxy)" | except "$wanted")
  if [ -n "$proxies" ] && [ -n "$(containers "$service")" ] && [ "$(addresses "$wanted")" != "$(cat "$state/addresses" 2>/dev/null)" ]; then
    for proxy in $proxies; do
      if among "$proxy" "$(having "$all" 'pre_stop|post_start')"; then
        compose --progress quiet --profile '*' restart --no-deps "$proxy"
      else
        containers "$proxy" | xargs docker restart >/dev/null
      fi
    done
  fi
}

# require_same_images CONFIGURATION SERVICES: a new container must not upgrade one of these, such as a database, by the way.
require_same_images() {
  for each in $2; do
    named=$(setting "$1" "$each" image)
    [ -z "$named" ] || ! used=$(used_image "$each") || [ "$(image_id "$named")" = "$used" ] ||
      fail "the service $each needs a new container, but $named is no longer the image that it runs. To keep its image, run: docker tag $used ${named%@*}"
  done
}

recreate() {
  # --no-deps changes the recorded hash of the configuration, so the operator's next `up` would recreate the container.
  alone=--no-deps
  if changing=$(recreated $1) && [ -z "$(printf '%s\n' "$changing" | except "$1")" ]; then alone=''; fi
  compose --progress quiet up --no-start $alone --no-build --pull never $1
  take_snapshot
  fence "$1"
}

# in_order SERVICES: each after those that it depends on, and otherwise as given. A proxy needs its upstreams' names.
in_order() {
  printf '%s\n' "$known" | GIVEN=$1 awk '
    function visit(name,  others, i) {
      if (done[name]++) return
      for (i = split(needs[name], others, " "); i > 0; i--) visit(others[i])
      if (name in given) print name
    }
    $1 == "depends" { needs[$2] = needs[$2] " " $3 }
    $1 == "kind" && $3 == "proxy" { proxy[$2] }
    END {
      count = split(ENVIRON["GIVEN"], names)
      for (n = 1; n <= count; n++) given[names[n]]
      for (n = 1; n <= count; n++) if (!(names[n] in proxy)) visit(names[n])
      for (n = 1; n <= count; n++) visit(names[n])
    }'
}

start_after_dependencies() {
  # A product's own recipe may start it in maintenance mode, in which it is not healthy.
  if [ -n "${ROTA_COMPOSE_WITH:-}" ]; then
    for other in $(printf '%s\n' "$known" | awk -v name="$1" '$1 == "depends" && $2 == name && $4 == "healthy" { print $3 }' | only "$wanted"); do
      await_healthy "$other"
    done
  fi
  ids=$(containers "$1" --all)
  if among "$1" "$jobs"; then
    for id in $ids; do run_job "$1" "$id"; done
  else
    [ -n "$ids" ] || no_container "$1"
    start_containers "$1" "$ids"
  fi
}

# start_containers SERVICE IDS
start_containers() (
  if ! needs_compose_to_start "$1" "$2"; then
    docker start $2 >/dev/null
    exit
  fi
  # `compose start` would start the dependencies too. Without --scale, `up` would remove replicas that the files do not ask for.
  replicas=$(containers "$1" --all | wc -l)
  problem=$(compose --progress quiet --profile '*' up --detach --no-deps --no-recreate --no-build --pull never --scale "$1=$replicas" "$1" 2>&1 </dev/null) ||
    fail_with_log "${2%%"$newline"*}" "Compose cannot start the service $1: $(printf '%s\n' "$problem" | tail -n 1)"
)

# needs_compose_to_start SERVICE IDS: only Compose runs hooks. From 2.37.3, a new container also gets the secrets and configs that
# are not files only when Compose starts it.
needs_compose_to_start() {
  if among "$1" "$(having "$all" 'pre_start|post_start')"; then return 0; fi
  among "$1" "$(having "$all" 'secrets|configs')" && among created "$(inspect '{{.State.Status}}' $2)"
}

# pull_hook_images CONFIGURATION SERVICES: no container keeps the image of a pre_start hook from being pruned, and a start pulls nothing.
pull_hook_images() (
  hooks=$(printf '%s\n' "$1" | awk '/^[^ ]+    [^ ]/ { section = $2 }
    section == "pre_start:" && /^[^ ]+      [- ] image:/ { gsub(/["\047]/, ""); print "hook", $1, $NF }')
  # A release brings the images of the services that move.
  for named in $(objects "$hooks" hook "$2" | except "$(objects "$(facts "$1")" image "$group")"); do pull "$named"; done
)

# run_job SERVICE ID: unless this container has done its work.
run_job() {
  [ "$(inspect '{{.State.Status}} {{.State.ExitCode}}' "$2")" != 'exited 0' ] || return 0
  start_containers "$1" "$2"
  code=$(docker wait "$2")
  [ "$code" = 0 ] || fail_with_log "$2" "the job $1 has failed with exit code $code"
}

await_healthy() {
  began=$(date +%s)
  until problem=$(require_running "$1" 2>&1); do
    waited=$(($(date +%s) - began))
    if [ "$waited" -gt 30 ] && [ -e "${ROTA_ABORTED:-}" ]; then exit 75; fi
    case $problem in *' is starting' | *' is unhealthy') [ "$waited" -lt 900 ] && sleep 0.5 && continue ;; esac
    printf '%s\n' "$problem" >&2
    exit 1
  done
}

# Many applications exit if their database is not ready, and rely on the restart policy that Rota has cleared. One that has no port
# gets 20 seconds.
await_listening() {
  began=$(date +%s)
  id=$(container "$1" --all)
  while pid=$(inspect '{{.State.Pid}}' "$id") && [ "$pid" != 0 ]; do
    [ -z "$(listening_ports "$pid")" ] || return 0
    waited=$(($(date +%s) - began))
    # These flags mark a Unix socket that listens.
    if [ "$waited" -ge 20 ] || { [ "$waited" -ge 3 ] && grep -qs ' 00010000 ' "/proc/$pid/net/unix"; }; then return; fi
    sleep 0.2
  done
  require_running "$1"
}

# The words of the command, one on each line. Quotes group them, and nothing is expanded.
migration_words() { printf '%s\n' "$ROTA_COMPOSE_MIGRATE" | xargs printf '%s\n'; }

migrate() {
  for name in $needed; do await_healthy "$name"; done
  set --
  while IFS= read -r word; do set -- "$@" "$word"; done <<END
$(migration_words)
END
  in_one_off --with-entrypoint -- "$@" </dev/null || fail "the migration has failed with exit code $code: $ROTA_COMPOSE_MIGRATE"
  rm "$state/unmigrated"
}
