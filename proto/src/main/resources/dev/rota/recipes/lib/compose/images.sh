# shellcheck shell=sh disable=SC2154 # project.sh comes first
# The releases of a service. $state/releases/KEY has one line: VERSION IMAGE-ID REFERENCE DIGEST ARTIFACT, with - for what is unknown.
#   ROTA_IMAGE_NAMED     the repository that the operator has named for this rollout
#   ROTA_IMAGE_RETURNS   yes in a rollback

# The same for 26.07 and 26.7.0.
key() { printf %s "$1" | sed -E 's/(^|\.)0+([0-9])/\1\2/g; s/(\.0)+$//' | tr -c 'A-Za-z0-9.-' _; }
repository() { printf '%s\n' "$1" | sed -E 's/@.*//; s,:[^:/]*$,,'; }
# The same for all names of a repository on Docker Hub, as in ImageNames.
short_repository() { repository "$1" | sed -E 's,^((index\.|registry-1\.)?docker\.io/)?(library/)?,,'; }
tag() { printf '%s\n' "$1" | sed -nE 's/@.*//; s,.*:([^:/]*)$,\1,p'; }
# The version that each line begins with, if any.
versions() { sed -nE 's/^v?([0-9]+(\.[0-9]+)*)([-+_].*)?$/\1/p'; }
image_id() { docker image inspect --format '{{.Id}}' "$1" 2>/dev/null; }
records() { cat "$state"/releases/* 2>/dev/null || true; }
# recorded ID: the version of that image.
recorded() { records | awk -v image="$1" '$2 == image { print $1; exit }'; }

image_name() { docker image inspect --format '{{range .RepoTags}}{{println .}}{{end}}{{range .RepoDigests}}{{println .}}{{end}}{{.Id}}' "$1" | head -n 1; }

# require_safe_image ID: a container inherits its image's volumes and labels, which must not lead Rota to a path of the host.
require_safe_image() (
  # shellcheck disable=SC2016 # a template
  if ! declared=$(docker image inspect --format '{{range $path, $_ := index .Config "Volumes"}}{{printf "volume %q\n" $path}}{{end}}
{{range $name, $_ := index .Config "Labels"}}{{printf "label %q\n" $name}}{{end}}' "$1" 2>&1); then
    # A container can outlive its image.
    case $declared in *[Nn]'o such image'*) exit 0 ;; esac
    fail "cannot inspect the image $1: $declared"
  fi
  path=$(printf '%s\n' "$declared" | sed -n 's/^volume //p' | first_unsafe_path)
  [ -z "$path" ] || fail "the image $(image_name "$1") has the volume $path, whose path has a vertical bar or a control character; use an image without it"
  # project.* names files of the host, and oneoff makes any container pass for a service's. Compose's builds set neither.
  name=$(printf '%s\n' "$declared" | sed -nE "s/^label (\"$label\\.(project\\..*|oneoff)\")\$/\\1/p" | head -n 1)
  [ -z "$name" ] || fail "the image $(image_name "$1") has the label $name, which only Compose may set on a container; use an image without it"
)

# keep VERSION ID: a tag protects an image from `docker image prune`, and a container that never runs from `prune --all`.
keep() {
  # Every image of a release comes through here before it gets a container.
  require_safe_image "$2" || exit
  docker tag "$2" "localhost/$prefix:$(key "$1")"
  if [ "$(inspect '{{.Image}}' "$prefix-$(key "$1")" 2>/dev/null)" != "$2" ]; then
    docker rm --volumes "$prefix-$(key "$1")" >/dev/null 2>&1 || true
    docker create --name "$prefix-$(key "$1")" --network none --no-healthcheck --entrypoint /kept-by-rota "$2" >/dev/null
  fi
}

# kept_names KEY: under which the images of a release are kept.
kept_names() { echo "$1" && companion_records "$1" | while read -r each _; do key "$1_$each" && echo; done; }

# record VERSION ID REFERENCE DIGEST ARTIFACT
record() {
  printf '%s\n' "$3" | grep -qxE '[A-Za-z0-9][A-Za-z0-9._:/@-]*' || fail "'$3' is not the name of an image"
  keep "$1" "$2"
  [ "$(recorded "$2")" = "$1" ] || rm -f "$state/companions/$(key "$1")"
  echo "$*" | store "$state/releases/$(key "$1")"
}

# repository_digest ID REFERENCE: by which the image can be pulled again, or -.
repository_digest() { docker image inspect --format '{{join .RepoDigests "\n"}}' "$1" | while read -r each; do of_repository "$2" "$each" || true; done | grep -m 1 . || echo -; }

# adopt VERSION: records the image of the service's container, unless it is known.
adopt() {
  id=$(container "$service" --all)
  found=$(inspect '{{.Image}} {{.Config.Image}}' "$id")
  known=$(recorded "${found% *}")
  if [ -n "$known" ]; then
    keep "$known" "${found% *}"
  else
    record "$1" "${found% *}" "${found#* }" "$(repository_digest "${found% *}" "${found#* }")" -
  fi
  adopt_companions "${known:-$1}"
}

# `prune --all` leaves an image that is in use only one of its tags, which must be the operator's.
untag_running() {
  known=$(recorded "$(inspect '{{.Image}}' "$(container "$service" --all)")")
  [ -z "$known" ] || kept_names "$(key "$known")" | sed "s,^,localhost/$prefix:," | xargs docker image rm >/dev/null 2>&1 || true
}

pull() {
  image_id "$1" >/dev/null || problem=$(docker pull --quiet "$1" 2>&1) ||
    fail "cannot pull $1: $problem. The node needs access to that registry, and root's 'docker login' if it is private"
}

# obtain VERSION: sets $image, $reference and $digest. An image that was removed is pulled again.
obtain() {
  [ -f "$state/releases/$(key "$1")" ] || fail "this node has no image of release $1; add the release with --image"
  read -r _ image reference digest _ <"$state/releases/$(key "$1")"
  if ! image_id "$image" >/dev/null; then
    [ "$digest" != - ] || fail "the image of release $1 ($reference) was removed from this node; load it again, or add the release with --image"
    pull "$digest"
  fi
  keep "$1" "$image"
}

# of_repository IMAGE REFERENCES: those of the references that are in the image's repository.
of_repository() {
  for candidate in $2; do [ "$(short_repository "$candidate")" != "$(short_repository "$1")" ] || echo "$candidate"; done | grep .
}

# permitted REFERENCES IMAGE: those that may replace the image. All clusters of a recipe share one catalogue.
permitted() {
  of_repository "${ROTA_IMAGE_NAMED:-}" "$1" || of_repository "$2" "$1" ||
    fail "the release is the image $(echo "$1" | paste -sd ' '), but the service $service runs $2; check the cluster and the version." \
      "If the service has moved to another repository, plan again and name it with --image"
}

# load FILE: sets $image to that of $reference. Loading moves tags, which must not upgrade this service before its turn, nor another.
load() {
  tags=$(for name in $names; do if before=$(image_id "$name"); then echo "$before $name"; fi; done)
  loaded=$(docker load --quiet --input "$1" 2>&1) || fail "cannot load the image archive: $loaded"
  image=$(image_id "$reference") || image=''
  printf '%s\n' "$tags" | xargs -r -n 2 docker tag
  [ -n "$image" ] || fail "the archive must hold exactly one tagged image of the service; make it with 'docker save NAME:TAG'"
}

# stage VERSION PREVIOUS FILE SHA256: the file is an image archive, or a tar whose one entry holds NAME:TAG@DIGEST.
stage() {
  adopt "$2"
  stage_image "$@"
  stage_companions "$1"
  obtain_companions "$1"
}

stage_image() {
  if [ -z "$3" ]; then
    obtain "$1"
    return
  fi
  kept='' artifact='' pinned=''
  [ ! -f "$state/releases/$(key "$1")" ] || read -r _ _ kept _ artifact <"$state/releases/$(key "$1")"
  if [ "$artifact" = "$4" ] && (obtain "$1") 2>/dev/null; then return; fi
  if [ "$(head -c 10 "$3" | tr -d '\0')" = rota-image ]; then
    pinned=$(tar -xOf "$3" rota-image)
    names=${pinned%@*}
  else
    names=$(tar -xOf "$3" manifest.json | tr -d '[:space:]' | grep -oE '"RepoTags":\["[^]]*' | cut -d '[' -f 2 | tr -d '"' | tr , '\n')
  fi
  all=$(configuration)
  expected=$(setting "$all" "$service" image)
  # A rollback returns to the repository that the service had then, whatever the catalogue has under that version now.
  if [ -n "${ROTA_IMAGE_RETURNS:-}" ] && [ -n "$kept" ]; then
    expected=$kept
    if ! (permitted "$names" "$kept") >/dev/null 2>&1; then
      obtain "$1"
      return
    fi
  fi
  [ -n "$names" ] || fail "the release is not an archive of a tagged image; add it with --image, or make it with 'docker save NAME:TAG'"
  reference=$(permitted "$names" "$expected")
  if [ -n "$pinned" ]; then
    digest=$(repository "$pinned")@${pinned#*@}
    pull "$digest"
    record "$1" "$(image_id "$digest")" "$reference" "$digest" "$4"
  else
    load "$3"
    record "$1" "$image" "$reference" - "$4"
  fi
}

# releases [all]: for the agent, the artifact of the container's image, or the releases that are available and installed.
releases() {
  [ -n "$(records)" ] || return 0
  if [ $# = 0 ]; then
    id=$(containers "$service" --all)
    [ -z "$id" ] || records | awk -v used="$(inspect '{{.Image}}' "${id%%[!0-9a-f]*}")" '$2 == used && $5 != "-" { print "artifact=" $5 }'
    return
  fi
  locate
  all=$(configuration)
  named=$(image_id "$(setting "$all" "$service" image)") || true
  records | while read -r version image _ digest _; do
    if [ "$digest" != - ] || image_id "$image" >/dev/null; then echo "available=$version"; fi
    if [ "$image" = "$named" ]; then echo "installed=$version"; fi
  done
}

# clean VERSION PREVIOUS: keeps those two, the newest three, and the newest that has no artifact in the catalogue.
clean() {
  count=0 adopted=''
  # shellcheck disable=SC2045 # keys are words
  for name in $(ls -t "$state/releases"); do
    count=$((count + 1))
    if [ -z "$adopted" ] && [ "$(cut -d ' ' -f 5 "$state/releases/$name")" = - ]; then
      adopted=$name
    elif [ "$count" -gt 3 ] && ! among "$name" "$(key "$1") $(key "$2")"; then
      rm "$state/releases/$name"
      for each in $(kept_names "$name"); do
        docker rm --volumes "$prefix-$each" >/dev/null 2>&1 || true
        docker image rm "localhost/$prefix:$each" >/dev/null 2>&1 || true
      done
      rm -f "$state/companions/$name"
    fi
  done
}
