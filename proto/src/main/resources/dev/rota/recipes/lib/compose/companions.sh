# shellcheck shell=sh disable=SC2154 # project.sh comes first
# The other images of a release, for the services that move with the service.
# $state/companions/KEY has a line for each: SERVICE IMAGE-ID REFERENCE DIGEST, with - for an unknown digest.

# other_images CONFIGURATION: the moving services whose image is not the service's.
other_images() { group=$(moving "$1") && printf '%s\n' "$group" | except "$(sharing "$1")"; }

companion_records() { cat "$state/companions/$(key "$1")" 2>/dev/null || true; }

# companion_line VERSION SERVICE ID REFERENCE
companion_line() (
  keep "$(key "$1")_$2" "$3"
  echo "$2 $3 $4 $(repository_digest "$3" "$4")"
)

# adopt_companions VERSION: records what their containers run. In an unfinished rollout that may be another release.
adopt_companions() (
  if [ -f "$state/companions/$(key "$1")" ] && { [ -n "${ROTA_IMAGE_RETURNS:-}" ] || [ -f "$state/stopped" ]; }; then exit; fi
  all=$(configuration)
  lines=''
  for each in $(other_images "$all"); do
    id=$(containers "$each" --all | head -n 1)
    [ -n "$id" ] || continue
    found=$(inspect '{{.Image}} {{.Config.Image}}' "$id")
    lines=$lines$(companion_line "$1" "$each" "${found% *}" "${found#* }")$newline
  done
  printf %s "$lines" | store "$state/companions/$(key "$1")"
)

# stage_companions VERSION: pulls what the files will name for them.
stage_companions() (
  all=$(configuration)
  others=$(other_images "$all" | only "$(existing)")
  missing=$(printf '%s\n' "$others" | except "$(companion_records "$1" | cut -d ' ' -f 1)")
  [ -n "$missing" ] || exit 0
  obtain "$1"
  planned=$(
    draft_files ''
    printf '%s\n' "$after"
  )
  lines=$(companion_records "$1")
  for each in $missing; do
    wanted=$(setting "$planned" "$each" image)
    if [ "$wanted" = "$(setting "$all" "$each" image)" ] && [ -n "${ROTA_IMAGE_RETURNS:-}" ]; then continue; fi
    id=$(pull_aside "${wanted%@*}" "$each")
    require_same_release "$each" "$id" "${wanted%@*}"
    lines=$lines$newline$(companion_line "$1" "$each" "$id" "${wanted%@*}")
  done
  printf '%s\n' "$lines" | sed '/^$/d' | store "$state/companions/$(key "$1")"
)

# pull_aside REFERENCE SERVICE: prints the image's id. The tag keeps its image, or the operator's `up` would upgrade that service alone.
pull_aside() (
  before=$(image_id "$1") || before=''
  problem=$(docker pull --quiet "$1" 2>&1) || { [ -n "$before" ] && [ "$before" != "$(used_image "$2")" ]; } ||
    fail "the service $2 moves with $service, but its image $1 cannot be pulled: $problem"
  image_id "$1"
  [ -z "$before" ] || docker tag "$before" "$1"
)

# require_same_release SERVICE ID REFERENCE: a floating tag may have moved since the release was fetched.
require_same_release() (
  case $(tag "$3") in *[0-9].*[0-9].[0-9]*) exit 0 ;; esac
  [ "$(version_label "$(used_image "$1")")" = "$(version_label "$(used_image "$service")")" ] || exit 0
  own=$(version_label "$image") other=$(version_label "$2")
  [ "$own" = "$other" ] || fail "$3 is now version ${other:-unknown}, but the release of $service is ${own:-unknown}; upgrade to latest once both are published"
)

# obtain_companions VERSION
obtain_companions() {
  companion_records "$1" | while read -r each id wanted pinned; do
    if ! image_id "$id" >/dev/null; then
      [ "$pinned" != - ] || fail "the image $wanted of release $1 was removed from this node; load it again"
      pull "$pinned"
    fi
    keep "$(key "$1")_$each" "$id"
  done
}

# require_companions VERSION CONFIGURATION: the files lead to their images.
require_companions() {
  companion_records "$1" | only "$(moving "$2")" | while read -r each id wanted _; do
    [ "$(image_id "$(setting "$2" "$each" image)")" = "$id" ] ||
      fail "the Compose files no longer lead to the image of $each in release $1; something has changed them, or moved $wanted"
  done
}

# major_version ID: as the official images of databases state it, and those built on them.
major_version() {
  docker image inspect --format '{{join .Config.Env "\n"}}' "$1" |
    sed -nE 's/^(PG_MAJOR|MYSQL_MAJOR|MONGO_MAJOR)=//p; s/^MARIADB_VERSION=([0-9]+:)?([0-9]+\.[0-9]+).*/\2/p' | head -n 1
}

# require_same_majors VERSION CONFIGURATION: only a new tag for the service itself is the operator's own choice.
require_same_majors() {
  {
    companion_records "$1"
    [ "$(tag "$reference")" != "$(tag "$(setting "$2" "$service" image)")" ] || echo "$service $image $reference"
  } | only "$(subjects "$(facts "$2")" kind database)" | while read -r each id wanted _; do
    used=$(used_image "$each") || continue
    [ "$used" != "$id" ] || continue
    old=$(major_version "$used") new=$(major_version "$id")
    if [ "$old" != "$new" ]; then
      fail "$wanted would change the database $each from major version ${old:-unknown} to ${new:-unknown}; give that service a tag of its own, and upgrade it by its vendor's procedure"
    fi
    [ -n "$old" ] || [ "$each" = "$service" ] ||
      fail "the database $each would move to $wanted, which does not state its major version; give that service a tag of its own"
  done
}
