# shellcheck shell=sh disable=SC2153,SC2030,SC2031 # the recipe sets the ROTA_* variables, and a subshell changes some for itself
# Brings a member to an empty host: sh setup list|prepare|restore
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
# shellcheck source-path=SCRIPTDIR source=../lib/setup.sh
. "$ROTA_SETUP_LIB"
# shellcheck source-path=SCRIPTDIR source=invocation.sh
. "$ROTA_INVOCATION"

# Exists from `prepare` until the member has data. It holds the snapshot of a member without peers.
pending=$ROTA_STATE/replaced-host
data=$(data_directory)
wal=$(absolute "$(setting wal-dir)")

on_host() { if in_compose; then compose path "$1"; else echo "$1"; fi; }

list() {
  if members=$(query_at "$ROTA_URL" member list 2>/dev/null); then
    echo "$members" | awk -F ', ' -v own="$ROTA_MEMBER" '$3 != own && $5 != "" && $6 != "true" { sub(/,.*/, "", $5); print $5 }' >"$ROTA_STATE/peers"
    echo "$members" | awk -F ', ' -v own="$ROTA_MEMBER" '$3 == own { print $4 }' >"$ROTA_STATE/own-urls"
  fi
  echo "file=$ROTA_CREDENTIALS"
  ! in_compose || return 0
  list_installation
  printf 'data=%s\n' "$data" "$wal"
  printf 'file=%s\n' "$ROTA_CACERT" "$ROTA_CERT" "$ROTA_KEY"
  case $ROTA_LAYOUT in
    package) echo "needs=$ROTA_BIN/etcdctl" ;;
    binary) printf 'file=%s\n' "$ROTA_BIN/etcd" "$ROTA_BIN/etcdctl" "$ROTA_BIN/etcdutl" ;;
  esac
}

# A package starts an empty member. One with peers gets all data from them, whatever its disk has.
prepare() {
  if ! in_compose; then
    stop_server
    if [ -s "$ROTA_STATE/peers" ] || [ -z "$ROTA_SURVIVED" ]; then setup_move_aside "$data/member" ${wal:+"$wal"/*.wal}; fi
  fi
  mkdir -p "$pending"
  [ -z "${ROTA_COPY:-}" ] || cp "$ROTA_COPY"/*/snapshot.db "$pending/"
}

# initial_cluster URLS NAME
initial_cluster() { echo "$2=$1" | sed "s/,/,$2=/g"; }

from_snapshot() (
  [ -f "$pending/snapshot.db" ] || fail "the copy has no snapshot of this member"
  install -m 444 "$pending/snapshot.db" "$host_new/"
  export ETCDCTL_API=3
  place=one-off passed=ETCDCTL_API
  # Since 3.6, only etcdutl has this command.
  tool=etcdutl
  (exec_as_user "$ROTA_BIN/etcdutl" version) >/dev/null 2>&1 || tool=etcdctl
  exec_as_user "$ROTA_BIN/$tool" snapshot restore "$new/snapshot.db" --data-dir "$new/data" --name "$ROTA_MEMBER" \
    --initial-cluster "$(initial_cluster "$own_urls" "$ROTA_MEMBER")" --initial-advertise-peer-urls "$own_urls"
) </dev/null

# Prints the client URL of another member that has a majority.
serving_peer() {
  while read -r url; do
    if ctl_at "$url" endpoint health >/dev/null 2>&1 </dev/null; then echo "$url" && return; fi
  done <"$ROTA_STATE/peers"
  fail "the other members have no majority; start them, and retry"
}

# Raft forbids a member to forget its votes, so it is removed and added again. Sets $cluster.
replace_member() {
  place=one-off
  peer=$(serving_peer)
  members=$(ctl_at "$peer" member list)
  id=$(echo "$members" | awk -F ', ' -v urls="$own_urls" '$4 == urls { print $1 }')
  [ -z "$id" ] || ctl_at "$peer" member remove "$id"
  ctl_at "$peer" member add "$ROTA_MEMBER" --peer-urls "$own_urls"
  members=$(ctl_at "$peer" member list)
  cluster=$(echo "$members" | awk -F ', ' -v own="$ROTA_MEMBER" -v urls="$own_urls" '{ print $4, ($4 == urls ? own : $3 == "" ? $1 : $3) }' |
    while read -r urls name; do initial_cluster "$urls" "$name"; done | paste -sd , -)
}

# Replaces the shell with the member as it is configured, but in $new and as a new member of $cluster.
exec_joining() {
  replaced='(data|wal)-dir|initial-cluster(-state)?|discovery[a-z-]*|force-new-cluster|config-file'
  in_compose || cd "$(working_directory)"
  while IFS= read -r variable; do [ -z "$variable" ] || export "${variable?}"; done <<END
$(variables)
END
  export ETCD_DATA_DIR="$new/data" ETCD_INITIAL_CLUSTER="$cluster" ETCD_INITIAL_CLUSTER_STATE=existing
  export ETCD_WAL_DIR='' ETCD_DISCOVERY='' ETCD_DISCOVERY_SRV='' ETCD_CONFIG_FILE=''
  if [ -n "$file" ]; then
    { grep -vE "^($replaced):" "$file" && printf '%s\n' "data-dir: $new/data" "initial-cluster: $cluster" 'initial-cluster-state: existing'; } |
      install -m 444 /dev/stdin "$host_new/etcd.yaml"
    ETCD_CONFIG_FILE=$new/etcd.yaml
  fi
  while IFS= read -r argument; do [ -z "$argument" ] || set -- "$@" "$argument"; done <<END
$(arguments | awk -v replaced="^--?($replaced)(=|\$)" 'skip { skip = 0; next } $0 ~ replaced { skip = !/=|force/; next } 1')
END
  place='one-off --service-ports --use-aliases'
  passed='ETCD_DATA_DIR ETCD_WAL_DIR ETCD_INITIAL_CLUSTER ETCD_INITIAL_CLUSTER_STATE ETCD_DISCOVERY ETCD_DISCOVERY_SRV ETCD_CONFIG_FILE'
  exec_as_user "$ROTA_BIN/etcd" "$@"
}

joining_container() {
  docker ps --quiet --filter label=com.docker.compose.oneoff=True --filter "label=com.docker.compose.project=${ROTA_COMPOSE_SERVICE%%/*}" \
    --filter "label=com.docker.compose.service=${ROTA_COMPOSE_SERVICE#*/}"
}

end_joining() {
  if in_compose; then joining_container | xargs -r docker stop >/dev/null; else kill "$joining" 2>/dev/null || true; fi
  wait "$joining" || true
}

# etcd takes no client before it has caught up.
has_joined() (
  # shellcheck disable=SC2317 # called by ctl
  if in_compose; then etcdctl() { exec docker exec --env ETCDCTL_API --env ETCDCTL_USER "$(joining_container)" "$ROTA_BIN/etcdctl" "$@"; }; fi
  ctl endpoint health
) >/dev/null 2>&1

from_peers() {
  replace_member </dev/null
  exec_joining </dev/null >"$pending/log" 2>&1 &
  joining=$!
  trap end_joining EXIT
  until has_joined; do
    [ -e "/proc/$joining/exe" ] || fail "etcd cannot join: $(tail -n 1 "$pending/log")"
    sleep 0.5
  done
  end_joining
  trap - EXIT
}

# The data gets its name when it is complete, so a directory "member" is never replaced here.
restore() {
  ! in_compose || compose stop # creates the container, whose mounts are needed
  host_data=$(on_host "$data")
  if [ ! -e "$host_data/member" ]; then
    own_urls=$(cat "$ROTA_STATE/own-urls") new=$data/rota-new host_new=$host_data/rota-new owner=${ROTA_USER:-$(id -u)}
    [ -d "$host_data" ] || install -d -m 700 -o "${owner%:*}" "$host_data"
    rm -rf "$host_new"
    install -d -m 700 -o "${owner%:*}" "$host_new"
    if [ -s "$ROTA_STATE/peers" ]; then from_peers; else from_snapshot; fi
    if [ -n "$wal" ]; then
      host_wal=$(on_host "$wal")
      [ -d "$host_wal" ] || install -d -m 700 -o "${owner%:*}" "$host_wal"
      mv "$host_new"/data/member/wal/*.wal "$host_wal/"
    fi
    mv "$host_new/data/member" "$host_data/"
    rm -r "$host_new"
  fi
  rm -r "$pending"
}

case $1 in
  list) list ;;
  prepare) prepare ;;
  restore) restore ;;
  *) fail "unknown command $1" ;;
esac
