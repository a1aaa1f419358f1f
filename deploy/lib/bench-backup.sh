#!/usr/bin/env bash
# bench-backup.sh [--size MB] [--scale N] [--files N] [DIRECTORY]: the backup benchmark of deploy/bench.sh.
set -euo pipefail
export LC_ALL=C
deploy=$(cd "$(dirname "$0")/.." && pwd -P)
size=600 scale=10 files=600 directory=$deploy/target/bench

fail() {
  echo "bench.sh backup: $*" >&2
  exit 2
}

while [ $# -gt 0 ]; do
  case $1 in
    --size | --scale | --files)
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

# add_data N: half random bytes, and half rows like those of an SQL dump.
add_data() {
  local half=$((size * 500000)) each=$((size * 1000000 / files))
  [ -f rows ] || awk -v left="$half" 'BEGIN { while (left > 0) {
    row = sprintf("INSERT INTO files VALUES (%d, \"user%d\", \"documents/report-%d.odt\", \"application/octet-stream\", %d);", n++, rand() * 500, n % 977, rand() * 1e6)
    print row; left -= length(row) + 1 } }' >rows
  mkdir -p "data/$1"
  head -c "$half" /dev/urandom | split -a 6 -b "$each" - "data/$1/random-"
  head -c "$half" rows | split -a 6 -b "$each" - "data/$1/rows-"
}

# The same guarantees as Rota: on disk, hashed and read back. Unlike many builds of sha256sum, openssl uses SHA instructions.
pipeline_backup() {
  tar -cf - data | zstd -q -3 -T0 | tee reference.tar.zst | openssl sha256 >reference.sha256
  sync reference.tar.zst
  zstd -qdc reference.tar.zst | openssl sha256 >/dev/null
}

pipeline_restore() {
  openssl sha256 <reference.tar.zst | cmp - reference.sha256
  mkdir restored
  zstd -qdc reference.tar.zst | tar -xf - -C restored
  sync -f restored
}

# peak_rss PID: raises $peak to the highest resident size of a JVM, in kB.
peak_rss() {
  local status=
  read -r -d '' status 2>/dev/null <"/proc/$1/status" || :
  if [[ $status =~ VmHWM:[[:space:]]*([0-9]+) ]] && ((BASH_REMATCH[1] > peak)); then peak=${BASH_REMATCH[1]}; fi
}

# rota PHASE DIRECTORY: sets $agent_kb and $worker_kb.
rota() {
  local child list
  "$deploy/bin/rota-agent" try "$deploy/doc/examples/files.yaml" --yes --phase "$1" \
    --set "archive=$work/backup.tar.zst" --set "directory=$work/$2" >log 2>&1 &
  agent=$! agent_kb=0 worker_kb=0
  while kill -0 "$agent" 2>/dev/null; do
    peak=$agent_kb && peak_rss "$agent" && agent_kb=$peak
    for list in "/proc/$agent"/task/*/children; do
      if read -r -d ' ' child 2>/dev/null <"$list"; then peak=$worker_kb && peak_rss "$child" && worker_kb=$peak; fi
    done
    sleep 0.05
  done
  wait "$agent" || { cat log >&2 && exit 1; }
  agent=
}

# timed COMMAND...: sets $ms.
timed() {
  sync -f .
  local start=${EPOCHREALTIME/./}
  "$@"
  ms=$(((${EPOCHREALTIME/./} - start) / 1000))
}

# compare PHASE DIRECTORY MB
compare() {
  timed "pipeline_$1"
  local reference=$ms
  rm -rf restored
  timed rota "$1" "$2"
  printf '%-8s %7d MB %7.2f s %7.2f s %6.2f %7d MB %8d MB\n' \
    "$1" "$3" "${ms}e-3" "${reference}e-3" "$((1000 * ms / reference))e-3" $((agent_kb / 1024)) $((worker_kb / 1024))
}

measure() {
  compare backup data "$1"
  compare restore restored "$1"
  diff -rq data restored/data
  rm -r restored ./*.tar.zst
}

echo "$(nproc) processors; $files files per $size MB, half incompressible; each time is a first run of 'rota-agent try'"
printf '%-8s %10s %9s %9s %6s %10s %11s\n' '' size Rota pipeline ratio 'agent RSS' 'worker RSS'
add_data 1
measure "$size"
if [ "$scale" -gt 1 ]; then
  for ((n = 2; n <= scale; n++)); do add_data "$n"; done
  measure $((size * scale))
fi
