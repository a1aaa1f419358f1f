#!/bin/sh
# Measures Rota's latencies and compares each with this machine's baseline from the same run. A measurement that this machine does not
# support is reported as skipped. Only "targets" and "idle" check limits.
#
# deploy/bench.sh targets [--package DIR] [DIRECTORY]
#   `rota status` against `java -version`, an agent's memory, and the first no-op rollout of 10 real agents against Ansible, which must be
#   installed; takes about a minute and exits with 3 if a target is missed. --package measures an unpacked package instead of deploy/bin.
#   "steps" is another name for it.
# deploy/bench.sh [commits|notes|windows|agents|scale|console|reads|failover|ejabberd|census|certificate|all] [DIRECTORY]
#   commits    commits to the journal, compared with plain synced writes
#   notes      reading release notes, compared with plain decoding
#   windows    computing when maintenance windows open, compared with plain time conversion
#   agents     10,000 agents on one coordinator: connecting, resident memory, CPU, reconnecting after kill -9; takes about three
#              minutes, 3 GB of memory and 10,500 open files (ulimit -Hn)
#   scale      upgrades one cluster of 100 simulated nodes and one of 1,000 at --max-unavailable 10%, and compares time and coordinator
#              memory per node; fails if a rollout fails or takes out too many nodes
#   console    loads the console's pages with 1,000 simulated nodes in Chromium, compared with the same bytes served statically, and times
#              rollouts with no browser, a watching one and stalled ones; takes about four minutes.
#              BENCH_JAVA_OPTS=-Dbench.console.screenshots=DIR saves a picture of each page
#   reads      the commands and console pages that change no node, with 10 simulated nodes and with 800; needs curl, and takes about three minutes
#   failover   how long three coordinators take to elect a new leader
#   ejabberd   the duration and overhead of a soft upgrade, and the downtime of a full stop behind haproxy against a bare upgrade of one node; needs root and takes about
#              twenty minutes. ROTA_EJABBERD_RELEASES may name a directory with the packages of the real 23.04
#   census     what the census adds to that soft upgrade, and how its time grows with ten times the data; needs root
#   certificate
#              `rota reconfigure` of a new certificate on three ejabberd nodes, against a loop of `systemctl reload`; needs root
#   all        all of the above; the default
# deploy/bench.sh backup [--size MB] [--scale N] [--files N] [DIRECTORY]
#   a verified backup and a restore, compared with tar, zstd and SHA-256, with peak memory: 600 MB in 600 files, then 10 times as much, which
#   needs 20 GB of disk; --scale 1 omits that
# deploy/bench.sh reuse [--size MB] [--files N] [DIRECTORY]
#   a first backup, and three later ones after 1 % has changed, compared with tar, zstd and SHA-256: 10,000 MB in 100,000 files; needs 21 GB of disk
# deploy/bench.sh outage [--size MB] [DIRECTORY]
#   the outage that a client sees while a Compose service is upgraded, with 50 MB of files and with 5,000; needs root and 15 GB of disk
# deploy/bench.sh files [--size MB] [--files N] [--rounds N] [--stable TIME] [--steps] [nextcloud|seafile|mattermost]...
#   the outage of an upgrade and of its rollback with 10,000 MB in 100,000 files against 10 MB, and the room that they take; needs root and
#   25 GB in TMPDIR (default: /var/tmp). --stable 0s omits the wait after each outage, and --steps prints the time of each step
# deploy/bench.sh copy [--size MB] [DIRECTORY]
#   what a copy to a restic repository adds to the outage, and how much of 2,000 MB it sends again; needs root, weed and 15 GB of disk
# deploy/bench.sh idle [--deb FILE] [DIRECTORY]
#   the memory and CPU time of a single server with eight idle Compose projects; needs root, takes about 23 minutes and exits with 3 if
#   a target is missed
# DIRECTORY: the work directory (default: below deploy/target, on the same disk as the sources).
set -eu
repo=$(cd "$(dirname "$0")/.." && pwd -P)
position=0 option=''
for argument; do
  position=$((position + 1))
  case $argument in
    --*) option=$argument ;;
    *[![:space:]]*) option='' ;;
    *)
      echo "bench: ${option:-argument $position} must not be empty" >&2
      exit 2
      ;;
  esac
done
which=all
case ${1:-} in
  -h | --help)
    sed -n '2,/^set/s/^#\( \|$\)//p' "$0"
    exit 0
    ;;
  targets | idle | backup | reuse | outage | files | copy | commits | notes | windows | agents | steps | scale | console | reads | failover | ejabberd | census | certificate | all)
    which=$1
    shift
    ;;
esac
[ "$which" != steps ] || which=targets
. "$repo/deploy/lib/build.sh"
need_jdk
[ "$which ${1:-}" = 'targets --package' ] || build_tests
[ "$which" != targets ] || exec "$repo/deploy/lib/bench-targets.sh" "$@"
[ "$which" != idle ] || exec "$repo/deploy/lib/bench-idle.sh" "$@"
[ "$which" != backup ] || exec "$repo/deploy/lib/bench-backup.sh" "$@"
[ "$which" != reuse ] || exec "$repo/deploy/lib/bench-reuse.sh" "$@"
[ "$which" != outage ] || exec "$repo/deploy/lib/bench-outage.sh" "$@"
[ "$which" != files ] || exec "$repo/deploy/lib/bench-files.sh" "$@"
[ "$which" != copy ] || exec "$repo/deploy/lib/bench-copy.sh" "$@"
directory=${1:-$repo/deploy/target/bench}
if [ "$which" = all ]; then
  "$repo/deploy/lib/bench-targets.sh" "$directory" || case $? in
    3 | 77) ;; # missed or skipped, as it has printed
    *) exit 1 ;;
  esac
fi
mkdir -p "$directory"
work=$(mktemp -d "$directory/run.XXXXXX")
# It plays thousands of agents: they must not take the processors for compiling what each of them would hardly use, nor all stand still
# while their common garbage is collected.
"${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xms2g -Xmx2g -Xmn1400m -XX:MetaspaceSize=128m -XX:+UseSerialGC -XX:MaxInlineLevel=5 -XX:FreqInlineSize=60 -XX:InlineSmallCode=800 \
  -Djava.util.logging.config.file=/dev/null \
  -Dio.grpc.netty.shaded.io.netty.leakDetection.level=disabled ${BENCH_JAVA_OPTS:-} \
  -cp "$repo/deploy/target/test-classes:$repo/deploy/target/classes:$repo/agent/target/classes:$repo/coordinator/target/classes:$repo/proto/target/classes:$repo/coordinator/target/lib/*:$repo/deploy/target/lib/*:$repo/deploy/target/test-lib/*" \
  dev.rota.bench.Bench "$which" "$work" "$repo" &
bench=$!
# Bench ends what it has started; nothing is removed under its feet.
trap 'kill "$bench" 2>/dev/null || :; wait "$bench" 2>/dev/null || :; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
wait "$bench"
