# shellcheck shell=sh disable=SC2154 # project.sh comes first
# Finds the applications on this host.

# Prints service=PROJECT/SERVICE for the main service of each application, or unsupported=REASON for a project.
applications() {
  (require_docker) 2>/dev/null || return 0
  projects=$(docker ps --filter "label=$label.oneoff=False" --format "{{urlquery (.Label \"$label.project\")}}") || fail "the container engine does not answer"
  state=$(mktemp -d)
  trap 'rm -rf "$state"' EXIT
  for project in $(printf '%s\n' "$projects" | sort -u); do
    set +e
    found=$(
      set -e
      exec 2>&1
      main_services
    )
    set -e
    printf '%s\n' "$found" | sed -n "/^service=/p; s/^error: /unsupported=$project: /p"
  done
}

main_services() {
  take_snapshot
  active=$(listed | cut -d ' ' -f 2)
  service=$(printf '%s\n' "$active" | head -n 1)
  locate
  require_files
  all=$(configuration)
  known=$(facts "$all") taken=''
  candidates=$(subjects "$known" kind application | only "$active")
  [ -n "$candidates" ] || candidates=$(subjects "$known" kind 'proxy tool' | only "$active")
  [ -n "$candidates" ] || candidates=$(printf '%s\n' "$known" | awk '$1 == "image" && $3 ~ /(^|\/)(rabbitmq|etcd)(:|$)/ { print $2 }' | only "$active")
  [ -n "$candidates" ] || fail "it has only databases or caches, whose major versions need their own procedures"
  for service in $(by_prominence "$known" | only "$candidates"); do
    ! among "$service" "$taken" || continue
    group=$(moving "$all")
    taken="$taken $group"
    is_helper "$group" || echo "service=$project/$service"
  done
}

# by_prominence FACTS: the services, with those first that users reach and that run their image's own command.
by_prominence() {
  printf '%s\n' "$1" | awk '$1 == "kind" { score[$2] += $2 ~ /(^|[-_])(web|app|server|webserver)$/ }
    $1 == "has" { score[$2] += $3 == "entrance" ? 4 : $3 == "command" ? -2 : 0 }
    END { for (name in score) print score[name], name }' | sort -k 1,1nr -k 2,2 | cut -d ' ' -f 2
}

# is_helper SERVICES: they are part of another application.
is_helper() (
  # They call it and write to its database, which a rollback of their own would restore.
  databases=$(objects "$known" 'depends|uses' "$1" | only "$(subjects "$known" kind database)")
  for other in $(objects "$known" 'depends|uses' "$1" | only "$candidates" | except "$1" | only "$(subjects "$known" 'depends|uses' "$databases")"); do
    # If each names the other, the one that comes first is the application.
    if among "$other" "$taken" || [ -z "$(objects "$known" 'depends|uses' "$other" | only "$1")" ]; then exit 0; fi
  done
  # Or it has another publisher and needs them, and they have neither users nor data.
  if objects "$known" has "$1" | grep -qxE 'entrance|data'; then exit 1; fi
  for user in $(subjects "$known" 'depends|uses' "$1" | only "$candidates" | except "$1"); do
    [ "$(owner "$(objects "$known" image "$user")")" = "$(owner "$(objects "$known" image "$service")")" ] || exit 0
  done
  exit 1
)
