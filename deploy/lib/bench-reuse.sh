#!/usr/bin/env bash
# bench-reuse.sh [--size MB] [--files N] [DIRECTORY]: the benchmark of later backups in deploy/bench.sh.
set -euo pipefail
export LC_ALL=C
deploy=$(cd "$(dirname "$0")/.." && pwd -P)
size=10000 files=100000 directory=$deploy/target/bench

fail() {
  echo "bench.sh reuse: $*" >&2
  exit 2
}

while [ $# -gt 0 ]; do
  case $1 in
    --size | --files)
      [[ ${2:-} =~ ^[1-9][0-9]{0,7}$ ]] || fail "$1 takes a positive number"
      declare "${1#--}=$2"
      shift
      ;;
    -*) fail "unknown option $1" ;;
    *) directory=$1 ;;
  esac
  shift
done
for program in tar zstd openssl; do command -v "$program" >/dev/null || fail "the reference pipeline needs $program"; done
mkdir -p "$directory"
work=$(mktemp -d "$(realpath "$directory")/run.XXXXXX")
agent=
trap '[ -z "$agent" ] || { kill "$agent" && wait "$agent"; } 2>/dev/null || :; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
cd "$work"

# Directories of 1,000 incompressible files, like photos.
each=$((size * 1000000 / files))
for ((n = 0; n < files; n += 1000)); do
  mkdir -p "data/$n"
  { openssl enc -aes-128-ctr -K "$(openssl rand -hex 16)" -iv "$(openssl rand -hex 16)" </dev/zero 2>/dev/null || :; } |
    head -c $((1000 * each)) | split -a 3 -d -b "$each" - "data/$n/"
done

# Rewrites a hundredth of the files, another one for each round.
cat >change <<END
for directory in $work/data/*; do head -c $((10 * each)) /dev/urandom | split -a 1 -d -b $each - "\$directory/0\$1"; done
END

# Each mark is the time at which the step of that name has ended.
mark() { echo "      - run: [sh, -c, 'echo $1 \$(date +%s%3N) >>$work/marks']"; }
backup() {
  echo "      - archive: {paths: [$work/data], to: \"\${backup.precopy}\"}" && mark "$1-precopy"
  echo "      - archive: {paths: [$work/data], to: \"\${backup.dir}/$2.tar.zst\"}" && mark "$1-backup"
}
{
  sed '/^parameters:/,$d' "$deploy/doc/examples/files.yaml"
  printf '%s\n' 'health: [{run: ["true"]}]' "installed: $work/data" phases:
  printf '  %s: {do: [{run: ["true"]}]}\n' stop install start
  printf '%s\n' '  backup:' '    within: 12h' '    do:'
  # Files that have changed in the last 30 seconds are read twice.
  echo '      - run: [sleep, "31"]' && mark wait && backup first 0
  for round in 1 2 3; do
    echo "      - run: [sh, -c, 'sh $work/change $round && sync -f $work']" && mark wait && backup later "$round"
  done
} >recipe.yaml

mkdir tmp
ROTA_JAVA_OPTS="-Djava.io.tmpdir=$work/tmp" "$deploy/bin/rota-agent" try recipe.yaml --yes --phase backup --set hop.backup=stopped >log 2>&1 &
agent=$!
# The highest resident sizes, in kB.
while kill -0 "$agent" 2>/dev/null; do
  awk '/^VmHWM/ { print "agent", $2 }' "/proc/$agent/status" 2>/dev/null || :
  for child in $(pgrep -P "$agent" -x java); do awk '/^VmHWM/ { print "worker", $2 }' "/proc/$child/status" 2>/dev/null || :; done
  sleep 0.2
done >memory
wait "$agent" || { cat log >&2 && exit 1; }
agent=
room=$(du -sk tmp | cut -f 1) data=$(du -sk data | cut -f 1)
rm -r tmp

# The same guarantees as Rota: on disk, hashed and read back. Unlike many builds of sha256sum, openssl uses SHA instructions.
sync -f .
echo "wait $(date +%s%3N)" >>marks
tar -cf - data | zstd -q -3 -T0 | tee reference.tar.zst | openssl sha256 >/dev/null
sync reference.tar.zst
zstd -qdc reference.tar.zst | openssl sha256 >/dev/null
echo "pipeline $(date +%s%3N)" >>marks

# median STEP: in ms
median() { awk -v step="$1" '$1 == step { print $2 - last } { last = $2 }' marks | sort -n | awk '{ ms[NR] = $1 } END { print ms[int((NR + 1) / 2)] }'; }
peak() { awk -v who="$1" '$1 == who && $2 > most { most = $2 } END { print int(most / 1024) }' memory; }
pipeline=$(median pipeline)
echo "$(nproc) processors; $size MB in $files files on $(stat -f -c %T .); tar, zstd and SHA-256 take $((pipeline / 1000)) s"
printf '%-28s %9s %9s %6s\n' '' precopy backup ratio
for kind in first later; do
  precopy=$(median "$kind-precopy") backup=$(median "$kind-backup")
  printf '%-28s %7.2f s %7.2f s %6.2f\n' "$kind backup" "${precopy}e-3" "${backup}e-3" "$((1000 * (precopy + backup) / pipeline))e-3"
done
printf 'four backups take %.2f times the room of the data; peak memory: agent %d MB, worker %d MB\n' "$((1000 * room / data))e-3" "$(peak agent)" "$(peak worker)"
