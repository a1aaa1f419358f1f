# shellcheck shell=sh
# Finds the running node and prints the recipe's parameters for it. Only configured parameters are set here; the others are empty.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
root=${ROTA_ROOT:-/opt/ejabberd}

find_vm() {
  found=$(if [ -n "$ROTA_NODE" ]; then vm_pid; else all_vms; fi) || true
  [ -n "$found" ] || fail "no running ejabberd found${ROTA_NODE:+ with the name $ROTA_NODE}; start it, or set the parameter user if it does not run as ${ROTA_USER:-ejabberd}"
  for pid in $found; do
    if [ "$pid" = "$found" ] || [ "$(vm_argument "$pid" dir)" = "${ROTA_SPOOL:-$root/database}" ]; then echo "$pid" && return; fi
  done
  fail "several ejabberd nodes run on this host; set the parameter erlang_node"
}

# The unit that the VM runs in, or ejabberd.service if that would start this node.
find_unit() {
  [ -d /run/systemd/system ] || return 0
  ROTA_UNIT=$(sed -n 's|.*/\([^/]*\.service\)$|\1|p' "/proc/$vm/cgroup" | head -n 1)
  case $ROTA_UNIT in
    "" | *rota*) ;;
    *) if [ -n "$(unit_ctl)" ] || [ -z "${ROTA_UNIT##*ejabberd*}" ]; then echo "$ROTA_UNIT" && return; fi ;;
  esac
  ROTA_UNIT=ejabberd.service
  if [ "$(all_vms)" = "$vm" ] && [ "$(readlink -f "$(unit_ctl)")" = "$(readlink -f "$ROTA_CTL")" ]; then echo "$ROTA_UNIT"; fi
}

owning_package() {
  if owner=$(dpkg-query --search "$1") || owner=$(rpm --query --file --queryformat '%{NAME}' "$1"); then echo "${owner%%:*}"; fi
} 2>/dev/null

vm=$(find_vm)
ROTA_USER=$(if in_compose; then awk '/^[UG]id:/ { printf "%s%s", separator, $2; separator = ":" }' "/proc/$vm/status"; else vm_user "$vm"; fi)
# Only a program that the operator has configured may run as the agent.
if ! in_compose && [ -n "$ROTA_CTL" ] && ! grep -qs '^INSTALLUSER=' "$ROTA_CTL"; then : "${ROTA_WRAPPER:=yes}"; fi
variables=$(tr '\0' '\n' 2>/dev/null <"/proc/$vm/environ") || variables=HOME=$(vm_argument "$vm" -home)
environment=$(mktemp "$ROTA_STATE/environment.XXXXXX")
trap 'rm -f "$environment"' EXIT
printf '%s\n' "$variables" | grep -E '^(HOME|LD_LIBRARY_PATH|ERL_EPMD_PORT|CONTRIB_MODULES_[A-Z_]*|EJABBERD_MACRO_[A-Za-z0-9_]*)=' >"$environment" || true

# The agent redacts what this file holds.
cookies=$(vm_argument "$vm" -setcookie && place=container as_user cat "$(field HOME "$variables")/.erlang.cookie" 2>/dev/null) || true
[ "$cookies" = "$(cat "$ROTA_STATE/cookies" 2>/dev/null)" ] || (umask 077 && printf '%s\n' "$cookies" | store "$ROTA_STATE/cookies")

: "${ROTA_NODE:=$(vm_argument "$vm" '-s?name')}"
case $ROTA_NODE in *@*) ;; *) ROTA_NODE=$ROTA_NODE@$({ if in_compose; then field HOSTNAME "$variables"; else uname -n; fi; } | cut -d . -f 1) ;; esac
ROTA_SPOOL=$(vm_argument "$vm" dir)
# ejabberdctl keeps inetrc in its configuration directory, wherever ejabberd.yml is.
inetrc=$(field ERL_INETRC "$variables")
: "${ROTA_CONFIG:=${inetrc%/*}}" "${ROTA_CONFIG:=$root/conf}" "${ROTA_CONFIG_FILE:=$ROTA_CONFIG/ejabberd.yml}"
if in_compose; then
  # shellcheck disable=SC2016 # expanded in the container
  : "${ROTA_CTL:=$(place=container as_user sh -c 'command -v ejabberdctl || echo "$HOME/bin/ejabberdctl"')}"
  node=$(status installation)
  printf '%s\n' "$node" | grep -E '^(erlang_node|spool|config_file)='
  printf '%s\n' layout=compose "ctl=$ROTA_CTL" "records=$ROTA_WORK" "user=$ROTA_USER" "config=$ROTA_CONFIG" log=/dev/null \
    "secrets_file=/proc/$vm/root$(field config_file "$node")"
  exit
fi
for candidate in "$(field SCRIPT_DIR "$variables")" "$root/current/bin" "$(vm_argument "$vm" -root)/bin" /usr/local/sbin /usr/sbin /usr/bin; do
  if [ -x "$candidate/ejabberdctl" ]; then : "${ROTA_CTL:=$candidate/ejabberdctl}"; fi
done

node=$(status installation)
code=$(readlink -m "$(field code "$node")")
package=
case $code in
  "$(readlink -m "$root/releases")"/* | "$(readlink -m "$root/current")"/*) layout=tree ;;
  *)
    [ -d "$code" ] || fail "the running release was removed from $code; restart ejabberd"
    package=$(owning_package "$code/ebin/ejabberd.app")
    case $package:$code in
      :/opt/ejabberd-[0-9]*/lib/*) layout=installer ;;
      :*/ejabberd-[0-9]*)
        if [ ! -L "$ROTA_CTL" ] && [ "$(readlink -m "$(ctl_libraries)/")" = "${code%/*}" ]; then layout=source; else layout=other; fi
        ;;
      :*) layout=other ;;
      *) layout=package ;;
    esac
    ;;
esac

if [ "$layout" != tree ]; then
  printf '%s\n' "ctl=$ROTA_CTL" "records=$ROTA_WORK"
fi
if [ "$layout" = installer ]; then
  sh "$ROTA_INSTALLER" adopt "${code%%/lib/*}"
elif [ "$layout" = source ]; then
  ROTA_CTL=$ROTA_CTL sh "$ROTA_SOURCE" adopt "$code"
fi
cmp -s "$environment" "$ROTA_STATE/environment" || store "$ROTA_STATE/environment" <"$environment"
printf '%s\n' "$node" | grep -E '^(erlang_node|spool|config_file|log)='
printf '%s\n' "wrapper=${ROTA_WRAPPER:-no}" "layout=$layout" "package=$package" "unit=$(find_unit)" "user=$ROTA_USER" "config=$ROTA_CONFIG" \
  "open_files=$(awk '/^Max open files/ { print $4 }' "/proc/$vm/limits")"
