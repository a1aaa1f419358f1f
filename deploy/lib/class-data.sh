#!/usr/bin/env bash
# class-data.sh [DIR]: creates the class-data archives that the launchers use to start faster. It records the classes that a coordinator,
# an agent and the CLI load during a rollout on loopback.
# DIR is a built source tree (default: this one), or an installation with bin/, lib/PART/ and optionally runtime/. The tree can be moved
# afterwards, but its jars must keep their modification times, and no jar may be newer than its archive.
# In a source tree a failure is a warning, because the programs work without archives; ClassDataIT fails if they are missing.
set -euo pipefail
tree=$(cd "${1:-$(dirname "$0")/../..}" && pwd -P)
if [ -d "$tree/lib/cli" ]; then
    bin=$tree/bin homes=lib/PART failure=1
    work=$(mktemp -d "$tree/class-data.XXXXXX")
else
    bin=$tree/deploy/bin homes=PART/target failure=0
    work=$(mktemp -d "$tree/cli/target/class-data.XXXXXX")
fi

finish() {
    local code=$? pid
    for pid in $(jobs -pr); do kill -KILL "$pid" || true; done
    if [ "$code" != 0 ]; then
        tail -n 10 "$work"/*.log >&2 || true
        echo "class-data: the archives could not be created; the programs will start more slowly" >&2
        code=$failure
    fi
    rm -rf "$work"
    exit "$code"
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

# recording PART.NAME: the JVM options that write the loaded classes to PART.NAME.classes
recording() {
    echo "-XX:TieredStopAtLevel=1 -XX:DumpLoadedClassList=$1.classes"
}

calls=0
rota() {
    calls=$((calls + 1))
    ROTA_JAVA_OPTS=$(recording "cli.$calls") timeout 120 "$bin/rota" "$@" > cli.log 2>&1
}

# dump PART PROGRAM
dump() {
    # Ids are local to one list, and only the classes of custom loaders need them.
    # A lambda of one of picocli's Java 5 interfaces would keep all their implementations out of the archive.
    sed '/ source: /d; /^@lambda-proxy.*Lpicocli/d; s/ id: [0-9]*$//' "$1".*.classes | awk '!seen[$0]++' > "$1.list"
    ROTA_JAVA_OPTS="-Xshare:dump -XX:SharedClassListFile=$1.list -XX:SharedArchiveFile=$1.jsa -Xmx256m -XX:MaxMetaspaceSize=256m" \
        "$bin/$2" > "dump-$1.log" 2>&1
    chmod 0644 "$1.jsa"
    # Renamed once complete: the JVM ignores an outdated archive, but can crash on a partial one.
    mv -f "$1.jsa" "$tree/${homes/PART/$1}/rota-$1.jsa"
}

# Named after its jar, so that the launcher cannot combine it with another version of Netty.
unpack_tls_library() {
    local home=$tree/${homes/PART/cli} jar library
    jar=$(find "$home/" -maxdepth 2 -name 'grpc-netty-shaded-*.jar' | sort -V | tail -n 1)
    library=META-INF/native/libio_grpc_netty_shaded_netty_tcnative_linux_$(uname -m | sed s/aarch64/aarch_64/).so
    "${JAVA_HOME:+$JAVA_HOME/bin/}jar" --extract --file "$jar" "$library"
    rm -rf "$home/native"
    if [ -f "$library" ]; then
        install -D -m 0644 -t "$home/native/${jar##*/}.d" "$library"
    fi
}

# is_current PART PROGRAM: with -Xshare:on, the JVM refuses an archive of other jars or another Java.
is_current() {
    local home=$tree/${homes/PART/$1} input
    for input in "$0" "$bin/$2" "$home"/*.jar "$home"/lib/*.jar; do
        [[ $input == *-tests.jar || $home/rota-$1.jsa -nt $input ]] || return 1
    done
    ROTA_JAVA_OPTS=-Xshare:on "$bin/$2" --version > /dev/null 2>&1
}

if is_current cli rota && is_current agent rota-agent && is_current coordinator rota-coordinator; then
    exit 0
fi
cd "$work"
unpack_tls_library
for part in agent cli coordinator; do
    rm -f "$tree/${homes/PART/$part}/rota-$part.jsa"
done
mkdir recipes release
echo 1.1 > release/version
tar -czf release.tar.gz -C release version
cat > recipes/idle.yaml << END
format: 1
recipe: idle
parameters: {directory: {about: Where the releases are.}}
version:
  detect: {run: [cat, "\${directory}/current/version"], capture: '(?<version>[0-9.]+)'}
path: {rule: direct}
members: {run: [echo, n1, n2], each: '(?<member>\\S+)'}
installed: "\${directory}/current"
health: [{run: ["true"]}]
gate: {stable: 0s, retry: 20s}
phases:
  stage: {do: [{fetch: artifact}, {unpack: {from: "\${artifact.file}", to: "\${directory}/\${release.version}"}}]}
  check: {do: [{run: [echo, checked]}]}
  drain: {do: [{run: ["true"]}]}
  stop: {do: [{run: ["true"], until: [{run: ["true"]}]}]}
  install: {do: [{link: {path: "\${directory}/current", to: "\${directory}/\${release.version}"}}]}
  start: {do: [{run: ["true"]}]}
  verify: {do: [{run: ["true"]}]}
  undrain: {do: [{run: ["true"]}]}
END
cat > coordinator.yaml << END
name: training
data: "$work/data"
listen: 127.0.0.1:0
recipes: "$work/recipes"
clusters: {idle: {recipe: idle, nodes: [{name: n1}, {name: n2}]}}
END

export ROTA_JAVA_OPTS=-XX:TieredStopAtLevel=1
"$bin/rota-coordinator" init --data data --name training --address 127.0.0.1 > setup.log 2>&1
ROTA_JAVA_OPTS=$(recording coordinator.serve) "$bin/rota-coordinator" serve --config coordinator.yaml > coordinator.log 2>&1 &
coordinator=$!
# The rules for turns and health run only if a node has a peer.
nodes=(n1 n2)
for node in "${nodes[@]}"; do
    "$bin/rota-coordinator" issue agent "$node" --data data --out "$node" >> setup.log 2>&1
done
"$bin/rota-coordinator" issue operator training --role admin --data data --out operator >> setup.log 2>&1
await_line "$coordinator" coordinator.log ' serves on '
ROTA_COORDINATOR=$(sed -n 's/.* serves on //p' coordinator.log)
export ROTA_COORDINATOR ROTA_IDENTITY=$work/operator

agents=()
for node in "${nodes[@]}"; do
    mkdir -p "$node/product/1.0"
    echo 1.0 > "$node/product/1.0/version"
    ln -s 1.0 "$node/product/current"
    cat > "$node/agent.yaml" << END
node: $node
coordinators: ["$ROTA_COORDINATOR"]
data: "$work/$node/data"
tls: {ca: "$work/$node/ca.pem", cert: "$work/$node/cert.pem", key: "$work/$node/key.pem"}
recipe: idle
recipes: "$work/recipes"
parameters: {directory: "$work/$node/product"}
END
    ROTA_JAVA_OPTS=$(recording "agent.$node") "$bin/rota-agent" run --config "$work/$node/agent.yaml" > "$node.log" 2>&1 &
    agents+=($!)
done
rota releases add idle 1.1 --file release.tar.gz
for i in "${!nodes[@]}"; do
    await_line "${agents[i]}" "${nodes[i]}.log" 'connected to .*, term'
done
rota plan idle --to 1.1
plan=$(sed -n 's/.*rota apply \([0-9a-f]*\).*/\1/p' cli.log | tail -n 1)
rota upgrade idle --to 1.1 --yes
rota status
# Only to load the command: it is refused, because the cluster runs this version.
rota apply "$plan" || true
rota nodes idle --output json
rota recipes list
rota --help
kill "${agents[@]}" "$coordinator"
for agent in "${agents[@]}"; do
    wait "$agent" || [ $? = 143 ]
done
wait "$coordinator" || [ $? = 143 ]

dump coordinator rota-coordinator &
coordinator=$!
dump cli rota
dump agent rota-agent
wait "$coordinator"
