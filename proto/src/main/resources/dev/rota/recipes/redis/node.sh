# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# sh node COMMAND [ARGUMENT...]: the queries and actions of the redis recipe.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

clustered() { [ "$(setting "$server_conf" cluster-enabled)" = yes ]; }

# A server without Sentinel is usually another product's cache, which 'rota-agent join' must not take for the host's product.
version() {
  [ -n "$group" ] || clustered || fail "$sentinel_file monitors no primary"
  info=$(cli info server)
  release_of "$info"
}

discover() {
  info=$(cli info server)
  directory=$(config dir)
  printf '%s\n' "flavour=$product" "package=$product-server" "dump=$directory/$(config dbfilename)" "aof=$directory/$(config appenddirname)"
  [ -n "$group" ] || return 0
  states | awk -v id="$(field "$info" run_id)" '$4 == id { print "member=" $1; found = 1; exit } END { exit !found }' ||
    fail "Sentinel does not know this server by an address that answers"
}

survey() {
  if clustered; then unsupported "$product runs in cluster mode (cluster-enabled yes), and this recipe is only for Sentinel"; fi
  [ "$(printf '%s\n' "$sentinel_conf" | grep -ci '^sentinel monitor ')" = 1 ] || unsupported "$sentinel_file must monitor exactly one primary"
  [ "$(setting "$sentinel_conf" tls-replication)" != yes ] || unsupported "This recipe does not support TLS between Sentinel and the servers"
  case $ROTA_MEMBER in 127.* | ::1) unsupported "Sentinel knows this server as $ROTA_MEMBER, which the other hosts cannot reach" ;; esac
  [ -z "$(setting "$server_conf" requirepass)" ] || [ -n "$(setting "$server_conf" '(master|primary)auth')" ] ||
    unsupported "$server_file has requirepass but no masterauth, so this server could not become a replica"
  case $product:$server_password in
    valkey:*\\*) unsupported "The password has a backslash, which Valkey 8.1 corrupts when a failover rewrites $server_file" ;;
  esac
  down_after=$(setting "$sentinel_conf" 'sentinel down-after-milliseconds [^ ]+')
  [ "${down_after:-30000}" -ge 5000 ] ||
    echo "warning=down-after-milliseconds is $down_after: Sentinels may start a second failover while the handover pauses writes. Set it to 5000 or more"
  cli ping >/dev/null 2>&1 || return 0
  systemctl --quiet is-active "$product-server" || unsupported "The server does not run in the unit $product-server"
  cli config get dir >/dev/null 2>&1 || unsupported "The server refuses the command CONFIG, which a handover needs"
}

primary() {
  info=$(cli info replication) || return 1
  if [ "$(field "$info" role)" = master ]; then echo "$ROTA_MEMBER"; else ip_of "$(field "$info" master_host)"; fi
}

# A host whose Sentinel is dead does not count towards the quorum.
health() {
  info=$(cli info replication)
  [ "$(field "$info" role)" = master ] || [ "$(field "$info" master_link_status)" = up ] ||
    fail "the replica has no link to its primary $(field "$info" master_host)"
  named=$(named_by "$own_sentinel" 2>&1) || fail "the Sentinel of $ROTA_MEMBER does not answer: ${named#error: }"
  [ "$named" = "$(primary)" ] || fail "Sentinel names $named as the primary, and the server names $(primary)"
}

# Sentinel notices a dead peer only after down-after-milliseconds, so each one is asked.
sentinels_suffice() {
  others=$(known known-sentinel)
  silent=$(echo "$others" | {
    while read -r address; do
      [ -z "$address" ] || sentinel_at "$address" ping >/dev/null 2>&1 || echo "${address% *}" &
    done
    wait
  })
  all=$(($(echo "$others" | wc -w) / 2 + 1))
  left=$((all - 1 - $(echo "$silent" | wc -w)))
  needed=$((all / 2 + 1))
  [ "$needed" -ge "${monitor##* }" ] || needed=${monitor##* }
  [ "$left" -lt "$needed" ] || return 0
  for address in $silent; do echo "cause: $address" >&2; done
  fail "${silent:+the Sentinel of $(echo "$silent" | paste -sd ' ' -) does not answer; }a failover needs $needed Sentinels, and $left would remain"
}

# in_sync PRIMARY: waits briefly until the other replicas have applied all that the primary has now, and lists them in $replicas.
# The field 'lag' would not do: it is the age of a replica's last heartbeat.
in_sync() {
  offset=$(states | awk -v primary="$1" '$1 == primary && $6 == "primary" { print $5 }')
  [ -n "$offset" ] || fail "$1 does not answer as the primary"
  deadline=$(($(cut -d . -f 1 /proc/uptime) + 2))
  while :; do
    replicas=$(states | awk -v primary="$1" -v own="$ROTA_MEMBER" '$1 != primary && $1 != own')
    behind=$(echo "$replicas" | awk -v primary="$1" -v offset="$offset" '
      NF && $6 != primary { print $1 " does not replicate from the primary " primary; exit }
      NF && $5 < offset { printf "the replica %s is %.0f bytes behind the primary %s\n", $1, offset - $5, primary; exit }')
    [ -n "$behind" ] || return 0
    if [ "$(cut -d . -f 1 /proc/uptime)" -ge "$deadline" ]; then
      address=${behind#the replica }
      echo "cause: ${address%% *}" >&2
      fail "$behind"
    fi
    sleep 0.1
  done
}

# successors_fit [RELEASE]: Sentinel chooses the next primary, so each of its candidates must be in $replicas, and have a series that
# the other replicas and RELEASE can follow.
successors_fit() {
  [ "$(field "$(sentinel info sentinel)" sentinel_tilt)" = 0 ] || fail "the Sentinel of $ROTA_MEMBER is in TILT mode or does not answer"
  successors=$(sentinel sentinel replicas "$group" | paste - - | awk '
    $1 == "ip" { ip = $2 }
    $1 == "flags" { usable = $2 !~ /down|disconnected/ }
    $1 == "slave-priority" && $2 > 0 && usable { print ip }')
  [ -n "$successors" ] || fail "Sentinel knows no replica that it could promote"
  for successor in $successors; do
    runs=$(echo "$replicas" | awk -v ip="$(ip_of "$successor")" '$1 == ip { print $3 }')
    [ -n "$runs" ] || fail "Sentinel could promote $successor, which does not answer"
    printf '%s\n' "$replicas" ${1:+"$ROTA_MEMBER - $1"} | while read -r address _ release _; do
      if newer "$runs" "$release"; then fail "$address with $release could not replicate from $successor, which runs $runs and could be promoted"; fi
    done
  done
}

can_stop() {
  sentinels_suffice
  source=$(primary)
  in_sync "$source"
  remaining=$(echo "$replicas" | grep -c .) || true
  if [ "$source" = "$ROTA_MEMBER" ]; then
    successors_fit
    remaining=$((remaining - 1))
  fi
  needed=$(config min-replicas-to-write)
  [ "$remaining" -ge "$needed" ] || fail "min-replicas-to-write is $needed, and $remaining would remain"
}

failing_over() { sentinel sentinel master "$group" | grep -q failover_in_progress; }

# follows_primary RELEASE: Rota's records do not show a failover that Sentinel made on its own.
follows_primary() {
  states | while read -r address _ release _ _ source; do
    if [ "$source" = primary ] && newer "$release" "$1"; then fail "$1 could not replicate from the primary $address, which runs $release"; fi
  done
}

# A server that is down has nothing to hand over. One that runs and does not answer may be the primary.
handed_over() {
  systemctl --quiet is-active "$product-server" || return 0
  source=$(primary) || exit 1
  [ "$source" != "$ROTA_MEMBER" ]
}

# Sentinel leaves the old primary writable for several seconds after a failover, and those writes would be lost. So writes are paused
# from before the last comparison of offsets until the server is a replica. The pause expires if this script dies.
hand_over() {
  follows_primary "$1"
  if handed_over; then return; fi
  patience=10
  named=$(named_by "$own_sentinel")
  cli client pause 60000 write >/dev/null
  if ! failing_over && [ "$named" = "$ROTA_MEMBER" ]; then
    trap 'cli client unpause >/dev/null' EXIT
    in_sync "$ROTA_MEMBER"
    successors_fit "$1"
    trap - EXIT
    sentinel sentinel failover "$group" || true # its outcome is read below
  fi
  while failing_over && [ "$(named_by "$own_sentinel")" = "$ROTA_MEMBER" ]; do
    cli client pause 60000 write >/dev/null
    sleep 0.1
  done
  next=$(sentinel sentinel get-master-addr-by-name "$group")
  # shellcheck disable=SC2086 # the host and the port
  set -- $next
  if [ "$(ip_of "$1")" = "$ROTA_MEMBER" ]; then
    cli client unpause >/dev/null
    fail "Sentinel has promoted no replica; see its log"
  fi
  cli replicaof "$1" "$2"
  cli client kill type normal >/dev/null
  cli client unpause >/dev/null
  cli config rewrite >/dev/null
  echo "$1 is the primary"
  # This host's Sentinel must run until it has told the other replicas and Sentinels.
  while failing_over; do sleep 0.2; done
  known known-sentinel | while read -r address; do
    while [ "$(named_by "$address" 2>/dev/null)" = "$ROTA_MEMBER" ]; do sleep 0.2; done
  done
}

# In a full stop the primary is stopped too. Without persistence it would come back empty, and its replicas would copy that.
stop() {
  follows_primary "$1"
  if [ "$(primary 2>/dev/null)" = "$ROTA_MEMBER" ] && [ "$(config save)$(config appendonly)" = no ]; then
    cli client pause 900000 write
    (patience=800 && cli save) || { cli client unpause && exit 1; }
  fi
  systemctl stop -- "$product-server"
  systemctl stop -- "$product-sentinel"
}

# drop_newer_data RELEASE PREVIOUS PATH...: an older series starts empty, and copies the data from the primary.
drop_newer_data() {
  newer "$2" "$1" || return 0
  follows_primary "$1"
  states | grep -q ' primary$' || fail "no primary answers, from which $1 could copy the data"
  shift 2
  # shellcheck source=../lib/replace.sh
  . "$ROTA_REPLACE_LIB"
  for path in "$@"; do
    [ -n "$path" ] || fail "the server's files were never discovered; set the parameters dump and aof"
    set_aside "$path" || fail "cannot move $path aside"
  done
}

action=$1
shift
case $action in
  version) version ;;
  discover) discover ;;
  survey) survey ;;
  members) states | cut -d ' ' -f 1 ;;
  primary) primary ;;
  health) health ;;
  smoke) cli randomkey >/dev/null ;;
  can-stop) can_stop ;;
  hand-over) hand_over "$1" ;;
  handed-over) handed_over || fail "the server is still the primary" ;;
  stop) stop "$1" ;;
  stopped) for ROTA_UNIT in "$product-server" "$product-sentinel"; do server_stopped; done ;;
  set-aside) drop_newer_data "$@" ;;
  start) for ROTA_UNIT in "$product-sentinel" "$product-server"; do start_server; done ;;
  *) fail "unknown command $action" ;;
esac
