# shellcheck shell=sh disable=SC2154 # project.sh comes first
# Runs commands in containers, without a shell there. Ending Docker's client does not end its command, so a signal is passed on.
# A service has at most one one-off container, because they all have the same name.
task=$prefix-task

task_runs() { [ "$(inspect '{{.State.Running}}' "$task" 2>/dev/null)" = true ]; }

# The removal outlives this script, which is killed shortly after a time-out.
end_task() { setsid docker rm --force --volumes "$task" >/dev/null 2>&1; }

# Waits for a one-off container that another command has started, or whose client was killed, and shows its output.
await_task() {
  task_runs || return 0
  echo "waiting for $task, which an earlier command has started" >&2
  [ "${1:-}" != or-end ] || trap 'end_task; exit 143' TERM INT
  docker logs --follow --tail 20 "$task" >&2 &
  wait $! || true
  while task_runs; do sleep 1; done
  trap - TERM INT
}

# supervised ON-SIGNAL COMMAND...: sets $code.
supervised() {
  # shellcheck disable=SC2064 # the caller's text is meant
  trap "$1; exit 143" TERM INT
  shift
  { "$@" <&3 3<&- & } 3<&0
  code=0
  wait $! || code=$?
  trap - TERM INT
}

end_command() { grep -lsxzF "$mark" /proc/[0-9]*/environ | cut -d / -f 3 | xargs -r kill -s KILL 2>/dev/null || true; }

# in_container ID [OPTION]... -- COMMAND...
in_container() {
  mark=ROTA_COMMAND=$(cat /proc/sys/kernel/random/uuid) id=$1
  shift
  for word; do
    shift
    if [ "$word" = -- ] && [ -n "$id" ]; then word=$id id=''; fi
    set -- "$@" "$word"
  done
  supervised end_command docker exec --interactive --env "$mark" "$@"
  return "$code"
}

# in_one_off [OPTION]... -- COMMAND...: the command replaces the image's entrypoint, unless --with-entrypoint is among the options.
in_one_off() {
  place=options entrypoint=replaced
  for word; do
    shift
    case $place:$word in
      options:--with-entrypoint) entrypoint=kept ;;
      options:--) place=program ;;
      program:*)
        # Compose splits an entrypoint into words as a shell does.
        if [ "$entrypoint" = kept ]; then set -- "$@" "$service" "$word"; else set -- "$@" --entrypoint "'$word'" "$service"; fi
        place=arguments
        ;;
      *) set -- "$@" "$word" ;;
    esac
  done
  # A new container would get empty ones.
  id=$(containers "$service" --all | head -n 1)
  anonymous=${id:+$(inspect '{{range .Mounts}}{{if eq .Type "volume"}}{{if eq (len .Name) 64}}{{.Name}}:{{println .Destination}}{{end}}{{end}}{{end}}' "$id")}
  # By lines, because the words of an image's path could name a directory of the host.
  while IFS= read -r volume; do
    [ -z "$volume" ] || set -- --volume "$volume" "$@"
  done <<END
$anonymous
END
  await_task
  # Without --force, so that a command that has just begun is never ended.
  docker rm --volumes "$task" >/dev/null 2>&1 || true
  supervised end_task compose --progress quiet run --no-deps --no-TTY --name "$task" "$@"
  # The client may have lost its connection.
  await_task or-end
  docker rm --volumes "$task" >/dev/null 2>&1 || true
  return "$code"
}

# in_staged VERSION [OPTION]... -- COMMAND...: a one-off container of a release that is not installed.
in_staged() {
  obtain "$1"
  override=$state/staged.yaml
  printf 'services: {"%s": {image: "localhost/%s:%s"}}\n' "$service" "$prefix" "$(key "$1")" >"$override"
  shift
  in_one_off "$@"
}
