# shellcheck shell=sh
# What an empty host needs: sh setup list|prepare ROOT PROJECT USER ENGINE SNAPSHOT SAVED IMAGES
set -eu
command=$1 root=$2 project=$3 user=$4 engine=$5 snapshot=$6 saved=$7 images=$8

as_user() { runuser -u "$user" -- "$@"; }

list() {
  printf '%s\n' "release=$root" "file=$root/projects" "file=$snapshot" "needs=$(command -v curl)" "needs=$(command -v sudo)"
  printf 'directory=%s\n' "$saved" "$images" "$(getent passwd "$user" | cut -d : -f 6)"
}

# The vendor's script installs the container engine, and gets the images.
prepare() {
  cd "$root"
  [ -n "$images" ] || SUDO_USER=$user SUDO_COMMAND="$root/ac-self-hosted.sh -i" ./ac-self-hosted.sh -i
  volumes=$(as_user "${engine:-$(command -v docker || command -v podman)}" volume ls --quiet)
  ! printf '%s\n' "$volumes" | grep -q "^${project}_" || echo "survived=the project $project has volumes"
  if [ -z "$images" ]; then
    as_user ./ac-self-hosted.sh -n "$project" upgrade
  elif [ -d container-images/ ]; then
    as_user ./ac-self-hosted.sh -n "$project" load
  else
    echo "error: the offline images are missing; copy them to $(readlink -m container-images)"
    exit 1
  fi
}

case $command in
  list) list ;;
  prepare) prepare ;;
  *) echo "error: unknown command $command" && exit 1 ;;
esac
