# shellcheck shell=sh
# The images are fetched while the server is down, so their source is tested before.
#   sh images registry GLOBAL-YAML [ENGINE]   fails unless the registry answers the container engine
#   sh images present DIRECTORY ROOT          fails unless the offline images can be loaded
command=$1

fail() { printf 'error: %s\n' "$*"; exit 1; }

if [ "$command" = present ]; then
  [ -n "$(find "$2/" -maxdepth 1 -type f -readable -size +0 -print -quit 2>/dev/null)" ] ||
    fail "$(id -un) finds no images in $2: copy there what that release's './ac-self-hosted.sh download' writes to container-images"
  [ -L "$3/container-images" ] || [ ! -e "$3/container-images" ] || fail "move $3/container-images away: Rota links $2 there"
  exit 0
fi
registry=$(sed -nE "/^image:/,/^[^[:space:]#]/s/^ +url: *[\"']?([^\"'#[:space:]]*).*/\\1/p" "$2" | head -n 1)
: "${registry:=europe-west1-docker.pkg.dev/appcircle/docker-registry}"
engine=${3:-$(command -v docker || command -v podman)}
# The engine has proxy settings and certificates of its own. A refusal of an image that does not exist shows that the registry answers.
answer=$(timeout 120 "$engine" pull "$registry/rota-connection-test:none" 2>&1 </dev/null) ||
  printf '%s\n' "$answer" | grep -qiE '(manifest|name) unknown|(:none|manifest).* not found|access denied|denied:|is denied|unauthorized|unauthenticated|no basic auth|40[134]\b' ||
  fail "the registry $registry does not answer ($answer). For a host without access to it, set the parameter images"
