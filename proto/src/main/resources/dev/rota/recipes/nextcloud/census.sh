# shellcheck shell=sh
# Prints Nextcloud's census: sh census KIND DATABASE SECRET
# No PHP runs: occ is slow, and loads no apps in maintenance mode.
database=$2 secret=$3
case $1 in pgsql) type=postgresql ;; sqlite) type=sqlite ;; *) type=mysql ;; esac
# shellcheck source=../lib/database.sh
. "$ROTA_DATABASE_LIB"
# shellcheck source=../lib/census.sh
. "$ROTA_CENSUS_LIB"

fail() { printf 'error: %s\n' "$*" >&2; exit 1; }

cd "$ROTA_ROOT" || exit 1
shipped=$(grep -oE '"[a-z0-9_]+"' core/shipped.json) || fail "cannot read the list of shipped apps"
enabled=''
# Under Compose, the host's sqlite3 would leave files that the container's user cannot write.
if [ -z "${ROTA_COMPOSE_SERVICE:-}" ] || [ "$type" != sqlite ]; then
  prefix=$(sed -n "s/^  'dbtableprefix' => '\\([A-Za-z0-9_]*\\)',\$/=\\1/p" "$ROTA_CONFIG/config.php") || exit 1
  prefix=${prefix:-=oc_} && prefix=${prefix#=}
  homes="SELECT numeric_id FROM ${prefix}storages WHERE id LIKE 'home::%' OR id LIKE 'object::user:%'"
  # Caches, previews, versions, the trash and shares that expire are left out, because upgrades and background jobs delete them.
  database_census "users=${prefix}users" "accounts=${prefix}accounts" "groups=${prefix}groups" "group-members=${prefix}group_user" \
    "storages=${prefix}storages" "shares=${prefix}share WHERE expiration IS NULL" \
    "files=${prefix}filecache WHERE path LIKE 'files/%' AND storage IN ($homes)" \
    "versioned: ldap-users=${prefix}ldap_user_mapping" "versioned: external-storages=${prefix}external_mounts" \
    "versioned: team-folders=${prefix}group_folders" "versioned: tags=${prefix}systemtag" \
    "versioned: calendars=${prefix}calendars" "versioned: address-books=${prefix}addressbooks" "versioned: contacts=${prefix}cards" \
    "versioned: events=${prefix}calendarobjects WHERE calendartype = 0"
  enabled=$(echo "SELECT appid, CASE configvalue WHEN 'no' THEN 0 ELSE 1 END FROM ${prefix}appconfig WHERE configkey = 'enabled';" | database_sql) ||
    fail "cannot list the enabled apps"
fi

# A release may drop an app that it shipped, but must not disable one that it still ships. An upgrade may disable any other app, but
# must not delete it.
{
  printf '%s\n' "$shipped" | sed 's/"\(.*\)"/shipped \1/'
  printf '%s\n' ./*apps*/*/appinfo/info.xml | awk -F / '$3 != "*" { print "installed", $3 }'
  printf '%s\n' "$enabled" | tr '|' ' ' | sed -n 's/^./state &/p'
} | awk '
  $1 == "shipped" { shipped[$2] }
  $1 == "installed" { installed[$2]; print ($2 in shipped ? "versioned: " : "") "app " $2 }
  $1 == "state" && ($3 || (($2 in shipped) && ($2 in installed))) { print "versioned: enabled-app " $2 "=" $3 }'
