# shellcheck shell=sh
# Observes, drains, stops and starts the node: sh node COMMAND [ARGUMENT]. Every command can be repeated after a crash.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
fence=/etc/systemd/system/${ROTA_UNIT%.service}.service.d/rota-maintenance.conf

runs() { vm_pid >/dev/null; }
serves() { status version >/dev/null 2>&1; }
tables() { evaluate "$ROTA_TABLES_ERL" "Command=$1" "Member=${2:-$ROTA_NODE}" "Ignored=$ROTA_IGNORED_TABLES"; }
clients() { evaluate "$ROTA_CLIENTS_ERL" "Command=$1"; }
joined() { evaluate "$ROTA_CLUSTER_ERL" Command=joined "Member=$1" Spool=; }

# A failure is only a warning, because a rollback must be able to drain a broken node. A peer checks the tables again in leave.
can_drain() {
  cause=$(status version 2>&1) && return
  echo "warning: cannot check the tables or move the clients of this node: ${cause#error: }"
  return 1
}

elapsed() { cut -d . -f 1 /proc/uptime; }

# Keeps a reboot, a restart policy or a package from starting a node whose database is no longer the cluster's.
add_fence() {
  if in_compose; then compose fence; fi
  [ -n "$ROTA_UNIT" ] || return 0
  if [ ! -f "$fence" ]; then
    (umask 022 && mkdir -p "${fence%/*}" && store "$fence") <<EOF
# Rota has taken this node out of service, and removes this file when it starts the node. See: rota why, rota doctor
# Remove it yourself, and run systemctl daemon-reload, only if the node has not left its cluster.
[Unit]
AssertPathExists=!$fence
EOF
  fi
  unit_property DropInPaths | grep -qF "$fence" || systemctl daemon-reload
}

remove_fence() {
  [ -n "$ROTA_UNIT" ] && [ -f "$fence" ] || return 0
  rm "$fence"
  sync "${fence%/*}"
  rmdir --ignore-fail-on-non-empty "${fence%/*}"
  systemctl daemon-reload
}

# Prints what is wrong with the unit of a running node.
unit_problem() {
  [ -n "$ROTA_UNIT" ] || return 0
  properties=$(systemctl show --property ActiveState,SubState,Id -- "$ROTA_UNIT") || true
  state="$(field ActiveState "$properties") ($(field SubState "$properties"))"
  if ! grep -qF "/$(field Id "$properties")" "/proc/$(vm_pid)/cgroup"; then
    echo "ejabberd runs outside its unit $ROTA_UNIT"
  elif [ "$state" != "active (running)" ] && [ "$state" != "active (exited)" ]; then
    echo "the unit $ROTA_UNIT is $state, not active (running); systemd will kill a node that was not restarted after join_cluster"
  fi
}

# Prints what a new container would lose.
container_problem() {
  if printf '%s\n' "${ROTA_NODE#*@}" | grep -qxE '[0-9a-f]{12}'; then
    echo "unsupported_installation=the node name $ROTA_NODE comes from a generated host name, so a new container would open an empty database; set hostname in the Compose file to ${ROTA_NODE#*@}"
  else
    on_host "$ROTA_SPOOL" 2>&1 | sed -n 's/^error: /unsupported_installation=/p'
  fi
}

# erl_call would wait for a frozen VM without end. A launcher has no effect in a container.
stop_directly() (! in_compose && launcher='timeout 20' && status stop)

stop() {
  for pid in $(all_vms); do refuse_namesake "$pid"; done
  add_fence
  # systemctl would only wait for its time-out on a unit that is stuck in "deactivating".
  if runs; then { stop_directly || ctl stop; } >/dev/null 2>&1 || { pid=$(vm_pid) && kill "$pid"; } || true; fi
  if [ -n "$ROTA_UNIT" ]; then systemctl stop --no-block -- "$ROTA_UNIT"; fi
  # A VM that waits for tables ignores requests to stop. Mnesia recovers from its log.
  deadline=$(($(elapsed) + 120))
  while pid=$(vm_pid); do
    [ "$(elapsed)" -lt "$deadline" ] || { refuse_namesake "$pid" && kill -KILL "$pid"; }
    sleep 0.1
  done
  if [ -n "$ROTA_UNIT" ]; then systemctl stop -- "$ROTA_UNIT"; fi
  if in_compose; then compose stop; fi
}

start() {
  if [ -n "$ROTA_UNIT" ]; then
    remove_fence
    systemctl reset-failed -- "$ROTA_UNIT" 2>/dev/null || true
    if ! systemctl start -- "$ROTA_UNIT"; then
      journalctl --unit "$ROTA_UNIT" --lines 15 --output cat --no-pager || true
      stop
      fail "the unit $ROTA_UNIT failed to start"
    fi
  elif in_compose; then
    runs || compose start
  elif ! runs; then
    # shellcheck disable=SC3045 # every Linux shell has it
    [ -z "$ROTA_OPEN_FILES" ] || ulimit -S -n "$ROTA_OPEN_FILES" 2>/dev/null || ulimit -n "$ROTA_OPEN_FILES" || true
    (launcher=own_scope && ctl start)
  fi
  # ejabberdctl returns before the VM has read its configuration.
  absent=0 patient_until=$(($(elapsed) + 30)) report_at=$(($(elapsed) + 60))
  until cause=$(status version 2>&1); do
    if in_compose; then compose alive || exit 1; else runs || absent=$((absent + 1)); fi
    [ "$absent" -lt 15 ] || fail "ejabberd exited during startup"
    [ ! -e "${ROTA_ABORTED:-}" ] || [ "$(elapsed)" -lt "$patient_until" ] || exit 75
    if [ "$(elapsed)" -ge "$report_at" ]; then
      echo "waiting for ejabberd: ${cause#error: }"
      if in_compose; then compose logs || true; fi
      report_at=$((report_at + 300))
    fi
    sleep 0.2
  done
  problem=$(unit_problem)
  [ -z "$problem" ] || fail "$problem"
}

# start_member [REJOIN]
start_member() {
  if runs && ! { serves && [ -z "$(unit_problem)" ]; }; then stop; fi
  standing=member
  if ! runs; then
    if [ -n "${1:-}" ]; then standing=left; else standing=$(evaluate_offline "$ROTA_CLUSTER_ERL" Command=standing Member=); fi
  fi
  if [ "$standing" = member ]; then
    start
  else
    [ "$ROTA_VALIDATE" = no ] || evaluate_installed "$ROTA_PREFLIGHT_ERL" Command=validate Calls=
    echo "this node has left the cluster: ejabberd starts in the phase join, once the tables are copied"
  fi
}

case $1 in
  version | cluster) status "$1" ;;
  health) first_program=$ROTA_STATUS_ERL && evaluate "$ROTA_DATABASE_ERL" Command=health Tables= "C2s=$ROTA_C2S" Id= Apply=no Backup=no ;;
  sizes) tables sizes ;;
  census) preamble=$ROTA_WRITTEN_ERL && evaluate "$2" "Ignored=$ROTA_IGNORED_TABLES" ;;
  check) status listening && status stream && tables check ;;
  survey)
    unsupported=$(if in_compose; then container_problem; else runs || sh "$ROTA_INSTALLATION" survey ejabberd "$ROTA_SPOOL" . '^-mnesia$'; fi)
    if [ -n "$unsupported" ]; then echo "$unsupported" && exit; fi
    status warnings
    sh "$ROTA_PREFLIGHT" survey
    unit_problem | sed 's/^/warning=/'
    if in_compose; then echo container=yes; else echo container=no; fi
    sh "$ROTA_DATABASE" facts
    sh "$ROTA_DATABASE" inventory
    ;;
  secure)
    # A restore or a rejoin replaces all tables of this node, so stopped members are no obstacle.
    if [ -z "$2" ] && can_drain; then tables drain; fi
    add_fence
    ;;
  close | disconnect) if can_drain; then clients "$1"; fi ;;
  # In one program, so that no client has the time to open a stored room on this node again.
  move) if can_drain; then first_program=$2 && clients move; fi ;;
  leave | rollback)
    # A restore replaces the tables of all nodes, and each keeps a copy of its own.
    [ -n "${3:-}" ] || tables "$1" "$2"
    evaluate "$ROTA_CLUSTER_ERL" Command=leave "Member=$2" Spool=
    ;;
  stop) stop ;;
  stopped)
    ! runs || fail "$ROTA_NODE is running"
    if in_compose; then compose stopped; fi
    [ -z "$ROTA_UNIT" ] || [ -f "$fence" ] || fail "nothing keeps $ROTA_UNIT from starting"
    ;;
  alive)
    # A unit that systemd is about to restart is "activating".
    if [ -n "$ROTA_UNIT" ] && ! in_compose && ! runs; then
      case $(unit_property ActiveState) in inactive | failed) fail "$ROTA_UNIT is not running" ;; esac
    fi
    ;;
  start) start_member "${2:-}" ;;
  reaches) evaluate "$ROTA_CLUSTER_ERL" Command=reaches "Member=$2" Spool= ;;
  installed)
    if runs; then found=$(status version); else found=$(evaluate_installed "$ROTA_PREFLIGHT_ERL" Command=version Calls=); fi
    same_release "$found" "$2" || fail "expected version $2, found $found"
    ;;
  join)
    if ! joined "$2" 2>/dev/null || [ -n "$(unit_problem)" ]; then
      stop
      spool=$(on_host "$ROTA_SPOOL")
      # The cluster has the rows of a node that left while it ran, unless the cluster was restored or emptied since.
      outcome=unproven
      if [ -z "${3:-}${4:-}" ] && [ -e "$spool/rota.left" ]; then outcome=$(evaluate_offline "$ROTA_CLUSTER_ERL" Command=return "Member=$2"); fi
      if [ "$outcome" = unproven ]; then replace_offline "$ROTA_CLUSTER_ERL" "Command=${4:+re}join" "Member=$2"; else echo "$outcome"; fi
      sync -f "$spool"
      as_user rm -f "$ROTA_SPOOL/rota.left"
    fi
    start
    joined "$2"
    ;;
  joined) joined "$2" ;;
  verify)
    # The host was rebooted after drain, and the turn was rolled back before anything else.
    if { in_compose || [ -f "$fence" ]; } && ! runs; then start_member; fi
    joined "$ROTA_NODE"
    clients open
    status stream
    problem=$(unit_problem)
    [ -f "$fence" ] || [ -z "$problem" ] || fail "$problem"
    ;;
  open)
    clients open
    status listening
    remove_fence
    if in_compose; then compose unfence; fi
    ;;
  *) fail "unknown command $1" ;;
esac
