# shellcheck shell=sh
# Refuses to stop a node that runs only because it started earlier: its next start would get another name, or lack a file or a port.
# sh next-start VERSION PREVIOUS; both are equal when nothing is installed.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"

ask() (preamble=$ROTA_WRITTEN_ERL && evaluate "$ROTA_CONFIGURATION_ERL" "Command=$1" Changed= "Spool=$ROTA_SPOOL")
unit_has() { [ -n "$ROTA_UNIT" ] && systemctl show "$ROTA_UNIT" | grep -qE "$1"; }

# The fence makes systemd read the unit's files again, so they count, and not what it has loaded.
check_unit() {
  said=$(systemd-analyze verify --man=no -- "$ROTA_UNIT" 2>&1) && return
  problem=$(printf '%s\n' "$said" | grep -F "${ROTA_UNIT%.service}.service" | tail -n 1)
  [ -z "$problem" ] || fail "the unit would not start: $problem"
}

name_in() { sed -nE 's/^(export )?ERLANG_NODE="?([A-Za-z0-9_@.-]+)"?$/\2/p' "$1" | tail -n 1; }

# The unit's ejabberdctl reads the name from its files, where Rota's own commands give it as an option. Mnesia accepts only one name.
check_name() {
  script=$(unit_ctl)
  if [ -z "$script" ] || unit_has '^EnvironmentFiles=.|^Environment=.*(ERLANG_NODE|_PATH|_DIR)|^ExecStart=.*ejabberdctl.* (--|-[a-z] )'; then return; fi
  said=$(as_user "$script" status 2>&1) || true
  next=$(printf '%s\n' "$said" | sed -nE "s/.*([Tt]he node|to the node) '?([^' :]+@[^' :]+).*/\\2/p" | head -n 1)
  settings=$ROTA_CONFIG/ejabberdctl.cfg
  if [ "$ROTA_LAYOUT" = package ] && ! same_release "$1" "$2" && [ -f "$ROTA_WORK/staged$script" ]; then
    # A package puts back its link to /etc/default/ejabberd, which an edit with sed -i replaces by a file.
    if [ -L "$ROTA_WORK/staged$settings" ] && [ ! -L "$settings" ]; then
      settings=/etc/default/ejabberd
      next=$(name_in "$settings")
    fi
    # It also replaces ejabberdctl, and with it a name that only that script sets.
    grep -qsE '^[[:space:]]*(export )?ERLANG_NODE=' "$settings" || next=$(name_in "$ROTA_WORK/staged$script")
    case $next in '' | *@*) ;; *) next=$next@$(uname -n | cut -d . -f 1) ;; esac
  fi
  [ "${next:-$ROTA_NODE}" = "$ROTA_NODE" ] ||
    fail "the next start would be named $next, but the database belongs to $ROTA_NODE; set ERLANG_NODE=$ROTA_NODE in $settings"
}

# A new process has the user's groups of today. One that the unit gives more groups or mounts cannot be imitated.
check_files() {
  ! unit_has '^(SupplementaryGroups|BindPaths|BindReadOnlyPaths|RootDirectory)=.|^(AmbientCapabilities=.*dac_|DynamicUser=yes)' || return 0
  files=$(ask files)
  # shellcheck disable=SC2016 # expanded by the inner shell
  denied=$(printf '%s\n' "$files" | as_user sh -c '
    while IFS= read -r file; do [ -z "$file" ] || [ -r "$file" ] || echo "read $file"; done
    for path in "$1" "${2%/*}" "$2" "$1"/*.DAT "$1"/*.DC[DL] "$1"/*.LOG; do
      [ ! -e "$path" ] || { [ -r "$path" ] && [ -w "$path" ]; } || echo "write $path"
    done' sh "$ROTA_SPOOL" "$ROTA_LOG" | head -n 5 | paste -sd , | sed 's/,/, /g')
  [ -z "$denied" ] || fail "after a restart, the user $ROTA_USER could not $denied; correct the owner or the mode"
}

if [ -n "$ROTA_UNIT" ]; then
  check_unit
  check_name "$1" "$2"
fi
if [ "$ROTA_VALIDATE" = yes ]; then
  ask usable
  check_files
fi
