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
  docker ps --quiet | xargs -r docker container inspect --format "{{.Config.Image}}|{{.Name}}|{{.Image}}|{{range \$key := split \"project service oneoff\" \" \"}}{{urlquery (index \$.Config.Labels (print \"$label.\" \$key))}}|{{end}}{{urlquery (index .Config.Labels \"com.docker.swarm.service.name\")}}|{{json .Config.Entrypoint}}{{json .Config.Cmd}}" |
    while IFS='|' read -r named name used owner each oneoff swarm start; do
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
        own=$(docker image inspect --format '{{json .Config.Entrypoint}}{{json .Config.Cmd}}' "$used")
        echo "$([ "$start" = "$own" ] && echo 1 || echo 2)|$owner $named|service=$owner/$each"
      fi
    done | sort | awk -F '|' '!seen[$2]++ { print $3 }'
}

require_files() {
  printf '%s\n' "$files" | tr , '\n' | while IFS= read -r file; do [ -f "$file" ] || fail "the service was created from $file, which does not exist on this host"; done
}

# require_supported: sets $all to the configuration, $group to the moving services, and $together to the companions.
require_supported() {
  require_docker
  take_snapshot
  locate
  require_files
  all=$(configuration)
  for each in $(data_services "$all"); do
    printf '%s\n' "$all" | grep -q "^$each " || fail "the project $project has no service $each"
  done
  [ "$(containers "$service" | wc -l)" -le 1 ] || fail "the service $service has several replicas, which is not supported"
  group=$(moving "$all")
  for each in $group; do require_replaceable "$each"; done
  own=$(setting "$all" "$service" image)
  together=$(companions "$all")
  for each in $(existing | only "$together" | except "$service"); do require_safe_image "$(used_image "$each")"; done
  for each in $(printf '%s\n' "$together" | except "$group $(subjects "$(facts "$all")" kind 'database cache proxy')"); do
    other=$(setting "$all" "$each" image)
    [ "$(repository "$other")" != "$(repository "$own")" ] ||
      fail "the service $each shares data with $service but has the image $other, and would stay on it; give both the same image"
  done
  if [ -n "${ROTA_COMPOSE_MIGRATE:-}" ]; then
    words=$(migration_words 2>&1) || fail "the parameter migrate has an unmatched quote"
    ! printf '%s\n' "$words" | grep -qxE '&&|[|]+|.?;|[0-9]?>+' || fail "the parameter migrate is not run by a shell; write it as: sh -c '...'"
  fi
  [ -z "${ROTA_COMPOSE_WITH:-}" ] || require_reachable_volumes
  # Rota's own edits await a start after an install.
  [ -f "$state/stopped" ] || require_applied "$group"
}

# require_replaceable SERVICE: the operator's `up` must keep the image that Rota has installed.
require_replaceable() {
  named=$(setting "$all" "$1" image)
  if [ -z "$named" ] || { printf '%s\n' "$all" | grep -q "^$1    build:" && used=$(used_image "$1") && [ "$(repository_digest "$used" "$named")" = - ]; }; then
    fail "the service $1 builds its image; push that image to a registry, and name it in the Compose file"
  fi
  case $(setting "$all" "$1" pull_policy):$named in
    :* | missing:* | never:* | if_not_present:* | always:*@* | always:*:*[0-9].*[0-9].[0-9]*) ;;
    *) fail "the service $1 has a pull_policy with which 'docker compose up' changes its image; remove it" ;;
  esac
}

# require_applied SERVICES
require_applied() {
  ids=$(containers "$1")
  [ -n "$ids" ] || return 0
  # Only the resolved configuration has the content of an env_file.
  hashes=$(compose --profile '*' config 2>/dev/null | docker compose --project-name "$project" --file - --profile '*' config --hash '*' 2>/dev/null) || hashes=''
  # shellcheck disable=SC2086 # ids are words
  for each in $(inspect "{{index .Config.Labels \"$label.service\"}} {{index .Config.Labels \"$label.config-hash\"}}" $ids | grep -vxF "${hashes:-none}" | cut -d ' ' -f 1); do
    # The hash differs for some harmless reasons, such as --no-deps or a reference to another container.
    { changing=$(recreated "$each") && ! among "$each" "$changing"; } ||
      { changing=$(recreated --no-deps "$each") && ! among "$each" "$changing"; } ||
      fail "the Compose files of $project have unapplied edits, or the service $each was started with variables of a shell; apply or undo them, because an upgrade would apply them too"
  done
}

# For a product whose data is all of its mounts.
require_reachable_volumes() {
  mounted=$(data_mounts "$all")
  saved_mounts "$mounted" | while IFS='|' read -r owner path _ kind; do [ "$kind" = anonymous ] || require_lasting "$owner" "$path" "$kind"; done
}

# One line for each companion that does not work, and for which an upgrade would therefore wait in vain.
broken_companions() {
  ids=$(containers "$(printf '%s\n' "$together" | except "$service")")
  # shellcheck disable=SC2086 # ids are words
  [ -z "$ids" ] || inspect "{{index .Config.Labels \"$label.service\"}} {{.State.Status}} {{.RestartCount}} {{.State.StartedAt}} {{with index .State \"Health\"}}{{.Status}}{{end}}" $ids |
    while read -r each status restarts since health; do
      if [ "$status" = running ] && [ "$restarts" -ge 3 ] && [ $(($(date +%s) - $(date -d "$since" +%s))) -lt 30 ]; then status=restarting; fi
      if [ "$status $health" = 'running unhealthy' ]; then status=unhealthy; fi
      [ "$status" = running ] || echo "the service $each is $status, and an upgrade would wait for it; repair it, or stop it with 'docker compose stop $each'"
    done
}

warnings() {
  docker ps --format '{{.Names}} {{.Image}}' | sed -nE 's,^([^ ]+) .*(watchtower|ouroboros|whats-up-docker|getwud/|dockcheck|tugtainer).*,warning=the container \1 is another updater: exclude this service from it\, or it may replace the image without a backup,p'
  [ -f "$state/stopped" ] || [ -z "$(ls "$state/fenced" 2>/dev/null)" ] ||
    echo "warning=an unfinished rollout has cleared the restart policy of $project/$service, so it would not start after a reboot; 'rota restart' restores it"
  broken_companions | sed 's/^/warning=/'
  [ -n "${ROTA_COMPOSE_WITH:-}$1" ] || return 0
  [ -n "${ROTA_COMPOSE_WITH:-}" ] || mounted=$(data_mounts "$all")
  saved=$(saved_mounts "$mounted")
  skip_warnings "$mounted"
  [ -z "$1" ] || survey_mounts "$all" "$mounted" "$saved"
  [ -n "${ROTA_COMPOSE_WITH:-}" ] || return 0
  [ -n "$saved" ] || echo "warning=the service has no volume, so nothing is backed up"
  known=$(facts "$all")
  printf '%s\n' "$saved" | grep '|anonymous$' | while IFS='|' read -r owner path source _; do
    ! among "$owner" "$(subjects "$known" kind database)" || [ -z "$(ls -A "$source")" ] ||
      echo "warning=$path of the database $owner is an anonymous volume, which 'docker compose down' loses; move its data to a named volume"
  done
  unsaved=$(unsaved_databases)
  printf '%s\n' "$unsaved" | sed -n 's/..*/warning=& is not backed up, and the old release may not run on what the new one leaves there; back it up yourself/p'
  { printf '%s\n' "$unsaved" && printf '%s\n' "${ROTA_COMPOSE_SKIP:-}" | tr ' ' '\n'; } | sed '/^$/d' | paste -sd '|' | sed -n 's/^./rota_unsaved=&/p'
}

# The service's databases that the backup lacks.
unsaved_databases() {
  databases=$(subjects "$known" kind database | only "$(existing)")
  among "$service" "$(subjects "$known" kind 'database cache')" || for each in $databases; do
    # shellcheck disable=SC2046 # ids are words
    mounts $(containers "$each" --all) | while IFS='|' read -r _ path source writable _; do
      if [ "$writable" != true ] || [ ! -d "$source" ] || [ -z "$(ls -A "$source")" ]; then continue; fi
      case $path/ in /docker-entrypoint-initdb.d/ | /etc/* | /run/* | /var/run/* | *backup*) continue ;; esac
      source=$(readlink -m "$source")
      if has_path "$(skipped_paths "$mounted")" "$source" || ! printf '%s\n' "$mounted" | grep -qF "|$source|"; then echo "the database $each" && break; fi
    done
  done
  objects "$known" external "$group" | except "${databases:+localhost}" | sed 's/^/the database at /'
}

# skip_warnings MOUNTS
skip_warnings() (
  set -f
  for path in ${ROTA_COMPOSE_SKIP:-}; do
    [ -n "$(ROTA_COMPOSE_SKIP=$path named_paths "$1" | existing_within '')" ] ||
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
    echo "rota_project=$project"
    warnings "${1:-}"
  )
  code=$?
  set -e
  [ "$code" = 0 ] || printf '%s\n' "$problem" | grep -q '^error: ' || fail "$problem"
  printf '%s\n' "$problem" | sed -n '/^warning=/p; /^rota_[a-z]*=/p; s/^error: /unsupported_installation=/p'
}

# check VERSION PREVIOUS: all that an install needs, without changing a file.
check() {
  require_supported
  link_volumes "$all"
  # A rollback does not need the hooks of the release that it leaves.
  [ -n "${ROTA_IMAGE_RETURNS:-}" ] || pull_hook_images "$all" "$together"
  [ "$(key "$1")" != "$(key "$2")" ] || return 0
  obtain "$1"
  [ -n "${ROTA_COMPOSE_IMAGES:-}" ] || require_own_release "$1"
  obtain_companions "$1"
  draft_files "$1"
  require_same_images "$all" "$affected"
  pull_hook_images "$after" "$together $affected"
  # A rollback must work whatever the newer release has broken.
  [ -z "${ROTA_IMAGE_RETURNS:-}" ] || return 0
  [ -f "$state/stopped" ] || require_applied "$affected"
  require_same_majors "$1" "$all"
  [ -z "${ROTA_COMPOSE_WITH:-}" ] || require_kept_volumes "$1"
  problem=$(broken_companions | head -n 1)
  [ -z "$problem" ] || fail "$problem"
}

# require_kept_volumes VERSION: a new container inherits an anonymous volume only if its image or the files still have that path.
require_kept_volumes() {
  { sharing "$all" | sed "s/\$/ $image/" && companion_records "$1"; } | while read -r each id _; do
    # shellcheck disable=SC2016 # a template
    declared=$(docker image inspect --format '{{range $path, $_ := index .Config "Volumes"}}{{println $path}}{{end}}' "$id" && printf '%s\n' "$all" | sed -n "s/^$each  *target: //p")
    grep "^$each|.*|anonymous\$" "$state/volumes/mounts.txt" | while IFS='|' read -r _ path source _; do
      has_path "$(printf '%s\n' "$declared" | sed 's,/$,,')" "$path" || [ -z "$(ls -A "$source")" ] ||
        fail "the new image of $each has no volume at $path, and would lose the data there; move it to a named volume, or add $path to skip"
    done
  done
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
