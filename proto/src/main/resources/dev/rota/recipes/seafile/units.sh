# shellcheck shell=sh
# Finds this installation's role, host name and systemd units: sh units TOP WEB CONTAINER-SCRIPT CONF URL. An argument is empty unless it is configured.
set -eu
[ -z "${ROTA_COMPOSE_SERVICE:-}" ] || exec sh "$3" discover "$5"
top=${1:-/opt/seafile}
conf=${4:-$top/conf}
# shellcheck source=settings.sh
. "$ROTA_SETTINGS_LIB"

unit_of() {
  # Only a root agent can manage units; this file belongs to the agent.
  [ -d /run/systemd/system ] && [ "$(stat -c %u "$0")" = 0 ] || return 0
  grep -Hs '^ExecStart=' /etc/systemd/system/*.service /usr/lib/systemd/system/*.service |
    grep -m 1 -F -e "$top/seafile-server-latest/$1 " -e "$top/run_with_venv.sh $1 " | sed 's/:.*//; s|.*/||'
}

[ "${2:-}" != seafile-background-tasks.sh ] || echo role=backend
discover_host "$5"
echo "unit=$(unit_of seafile.sh)"
echo "web_unit=$(unit_of "${2:-seahub.sh}")"
