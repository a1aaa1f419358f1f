#!/usr/bin/env bash
# bench-outage.sh [--size MB] [DIRECTORY]: the outage benchmark of deploy/bench.sh.
set -euo pipefail
deploy=$(cd "$(dirname "$0")/.." && pwd -P)
size=5000
if [ "${1:-}" = --size ]; then
  [[ ${2:-} =~ ^[1-9][0-9]{2,6}$ ]] || { echo "bench.sh outage: --size takes a number from 100" >&2 && exit 2; }
  size=$(($2 / 50 * 50))
  shift 2
fi
directory=${1:-$deploy/target/bench}
mkdir -p "$directory"
site=$(realpath "$directory")/outage.$$
"$deploy/hosts/hosts.sh" up "$site" trixie-docker --owner $$ n1
trap '"$deploy/hosts/hosts.sh" down "$site"' EXIT
trap 'exit 130' INT TERM

# The rest runs on the host.
measure() {
  local round times=()
  settle
  for round in 1 2 3; do
    version=$((version + 1))
    image "photos:$version.0" "$version.0"
    rota releases add compose.photos "$version.0" --image "http://n1:5000/photos:$version.0" &>/dev/null
    rota releases review compose.photos "$version.0" --accept >/dev/null
    rm -rf /var/lib/rota-agent/backups/*
    sync -f /shared
    times[round]=$(outage rota upgrade photos --to "$version.0" --yes --stable 0s)
  done
  median=$(printf '%s\n' "${times[@]}" | sort -n | sed -n 2p)
  echo "$1 MB in $(find /shared/library -type f | wc -l) files: $median ms (${times[*]}); load average $(cut -d ' ' -f 1 /proc/loadavg)"
}

# The same change of the image without Rota, and without a backup.
measure_compose() {
  local round times=()
  for round in 1 2 3; do
    version=$((version + 1))
    image "photos:$version.0" "$version.0"
    sed -i -E "s/photos:[0-9.]+/photos:$version.0/" compose.yaml
    docker compose --progress quiet pull
    times[round]=$(outage sh -c 'sleep 0.3; docker compose --progress quiet up -d; sleep 2')
  done
  median=$(printf '%s\n' "${times[@]}" | sort -n | sed -n 2p)
  echo "docker compose up -d: $median ms (${times[*]})"
}

compare() {
  local version=1 median small
  mkdir /srv/project && cd /srv/project
  {
    install_units
    systemctl enable --now docker-registry
    rota-coordinator init
    project
    until rota status; do sleep 1; done
    eval "$(rota tokens create --cluster photos) --recipe compose.photos --parameter compose=project/web --parameter url=http://127.0.0.1:8080/version"
    until rota nodes | grep ' n1 .* yes '; do sleep 1; done
  } >/srv/setup.log 2>&1
  echo "The longest time without an answer during an upgrade, as the median of three; $(nproc) processors"
  albums 1 1
  measure 50
  small=$median
  albums 2 $(($1 / 50))
  measure "$1"
  LC_ALL=C printf 'large / small: %.2f (target: at most 2)\n' "$((1000 * median / small))e-3"
  measure_compose
  LC_ALL=C printf 'small / docker compose up -d: %.2f (target: at most 2)\n' "$((1000 * small / median))e-3"
}

fixtures=/opt/rota/deploy/src/test/resources/compose
"$deploy/hosts/hosts.sh" exec "$site" n1 bash -ec ". $fixtures/fixture.sh; . $fixtures/outage.sh; $(declare -f measure measure_compose compare); compare $size" ||
  { "$deploy/hosts/hosts.sh" exec "$site" n1 tail /srv/setup.log >&2 && exit 1; }
