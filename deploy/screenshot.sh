#!/bin/sh
# Makes the README's picture from a real rollout of the sample on loopback; takes about a minute.
#
# deploy/screenshot.sh [FILE]
#   FILE: the PNG to write (default: deploy/doc/images/rollout.png)
# Needs chromium and chromedriver on the PATH (Debian: chromium and chromium-driver), or in ROTA_CHROMIUM and ROTA_CHROMEDRIVER.
set -eu
repo=$(cd "$(dirname "$0")/.." && pwd -P)
case ${1:-} in
  -*)
    sed -n '2,/^set/s/^#\( \|$\)//p' "$0"
    case $1 in -h | --help) exit 0 ;; *) exit 2 ;; esac
    ;;
esac
file=${1:-$repo/deploy/doc/images/rollout.png}
. "$repo/deploy/lib/build.sh"
need_jdk
build_tests
mkdir -p "$(dirname "$file")"
work=$(mktemp -d)
"${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
  -cp "$repo/deploy/target/test-classes:$repo/deploy/target/classes:$repo/deploy/target/lib/*:$repo/deploy/target/test-lib/*" \
  dev.rota.browser.ReadmePicture "$repo" "$work" "$file" &
picture=$!
# The program stops what it has started, so its files are removed only after it has ended.
trap 'kill "$picture" 2>/dev/null || :; wait "$picture" 2>/dev/null || :; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
wait "$picture"
echo "wrote $file"
