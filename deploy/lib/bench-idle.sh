#!/usr/bin/env bash
# Measures what Rota's package costs on a server with eight idle Compose projects; see deploy/bench.sh and reference/benchmarks.md.
# bench-idle.sh [--deb FILE] [DIRECTORY]
# Exit codes: 0 both targets are met, 1 the run failed, 2 invalid usage, 3 a target is missed, 77 this machine cannot run test hosts.
set -euo pipefail
export LC_ALL=C.UTF-8

readonly PROJECTS=8 MEMORY_TARGET_MB=300 CPU_TARGET_PERCENT=2 SETTLE=120 WINDOW=${BENCH_IDLE_SECONDS:-900}
# An agent observes every 30 s, and repeats an observation for an hour at most. The default window has one run of each project's smoke tests.
readonly ROUND=60 REFRESH=3600

# ticks UNIT...: the CPU time of their main processes, with that of the children that have ended.
ticks() {
    local unit
    for unit; do cat "/proc/$(systemctl show --property MainPID --value "$unit")/stat"; done | awk '{ sum += $14 + $15 + $16 + $17 } END { print sum }'
}

# usage SECONDS UNITS...: waits, and prints the CPU time of each group of units in percent of one core.
usage() {
    local seconds=$1 before=() i
    shift
    # shellcheck disable=SC2086 # a group is words
    for ((i = 1; i <= $#; i++)); do before[i]=$(ticks ${!i}); done
    sleep "$seconds"
    # shellcheck disable=SC2086
    for ((i = 1; i <= $#; i++)); do echo "$(($(ticks ${!i}) - before[i])) $seconds $(getconf CLK_TCK)"; done | awk '{ printf "%.2f ", 100 * $1 / $2 / $3 }'
}

pss() { awk '$1 == "Pss:" { printf "%d ", $2 / 1024 }' "/proc/$(systemctl show --property MainPID --value "$1")/smaps_rollup"; }

measure() {
    local i engine='docker containerd' baseline idle refresh
    # shellcheck source=/dev/null
    . /shared/fixture.sh && . /shared/local.sh
    unset ROTA_JAVA_OPTS
    systemctl start docker docker-registry
    for ((i = 1; i <= PROJECTS; i++)); do stack "app$i"; done
    sleep 10
    baseline=$(usage "$ROUND" "$engine")
    dpkg --install /shared/rota.deb > /dev/null
    rota-coordinator init --local --yes > /shared/init.log
    sleep "$SETTLE"
    idle=$(usage "$WINDOW" rota-coordinator rota-agents "$engine")
    touch /srv/*/compose.yaml
    refresh=$(usage "$ROUND" rota-agents "$engine")
    echo "$(pss rota-coordinator) $(pss rota-agents) $baseline $idle $refresh" > /shared/figures
    [ "$(rota nodes | grep -c ' yes ')" = "$PROJECTS" ]
}

if [ "${1:-}" = --on-host ]; then
    measure
    exit
fi

repo=$(cd "$(dirname "$0")/../.." && pwd -P)
hosts=$repo/deploy/hosts/hosts.sh deb=''
if [ "${1:-}" = --deb ] && [ -f "${2:-}" ]; then
    deb=$2
    shift 2
fi
if [ $# -gt 1 ] || [[ ${1:-} == -* ]]; then
    echo "usage: deploy/bench.sh idle [--deb FILE] [DIRECTORY]" >&2
    exit 2
fi
"$hosts" check
mkdir -p "${1:-$repo/deploy/target/bench}"
work=$(mktemp -d "$(cd "${1:-$repo/deploy/target/bench}" && pwd -P)/idle.XXXXXX")
trap '[ ! -d "$work/site" ] || "$hosts" down "$work/site"; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
if [ -z "$deb" ]; then
    "$repo/deploy/package.sh" --no-build --only deb "$work/package" > /dev/null
    deb=$(echo "$work"/package/*.deb)
fi
"$hosts" up "$work/site" trixie-docker --bare --owner $$ n1 > /dev/null
cp "$0" "$repo"/deploy/src/test/resources/compose/{fixture,local}.sh "$work/site/shared/"
cp "$deb" "$work/site/shared/rota.deb"
"$hosts" exec "$work/site" n1 env "BENCH_IDLE_SECONDS=$WINDOW" bash /shared/bench-idle.sh --on-host || exit 1
awk -v projects=$PROJECTS -v memory_target=$MEMORY_TARGET_MB -v cpu_target=$CPU_TARGET_PERCENT -v round=$ROUND -v refresh=$REFRESH \
    -v load_average="$(cut -d ' ' -f 2 /proc/loadavg)" '{
    hourly = ($7 - $5) * round / refresh; memory = $1 + $2; cpu = $4 + $5 + hourly
    printf "%d idle projects, load average %s\n", projects, load_average
    printf "memory: %d MB (target: %d); coordinator %d, agent %d\n", memory, memory_target, $1, $2
    printf "CPU: %.2f %% of a core (target: %d); coordinator %.2f, agent %.2f, its hourly full observations %.2f\n", cpu, cpu_target, $4, $5, hourly
    printf "dockerd and containerd: %.2f %% without Rota, %.2f %% with it\n", $3, $6 + ($8 - $6) * round / refresh
    exit memory <= memory_target && cpu <= cpu_target ? 0 : 3 }' "$work/site/shared/figures"
