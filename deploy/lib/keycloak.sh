#!/bin/sh
# keycloak.sh: prints the directory of Keycloak, which is downloaded from Maven Central on first use and cached.
set -eu
repo=$(cd "$(dirname "$0")/../.." && pwd -P)
# shellcheck source=deploy/lib/build.sh
. "$repo/deploy/lib/build.sh"
version=26.5.6
home=$(cache_directory)/keycloak-$version

mkdir -p "$(cache_directory)"
exec 9> "$home.lock"
flock 9
if [ ! -d "$home" ]; then
  rm -rf "$home.new"
  mkdir "$home.new"
  (cd "$repo" && maven -q -N dependency:copy "-Dartifact=org.keycloak:keycloak-quarkus-dist:$version:tar.gz" "-DoutputDirectory=$home.new") >&2
  tar -C "$home.new" --strip-components=1 -xzf "$home.new"/*.tar.gz
  rm "$home.new"/*.tar.gz
  mv "$home.new" "$home"
fi
echo "$home"
