#!/usr/bin/env bash
# Records what a release stored and offered, with that release's own build. See deploy/doc/contributing/releases.md.
# Existing recordings are never replaced, so after a failure the same command continues.
set -euo pipefail
export LC_ALL=C.UTF-8 ROTA_JAVA_OPTS=-XX:TieredStopAtLevel=1
repo=$(cd "$(dirname "$0")/.." && pwd -P)
# shellcheck source=lib/build.sh
. "$repo/deploy/lib/build.sh"
PATH=${JAVA_HOME:+$JAVA_HOME/bin:}$PATH

refuse() {
    printf '%s\n' "usage: deploy/release.sh COMMIT" "release: $1" >&2
    exit 2
}

[[ $# = 1 && $1 != -* ]] || refuse "name the commit that was released"
commit=$(git -C "$repo" rev-parse --quiet --verify "$1^{commit}") || refuse "there is no commit '$1'"
name=${commit:0:8}
list=$repo/deploy/lib/releases.txt
read -r _ last _ < <(tail -n 1 "$list")
git -C "$repo" merge-base --is-ancestor "$last" "$commit" || refuse "$name does not follow the last release, ${last:0:8}"
"$repo/deploy/hosts/hosts.sh" check
"$repo/deploy/lib/install.sh" "bwrap ip" bubblewrap iproute2
[ "$commit" = "$last" ] || echo "$name $commit" >> "$list"
tree=$("$repo/deploy/lib/released.sh")
(build_tests)

# recorder MODULE CLASS [ARGUMENT]...: runs a test class of this tree with the release's classes and test fixtures.
recorder() {
    local path="$tree/$1/target/classes:$tree/${1/proto/cli}/target/lib/*:$repo/deploy/target/test-lib/*"
    javac -J"$ROTA_JAVA_OPTS" -proc:none -d "$work/classes" -cp "$path" -sourcepath "$tree/$1/src/test/java:$repo/$1/src/test/java" \
        "$repo/$1/src/test/java/${2//.//}.java"
    java "$ROTA_JAVA_OPTS" -cp "$work/classes:$tree/$1/src/test/resources:$path" "${@:2}"
}

# keep FILE TARGET
keep() {
    [ -s "$1" ]
    install -D -m 0644 "$1" "$repo/$2"
}

# pack TARGET FILE...: the same files give the same archive. Only the order within a directory depends on the JDK.
pack() {
    jar --create --no-manifest --date 2000-01-01T00:00:00Z --file "$work/zip" "${@:2}"
    keep "$work/zip" "$1"
}

# Each of these functions runs in an empty directory, and writes the file $1 last.

record_recipes() {
    recorder proto dev.rota.contract.loader.ContractRecorder
    keep recipes.txt "proto/$recordings/recipes.txt"
    cd recipes
    pack "$1" ./*
}

record_descriptors() {
    cd "$tree/proto/src/test/resources/golden/wire"
    pack "$1" ./*.descriptor.txt
}

record_commands() {
    recorder cli dev.rota.cli.command.CommandRecorder > commands
    keep commands "$1"
}

# The release's own tests have compared this page with what it exports.
record_metrics() {
    awk -F '|' '/^\| `rota_/ { print $2, $3, $4 }' "$tree/deploy/doc/reference/metrics.md" | tr -d '`,' | awk '{ $1 = $1; print }' > metrics
    keep metrics "$1"
}

record_jobs() {
    cp "$repo/deploy/release/files.yaml" .
    mkdir product
    tar -C product -xpf "$repo/agent/src/test/resources/archives/d9bb2f7-intact.tar.gz" data
    recorder agent dev.rota.agent.job.JobRecorder
    keep time "${1%.zip}.time"
    pack "$1" data files.yaml runs
}

record_histories() {
    recorder coordinator dev.rota.coordinator.sim.operator.HistoryRecorder
    pack "$1" ./*
}

record_installation() {
    "$repo/deploy/release/installation.sh" "$tree"
    keep times.txt "${1%/*}/times.txt"
    pack "${1%/*}/mirror.zip" -C site mirror
    pack "$1" site backup.tar state identities
}

record_compose() {
    local hosts=$repo/deploy/hosts/hosts.sh
    "$hosts" up "$PWD/site" trixie-docker --owner $$ --bind "$tree" n1
    # shellcheck disable=SC2016 # for the host's shell
    "$hosts" exec "$PWD/site" n1 bash -ec 'cd /opt/rota/deploy/src/test/resources/compose; . ./fixture.sh; . ./released.sh; record "$0"' "$tree"
    keep site/shared/compose.tar.gz "$1"
    "$hosts" down "$PWD/site"
}

record() {
    [ ! -e "$repo/$2" ] || [ "$1" = recipes ] || return 0
    work=$(mktemp -d "${TMPDIR:-/tmp}/rota-release.XXXXXX")
    trap 'tail -n 30 "$work/log" >&2; echo "release: the recording failed; its files are in $work" >&2' EXIT
    mkdir "$work/run"
    (cd "$work/run" && "record_$1" "$2") > "$work/log" 2>&1
    trap - EXIT
    rm -rf "$work"
    echo "recorded $2"
}

recordings=src/test/resources/released/$name
record descriptors "proto/$recordings/descriptors.zip"
record commands "cli/$recordings/commands.txt"
record metrics "coordinator/$recordings/metrics.txt"
record jobs "agent/$recordings.zip"
record histories "coordinator/$recordings/simulated.zip"
record installation "coordinator/$recordings/installation.zip"
record compose "deploy/$recordings/compose.tar.gz"
# Last, because ReleasedContractTest fails while it has the earlier recipes: an unfinished recording does not pass the build.
record recipes "proto/src/main/resources/dev/rota/recipes/previous.zip"
