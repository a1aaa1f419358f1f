#!/usr/bin/env bash
# class-data.sh [TREE]: creates the class-data archives that the launchers of a built source tree use to start faster. It records the
# classes that a coordinator, an agent and the CLI load in a short run on loopback.
# The programs work without archives, so a failure is a warning. ClassDataIT fails if they are missing.
set -euo pipefail
tree=$(cd "${1:-$(dirname "$0")/../..}" && pwd -P)
bin=$tree/deploy/bin
work=$(mktemp -d "$tree/cli/target/class-data.XXXXXX")

finish() {
    local code=$? pid
    for pid in $(jobs -pr); do kill -KILL "$pid" || true; done
    if [ "$code" != 0 ]; then
        tail -n 10 "$work"/*.log >&2 || true
        echo "class-data: warning: the archives could not be created; the programs will start more slowly" >&2
    fi
    rm -rf "$work"
    exit 0
}
trap finish EXIT
trap 'exit 130' INT TERM

# await_line PID LOG PATTERN
await_line() {
    local deadline=$((SECONDS + 60))
    until grep -qs "$3" "$2"; do
        kill -0 "$1"
        [ "$SECONDS" -lt "$deadline" ]
        sleep 0.1
    done
}

cd "$work"
# The JVM cannot record an archive while it uses one.
rm -f "$tree"/{agent,cli,coordinator}/target/rota-*.jsa
mkdir recipes
cat > recipes/idle.yaml << 'END'
format: 1
recipe: idle
clustered: false
version:
  detect: {run: [echo, "1.0"], capture: '(?<version>[0-9.]+)'}
path: {rule: direct}
installed: /nonexistent
health: [{run: ["true"]}]
phases:
  stop: {do: [{run: ["true"]}]}
  install: {do: [{run: ["true"]}]}
  start: {do: [{run: ["true"]}]}
END
cat > coordinator.yaml << END
name: training
data: "$work/data"
listen: 127.0.0.1:0
recipes: "$work/recipes"
clusters: {idle: {recipe: idle, nodes: [{name: n1}]}}
END

export ROTA_JAVA_OPTS=-XX:TieredStopAtLevel=1
"$bin/rota-coordinator" init --data data --name training --address 127.0.0.1 > setup.log
ROTA_JAVA_OPTS=-XX:ArchiveClassesAtExit=coordinator.jsa "$bin/rota-coordinator" serve --config coordinator.yaml > coordinator.log 2>&1 &
coordinator=$!
"$bin/rota-coordinator" issue agent n1 --data data --out n1 >> setup.log
"$bin/rota-coordinator" issue operator training --role viewer --data data --out operator >> setup.log
await_line "$coordinator" coordinator.log ' serves on '
address=$(sed -n 's/.* serves on //p' coordinator.log)

cat > agent.yaml << END
node: n1
coordinators: ["$address"]
data: "$work/agent"
tls: {ca: "$work/n1/ca.pem", cert: "$work/n1/cert.pem", key: "$work/n1/key.pem"}
recipe: idle
recipes: "$work/recipes"
END
ROTA_JAVA_OPTS=-XX:ArchiveClassesAtExit=agent.jsa "$bin/rota-agent" run --config agent.yaml > agent.log 2>&1 &
agent=$!
ROTA_JAVA_OPTS=-XX:ArchiveClassesAtExit=cli.jsa ROTA_COORDINATOR=$address ROTA_IDENTITY=$work/operator \
    "$bin/rota" nodes idle --output json > cli.log 2>&1
await_line "$agent" agent.log 'connected to .*, term'
kill "$agent" "$coordinator"
wait "$agent" || [ $? = 143 ]
wait "$coordinator" || [ $? = 143 ]

# Renamed once complete: the JVM ignores an outdated archive, but can crash on a partial one.
for module in agent cli coordinator; do
    mv "$module.jsa" "$tree/$module/target/rota-$module.jsa"
done
