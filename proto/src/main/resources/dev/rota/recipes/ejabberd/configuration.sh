# shellcheck shell=sh
# The recipe's section configuration: sh configuration PROGRAM list|status|reload, or PROGRAM validate VERSION PREVIOUS.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
erlang_file=$1
cache=$ROTA_STATE/configuration-list

ask() (preamble=$ROTA_WRITTEN_ERL && "$1" "$erlang_file" "Command=$2" "Changed=${ROTA_CHANGED:-}" "Spool=$ROTA_SPOOL")

# The list is cached while its sources are unchanged, because starting a VM for it would prolong a full stop.
list() {
  listed=$(cat "$cache" 2>/dev/null) || true
  # shellcheck disable=SC2046 # one pattern on each line
  sources=$(IFS=$newline && stat -L -c '%n %i %s %z' "$ROTA_CONFIG_FILE" "$ROTA_CONFIG/ejabberdctl.cfg" "$ROTA_STATE/environment" \
    $(printf '%s\n' "$listed" | sed -n 's/^file=//p') 2>/dev/null | cat - "$erlang_file" | cksum)
  if [ "${listed%%"$newline"*}" != "$sources" ]; then
    listed=$sources$newline$(ask evaluate list 2>/dev/null || ask evaluate_installed list)
    printf '%s\n' "$listed" | store "$cache" 2>/dev/null || true
  fi
  printf '%s\n' "${listed#*"$newline"}" "process=$vm"
}

# Loading the options changes a VM, so that needs one of its own. Certificates alone do not.
validate() {
  others=$(if [ -n "$vm" ]; then ask evaluate usable; else ask evaluate_installed usable; fi)
  [ -n "$others" ] && [ "$ROTA_VALIDATE" = yes ] || return 0
  if same_release "$1" "$2"; then
    evaluate_installed "$ROTA_PREFLIGHT_ERL" Command=validate Calls=
  elif [ -n "$vm" ]; then
    # A node that has already stopped is validated after the installation.
    sh "$ROTA_PREFLIGHT" "$1" "$2" configuration
  fi
}

case $2 in
  list | validate)
    vm=$(vm_pid) || true
    if [ "$2" = list ]; then list; else validate "$3" "$4"; fi
    ;;
  status | reload) ask evaluate "$2" ;;
  *) fail "unknown command $2" ;;
esac
