# shellcheck shell=sh disable=SC2153,SC2031 # the recipe sets the ROTA_* variables, and query_at clears one only for itself
# sh member COMMAND [ARGUMENT...]: the queries and actions of the etcd recipe.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

survey() {
  survey_service
  if in_compose && server=$(servers) && [ -n "$server" ]; then
    find_configuration
    wal=$(setting wal-dir)
    require_lasting "$(data_directory)" ${wal:+"$(absolute "$wal")"}
  fi
  in_compose || [ -x "$ROTA_BIN/etcdctl" ] || unsupported "$ROTA_BIN/etcdctl is missing. Install it (Debian: etcd-client), or set the parameter bin"
  # A fact counts only if every member reports it, so one that is down must not withhold it.
  [ -n "$(candidates)" ] || printf '%s\n' alarm=no "authentication=$([ -n "$ROTA_CREDENTIALS" ] && echo yes || echo no)"
  own=$(answers 2>/dev/null) && list=$(voters 2>/dev/null) || return 0
  name=$(echo "$list" | sed -n "s/^${own%% *} [^ ]* //p")
  [ "$name" = "$ROTA_MEMBER" ] || unsupported "The member at $ROTA_URL is ${name:-a learner}, not $ROTA_MEMBER. Check the parameters url and member"
  [ -z "$(echo "$list" | cut -d ' ' -f 3- | sort | uniq -d)" ] || unsupported "Several members have the same name. Give each its own with --name"
  [ -z "$(echo "$list" | cut -d ' ' -f 2 | grep -vx -e - | sort | uniq -d)" ] ||
    unsupported "Several members advertise the same client URL. Give each its own with --advertise-client-urls"
  if active=$(ctl --command-timeout "$query_timeout" alarm list 2>/dev/null); then
    echo "$active" | sed -n 's/^memberID/warning=etcd has an active alarm: &/p'
    if [ -n "$active" ]; then echo alarm=yes; else echo alarm=no; fi
  fi
  learners | while read -r _ _ name; do
    echo "warning=Rota does not upgrade the learner $name. Upgrade it before a new minor version, or the cluster version stays behind"
  done
  if [ -n "$ROTA_CREDENTIALS" ]; then echo authentication=yes; else authenticates 2>/dev/null | sed 's/^/authentication=/'; fi
}

# preflight DIRECTORY VERSION PREVIOUS: with --version, etcd checks its flags and exits. Under Compose, the staged image has the programs.
preflight() {
  staged=container
  if in_compose; then staged="staged $2" && set -- "$ROTA_BIN" "$2" "$3"; fi
  for program in etcd etcdctl; do
    in_compose || [ -x "$1/$program" ] || [ "$ROTA_LAYOUT:$program" = package:etcdctl ] || fail "the release has no $program"
  done
  server=$(servers)
  said=$(with_flags "$1/etcd" --version 2>&1) ||
    fail "etcd $2 does not run with this member's flags: $(echo "$said" | grep -m 1 .)"
  echo "$said" | grep -qxF "etcd Version: $2" || fail "expected etcd $2, found $(echo "$said" | head -n 1)"
  [ -n "$server" ] || return 0
  find_configuration
  # Flags and variables are read from the running process.
  restart=$([ -n "$file" ] || echo ", and restart the members with 'rota restart'")
  check_options "$1" "$2"
  # A full stop also includes members that have been upgraded.
  running=$(answers | cut -d ' ' -f 2)
  check_v2_data "$1" "$2" "${running:-$3}"
}

# Runs a staged program with the flags of the running member.
with_flags() (
  if [ -n "$server" ]; then eval "set -- \"\$@\" $(tail -z -n +2 "/proc/$server/cmdline" | sed -z "s/'/'\\\\''/g; s/.*/'&' /" | tr -d '\0')"; fi
  place=$staged exec_as_user "$@"
)

# lacks PLACE PROGRAM OPTION: the option comes last, so that it cannot take --version as its value.
lacks() { (place=$1 && exec_as_user "$2" --version "--$3") 2>&1 </dev/null | grep -q 'flag provided but not defined'; }

# check_options DIRECTORY VERSION: etcd ignores unknown options in its file and its environment.
check_options() {
  if [ -n "$file" ]; then
    options=$(sed -n 's/^\([a-z][a-z0-9-]*\):.*/\1/p' "$file")
  else
    options=$(words "$server" environ | sed -n 's/^ETCD_\([A-Z][A-Z0-9_]*\)=.*/\1/p' | tr A-Z_ a-z-)
  fi
  lost=$(for option in $options; do
    if lacks "$staged" "$1/etcd" "$option" && ! lacks container "$ROTA_BIN/etcd" "$option"; then echo "$option"; fi
  done | paste -sd ' ' -)
  [ -z "$lost" ] || fail "etcd $2 would ignore these options in ${file:-the environment}: $lost. Replace or remove them${restart}"
}

# check_v2_data DIRECTORY VERSION RUNNING: 3.4 turns the v2 API off by default, and 3.6 does not start with v2 data.
check_v2_data() {
  case $3:$2 in
    3.3.*:3.4.*)
      [ -z "$(setting enable-v2)" ] || return 0
      keys=$(v2_keys 2>&1) || fail "cannot look for v2 data: $keys"
      [ -z "$keys" ] || fail "etcd $2 turns the v2 API off, and it has data, such as $(echo "$keys" | head -n 1)." \
        "Set the option enable-v2 on every member, to true or, to give the data up, to false${restart}"
      ;;
    3.5.*:3.6.*)
      tool=$1/etcdutl
      [ -x "$tool" ] || tool=$ROTA_BIN/etcdutl
      in_compose || [ -x "$tool" ] || fail "etcdutl is needed to look for v2 data, with which etcd $2 does not start. Put it into $ROTA_BIN"
      wal=$(setting wal-dir)
      said=$( (place=$staged && exec_as_user "$tool" check v2store --data-dir "$(data_directory)" ${wal:+--wal-dir "$(absolute "$wal")"}) 2>&1) ||
        fail "etcd $2 does not start with v2 data, and 'etcdutl check v2store' says: $(echo "$said" | tail -n 1)"
      ;;
  esac
}

v2_keys() (
  [ -z "$ROTA_CREDENTIALS" ] || { ETCDCTL_USERNAME=$(cat "$ROTA_CREDENTIALS") && export ETCDCTL_USERNAME; }
  case $ROTA_URL in https:*) set -- ${ROTA_CACERT:+--ca-file "$ROTA_CACERT"} ${ROTA_CERT:+--cert-file "$ROTA_CERT"} ${ROTA_KEY:+--key-file "$ROTA_KEY"} ;; esac
  export ETCDCTL_API=2
  etcdctl --endpoints "$ROTA_URL" --no-sync "$@" ls /
)

# snapshot FILE: a snapshot ends with the SHA-256 of the database before it.
snapshot() {
  umask 077
  mkdir -p "${1%/*}"
  if in_compose; then
    find_server
    find_configuration
    saved=$(data_directory)/rota-snapshot.db
    ctl --command-timeout 1h snapshot save "$saved"
    mv "$(compose path "$saved")" "$1"
  else
    ctl --command-timeout 1h snapshot save "$1"
  fi
  [ "$(head -c -32 "$1" | sha256sum | cut -d ' ' -f 1)" = "$(tail -c 32 "$1" | od -An -v -tx1 | tr -d ' \n')" ] ||
    fail "the snapshot does not match its checksum"
}

health() {
  ctl endpoint health && return
  [ -n "$(candidates)" ] || fail "etcd is not running"
  return 1
}

alarms() {
  active=$(ctl --command-timeout "$query_timeout" alarm list)
  echo "$active" | sed -n 's/^memberID:\([0-9]*\) alarm:\([A-Z]*\).*/failed: \2 of member \1: the alarm is active, so etcd refuses writes/p'
  [ -z "$active" ]
}

round_trip() {
  ctl put -- "$1" smoke
  [ "$(ctl get --print-value-only -- "$1")" = smoke ] || fail "$1 does not have the value that was written"
}

older_minor() { awk -v a="$1" -v b="$2" 'BEGIN { split(a, x, "."); split(b, y, "."); exit !(x[1] * 1000 + x[2] < y[1] * 1000 + y[2]) }'; }

# admits VERSION PREVIOUS: etcd raises the cluster version once every member answers with a newer minor version.
# Only an answer proves an old member. If this one does not answer, stopping it costs nothing.
admits() {
  older_minor "$1" "$2" && list=$(voters 2>/dev/null) || return 0
  for url in $(echo "$list" | cut -d ' ' -f 2); do
    found=$(status "$url" 2>/dev/null | cut -d ' ' -f 2)
    [ -n "$found" ] || silent=$url
    [ -z "$found" ] || older_minor "$1" "$found" || return 0
  done
  [ -z "${silent:-}" ] || fail "etcd $1 may not start, because $silent does not answer and the others run a newer minor version"
  fail "etcd $1 would not start, because every member now runs a newer minor version. Abort the rollback"
}

# The cluster version. One below the member's own is no answer: etcd may raise it at any moment.
data_version() {
  said=$(versions)
  echo "$said" | sed -nE 's/.*"etcdserver":"([0-9]+\.[0-9]+)\.[^"]*","etcdcluster":"\1\..*/data \1/p' | grep . ||
    fail "the cluster version is not that of this member: $said"
}

# behind VERSION: reads a list of members, and prints the names of those that do not answer with at least that minor version.
behind() {
  while read -r _ url name; do
    found=$(status "$url" 2>/dev/null </dev/null | cut -d ' ' -f 2)
    if older_minor "${found:-0.0}" "$1"; then echo "$name"; fi
  done | paste -sd ' ' -
}

# raised VERSION PREVIOUS: etcd also waits for its learners before it raises the cluster version. Rota itself reports voters that stay behind.
raised() {
  older_minor "$2" "$1" || return 0
  waited=$(learners)
  [ -n "$waited" ] && [ -z "$(voters | behind "$1")" ] || return 0
  waited=$(echo "$waited" | behind "$1")
  [ -z "$waited" ] || (data_version) >/dev/null 2>&1 ||
    fail "the cluster version stays behind, because the learner $waited does not answer with etcd $1. Upgrade or remove it, then retry"
}

leads() { answers 2>/dev/null | grep -q ' true$'; }

term() { answers | cut -d ' ' -f 3; }

successor() { running | awk '$2 == "false" { print $1; exit }'; }

# transfer_leadership FILE: saves the term in that file.
transfer_leadership() {
  term >"$1"
  leads || return 0
  next=$(successor)
  [ -z "$next" ] || ctl move-leader "$next" || transferred "$1"
}

# A full stop drains all members, so the leadership may come back in a later term.
transferred() { ! leads || [ "$(term)" != "$(cat "$1")" ] || [ -z "$(successor)" ] || fail "the member is still the leader"; }

case $1 in
  survey) survey ;;
  version) answers ;;
  data-version) data_version ;;
  health) health ;;
  alarms) alarms ;;
  round-trip) round_trip "$2" ;;
  voters) voters ;;
  members) running ;;
  flatten) flatten "$2" etcd ;;
  preflight) preflight "$2" "$3" "$4" ;;
  admits) admits "$2" "$3" ;;
  raised) raised "$2" "$3" ;;
  snapshot) snapshot "$2" ;;
  transfer-leadership) transfer_leadership "$2" ;;
  transferred) transferred "$2" ;;
  stop) stop_server ;;
  stopped) server_stopped ;;
  start) start_server ;;
  *) fail "unknown command $1" ;;
esac
