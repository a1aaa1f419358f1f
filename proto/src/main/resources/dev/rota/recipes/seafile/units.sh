# shellcheck shell=sh
# Finds the systemd units that start this installation: sh units TOP WEB. An argument is empty unless it is configured.
set -eu
programs=${1:-/opt/seafile}/seafile-server-latest

unit_of() {
  # Only a root agent can manage units; this file belongs to the agent.
  [ -d /run/systemd/system ] && [ "$(stat -c %u "$0")" = 0 ] || return 0
  grep -Hs '^ExecStart=' /etc/systemd/system/*.service /usr/lib/systemd/system/*.service | grep -m 1 -F "$programs/$1 " | sed 's/:.*//; s|.*/||'
}

echo "unit=$(unit_of seafile.sh)"
echo "web_unit=$(unit_of "${2:-seahub.sh}")"
