#!/bin/sh
# bench-files.sh [OPTION...] [PRODUCT...]: the benchmark "files" of deploy/bench.sh.
set -eu
repo=$(cd "$(dirname "$0")/../.." && pwd -P)
# The databases' users must reach the work directory, and /tmp may be in memory.
exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx512m -XX:+UseSerialGC -Djava.io.tmpdir="${TMPDIR:-/var/tmp}" \
  -cp "$repo/deploy/target/test-classes:$repo/deploy/target/classes:$repo/deploy/target/lib/*" dev.rota.bench.files.FilesBench "$repo" "$@"
