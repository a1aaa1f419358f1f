#!/usr/bin/env bash
# bench-copy.sh [--size MB] [DIRECTORY]: the benchmark of deploy/bench.sh for the copies of backups. ROTA_WEED names SeaweedFS's program.
set -euo pipefail
deploy=$(cd "$(dirname "$0")/.." && pwd -P)
size=2000
if [ "${1:-}" = --size ]; then
  [[ ${2:-} =~ ^[1-9][0-9]{2,6}$ ]] || { echo "bench.sh copy: --size takes a number from 100" >&2 && exit 2; }
  size=$(($2 / 50 * 50))
  shift 2
fi
weed=${ROTA_WEED:-$(command -v weed)} || { echo "bench.sh copy: skipped; it needs SeaweedFS's weed, in PATH or in ROTA_WEED" >&2 && exit 77; }
directory=${1:-$deploy/target/bench}
mkdir -p "$directory"
site=$(realpath "$directory")/copy.$$
"$deploy/hosts/hosts.sh" up "$site" trixie-docker --owner $$ n1 store
trap '"$deploy/hosts/hosts.sh" down "$site"' EXIT
trap 'exit 130' INT TERM
cp "$weed" "$site/shared/weed"

# The rest runs on the hosts.
copy_to() {
  sed -i '/^backups:/d' /etc/rota/coordinator.yaml
  echo "backups: {repository: '$1', required: true}" >>/etc/rota/coordinator.yaml
  systemctl reload rota-coordinator
}

median() { printf '%s\n' "$@" | sort -n | sed -n 2p; }

# What the host sends to the network during a backup, in bytes.
sent() {
  local before
  before=$(cat /sys/class/net/eth0/statistics/tx_bytes)
  rota backup photos --yes --stable 0s >/srv/command.log 2>&1 || { cat /srv/command.log >&2 && return 1; }
  echo $(($(cat /sys/class/net/eth0/statistics/tx_bytes) - before))
}

# Gives every hundredth file of each size new content.
change_one_percent() {
  local bytes file
  # shellcheck disable=SC2154 # from outage.sh
  find "$library" -mindepth 3 -type f -printf '%s %p\n' | sort -n | awk 'NR % 100 == 50' |
    while read -r bytes file; do head -c "$bytes" /dev/urandom >"$file" && echo "$bytes"; done | awk '{ sum += $1 } END { print sum }'
}

compare() {
  local round with=() without=() first second changed start
  mkdir /srv/project && cd /srv/project
  {
    install_units
    systemctl enable --now docker-registry
    rota-coordinator init
    project
    write_secrets
    in_repository init
    eval "$(rota tokens create --cluster photos) --recipe compose.photos --parameter compose=project/web --parameter url=http://127.0.0.1:8080/version"
    until rota nodes | grep ' n1 .* yes '; do sleep 1; done
  } >/srv/setup.log 2>&1
  albums 1 1
  for round in 1 2 3; do
    copy_to none
    without[round]=$(outage rota backup photos --yes --stable 0s)
    # shellcheck disable=SC2154 # from restic.sh
    copy_to "$repository"
    with[round]=$(outage rota backup photos --yes --stable 0s)
  done
  echo "The longest time without an answer during a backup of 50 MB, as the median of three; $(nproc) processors"
  echo "without a copy: $(median "${without[@]}") ms (${without[*]}); with a copy: $(median "${with[@]}") ms (${with[*]})"
  LC_ALL=C printf 'with / without: %.2f (target: 1)\n' "$((1000 * $(median "${with[@]}") / $(median "${without[@]}")))e-3"

  albums 1 $(($1 / 50))
  start=$SECONDS
  first=$(sent)
  echo "first copy of $1 MB: $((first / 1000000)) MB sent; backup and copy took $((SECONDS - start)) s"
  changed=$(change_one_percent)
  start=$SECONDS
  second=$(sent)
  echo "second copy, after $((changed / 1000000)) MB have changed: $((second / 1000000)) MB sent; $((SECONDS - start)) s"
  LC_ALL=C printf 'sent / size: %.1f %% (target: at most 5 %%)\n' "$((second / 1000 / $1))e-1"
}

resources=/opt/rota/deploy/src/test/resources
prelude=". $resources/compose/fixture.sh; . $resources/compose/outage.sh; . $resources/hosts/restic.sh"
"$deploy/hosts/hosts.sh" exec "$site" store bash -ec "$prelude; start_store /shared/store 2> /dev/null"
"$deploy/hosts/hosts.sh" exec "$site" n1 bash -ec "$prelude; $(declare -f copy_to median sent change_one_percent compare); compare $size" ||
  { "$deploy/hosts/hosts.sh" exec "$site" n1 tail /srv/setup.log >&2 && exit 1; }
