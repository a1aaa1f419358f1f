#!/bin/sh
# Prints the directory of a build of the last release, for compatibility tests; its programs are in deploy/bin there. The release is
# built from git history on first use and cached. ROTA_RELEASED names an existing build instead.
# Exit codes: 0 ready, 1 failed, 77 this checkout lacks the commit (the reason is printed last).
set -eu
commit=d9bb2f71bd5eacc50377e0e117745c32de912fcb
repo=$(cd "$(dirname "$0")/../.." && pwd -P)
. "$repo/deploy/lib/build.sh"

if [ -n "${ROTA_RELEASED:-}" ]; then
  for module in agent cli coordinator; do
    if [ ! -d "$ROTA_RELEASED/$module/target/lib" ]; then
      echo "released: ROTA_RELEASED=$ROTA_RELEASED has no build of $module" >&2
      exit 1
    fi
  done
  cd "$ROTA_RELEASED"
  pwd -P
  exit 0
fi

mkdir -p "$(cache_directory)"
tree=$(cd "$(cache_directory)" && pwd -P)/released-$commit
exec 9>"$tree.lock"
flock 9
if [ ! -f "$tree/built" ]; then
  if ! git -C "$repo" cat-file -e "$commit^{commit}" 2>/dev/null; then
    echo "released: commit $commit is not in this checkout; fetch the full history or set ROTA_RELEASED" >&2
    exit 77
  fi
  rm -rf "$tree"
  mkdir "$tree"
  git -C "$repo" archive "$commit" | tar -x -C "$tree"
  # Static analysis takes most of the build time and does not change the classes.
  sed -i '/<compilerArgs>/,/<\/annotationProcessorPaths>/d' "$tree/pom.xml"
  export MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}"
  (cd "$tree" && maven -q -T2 -Dmaven.test.skip -Denforcer.skip -pl agent,cli,coordinator -am package) >"$tree/build.log" 2>&1 || {
    cat "$tree/build.log" >&2
    exit 1
  }
  "$repo/deploy/lib/class-data.sh" "$tree" >&2
  touch "$tree/built"
fi
echo "$tree"
