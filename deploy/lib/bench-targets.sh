#!/usr/bin/env bash
# Measures Rota's three speed targets with real programs on loopback; see deploy/bench.sh and reference/benchmarks.md.
# bench-targets.sh [--package DIR] [DIRECTORY]
# Exit codes: 0 all targets are met, 1 the run failed, 2 invalid usage, 3 a target is missed, 77 Ansible is not installed.
set -euo pipefail
export LC_ALL=C.UTF-8

readonly STATUS_TARGET=12 MEMORY_TARGET_MB=80 ROLLOUT_TARGET=8
readonly NODES=10 STATUS_RUNS=11
# Rota runs the first two phases on all nodes at once, and the others node by node. So does the playbook.
readonly PARALLEL_PHASES=(stage check) SERIAL_PHASES=(drain stop install start verify undrain)

repo=$(cd "$(dirname "$0")/../.." && pwd -P)
bin=$repo/deploy/bin
if [ "${1:-}" = --package ]; then
    if [ ! -x "${2:-}/bin/rota" ]; then
        echo "bench: --package needs an unpacked package: a directory that contains bin/rota" >&2
        exit 2
    fi
    bin=$(cd "$2/bin" && pwd -P)
    shift 2
fi
if [ $# -gt 1 ] || [[ ${1:-} == -* ]]; then
    echo "usage: deploy/bench.sh targets [--package DIR] [DIRECTORY]" >&2
    exit 2
fi
if ! command -v ansible-playbook > /dev/null; then
    echo "targets: skipped, ansible-playbook is not installed (Debian: apt-get install ansible-core)"
    exit 77
fi
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
mkdir -p "${1:-$repo/deploy/target/bench}"
work=$(mktemp -d "$(cd "${1:-$repo/deploy/target/bench}" && pwd -P)/targets.XXXXXX")

finish() {
    local code=$? pid
    for pid in $(jobs -pr); do kill "$pid" || true; done
    wait
    if [ "$code" = 0 ] || [ "$code" = 3 ] || [ "$code" = 130 ]; then
        rm -rf "$work"
    else
        echo "bench: the run failed; its logs are in $work" >&2
        code=1
    fi
    exit "$code"
}
trap finish EXIT
trap 'exit 130' INT TERM

# await_line PID LOG PATTERN
await_line() {
    local deadline=$((SECONDS + 120))
    until grep -qs "$3" "$2"; do
        kill -0 "$1" || exit 1
        [ "$SECONDS" -lt "$deadline" ] || exit 1
        sleep 0.2
    done
}

# timed LOG COMMAND...: sets micros to the command's wall-clock time
timed() {
    local log=$1 start=${EPOCHREALTIME/./}
    shift
    "$@" < /dev/null > "$log" 2>&1 || exit 1
    micros=$((${EPOCHREALTIME/./} - start))
}

median() {
    printf '%s\n' "$@" | sort -n | sed -n "$((($# + 1) / 2))p"
}

# phase_command PHASE DIRECTORY: only install has an effect. It records the new version, which Rota's health gate demands.
phase_command() {
    if [ "$1" = install ]; then
        echo "[/bin/cp, -R, \"$work/next/.\", \"$2\"]"
    else
        echo '[/bin/true]'
    fi
}

write_release() {
    mkdir next
    echo empty > artifact
    echo 1.1 > next/version
    sha256sum artifact | cut -d ' ' -f 1 > next/.rota-artifact
}

write_recipe() {
    local phase
    mkdir recipes
    {
        cat << 'END'
format: 1
recipe: idle
parameters: {directory: {about: Where the version is recorded.}}
version:
  detect: {run: [/bin/cat, "${directory}/version"], capture: '(?<version>[0-9.]+)'}
path: {rule: direct}
members: none
installed: "${directory}"
health: [{run: [/bin/true]}]
gate: {stable: 0s, retry: 30s}
phases:
END
        for phase in "${PARALLEL_PHASES[@]}" "${SERIAL_PHASES[@]}"; do
            echo "  $phase: {do: [{run: $(phase_command "$phase" "\${directory}")}]}"
        done
    } > recipes/idle.yaml
}

# play SERIAL PHASE...
play() {
    local phase
    printf -- '- hosts: all\n  gather_facts: false\n  serial: %s\n  tasks:\n' "$1"
    for phase in "${@:2}"; do
        echo "    - {name: $phase, command: {argv: $(phase_command "$phase" "$work/ansible/{{ inventory_hostname }}")}}"
    done
}

write_playbook() {
    mkdir -p "${nodes[@]/#/ansible/}"
    printf '%s ansible_connection=local\n' "${nodes[@]}" > hosts
    cat > ansible.cfg << END
[defaults]
inventory = hosts
forks = $NODES
interpreter_python = $(command -v python3)
local_tmp = $work/ansible/tmp
remote_tmp = $work/ansible/tmp
[connection]
pipelining = true
END
    { play "$NODES" "${PARALLEL_PHASES[@]}" && play 1 "${SERIAL_PHASES[@]}"; } > playbook.yaml
}

start_coordinator() {
    local node
    cat > coordinator.yaml << END
name: bench
data: "$work/data"
listen: 127.0.0.1:0
recipes: "$work/recipes"
clusters: {idle: {recipe: idle, nodes: [$(printf '{name: %s}, ' "${nodes[@]}")]}}
END
    {
        "$bin/rota-coordinator" init --data data --name bench --address 127.0.0.1
        "$bin/rota-coordinator" issue operator bench --role admin --data data --out operator
        for node in "${nodes[@]}"; do
            "$bin/rota-coordinator" issue agent "$node" --data data --out "$node"
        done
    } > setup.log 2>&1
    "$bin/rota-coordinator" serve --config coordinator.yaml > coordinator.log 2>&1 &
    await_line $! coordinator.log ' serves on '
    ROTA_COORDINATOR=$(sed -n 's/.* serves on //p' coordinator.log)
    export ROTA_COORDINATOR ROTA_IDENTITY=$work/operator
}

start_agents() {
    local node i
    for node in "${nodes[@]}"; do
        mkdir "$node/product"
        echo 1.0 > "$node/product/version"
        cat > "$node/agent.yaml" << END
node: $node
coordinators: ["$ROTA_COORDINATOR"]
data: "$work/$node/data"
tls: {ca: "$work/$node/ca.pem", cert: "$work/$node/cert.pem", key: "$work/$node/key.pem"}
recipe: idle
recipes: "$work/recipes"
parameters: {directory: "$work/$node/product"}
END
        "$bin/rota-agent" run --config "$work/$node/agent.yaml" > "$node.log" 2>&1 &
        agents+=($!)
    done
    for i in "${!nodes[@]}"; do
        await_line "${agents[i]}" "${nodes[i]}.log" 'connected to .*, term'
    done
}

# report TEXT VALUE at-most|at-least TARGET: VALUE is an awk expression
report() {
    awk -v text="$1" -v bound="$3" -v target="$4" "BEGIN { value = $2"'
        met = bound == "at-most" ? value <= target : value >= target
        sub("-", " ", bound)
        printf "%-62s %6.1f  %s %d: %s\n", text, value, bound, target, met ? "met" : "MISSED"
        exit !met
    }' || outcome=3
}

cd "$work"
nodes=() agents=() outcome=0
for ((i = 1; i <= NODES; i++)); do nodes+=("n$i"); done
steps=$((NODES * (${#PARALLEL_PHASES[@]} + ${#SERIAL_PHASES[@]})))
write_release
write_recipe
write_playbook
start_coordinator
start_agents
"$bin/rota" releases add idle 1.1 --file artifact >> setup.log 2>&1

timed rollout.log "$bin/rota" upgrade idle --to 1.1 --yes
rota_micros=$micros
grep -q "steps  *$steps of $steps" rollout.log
memory=$(for pid in "${agents[@]}"; do awk '/^VmRSS/ { print $2 }' "/proc/$pid/status"; done | sort -n | tail -n 1)

baselines=() statuses=()
for ((i = 0; i < STATUS_RUNS; i++)); do
    timed java.log "$java" -version
    baselines+=("$micros")
    timed status.log "$bin/rota" status
    statuses+=("$micros")
done
baseline=$(median "${baselines[@]}")
status=$(median "${statuses[@]}")

# Ansible gets the machine to itself.
for pid in $(jobs -pr); do kill "$pid"; done
wait
ANSIBLE_CONFIG=$work/ansible.cfg timed ansible.log ansible-playbook playbook.yaml
ansible_micros=$micros
[ "$(grep -c '^changed:' ansible.log)" = "$steps" ]

echo "$bin on $(nproc) cores; $(head -n 1 java.log); $(ansible-playbook --version < /dev/null 2>&1 | sed -n 1p)"
report "rota status / java -version ($((status / 1000)) ms / $((baseline / 1000)) ms)" "$status / $baseline" at-most "$STATUS_TARGET"
report "largest agent after the rollout, MB resident" "$memory / 1024" at-most "$MEMORY_TARGET_MB"
report "Ansible / first rollout, $steps steps ($((ansible_micros / 1000)) ms / $((rota_micros / 1000)) ms)" \
    "$ansible_micros / $rota_micros" at-least "$ROLLOUT_TARGET"
[ "$outcome" = 0 ] || exit "$outcome"
