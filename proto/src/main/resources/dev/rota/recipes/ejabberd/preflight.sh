# shellcheck shell=sh
# Refuses what would fail after the node is stopped: sh preflight VERSION PREVIOUS. Both are equal when nothing is installed.
# `sh preflight survey` prints only why no release can be installed, as a fact. A third argument, `configuration`, only tries the staged release.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
version=$1 only=${3:-} trial=validate
# In a rollback, the agent replaces a configuration that the old release rejects.
if [ "${ROTA_CONFIGURATION_KEPT:-}" = yes ] && [ -z "$only" ]; then trial=contributed; fi

same_file() { [ "$(readlink -m "$1")" = "$(readlink -m "$2")" ]; }

# Where the ejabberdctl in use finds ejabberd's code.
ctl_code() { evaluate_installed "$ROTA_PREFLIGHT_ERL" Command=code Calls=; }

check_parameters() {
  for parameter in "spool=$ROTA_SPOOL" "config_file=$ROTA_CONFIG_FILE"; do
    used=$(field "${parameter%%=*}" "$node")
    same_file "$used" "${parameter#*=}" || fail "the parameter ${parameter%%=*} is ${parameter#*=}, but the node uses $used; correct or remove it"
  done
  [ -f "$ROTA_CONFIG/ejabberdctl.cfg" ] || same_file "$ROTA_CONFIG" "${ROTA_CONFIG_FILE%/*}" ||
    fail "the parameter config is $ROTA_CONFIG, but the node uses $ROTA_CONFIG_FILE; correct or remove it"
  [ "$ROTA_USER" = "$(vm_user "$vm")" ] || fail "ejabberd does not run as the user $ROTA_USER"
  output=$(ctl status 2>&1) || fail "ejabberdctl cannot reach $ROTA_NODE; check the cookie: $(printf '%s\n' "$output" | head -n 2)"
  found=$(ctl_code)
  same_file "$found" "$code/ebin/ejabberd.beam" || fail "$(ctl_path) would start $found, but the node runs from $code"
  if [ -n "$ROTA_UNIT" ]; then
    [ "$(unit_property LoadState)" = loaded ] || fail "the unit $ROTA_UNIT is $(unit_property LoadState), so it could not be started"
    [ "$agent_user" = root ] || fail "ejabberd runs in the unit $ROTA_UNIT, which only a root agent can manage"
  fi
}

# Whether a program is below root/current, links there, or is a wrapper that calls it.
follows_current() {
  case $1 in "$ROTA_ROOT"/current/*) return ;; esac
  if [ -L "$1" ]; then follows_current "$(cd "${1%/*}" && realpath --no-symlinks "$(readlink "$1")")"; else grep -qsF "$ROTA_ROOT/current" "$1"; fi
}

# Whether this installation can take any release.
check_installable() {
  starter=$(ctl_path)
  if [ -n "$ROTA_UNIT" ]; then
    starter=$(unit_ctl)
    : "${starter:=$(unit_property ExecStart | sed -n 's/^{ path=\([^ ]*\).*/\1/p')}"
  fi
  case $ROTA_LAYOUT in
    tree)
      { [ -L "$ROTA_ROOT/current" ] && follows_current "$starter" && follows_current "$ROTA_CTL"; } ||
        fail "install switches the link $ROTA_ROOT/current, but ejabberd is started by $starter, which does not follow it"
      ;;
    package)
      package_files | grep -qxF "$code/ebin/ejabberd.app" || fail "the node runs from $code, which is not part of the package $ROTA_PACKAGE"
      if [ -n "$ROTA_UNIT" ] && [ -z "${starter##*/ejabberd-[0-9]*}" ]; then
        refuse_pinned "$starter"
        fragment=$(unit_property FragmentPath)
        package_files | grep -qF "${fragment#/usr}" || fail "$fragment starts $starter, which the upgrade removes; use the package's own unit"
      fi
      ;;
    installer)
      { [ "$ROTA_UNIT" = ejabberd.service ] && [ "$(unit_property FragmentPath)" = /etc/systemd/system/ejabberd.service ] &&
        [ "$starter" = "${code%%/lib/*}/bin/ejabberdctl" ]; } ||
        fail "the installer changes /etc/systemd/system/ejabberd.service, but that unit does not start this node"
      refuse_pinned "$starter"
      ;;
    source)
      { [ -w "${code%/*}" ] && [ -w "${ROTA_CTL%/*}" ]; } || fail "$agent_user cannot replace $code and $ROTA_CTL; run the agent as root"
      ;;
    *) fail "ejabberd runs from $code, which was not installed by a package, an installer or make install, and is not in $ROTA_ROOT/releases; Rota can restart and reload it, but not install a release" ;;
  esac
}

refuse_pinned() {
  drop_ins=$(unit_property DropInPaths)
  for file in $drop_ins; do
    ! grep -qF "$1" "$file" || fail "$file names $1, so the unit would not start another release"
  done
}

check_install_takes_effect() {
  case $ROTA_LAYOUT in
    tree)
      if [ -z "${ROTA_CTL##"$ROTA_ROOT"/current/*}" ]; then
        found=$(ROTA_CTL=$staged/${ROTA_CTL#"$ROTA_ROOT"/current/} && ctl_code)
        case $found in "$ROTA_ROOT"/current/*) ;; *)
          same_file "$found" "${application%.app}.beam" || fail "the ejabberdctl of release $version would start $found instead of its own code" ;;
        esac
      fi
      ;;
    package)
      [ "$(echo "$code" | cut -d / -f 2)" = "$(echo "${application#"$staged"}" | cut -d / -f 2)" ] ||
        fail "release $version is packaged for another layout than $code, and would start without this node's configuration and data"
      ;;
    source) sh "$ROTA_SOURCE" check "$version" ;;
  esac
}

# Loads the configuration with the staged code, and with the staged Erlang if the release brings one.
validate() {
  calls=$([ -n "$only" ] || evaluate "$ROTA_PREFLIGHT_ERL" Command=calls Calls=)
  as_user test -r "$application" || fail "the user $ROTA_USER cannot read $application"
  EJABBERD_LOG_PATH=$(field log "$node")
  export EJABBERD_LOG_PATH EJABBERD_CONFIG_PATH="$ROTA_CONFIG_FILE"
  answer "$(release_erlang "$staged" "$(vm_argument "$vm" -bindir)" "$(program "$ROTA_PREFLIGHT_ERL" "Command=$trial" "Calls=$calls")" 2>&1)"
}

# The staged image runs with the service's own mounts and variables.
check_image() {
  place="staged $version"
  found=$(evaluate_installed "$ROTA_PREFLIGHT_ERL" Command=version Calls=)
  same_release "$found" "$version" || fail "the image of release $version contains ejabberd $found"
  [ "$(status members | wc -l)" = 1 ] ||
    [ "$(evaluate_installed "$ROTA_PREFLIGHT_ERL" Command=cookie Calls=)" = "$(evaluate "$ROTA_PREFLIGHT_ERL" Command=cookie Calls=)" ] ||
    fail "a new container would have another Erlang cookie, and could not join the cluster; keep .erlang.cookie in a volume"
  [ "$ROTA_VALIDATE" = no ] || evaluate_installed "$ROTA_PREFLIGHT_ERL" Command=validate "Calls=$(evaluate "$ROTA_PREFLIGHT_ERL" Command=calls Calls=)"
}

if in_compose; then
  [ "$1" != survey ] || exit 0
  if ! same_release "$version" "$2"; then
    check_image
  elif [ "$ROTA_VALIDATE" != no ]; then
    evaluate_installed "$ROTA_PREFLIGHT_ERL" Command=validate Calls=
  fi
  exit
fi
node=$(status installation)
vm=$(vm_pid)
code=$(readlink -m "$(field code "$node")")
if [ "$1" = survey ]; then
  (check_installable) 2>&1 | sed -n 's/^error: /cannot_install=/p'
  exit
fi
[ -n "$only" ] || check_parameters
if same_release "$version" "$2"; then
  [ "$ROTA_VALIDATE" = no ] || evaluate_installed "$ROTA_PREFLIGHT_ERL" "Command=$trial" Calls=
  exit
fi

[ -n "$only" ] || check_installable
case $ROTA_LAYOUT in
  source) staged=$(release_directory "$ROTA_WORK/releases/" "$version") ;;
  tree) staged=$(release_directory "$ROTA_ROOT/releases/" "$version") ;;
  package) staged=$ROTA_WORK/staged ;;
  installer) staged=$(release_directory "$ROTA_WORK/staged/ejabberd-" "$version" 2>/dev/null || release_directory /opt/ejabberd- "$version") ;;
esac
application=$(release_application "$staged" "$version")
[ -n "$only" ] || check_install_takes_effect
[ "$ROTA_VALIDATE" = no ] || validate
