#!/bin/sh
# released.sh [d9bb2f7|d5ecf2a9]: prints the directory of a build of a release (default: the last), for compatibility tests. Its
# programs are in deploy/bin there. The release is built from git history on first use and cached.
# ROTA_RELEASED names an existing build of the last release instead, and ROTA_RELEASED_D9BB2F7 one of d9bb2f7.
# Exit codes: 0 ready, 1 failed, 2 unknown release, 77 this checkout lacks the commit (the reason is printed last).
set -eu
release=${1:-d5ecf2a9}
case $release in
  d9bb2f7) commit=d9bb2f71bd5eacc50377e0e117745c32de912fcb variable=ROTA_RELEASED_D9BB2F7 ;;
  d5ecf2a9) commit=d5ecf2a91ce7ea28e40cc144eb4c9dfdcc921a26 variable=ROTA_RELEASED ;;
  *)
    echo "released: unknown release $release; use d9bb2f7 or d5ecf2a9" >&2
    exit 2
    ;;
esac
repo=$(cd "$(dirname "$0")/../.." && pwd -P)
. "$repo/deploy/lib/build.sh"

existing=$(printenv "$variable" || true)
if [ -n "$existing" ]; then
  for module in agent cli coordinator; do
    if [ ! -d "$existing/$module/target/lib" ]; then
      echo "released: $variable=$existing has no build of $module" >&2
      exit 1
    fi
  done
  cd "$existing"
  pwd -P
  exit 0
fi

mkdir -p "$(cache_directory)"
tree=$(cd "$(cache_directory)" && pwd -P)/released-$commit
exec 9>"$tree.lock"
flock 9
if [ ! -f "$tree/built" ]; then
  if ! git -C "$repo" cat-file -e "$commit^{commit}" 2>/dev/null; then
    echo "released: commit $commit is not in this checkout; fetch the full history or set $variable" >&2
    exit 77
  fi
  rm -rf "$tree"
  mkdir "$tree"
  git -C "$repo" archive "$commit" | tar -x -C "$tree"
  # Static analysis takes most of the build time and does not change the classes. Later releases run it only with -Plint.
  [ "$release" != d9bb2f7 ] || sed -i '/<compilerArgs>/,/<\/annotationProcessorPaths>/d' "$tree/pom.xml"
  quick_compiler
  (cd "$tree" && maven -q -T2 -Dmaven.test.skip -Denforcer.skip -pl agent,cli,coordinator -am package) >"$tree/build.log" 2>&1 || {
    cat "$tree/build.log" >&2
    exit 1
  }
  "$repo/deploy/lib/class-data.sh" "$tree" >&2
  touch "$tree/built"
fi
echo "$tree"
