# shellcheck shell=sh disable=SC2153 # the recipe sets the ROTA_* variables
# sh member COMMAND [ARGUMENT...]: the queries and actions of the etcd recipe.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

survey() {
  survey_service
  [ -x "$ROTA_BIN/etcdctl" ] || unsupported "$ROTA_BIN/etcdctl is missing. Install it (Debian: etcd-client), or set the parameter bin"
  own=$(answers 2>/dev/null) && list=$(voters 2>/dev/null) || return 0
  name=$(echo "$list" | sed -n "s/^${own%% *} [^ ]* //p")
  [ "$name" = "$ROTA_MEMBER" ] || unsupported "The member at $ROTA_URL is ${name:-a learner}, not $ROTA_MEMBER. Check the parameters url and member"
  [ -z "$(echo "$list" | cut -d ' ' -f 3- | sort | uniq -d)" ] || unsupported "Several members have the same name. Give each its own with --name"
  [ -z "$(echo "$list" | cut -d ' ' -f 2 | grep -vx -e - | sort | uniq -d)" ] ||
    unsupported "Several members advertise the same client URL. Give each its own with --advertise-client-urls"
  ctl --command-timeout "$query_timeout" alarm list 2>/dev/null | sed -n 's/^memberID/warning=etcd has an active alarm: &/p'
}

# preflight DIRECTORY VERSION: with --version, etcd checks its flags and exits.
preflight() {
  for program in etcd etcdctl; do
    [ -x "$1/$program" ] || [ "$ROTA_LAYOUT:$program" = package:etcdctl ] || fail "the release has no $program"
  done
  server=$(servers)
  said=$(if [ -n "$server" ]; then tail -z -n +2 "/proc/$server/cmdline"; fi | (exec_as_user xargs -0 "$1/etcd" --version) 2>&1) ||
    fail "etcd $2 does not run with this member's flags: $(echo "$said" | grep -m 1 .)"
  echo "$said" | grep -qxF "etcd Version: $2" || fail "expected etcd $2, found $(echo "$said" | head -n 1)"
}

# snapshot FILE: a snapshot ends with the SHA-256 of the database before it.
snapshot() {
  umask 077
  mkdir -p "${1%/*}"
  ctl --command-timeout 1h snapshot save "$1"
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
  health) health ;;
  alarms) alarms ;;
  round-trip) round_trip "$2" ;;
  voters) voters ;;
  members) running ;;
  flatten) flatten "$2" etcd ;;
  preflight) preflight "$2" "$3" ;;
  snapshot) snapshot "$2" ;;
  transfer-leadership) transfer_leadership "$2" ;;
  transferred) transferred "$2" ;;
  stop) stop_server ;;
  stopped) server_stopped ;;
  start) start_server ;;
  *) fail "unknown command $1" ;;
esac
