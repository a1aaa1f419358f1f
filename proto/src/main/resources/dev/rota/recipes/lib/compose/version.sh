# shellcheck shell=sh disable=SC2154 # project.sh comes first
# The version of a service that cannot be asked for it. $state/versions/IMAGE-ID has the one that the agent has given to an image.
#   ROTA_IMAGE_NAMING   yes if the agent names an image whose version is reported as "unnamed"

# The version of the running container: as recorded, or else as named, or else from its tag or its label.
version() {
  id=$(container "$service")
  found=$(inspect '{{.State.Status}} {{.Image}} {{.Config.Image}} {{index .Config.Labels "org.opencontainers.image.version"}}' "$id")
  read -r status image reference labelled <<END
$found
END
  [ "$status" = running ] || fail "the container of $project/$service is $status"
  if [ -n "${ROTA_IMAGE_NAMING:-}" ]; then
    known=$({ recorded "$image" && echo "${1:-}"; } | versions | head -n 1)
    [ -n "$known" ] || [ ! -f "$state/versions/${image#*:}" ] || read -r known <"$state/versions/${image#*:}"
    echo "version=${known:-unnamed}"
    return
  fi
  { recorded "$image" && printf '%s\n' "${1:-}" "$(tag "$reference")" "$labelled"; } | versions | sed 's/^/version=/' | grep -m 1 . ||
    fail "neither the tag nor a label of $reference is a version; set the parameter installed_version"
}

# What the container's image says about itself.
image_details() {
  id=$(container "$service" --all)
  found=$(inspect '{{.Image}} {{.Config.Image}}' "$id")
  printf 'id=%s\nreference=%s\n' "${found% *}" "${found#* }"
  found=$(docker image inspect "${found% *}" | tr '{}[],' '\n')
  printf '%s\n' "$found" | sed -nE 's/^ *"Created": *"(.*)"$/created=\1/p; s/^ *"([^"]+@sha256:[0-9a-f]{64})"$/digest=\1/p
    s/^ *"(org\.opencontainers\.image\.(version|title|ref\.name))": *"(.*)"$/label=\1=\3/p'
}

# name_image ID VERSION: prints the version that the image was given first.
name_image() {
  mkdir -p "$state/versions"
  echo "$2" | store "$state/versions/new.$$"
  ln "$state/versions/new.$$" "$state/versions/${1#*:}" 2>/dev/null || true
  rm "$state/versions/new.$$"
  sed 's/^/version=/' "$state/versions/${1#*:}"
}
