# shellcheck shell=sh
# Prints Mattermost's census: sh census plugins | database postgres|mysql
# shellcheck source=common.sh
. "$ROTA_COMMON"
# shellcheck source=../lib/census.sh
. "$ROTA_CENSUS_LIB"

# items KIND: marks Mattermost's own plugins, which a release may drop unless they run.
items() { sed -E "s/^(com\\.mattermost\\..*|mattermost-.*|playbooks|focalboard)\$/versioned: $1 &/; t; s/^./$1 &/"; }

plugins() {
  [ -n "$pid" ] || fail "the server's process is unknown"
  directory=$(setting PluginSettings Directory) || exit 1
  if in_compose; then top=/proc/$pid/root home=/mattermost; else top='' home=$root; fi
  case $directory in /*) ;; *) directory=$home/${directory:-plugins} ;; esac
  for manifest in "$top$directory"/*/plugin.json; do
    [ ! -e "$manifest" ] || basename "${manifest%/*}"
  done | items plugin
  # The server part of each active plugin is a child of the server.
  grep -lsxE "PPid:[[:space:]]+$pid" /proc/[0-9]*/status | while read -r status; do
    tr '\0' '\n' 2>/dev/null <"${status%/*}/cmdline" | sed -nE "1s,^(.*/)?$(basename "$directory")/([^/]+)/.*,\\2,p"
  done | sed 's/^./running-plugin &/'
}

database() {
  driver=$1
  if [ "$driver" = mysql ]; then type=mysql; else type=postgresql; fi
  source=$(setting SqlSettings DataSource) || exit 1
  [ -n "$source" ] || fail "the server has no data source"
  # shellcheck disable=SC2317,SC2329 # census.sh calls it
  database_sql() { server_sql "$driver" "$source"; }
  # Mattermost keeps the rows of most deleted objects, so ordinary use does not lower these counts.
  database_census users=Users teams=Teams team-members=TeamMembers channels=Channels channel-members=ChannelMembers posts=Posts \
    files=FileInfo roles=Roles 'versioned: groups=UserGroups' 'versioned: bots=Bots' 'versioned: commands=Commands' \
    'versioned: incoming-webhooks=IncomingWebhooks' 'versioned: outgoing-webhooks=OutgoingWebhooks' 'versioned: oauth-apps=OAuthApps' \
    'versioned: emojis=Emoji' 'versioned: permission-schemes=Schemes'
}

inspect_server
"$@"
