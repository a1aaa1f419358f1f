# shellcheck shell=sh disable=SC2154 # project.sh comes first
# Finds services, and what keeps one from being upgraded safely.
#   ROTA_COMPOSE_IMAGES   an extended regular expression for the repositories of the product's images

require_docker() {
  command -v docker >/dev/null || fail "Docker is not installed$(! command -v podman >/dev/null || echo ', and Podman is not supported')"
  engine=$(docker version --format '{{json .Server}}' 2>&1) || fail "$(id -un) cannot reach Docker: $(printf '%s\n' "$engine" | tail -n 1)"
  case $engine in *[Pp]odman*) fail "the container engine is Podman, which is not supported" ;; esac
}

# Prints service=PROJECT/SERVICE for each running service of the product, or unsupported=REASON. Of a project's services with one
# image, it is the one that keeps the image's entrypoint and command, or else the first.
find_services() {
  if ! problem=$(require_docker 2>&1); then
    if command -v podman >/dev/null; then
      podman ps --format '{{.Image}}' | sed -E 's,:[^:/]*$,,' | grep -qE "${ROTA_COMPOSE_IMAGES:-.}" && echo "unsupported=${problem#error: }"
    fi
    return 0
  fi
  docker ps --quiet | xargs -r docker container inspect --format "{{.Config.Image}}|{{.Name}}|{{.Image}}|{{range \$key := split \"project service oneoff\" \" \"}}{{index \$.Config.Labels (print \"$label.\" \$key)}}|{{end}}{{index .Config.Labels \"com.docker.swarm.service.name\"}}|{{json .Config.Entrypoint}}{{json .Config.Cmd}}" |
    while IFS='|' read -r named name image owner each oneoff swarm start; do
      case ${ROTA_COMPOSE_IMAGES:-}:$named in
        *nextcloud*:*nextcloud*/aio-nextcloud* | *nextcloud*:*nextcloud*/all-in-one*)
          echo "0|aio|unsupported=Nextcloud All-in-One manages its own containers; update it in its own interface" && continue ;;
      esac
      [ "$oneoff" != True ] || continue
      repository "$named" | grep -qE "${ROTA_COMPOSE_IMAGES:-.}" || continue
      if [ -n "$swarm" ]; then
        echo "0|$swarm|unsupported=$swarm is a service of Docker Swarm, which is not supported"
      elif [ -z "$each" ]; then
        echo "0|$name|unsupported=the container ${name#/} was not started by Docker Compose"
      else
        own=$(docker image inspect --format '{{json .Config.Entrypoint}}{{json .Config.Cmd}}' "$image")
        echo "$([ "$start" = "$own" ] && echo 1 || echo 2)|$owner $named|service=$owner/$each"
      fi
    done | sort | awk -F '|' '!seen[$2]++ { print $3 }'
}

# require_supported: sets $all to the configuration.
require_supported() {
  require_docker
  locate
  each_file | sed '$d' | while IFS= read -r file; do [ -f "$file" ] || fail "the service was created from $file, which does not exist on this host"; done
  all=$(configuration)
  if [ -z "$(setting "$all" "$service" image)" ] || printf '%s\n' "$all" | grep -q "^$service    build:"; then
    fail "the service $service builds its image; push that image to a registry, and name it in the Compose file"
  fi
  for each in $(data_services "$all"); do
    printf '%s\n' "$all" | grep -q "^$each " || fail "the project $project has no service $each"
  done
  [ "$(containers "$service" | wc -l)" -le 1 ] || fail "the service $service has several replicas, which is not supported"
  for each in $(sharing "$all"); do
    case $(setting "$all" "$each" pull_policy) in
      '' | missing | never | if_not_present) ;;
      *) fail "the service $each has a pull_policy with which 'docker compose up' changes its image; remove it" ;;
    esac
    ! printf '%s\n' "$all" | grep -qE "^[^ ]+    network_mode: service:$each\$" || fail "another service uses the network of $each, and would lose it with that container"
  done
  own=$(setting "$all" "$service" image)
  for each in $(companions "$all"); do
    other=$(setting "$all" "$each" image)
    [ "$other" = "$own" ] || [ "$(repository "$other")" != "$(repository "$own")" ] ||
      fail "the service $each shares data with $service but has the image $other, and would stay on it; give both the same image"
  done
  # Rota's own edits await a start after an install.
  [ -f "$state/stopped" ] || require_applied
}

require_applied() {
  for each in $(sharing "$all"); do
    for id in $(containers "$each"); do
      # The hash differs for some harmless reasons, such as an env_file.
      [ "$each $(inspect "{{index .Config.Labels \"$label.config-hash\"}}" "$id")" = "$(compose --profile '*' config --hash "$each" 2>/dev/null)" ] ||
        { changing=$(recreated "$each") && ! among "$each" "$changing"; } ||
        fail "the Compose files of $project have unapplied edits, or the service $each was started with variables of a shell; apply or undo them, because an upgrade would apply them too"
    done
  done
}

# For a product whose data is all of its mounts.
require_named_volumes() {
  saved_mounts "$(data_mounts "$all")" | while IFS='|' read -r owner path _ kind; do require_lasting "$owner" "$path" "$kind"; done
}

warnings() {
  docker ps --format '{{.Names}} {{.Image}}' | sed -nE 's,^([^ ]+) .*(watchtower|ouroboros|whats-up-docker|getwud/|dockcheck|tugtainer).*,warning=the container \1 is another updater: exclude this service from it\, or it may replace the image without a backup,p'
  [ -f "$state/stopped" ] || [ -z "$(ls "$state/fenced" 2>/dev/null)" ] ||
    echo "warning=an unfinished rollout has cleared the restart policy of $project/$service, so it would not start after a reboot; 'rota restart' restores it"
  [ -n "${ROTA_COMPOSE_WITH:-}$1" ] || return 0
  mounted=$(data_mounts "$all")
  saved=$(saved_mounts "$mounted")
  skip_warnings "$mounted"
  [ -z "$1" ] || survey_mounts "$all" "$mounted" "$saved"
  [ -n "${ROTA_COMPOSE_WITH:-}" ] || return 0
  [ -n "$saved" ] || echo "warning=the service has no volume, so nothing is backed up"
  # shellcheck disable=SC2046 # ids are words
  mounts $(listed --all | cut -d ' ' -f 1) | while IFS='|' read -r owner path source writable kind; do
    if [ "$writable" = true ] && [ "$kind" != bind ] && ! printf '%s\n' "$saved" | grep -qF "|$source|"; then echo "warning=$owner:$path is not backed up"; fi
  done
}

# skip_warnings MOUNTS
skip_warnings() (
  set -f
  for path in ${ROTA_COMPOSE_SKIP:-}; do
    [ -n "$(ROTA_COMPOSE_SKIP=$path skipped_paths "$1" | existing_within '')" ] ||
      echo "warning=skip names $path, which is not a mount of the service and does not exist in one; check its spelling"
  done
)

# survey [restores]: reports a refusal as a fact. The argument says that the recipe's rollback restores the mounts.
survey() {
  set +e
  problem=$(
    set -e
    exec 2>&1
    require_supported
    [ -z "${ROTA_COMPOSE_WITH:-}" ] || require_named_volumes
    warnings "${1:-}"
  )
  code=$?
  set -e
  [ "$code" = 0 ] || printf '%s\n' "$problem" | grep -q '^error: ' || fail "$problem"
  printf '%s\n' "$problem" | sed -n '/^warning=/p; /^rota_mount=/p; s/^error: /unsupported_installation=/p'
}

# check VERSION PREVIOUS: all that an install needs, without changing a file.
check() {
  require_supported
  [ -z "${ROTA_COMPOSE_WITH:-}" ] || require_named_volumes
  link_volumes "$all"
  [ "$(key "$1")" != "$(key "$2")" ] || return 0
  obtain "$1"
  [ -n "${ROTA_COMPOSE_IMAGES:-}" ] || require_own_release "$1"
  draft_files
}

# require_own_release VERSION: the generic recipe cannot ask a service for its version.
require_own_release() {
  tagged=$(key "$(tag "$reference" | versions)")
  if [ -z "$tagged" ] || [ "$(cut -d ' ' -f 5 "$state/releases/$(key "$1")")" = - ]; then return; fi
  # The tag 2.5 may be release 2.5.3.
  case $(key "$1"). in "$tagged".*) return ;; esac
  case $tagged in "$(key "$1")".*) return ;; esac
  fail "release $1 is the image $reference, whose tag is another version; remove the release, and add it as $(tag "$reference" | versions)"
}
