# shellcheck shell=sh disable=SC2154 # project.sh comes first

# The version of the running container for a service that cannot be asked: as recorded, or else from its tag or its label.
version() {
  id=$(container "$service")
  found=$(inspect '{{.State.Status}} {{.Image}} {{.Config.Image}} {{index .Config.Labels "org.opencontainers.image.version"}}' "$id")
  read -r status image reference labelled <<END
$found
END
  [ "$status" = running ] || fail "the container of $project/$service is $status"
  { recorded "$image" && printf '%s\n' "${1:-}" "$(tag "$reference")" "$labelled"; } | versions | sed 's/^/version=/' | grep -m 1 . ||
    fail "neither the tag nor a label of $reference is a version; set the parameter installed_version"
}
