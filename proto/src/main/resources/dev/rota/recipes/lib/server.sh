# shellcheck shell=sh
# Finds, starts and stops a server that runs in a systemd unit, from a foreground command or under Compose. The sourcing script sets $product and
# defines is_server PID and answers. The ROTA_* variables are the recipe's `environment`; in discovery, unconfigured ones are empty.
: "${product:?}" "${ROTA_ROOT:=/opt/$product}"

fail() {
  printf 'error: %s\n' "$*" >&2
  exit 1
}

# Ends a survey with the fact that refuses the plan.
unsupported() {
  printf 'unsupported_installation=%s\n' "$*"
  exit 0
}

# words PID cmdline|environ: one entry per line.
words() { tr '\0' '\n' <"/proc/$1/$2"; }

process_user() { uid=$(awk '/^Uid:/ { print $2 }' "/proc/$1/status") && { id -un "$uid" || echo "$uid"; }; } 2>/dev/null

in_container() { grep -qs '^NSpid:.*[0-9][[:space:]][0-9]' "/proc/$1/status"; }

in_compose() { [ -n "${ROTA_COMPOSE_SERVICE:-}" ]; }
compose() { sh "$ROTA_COMPOSE" "$@"; }

# require_lasting PATH...: ends a survey if a new container would lose one of them.
require_lasting() { problem=$(compose path "$@" 2>&1) || unsupported "${problem##*error: }"; }

# The process ids that may be this node's server.
candidates() {
  if in_compose; then
    if container=$(compose id 2>/dev/null); then grep -lsF "$container" /proc/[0-9]*/cgroup | cut -d / -f 3; fi
  elif [ -n "$ROTA_PID" ]; then
    grep -soE -m 1 '^[0-9]+' "$ROTA_PID"
  elif [ -n "$ROTA_UNIT" ]; then
    grep -ls "/${ROTA_UNIT%.service}\.service\$" /proc/[0-9]*/cgroup | cut -d / -f 3
  else
    grep -lsaF "$product" /proc/[0-9]*/cmdline | cut -d / -f 3
  fi | while read -r pid; do
    if is_server "$pid" && [ -e "/proc/$pid/exe" ]; then echo "$pid"; fi
  done
}

# Any user can start a process that looks like the server, so only those of the expected users count.
servers() {
  if in_compose; then candidates && return; fi
  for pid in $(candidates); do
    case $(process_user "$pid") in
      "${ROTA_USER:-$product}" | "$(id -un)") in_container "$pid" || echo "$pid" ;;
    esac
  done
}

# Sets $server to the process id of the running server.
find_server() {
  server=$(servers)
  case $server in
    *[!0-9]*) fail "several $product servers run on this host; set the parameter unit or pid" ;;
    ?*) return ;;
  esac
  for pid in $(candidates); do
    if in_container "$pid"; then fail "$product runs in a container; if Docker Compose runs it, set the parameter compose to PROJECT/SERVICE"; fi
    fail "$product runs as $(process_user "$pid"); set the parameter user"
  done
  fail "$product is not running"
}

# The unit whose main process is the server or its parent. A server that the agent has started is in the agent's unit.
server_unit() {
  [ -z "$ROTA_COMMAND" ] && [ -d /run/systemd/system ] || return 0
  unit=$(sed -n 's|.*/\([^/]*\.service\)$|\1|p' "/proc/$server/cgroup" | head -n 1)
  [ -n "$unit" ] || return 0
  case $(systemctl show --property MainPID --value -- "$unit") in
    "$server" | "$(awk '/^PPid:/ { print $2 }' "/proc/$server/status")") echo "$unit" ;;
  esac
}

owning_package() {
  if owner=$(dpkg-query --search "$1") || owner=$(rpm --query --file --queryformat '%{NAME}' "$1"); then echo "${owner%%:*}"; fi
} 2>/dev/null

# discover_installation FILE: sets $layout from a file of the running release, and prints the common parameters.
# shellcheck disable=SC2034 # read by the caller
discover_installation() {
  package=
  if in_compose; then
    layout=compose ROTA_USER=$(awk '/^[UG]id:/ { printf "%s%s", separator, $2; separator = ":" }' "/proc/$server/status")
    echo "user=$ROTA_USER"
    return
  fi
  case $(readlink -m "$1") in
    "$(readlink -m "$ROTA_ROOT/releases")"/* | "$(readlink -m "$ROTA_ROOT/current")"/*) layout=tree ;;
    *)
      package=$(owning_package "$1")
      if [ -n "$package" ]; then layout=package; else layout=other; fi
      ;;
  esac
  ROTA_USER=$(process_user "$server")
  printf '%s\n' "package=$package" "user=$ROTA_USER" "unit=$(server_unit)"
}

# Refuses an installation that could be stopped but not started again in the new release.
survey_service() {
  if in_compose; then return; fi
  if [ -n "$ROTA_UNIT" ]; then
    starts=$(systemctl show --property ExecStart -- "$ROTA_UNIT")
  elif [ -z "$ROTA_COMMAND" ]; then
    unsupported "No systemd unit of $product was found. Set the parameter unit, or command to a program that runs $product in the foreground"
  elif [ -f "$ROTA_COMMAND" ] && [ -x "$ROTA_COMMAND" ]; then
    starts=$(tr -d '\0' <"$ROTA_COMMAND")
    (exec_as_user test -x "$ROTA_COMMAND") || unsupported "${ROTA_USER:-The agent} cannot run $ROTA_COMMAND"
    for file in ${ROTA_PID:+"$ROTA_PID"} ${ROTA_LOG:+"$ROTA_LOG"}; do
      [ -e "$file" ] || file=${file%/*}
      (exec_as_user test -w "$file") || unsupported "${ROTA_USER:-The agent} cannot write to $file"
    done
  else
    unsupported "The parameter command must name an executable file, not $ROTA_COMMAND"
  fi
  [ "$ROTA_LAYOUT" = tree ] || return 0
  [ -L "$ROTA_ROOT/current" ] || unsupported "$ROTA_ROOT/current must be a symbolic link to the running release in $ROTA_ROOT/releases"
  case $starts in
    *"$ROTA_ROOT/releases/"*) unsupported "${ROTA_UNIT:-$ROTA_COMMAND} starts a fixed release; make it start the one in $ROTA_ROOT/current" ;;
  esac
}

# flatten DIRECTORY FILE: release tarballs have one top directory. Links its entries into DIRECTORY, where FILE is expected.
flatten() {
  cd "$1" || exit 1
  for top in */; do
    if [ ! -L "${top%/}" ] && [ -e "$top$2" ]; then ln -sfn "$top"* .; fi
  done
  [ -e "$2" ] || fail "the release has no $2"
}

# Replaces the shell with a command that runs as the server's user. Under Compose, $place is where, and $passed lists variables for it.
exec_as_user() {
  # shellcheck disable=SC2046,SC2086 # lists of words
  if in_compose; then exec sh "$ROTA_COMPOSE" ${place:-container} ${ROTA_USER:+--user "$ROTA_USER"} ${passed:+$(printf -- '--env %s ' $passed)} -- "$@"; fi
  if [ "$(id -u)" = 0 ] && [ "${ROTA_USER:-root}" != root ]; then
    set -- setpriv --reuid "$ROTA_USER" --regid "$(id -g "$ROTA_USER")" --init-groups -- \
      env "HOME=$(getent passwd "$ROTA_USER" | cut -d : -f 6)" "USER=$ROTA_USER" "LOGNAME=$ROTA_USER" "$@"
  fi
  exec "$@"
}

unit_property() { systemctl show --property "$1" --value -- "$ROTA_UNIT"; }
unit_state() { unit_property SubState; }
environment_files() { unit_property EnvironmentFiles | sed 's/ (ignore_errors=[a-z]*)$//'; }

# Where an operator defines the unit or its template. A package's own unit file belongs to the release.
unit_files() { printf '%s\n' "/etc/systemd/system/${ROTA_UNIT%.service}.service" | sed 'p; s/@.*/@.service/' | uniq; }

# NeedDaemonReload overlooks a new unit file and a new directory of drop-ins.
unit_is_stale() {
  [ -n "$ROTA_UNIT" ] || return 1
  loaded=$(unit_property NeedDaemonReload,FragmentPath,DropInPaths)
  for own in $(unit_files); do
    [ ! -f "$own" ] || [ -L "$own" ] || printf '%s\n' "$loaded" | grep -q '^/etc/.*\.service$' || return 0
    for drop_in in "$own".d/*.conf; do
      case $loaded in *"/${drop_in##*/}"*) ;; *) [ ! -s "$drop_in" ] || return 0 ;; esac
    done
  done
  printf '%s\n' "$loaded" | grep -qx yes
}

reload_unit() { ! unit_is_stale || systemctl daemon-reload; }

# The lines of configuration.list for the process and its unit.
list_service() {
  servers | sed 's/^/process=/'
  [ -n "$ROTA_UNIT" ] || return 0
  { environment_files && unit_files | sed 'p; s|$|.d/*.conf|'; } | sed 's/^/startup_file=/'
}

# The lines of setup.list for the programs and how they are started. The caller sources setup.sh.
list_installation() {
  case $ROTA_LAYOUT in
    package) setup_list_package "$ROTA_PACKAGE" ;;
    tree) echo "release=$ROTA_ROOT" ;;
  esac
  printf '%s\n' "unit=$ROTA_UNIT" "file=$ROTA_COMMAND" "directory=${ROTA_PID%/*}" "directory=${ROTA_LOG%/*}"
}

# The line of configuration.status for an edit of the unit that systemd has not read, and that a manual restart has therefore missed.
service_status() {
  case $ROTA_CHANGED in */etc/systemd/system/*) ! unit_is_stale || echo "restart=the unit $ROTA_UNIT" ;; esac
}

# The log and the pid file are opened as the server's user, who may control their directories.
launch() {
  if in_compose; then
    compose start
  elif [ -n "$ROTA_UNIT" ]; then
    reload_unit || true # an agent without root may only be allowed to start the unit
    systemctl reset-failed -- "$ROTA_UNIT" 2>/dev/null || true
    systemctl start --no-block -- "$ROTA_UNIT"
  else
    # shellcheck disable=SC2016 # expanded by the inner shell
    (cd / && exec_as_user setsid sh -c 'exec >>"$1" 2>&1 && echo $$ >"${2:-/dev/null}" && exec "$0"' \
      "$ROTA_COMMAND" "${ROTA_LOG:-/dev/null}" "$ROTA_PID") </dev/null &
    launched=$!
  fi
}

alive() {
  if in_compose; then
    compose alive
  elif [ -n "$ROTA_UNIT" ]; then
    case $(unit_state) in
      dead | failed | auto-restart*) systemctl list-jobs --no-legend -- "${ROTA_UNIT%.service}.service" | grep -q ' start  *waiting' ;;
    esac
  else
    [ -e "/proc/${launched:-0}/exe" ] || [ -n "$(servers)" ]
  fi
}

startup_log() {
  if [ -n "$ROTA_UNIT" ]; then
    journalctl --no-pager --output cat --lines 15 --since "@$begun" --unit "$ROTA_UNIT" || true
  elif [ -n "$ROTA_LOG" ]; then
    (exec_as_user tail -c "+$((logged + 1))" "$ROTA_LOG") | tail -n 15
  fi
}

# Returns when the server answers. After a full stop, that needs the other nodes to start too. An abort ends a long wait.
start_server() {
  begun=$(date +%s)
  logged=$(stat -L -c %s "$ROTA_LOG" 2>/dev/null) || logged=0
  [ -n "$(servers)" ] || launch
  patient_until=$(($(cut -d . -f 1 /proc/uptime) + 30))
  until (answers) >/dev/null 2>&1; do
    if ! alive; then
      startup_log
      fail "$product exited during startup"
    fi
    if [ "$(cut -d . -f 1 /proc/uptime)" -ge "$patient_until" ]; then
      [ ! -e "${ROTA_ABORTED:-}" ] || exit 75
      [ "${quoted:-}" = "$begun" ] || startup_log
      quoted=$begun
    fi
    sleep 0.2
  done
}

stop_server() {
  if in_compose; then
    compose stop 240
  elif [ -n "$ROTA_UNIT" ]; then
    systemctl stop -- "$ROTA_UNIT"
  elif [ -n "$(candidates)" ]; then
    find_server
    kill -TERM "$server"
    # A server may remove its pid file before it exits.
    while [ -e "/proc/$server/exe" ]; do sleep 0.1; done
  fi
}

server_stopped() {
  if in_compose; then compose stopped || exit 1; fi
  if [ -n "$ROTA_UNIT" ]; then
    case $(unit_state) in dead | failed) ;; *) fail "$ROTA_UNIT is $(unit_state)" ;; esac
  fi
  [ -z "$(candidates)" ] || fail "$product is still running"
}
