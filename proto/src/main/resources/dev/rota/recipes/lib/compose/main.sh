# shellcheck shell=sh disable=SC2154 # project.sh comes first
# sh compose COMMAND ARGUMENT...; see "Compose" in the manual's reference.
command=$1
shift
[ "$command" != find ] || { find_services && exit; }
if [ "$command" = applications ]; then
  applications
  exit
fi
case $ROTA_COMPOSE_SERVICE in
  ?*/?*) mkdir -p "$state" ;;
  *) fail "the parameter compose must be PROJECT/SERVICE, not '$ROTA_COMPOSE_SERVICE'" ;;
esac
case $command in stage | install | running | alive | watched | stop | start | volumes | targets | moving) take_snapshot ;; esac
case $command in stage | install | restore | fence | stop | start | one-off | staged | volumes | targets | moving) locate ;; esac
case $command in
  survey | census | check | stage | releases | version | clean | unfence) "$command" "$@" ;;
  details) image_details ;;
  name) name_image "$@" ;;
  fence) fence "$service" ;;
  stop) stop_service "$@" ;;
  stopped) require_stopped ;;
  install) install_release "$1" ;;
  targets) restore_targets "$@" ;;
  restore) restore_volumes "$1" ;;
  start) start_service "$@" ;;
  alive) require_alive ;;
  moving)
    all=$(configuration)
    for each in $(moving "$all" | except "$service" | only "$(existing)"); do echo "moving=$each $(setting "$all" "$each" image)"; done
    ;;
  logs) id=$(container "$service" --all) && docker logs --tail 20 "$id" 2>&1 ;;
  watched) [ -n "$(served_ports "$service")$(inspect '{{with index .State "Health"}}checked{{end}}' "$(container "$service" --all)")" ] || [ -z "$(containers "$service")" ] ;;
  running) require_service_running ;;
  volumes)
    all=$(configuration)
    link_volumes "$all"
    ;;
  databases) database_paths ;;
  path) host_paths "$@" ;;
  id) container "${1:-$service}" ;;
  copy) docker cp --archive --follow-link --quiet "$(container "$service" --all):$1" "$2" ;;
  extract) obtain "$1" && docker cp --quiet "$prefix-$(key "$1"):$2" "$3" ;;
  address) address ;;
  curl)
    found=$(address)
    exec curl --noproxy container --connect-to "container::$found:" "$@"
    ;;
  pid | image | program | environment)
    id=$(container "$service" --all)
    case $command in
      pid) inspect '{{if .State.Pid}}{{.State.Pid}}{{end}}' "$id" ;;
      image) inspect '{{.Config.Image}}' "$id" ;;
      program) inspect '{{with .Config.Cmd}}{{index . 0}}{{end}}' "$id" ;;
      environment) inspect '{{join .Config.Env "\n"}}' "$id" ;;
    esac
    ;;
  named) service_named "$1" ;;
  services) listed | cut -d ' ' -f 2 ;;
  container | service)
    [ "$command" = container ] || { service=$1 && shift; }
    id=$(container "$service")
    in_container "$id" "$@"
    ;;
  one-off) in_one_off "$@" ;;
  staged) in_staged "$@" ;;
  any)
    id=$(containers "$service")
    if [ -n "$id" ]; then in_container "$id" "$@"; else locate && in_one_off "$@"; fi
    ;;
  *) fail "unknown command $command" ;;
esac
