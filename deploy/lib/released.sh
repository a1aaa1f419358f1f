#!/bin/sh
# released.sh [NAME]: prints the directory of a build of a release in releases.txt (default: the last), for compatibility tests. Its
# programs are in deploy/bin there. The release is built from git history on first use and cached.
# ROTA_RELEASED names an existing build of the last release instead, and for example ROTA_RELEASED_D9BB2F7 one of d9bb2f7.
# Exit codes: 0 ready, 1 failed, 2 unknown release, 77 this checkout lacks the commit (the reason is printed last).
set -eu
repo=$(cd "$(dirname "$0")/../.." && pwd -P)
list=$repo/deploy/lib/releases.txt
last=$(tail -n 1 "$list" | cut -d ' ' -f 1)
release=${1:-$last}
commit=$(awk -v name="$release" '!/^#/ && $1 == name "" { print $2 }' "$list")
if [ -z "$commit" ]; then
  echo "released: unknown release $release; see $list" >&2
  exit 2
fi
variable=ROTA_RELEASED
[ "$release" = "$last" ] || variable=ROTA_RELEASED_$(echo "$release" | tr a-f A-F)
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
