# shellcheck shell=sh
# Mattermost under Compose: sh container discover|survey
# Rota connects to the database with the server's own data source, and keeps that password in a file of its own.
# shellcheck source=common.sh
. "$ROTA_COMMON"
work=$ROTA_COMPOSE_STATE/mattermost

inspect_server
[ -n "$pid" ] || fail "the container is not running"
# Configuration in the database must not be read before the database is known.
case $store in *://*) source=$store ;; *) source=$(setting SqlSettings DataSource) || exit 1 ;; esac

if [ "$1" = survey ]; then
  case $source in mysql:* | *@tcp\(* | *@unix\(*) echo "unsupported_installation=under Compose, Mattermost needs PostgreSQL" && exit ;; esac
  case $store in *://*) set -- ;; *) set -- /mattermost/config ;; esac
  case $(setting FileSettings DriverName) in '' | local) set -- "$@" /mattermost/data ;; esac
  compose path "$@" 2>&1 | sed -n 's/^error: /unsupported_installation=/p'
  exit
fi

variables=$(printf '%s\n' "$source" | LC_ALL=C awk -v driver=postgres -f "$ROTA_DATA_SOURCE_AWK") || variables=''
mkdir -p "$work" || exit 1
line="*:*:*:*:$(field PGPASSWORD "$variables" | sed 's/[\\:]/\\&/g')"
[ "$line" = "$(cat "$work/secret" 2>/dev/null)" ] || { (umask 077 && printf '%s\n' "$line" >"$work/secret.new") && mv "$work/secret.new" "$work/secret"; } || exit 1
connection=$(printf '%s\n' "$variables" | sed -nE "s/[\\\\']/\\\\&/g; s/^PGDATABASE=/PGDBNAME=/; s/^PG(HOST|PORT|USER|DBNAME|SSLMODE|OPTIONS)=(.*)/\\L\\1\\E='\\2'/p" | paste -sd ' ' -)
database_service=$(compose named "$(field PGHOST "$variables")") && image=$(compose image) || exit 1
case $store in *://*) store=/dev/null ;; esac
address=$(setting ServiceSettings ListenAddress) && : "${address:=:8065}"
# The server answers only below the path of its site's address.
site=$(setting ServiceSettings SiteURL | sed -E 's,^[^/]*//[^/]*,,; s,/+$,,')
case $image in *team*) enterprise=false ;; *) enterprise=true ;; esac
printf '%s\n' "root=$work" "url=http://container:${address##*:}$site" "log=/dev/null" "enterprise=$enterprise" "database_name=$connection" \
  "database_password=$work/secret" "database_service=$database_service"
