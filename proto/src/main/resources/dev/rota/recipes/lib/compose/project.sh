# shellcheck shell=sh disable=SC2154 # replace.sh comes first
# The Compose project around one service. The files of this directory are joined into one script, with main.sh last.
#   ROTA_COMPOSE_SERVICE   PROJECT/SERVICE
#   ROTA_COMPOSE_STATE     a directory for records
#   ROTA_COMPOSE_WITH      other services that hold the service's data, and are stopped and backed up with it
set -eu
umask 077
# Compose would prefer it to the value in .env.
unset TZ
project=${ROTA_COMPOSE_SERVICE%%/*} service=${ROTA_COMPOSE_SERVICE#*/} state=$ROTA_COMPOSE_STATE
label=com.docker.compose
# The beginning of the names of Rota's own containers and tags.
# shellcheck disable=SC2034 # read by the other files
prefix=rota-$(printf %s "$project-$service" | tr '[:upper:]' '[:lower:]' | tr -cs 'a-z0-9' -)

fail() {
  printf 'error: %s\n' "$*" >&2
  exit 1
}

# Replaces a file atomically and durably with standard input.
store() { mkdir -p "${1%/*}" && cat >"$state/new.$$" && sync "$state/new.$$" && mv -f "$state/new.$$" "$1"; }

# among WORD LIST
# shellcheck disable=SC2140 # two bracket expressions
among() { case " $2 " in *[" $newline"]"$1"[" $newline"]*) ;; *) return 1 ;; esac }

inspect() { docker container inspect --format "$@"; }

# A container that Compose has not made has its image's labels. urlquery keeps one from forging fields, and changes no valid name.
list_containers() {
  docker ps --all --filter "label=$label.project=$project" --filter "label=$label.oneoff=False" --format "{{.ID}} {{urlquery (.Label \"$label.service\")}} {{.State}}" ||
    fail "the container engine does not answer"
}

# Each call of docker costs tens of milliseconds, so a command lists the containers once, and again after it has changed them.
take_snapshot() { snapshot=$(list_containers); }

# listed [--all]: the project's running containers, or all, newest first, as ID SERVICE.
listed() (
  [ -n "${snapshot:-}" ] || take_snapshot || exit
  while read -r id owner status; do
    case ${1:-}:$status in --all:?* | :running | :paused | :restarting) echo "$id $owner" ;; esac
  done <<END
$snapshot
END
)

# The services that have a container.
existing() (all=$(listed --all) && printf '%s\n' "$all" | cut -d ' ' -f 2)

# containers SERVICES [--all]: their ids.
containers() (
  all=$(listed "${2:-}") || exit
  while read -r id owner; do
    if [ -n "$id" ] && among "$owner" "$1"; then echo "$id"; fi
  done <<END
$all
END
)

no_container() { fail "the Compose service $project/$1 has no container; 'docker compose create' makes one without starting it"; }

# container SERVICE [--all]: the id of its newest container.
container() (
  ids=$(containers "$@") || exit
  [ -n "$ids" ] || [ $# != 1 ] || fail "the Compose service $project/$1 is not running"
  [ -n "$ids" ] || no_container "$1"
  echo "${ids%%"$newline"*}"
)

# Sets $directory, $files (separated by commas) and $env_file. They are recorded, because `docker compose down` removes the labels.
locate() {
  id=$(containers "$service" --all) || exit
  if [ -n "$id" ]; then
    id=${id%%"$newline"*}
    require_safe_image "$(inspect '{{.Image}}' "$id")" || exit
    found=$(inspect "{{range \$key := split \"working_dir config_files environment_file\" \" \"}}{{index \$.Config.Labels (print \"$label.project.\" \$key)}}|{{end}}" \
      "$id") || exit
    [ "$found" = "$(cat "$state/project" 2>/dev/null)" ] || printf '%s\n' "$found" | store "$state/project"
  fi
  [ -f "$state/project" ] || fail "no container belongs to a Compose service $project/$service"
  IFS='|' read -r directory files env_file _ <"$state/project"
}

# compose ARGUMENT...: with the files that the operator used. With $draft set, a file's draft takes its place.
compose() (
  IFS=,
  set -f
  options=''
  for file in $files${override:+,$override}; do options=$options,--file,$(drafted "$file"); done
  for file in ${env_file:-${draft:+$directory/.env}}; do
    [ ! -e "$(drafted "$file")" ] || options=$options,--env-file,$(drafted "$file")
  done
  # shellcheck disable=SC2086 # split at commas
  cd "$directory" && exec docker compose --project-name "$project" --project-directory "$directory" --ansi never ${options#,} "$@"
)
drafted() { if [ -n "${draft:-}" ] && [ -e "$1.rota-new" ]; then echo "$1.rota-new"; else echo "$1"; fi; }

# The resolved configuration of all services, with the service's name before each line. It contains secrets.
configuration() (
  text=$(compose --profile '*' config 2>&1) || fail "docker compose cannot read the files of $project: $(printf '%s\n' "$text" | tail -n 1)"
  printf '%s\n' "$text" | awk '/^[a-z]/ { inside = $1 == "services:"; next }
    inside && /^  [^ ]/ { name = $1; gsub(/[":\047]/, "", name); next }
    inside { print name $0 }'
)

# setting CONFIGURATION SERVICE KEY
setting() { printf '%s\n' "$1" | sed -n "s/^$2    $3: *[\"']\\{0,1\\}\\([^\"']*\\).*/\\1/p"; }

# having CONFIGURATION KEYS: the services that have one of the keys, which are separated by bars.
having() { printf '%s\n' "$1" | sed -nE "s/^([^ ]+)    ($2):.*/\\1/p"; }

# sharing CONFIGURATION: the services that have the service's image.
sharing() {
  printf '%s\n' "$1" | awk -v image="$(setting "$1" "$service" image)" '/^[^ ]+    image:/ { gsub(/["\047]/, ""); if ($3 == image) print $1 }'
}

# recreated [--no-deps] SERVICE...: the services whose containers `docker compose up` would replace, with the ones that these depend on.
recreated() (
  text=$(compose --dry-run up --no-start --no-build --pull never "$@" 2>&1) || exit
  docker ps --all --filter "label=$label.project=$project" --format "{{.Names}} {{.Label \"$label.service\"}}" | while read -r name owner; do
    if printf '%s\n' "$text" | grep -qE " $name +Recreate"; then echo "$owner"; fi
  done
)

# service_named HOST: the running service that has this name on one of the project's networks, if any.
service_named() {
  listed | while read -r id owner; do
    if [ "$owner" = "$1" ] || among "$1" "$(inspect '{{range .NetworkSettings.Networks}}{{join .Aliases " "}} {{end}}' "$id")"; then echo "$owner" && break; fi
  done
}

# The address at which the host reaches the running container.
address() {
  id=$(container "$service") && found=$(inspect '{{range .NetworkSettings.Networks}}{{with .IPAddress}}{{.}} {{end}}{{end}}127.0.0.1' "$id") || exit
  # For a network without an address, newer engines print "invalid IP".
  printf '%s\n' "$found" | tr ' ' '\n' | grep -m 1 '^[0-9]'
}
