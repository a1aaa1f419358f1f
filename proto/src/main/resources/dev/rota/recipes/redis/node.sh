# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# sh node COMMAND [ARGUMENT...]: the queries and actions of the redis recipe.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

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
  if unshare --net true 2>/dev/null; then echo namespaces=yes; else echo namespaces=no; fi
  [ -n "$group" ] || return 0
  states | awk -v id="$(field "$info" run_id)" '$4 == id { print "member=" $1; found = 1; exit } END { exit !found }' ||
    fail "Sentinel does not know this server by an address that answers"
}

primary() {
  info=$(cli info replication) || return 1
  if [ "$(field "$info" role)" = master ]; then echo "$ROTA_MEMBER"; else ip_of "$(field "$info" master_host)"; fi
}

# started_first INFO: if the primary has moved since a full stop was planned, a replica starts first, and the primary waits for its health.
started_first() { [ "$(field "$1" master_link_down_since_seconds)" = -1 ] && [ "$(states | cut -d ' ' -f 1)" = "$ROTA_MEMBER" ]; }

# A host whose Sentinel is dead does not count towards the quorum.
health() {
  info=$(cli info persistence replication)
  [ "$(field "$info" loading)" = 0 ] || fail "the server is loading its data"
  [ "$(field "$info" role)" = master ] || [ "$(field "$info" master_link_status)" = up ] || started_first "$info" ||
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

# replace FILE CONTENT: as Redis does it.
replace() {
  # shellcheck disable=SC2016 # expanded by the inner shell
  printf '%s\n' "$2" | (exec_as_user sh -ec 'new=$(mktemp "$0.XXXXXX"); cat >"$new"; cp --attributes-only --preserve=mode "$0" "$new"; sync "$new"; mv "$new" "$0"' "$1")
}

# Sentinel rewrites its file from memory in a failover. This returns to the text in $sentinel_text and its quorum, with the new state.
keep_sentinel_edits() {
  [ "$(printf '%s\n' "$sentinel_text" | state_of -)" != "$(state_of "$sentinel_file")" ] || return 0
  replace "$sentinel_file" "$(
    printf '%s\n' "$sentinel_text" | grep -avE "$state_lines"
    grep -E "$state_lines" "$sentinel_file" | sed -E "s/^(sentinel monitor .*) \S+\$/\1 ${monitor##* }/"
  )"
}

# The clients are disconnected first, so that they ask Sentinel again.
end_pause() {
  cli client kill type normal >/dev/null
  cli client unpause >/dev/null
}

# save_primary HOST PORT. CONFIG REWRITE would erase the edits that the restart is to activate.
save_primary() {
  server_text=$(exec_as_user grep -aviE '^\s*(replicaof|slaveof)\s' "$server_file") &&
    replace "$server_file" "$(printf '%s\n' "$server_text" "replicaof $1 $2")"
}

# ask_others WORD...: one line for each of the other Sentinels.
ask_others() { known known-sentinel | while read -r address; do sentinel_at "$address" sentinel "$@" 2>/dev/null | paste -sd ' ' -; done; }

# Prints HOST PORT if a Sentinel has made another server the primary. This host's Sentinel saves that before it tells anyone.
promoted() {
  read_files
  { known monitor && ask_others get-master-addr-by-name "$group"; } | while read -r host port; do
    [ -z "$port" ] || [ "$(ip_of "$host")" = "$ROTA_MEMBER" ] || echo "$host $port"
  done | head -n 1
}

# The server takes writes again only if no Sentinel has replaced it, or is about to.
end_failed_handover() {
  set +e
  patience=2
  cli client pause 60000 write >/dev/null
  # A stalled Sentinel would continue its failover at any later time. A restarted one has forgotten it.
  if ! progress=$(sentinel sentinel master "$group" 2>/dev/null) || { echo "$progress" | grep -q failover_in_progress && [ -z "$(promoted)" ]; }; then
    systemctl kill --signal KILL -- "$product-sentinel"
  fi
  while ask_others master "$group" | grep -q failover_in_progress && [ -z "$(promoted)" ]; do
    cli client pause 60000 write >/dev/null
    sleep 0.1
  done
  next=$(promoted)
  if [ -n "$next" ]; then
    save_primary "${next% *}" "${next#* }"
    cli replicaof "${next% *}" "${next#* }" || systemctl stop -- "$product-server"
  fi
  end_pause 2>/dev/null
  keep_sentinel_edits
}

# Sentinel leaves the old primary writable for several seconds after a failover, and those writes would be lost. So writes are paused
# from before the last comparison of offsets until the server is a replica. The pause expires if this script is killed.
hand_over() {
  follows_primary "$1"
  if handed_over; then return; fi
  patience=10
  named=$(named_by "$own_sentinel")
  lock_files
  sentinel_text=$(exec_as_user cat "$sentinel_file")
  trap 'exit 1' HUP INT TERM
  trap 'cli client unpause >/dev/null' EXIT
  cli client pause 60000 write >/dev/null
  begins=
  if ! failing_over && [ "$named" = "$ROTA_MEMBER" ]; then
    in_sync "$ROTA_MEMBER"
    successors_fit "$1"
    begins=yes
  fi
  trap end_failed_handover EXIT
  [ -z "$begins" ] || sentinel sentinel failover "$group" || true # its outcome is read below
  while failing_over && [ "$(named_by "$own_sentinel")" = "$ROTA_MEMBER" ]; do
    cli client pause 60000 write >/dev/null
    sleep 0.1
  done
  next=$(sentinel sentinel get-master-addr-by-name "$group")
  # shellcheck disable=SC2086 # the host and the port
  set -- $next
  [ "$(ip_of "$1")" != "$ROTA_MEMBER" ] || fail "Sentinel has promoted no replica; see its log"
  cli replicaof "$1" "$2"
  end_pause
  trap keep_sentinel_edits EXIT
  save_primary "$1" "$2"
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
  sh "$ROTA_CONFIGURATION" stopping 2>/dev/null || true
  if [ "$(primary 2>/dev/null)" = "$ROTA_MEMBER" ] && [ "$(config save)$(config appendonly)" = no ]; then
    cli client pause 900000 write
    (patience=800 && cli save) || { cli client unpause && exit 1; }
  fi
  systemctl stop -- "$product-server"
  systemctl stop -- "$product-sentinel"
}

start() {
  systemctl --quiet is-active "$product-server" "$product-sentinel" || fresh=yes
  for ROTA_UNIT in "$product-sentinel" "$product-server"; do start_server; done
  [ -z "${fresh:-}" ] || sh "$ROTA_CONFIGURATION" started 2>/dev/null || true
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
  start) start ;;
  *) fail "unknown command $action" ;;
esac
