# shellcheck shell=sh
# host.sh version | health | describe | restart | try TREE COORDINATOR: inspects and tests Rota's own installation.
set -eu
PATH=$PATH:/usr/sbin:/sbin
home=/usr/lib/rota

fail() {
  echo "error: $*"
  exit 1
}

# Prints VERSION FORMAT ARCHITECTURE. A pre-release has a tilde in a package's version.
package() {
  # shellcheck disable=SC2016 # dpkg expands the fields
  if found=$(dpkg-query -W -f '${db:Status-Status} ${Version} deb ${Architecture}' rota 2> /dev/null) &&
    [ "${found%% *}" != not-installed ] && [ "${found%% *}" != config-files ]; then
    found=${found#* }
  elif ! found=$(rpm -q --qf '%{VERSION} rpm %{ARCH}\n' rota 2> /dev/null); then
    fail "Rota is not installed as a .deb or .rpm package"
  fi
  echo "$found" | tail -n 1 | tr '~' -
}

property() { systemctl show --property "$2" --value "$1.service" 2> /dev/null; }

runs_from_package() {
  case $(readlink "/proc/$(property "$1" MainPID)/exe") in
    "$home"/*) return 0 ;;
    *) return 1 ;;
  esac
}

# The configuration file of a unit's running program.
configuration() {
  tr '\0' '\n' < "/proc/$(property "$1" MainPID)/cmdline" | sed -n '/^--config$/{n;p;}; s/^--config=//p'
}

# The unit of the agent that runs this script. A further product on the host has an instance of rota-agent@, and rota-agents serves several.
agent_unit() {
  sed -nE 's,.*/(rota-agent(@[^/]*|s)?)\.service$,\1,p' /proc/self/cgroup | head -n 1 | grep .
}

# The unit whose turn also upgrades the coordinator.
coordinator_agent() { if runs_from_package rota-agent; then echo rota-agent; else echo rota-agents; fi; }

describe() {
  installed=$(package) || fail "${installed#error: }"
  [ "$(id -u)" = 0 ] || fail "the agent does not run as root"
  unit=$(agent_unit) || fail "the agent does not run in rota-agent.service"
  runs_from_package "$unit" || fail "$unit.service does not run the agent of the package"
  [ "$(property "$unit" KillMode)" = process ] ||
    fail "without KillMode=process in $unit.service, restarting the agent could kill the product"
  echo "package installed=$installed"
  [ "$unit" != rota-agents ] || echo "process installed=${installed%% *} $(property "$unit" InvocationID)"
  if [ "$unit" = "$(coordinator_agent)" ] && runs_from_package rota-coordinator; then
    file=$(configuration rota-coordinator)
    name=$(sed -n "s/^name:[[:space:]]*[\"']\{0,1\}\([A-Za-z0-9._-]*\).*/\1/p" "$file")
    [ -n "$name" ] || fail "cannot tell which coordinator runs here: $file has no line 'name: NAME'"
    echo "coordinator installed=${installed%% *} $name"
  fi
}

# try TREE UNIT: the new program must start, and accept the configuration if the installed one does.
# The installed one may not, as when a secret comes from the unit's environment.
try() {
  user=$(property "$2" User)
  file=$(configuration "$2")
  case $2 in rota-agent*) program=rota-agent ;; *) program=$2 ;; esac
  set -- "$1$home/bin/$program" "$home/bin/$program"
  if output=$(runuser -u "${user:-root}" -- "$1" check --config "$file" 2>&1); then return 0; fi
  runuser -u "${user:-root}" -- "$1" --version || fail "the new ${1##*/} does not start on this host"
  if runuser -u "${user:-root}" -- "$2" check --config "$file" > /dev/null 2>&1; then
    echo "$output"
    fail "the new ${1##*/} does not accept $file"
  fi
  echo "warning: $file cannot be checked outside its unit"
}

case $1 in
  version)
    installed=$(package) || fail "${installed#error: }"
    echo "rota ${installed%% *}"
    ;;
  health)
    if systemctl --quiet is-enabled rota-coordinator.service 2> /dev/null; then
      systemctl --quiet is-active rota-coordinator.service || fail "rota-coordinator.service is not running"
    fi
    ;;
  describe) describe ;;
  restart) exec systemctl restart "$(agent_unit).service" ;;
  try)
    cd /
    try "$2" "$(agent_unit)"
    [ -z "$3" ] || try "$2" rota-coordinator
    ;;
esac
